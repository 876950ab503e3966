/**
 * Finds where a program may read a rendered file otherwise than its source. A config holds only values, so the file
 * has lost their quotes and their order. The rules name the differences that change a value for a common reader.
 */

import { placeholdersIn } from '../refs/placeholders.js'
import type { Issue, Place } from '../text/finding.js'
import { at, type Json, shown, steps } from '../text/json.js'
import { layoutOf } from './csv-layout.js'
import { type Format, isTextFormat, parseUserConfig, placesOf, pointersOf } from './parse.js'
import { isBlock } from './print-sections.js'

/** How a file writes one value. */
interface Spelling {
  readonly value: Json | undefined
  /** The text just before the key. */
  readonly before: string
  /** The text from the key to the value. */
  readonly key: string
  /** The beginning of the value's text. */
  readonly start: string
  /** The value's text to the end of its line. */
  readonly line: string
}

/** Says what the rendered file does otherwise, or nothing. */
type Rule = (source: Spelling, rendered: Spelling | undefined) => string | false

/** Enough for `export` and its spaces, and for the digits of a number. */
const SAMPLE_CHARS = 32
const LINE_CHARS = 4_096

const quoteOf = (text: string): string => /^["']?/.exec(text)?.[0] ?? ''
const isPlainYaml = (text: string): boolean => /^[^"'|>*&!?]/.test(text)
const isFloat = ({ start }: Spelling): boolean => /^[-+]?[\d_]+[.e]/i.test(start)
const isVariableName = ({ key }: Spelling): boolean => /^[A-Z\d_]+\s*=/.test(key)

/** The text of a value without Keeper's own placeholders. */
const ownText = ({ value }: Spelling): string =>
  placeholdersIn(String(value)).reduce((text, one) => text.replace(one.text, ''), String(value))

const hasReference = ({ value }: Spelling): boolean => placeholdersIn(String(value)).some(({ kind }) => kind === 'ref')

const converted: Rule = (source, rendered) =>
  typeof source.value === 'string' &&
  !hasReference(source) &&
  source.value !== rendered?.value &&
  (typeof rendered?.value === 'string'
    ? `has ${shown(rendered.value)} here, because the schema converts the value`
    : 'has other keys here, because the schema converts the value')

const requoted: Rule = (source, rendered) =>
  typeof source.value === 'string' &&
  rendered !== undefined &&
  quoteOf(source.start) !== quoteOf(rendered.start) &&
  'quotes this value otherwise'

/** Such quotes keep words together, so each place counts. */
const splitIntoWords: Rule = (source, rendered) =>
  /\s/.test(String(source.value)) && requoted(source, rendered) && 'has no quotes around this value, which has spaces'

const uncommented: Rule = ({ value, start, line }) =>
  typeof value === 'string' &&
  quoteOf(start) === '' &&
  /[ \t][;#]/.test(line) &&
  'lacks the comment after this value, which configparser and systemd take for a part of it'

const atEachPlace: ReadonlySet<Rule> = new Set([splitIntoWords, uncommented])

const rules: Readonly<Partial<Record<Format, readonly Rule[]>>> = {
  properties: [converted],
  'properties-flat': [converted],
  csv: [converted],
  ini: [converted, requoted, uncommented],
  conf: [converted, splitIntoWords, requoted, ({ key }) => key.includes('=') && 'has no = between a key and its value'],
  env: [
    (source, rendered) => isVariableName(source) && converted(source, rendered),
    (source) =>
      source.key !== '' && !isVariableName(source) && 'has this name in capitals too, or only so if no shell takes it',
    ({ before }) => /export\s+$/.test(before) && 'has no export',
    (source) =>
      quoteOf(source.start) !== "'" &&
      /[$`]|^~/.test(ownText(source)) &&
      'quotes this value, so nothing in it is expanded',
    (source, rendered) =>
      quoteOf(source.start) === '' &&
      ownText(source) === source.value &&
      requoted(source, rendered) &&
      'quotes this value, and docker --env-file keeps quotes',
  ],
  yaml: [
    (source, rendered) =>
      isPlainYaml(source.start) &&
      !hasReference(source) &&
      requoted(source, rendered) &&
      'quotes this value, so every reader takes it for a text',
    (source, rendered) =>
      isPlainYaml(source.key) &&
      quoteOf(rendered?.key ?? '') !== '' &&
      'quotes this key, so every reader takes it for a text',
  ],
  toml: [
    (source, rendered) =>
      quoteOf(source.start) === '' && requoted(source, rendered) && 'has a text for this date or time',
    (source, rendered) =>
      typeof source.value === 'number' &&
      isFloat(source) &&
      rendered !== undefined &&
      !isFloat(rendered) &&
      'has an integer for this float',
  ],
}

/**
 * Compares a source with the file that was rendered from its part at `pointer`. Gives the first place of most kinds of
 * difference. A message is a predicate whose subject is the rendered file.
 */
export function rewritesOf(format: Format, source: string, pointer: string, rendered: string): Issue[] {
  if (!rules[format]) return []
  const before = spellingsOf(format, source, pointer)
  const after = spellingsOf(format, rendered, '')
  const issues = rules[format].flatMap((rule) => {
    const found: { pointer: string; message: string }[] = []
    for (const [inner, spelling] of before) {
      const message = rule(spelling, after.get(inner))
      if (message) found.push({ pointer: pointer + inner, message })
      if (message && !atEachPlace.has(rule)) break
    }
    return found
  })
  const layout = isTextFormat(format) ? layoutChanges(format, source, [...before.keys()], [...after.keys()]) : []
  return [...issues, ...layout.map((message) => ({ pointer, message }))].map((one) => ({
    ...one,
    rule: 'render/syntax',
  }))
}

/** The spelling of each value at or below `part`, by its pointer within the part, in the order of the text. */
function spellingsOf(format: Format, text: string, part: string): Map<string, Spelling> {
  const whole = parseUserConfig(format, text).value ?? null
  const pointers = pointersOf(format, text).filter((one) => `${one}/`.startsWith(`${part}/`))
  const places = placesOf(format, text, new Set(pointers))
  const spellingOf = (pointer: string, { key, value }: Place = { key: 0, value: 0 }): Spelling => ({
    value: at(whole, pointer),
    before: text.slice(Math.max(0, key - SAMPLE_CHARS), key),
    key: text.slice(key, value),
    start: text.slice(value, value + SAMPLE_CHARS),
    line: /^.*/.exec(text.slice(value, value + LINE_CHARS))?.[0] ?? '',
  })
  return new Map(pointers.map((one) => [one.slice(part.length), spellingOf(one, places.get(one))]))
}

/** The differences that concern a whole file. `before` and `after` are its pointers in the order of each text. */
function layoutChanges(format: Format, source: string, before: readonly string[], after: readonly string[]): string[] {
  const isReordered = (counts: (path: readonly string[]) => boolean): boolean => {
    const known = new Set(before)
    const orderOf = (pointers: readonly string[]): string =>
      pointers.filter((one) => known.has(one) && counts(steps(one))).join()
    return orderOf(before) !== orderOf(after)
  }
  const changes: (string | false)[] = []
  if (format === 'csv')
    changes.push(
      layoutOf(source).separator !== ',' && 'is separated by commas',
      !after.includes('/0') && 'has no header, because there are no rows',
      after.includes('/0') && isReordered(([row]) => row === '0') && 'has its columns in the order of their names',
    )
  if (format === 'conf')
    changes.push(
      isReordered(isBlock) && 'has its blocks in the order of their names, and the first block wins',
      before.some((one) => /^\/include$/i.test(one)) &&
        isReordered((path) => path.length === 1) &&
        'has its keys in the order of their names, which moves include',
    )
  return changes.filter((one) => one !== false)
}
