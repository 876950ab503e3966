/**
 * Finds where a program may read a rendered file otherwise than its source, in the formats that are printed from their
 * values. The rules name the differences that change a value for a common reader.
 */

import { placeholdersIn } from '../refs/placeholders.js'
import { mergeDocuments } from '../spring/documents.js'
import type { Issue, Place } from '../text/finding.js'
import { at, type Json, shown } from '../text/json.js'
import { type Format, parseUserConfig, placesOf, pointersOf } from './parse.js'
import { inDocument } from './yaml.js'

/** How a file writes one value. */
interface Written {
  readonly value: Json | undefined
  /** Its JSON pointer in the file. */
  readonly anchor: string
  /** The text just before the key. */
  readonly before: string
  /** The text from the key to the value. */
  readonly key: string
  /** The beginning of the value's text. */
  readonly start: string
}

/** Says what the rendered file does otherwise, or nothing. */
type Rule = (source: Written, rendered: Written | undefined) => string | false

/** Enough for `export` and its spaces, and for the digits of a number. */
const SAMPLE_CHARS = 32

const quoteOf = (text: string): string => /^["']?/.exec(text)?.[0] ?? ''
const isPlainYaml = (text: string): boolean => /^[^"'|>*&!?]/.test(text)
const isFloat = ({ start }: Written): boolean => /^[-+]?[\d_]+[.e]/i.test(start)
const isVariableName = ({ key }: Written): boolean => /^[A-Z\d_]+\s*=/.test(key)

/** The text of a value without Keeper's own placeholders. */
const ownText = ({ value }: Written): string =>
  placeholdersIn(String(value)).reduce((text, one) => text.replace(one.text, ''), String(value))

const hasReference = ({ value }: Written): boolean => placeholdersIn(String(value)).some(({ kind }) => kind === 'ref')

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

const rules: Readonly<Partial<Record<Format, readonly Rule[]>>> = {
  properties: [converted],
  'properties-flat': [converted],
  csv: [converted],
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
 * Compares a source with the file that was rendered from its part at `pointer`. Gives the first place of each kind of
 * difference. A message is a predicate whose subject is the rendered file.
 */
export function rewritesOf(format: Format, source: string, pointer: string, rendered: string): Issue[] {
  if (!rules[format]) return []
  const before = writtenIn(format, source, pointer)
  const after = writtenIn(format, rendered, '')
  return rules[format].flatMap((rule) => {
    for (const [inner, written] of before) {
      const message = rule(written, after.get(inner))
      if (message) return [{ rule: 'render/syntax', pointer: pointer + inner, anchor: written.anchor, message }]
    }
    return []
  })
}

/** How the text writes each value at or below `part`, by its pointer within the part, in the order of the text. */
function writtenIn(format: Format, text: string, part: string): Map<string, Written> {
  const { value: first = null, documents } = parseUserConfig(format, text)
  const merged = documents && mergeDocuments(documents, { format, kind: 'base' })
  const whole = merged?.value ?? first
  const anchorOf = (pointer: string): string => merged?.anchorOf(pointer) ?? pointer
  const pointers = pointersOf(format, text)
    .map((one) => (merged ? inDocument(one).pointer : one))
    .filter((one) => `${one}/`.startsWith(`${part}/`))
  const places = placesOf(format, text, new Set(pointers.map(anchorOf)))
  const writtenAt = (pointer: string, { key, value }: Place = { key: 0, value: 0 }): Written => ({
    value: at(whole, pointer),
    anchor: anchorOf(pointer),
    before: text.slice(Math.max(0, key - SAMPLE_CHARS), key),
    key: text.slice(key, value),
    start: text.slice(value, value + SAMPLE_CHARS),
  })
  return new Map(pointers.map((one) => [one.slice(part.length), writtenAt(one, places.get(anchorOf(one)))]))
}
