/** A value that several documents wrote. Each part knows its document and its place there. */

import { isDelete } from '../overlays/overlays.js'
import { child, type Json, steps } from '../text/json.js'

export interface ValueOrigin {
  /** The JSON pointer of the document. */
  readonly at: string
  /** The JSON pointer of the value in the file. */
  readonly anchor: string
}

/** A leaf may be `deleted`. */
export type TreeNode = TableNode | (ValueOrigin & { readonly value: Json })

export interface TableNode extends ValueOrigin {
  readonly members: Map<string, TreeNode>
}

export const deleted: Json = { $delete: true }

export const newTable = ({ at, anchor }: ValueOrigin): TableNode => ({ at, anchor, members: new Map() })

export const isTable = (node: TreeNode | undefined): node is TableNode => node !== undefined && 'members' in node

const isDeleted = (node: TreeNode): boolean => !isTable(node) && isDelete(node.value)

/** Sets the node at `path`. Returns what the node has replaced: a leaf above it, or the node that was there. */
export function put(root: TableNode, path: readonly string[], node: TreeNode): TreeNode | undefined {
  let table = root
  let displaced: TreeNode | undefined
  for (const [depth, key] of path.entries()) {
    const known = table.members.get(key)
    const isLast = depth === path.length - 1
    if (!isLast && isTable(known)) table = known
    else {
      if (known && !isDeleted(known)) displaced = known
      const next = isLast ? node : newTable({ at: node.at, anchor: path.slice(0, depth + 1).reduce(child, node.at) })
      table.members.set(key, next)
      if (isTable(next)) table = next
    }
  }
  return displaced
}

export const nodeAt = (root: TableNode, path: readonly string[]): TreeNode | undefined =>
  path.reduce<TreeNode | undefined>((node, key) => (isTable(node) ? node.members.get(key) : undefined), root)

/** The tree as a merge patch, with its deletions. */
export const patchOf = (node: TreeNode): Json =>
  isTable(node) ? Object.fromEntries(Array.from(node.members, ([key, member]) => [key, patchOf(member)])) : node.value

/** Where the file has the value at `pointer`. A missing value gets a pointer below its nearest table. */
export function anchorIn(root: TableNode, pointer: string): string {
  const path = steps(pointer)
  let node: TreeNode = root
  for (const [depth, key] of path.entries()) {
    const next: TreeNode | undefined = isTable(node) ? node.members.get(key) : undefined
    if (!next) return path.slice(depth).reduce(child, node.anchor)
    node = next
  }
  return node.anchor
}

/** The leaves of the merge patch that turns `before` into `after`. */
export function* changes(
  before: TreeNode | undefined,
  after: TableNode,
  above: readonly string[] = [],
): Generator<[path: readonly string[], node: TreeNode]> {
  const old = isTable(before) ? before.members : undefined
  if (!old && after.members.size === 0) yield [above, newTable(after)]
  for (const [key, node] of after.members) {
    const known = old?.get(key)
    if (isTable(node)) yield* changes(known, node, [...above, key])
    else if (known?.anchor !== node.anchor || isTable(known) || isDeleted(known) !== isDeleted(node))
      yield [[...above, key], node]
  }
  for (const [key, known] of old ?? []) {
    // If another document has replaced the table, that document counts as the one that removed the key.
    const { at, anchor } = before?.at === after.at ? known : after
    if (!after.members.has(key)) yield [[...above, key], { at, anchor, value: deleted }]
  }
}
