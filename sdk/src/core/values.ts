import { hash as digest } from 'node:crypto'
import { parseExact } from '@keeper/proto/wire'
import { KeeperClientError } from '../errors.js'

/** SHA-256 as the wire has it: lower-case hex. */
export const hashOf = (bytes: Uint8Array): string => digest('sha256', bytes)

/**
 * Verifies a pushed value against its hash, parses it and freezes it deeply. Throws E_CORRUPT for a wrong hash or
 * invalid JSON, and E_REJECTED for keys that could pollute prototypes.
 */
export function parseValue(bytes: Uint8Array, hash: string): unknown {
  if (hashOf(bytes) !== hash) throw new KeeperClientError('E_CORRUPT', 'its bytes do not match their hash')
  return parseChecked(bytes)
}

/** As `parseValue`, for bytes whose hash is already verified. */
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
