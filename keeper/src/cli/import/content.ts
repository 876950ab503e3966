import { isUtf8 } from 'node:buffer'
import { limits } from '../../base/limits.js'
import type { Parsed } from '../../compiler/formats/json.js'
import { documentsRule, type Format, formats, parseConfig, parseUserConfig } from '../../compiler/formats/parse.js'
import { mergeDocuments } from '../../compiler/spring/documents.js'
import { isError } from '../../compiler/text/finding.js'
import { hasBigInt, isObject, type Json } from '../../compiler/text/json.js'
import { decodeSource } from '../../compiler/text/text.js'

export interface FileContent {
  readonly kind: 'file'
  readonly extension: string
  /** The file has properties whose keys cannot be nested by their dots. */
  readonly isFlat?: true
  /** The whole file is one string. */
  readonly isText?: true
}

/** How a value is imported: as a config file, as a scalar (`plain`) in its folder's file, or not at all (`unfit`). */
export type Content =
  FileContent | { readonly kind: 'plain'; readonly value: Json } | { readonly kind: 'unfit'; readonly reason: string }

/** Classifies a value. `extension` is the format that the source or the name declares; '' if unknown. */
export function contentOf(bytes: Uint8Array, extension: string): Content {
  if (bytes.length > limits.fileBytesMax)
    return { kind: 'unfit', reason: `${bytes.length} bytes; a file has at most ${limits.fileBytesMax}` }
  const decoded = decodeSource(bytes)
  const isNamed = formats.has(extension)
  if (!('text' in decoded) || (!isNamed && (!isUtf8(bytes) || bytes.includes(0))))
    return { kind: 'unfit', reason: 'binary, or not UTF-8' }
  const { text } = decoded
  if (/\$\{(?:secret|ref):/.test(text)) return { kind: 'unfit', reason: '${secret:…} and ${ref:…} mean something here' }
  if (isNamed) return asFile(extension, text)
  // One line with `=` or `: ` is a URL, a token or a sentence far more often than a file.
  const isOneLine = !text.trim().includes('\n')
  for (const guess of guesses) {
    const content = (!isOneLine || guess.extension === 'json') && guess.matches(text) && asFile(guess.extension, text)
    if (content && content.kind === 'file') return content
  }
  return plain(Buffer.from(bytes).toString())
}

/** Classifies a value that must stay one string, in a file of its own. */
export function textContentOf(bytes: Uint8Array, extension: string): Content {
  const content = contentOf(bytes, '')
  return content.kind === 'unfit' ? content : { kind: 'file', extension, isText: true }
}

/** The extension of a name when it is one of a config file, else ''. */
export function extensionOf(name: string): string {
  const dot = name.lastIndexOf('.')
  const extension = dot > 0 ? name.slice(dot + 1).toLowerCase() : ''
  return formats.has(extension) ? extension : ''
}

/** The formats to try, in order. A format is parsed only if the text looks like it. */
const guesses: readonly { readonly extension: string; matches(text: string): boolean }[] = [
  { extension: 'json', matches: (text) => /^\s*[[{]/.test(text) },
  { extension: 'toml', matches: (text) => /^[ \t]*\[[^\]\n]+\]\s*$/m.test(text) && /^[ \t]*[\w.-]+\s*=/m.test(text) },
  { extension: 'properties', matches: isProperties },
  { extension: 'yaml', matches: isYaml },
]

/** Several documents do not count, because only a file that is declared as YAML is meant to be merged. */
function isYaml(text: string): boolean {
  if (/^---/m.test(text)) return !parseUserConfig('yaml', text).documents
  return /^(?:[ \t]*-\s|[ \t]*[\w."'-]+[ \t]*:(?:\s|$))/m.test(text)
}

/**
 * True if every line is empty, a comment, `key=value` or a continuation. Padded base64 does not count, because it has
 * no value after `=`.
 */
function isProperties(text: string): boolean {
  const lines = text.split(/\r?\n/).filter((line) => !/^\s*(?:[#!].*)?$/.test(line))
  const fits = (line: string, at: number): boolean =>
    /^\s*[\p{L}\w.][\p{L}\w.[\]/$*-]*\s*=/u.test(line) || /\\$/.test(lines[at - 1] ?? '')
  return lines.every(fits) && lines.some((line) => /=\s*[^=\s]/.test(line))
}

function asFile(extension: string, text: string): Content {
  const format = formats.get(extension) ?? 'json'
  const nested = parseBase(format, text)
  if (nested.value !== undefined && !(format === 'properties' && hasDottedKey(nested.value)))
    return { kind: 'file', extension }
  // Properties whose keys cannot be nested by their dots, such as `a` beside `a.b`, are read with flat keys.
  const { value, issues } = format === 'properties' ? parseBase('properties-flat', text) : nested
  if (value !== undefined) return { kind: 'file', extension, isFlat: true }
  return { kind: 'unfit', reason: `no valid ${extension}: ${issues[0]?.message ?? 'it cannot be read'}` }
}

const hasDottedKey = (value: Json): boolean =>
  isObject(value) && Object.entries(value).some(([key, part]) => key.includes('.') || hasDottedKey(part))

/** As `parseConfig`, for a base file, which may have several documents. */
function parseBase(format: Format, text: string): Parsed {
  const parsed = parseConfig(format, text)
  const documents = parsed.issues[0]?.rule === documentsRule && parseUserConfig(format, text).documents
  if (!documents || hasBigInt(documents)) return parsed
  const { value, issues } = mergeDocuments(documents, { format, kind: 'base' })
  return issues.some(isError) ? { issues: issues.filter(isError) } : { value, issues }
}

/** Converts to a number or boolean only if JSON would write it the same way, so `1.10` and `007` stay strings. */
function plain(text: string): Content {
  const trimmed = text.trim()
  if (trimmed === 'true' || trimmed === 'false') return { kind: 'plain', value: trimmed === 'true' }
  const number = Number(trimmed)
  if (Math.abs(number) <= Number.MAX_SAFE_INTEGER && String(number) === trimmed) return { kind: 'plain', value: number }
  return { kind: 'plain', value: text }
}
