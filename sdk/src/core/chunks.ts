import { type Push__Output, type PushChunk__Output, push, toSafe } from '@keeper/proto/wire'
import { KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'

/** Reassembles a push from its chunks. It allocates only for bytes received, never for the announced size. */
export class ChunkAssembler {
  #pieces: Buffer[] = []
  #received = 0
  #total = 0

  /** Returns the push after its last chunk. Throws E_FRAME_GARBAGE or E_TOO_LARGE for an invalid chunk. */
  add(chunk: PushChunk__Output): Push__Output | undefined {
    const offset = toSafe(chunk.offset)
    if (offset === 0) this.clear(toSafe(chunk.totalBytes))
    if (this.#total > limits.pushBytesMax)
      throw new KeeperClientError('E_TOO_LARGE', `a push of ${this.#total} bytes: at most ${limits.pushBytesMax}`)
    const fits =
      chunk.bytes.length > 0 &&
      offset === this.#received &&
      toSafe(chunk.totalBytes) === this.#total &&
      offset + chunk.bytes.length <= this.#total
    if (!fits) throw new KeeperClientError('E_FRAME_GARBAGE', `a piece at ${offset} where ${this.#received} was due`)
    this.#pieces.push(chunk.bytes)
    this.#received += chunk.bytes.length
    if (this.#received < this.#total) return undefined
    const bytes = Buffer.concat(this.#pieces)
    this.clear()
    return push.decode(bytes)
  }

  clear(total = 0): void {
    this.#pieces = []
    this.#received = 0
    this.#total = total
  }
}
