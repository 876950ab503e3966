/** Spells the statements of TOML, and of the formats that have only texts. */

import { cannotHold } from '../formats/print.js'
import { headerOf, isForAllHosts } from '../formats/print-sections.js'
import { type Json, pointerOf } from '../text/json.js'
import type { LineWriter } from './edit-lines.js'
import { NestedEditor } from './edit-nested.js'
import type { KeyPath, LineFormat } from './line-formats.js'
import { isSame, isTemplate, type Node, type PlacedNode, scalarNode } from './node.js'
import { type Outline, statementsIn } from './outline-lines.js'
import { printInline, toml } from './print-nested.js'
import type { Splices } from './splices.js'

const dotted = (path: KeyPath): string => path.map((name) => toml.key(String(name), scalarNode(null))).join('.')

export const tomlWriter = (splices: Splices): LineWriter => ({
  edit(old, wanted) {
    new NestedEditor(splices, toml).edit(old, wanted, true)
    return true
  },
  print: (path, depth, node, indent) => `${indent}${dotted(path.slice(depth))} = ${printInline(toml, node)}\n`,
  // A table that dotted keys have begun can have no header, and a header cannot name an item.
  headerOf: (path, isNew) =>
    isNew && path.every((name) => typeof name === 'string') ? `[${dotted(path)}]` : undefined,
  isLast: () => false,
  keepsEmptyMaps: true,
})

/** What a statement has between its key and its value. */
const gapOf = (node: Node | undefined): string | undefined =>
  node?.text && !node.key?.includes('\n') ? /(?<!\s)\s*(?:[=:]\s*)?$/.exec(node.key ?? '')?.[0] : undefined

/** None of these formats has escapes for every text, so each statement is parsed again. A secret can then add no key. */
export class TextWriter implements LineWriter {
  readonly keepsEmptyMaps = false
  /** The texts that the edited file must have. */
  readonly texts: Json[] = []
  readonly #splices: Splices
  readonly #format: LineFormat
  readonly #gap: string

  constructor(splices: Splices, format: LineFormat, { sections }: Outline) {
    this.#splices = splices
    this.#format = format
    const first = sections.flatMap(({ statements }) => statements).find(({ node }) => gapOf(node))
    this.#gap = gapOf(first?.node) ?? format.gap
  }

  edit(old: PlacedNode, given: Node, path: KeyPath): boolean {
    const wanted = this.#joined(given, old) ?? given
    if (wanted.kind !== 'scalar') return false
    if (isSame(old, wanted) && (wanted.tail === undefined || (wanted.tail === old.tail && wanted.key === old.key))) {
      this.texts.push(old.value)
      return true
    }
    const { key = '', text, indent = '', tail, place } = old
    const head = text === '' ? key.replace(/(?<![\s\\])\s*(?:[=:]\s*)?$/, '') + this.#gap : key
    // In .env, `A= # note` has its value where the comment begins.
    const space = tail === undefined && this.#splices.text[place.end] === '#' ? ' ' : ''
    const statement = this.#statement(path, head, { ...wanted, model: wanted.model ?? old }, indent)
    this.#splices.replaceScalar(place.from, place.end + (tail?.length ?? 0), statement + space)
    return true
  }

  print(path: KeyPath, depth: number, node: Node, indent: string): string {
    const { dialect, name } = this.#format
    // Spring writes an empty list as an empty text.
    const isEmptyList = node.kind === 'list' && node.members.size === 0 && !dialect
    if (node.kind !== 'scalar' && !isEmptyList)
      return Array.from(node.members, ([key, member]) =>
        this.print([...path, node.kind === 'list' ? Number(key) : key], depth, member, indent),
      ).join('')
    const key = this.#format.keyOf(path.slice(depth), node)
    if (key === undefined)
      throw cannotHold(name, `the lists or objects in the list ${pointerOf(path.slice(0, depth + 1))}`)
    const head = key + (gapOf(node.model) ?? this.#gap)
    return `${indent}${this.#statement(path, head, node, indent, dialect && String(path[depth]))}\n`
  }

  headerOf(path: KeyPath): string | undefined {
    const { dialect } = this.#format
    return dialect && headerOf(dialect, path.map(String), true)
  }

  isLast(path: readonly string[]): boolean {
    const { dialect } = this.#format
    return dialect !== undefined && isForAllHosts(dialect, path)
  }

  /** A list of another format keeps the commas of the text that it replaces. */
  #joined({ kind, members }: Node, { value }: PlacedNode): Node | undefined {
    const comma = kind === 'list' ? /, ?/.exec(String(value))?.[0] : undefined
    const items = comma === undefined ? [] : [...members.values()]
    const texts = items.map((item) =>
      item.kind === 'scalar' && item.text === undefined ? this.#format.textOf(item.value) : '',
    )
    return comma && texts.every((text) => /^[^\s,[]+$/.test(text)) ? scalarNode(texts.join(comma)) : undefined
  }

  /** Writes a key and its value. Throws E_INVALID_ARGUMENT unless they read back, with the key `name` if that is given. */
  #statement(path: KeyPath, head: string, node: Node, indent: string, name?: string): string {
    const { dialect, parse } = this.#format
    const { model } = node
    const text = this.#format.textOf(node.value)
    const isFilled = node.text === undefined && model !== undefined && isTemplate(model.value)
    const source = isFilled ? model : node
    // In INI and conf, an overlay's line replaces the whole line.
    const own =
      dialect && source.text !== undefined ? { head: source.key ?? head, tail: source.tail ?? '' } : { head, tail: '' }
    const moved = (written: string): string =>
      dialect && source.text !== undefined ? written.replaceAll(`\n${source.indent}`, `\n${indent}`) : written
    const spellings =
      node.text === undefined ? this.#format.spellings(text, model, source.indent ?? indent) : [node.text]
    const found = spellings
      // Redis and OpenSSH refuse a key without a value.
      .filter((one) => one !== undefined && (one !== '' || node.text === '' || !dialect || /[=:]\s*$/.test(own.head)))
      .map((one) => own.head + moved(one ?? '') + own.tail)
      .find((line) => {
        const [read, second] = statementsIn(parse, line)?.statements ?? []
        return read?.node.value === text && !second && (name === undefined || read.path[1] === name)
      })
    if (found !== undefined && !found.includes('\0')) {
      this.texts.push(text)
      return found
    }
    const where = /^["']/.test(model?.text ?? '') ? 'in its quotes' : 'without quotes'
    const pointer = pointerOf(path)
    throw cannotHold(
      this.#format.name,
      isFilled ? `the text of ${pointer} ${where}` : `the key or the text of ${pointer}`,
      isFilled ? this.#format.advice : undefined,
    )
  }
}
