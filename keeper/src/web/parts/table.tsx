import type { ComponentChildren, VNode } from 'preact'
import { setQuery } from '../address.js'

export interface Column<Row> {
  readonly title: string
  readonly cell: (row: Row) => ComponentChildren
  /** CSS classes. `num`: right-aligned; `wide`: fills the row; `wrap`: multi-line; `narrow-off`: hidden on phones. */
  readonly class?: string
  /** The value of `sort` in the address that orders by this column. */
  readonly sort?: string
}

interface Props<Row> {
  readonly columns: readonly Column<Row>[]
  readonly rows: readonly Row[]
  /** Returns a stable key for a row, so that the focus stays with it when rows move. */
  readonly keyOf: (row: Row) => string | number
  readonly sortedBy?: string
  readonly selected?: Row | undefined
}

export function Table<Row>({ columns, rows, keyOf, sortedBy, selected }: Props<Row>): VNode {
  return (
    <div class="scroll">
      <table>
        <thead>
          <tr>
            {columns.map(({ title, sort, class: classes }) => (
              <th scope="col" class={classes} aria-sort={sort && sort === sortedBy ? 'other' : undefined}>
                {sort ? (
                  <button type="button" onClick={() => setQuery({ sort })}>
                    {title}
                  </button>
                ) : (
                  title
                )}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={keyOf(row)} aria-selected={row === selected || undefined}>
              {columns.map((column) => (
                <td class={column.class}>{column.cell(row)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
