/**
 * Validates the arguments of the public API up front, so that a mistake fails only the call that made it. The checks
 * throw E_INVALID_ARGUMENT.
 */

import { isAnyArrayBuffer, isDataView } from 'node:util/types'
import { KeeperClientError, messageOf } from './errors.js'
import { limits } from './limits.js'

export const invalidArgument = (text: string): KeeperClientError => new KeeperClientError('E_INVALID_ARGUMENT', text)

/** Describes a value briefly for an error message. It never throws. */
export function shown(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value.length > 64 ? `${value.slice(0, 64)}…` : value)
  if (typeof value === 'function') return 'a function'
  if (typeof value === 'object' && value !== null) return Array.isArray(value) ? 'a list' : 'an object'
  return String(value)
}

export function checkObject(what: string, value: unknown): asserts value is object {
  if (typeof value !== 'object' || value === null) throw invalidArgument(`${what} is ${shown(value)}, not an object`)
}

export function checkFunction(what: string, value: unknown): void {
  if (typeof value !== 'function') throw invalidArgument(`${what} is ${shown(value)}, not a function`)
}

/** Checks `timeoutMs` and `signal`, which most calls take. A timeout of 0 or less is valid. */
export function checkWait(options: { readonly timeoutMs?: unknown; readonly signal?: unknown }): void {
  checkObject('options', options)
  const { timeoutMs, signal } = options
  if (timeoutMs !== undefined && (typeof timeoutMs !== 'number' || Number.isNaN(timeoutMs)))
    throw invalidArgument(`timeoutMs is ${shown(timeoutMs)}, not a number of milliseconds`)
  if (signal === undefined || signal === null) return
  if (typeof signal !== 'object' || !('aborted' in signal) || !('addEventListener' in signal))
    throw invalidArgument(`signal is ${shown(signal)}, not an AbortSignal`)
}

/**
 * Throws if `options` is null. Other non-objects pass, because callers give values such as `isFirst && { … }` or the
 * index of `map` as options.
 */
export function checkOptions(options: unknown): void {
  if (options === null) throw invalidArgument('options is null, not an object')
}

/** Reads `timeoutMs` and `signal` for `config` and `kv`. A string is converted; a non-number gives the default. */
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

/** Converts as `Number` does, because numbers often come as strings from the environment. A missing value is 0. */
export function numberOf(value: unknown): number {
  try {
    return Number(value ?? 0)
  } catch {
    return Number.NaN
  }
}

/** Checks that a config name can be sent. The keeper checks the other naming rules. */
export function checkName(name: unknown): asserts name is string {
  if (typeof name !== 'string') throw invalidArgument(`a config name is ${shown(name)}, not text`)
  if (name === '') throw invalidArgument('a config name is empty')
  // `\p{Cs}` matches a lone surrogate, which UTF-8 cannot encode.
  if (/\p{Cs}/u.test(name)) throw invalidArgument(`config name ${shown(name)} is no valid Unicode`)
  const bytes = Buffer.byteLength(name)
  if (bytes > limits.nameBytesMax)
    throw invalidArgument(`config name ${shown(name)} has ${bytes} bytes, limit ${limits.nameBytesMax}`)
}

/** Copies and checks config names, without duplicates. A string is one name. */
export function namesOf<Name extends string>(given: Iterable<Name> | Name | undefined): Name[] {
  const names = typeof given === 'string' && given !== '' ? [given] : given || []
  if (typeof names !== 'object' || !(Symbol.iterator in names))
    throw invalidArgument(`names is ${shown(names)}, not a list of config names`)
  const list = [...new Set(names)]
  for (const name of list) checkName(name)
  return list
}

/** Encodes a string as UTF-8, and copies anything else that `Buffer.from` takes. */
export function bytesOf(what: string, bytes: unknown): Buffer {
  if (typeof bytes === 'string') return Buffer.from(bytes, 'utf8')
  // Buffer.from shares the memory of an ArrayBuffer, and treats a DataView as empty.
  if (isAnyArrayBuffer(bytes)) return Buffer.from(new Uint8Array(bytes))
  if (isDataView(bytes)) return Buffer.from(new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength))
  if (Array.isArray(bytes) && bytes.some((byte) => Number.isNaN(numberOf(byte))))
    throw invalidArgument(`${what} is a list, but not of bytes: convert it with JSON.stringify`)
  try {
    return Buffer.from(bytes as Uint8Array)
  } catch {
    throw invalidArgument(`${what} is ${shown(bytes)}, neither text nor a Uint8Array`)
  }
}

/** Converts `value` with `numberOf`. Throws unless the result is a whole number from 0 to `max`. */
export function wholeOf(what: string, value: unknown, max: number = Number.MAX_SAFE_INTEGER): number {
  const number = numberOf(value)
  if (!Number.isInteger(number) || number < 0 || number > max)
    throw invalidArgument(`${what} is ${shown(value)}, not a whole number from 0 to ${max}`)
  return number
}

/** Converts a 64-bit lease id to a decimal string. It takes a bigint, a safe integer, a string or a `Long`. */
export function idOf(what: string, value: unknown): string {
  const isId = typeof value === 'number' ? Number.isSafeInteger(value) : typeof value?.toString === 'function'
  // An empty string counts as 0, which means no lease.
  const text = isId ? String(value).trim() || '0' : ''
  // Other clients may treat ids as signed, so both the signed and the unsigned 64-bit range are accepted.
  if (!/^-?\d{1,20}$/.test(text) || BigInt(text) >= 2n ** 64n || BigInt(text) < -(2n ** 63n))
    throw invalidArgument(`${what} is ${shown(value)}, not the id of a lease`)
  return text
}

/** Serializes a value as JSON. Throws E_INVALID_ARGUMENT if that fails, and E_TOO_LARGE above `bytesMax`. */
export function checkedJson(what: string, value: unknown, bytesMax: number = limits.commandBytesMax): string {
  let json: string
  try {
    json = JSON.stringify(value) ?? ''
  } catch (error) {
    throw invalidArgument(`${what} is no JSON: ${messageOf(error)}`)
  }
  const bytes = Buffer.byteLength(json)
  if (bytes > bytesMax) throw new KeeperClientError('E_TOO_LARGE', `${what} has ${bytes} bytes: at most ${bytesMax}`)
  return json
}
