/** Prints INI and conf from the spelling that a keeper has sent: it fills in the placeholders, and keeps all else. */

import { encodeText } from '../../base/codec.js'
import { hasListMark } from '../../model/records/deploy.js'
import { placeholdersIn } from '../refs/placeholders.js'
import { at, child, isArray, isObject, type Json, steps } from '../text/json.js'
import { listPointers } from './indexed-keys.js'
import { cannotHold } from './print.js'
import { type Dialect, headerOf, printSections, textOf } from './print-sections.js'
import {
  escaped,
  isReadBack,
  joinSections,
  quoteOf,
  type Setting,
  sectionsIn,
  type WrittenSection,
} from './statements.js'

/** May the text of a file differ from the text that a process gets? */
export const isTemplate = (text: string): boolean => placeholdersIn(text).length > 0 || hasListMark(encodeText(text))

/**
 * Prints `part`, which is the config's value at `pointer`. Throws E_INVALID_ARGUMENT for a text that does not fit the
 * quotes around its placeholder. It adds no quotes, because some programs take them for a part of the value.
 */
export function printSpelled(dialect: Dialect, spelling: string, part: Json, pointer: string): string {
  const whole = sectionsIn(dialect, spelling)
  if (!whole) throw cannotHold(dialect.name, 'the spelling that its keeper has sent')
  const sections = pointer === '' ? whole : sectionsBelow(dialect, whole, steps(pointer))
  // A schema has made this object from one text, or a reference has.
  if (sections.length === 0) return printSections(dialect, part)
  const all = sections.map((section) => ({
    ...section,
    settings: section.settings.map((one) => (isTemplate(one.text) ? filled(dialect, section.path, one, part) : one)),
  }))
  const text = joinSections(dialect, all)
  if (text === undefined) throw cannotHold(dialect.name, 'its texts with these indents and blocks')
  return text
}

/** The sections at and below `top`, as a file of their own. */
function sectionsBelow(dialect: Dialect, whole: readonly WrittenSection[], top: readonly string[]): WrittenSection[] {
  const sections = whole
    .filter(({ path }) => top.every((name, depth) => path[depth] === name))
    .map(({ path, settings }) => {
      const inner = path.slice(top.length)
      return { path: inner, header: inner.length === 0 ? '' : headerOf(dialect, inner, false), settings }
    })
  return [...sections.filter(({ header }) => header === ''), ...sections.filter(({ header }) => header !== '')]
}

/** The single value that a setting of the section at `path` stands for; undefined if it is missing, a list or an object. */
export function singleValueOf(value: Json, path: readonly string[], { key, item }: Setting): Json | undefined {
  const pointer = [...path, key, ...(item === undefined ? [] : [item])].reduce(child, '')
  const found = listPointers(pointer)
    .map((one) => at(value, one))
    .find((one) => one !== undefined)
  // In conf, one line may be a list of one item.
  const single = isArray(found) && found.length === 1 ? found[0] : found
  return isArray(single) || isObject(single) ? undefined : single
}

function filled(dialect: Dialect, path: readonly string[], setting: Setting, value: Json): Setting {
  const single = singleValueOf(value, path, setting)
  const text = textOf(dialect, single ?? null)
  if (text === setting.text) return setting
  const quote = quoteOf(setting)
  const write = (piece: string): string => escaped(piece, quote, setting.indent)
  const fills = fillsOf(literalsOf(setting.text), text)
  const literals = literalsOf(setting.written)
  const written = fills
    ? literals.map((literal, index) => literal + write(fills[index] ?? '')).join('')
    : quote + write(text) + quote
  // In `a "b ${secret:c}"` the quotes are part of the text, and a quote of the secret would end them.
  const endsQuotes = (mark: string): boolean =>
    quote === '' && setting.text.includes(mark) && fills?.some((fill) => fill.includes(mark)) === true
  const result = { ...setting, text, written }
  if (single !== undefined && !['"', "'"].some(endsQuotes) && isReadBack(dialect, result)) return result
  const pointer = [...path, setting.key].reduce(child, '')
  throw cannotHold(dialect.name, `the text of ${pointer} ${quote === '' ? 'without quotes' : 'in its quotes'}`)
}

/** The texts before, between and after the placeholders. */
function literalsOf(text: string): string[] {
  const found = placeholdersIn(text)
  const starts = [0, ...found.map((one) => one.at + one.text.length)]
  return starts.map((start, index) => text.slice(start, found[index]?.at))
}

/** What `text` has between the literals. Undefined if it lacks one, as after a conversion by the schema. */
function fillsOf([first = '', ...rest]: readonly string[], text: string): string[] | undefined {
  const last = rest.pop()
  if (last === undefined || !text.startsWith(first) || !text.slice(first.length).endsWith(last)) return undefined
  let middle = text.slice(first.length, text.length - last.length)
  const fills: string[] = []
  for (const literal of rest) {
    const end = middle.indexOf(literal)
    if (end < 0) return undefined
    fills.push(middle.slice(0, end))
    middle = middle.slice(end + literal.length)
  }
  return [...fills, middle]
}
