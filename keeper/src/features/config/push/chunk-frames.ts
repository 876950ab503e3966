import { lengthOf, type Parts, partsOfChunk } from '@keeper/proto'
import type { EncodedFrame } from '../../../session/types.js'

/** The frames of one push, in order. */
export type PushFrames = Pick<readonly EncodedFrame[], 'length' | 'at'>

/**
 * A serialized Push as PushChunk frames. Each frame is made when a session needs it, and shared by all sessions that
 * need it in the same turn of the event loop. Its bytes are views of the values, so that sending a value costs no copy
 * of it.
 */
export class ChunkFrames implements PushFrames {
  readonly length: number
  readonly #push: Parts
  readonly #chunkBytes: number
  readonly #made = new Map<number, EncodedFrame>()

  constructor(push: Parts, chunkBytes: number) {
    this.#push = withSmallJoined(push, chunkBytes)
    this.#chunkBytes = chunkBytes
    this.length = Math.ceil(lengthOf(push) / chunkBytes)
  }

  at(index: number): EncodedFrame | undefined {
    if (index < 0 || index >= this.length) return undefined
    const known = this.#made.get(index)
    if (known) return known
    if (this.#made.size === 0) setImmediate(() => this.#made.clear()).unref()
    const frame = this.#make(index * this.#chunkBytes)
    this.#made.set(index, frame)
    return frame
  }

  #make(offset: number): EncodedFrame {
    const [bytes, ...rest] = partsOfChunk(this.#push, offset, this.#chunkBytes)
    return { bytes, rest }
  }
}

/** Concatenates adjacent small parts, because each chunk iterates over all parts and there may be thousands. */
function withSmallJoined(parts: Parts, smallBytesMax: number): Parts {
  const joined: Parts[number][] = []
  let small: Uint8Array[] = []
  // The final `undefined` flushes the last run of small parts.
  for (const part of [...parts, undefined]) {
    if (part instanceof Uint8Array && part.length < smallBytesMax) {
      small.push(part)
      continue
    }
    if (small.length > 0) joined.push(Buffer.concat(small))
    small = []
    if (part) joined.push(part)
  }
  return joined
}
