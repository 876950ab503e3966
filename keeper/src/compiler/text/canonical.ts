import { hash } from 'node:crypto'
import { exactJson } from '@keeper/proto/wire'
import { encodeText } from '../../base/codec.js'
import { getOrInsert } from '../../base/maps.js'
import { isArray, isObject, type Json, type JsonObject } from './json.js'

/**
 * JSON in the form of RFC 8785: keys sorted by UTF-16 code units, no spaces, numbers and strings as JSON.stringify
 * writes them. Equal values give equal bytes, so the hash names the value. A bigint is written as `exactJson` does.
 */
export const canonicalJson = (value: Json): Uint8Array => encodeText(canonicalText(value))

export const canonicalText = (value: Json): string => (isInOrder(value) ? exactJson(value) : sortedText(value))

function sortedText(value: Json): string {
  // One call for a flat list, which may have 100,000 items.
  if (isArray(value)) return value.every(isPlain) ? exactJson(value) : `[${value.map(sortedText).join(',')}]`
  if (!isObject(value)) return exactJson(value)
  const members = Object.keys(value)
    .sort()
    .map((key) => `${JSON.stringify(key)}:${sortedText(value[key] as Json)}`)
  return `{${members.join(',')}}`
}

/** The value with its keys sorted as canonicalJson sorts them. JavaScript puts integer keys first all the same. */
export function inOrder(value: Json): Json {
  if (isInOrder(value)) return value
  if (isArray(value)) return value.map(inOrder)
  const object = value as JsonObject
  const sorted: Record<string, Json> = {}
  for (const key of Object.keys(object).sort()) sorted[key] = inOrder(object[key] as Json)
  return sorted
}

/** True if all keys are already sorted. Most values are, and JSON.stringify takes half the time of sortedText. */
function isInOrder(value: Json): boolean {
  if (isArray(value)) return value.every(isInOrder)
  if (!isObject(value)) return true
  let last = ''
  for (const key of Object.keys(value)) {
    if (key < last || !isInOrder(value[key] as Json)) return false
    last = key
  }
  return true
}

const isPlain = (value: Json): boolean => typeof value !== 'object' || value === null

/** SHA-256, lower-case hex. */
export const sha256 = (bytes: Uint8Array): string => hash('sha256', bytes, 'hex')

const hashes = new WeakMap<Uint8Array, string>()

/** SHA-256 of bytes that never change, computed once for each array. */
export function hashOf(bytes: Uint8Array): string {
  return getOrInsert(hashes, bytes, () => sha256(bytes))
}
