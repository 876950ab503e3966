import type { ConfigChange__Output } from '@keeper/proto/wire'
import { KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'
import type { ConfigVersion } from './config-version.js'
import { hashOf } from './values.js'

const CHECK_BYTES_MIN = 8

/**
 * Expands a delta to the full value. Throws E_FRAME_GARBAGE if `held`, the current value, is not the delta's base. The
 * brief form omits the base's hash, and has only a prefix of the new hash in `check`.
 */
export function expandDelta(
  change: ConfigChange__Output,
  held: ConfigVersion | undefined,
  pushRevision: string,
): ConfigChange__Output {
  const { name, check } = change
  const isBrief = check.length > 0
  if (isBrief && check.length < CHECK_BYTES_MIN) throw garbage(`for ${name} with too short a check`)
  const isNew = (hash: string): boolean => (isBrief ? hash.startsWith(check.toString('hex')) : hash === change.hash)
  const revision = isBrief && change.revision === '0' ? pushRevision : change.revision
  const whole = { ...change, revision, baseHash: '', delta: Buffer.alloc(0), check: Buffer.alloc(0) }
  // The process already has the new value.
  if (held && isNew(held.hash)) return { ...whole, value: held.bytes, hash: held.hash }
  if (held && (isBrief || held.hash === change.baseHash)) {
    const value = applyDelta(held.bytes, change.delta)
    const hash = hashOf(value)
    if (isNew(hash)) return { ...whole, value, hash }
  }
  throw garbage(`for ${name} from a value that this process does not have`)
}

/**
 * Applies a delta to `base`. Each instruction begins with a varint n. If n is even, it copies n/2 bytes of `base` from
 * the offset in the next varint. If n is odd, it inserts the (n-1)/2 bytes that follow. Throws E_FRAME_GARBAGE,
 * E_TOO_LARGE.
 */
export function applyDelta(base: Buffer, delta: Buffer): Buffer {
  const parts: Buffer[] = []
  let length = 0
  for (let at = 0; at < delta.length;) {
    const instruction = readVarint(delta, at)
    at = instruction.end
    const count = Math.floor(instruction.value / 2)
    const isCopy = instruction.value % 2 === 0
    const from = isCopy ? readVarint(delta, at) : { value: at, end: at + count }
    const source = isCopy ? base : delta
    if (from.value + count > source.length) throw garbage('with more bytes than the old value has')
    length += count
    if (length > limits.pushBytesMax)
      throw new KeeperClientError('E_TOO_LARGE', `a value of over ${limits.pushBytesMax} bytes`)
    parts.push(source.subarray(from.value, from.value + count))
    at = from.end
  }
  return Buffer.concat(parts, length)
}

function readVarint(bytes: Buffer, start: number): { value: number; end: number } {
  let value = 0
  let scale = 1
  for (let at = start; at < start + 8; at++) {
    const byte = bytes[at]
    if (byte === undefined) throw garbage('with the end in the middle of a number')
    value += (byte & 0x7f) * scale
    if (byte < 0x80) return { value, end: at + 1 }
    scale *= 128
  }
  throw garbage('with a number that is too long')
}

const garbage = (what: string) => new KeeperClientError('E_FRAME_GARBAGE', `a difference ${what}`)
