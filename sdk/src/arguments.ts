/** What callers give, checked before anything is done with it: a mistake rejects the call that made it, and no other. */

import { isAnyArrayBuffer, isDataView } from 'node:util/types'
import { KeeperClientError, messageOf } from './errors.js'
import { limits } from './limits.js'

export const wrong = (text: string): KeeperClientError => new KeeperClientError('E_INVALID_ARGUMENT', text)

/** A value as a message shows it: short, and never another error. */
export function shown(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value.length > 64 ? `${value.slice(0, 64)}…` : value)
  if (typeof value === 'function') return 'a function'
  if (typeof value === 'object' && value !== null) return Array.isArray(value) ? 'a list' : 'an object'
  return String(value)
}

/** Throws E_INVALID_ARGUMENT, as all below do. */
export function checkObject(what: string, value: unknown): asserts value is object {
  if (typeof value !== 'object' || value === null) throw wrong(`${what} is ${shown(value)}, not an object`)
}

export function checkFunction(what: string, value: unknown): void {
  if (typeof value !== 'function') throw wrong(`${what} is ${shown(value)}, not a function`)
}

/** `timeoutMs` and `signal`, which most calls take. A time that is over already is no mistake. */
export function checkWait(options: { readonly timeoutMs?: unknown; readonly signal?: unknown }): void {
  checkObject('options', options)
  const { timeoutMs, signal } = options
  if (timeoutMs !== undefined && (typeof timeoutMs !== 'number' || Number.isNaN(timeoutMs)))
    throw wrong(`timeoutMs is ${shown(timeoutMs)}, not a number of milliseconds`)
  if (signal === undefined || signal === null) return
  if (typeof signal !== 'object' || !('aborted' in signal) || !('addEventListener' in signal))
    throw wrong(`signal is ${shown(signal)}, not an AbortSignal`)
}

/** Options are read from any value but null, because callers pass `isFirst && { … }` or the index of `map`. */
export function checkOptions(options: unknown): void {
  if (options === null) throw wrong('options is null, not an object')
}

/** `timeoutMs` and `signal` of `config` and `kv`. Text is converted, and a time that is no number gives the default. */
export function waitOf(
  options: { readonly timeoutMs?: unknown; readonly signal?: AbortSignal | undefined },
  defaultMs: number,
): Wait {
  checkOptions(options)
  const given = options.timeoutMs === 0 ? 0 : numberOf(options.timeoutMs || defaultMs)
  const wait = { timeoutMs: Number.isNaN(given) ? defaultMs : given, signal: options.signal || undefined }
  checkWait(wait)
  return wait
}

export interface Wait {
  readonly timeoutMs: number
  readonly signal: AbortSignal | undefined
}

/** As `Number` converts, because numbers often come from variables and queries as text. A missing value is 0. */
export function numberOf(value: unknown): number {
  try {
    return Number(value ?? 0)
  } catch {
    return Number.NaN
  }
}

/** A config name as far as a keeper can be asked for it; the rest of the rules are the keeper's. */
export function checkName(name: unknown): asserts name is string {
  if (typeof name !== 'string') throw wrong(`a config name is ${shown(name)}, not text`)
  if (name === '') throw wrong('a config name is empty')
  if (/\p{Cs}/u.test(name)) throw wrong(`config name ${shown(name)} is no valid Unicode`)
  const bytes = Buffer.byteLength(name)
  if (bytes > limits.nameBytesMax)
    throw wrong(`config name ${shown(name)} has ${bytes} bytes, limit ${limits.nameBytesMax}`)
}

/** The names as a list of their own. A text is one name. */
export function namesOf<Name extends string>(given: Iterable<Name> | Name | undefined): Name[] {
  const names = typeof given === 'string' && given !== '' ? [given] : given || []
  if (typeof names !== 'object' || !(Symbol.iterator in names))
    throw wrong(`names is ${shown(names)}, not a list of config names`)
  const list = [...new Set(names)]
  for (const name of list) checkName(name)
  return list
}

/** Text as UTF-8, and a copy of all else that `Buffer.from` takes. */
export function bytesOf(what: string, bytes: unknown): Buffer {
  if (typeof bytes === 'string') return Buffer.from(bytes, 'utf8')
  // Buffer.from shares the memory of an ArrayBuffer, and takes a DataView for empty.
  if (isAnyArrayBuffer(bytes)) return Buffer.from(new Uint8Array(bytes))
  if (isDataView(bytes)) return Buffer.from(new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength))
  if (Array.isArray(bytes) && bytes.some((byte) => Number.isNaN(numberOf(byte))))
    throw wrong(`${what} is a list, but not of bytes: convert it with JSON.stringify`)
  try {
    return Buffer.from(bytes as Uint8Array)
  } catch {
    throw wrong(`${what} is ${shown(bytes)}, neither text nor a Uint8Array`)
  }
}

/** A whole number from 0 to `max`, converted by numberOf. */
export function wholeOf(what: string, value: unknown, max: number = Number.MAX_SAFE_INTEGER): number {
  const number = numberOf(value)
  if (!Number.isInteger(number) || number < 0 || number > max)
    throw wrong(`${what} is ${shown(value)}, not a whole number from 0 to ${max}`)
  return number
}

/** An id of 64 bits as decimal text: a bigint, or a number, text or `Long` that says one exactly. */
export function idOf(what: string, value: unknown): string {
  const isId = typeof value === 'number' ? Number.isSafeInteger(value) : typeof value?.toString === 'function'
  const text = isId ? String(value).trim() || '0' : ''
  // Other clients may count ids as signed.
  if (!/^-?\d{1,20}$/.test(text) || BigInt(text) >= 2n ** 64n || BigInt(text) < -(2n ** 63n))
    throw wrong(`${what} is ${shown(value)}, not the id of a lease`)
  return text
}

/** A value as JSON. Throws E_INVALID_ARGUMENT or E_TOO_LARGE when it cannot travel. */
export function checkedJson(what: string, value: unknown, bytesMax: number = limits.commandBytesMax): string {
  let json: string
  try {
    json = JSON.stringify(value) ?? ''
  } catch (error) {
    throw wrong(`${what} is no JSON: ${messageOf(error)}`)
  }
  const bytes = Buffer.byteLength(json)
  if (bytes > bytesMax) throw new KeeperClientError('E_TOO_LARGE', `${what} has ${bytes} bytes: at most ${bytesMax}`)
  return json
}
