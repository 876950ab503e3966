/** The size of gRPC's prefix: one byte of flags and four of length. */
export const PREFIX_BYTES = 5

/** Splits the byte stream of a gRPC call into messages. A chunk may hold several, and a message may span chunks. */
export class MessageReader {
  readonly #bytesMax: number
  /** The chunks of an incomplete message. */
  #buffered: Buffer[] = []
  #bufferedBytes = 0
  /** How many bytes are needed before parsing can continue. */
  #wanted = PREFIX_BYTES

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax
  }

  /** Calls `each` with a view of every message that this chunk completes. Throws MessageFault. */
  take(chunk: Buffer, each: (message: Buffer) => void): void {
    if (this.#bufferedBytes + chunk.length < this.#wanted) {
      this.#buffer(chunk)
      return
    }
    let rest = this.#bufferedBytes === 0 ? chunk : this.#joined(chunk)
    while (rest.length >= PREFIX_BYTES) {
      const end = PREFIX_BYTES + this.#lengthOf(rest)
      if (rest.length < end) {
        this.#wanted = end
        break
      }
      each(rest.subarray(PREFIX_BYTES, end))
      rest = rest.subarray(end)
    }
    if (rest.length > 0) this.#buffer(rest)
  }

  #buffer(chunk: Buffer): void {
    this.#buffered.push(chunk)
    this.#bufferedBytes += chunk.length
  }

  #joined(chunk: Buffer): Buffer {
    const whole = Buffer.concat([...this.#buffered, chunk])
    this.#buffered = []
    this.#bufferedBytes = 0
    this.#wanted = PREFIX_BYTES
    return whole
  }

  #lengthOf(bytes: Buffer): number {
    if (bytes[0] !== 0) throw new MessageFault('garbage', 'a compressed message, though none was asked for')
    const length = bytes.readUInt32BE(1)
    if (length > this.#bytesMax)
      throw new MessageFault('tooLarge', `a message of ${length} bytes, limit ${this.#bytesMax}`)
    return length
  }
}

export class MessageFault extends Error {
  readonly kind: 'garbage' | 'tooLarge'

  constructor(kind: 'garbage' | 'tooLarge', message: string, options?: ErrorOptions) {
    super(message, options)
    this.kind = kind
  }
}

export function prefixed(message: Uint8Array): Buffer {
  const framed = Buffer.allocUnsafe(PREFIX_BYTES + message.length)
  framed[0] = 0
  framed.writeUInt32BE(message.length, 1)
  framed.set(message, PREFIX_BYTES)
  return framed
}
