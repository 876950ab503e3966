import { parseHostPort } from '../../base/address.js'
import { durationOf } from '../../base/duration-text.js'
import { invalidArgument } from '../../base/errors.js'
import { parseLabels } from '../../model/selector.js'

/** The grammar of `<target>`, which `parseSelector` reads. */
export const targetHelp = 'a role (push/room), an instance (room-7 or push/room/room-7) or labels (role=room,zone=bj)'

export const collect = (value: string, before: string[] = []): string[] => [...before, value]

/** Parses `n4=10.0.0.4:7401` into a member and its peer address. */
export function parseMember(text: string): { name: string; peer: string } {
  const at = text.indexOf('=')
  const [name, peer] = [text.slice(0, at).trim(), text.slice(at + 1).trim()]
  if (at < 1 || name === '') throw invalidArgument(`expected name=host:port, got "${text}"`)
  parseHostPort(peer)
  return { name, peer }
}

/** Parses `n1=127.0.0.1:7401,n2=…`. */
export function parseCluster(text: string): { name: string; peer: string }[] {
  const members = text.split(',').map(parseMember)
  for (const field of ['name', 'peer'] as const) {
    const twice = members.find((one, at) => members.findIndex((other) => other[field] === one[field]) !== at)
    if (twice) throw invalidArgument(`--initial-cluster has ${twice[field]} twice`)
  }
  return members
}

/** The bound of an option that counts processes or rows. */
export const COUNT_MAX = 999_999

/** Parses a whole number from `min` to `max`. Throws E_INVALID_ARGUMENT. */
export function parseWhole(option: string, text: string, min = 0, max = Number.POSITIVE_INFINITY): number {
  const number = /^\d{1,15}$/.test(text) ? Number(text) : Number.NaN
  if (number >= min && number <= max) return number
  const range = Number.isFinite(max) ? `from ${min} to ${max}` : `of at least ${min}`
  throw invalidArgument(`${option}: expected a whole number ${range}, got "${text}"`)
}

/** `30s`, `500ms`, `2m` → milliseconds. Throws E_INVALID_ARGUMENT. */
export function parseDuration(option: string, text: string): number {
  const ms = durationOf(text)
  if (Number.isNaN(ms)) throw invalidArgument(`${option}: expected a duration such as 30s or 500ms, got "${text}"`)
  return ms
}

/** `100%`, `0.5` → share of 1. Throws E_INVALID_ARGUMENT. */
export function parseShare(option: string, text: string): number {
  const match = /^(\d+(?:\.\d+)?)(%?)$/.exec(text)
  const share = match ? Number(match[1]) / (match[2] ? 100 : 1) : Number.NaN
  if (!(share > 0 && share <= 1))
    throw invalidArgument(`${option}: expected a share such as 100% or 0.5, got "${text}"`)
  return share
}

/** Parses `--as`: an instance (`room-7`) or labels (`cluster=push,role=room,zone=bj`). */
export function parseAs(text: string | undefined): { asInstance?: string; asLabels?: Record<string, string> } {
  if (text === undefined) return {}
  if (text === '') throw invalidArgument('--as: expected an instance or label=value,…, got nothing')
  return text.includes('=') ? { asLabels: parseLabels('--as', text) } : { asInstance: text }
}

/**
 * Parses labels, and refuses an empty value, which may come from an unset shell variable. Throws E_INVALID_ARGUMENT.
 */
export function parseLabelOption(option: string, text: string): Record<string, string> {
  const labels = parseLabels(option, text)
  if (!Object.values(labels).includes('')) return labels
  throw invalidArgument(`${option}: expected label=value,…, got "${text}"`)
}

/** Requires `--out` where commander cannot, because an argument may replace it. Throws E_INVALID_ARGUMENT. */
export function requireOut(out: string | undefined, kind: 'FILE' | 'DIR'): string {
  if (out === undefined) throw invalidArgument(`give --out ${kind}`)
  return out
}

/** Parses a revision (`7`, `r7`) or a number of steps back (`~1`). */
export function parseRevision(text: string | undefined): { revision?: number; stepsBack?: number } {
  if (text === undefined) return {}
  const match = /^(~?)(?:r)?(\d{1,15})$/.exec(text)
  if (!match) throw invalidArgument(`expected a revision such as 7, r7 or ~1, got "${text}"`)
  return match[1] ? { stepsBack: Number(match[2]) } : { revision: Number(match[2]) }
}
