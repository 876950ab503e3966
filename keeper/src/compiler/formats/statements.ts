/** Splits an INI or conf text into its sections and settings as they are written, and joins them again. */

import { isDeepStrictEqual } from 'node:util'
import type { Place } from '../text/finding.js'
import { at, parent, steps } from '../text/json.js'
import { linesOf } from './ini.js'
import { type Dialect, INDENT } from './print-sections.js'

/** One key with one text. `indent + head + written` are its lines. */
export interface Setting {
  /** The key without `[]`. */
  readonly key: string
  /** The position in a list; absent if the key has one text. */
  readonly item?: string
  /** The text as the parser reads it. */
  readonly text: string
  readonly indent: string
  /** From the key to the value. */
  readonly head: string
  /** From the value to the end of its last line. */
  readonly written: string
}

/** A header with the settings below it. Several sections may have one path. */
export interface WrittenSection {
  readonly path: readonly string[]
  /** '' at the top of the file. */
  readonly header: string
  readonly settings: Setting[]
}

/** The sections in the order of the text, the top first. Comment lines are left out. Undefined if the text has errors. */
export function sectionsIn(dialect: Dialect, source: string): WrittenSection[] | undefined {
  const text = source.replace(/\r\n?/g, '\n')
  const places = new Map<string, Place>()
  const { value } = dialect.parse(text, (pointer, key, value) => places.set(pointer, { key, value }))
  if (value === undefined) return undefined
  const leaves = [...places].filter(([pointer]) => typeof at(value, pointer) === 'string')
  const byOffset = new Map(leaves.map(([pointer, place]) => [place.key, { pointer, valueAt: place.value }]))
  const lines = [...linesOf(text)]
  const rawLines = lines.map(({ content, offset, indent }) => content && text.slice(offset - indent, offset) + content)
  let section: WrittenSection = { path: [], header: '', settings: [] }
  const sections = [section]
  let next = 0
  for (const [index, { content, offset, indent }] of lines.entries()) {
    if (index < next || content === '') continue
    const leaf = byOffset.get(offset)
    if (!leaf) {
      section = { path: pathOf(dialect, content), header: rawLines[index] ?? '', settings: [] }
      sections.push(section)
      continue
    }
    const read = String(at(value, leaf.pointer))
    const [key = '', item] = steps(leaf.pointer).slice(section.path.length)
    next = index + read.split('\n').length
    const last = lines[next - 1] ?? { content, offset }
    const written = [content.slice(leaf.valueAt - offset), ...rawLines.slice(index + 1, next)].join('\n')
    section.settings.push({
      key,
      ...(item !== undefined && { item }),
      text: read,
      indent: text.slice(offset - indent, offset),
      head: content.slice(0, leaf.valueAt - offset),
      written: written.endsWith('\\') ? written + lineAfter(text, last.offset + last.content.length) : written,
    })
  }
  return sections
}

function pathOf(dialect: Dialect, header: string): string[] {
  let last = ''
  dialect.parse(`${header}\n${INDENT}key = value`, (pointer) => {
    last = pointer
  })
  return steps(parent(last))
}

/** Git and systemd join a line that ends in `\` with the next. So an empty line there stays, and the mark of a comment. */
function lineAfter(text: string, end: number): string {
  const next = /[ \t]*\n[ \t]*(?:([;#])|\n)/y
  next.lastIndex = end
  const found = next.exec(text)
  return found ? `\n${found[1] ?? ''}` : ''
}

/** The text of the sections. Undefined unless the parser reads the same keys and texts from it. */
export function joinSections(dialect: Dialect, sections: readonly WrittenSection[]): string | undefined {
  const text = sections
    .map(({ header, settings }) => [header, ...settings.map(({ indent, head, written }) => indent + head + written)])
    .map((lines) => lines.map((line) => line && `${line}\n`).join(''))
    .filter((part) => part !== '')
    .join('\n')
  const contentOf = (all: readonly WrittenSection[] | undefined): unknown =>
    all?.flatMap(({ path, settings }) => settings.map(({ key, text }) => [path, key, text]))
  const isSame = !text.includes('\0') && isDeepStrictEqual(contentOf(sectionsIn(dialect, text)), contentOf(sections))
  return isSame ? text : undefined
}

/** Does the parser read the setting's key and text from its lines? */
export const isReadBack = (dialect: Dialect, setting: Setting): boolean =>
  joinSections(dialect, [{ path: [], header: '', settings: [setting] }]) !== undefined

/** The quote around the value, or ''. A quote that belongs to the text is none. */
export const quoteOf = ({ written, text }: Setting): string =>
  /^["']/.test(written) && (text === '' || !written.startsWith(text.split('\n', 1)[0] ?? '')) ? written.charAt(0) : ''

/** Writes a piece of text for its place between `quote`, in a setting with this indent. */
export function escaped(text: string, quote: string, indent: string): string {
  if (quote === '"') return text.replace(/["\\]/g, '\\$&')
  return quote === '' ? text.replace(/\n(?!\n)/g, `\n${indent}${INDENT}`) : text
}
