/**
 * Encodes commands as the data of an entry. The first byte is the format. Unknown content throws E_HALTED and is
 * never skipped. Decoded bytes are views of the entry.
 */

import { CLUSTER_VERSION } from '../../base/cluster-versions.js'
import { ByteReader, ByteWriter } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import { readTreeAction, readTreeEdit, writeTreeAction, writeTreeEdits } from '../tree/codec.js'
import type { Command, CommandBatch, CommandBody, Keyspace, RequestId } from '../types.js'
import { natural, readCode, readList, unknown } from './codec-helpers.js'
import { readTxn, writeTxn } from './txn-codec.js'

const COMMAND_FORMAT = 1

type Kind = CommandBody['kind']
type Body<K extends Kind> = Extract<CommandBody, { kind: K }>

interface BodyCodec<K extends Kind> {
  readonly write: (to: ByteWriter, body: Body<K>) => void
  readonly read: (from: ByteReader) => Body<K>
}

const writeKeyspace = (to: ByteWriter, keyspace: Keyspace) => to.byte(keyspace === 'user' ? 0 : 1)

const readKeyspace = (from: ByteReader): Keyspace => readCode(from, ['user', 'system'] as const, 'keyspace')

/** Halts at an unknown cluster version, because continuing would make this member's state diverge. */
function readVersion(from: ByteReader): number {
  const version = from.uint()
  if (version > CLUSTER_VERSION) throw unknown('cluster version', version)
  return version
}

const bodies: { readonly [K in Kind]: BodyCodec<K> } = {
  txn: {
    write: (to, body) => {
      writeKeyspace(to, body.keyspace)
      writeTxn(to, body.txn)
    },
    read: (from) => ({ kind: 'txn', keyspace: readKeyspace(from), txn: readTxn(from) }),
  },
  leaseGrant: {
    write: (to, body) => writeKeyspace(to, body.keyspace).int64(body.id).uint(natural(body.ttlSeconds)),
    read: (from) => ({
      kind: 'leaseGrant',
      keyspace: readKeyspace(from),
      id: from.int64(),
      ttlSeconds: from.uint(),
    }),
  },
  leaseRevoke: {
    write: (to, body) => writeKeyspace(to, body.keyspace).int64(body.id),
    read: (from) => ({ kind: 'leaseRevoke', keyspace: readKeyspace(from), id: from.int64() }),
  },
  compact: {
    write: (to, body) => writeKeyspace(to, body.keyspace).uint(natural(body.revision)),
    read: (from) => ({ kind: 'compact', keyspace: readKeyspace(from), revision: from.uint() }),
  },
  blobPut: {
    write: (to, body) => to.text(body.hash).uint(body.chunk).uint(body.chunks).bytes(body.bytes),
    read: (from) => ({
      kind: 'blobPut',
      hash: from.text(),
      chunk: from.uint(),
      chunks: from.uint(),
      bytes: from.bytes(),
    }),
  },
  blobCompose: {
    write: (to, body) => {
      to.text(body.hash).uint(body.pieces.length)
      for (const hash of body.pieces) to.text(hash)
    },
    read: (from) => ({ kind: 'blobCompose', hash: from.text(), pieces: readList(from, () => from.text()) }),
  },
  blobDelete: {
    write: (to, body) => {
      to.uint(body.hashes.length)
      for (const hash of body.hashes) to.text(hash)
    },
    read: (from) => ({ kind: 'blobDelete', hashes: readList(from, () => from.text()) }),
  },
  blobExecute: {
    write: (to, body) => to.text(body.hash),
    read: (from) => ({ kind: 'blobExecute', hash: from.text() }),
  },
  clusterVersion: {
    write: (to, body) => to.uint(body.version),
    read: (from) => ({ kind: 'clusterVersion', version: readVersion(from) }),
  },
  tree: {
    write: (to, body) => writeTreeAction(to, body.action),
    read: (from) => ({ kind: 'tree', action: readTreeAction(from) }),
  },
  treeTxn: {
    write: (to, body) => writeTxn(writeTreeEdits(to, body.edits), body.txn),
    read: (from) => ({ kind: 'treeTxn', edits: readList(from, readTreeEdit), txn: readTxn(from) }),
  },
}

/** The index of a kind is its code on disk and on the wire, so only append. Code 7 is reserved: nothing writes it. */
const kinds: readonly Kind[] = [
  'txn',
  'leaseGrant',
  'leaseRevoke',
  'compact',
  'blobPut',
  'blobDelete',
  'blobExecute',
  'clusterVersion',
  'clusterVersion',
  'blobCompose',
  'tree',
  'treeTxn',
]

function writeCommand<K extends Kind>(to: ByteWriter, command: Command, body: Body<K>): void {
  const id = command.requestId
  to.boolean(id !== undefined)
  if (id) to.int64(BigInt.asIntN(64, id.session)).uint(id.sequence).uint(id.lowWater)
  // `kinds` lists `clusterVersion` twice. `lastIndexOf` skips the reserved code 7, and writes code 8.
  to.text(command.principal).byte(kinds.lastIndexOf(body.kind))
  const codec: BodyCodec<K> = bodies[body.kind as K]
  codec.write(to, body)
}

const readRequestId = (from: ByteReader): RequestId => ({
  session: from.int64(),
  sequence: from.uint(),
  lowWater: from.uint(),
})

function readCommand(from: ByteReader): Command {
  const requestId = from.boolean() ? readRequestId(from) : undefined
  const principal = from.text()
  const kind = readCode(from, kinds, 'command kind')
  const body = bodies[kind].read(from)
  return requestId ? { requestId, principal, body } : { principal, body }
}

function expectFormat(from: ByteReader): void {
  const format = from.byte()
  if (format !== COMMAND_FORMAT) throw unknown('format', format)
}

function expectEnd(from: ByteReader): void {
  if (from.remaining > 0) throw new KeeperError('E_CORRUPT', `${from.remaining} bytes after the last command`)
}

/** Encodes one command, as the content of a blob for `blobExecute`. Throws E_TOO_LARGE for too deep nesting. */
export function encodeCommand(command: Command): Buffer {
  const to = new ByteWriter(sizeHint(command.body)).byte(COMMAND_FORMAT)
  writeCommand(to, command, command.body)
  return to.finish()
}

/** Estimates the encoded size of a command, so that the writer need not grow for a small write. */
function sizeHint(body: CommandBody): number {
  let bytes = 128
  if (body.kind === 'txn')
    for (const operation of body.txn.success)
      if (operation.kind === 'put') bytes += operation.key.length + operation.value.length + 32
  return bytes
}

/** Throws E_HALTED for an unknown format or kind, and E_CORRUPT for malformed bytes. */
export function decodeCommand(bytes: Uint8Array): Command {
  const from = new ByteReader(bytes)
  expectFormat(from)
  const command = readCommand(from)
  expectEnd(from)
  return command
}

/** Encoded commands that can be placed in any batch. */
export interface EncodedCommands {
  readonly count: number
  readonly bytes: Uint8Array
}

/** Encodes commands for `joinBatch`. Throws like `encodeCommand`. */
export function encodeForBatch(commands: readonly Command[]): EncodedCommands {
  const to = new ByteWriter(commands.reduce((sum, { body }) => sum + sizeHint(body), 0))
  for (const command of commands) writeCommand(to, command, command.body)
  return { count: commands.length, bytes: to.finish() }
}

/** Converts the output of `encodeCommand` for `joinBatch`. It drops the format byte, which a batch has only once. */
export const inBatch = (encoded: Uint8Array): EncodedCommands => ({ count: 1, bytes: encoded.subarray(1) })

/** The data of one entry. The caller must check that it fits `entryBytesMax`. */
export function joinBatch(stamps: Pick<CommandBatch, 'wallMs' | 'seed'>, parts: readonly EncodedCommands[]): Buffer {
  const [count, bytes] = parts.reduce(([sum, size], part) => [sum + part.count, size + part.bytes.length], [0, 0])
  const to = new ByteWriter(bytes + 32).byte(COMMAND_FORMAT).uint(natural(stamps.wallMs))
  to.int64(BigInt.asIntN(64, stamps.seed)).uint(count)
  for (const part of parts) to.raw(part.bytes)
  return to.finish()
}

/** Encodes the commands and joins them. Throws like `encodeCommand`. */
export const encodeBatch = ({ commands, ...stamps }: CommandBatch): Buffer =>
  joinBatch(stamps, [encodeForBatch(commands)])

/** Validates a batch and returns its encoded commands, without timestamp and seed. Throws like `decodeBatch`. */
export function openBatch(bytes: Uint8Array): EncodedCommands {
  const from = new ByteReader(bytes)
  expectFormat(from)
  // Skip the timestamp and the seed.
  from.uint()
  from.int64()
  const count = from.uint()
  const begin = bytes.length - from.remaining
  for (let left = count; left > 0; left--) readCommand(from)
  expectEnd(from)
  return { count, bytes: bytes.subarray(begin) }
}

/** Throws like `decodeCommand`. */
export function decodeBatch(bytes: Uint8Array): CommandBatch {
  const from = new ByteReader(bytes)
  expectFormat(from)
  const wallMs = from.uint()
  const seed = from.int64()
  const commands = readList(from, () => readCommand(from))
  expectEnd(from)
  return { wallMs, seed, commands }
}
