import type { ClientFrame, ClientFrame__Output } from './gen/keeper/v1/ClientFrame.js'
import type { ConfigChange, ConfigChange__Output } from './gen/keeper/v1/ConfigChange.js'
import type { KvWatchResponse, KvWatchResponse__Output } from './gen/keeper/v1/KvWatchResponse.js'
import type { Push, Push__Output } from './gen/keeper/v1/Push.js'
import type { ServerFrame, ServerFrame__Output } from './gen/keeper/v1/ServerFrame.js'
import type { Status, Status__Output } from './gen/keeper/v1/Status.js'
import {
  decodeClientFrame,
  decodeConfigChange,
  decodeKvWatchResponse,
  decodePush,
  decodeServerFrame,
  decodeStatus,
  encodeClientFrame,
  encodeConfigChange,
  encodeKvWatchResponse,
  encodePush,
  encodeServerFrame,
  encodeStatus,
} from './gen/session-codecs.js'

/** Encodes and decodes one message type. `decode` throws on malformed input. Decoded bytes are views of the input. */
export interface Codec<Input, Output> {
  encode(message: Input): Buffer
  decode(bytes: Uint8Array): Output
}

export const clientFrame: Codec<ClientFrame, ClientFrame__Output> = {
  encode: encodeClientFrame,
  decode: decodeClientFrame,
}
export const serverFrame: Codec<ServerFrame, ServerFrame__Output> = {
  encode: encodeServerFrame,
  decode: decodeServerFrame,
}
export const configChange: Codec<ConfigChange, ConfigChange__Output> = {
  encode: encodeConfigChange,
  decode: decodeConfigChange,
}
export const push: Codec<Push, Push__Output> = { encode: encodePush, decode: decodePush }
export const kvWatchResponse: Codec<KvWatchResponse, KvWatchResponse__Output> = {
  encode: encodeKvWatchResponse,
  decode: decodeKvWatchResponse,
}
export const status: Codec<Status, Status__Output> = { encode: encodeStatus, decode: decodeStatus }

// Protobuf tags: the field number, shifted left by 3, plus the wire type (0: varint, 2: length-delimited).
// Field numbers of session.proto: ServerFrame.push = 2; Push.store_epoch = 1, .revision = 2, .changes = 3;
// ConfigChange.value = 4; ServerFrame.chunk = 3; PushChunk.total_bytes = 1, .offset = 2, .bytes = 3.
const SERVER_FRAME_PUSH = (2 << 3) | 2
const SERVER_FRAME_CHUNK = (3 << 3) | 2
const PUSH_STORE_EPOCH = (1 << 3) | 0
const PUSH_REVISION = (2 << 3) | 0
const PUSH_CHANGES = (3 << 3) | 2
const CHANGE_VALUE = (4 << 3) | 2
const CHUNK_TOTAL_BYTES = (1 << 3) | 0
const CHUNK_OFFSET = (2 << 3) | 0
const CHUNK_BYTES = (3 << 3) | 2

function varint(value: number): number[] {
  const bytes: number[] = []
  let rest = value
  while (rest >= 0x80) {
    bytes.push((rest % 128) | 0x80)
    rest = Math.floor(rest / 128)
  }
  bytes.push(rest)
  return bytes
}

/** An encoded message as a list of segments. Large values are thus not copied, and can be loaded lazily. */
export type Parts = readonly (Uint8Array | LoadedPart)[]

/** Bytes that are loaded when they are sent. */
export interface LoadedPart {
  readonly length: number
  /** Returns the bytes in [from, to) as views, without copying. */
  read(from: number, to: number): readonly Uint8Array[]
}

/** Encodes a ConfigChange as parts, without copying its value. The bytes equal those of `configChange.encode`. */
export function partsOfChange({
  value,
  ...rest
}: Omit<ConfigChange, 'value'> & { readonly value: Uint8Array | LoadedPart }): Parts {
  if (value.length === 0) return [configChange.encode(rest)]
  // Fields are encoded in the order of their numbers, so all others come after the value.
  const { name = '', revision = 0, hash = '', ...tail } = rest
  const begin = Buffer.from([CHANGE_VALUE, ...varint(value.length)])
  return [configChange.encode({ name, revision, hash }), begin, value, configChange.encode(tail)]
}

/** Builds a Push from changes that are already encoded, without the enclosing ServerFrame. */
export function partsOfPush(storeEpoch: number, revision: number, changes: readonly Parts[]): Parts {
  // Protobuf leaves out a field whose value is 0.
  const head = Buffer.from([
    ...(storeEpoch > 0 ? [PUSH_STORE_EPOCH, ...varint(storeEpoch)] : []),
    ...(revision > 0 ? [PUSH_REVISION, ...varint(revision)] : []),
  ])
  return [head, ...changes.flatMap((parts) => [Buffer.from([PUSH_CHANGES, ...varint(lengthOf(parts))]), ...parts])]
}

export const joinParts = (parts: Parts): Buffer => Buffer.concat(viewsOf(parts, 0, lengthOf(parts)))

/** Wraps an encoded Push in a ServerFrame without encoding it again. The result equals `serverFrame.encode`'s. */
export const joinPush = (push: Parts): Buffer =>
  joinParts([Buffer.from([SERVER_FRAME_PUSH, ...varint(lengthOf(push))]), ...push])

/**
 * Builds a ServerFrame with a PushChunk: the frame's header, then views of up to `maxBytes` bytes of the encoded Push,
 * starting at `offset`.
 */
export function partsOfChunk(
  push: Parts,
  offset: number,
  maxBytes: number,
): [head: Buffer, ...rest: readonly Uint8Array[]] {
  const totalBytes = lengthOf(push)
  const pieces = viewsOf(push, offset, Math.min(totalBytes, offset + maxBytes))
  const bytes = lengthOf(pieces)
  const inner = [
    ...[CHUNK_TOTAL_BYTES, ...varint(totalBytes)],
    ...(offset > 0 ? [CHUNK_OFFSET, ...varint(offset)] : []),
    ...[CHUNK_BYTES, ...varint(bytes)],
  ]
  return [Buffer.from([SERVER_FRAME_CHUNK, ...varint(inner.length + bytes), ...inner]), ...pieces]
}

/** Returns the bytes in [from, to) of the concatenated parts, without copying. */
function viewsOf(parts: Parts, from: number, to: number): readonly Uint8Array[] {
  const found: Uint8Array[] = []
  let start = 0
  for (const part of parts) {
    const [begin, end] = [Math.max(from - start, 0), Math.min(to - start, part.length)]
    if (begin < end && part instanceof Uint8Array) found.push(part.subarray(begin, end))
    else if (begin < end) found.push(...(part as LoadedPart).read(begin, end))
    start += part.length
  }
  return found
}

export const lengthOf = (parts: Parts): number => parts.reduce((sum, { length }) => sum + length, 0)
