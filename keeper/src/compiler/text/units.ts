/** Durations and sizes as text: `300s`, `1m30s`, `64KiB`. All arithmetic is exact; k, M, G are 1000, Ki, Mi, Gi 1024. */

const MS = 1_000_000n
const SECOND = 1_000n * MS
const MINUTE = 60n * SECOND
const HOUR = 60n * MINUTE

/** Suffix → nanoseconds or bytes. */
type Suffixes = Readonly<Record<string, bigint>>

/** The suffixes of Go's time.ParseDuration. It takes both the micro sign and the Greek letter mu. */
const goDurations: Suffixes = {
  ns: 1n,
  us: 1_000n,
  '\u00b5s': 1_000n,
  '\u03bcs': 1_000n,
  ms: MS,
  s: SECOND,
  m: MINUTE,
  h: HOUR,
}

const durations: Suffixes = { ...goDurations, min: MINUTE, d: 24n * HOUR }

const sizes: Suffixes = {
  B: 1n,
  kB: 10n ** 3n,
  KB: 10n ** 3n,
  MB: 10n ** 6n,
  GB: 10n ** 9n,
  TB: 10n ** 12n,
  KiB: 2n ** 10n,
  MiB: 2n ** 20n,
  GiB: 2n ** 30n,
  TiB: 2n ** 40n,
}

interface Unit {
  readonly suffixes: Suffixes
  /** The size of one unit in nanoseconds or bytes. */
  readonly scale: bigint
  /** For messages. */
  readonly examples: string
}

const duration = (scale: bigint): Unit => ({ suffixes: durations, scale, examples: '"300ms", "5s", "5m", "2h"' })

export const units: Readonly<Record<string, Unit>> = {
  ms: duration(MS),
  s: duration(SECOND),
  min: duration(MINUTE),
  h: duration(HOUR),
  bytes: { suffixes: sizes, scale: 1n, examples: '"512B", "64KiB", "10MB"' },
}

export function quantityPattern({ suffixes }: Unit): string {
  const one = `(?:\\d+(?:\\.\\d*)?|\\.\\d+) ?(?:${Object.keys(suffixes).join('|')})`
  return `^[-+]?(?:0|${suffixes === sizes ? one : `(?:${one} ?)+`})$`
}

/** The schema's `format` for a text that Go's time.ParseDuration reads. */
export const GO_DURATION = 'go-duration'

/** Later decimals are dropped. A double cannot hold them. */
const DECIMALS = 30
const ONE = 10n ** BigInt(DECIMALS)
const MAX_INT64 = 2n ** 63n - 1n

const term = /(?=\.?\d)0*(?<whole>[1-9]\d{0,29})?(?:\.(?<fraction>\d*))? ?(?<suffix>[A-Za-z\u00b5\u03bc]+) ?/gy

interface Quantity {
  readonly isNegative: boolean
  /** In nanoseconds or bytes, times ONE. */
  readonly terms: readonly bigint[]
}

/** Reads a sign and numbers with suffixes: `-1m30s`. Zero needs no suffix. */
function readQuantity(text: string, suffixes: Suffixes): Quantity | undefined {
  const isNegative = text.startsWith('-')
  const unsigned = text.replace(/^[-+]/, '')
  if (unsigned === '0') return { isNegative, terms: [] }
  const terms: bigint[] = []
  let length = 0
  for (const match of unsigned.matchAll(term)) {
    const { whole = '', fraction = '', suffix = '' } = match.groups ?? {}
    if (!Object.hasOwn(suffixes, suffix)) return undefined
    terms.push(BigInt(whole + fraction.slice(0, DECIMALS).padEnd(DECIMALS, '0')) * (suffixes[suffix] ?? 1n))
    length += match[0].length
  }
  return length > 0 && length === unsigned.length ? { isNegative, terms } : undefined
}

/** `toUnit('5m', 's')` is 300; undefined when `text` is no quantity of that unit, or beyond what a number holds. */
export function toUnit(text: string, unit: string): number | undefined {
  const known = Object.hasOwn(units, unit) ? units[unit] : undefined
  const read = known && readQuantity(text.trim(), known.suffixes)
  if (!read || (known.suffixes === sizes && read.terms.length > 1)) return undefined
  const value = quotient(
    read.terms.reduce((sum, one) => sum + one, 0n),
    known.scale * ONE,
  )
  if (value > Number.MAX_SAFE_INTEGER) return undefined
  return read.isNegative && value !== 0 ? -value : value
}

/** Reduces the fraction first, so that both parts fit a double and the division is the only rounding. */
function quotient(numerator: bigint, denominator: bigint): number {
  let [divisor, rest] = [denominator, numerator]
  while (rest !== 0n) [divisor, rest] = [rest, divisor % rest]
  return Number(numerator / divisor) / Number(denominator / divisor)
}

/** Whether Go's time.ParseDuration reads `text`. It takes no spaces, no days, and at most 2^63 − 1 nanoseconds. */
export function isGoDuration(text: string): boolean {
  const read = text.includes(' ') ? undefined : readQuantity(text, goDurations)
  if (!read) return false
  const nanoseconds = read.terms.reduce((sum, one) => sum + one / ONE, 0n)
  return nanoseconds <= (read.isNegative ? MAX_INT64 + 1n : MAX_INT64)
}
