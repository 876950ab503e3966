import type { ConfigChange__Output } from '@keeper/proto/wire'
import { KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'
import type { ConfigVersion } from './config-version.js'
import { hashOf } from './values.js'

const CHECK_BYTES_MIN = 8

/** Expands a delta to the full value. Throws E_FRAME_GARBAGE if `held`, the current value, is not the delta's base. */
export function ofDelta(change: ConfigChange__Output, held: ConfigVersion | undefined): ConfigChange__Output {
  const { hash, baseHash, delta } = change
  // The process already has the new value.
  if (held?.hash === hash) return withValue(change, held.bytes, hash)
  const value = held?.hash === baseHash ? applyDelta(held.bytes, delta) : undefined
  return checked(change, value, hash)
}

/** As `ofDelta`, for the brief form, which omits the base's hash and has only a prefix of the new hash in `check`. */
export function ofBrief(
  change: ConfigChange__Output,
  held: ConfigVersion | undefined,
  pushRevision: string,
): ConfigChange__Output {
  if (change.check.length < CHECK_BYTES_MIN) throw garbage(`for ${change.name} with too short a check`)
  const check = change.check.toString('hex')
  const whole = {
    ...change,
    revision: change.revision === '0' ? pushRevision : change.revision,
    check: Buffer.alloc(0),
  }
  if (held?.hash.startsWith(check)) return withValue(whole, held.bytes, held.hash)
  return checked(whole, held && applyDelta(held.bytes, change.delta), check)
}

/** Throws E_FRAME_GARBAGE unless there is a value, and its hash begins with `check`. */
function checked(change: ConfigChange__Output, value: Buffer | undefined, check: string): ConfigChange__Output {
  const hash = value && hashOf(value)
  if (!hash?.startsWith(check)) throw garbage(`for ${change.name} from a value that this process does not have`)
  return withValue(change, value as Buffer, hash)
}

const withValue = (change: ConfigChange__Output, value: Buffer, hash: string): ConfigChange__Output => {
  return { ...change, value, hash, baseHash: '', delta: Buffer.alloc(0) }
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
