/** Edits a file of sections and statements. A `LineWriter` spells them for its format. */

import { INDENT, isBlock } from '../formats/print-sections.js'
import { child, pointerOf } from '../text/json.js'
import type { KeyPath } from './line-formats.js'
import { containerNode, type Node, nodeAt } from './node.js'
import type { Outline, OutlineSection, Statement } from './outline-lines.js'
import type { Splices } from './splices.js'

/** Its paths begin at the top of a document. */
export interface LineWriter {
  /** Gives a statement the wanted value. False if one statement cannot hold that. */
  edit(old: Statement['node'], wanted: Node, path: KeyPath): boolean
  /** The lines for the value at `path`, in the section that has the first `depth` steps of that path. */
  print(path: KeyPath, depth: number, node: Node, indent: string): string
  /** The header of a section for the map at `path`. Undefined if its keys go into the section above. */
  headerOf(path: KeyPath, isNew: boolean): string | undefined
  /** True for a section of OpenSSH that comes after all others. */
  isLast(path: readonly string[]): boolean
  /** True if a map without members needs a statement. */
  readonly keepsEmptyMaps: boolean
}

/** Where new statements go. */
interface Home {
  readonly depth: number
  readonly indent: string
  write(lines: string): void
}

const isSameParent = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((name, at) => at === a.length - 1 || name === b[at])

export class LineEditor {
  readonly #splices: Splices
  readonly #writer: LineWriter
  readonly #old: Node
  readonly #wanted: Node
  /** The pointers of the statements that stay. */
  readonly #kept = new Set<string>()
  /** The pointers of the tables and lists of which the text still has a part. */
  readonly #present = new Set<string>()
  readonly #homes = new Map<string, Home>()
  /** The lines of removed statements, by their key. A list that replaces them takes their place. */
  readonly #vacated = new Map<string, Home>()
  readonly #newSections: { readonly isBlock: boolean; readonly lines: string[] }[] = []
  #lastSectionAt: number | undefined

  constructor(splices: Splices, writer: LineWriter, old: readonly Node[], wanted: readonly Node[]) {
    const rootOf = (documents: readonly Node[]): Node =>
      containerNode(
        'map',
        documents.map((node, index) => [String(index), node]),
      )
    this.#splices = splices
    this.#writer = writer
    this.#old = rootOf(old)
    this.#wanted = rootOf(wanted)
  }

  edit({ sections }: Outline): void {
    const splices = this.#splices
    for (const [index, section] of sections.entries()) this.#section(section, sections[index + 1]?.header)
    for (const [name, document] of this.#wanted.members)
      this.#add([name], this.#old.members.get(name), document, this.#homes.get(pointerOf([name])) as Home)
    const [blocks, others] = [true, false].map((wanted) =>
      this.#newSections.flatMap(({ isBlock, lines }) => (isBlock === wanted && lines.length > 1 ? lines.join('') : [])),
    ) as [string[], string[]]
    if (this.#lastSectionAt !== undefined) splices.insert(this.#lastSectionAt, blocks.map((one) => `${one}\n`).join(''))
    const atEnd = this.#lastSectionAt === undefined ? [...blocks, ...others] : others
    const hasText = splices.text !== '' || splices.count > 0
    if (atEnd.length > 0) splices.insert(splices.text.length, (hasText ? '\n' : '') + atEnd.join('\n'))
  }

  /** Undefined if the value is gone, or if an overlay has replaced a list or a table above it. */
  #wantedAt(path: readonly string[]): Node | undefined {
    let old: Node | undefined = this.#old
    let wanted: Node | undefined = this.#wanted
    for (const name of path) {
      if (old?.kind !== wanted?.kind || (old?.kind === 'list' && old.place !== wanted?.place)) return undefined
      old = old?.members.get(name)
      wanted = wanted?.members.get(name)
    }
    return wanted
  }

  #section({ path, header, statements }: OutlineSection, nextHeader: number | undefined): void {
    const splices = this.#splices
    const depth = path.length - 1
    const homeAt = (offset: number, indent: string): Home => ({
      depth,
      indent,
      write: (lines) => splices.insert(offset, lines),
    })
    let marked: readonly string[] = []
    for (const { path: own, node } of statements) {
      const found = this.#wantedAt(own)
      // Each line of a repeated key stays as it is, unless the key changes.
      const wanted = found && found === nodeAt(this.#old, own) ? node : found
      if (wanted && this.#writer.edit(node, wanted, own.slice(1))) {
        if (wanted !== node) this.#kept.add(pointerOf(own))
        if (!isSameParent(own, marked)) this.#markPresent(own.slice(0, -1))
        marked = own
        continue
      }
      splices.removeLines(node.place.from, node.place.end)
      const key = pointerOf(own.slice(0, path.length + 1))
      if (!this.#vacated.has(key)) this.#vacated.set(key, homeAt(splices.lineStart(node.place.from), node.indent ?? ''))
    }
    const wanted = this.#wantedAt(path)
    // A block without lines would be read as a key.
    const isBare = header !== undefined && splices.text[header] !== '['
    if (header !== undefined && (wanted?.kind !== 'map' || (isBare && wanted.members.size === 0))) {
      for (const { path: own } of statements) this.#vacated.delete(pointerOf(own.slice(0, path.length + 1)))
      splices.removeLines(header, header)
      return
    }
    if (header !== undefined && this.#writer.isLast(path.slice(1))) this.#lastSectionAt ??= splices.lineStart(header)
    const last = statements.at(-1)?.node
    const after = last?.place.end ?? header
    const beforeNext = nextHeader === undefined ? splices.text.length : splices.lineStart(nextHeader)
    this.#homes.set(
      pointerOf(path),
      homeAt(after === undefined ? beforeNext : splices.nextLine(after), last?.indent ?? ''),
    )
    this.#markPresent(path)
  }

  #markPresent(path: readonly string[]): void {
    let pointer = ''
    for (const name of path) {
      pointer = child(pointer, name)
      this.#present.add(pointer)
    }
  }

  /** Adds what the text lacks of a value. `outer` is the nearest section above it. */
  #add(path: KeyPath, old: Node | undefined, node: Node, outer: Home): void {
    if (node === old) return
    const pointer = pointerOf(path)
    if (this.#kept.has(pointer)) return
    const inner = path.slice(1)
    const isPresent = this.#present.has(pointer)
    const header =
      node.kind === 'map' && !this.#homes.has(pointer) ? this.#writer.headerOf(inner, !isPresent) : undefined
    if (!isPresent && header === undefined && (node.kind !== 'map' || this.#writer.keepsEmptyMaps)) {
      const home = this.#vacated.get(pointer) ?? outer
      home.write(this.#writer.print(inner, home.depth, node, home.indent))
      return
    }
    const home = header === undefined ? (this.#homes.get(pointer) ?? outer) : this.#newSection(inner, header, node)
    const before = isPresent ? old?.members : undefined
    for (const [name, member] of node.members)
      if (member !== before?.get(name))
        this.#add([...path, node.kind === 'list' ? Number(name) : name], before?.get(name), member, home)
  }

  /** The section is written only if it gets a statement, or stands for an empty map. */
  #newSection(path: KeyPath, header: string, { members }: Node): Home {
    const isBare = !header.startsWith('[')
    const lines = [`${header}\n`, ...(members.size === 0 && !isBare ? [''] : [])]
    this.#newSections.push({ isBlock: isBlock(path.map(String)), lines })
    return { depth: path.length, indent: isBare ? INDENT : '', write: (more) => lines.push(more) }
  }
}
