/** A node holds a value and its text in the file. Nodes are immutable, so a part that no overlay touches keeps its identity. */

import { plainJson } from '@keeper/proto/wire'
import { encodeText } from '../../base/codec.js'
import { hasListMark } from '../../model/records/deploy.js'
import { splitKey } from '../formats/indexed-keys.js'
import { isDelete } from '../overlays/overlays.js'
import { placeholdersIn } from '../refs/placeholders.js'
import { below, isArray, isObject, type Json } from '../text/json.js'

export interface Node {
  readonly kind: 'scalar' | 'list' | 'map'
  /** Null unless it is a scalar. */
  readonly value: Json
  /** In the order of the file. The keys of a list are its indices. */
  readonly members: ReadonlyMap<string, Node>
  /** The scalar as it is written. Absent if no file of this format has it. */
  readonly text?: string | undefined
  /** As it is written: in YAML the key, in INI and conf all from the key to the value. */
  readonly key?: string | undefined
  /** The comment after a value of INI or conf. Some programs take it for a part of the value, so it moves with that. */
  readonly tail?: string | undefined
  /** The indent of its line, to which further lines of `text` are relative. */
  readonly indent?: string | undefined
  /** The written scalar that this one replaces or fills in. The new text uses its style of quotes. */
  readonly model?: Node | undefined
  readonly place?: NodePlace | undefined
}

/** Offsets in the text. */
export interface NodePlace {
  /** The key or the index. */
  readonly name: string
  /** Where the key begins, or the item. */
  readonly from: number
  readonly start: number
  readonly end: number
  /** `inline` has brackets and commas. An `opaque` container is written anew if anything in it changes. */
  readonly layout?: 'inline' | 'block' | 'opaque' | undefined
  /** The members as the text lists them, with merge keys and repeated keys. */
  readonly written?: readonly Node[] | undefined
  /** In YAML: just after the colon or the dash. */
  readonly lead?: number | undefined
  readonly anchor?: string | undefined
  readonly alias?: string | undefined
  readonly isMerge?: boolean | undefined
}

export type PlacedNode = Node & { readonly place: NodePlace }

const none: ReadonlyMap<string, Node> = new Map()

export const scalarNode = (value: Json): Node => ({ kind: 'scalar', value, members: none })

export const containerNode = (kind: 'list' | 'map', members: Iterable<readonly [string, Node]>): Node => ({
  kind,
  value: null,
  members: new Map(members),
})

export function nodeOf(value: Json): Node {
  if (!isArray(value) && !isObject(value)) return scalarNode(value)
  const members = Object.entries(value).map(([name, part]) => [name, nodeOf(part)] as const)
  return containerNode(isArray(value) ? 'list' : 'map', members)
}

export function plainOf({ kind, value, members }: Node): Json {
  if (kind === 'scalar') return value
  if (kind === 'list') return Array.from(members.values(), plainOf)
  return Object.fromEntries(Array.from(members, ([name, member]) => [name, plainOf(member)]))
}

export const nodeAt = (root: Node | undefined, path: readonly string[]): Node | undefined =>
  path.reduce((node, name) => node?.members.get(name), root)

/** True if both have one value, and no scalar is written differently. */
export function isSame(a: Node, b: Node | undefined): boolean {
  if (a.kind !== b?.kind || a.value !== b.value || a.members.size !== b.members.size) return false
  if (a.kind === 'scalar') return a.text === undefined || b.text === undefined || a.text === b.text
  if (a.members === b.members) return true
  const others = [...b.members]
  return [...a.members].every(([name, member], at) => name === others[at]?.[0] && isSame(member, others[at][1]))
}

/** May the text of a file differ from the text that a process gets? */
export const isTemplate = (value: Json): boolean =>
  typeof value === 'string' &&
  value.includes('{') &&
  (placeholdersIn(value).length > 0 || hasListMark(encodeText(value)))

/** The part of a compiled value that a key stands for. A schema may have made a list of keys such as `a[0]`. */
export function counterpart(value: Json | undefined, key: string): Json | undefined {
  const direct = below(value, key)
  const split = direct === undefined ? splitKey(key) : undefined
  return split ? split.indices.map(String).reduce(below, below(value, split.name)) : direct
}

const listNameOf = (key: string): string => splitKey(key)?.name ?? key

const isDeletion = (node: Node): boolean => node.members.has('$delete') && isDelete(plainOf(node))

/** Lays an overlay over a node, as `mergePatch` does. `compiled` is the variant's value there. */
export function overlaid(base: Node | undefined, patch: Node, compiled: Json | undefined): Node {
  if (patch.kind === 'scalar') return { ...patch, model: base?.text === undefined ? base?.model : base }
  if (patch.kind === 'list') return patch
  const members = new Map(base?.kind === 'map' ? base.members : none)
  // An overlay replaces a list as a whole, however the files write its items.
  const lists = new Set([...patch.members.keys()].map(listNameOf).filter((name) => isArray(below(compiled, name))))
  for (const key of members.keys()) if (lists.has(listNameOf(key)) && !patch.members.has(key)) members.delete(key)
  for (const [key, part] of patch.members) {
    const isItem = key !== listNameOf(key) && lists.has(listNameOf(key)) && part.kind !== 'scalar'
    if (isDeletion(part)) members.delete(key)
    else members.set(key, overlaid(isItem ? undefined : members.get(key), part, counterpart(compiled, key)))
  }
  return { ...(base?.kind === 'map' ? base : patch), members }
}

/**
 * Adds what only the compiled value has: defaults, and the texts of placeholders. A value that the schema only converts, such as
 * `30s`, stays as it is written.
 */
export function completed(node: Node, compiled: Json): Node {
  if (node.kind === 'scalar') return completedScalar(node, compiled)
  if (!(node.kind === 'list' ? isArray(compiled) : isObject(compiled))) return nodeOf(compiled)
  const members = new Map<string, Node>()
  let hasChanged = false
  for (const [key, member] of node.members) {
    const part = counterpart(compiled, key)
    if (part !== undefined) members.set(key, completed(member, part))
    hasChanged ||= members.get(key) !== member
  }
  let lists: ReadonlySet<string> | undefined
  for (const [key, part] of Object.entries(compiled ?? {})) {
    if (members.has(key)) continue
    lists ??= new Set([...members.keys()].map(listNameOf))
    if (!lists.has(key)) members.set(key, nodeOf(part))
  }
  return hasChanged || members.size > node.members.size ? { ...node, members } : node
}

function completedScalar(node: Node, compiled: Json): Node {
  const { value, text, model, key } = node
  // A text of another format gets its type from the schema, unless the base file has a text there too.
  const isTyped = text !== undefined || (typeof value === 'string' && typeof model?.value === 'string')
  if (value === compiled || (isTyped && !isTemplate(value))) return node
  // The schema has read this text as JSON, and so does the program.
  const isJson = typeof value === 'string' && /^(?:\{\s*"|\[)/.test(value) && typeof compiled === 'object'
  return {
    ...nodeOf(isJson ? plainJson(compiled) : compiled),
    key: text === undefined ? undefined : key,
    model: text === undefined ? model : node,
  }
}
