/**
 * Selects and runs the parser for a config file. A *pointer* is a JSON Pointer such as `/redis/port`. A *place* holds
 * the offsets of a value and of its key in the text. A parser calls `onPlace` for every value.
 */

import { limits } from '../../base/limits.js'
import type { ConfigFile } from '../../model/records/config.js'
import { type Issue, isError, type OnPlace, type Place, type Places } from '../text/finding.js'
import { child, hasBigInt, isArray, isObject, type Json, numberProblem } from '../text/json.js'
import { type Decoded, decodeSource, decodeVerbatim } from '../text/text.js'
import { conflictAt, withCauses } from './causes.js'
import { parseConf } from './conf.js'
import { parseCsv } from './csv.js'
import { parseEnv } from './env.js'
import { hasIndexedKeys, listPointers } from './indexed-keys.js'
import { parseIni } from './ini.js'
import { type OnLiteral, type Parsed, parseJson, parseJsonc } from './json.js'
import { parseFlatProperties, parseProperties } from './properties.js'
import { parseToml } from './toml.js'
import { documentPointer, parseYaml } from './yaml.js'

/** The formats that the settings can name for a file. */
export const namedFormats = [
  'yaml',
  'json',
  'jsonc',
  'toml',
  'properties',
  'env',
  'ini',
  'csv',
  'conf',
  'text',
] as const

/** `properties-flat` is a .properties file whose keys are not split at dots. `_keeper/settings.yaml` selects it. */
export type Format = (typeof namedFormats)[number] | 'properties-flat'

/** Extension (lower case, without the dot) → format. */
export const formats: ReadonlyMap<string, Format> = new Map([
  ['yaml', 'yaml'],
  ['yml', 'yaml'],
  ['json', 'json'],
  ['jsonc', 'jsonc'],
  ['toml', 'toml'],
  ['properties', 'properties'],
  ['env', 'env'],
  ['ini', 'ini'],
  ['csv', 'csv'],
])

/** The format of a file by its extension; undefined when it is no config. */
export function formatOf(path: string): Format | undefined {
  const file = path.slice(path.lastIndexOf('/') + 1)
  const dot = file.lastIndexOf('.')
  return dot > 0 ? formats.get(file.slice(dot + 1).toLowerCase()) : undefined
}

export const storedFormatOf = ({ path, format }: ConfigFile): Format | undefined =>
  (format as Format | undefined) ?? formatOf(path)

/** Decodes a config file. A `text` stays as it is; in the other formats, traces of editors are removed. */
export function decodeFile(bytes: Uint8Array, format: Format): Decoded {
  const decoded = format === 'text' ? decodeVerbatim(bytes) : decodeSource(bytes)
  return 'text' in decoded && lfsPointer.test(decoded.text) ? { issue: lfsIssue } : decoded
}

const lfsPointer =
  /^\ufeff?version https:\/\/git-lfs\.github\.com\/spec\/v1\s+(?:ext-\S+ \S+\s+)*oid sha256:\w{64}\s+size \d+\s*$/
const lfsIssue: Issue = {
  rule: 'text/lfs-pointer',
  message: 'a pointer of Git LFS in place of the file: install git-lfs, and run `git lfs pull`',
}

const parsers: Readonly<Record<Format, (text: string, onPlace?: OnPlace, onLiteral?: OnLiteral) => Parsed>> = {
  yaml: parseYaml,
  json: parseJson,
  jsonc: parseJsonc,
  toml: parseToml,
  properties: parseProperties,
  'properties-flat': parseFlatProperties,
  env: parseEnv,
  ini: parseIni,
  csv: parseCsv,
  conf: parseConf,
  text: parseWholeText,
}

const textFormats: ReadonlySet<Format> = new Set(['properties', 'properties-flat', 'env', 'ini', 'csv', 'conf'])

/** True for formats whose values are all strings. Only a schema gives them types. */
export const isTextFormat = (format: Format): boolean => textFormats.has(format)

/**
 * Parses a config file, which holds an object or an array unless it is a `text`. Returns the value with a limited number of warnings, or
 * only the errors. `withCauses` adds the likely cause to the first error, such as a merge conflict. `onLiteral` may
 * replace the value of each number, boolean and date.
 */
export function parseUserConfig(format: Format, text: string, onLiteral?: OnLiteral): Parsed {
  const parsed = parsers[format](text, undefined, onLiteral)
  if (format === 'text') return parsed
  const { value, issues } = parsed
  if (isObject(value) || isArray(value)) return withCauses(format, text, { ...parsed, issues: firstOfEachKind(issues) })
  const topLevel = { rule: 'value/top-level', pointer: '', message: 'expected an object or an array at the top' }
  return withCauses(format, text, { issues: value === undefined ? issues.filter(isError) : [topLevel] })
}

/** Limits the issues of a file. Each kind of doubt has its own limit, because the tree may settle one kind only. */
export const firstOfEachKind = (issues: readonly Issue[]): Issue[] =>
  [...Map.groupBy(issues, ({ doubt }) => doubt).values()].flatMap((some) => some.slice(0, limits.warningsPerFileMax))

/** As `parseUserConfig`, for a file without profiles and without 64-bit integers, such as Keeper's own files. */
export function parseConfig(format: Format, text: string, onLiteral?: OnLiteral): Parsed {
  const parsed = oneDocument(parseUserConfig(format, text, onLiteral))
  const issues = bigIntIssues(parsed.value ?? null, '')
  return issues.length > 0 ? { issues } : parsed
}

function bigIntIssues(value: Json, pointer: string): Issue[] {
  if (!hasBigInt(value)) return []
  if (typeof value === 'bigint')
    return [{ rule: 'value/number', pointer, message: numberProblem(String(value), Number(value)) ?? '' }]
  return Object.entries(value ?? {}).flatMap(([key, part]) => bigIntIssues(part, child(pointer, key)))
}

export const documentsRule = 'yaml/documents'

export const oneDocument = (parsed: Parsed): Parsed =>
  parsed.documents
    ? {
        issues: [
          { rule: documentsRule, anchor: documentPointer(1), message: 'several documents in one file; write one' },
        ],
      }
    : parsed

/** The places of the values at `pointers`, in a text without errors. Values that do not exist have none. */
export function placesOf(format: Format, text: string, pointers: ReadonlySet<string>): Places {
  const places = new Map<string, Place>()
  parsers[format](text, (pointer, key, value) => {
    // In some formats a key names a list item. The key `a[0]` then also gives the place of `/a/0` and of `/a`.
    for (const one of hasIndexedKeys(format) ? listPointers(pointer) : [pointer])
      if (pointers.has(one) && !places.has(one)) places.set(one, { key, value })
  })
  return places
}

/** The format `text`: the whole file is one string. Only a whole merge conflict is an error, not a line of `=`. */
function parseWholeText(text: string, onPlace?: OnPlace): Parsed {
  onPlace?.('', 0, 0)
  const start = text.search(/^<{7} /m)
  const conflict = start >= 0 && /^>{7} /m.test(text.slice(start)) ? conflictAt(text, start) : undefined
  return conflict ? { issues: [conflict] } : { value: text, issues: [] }
}
