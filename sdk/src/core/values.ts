import { hash as digest } from 'node:crypto'
import { parseExact } from '@keeper/proto/wire'
import { KeeperClientError } from '../errors.js'

/** SHA-256 as the wire has it: lower-case hex. */
export const hashOf = (bytes: Uint8Array): string => digest('sha256', bytes)

/** The values in use in this process, by hash. Its sessions share them: an agent has one session for each program. */
const inUse = new Map<string, WeakRef<object>>()
const bytesOf = new WeakMap<object, Uint8Array>()
const collected = new FinalizationRegistry<string>((hash) => {
  if (!inUse.get(hash)?.deref()) inUse.delete(hash)
})

/**
 * Verifies a pushed value against its hash, parses it and freezes it deeply. Throws E_CORRUPT for a wrong hash or
 * invalid JSON, and E_REJECTED for keys that could pollute prototypes. `isChecked` says that the hash is verified.
 */
export function parseValue(bytes: Uint8Array, hash: string, isChecked = false): unknown {
  const known = inUse.get(hash)?.deref()
  const knownBytes = known && bytesOf.get(known)
  if (knownBytes && (isChecked || Buffer.compare(knownBytes, bytes) === 0)) return known
  if (!isChecked && hashOf(bytes) !== hash)
    throw new KeeperClientError('E_CORRUPT', 'its bytes do not match their hash')
  const value = parseChecked(bytes)
  if (typeof value !== 'object' || value === null) return value
  inUse.set(hash, new WeakRef(value))
  bytesOf.set(value, bytes)
  collected.register(value, hash)
  return value
}

/** As `parseValue`, for bytes without a hash. */
export const parseChecked = (bytes: Uint8Array): unknown => freezeValue(parse(bytes))

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

function parse(bytes: Uint8Array): unknown {
  try {
    return parseExact(utf8.decode(bytes))
  } catch (cause) {
    throw new KeeperClientError('E_CORRUPT', 'its bytes are not valid JSON', {}, { cause })
  }
}

/** Freezes deeply without recursion, because a value may be nested deeper than the stack allows. */
export function freezeValue<T>(value: T): T {
  const open: unknown[] = [value]
  while (open.length > 0) {
    const item = open.pop()
    if (typeof item !== 'object' || item === null) continue
    refusePollution(item)
    Object.freeze(item)
    for (const key of Object.keys(item)) open.push((item as Record<string, unknown>)[key])
  }
  return value
}

/** Refuses prototype pollution. JSON.parse makes `__proto__` an own key, which harms a service that copies it. */
function refusePollution(item: object): void {
  if (Object.hasOwn(item, '__proto__')) throw new KeeperClientError('E_REJECTED', 'a key is named __proto__')
  const builder: unknown = Object.hasOwn(item, 'constructor') ? item.constructor : undefined
  if (typeof builder === 'object' && builder !== null && Object.hasOwn(builder, 'prototype')) {
    throw new KeeperClientError('E_REJECTED', 'a key is named constructor and holds a prototype')
  }
}
