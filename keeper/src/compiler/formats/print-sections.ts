/**
 * Prints INI and conf from values alone. Neither has escapes for every text, so each line is parsed again. A value or a secret can then
 * never add a key or a section.
 */

import { isDeepStrictEqual } from 'node:util'
import type { OnPlace } from '../text/finding.js'
import { child, isArray, isObject, type Json, type JsonObject, pointerOf } from '../text/json.js'
import { parseConf } from './conf.js'
import { parseIni } from './ini.js'
import type { Parsed } from './json.js'
import type { Format } from './parse.js'
import { cannotHold } from './print.js'

export interface SectionDialect {
  readonly name: string
  parse(text: string, onPlace?: OnPlace): Parsed
  readonly yes: string
  readonly no: string
  /** The usual text between a key and its value. */
  readonly gap: string
  /** The ways to write a key and its text, the plainest first. */
  spellings(key: string, text: string): readonly string[]
  /** Follows the key of each item of a list. */
  readonly itemMark: string
  /** The line that begins a block, if the section at `path` is one. */
  blockOf(path: readonly string[]): string | undefined
}

export const INDENT = '    '

const inQuotes = (text: string): string => `"${text.replace(/["\\]/g, '\\$&')}"`

export const ini: SectionDialect = {
  name: 'INI',
  parse: parseIni,
  yes: 'true',
  no: 'false',
  gap: ' = ',
  spellings: (key, text) => [
    `${key} =${/^[^\n]/.test(text) ? ' ' : ''}${text.replace(/\n(?!\n)/g, `\n${INDENT}`)}`,
    `${key} = ${inQuotes(text)}`,
  ],
  itemMark: '[]',
  blockOf: () => undefined,
}

/** Redis and OpenSSH know only `yes` and `no`, and refuse a key without a value. */
export const conf: SectionDialect = {
  name: 'conf',
  parse: parseConf,
  yes: 'yes',
  no: 'no',
  gap: ' ',
  spellings: (key, text) => [...(text === '' ? [] : [`${key} ${text}`]), `${key} ${inQuotes(text)}`],
  itemMark: '',
  blockOf: (path) => (isBlock(path) ? path.join(' ') : undefined),
}

/** True for the path of one of OpenSSH's blocks, such as `/Match/User git`. */
export const isBlock = (path: readonly string[]): boolean =>
  path.length === 2 && (path[0] === 'Host' || path[0]?.toLowerCase() === 'match')

/** In OpenSSH the first value wins, so a block for all hosts must come last. */
export const isForAllHosts = (dialect: SectionDialect, path: readonly string[]): boolean =>
  dialect.blockOf(path) !== undefined && /^(?:\*|all)$/i.test(path[1] ?? '')

export const dialects: Readonly<Partial<Record<Format, SectionDialect>>> = { ini, conf }

/** The text of a value that is no list or object. */
export const textOf = (dialect: SectionDialect, value: Json): string =>
  typeof value === 'boolean' ? (value ? dialect.yes : dialect.no) : String(value ?? '')

/** Prints an object. Throws E_INVALID_ARGUMENT for a key or a value that would be read otherwise. */
export function printSections(dialect: SectionDialect, value: Json): string {
  const sections = [...sectionsOf(value as JsonObject, [])]
  const hasHosts = sections.some(({ path }) => path[0] === 'Host' && dialect.blockOf(path) !== undefined)
  if (hasHosts && sections.some(({ members }) => members.some(([key]) => key === 'Host')))
    throw cannotHold(dialect.name, 'a key Host beside the blocks of /Host')
  const isForAll = ({ path }: Section): boolean => isForAllHosts(dialect, path)
  return [...sections.filter((one) => !isForAll(one)), ...sections.filter(isForAll)]
    .map((section) => printSection(dialect, section))
    .filter((text) => text !== '')
    .join('\n')
}

interface Section {
  readonly path: readonly string[]
  /** The keys whose values are no objects. */
  readonly members: readonly (readonly [key: string, value: Json])[]
}

/** The sections of an object, each before those inside it. One that has only sections needs no header. */
function* sectionsOf(object: JsonObject, path: readonly string[]): Generator<Section> {
  const entries = Object.entries(object)
  const members = entries.filter(([, value]) => !isObject(value))
  if (members.length > 0 || entries.length === 0) yield { path, members }
  for (const [key, value] of entries) if (isObject(value)) yield* sectionsOf(value, [...path, key])
}

function printSection(dialect: SectionDialect, { path, members }: Section): string {
  const pointer = pointerOf(path)
  const lines = members.flatMap(([key, value]) => linesOf(dialect, key, value, child(pointer, key)))
  if (path.length === 0) return lines.join('')
  // A block without lines would be read as a key.
  const mayBeBlock = lines.length > 0
  const indent = mayBeBlock && dialect.blockOf(path) !== undefined ? INDENT : ''
  return `${headerOf(dialect, path, mayBeBlock)}\n${lines.map((line) => indent + line).join('')}`
}

/** The line that begins the section at `path`. Throws E_INVALID_ARGUMENT if it would be read as another. */
export function headerOf(dialect: SectionDialect, path: readonly string[], mayBeBlock: boolean): string {
  const header = (mayBeBlock ? dialect.blockOf(path) : undefined) ?? `[${path.join('.')}]`
  const sample = path.reduceRight<Json>((inner, name) => ({ [name]: inner }), { key: 'value' })
  if (isReadAs(dialect, `${header}\n${INDENT}key = value`, sample)) return header
  throw cannotHold(dialect.name, `the section ${pointerOf(path)}`)
}

/** The lines of a key: one for a text, and one for each item of a list. */
function linesOf(dialect: SectionDialect, key: string, value: Json, pointer: string): string[] {
  const mark = isArray(value) ? dialect.itemMark : ''
  return (isArray(value) ? value : [value]).map((item) => {
    if (isArray(item) || isObject(item)) throw cannotHold(dialect.name, `the lists or objects in the list ${pointer}`)
    const text = textOf(dialect, item)
    const wanted = { [key]: mark === '' ? text : [text] }
    const line = dialect.spellings(key + mark, text).find((one) => isReadAs(dialect, one, wanted))
    if (line === undefined || line.includes('\0')) throw cannotHold(dialect.name, `the key or the text of ${pointer}`)
    return `${line}\n`
  })
}

const isReadAs = ({ parse }: SectionDialect, text: string, wanted: Json): boolean =>
  isDeepStrictEqual(parse(text).value, wanted)
