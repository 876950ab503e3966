/** Decodes ZooKeeper write requests into operations of the store, and encodes their outcomes as responses. */

import { builtInPaths, isValidPath } from '../../model/zookeeper-paths.js'
import {
  Code,
  type Lifetime,
  type RequestOutcome,
  type TreeOperation,
  type WrittenNode,
} from '../../store/tree/types.js'
import type { Credentials } from './credentials.js'
import { type JuteReader, type JuteWriter, Malformed, Op } from './wire.js'

export interface ZooKeeperWrite {
  readonly xid: number
  readonly isMulti: boolean
  /** The request type of each operation. */
  readonly types: readonly number[]
  readonly operations: readonly TreeOperation[]
}

const creates: readonly number[] = [Op.create, Op.create2, Op.createContainer, Op.createTtl]
const inMulti: readonly number[] = [...creates, Op.delete, Op.setData, Op.check]
export const writeTypes: ReadonlySet<number | undefined> = new Set([...inMulti, Op.setAcl, Op.multi])

/** The kinds of node, indexed by the flags of a create request. */
const modes: readonly (readonly [Lifetime, sequential: boolean])[] = [
  ['persistent', false],
  ['ephemeral', false],
  ['persistent', true],
  ['ephemeral', true],
  ['container', false],
  ['ttl', false],
  ['ttl', true],
]

const TTL_MS_MAX = 2 ** 40 - 1

const refused = (code: number): TreeOperation => ({ kind: 'refused', code })

/** Reads a frame of one of the `writeTypes`. An invalid request becomes an operation of the kind `refused`. */
export function readWrite(from: JuteReader, client: Credentials): ZooKeeperWrite {
  const xid = from.int()
  const type = from.int()
  try {
    if (type === Op.multi) return readMulti(xid, from, client)
    return { xid, isMulti: false, types: [type], operations: [readPermitted(type, from, client)] }
  } catch (thrown) {
    if (!(thrown instanceof Malformed)) throw thrown
    return { xid, isMulti: false, types: [type], operations: [refused(Code.marshalling)] }
  }
}

function readMulti(xid: number, from: JuteReader, client: Credentials): ZooKeeperWrite {
  const types: number[] = []
  const operations = from.operations((type) => {
    if (!inMulti.includes(type)) throw new Malformed(`type ${type} in a multi`)
    types.push(type)
    return readPermitted(type, from, client)
  })
  return { xid, isMulti: true, types, operations }
}

function readPermitted(type: number, from: JuteReader, client: Credentials): TreeOperation {
  const path = from.text()
  const operation = creates.includes(type) ? readCreate(type, path, from, client) : readChange(type, path, from, client)
  if (!path.startsWith('/') || path.includes('\0')) return refused(Code.badArguments)
  // A sequential create of `/push` makes `/push0000000002`.
  const written = operation.kind === 'create' && operation.sequential ? `${path}0000000000` : path
  const permission = type === Op.check ? 'read' : 'write'
  if (!client.may(permission, written)) return refused(client.refuse(permission, written))
  client.noteUse(permission, written)
  return operation
}

function readCreate(type: number, path: string, from: JuteReader, client: Credentials): TreeOperation {
  const data = from.buffer()
  const acl = client.resolve(from.acl())
  const mode = modes[from.int()]
  const ttlMs = type === Op.createTtl ? from.long() : -1
  if (!mode) return refused(Code.badArguments)
  const [lifetime, sequential] = mode
  // A TTL node needs a TTL within the range, and any other node must have none (-1).
  if (lifetime === 'ttl' ? ttlMs <= 0 || ttlMs > TTL_MS_MAX : ttlMs >= 0) return refused(Code.badArguments)
  if (!acl) return refused(Code.invalidAcl)
  // The store reports a bad path, because a missing parent takes precedence over that error.
  const badPath = !isValidPath(sequential ? `${path}0000000000` : path)
  return { kind: 'create', path, data, acl, lifetime, ttlMs: Math.max(0, ttlMs), sequential, badPath }
}

function readChange(type: number, path: string, from: JuteReader, client: Credentials): TreeOperation {
  const data = type === Op.setData ? from.buffer() : null
  const acl = type === Op.setAcl ? client.resolve(from.acl()) : undefined
  const version = from.int()
  if (type === Op.delete)
    return builtInPaths.includes(path) ? refused(Code.badArguments) : { kind: 'delete', path, version }
  if (!isValidPath(path)) return refused(Code.badArguments)
  if (type === Op.setData) return { kind: 'setData', path, version, data }
  if (type === Op.check) return { kind: 'check', path, version }
  return acl ? { kind: 'setAcl', path, version, acl } : refused(Code.invalidAcl)
}

/** Returns the result code of a request that need not be proposed: it is empty, or its first operation is refused. */
export function knownCode({ operations: [first] }: ZooKeeperWrite): number | undefined {
  if (!first) return Code.ok
  return first.kind === 'refused' ? first.code : undefined
}

export function writeAnswer(to: JuteWriter, { xid, isMulti, types }: ZooKeeperWrite, outcome: RequestOutcome): void {
  // The header of a multi always says ok. Its per-operation results carry any failure.
  to.reply(xid, outcome.zxid, isMulti ? Code.ok : outcome.code)
  if (isMulti) writeMulti(to, types, outcome)
  else if (outcome.code === Code.ok) writeResult(to, types[0] as number, outcome.written[0] as WrittenNode)
  to.end()
}

function writeMulti(to: JuteWriter, types: readonly number[], { code, written }: RequestOutcome): void {
  for (const [at, type] of types.entries()) {
    if (code === Code.ok) {
      const resultType = type === Op.createContainer || type === Op.createTtl ? Op.create2 : type
      writeResult(to.int(resultType).boolean(false).int(Code.ok), type, written[at] as WrittenNode)
    } else {
      // Operations before the failed one report ok, and those after it report runtimeInconsistency.
      const own = at < written.length ? Code.ok : at === written.length ? code : Code.runtimeInconsistency
      // Each result starts with ZooKeeper's multi header: type (-1 for an error), done, code.
      to.int(-1).boolean(false).int(own).int(own)
    }
  }
  to.int(-1).boolean(true).int(-1)
}

function writeResult(to: JuteWriter, type: number, { path, node }: WrittenNode): void {
  if (creates.includes(type)) to.text(path)
  if (type !== Op.create && type !== Op.delete && type !== Op.check) to.stat(node)
}
