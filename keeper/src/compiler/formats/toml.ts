import type { TomlError } from 'smol-toml'
import { limits } from '../../base/limits.js'
import type { Issue, OnPlace } from '../text/finding.js'
import { tooDeep } from '../text/finding.js'
import { child, int64Of, type Json, keyProblem, numberProblem } from '../text/json.js'
import { toml } from '../text/libraries.js'
import type { OnLiteral, Parsed } from './json.js'
import { tomlPlaces } from './toml-places.js'

/**
 * Parses TOML 1.0 into a JSON value. Dates and times become strings. Prototype keys, nesting beyond
 * limits.nestingDepthMax and numbers that JavaScript would alter are errors. A second pass finds offsets on demand.
 */
export function parseToml(text: string, onPlace?: OnPlace, onLiteral?: OnLiteral): Parsed {
  let table: unknown
  try {
    table = toml().parse(text.replaceAll('\r\n', '\n'), {
      integersAsBigInt: 'asNeeded',
      maxDepth: limits.nestingDepthMax,
    })
  } catch (thrown) {
    if (!(thrown instanceof toml().TomlError)) throw thrown
    return { issues: [syntaxIssue(thrown)] }
  }
  if (onPlace) tomlPlaces(text, onPlace)
  const issues = impossibleDates(text)
  // The second pass runs only for `onLiteral`, or for a time that is finer than milliseconds.
  const literals = onLiteral || /:\d\d\.\d{4}/.test(text) ? literalsOf(text) : undefined
  const value = jsonOf(table, '', 0, { issues, literals, onLiteral })
  return issues.length === 0 ? { value, issues } : { issues }
}

interface Conversion {
  readonly issues: Issue[]
  readonly literals: ReadonlyMap<string, string> | undefined
  readonly onLiteral: OnLiteral | undefined
}

/** The numbers, dates and times as they are written, by pointer. */
function literalsOf(text: string): Map<string, string> {
  const literals = new Map<string, string>()
  const literal = /[\w+:.-]+(?: \d[\w+:.-]+)?/y
  tomlPlaces(text, (pointer, _, offset) => {
    literal.lastIndex = offset
    literals.set(pointer, literal.exec(text)?.[0] ?? '')
  })
  return literals
}

/** Formats a date or time. A Date has only milliseconds, so a finer fraction is taken from the literal. */
function timeText(time: Date, literal: string): string {
  const finer = /\.\d{3}0*[1-9]\d*/.exec(literal)?.[0]
  return time.toISOString().replace(/\.\d{3}/, (milliseconds) => finer ?? milliseconds)
}

/** Reports dates that do not exist, because the library would silently turn 31 April into 1 May. */
function impossibleDates(text: string): Issue[] {
  const found = new Map<number, Issue>()
  if (!/\d-(?:29|3[01])/.test(text)) return []
  tomlPlaces(text, (pointer, _, offset) => {
    const date = text.slice(offset, offset + 10)
    if (!/^\d{4}-\d\d-\d\d$/.test(date) || new Date(date).toISOString().startsWith(date)) return
    const message = `invalid date ${date}: that month has no day ${date.slice(8)}`
    found.set(offset, { rule: 'toml/date', offset, pointer, message })
  })
  return [...found.values()]
}

/** Takes the library's message without its source excerpt. */
const syntaxIssue = ({ message, line, column }: TomlError): Issue => ({
  rule: 'toml/syntax',
  line,
  column,
  message: message.split('\n', 1)[0]?.replace('Invalid TOML document: ', '') ?? 'not TOML',
})

function jsonOf(value: unknown, pointer: string, depth: number, conversion: Conversion): Json {
  if (typeof value === 'bigint' || typeof value === 'number' || value instanceof toml().TomlDate)
    return scalarOf(value, pointer, conversion)
  if (typeof value !== 'object' || value === null) return value as Json
  if (depth >= limits.nestingDepthMax) {
    conversion.issues.push({ ...tooDeep })
    return null
  }
  return Array.isArray(value)
    ? value.map((item, index) => jsonOf(item, child(pointer, index), depth + 1, conversion))
    : objectOf(value as Record<string, unknown>, pointer, depth, conversion)
}

function scalarOf(given: bigint | number | Date, pointer: string, { issues, literals, onLiteral }: Conversion): Json {
  const literal = literals?.get(pointer)
  const value = typeof given === 'object' ? timeText(given, literal ?? '') : Number(given)
  if (onLiteral) return onLiteral(literal ?? String(value), value)
  if (typeof value === 'string') return value
  if (typeof given === 'bigint' && int64Of(String(given), value) !== undefined) return given
  // A float is passed in exponent form, so that it is not checked as an integer literal.
  const message = numberProblem(typeof given === 'number' ? given.toExponential() : String(given), value)
  if (message) issues.push({ rule: 'value/number', pointer, message })
  return value
}

function objectOf(table: Record<string, unknown>, pointer: string, depth: number, conversion: Conversion): Json {
  const object: Record<string, Json> = {}
  for (const [key, item] of Object.entries(table)) {
    const here = child(pointer, key)
    const message = keyProblem(key)
    if (message) conversion.issues.push({ rule: 'value/unsafe-key', pointer: here, side: 'key', message })
    else object[key] = jsonOf(item, here, depth + 1, conversion)
  }
  return object
}
