/** The files in an export of Apollo 2.0 and later: a JSON array of items for each namespace. */

import { attempt } from '../../base/attempt.js'
import { parseConfig } from '../../compiler/formats/parse.js'
import { printValue } from '../../compiler/formats/print.js'
import type { JsonObject } from '../../compiler/text/json.js'
import { decodeSource, sourceText } from '../../compiler/text/text.js'

interface ApolloItem {
  readonly key?: string | null
  readonly value?: string | null
  readonly comment?: string | null
}

/**
 * Returns the text of a namespace, from its file in an export of any Apollo version; undefined if it has no values.
 * Throws an Error with the reason if the file holds no usable text.
 */
export function namespaceText(bytes: Buffer, extension: string): Buffer | undefined {
  const decoded = decodeSource(bytes)
  if ('issue' in decoded) throw new Error(decoded.issue.message)
  const text = decoded.text.trimStart()
  const items = itemsOf(text)
  if (extension === 'properties') {
    if (!items && /^(?:\[\s*[{["\d]|\{|<)|\n\[\s*\{/.test(text))
      throw new Error('neither a list of Apollo’s items nor lines of key=value')
    const lines = asOneDocument(items ? Buffer.from(lastOfEachKey(items).map(propertyLines).join('')) : bytes)
    return Object.keys(propertiesOf(lines)).length > 0 ? lines : undefined
  }
  if (text === '') return undefined
  // An older export holds the raw text of the namespace, which may itself look like a list of items. Only a list with
  // Apollo's own fields is unwrapped. Its item `content` holds the text.
  if (!items?.every((item) => 'lineNum' in item || 'namespaceId' in item || item.key === 'content')) return bytes
  const content = items.find(({ key }) => key === 'content')?.value
  return typeof content === 'string' ? Buffer.from(content) : undefined
}

/** Lays the properties `own` over `inherited`, which are those of the app `owner`. Both come from `namespaceText`. */
export function withInherited(own: Uint8Array, inherited: Uint8Array, owner: string): Buffer {
  const overridden = propertiesOf(own)
  const lines = Object.entries(propertiesOf(inherited))
    .filter(([key]) => !Object.hasOwn(overridden, key))
    .map(([key, value]) => propertyLines({ key, value: String(value) }))
  return Buffer.from(`# From the app ${owner}\n${lines.join('')}\n# Overrides\n${sourceText(own)}`)
}

/** For Apollo, `#---` is a comment. A space keeps Keeper from reading it as Spring's separator of documents. */
function asOneDocument(bytes: Buffer): Buffer {
  const text = sourceText(bytes)
  const spaced = text.replace(/^([#!])(?=---\s*$)/gm, '$1 ')
  return spaced === text ? bytes : Buffer.from(spaced)
}

function propertiesOf(bytes: Uint8Array): JsonObject {
  const { value, issues } = parseConfig('properties-flat', sourceText(bytes))
  if (value === undefined) throw new Error(`no valid properties: ${issues[0]?.message}`)
  return value as JsonObject
}

/** A release of Apollo keeps the last item of a key that occurs twice. */
function lastOfEachKey(items: readonly ApolloItem[]): ApolloItem[] {
  const last = new Map(items.map((item) => [item.key, item]))
  return items.filter((item) => !item.key || last.get(item.key) === item)
}

function itemsOf(text: string): readonly ApolloItem[] | undefined {
  const isItem = (one: ApolloItem): boolean =>
    ('key' in one || 'lineNum' in one) &&
    [one.key, one.value, one.comment].every((part) => typeof (part ?? '') === 'string')
  return attempt(() => {
    const all: unknown = JSON.parse(text)
    return Array.isArray(all) && all.every(isItem) ? all : undefined
  })
}

/** An item without a key is a comment or an empty line. */
function propertyLines({ key, value, comment }: ApolloItem): string {
  const notes = (comment?.match(/[^\r\n]+/g) ?? [])
    .map((line) => `${line.startsWith('#') ? '' : '# '}${line}\n`)
    .join('')
  return key ? notes + unescapeLetters(printValue('properties', { [key]: value ?? '' })) : notes || '\n'
}

/** Unescapes `\uXXXX` letters and punctuation, because people edit the file and Keeper reads it as UTF-8. */
const unescapeLetters = (line: string): string =>
  // The pattern consumes `\\` too, so that a `u` after an escaped backslash is not read as an escape.
  line.replace(/\\\\|\\u(\w{4})/g, (written, hex = '0') => {
    const char = String.fromCharCode(Number.parseInt(hex, 16))
    return /[\p{L}\p{P}]/u.test(char) ? char : written
  })
