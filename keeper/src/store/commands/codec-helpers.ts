import type { ByteReader } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'

/** The error for a code from a newer version. Apply must halt rather than skip the command. */
export const unknown = (what: string, code: number | undefined): KeeperError =>
  new KeeperError('E_HALTED', `entry holds ${what} ${code}, which this version does not know`)

/** Clamps a count to a non-negative integer. Third-party clients may send a negative one, which means 0. */
export const natural = (value: number): number => Math.max(0, Math.trunc(value))

/** Reads a list's length. Rejects a length that the remaining bytes cannot hold, before anything is allocated. */
export function readCount(from: ByteReader): number {
  const count = from.uint()
  if (count > from.remaining) throw new KeeperError('E_CORRUPT', `list of ${count} in ${from.remaining} bytes`)
  return count
}

/** A counted list. */
export function readList<T>(from: ByteReader, read: (from: ByteReader) => T): T[] {
  const list: T[] = []
  for (let left = readCount(from); left > 0; left--) list.push(read(from))
  return list
}

/** Throws E_TOO_LARGE for deep nesting. Encoder and decoder both call it: a stack overflow would halt every member. */
export function expectDepth(depth: number): void {
  if (depth > limits.txnDepthMax)
    throw new KeeperError('E_TOO_LARGE', `transactions nest deeper than ${limits.txnDepthMax}`)
}

export function readCode<T>(from: ByteReader, table: readonly T[], what: string): T {
  const code = from.byte()
  const value = table[code]
  if (value === undefined) throw unknown(what, code)
  return value
}
