/** Edits the values of JSON and YAML, and those after an `=` of TOML. */

import { cannotHold } from '../formats/print.js'
import { containerNode, isSame, type Node, type NodePlace, type PlacedNode } from './node.js'
import { mergedBy } from './outline-nested.js'
import {
  afterColon,
  type Indents,
  json,
  type Notation,
  printBlock,
  printInline,
  printMember,
  yaml,
} from './print-nested.js'
import type { Splices } from './splices.js'

const restOfLine = /[ \t]*(,?)[ \t]*(?:(?:\/\/|#)[^\r\n]*)?(?=\r?\n)/y
const separator = /\s*,[ \t]*(?:(?:\/\/|#)[^\r\n]*)?\s*/y
/** A text that a block scalar holds without an indicator of its indent, and without empty lines at its end. */
const blockText = /^[^\s][^\p{C}\u2028\u2029]*(?:\n+[^\p{C}\u2028\u2029]+)*\n?$/u

const writtenIn = ({ place }: Node): readonly PlacedNode[] => (place?.written ?? []) as readonly PlacedNode[]

const looseLines = /(?:(?:[ \t]+#.*|[ \t]*)\r?\n)*/y

function endsInBlock(node: PlacedNode): boolean {
  const last = writtenIn(node).at(-1)
  return last ? endsInBlock(last) : /^[|>]/.test(node.text ?? '')
}

/** One editor serves one document, from its top to its end. */
export class NestedEditor {
  readonly #splices: Splices
  readonly #notation: Notation
  /** What each anchor stands for in the edited text. An alias stays only if that is its wanted value. */
  readonly #anchors = new Map<string, Node>()

  constructor(splices: Splices, notation: Notation) {
    this.#splices = splices
    this.#notation = notation
  }

  /** `isInline` is true between brackets. */
  edit(old: PlacedNode, wanted: Node, isInline: boolean): void {
    // Only YAML has parts that depend on others.
    if (old === wanted && this.#notation !== yaml) return
    const { anchor, alias } = old.place
    const count = this.#splices.count
    let isKept: boolean
    if (alias !== undefined) isKept = isSame(wanted, this.#anchors.get(alias))
    else if (old.kind === 'scalar') isKept = isSame(old, wanted) || this.#scalar(old, wanted, isInline)
    else if (old.kind !== wanted.kind) isKept = false
    else isKept = old.kind === 'list' ? this.#list(old, wanted, isInline) : this.#map(old, wanted, isInline)
    if (isKept && (old.place.layout !== 'opaque' || this.#splices.count === count)) {
      if (anchor) this.#anchors.set(anchor, wanted)
      return
    }
    this.#splices.rollBack(count)
    this.#forget(old)
    this.#replace(old, wanted, isInline)
  }

  /** Replaces only the text of a scalar. Returns false if its anchor or tag must be removed too. */
  #scalar({ place: { start, end }, text = '' }: PlacedNode, wanted: Node, isInline: boolean): boolean {
    if (wanted.kind !== 'scalar' || start === end || text.length !== end - start) return false
    const indent = this.#notation === yaml ? /^[|>][+-]?(?:[ \t].*)?\r?\n(?:\r?\n)*( +)\S/.exec(text)?.[1] : undefined
    const { value } = wanted
    const block = indent && typeof value === 'string' && blockText.test(value) && asBlock(value, text, indent)
    this.#splices.replaceScalar(start, end, block || this.#notation.scalar(wanted, isInline))
    return true
  }

  /** An overlay's list is written anew, because its maps have their own order. */
  #list(old: PlacedNode, wanted: Node, isInline: boolean): boolean {
    if (wanted.place === old.place ? wanted.members.size !== old.members.size : !isSame(old, wanted)) return false
    for (const item of writtenIn(old))
      this.edit(item, wanted.members.get(item.place.name) ?? item, isInline || old.place.layout === 'inline')
    return true
  }

  /** False if the map must be written anew. */
  #map(old: PlacedNode, wanted: Node, isOuterInline: boolean): boolean {
    const isInline = isOuterInline || old.place.layout === 'inline'
    const written = writtenIn(old)
    const given = new Map<string, Node>()
    const own = new Set<string>()
    const gone = new Set<PlacedNode>()
    for (const member of written) {
      const { name, isMerge } = member.place
      const next = isMerge ? this.#merged(member) : wanted.members.get(name)
      const inherited = isMerge && next ? mergedBy(next) : []
      // A key that a map inherits by `<<` cannot be removed by an edit.
      if (!next || inherited.some(([key]) => !wanted.members.has(key))) {
        gone.add(member)
        this.#forget(member)
        continue
      }
      this.edit(member, next, isInline)
      if (!isMerge) own.add(name)
      for (const [key, node] of inherited) if (!given.has(key)) given.set(key, node)
    }
    const added = [...wanted.members].filter(([name, node]) => !own.has(name) && !isSame(node, given.get(name)))
    if (gone.size === 0 && added.length === 0) return true
    if (gone.size === written.length) return false
    if (!isInline) return this.#changeBlock(written, gone, added)
    this.#changeInline(old.place, written, gone, added)
    return true
  }

  /** What the value of a `<<` gives after the edits above it. Undefined if one of its anchors is gone. */
  #merged(node: PlacedNode): Node | undefined {
    const { alias } = node.place
    if (alias !== undefined) return this.#anchors.get(alias)
    if (node.kind !== 'list') return node
    const items = writtenIn(node).map((item) => [item.place.name, this.#merged(item)] as const)
    return items.every(([, item]) => item) ? { ...node, members: new Map(items as [string, Node][]) } : undefined
  }

  #changeBlock(
    written: readonly PlacedNode[],
    gone: ReadonlySet<PlacedNode>,
    added: readonly [string, Node][],
  ): boolean {
    const splices = this.#splices
    let isAfterBlock = false
    for (const member of written) {
      const { place } = member
      if (!gone.has(member)) {
        isAfterBlock = endsInBlock(member)
        continue
      }
      // The first key of an item shares its line with the dash.
      if (splices.indentBefore(place.from) === undefined) return false
      const next = splices.nextLine(place.end)
      // A block scalar would take in the empty and indented lines that then follow it.
      const loose = isAfterBlock ? (splices.matchAt(looseLines, next)?.[0].length ?? 0) : 0
      splices.replace(splices.lineStart(place.from), next + loose, '')
    }
    const { from, end } = (written.at(-1) as PlacedNode).place
    const indent = this.#columnOf(from)
    // Readers differ on whether such a block scalar ends with a line break, and a new line would decide that.
    if (
      added.length > 0 &&
      isAfterBlock &&
      !gone.has(written.at(-1) as PlacedNode) &&
      !splices.hasLastLineEnd &&
      end >= splices.text.trimEnd().length
    )
      throw cannotHold('this YAML file', 'a key after its last block scalar', 'end the file with a line break')
    if (added.length > 0)
      splices.insert(splices.nextLine(end), `${indent}${printBlock(containerNode('map', added), indent)}\n`)
    return true
  }

  #changeInline(
    map: NodePlace,
    written: readonly PlacedNode[],
    gone: ReadonlySet<PlacedNode>,
    added: readonly [string, Node][],
  ): void {
    const splices = this.#splices
    const lastKept = written.findLastIndex((one) => !gone.has(one))
    for (const [index, member] of written.entries()) {
      if (!gone.has(member)) continue
      const { from, end } = member.place
      const after = splices.matchAt(separator, end)?.[0].length
      if (index > lastKept) splices.replace(written[index - 1]?.place.end ?? from, end, '')
      else splices.replace(from, after ? end + after : (written[index + 1]?.place.from ?? end), '')
    }
    if (added.length === 0) return
    const { from, end } = (written.at(-1) as PlacedNode).place
    const line = splices.indentBefore(from)
    const indents = this.#indentsAt(from, map)
    const members = added.map(([name, node]) => printMember(this.#notation, name, node, indents))
    const gap = line === undefined ? ' ' : `\n${line}`
    // A comment stays on the line of its member.
    const [rest = '', comma = ''] = (line !== undefined && splices.matchAt(restOfLine, end)) || []
    splices.insert(end, comma ? '' : ',')
    splices.insert(end + rest.length, gap + members.join(`,${gap}`) + comma)
  }

  #replace({ place, kind, members }: PlacedNode, wanted: Node, isInline: boolean): void {
    const { from, lead, start, end, layout } = place
    const isBracketed = isInline || this.#notation !== yaml || (layout === 'inline' && wanted.kind !== 'scalar')
    if (isBracketed || (lead === undefined && wanted.members.size === 0)) {
      const isOneLine = members.size > 0 && !this.#splices.text.slice(start, end).includes('\n')
      const text = printInline(this.#notation, wanted, isOneLine ? undefined : this.#indentsAt(from))
      this.#splices.replace(lead ?? start, end, lead === undefined ? text : ` ${text}`)
    } else if (lead === undefined) this.#splices.replace(start, end, printBlock(wanted, this.#columnOf(start)))
    else {
      const own = kind === wanted.kind && layout === 'block' ? this.#splices.indentBefore(start) : undefined
      this.#splices.replace(lead, end, afterColon(wanted, own ?? `${this.#columnOf(from)}  `))
    }
  }

  /** For JSON whose member at `from` has a line of its own. */
  #indentsAt(from: number, map?: NodePlace): Indents | undefined {
    const line = this.#notation === json ? this.#splices.indentBefore(from) : undefined
    if (line === undefined) return undefined
    const outer = map && this.#splices.indentBefore(map.from)
    return { line, step: (outer !== undefined && line.slice(outer.length)) || (line.includes('\t') ? '\t' : '  ') }
  }

  #columnOf(offset: number): string {
    return ' '.repeat(offset - this.#splices.lineStart(offset))
  }

  /** Forgets the anchors of a node that is removed. */
  #forget(node: PlacedNode): void {
    if (node.place.anchor) this.#anchors.delete(node.place.anchor)
    for (const member of writtenIn(node)) this.#forget(member)
  }
}

/** Prints a block scalar in the place of `old`, whose comment after the `|` stays. */
function asBlock(value: string, old: string, indent: string): string {
  const comment = /^\S+(.*)/.exec(old)?.[1] ?? ''
  const lines = value.replace(/\n$/, '').replace(/^(?=.)/gm, indent)
  return `${value.endsWith('\n') ? '|' : '|-'}${comment}\n${lines}`
}
