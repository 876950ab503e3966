/** The files in an export of Apollo 2.0 and later: a JSON array of items for each namespace. */

import { printValue } from '../../features/config/compile/formats/print.js'

interface ApolloItem {
  readonly key?: string | null
  readonly value?: string | null
  readonly comment?: string | null
}

/**
 * Returns the text of a namespace, from its file in an export of any Apollo version. Throws an Error with the reason
 * if the file holds no usable text.
 */
export function namespaceText(bytes: Buffer, extension: string): Buffer {
  const text = bytes.toString().trimStart()
  const items = itemsOf(text)
  if (extension === 'properties') {
    if (items) return Buffer.from(items.map(propertyLines).join(''))
    if (/^(?:\[\s*[{["\d]|\{|<)/.test(text)) throw new Error('neither a list of Apollo’s items nor lines of key=value')
    return bytes
  }
  // An older export holds the raw text of the namespace, which may itself look like a list of items. Only a list with
  // Apollo's own fields is unwrapped. Its item `content` holds the text.
  if (!items?.every((item) => 'lineNum' in item || 'namespaceId' in item || item.key === 'content')) return bytes
  const content = items.find(({ key }) => key === 'content')?.value
  if (typeof content !== 'string') throw new Error('the namespace has no content')
  return Buffer.from(content)
}

function itemsOf(text: string): readonly ApolloItem[] | undefined {
  const isItem = (one: ApolloItem): boolean =>
    ('key' in one || 'lineNum' in one) &&
    [one.key, one.value, one.comment].every((part) => typeof (part ?? '') === 'string')
  try {
    const all: unknown = JSON.parse(text)
    return Array.isArray(all) && all.every(isItem) ? all : undefined
  } catch {
    return undefined
  }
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
