/** ZooKeeper's encoding, Jute: big-endian integers, and length-prefixed strings, buffers and lists (−1 is null). */

import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Acl, Znode } from '../../store/tree/types.js'

export const Op = {
  create: 1,
  delete: 2,
  exists: 3,
  getData: 4,
  setData: 5,
  getAcl: 6,
  setAcl: 7,
  getChildren: 8,
  sync: 9,
  ping: 11,
  getChildren2: 12,
  check: 13,
  multi: 14,
  create2: 15,
  checkWatches: 17,
  removeWatches: 18,
  createContainer: 19,
  createTtl: 21,
  multiRead: 22,
  auth: 100,
  setWatches: 101,
  sasl: 102,
  getEphemerals: 103,
  getAllChildrenNumber: 104,
  setWatches2: 105,
  addWatch: 106,
  whoAmI: 107,
  closeSession: -11,
} as const

const EMPTY = Buffer.alloc(0)
/** The weight of the upper half of a 64-bit integer. */
const HIGH = 2 ** 32
const SYNC_CONNECTED = 3

/** A node as clients see it. */
export type Stat = Omit<Znode, 'creates' | 'lifetime' | 'origin' | 'ttlMs' | 'acl'> & { readonly cversion: number }

/** The bytes violate the protocol. */
export class Malformed extends Error {}

/** Collects the bytes of a socket and cuts them into frames. */
export class FrameCutter {
  #head: Buffer = EMPTY
  #at = 0
  /** Later chunks. They are joined with the head only when a frame is complete, so a large frame is copied once. */
  #tail: Buffer[] = []
  #bytes = 0

  /** The number of buffered bytes. */
  get bytes(): number {
    return this.#bytes
  }

  push(chunk: Buffer): void {
    if (this.#bytes === 0) this.#head = chunk
    else this.#tail.push(chunk)
    this.#bytes += chunk.length
  }

  /** Reads the integer at an offset of the buffered bytes without consuming it; undefined if it has not arrived. */
  peekInt(offset: number): number | undefined {
    return this.#gather(offset + 4) ? this.#head.readInt32BE(this.#at + offset) : undefined
  }

  /** Is a whole frame buffered? Throws Malformed unless `least` <= its length < `below`. */
  hasFrame(least: number, below: number): boolean {
    const length = this.peekInt(0)
    if (length === undefined) return false
    if (length < least || length >= below)
      throw new Malformed(`a frame of ${length} bytes; it must have ${least} to ${below - 1}`)
    return this.#gather(4 + length)
  }

  count(): number {
    for (let count = 0, at = 0; ; count++) {
      const length = this.peekInt(at) ?? -1
      at += 4 + length
      if (length < 0 || at > this.#bytes) return count
    }
  }

  /** The frame that `hasFrame` found. */
  take(): JuteReader {
    const size = 4 + this.#head.readInt32BE(this.#at)
    const frame = new JuteReader(this.#head, this.#at + 4, this.#at + size)
    this.#at += size
    this.#bytes -= size
    if (this.#bytes === 0) {
      this.#head = EMPTY
      this.#at = 0
    }
    return frame
  }

  /** Makes the next `count` bytes contiguous in `#head`. Returns false if they have not all arrived. */
  #gather(count: number): boolean {
    if (this.#bytes < count) return false
    if (this.#head.length - this.#at >= count) return true
    this.#head = Buffer.concat([this.#head.subarray(this.#at), ...this.#tail])
    this.#at = 0
    this.#tail = []
    return true
  }
}

/** Reads one frame. Throws Malformed past its end. */
export class JuteReader {
  readonly #bytes: Buffer
  readonly #end: number
  #at: number

  constructor(bytes: Buffer, at: number, end: number) {
    this.#bytes = bytes
    this.#at = at
    this.#end = end
  }

  get remaining(): number {
    return this.#end - this.#at
  }

  int(): number {
    return this.#bytes.readInt32BE(this.#take(4))
  }

  /** Reads a 64-bit integer. It loses precision above 2^53. */
  long(): number {
    return this.int() * HIGH + (this.int() >>> 0)
  }

  id(): bigint {
    return this.#bytes.readBigInt64BE(this.#take(8))
  }

  boolean(): boolean {
    return this.#bytes[this.#take(1)] !== 0
  }

  /** Reads a byte string as a view, not a copy. */
  buffer(): Buffer | null {
    const length = this.int()
    return length === -1 ? null : this.#bytes.subarray(this.#take(length), this.#at)
  }

  /** Null is read as empty. */
  text(): string {
    const length = this.int()
    return length === -1 ? '' : this.#bytes.toString('utf8', this.#take(length), this.#at)
  }

  /** Null is read as empty. */
  list<T>(read: () => T): T[] {
    const items: T[] = []
    for (let left = this.int(); left > 0; left--) items.push(read())
    return items
  }

  /** The operations of a multi or multiRead. Throws E_TOO_MANY. */
  operations<T>(read: (type: number) => T): T[] {
    const items: T[] = []
    for (;;) {
      // The third field of an operation's header is an error code, which requests do not use.
      const [type, isDone] = [this.int(), this.boolean(), this.int()]
      if (isDone) return items
      if (items.push(read(type)) > limits.zkMultiOperationsMax)
        throw new KeeperError('E_TOO_MANY', `a multi has more than ${limits.zkMultiOperationsMax} operations: split it`)
    }
  }

  acl(): Acl {
    return this.list(() => ({ permissions: this.int(), scheme: this.text(), id: this.text() }))
  }

  stat(): Stat {
    return {
      czxid: this.long(),
      mzxid: this.long(),
      ctime: this.long(),
      mtime: this.long(),
      version: this.int(),
      cversion: this.int(),
      aversion: this.int(),
      owner: this.id(),
      dataLength: this.int(),
      children: this.int(),
      pzxid: this.long(),
    }
  }

  #take(count: number): number {
    if (count < 0 || count > this.remaining) throw new Malformed(`a field of ${count} bytes in ${this.remaining}`)
    this.#at += count
    return this.#at - count
  }
}

/** Writes consecutive frames, each between `begin` and `end`. */
export class JuteWriter {
  #bytes: Buffer = EMPTY
  #length = 0
  /** The offset of the open frame's length field, which `end` fills in. */
  #frame = 0

  get length(): number {
    return this.#length
  }

  begin(): this {
    this.#frame = this.#length
    return this.int(0)
  }

  end(): this {
    this.#bytes.writeInt32BE(this.#length - this.#frame - 4, this.#frame)
    return this
  }

  reply(xid: number, zxid: number, code: number): this {
    return this.begin().int(xid).long(zxid).int(code)
  }

  int(value: number): this {
    this.#reserve(4)
    this.#length = this.#bytes.writeInt32BE(value | 0, this.#length)
    return this
  }

  long(value: number): this {
    return this.int(Math.floor(value / HIGH)).int(value)
  }

  id(value: bigint): this {
    this.#reserve(8)
    this.#length = this.#bytes.writeBigInt64BE(value, this.#length)
    return this
  }

  boolean(value: boolean): this {
    this.#reserve(1)
    this.#bytes[this.#length++] = value ? 1 : 0
    return this
  }

  raw(value: Uint8Array): this {
    this.#reserve(value.length)
    this.#bytes.set(value, this.#length)
    this.#length += value.length
    return this
  }

  buffer(value: Uint8Array | null): this {
    return value ? this.int(value.length).raw(value) : this.int(-1)
  }

  text(value: string): this {
    return this.buffer(Buffer.from(value))
  }

  list<T>(items: readonly T[], write: (item: T) => void): this {
    this.int(items.length)
    for (const item of items) write(item)
    return this
  }

  acl(acl: Acl): this {
    return this.list(acl, ({ permissions, scheme, id }) => this.int(permissions).text(scheme).text(id))
  }

  stat(node: Znode): this {
    // `cversion` counts creates plus deletes of children, and the deletes are `creates - children`.
    const cversion = 2 * node.creates - node.children
    this.long(node.czxid).long(node.mzxid).long(node.ctime).long(node.mtime)
    this.int(node.version).int(cversion).int(node.aversion).id(node.owner)
    // A node with null data has the length -1 in the store, and 0 for clients.
    return this.int(Math.max(0, node.dataLength)).int(node.children).long(node.pzxid)
  }

  /** Hands over all that was written. */
  take(): Buffer {
    const written = this.#bytes.subarray(0, this.#length)
    this.#bytes = EMPTY
    this.#length = 0
    return written
  }

  #reserve(count: number): void {
    if (this.#length + count <= this.#bytes.length) return
    const grown = Buffer.allocUnsafe(3 * this.#length + count + 128)
    grown.set(this.#bytes)
    this.#bytes = grown
  }
}

/** A session id, xid or zxid as ZooKeeper prints it. */
export const hexOf = (id: bigint | number): string => `0x${BigInt.asUintN(64, BigInt(id)).toString(16)}`

/** The notification of a watch. ZooKeeper marks it with the xid -1. */
export const eventFrame = (type: number, path: string): Buffer =>
  new JuteWriter().reply(-1, -1, 0).int(type).int(SYNC_CONNECTED).text(path).end().take()
