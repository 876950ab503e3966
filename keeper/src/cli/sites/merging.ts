/** Prints the outputs of several sites as one, with a column SITE. What is equal at some sites is shown once. */

import type { ErrorCode, KeeperError } from '../../base/errors.js'
import { groupBy } from '../../base/lists.js'
import { isKeeperFailure } from '../../client/retry.js'
import { failureJson } from '../../client/sites/overview.js'
import { fitted, type Output, paint, table } from '../output/output.js'
import { padded, widest, widthOf } from '../output/width.js'
import { failureText, type Recorded, type Recording } from './recording.js'

export interface Layout {
  /** The heading above lines that are no table. */
  readonly heading: string
  /** Each site has its own rows, even if another site has the same. */
  readonly keepsEqualRows?: boolean
  /** Orders the rows of all sites, lowest first. It gets a row's cells by their headings. Default: site by site. */
  readonly rankOf?: (row: ReadonlyMap<string, string>) => number
}

/** Some lines of one site. */
interface Block {
  readonly site: string
  readonly lines: readonly string[]
}

/** Lines with the text of their SITE column. */
type Labelled = readonly (readonly [label: string, line: string])[]

type OfSite = Recorded & { readonly site: string }

const SITE = 'SITE'

export class Merger {
  readonly #output: Output
  readonly #layout: Layout
  readonly #nameOf: (sites: readonly string[]) => string
  /** The width of the column SITE. It never shrinks, so that later lines align with earlier ones. */
  #width: number
  #hasHeading = false

  constructor(output: Output, layout: Layout, sites: readonly string[], nameOf: (sites: readonly string[]) => string) {
    this.#output = output
    this.#layout = layout
    this.#nameOf = nameOf
    this.#width = widest([SITE, ...sites])
  }

  /** Prints what the recordings have got since the last call. */
  print(recordings: readonly Recording[]): void {
    const all = recordings.map((one): OfSite => ({ site: one.site, ...one.take() }))
    const output = this.#output
    const errors = this.#grouped(all.map(({ site, errors }) => ({ site, lines: errors })))
    output.error(errors.map(([label, line]) => `${label}: ${line}`))
    if (output.json)
      for (const { site, values, failure } of all)
        for (const value of failure ? [...values, failureJson(failure)] : values) output.value({ site, ...value })
    else this.#printText(all)
  }

  #printText(all: readonly OfSite[]): void {
    const output = this.#output
    const [above, rows] = [this.#above(all), this.#table(all)]
    const below = all.map(({ site, table, linesBelow }) => ({
      site,
      lines: table?.rows.length === 0 ? [table.empty, ...linesBelow] : linesBelow,
    }))
    const failures = all.map(({ site, failure }) => ({
      site,
      lines: failure ? [paint(output, isKeeperFailure(failure) ? 'yellow' : 'red', failureText(failure))] : [],
    }))
    const gap: Labelled = above.length > 0 && rows.length > 0 ? [['', '']] : []
    const lines = [...above, ...gap, ...rows, ...this.#grouped(below), ...this.#grouped(failures)]
    for (const [label] of lines) this.#width = Math.max(this.#width, widthOf(label))
    output.line(lines.map(([label, line]) => (line === '' ? '' : `${padded(label, this.#width)}  ${line}`)))
    output.error(remediesOf(all.flatMap(({ failure }) => failure ?? [])))
  }

  #above(all: readonly OfSite[]): Labelled {
    const { heading, rankOf } = this.#layout
    const ranked = (): Labelled =>
      all
        .flatMap(({ site, lines }) =>
          lines.map((line) => ({ site, line, rank: rankOf?.(new Map([[heading, line]])) ?? 0 })),
        )
        .sort((a, b) => a.rank - b.rank)
        .map(({ site, line }) => [site, line] as const)
    const lines = rankOf ? ranked() : this.#grouped(all)
    if (lines.length === 0 || this.#hasHeading) return lines
    this.#hasHeading = true
    return [[SITE, heading], ...lines]
  }

  #table(all: readonly OfSite[]): Labelled {
    const head = unionOf(all.map(({ table }) => table?.head ?? []))
    const rows = all.flatMap(({ site, table }) =>
      (table?.rows ?? []).map((cells, at) => {
        const row = new Map(table?.head.map((heading, column) => [heading, cells[column] ?? '']))
        const rank = this.#layout.rankOf?.(row) ?? 0
        return { site, rank, cells: head.map((heading) => row.get(heading) ?? '-'), below: table?.below?.[at] ?? [] }
      }),
    )
    if (rows.length === 0) return []
    rows.sort((a, b) => a.rank - b.rank)
    const groups = [
      ...groupBy(rows, (row) => (this.#layout.keepsEqualRows ? row : JSON.stringify([row.cells, row.below]))).values(),
    ]
    const first = all.find(({ table }) => table?.rows[0])?.table
    const whole = { ...first, head, rows: groups.map(([{ cells }]) => cells), empty: '' }
    const shown = fitted(whole, this.#output.columns - `${padded('', this.#width)}  `.length)
    const [heading = '', ...lines] = table(shown.head, shown.rows)
    return [
      [SITE, heading],
      ...groups.flatMap((group, at) => this.#labelled(group, [lines[at] ?? '', ...group[0].below])),
    ]
  }

  /** Sites with the same block share it. Single lines are not compared, because a block must stay together. */
  #grouped(blocks: readonly Block[]): Labelled {
    const groups = groupBy(blocks, ({ lines }) => JSON.stringify(lines))
    return [...groups.values()].flatMap((group) => this.#labelled(group, group[0].lines))
  }

  #labelled(group: readonly Pick<Block, 'site'>[], lines: readonly string[]): Labelled {
    const label = this.#nameOf([...new Set(group.map(({ site }) => site))])
    return lines.map((line) => [label, line])
  }
}

/** The headings of all tables. A heading that only some tables have keeps its place after its left neighbour. */
function unionOf(heads: readonly (readonly string[])[]): string[] {
  const union: string[] = []
  for (const head of heads)
    for (const [at, heading] of head.entries())
      if (!union.includes(heading)) union.splice(union.indexOf(head[at - 1] ?? '') + 1, 0, heading)
  return union
}

/** The usual remedies of these errors name options and variables that a site does not use. */
const remedies: Partial<Record<ErrorCode, string>> = {
  E_UNAUTHENTICATED: 'Renew the token or certificate that keeper-sites.yaml names for the site.',
  E_TLS: 'Check the site’s cacert, cert and key in keeper-sites.yaml, and the certificates of its keepers.',
}

/** What to do about these errors, once for each kind. An invalid argument says that itself. */
export function remediesOf(errors: readonly KeeperError[]): string[] {
  const open = errors.filter((error) => !isKeeperFailure(error) && error.code !== 'E_INVALID_ARGUMENT')
  return [...new Set(open.map(({ code, kind }) => `        ${remedies[code] ?? kind.fix}`))]
}
