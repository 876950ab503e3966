import type { ByteReader, ByteWriter } from '../../base/codec.js'
import { readCode, readList, unknown } from '../commands/codec-helpers.js'
import { openAcl } from './acl.js'
import {
  type Acl,
  lifetimes,
  origins,
  Permission,
  type Subtree,
  type TreeAction,
  type TreeEdit,
  type TreeOperation,
  type Znode,
} from './types.js'

/** Codes on disk: append only. */
const actions = ['begin', 'open', 'attach', 'close', 'write', 'reap', 'clear', 'import'] as const
const operations = ['create', 'delete', 'check', 'setData', 'setAcl', 'refused'] as const
const edits = ['bridgePut', 'bridgeDelete', 'delete', 'close', 'open', 'import'] as const

type Import = Extract<TreeAction, { kind: 'import' }>

function writeList<T>(to: ByteWriter, list: readonly T[], write: (item: T) => void): ByteWriter {
  to.uint(list.length)
  for (const item of list) write(item)
  return to
}

/** Versions are signed 32-bit numbers. They are written plus one, so that the common −1 takes a single byte. */
const writeVersion = (to: ByteWriter, version: number): ByteWriter => to.uint((version + 1) >>> 0)
const readVersion = (from: ByteReader): number => (from.uint() - 1) | 0

const writeData = (to: ByteWriter, data: Uint8Array | null): ByteWriter =>
  data ? to.boolean(true).bytes(data) : to.boolean(false)
const readData = (from: ByteReader): Uint8Array | null => (from.boolean() ? from.bytes() : null)

/** A real ACL is never empty, so the empty list encodes the common `openAcl`. */
function writeAcl(to: ByteWriter, acl: Acl): ByteWriter {
  if (acl.length === 1 && acl[0]?.scheme === 'world' && acl[0].permissions === Permission.all) return to.uint(0)
  return writeList(to, acl, ({ scheme, id, permissions }) => to.text(scheme).text(id).uint32(permissions))
}

function readAcl(from: ByteReader): Acl {
  const acl = readList(from, () => ({ scheme: from.text(), id: from.text(), permissions: from.uint32() | 0 }))
  return acl.length === 0 ? openAcl : acl
}

export function writeZnode(to: ByteWriter, node: Znode): ByteWriter {
  to.byte(lifetimes.indexOf(node.lifetime) | (origins.indexOf(node.origin) << 4))
  to.uint(node.czxid).uint(node.mzxid).uint(node.pzxid).uint(node.ctime).uint(node.mtime)
  writeVersion(to, node.version)
  writeVersion(to, node.aversion)
  to.uint(node.creates).uint(node.children)
  // Plus one, because null data has the length −1.
  to.uint(node.dataLength + 1)
  if (node.lifetime === 'ephemeral' || node.origin === 'bridge') to.int64(node.owner)
  if (node.lifetime === 'ttl') to.uint(node.ttlMs)
  return writeAcl(to, node.acl)
}

export function readZnode(from: ByteReader): Znode {
  const kind = from.byte()
  const [lifetime, origin] = [lifetimes[kind & 15], origins[kind >> 4]]
  if (!lifetime || !origin) throw unknown('kind of node', kind)
  return {
    czxid: from.uint(),
    mzxid: from.uint(),
    pzxid: from.uint(),
    ctime: from.uint(),
    mtime: from.uint(),
    version: readVersion(from),
    aversion: readVersion(from),
    creates: from.uint(),
    children: from.uint(),
    dataLength: from.uint() - 1,
    lifetime,
    origin,
    owner: lifetime === 'ephemeral' || origin === 'bridge' ? from.int64() : 0n,
    ttlMs: lifetime === 'ttl' ? from.uint() : 0,
    acl: readAcl(from),
  }
}

function writeOperation(to: ByteWriter, operation: TreeOperation): ByteWriter {
  to.byte(operations.indexOf(operation.kind))
  // ZooKeeper's error codes are negative.
  if (operation.kind === 'refused') return to.uint(-operation.code)
  to.text(operation.path)
  if (operation.kind === 'create') {
    writeData(to, operation.data)
    writeAcl(to, operation.acl)
    to.byte(lifetimes.indexOf(operation.lifetime)).uint(operation.ttlMs)
    return to.boolean(operation.sequential).boolean(operation.badPath)
  }
  writeVersion(to, operation.version)
  if (operation.kind === 'setData') return writeData(to, operation.data)
  return operation.kind === 'setAcl' ? writeAcl(to, operation.acl) : to
}

function readOperation(from: ByteReader): TreeOperation {
  const kind = readCode(from, operations, 'tree operation')
  if (kind === 'refused') return { kind, code: -from.uint() }
  const path = from.text()
  if (kind === 'create')
    return {
      kind,
      path,
      data: readData(from),
      acl: readAcl(from),
      lifetime: readCode(from, lifetimes, 'lifetime'),
      ttlMs: from.uint(),
      sequential: from.boolean(),
      badPath: from.boolean(),
    }
  const version = readVersion(from)
  if (kind === 'setData') return { kind, path, version, data: readData(from) }
  return kind === 'setAcl' ? { kind, path, version, acl: readAcl(from) } : { kind, path, version }
}

export function writeTreeAction(to: ByteWriter, action: TreeAction): ByteWriter {
  to.byte(actions.indexOf(action.kind))
  switch (action.kind) {
    case 'begin':
      return to.uint(action.storeEpoch)
    case 'open':
      return to.uint(action.timeoutMs).uint(action.ttlSeconds).bytes(action.passwordHash)
    case 'attach':
      return to.int64(action.session)
    case 'close':
      return to.int64(action.session).uint(action.attachment)
    case 'write':
      to.int64(action.session).uint(action.attachment)
      writeList(to, action.identities, ({ scheme, id }) => to.text(scheme).text(id))
      return writeList(to, action.requests, (request) => writeList(to, request, (one) => writeOperation(to, one)))
    case 'reap':
    case 'clear':
      return writeList(to, action.paths, (path) => to.text(path))
    case 'import':
      return writeImport(to, action)
  }
}

/** Throws E_HALTED for an action of a newer version, E_CORRUPT. */
export function readTreeAction(from: ByteReader): TreeAction {
  const kind = readCode(from, actions, 'tree action')
  switch (kind) {
    case 'begin':
      return { kind, storeEpoch: from.uint() }
    case 'open':
      return { kind, timeoutMs: from.uint(), ttlSeconds: from.uint(), passwordHash: from.bytes() }
    case 'attach':
      return { kind, session: from.int64() }
    case 'close':
      return { kind, session: from.int64(), attachment: from.uint() }
    case 'write':
      return {
        kind,
        session: from.int64(),
        attachment: from.uint(),
        identities: readList(from, () => ({ scheme: from.text(), id: from.text() })),
        requests: readList(from, () => readList(from, readOperation)),
      }
    case 'reap':
    case 'clear':
      return { kind, paths: readList(from, () => from.text()) }
    case 'import':
      return readImport(from)
  }
}

function writeImport(to: ByteWriter, action: Import): ByteWriter {
  to.text(action.root).uint(action.zxid)
  return writeList(to, action.nodes, ({ path, node, data }) => writeData(writeZnode(to.text(path), node), data))
}

const readImport = (from: ByteReader): Import => ({
  kind: 'import',
  root: from.text(),
  zxid: from.uint(),
  nodes: readList(from, () => ({ path: from.text(), node: readZnode(from), data: readData(from) })),
})

export const writeSubtree = (to: ByteWriter, { root, excluded }: Subtree): ByteWriter =>
  writeList(to.text(root), excluded, (path) => to.text(path))

export const readSubtree = (from: ByteReader): Subtree => ({
  root: from.text(),
  excluded: readList(from, () => from.text()),
})

export const writeTreeEdits = (to: ByteWriter, list: readonly TreeEdit[]): ByteWriter =>
  writeList(to, list, (edit) => writeTreeEdit(to, edit))

function writeTreeEdit(to: ByteWriter, edit: TreeEdit): ByteWriter {
  to.byte(edits.indexOf(edit.kind))
  if (edit.kind === 'import') return writeImport(to, edit)
  if (edit.kind === 'close') return writeSubtree(to, edit).boolean(edit.byExport ?? false)
  if (edit.kind === 'open') return to.text(edit.root).boolean(edit.byExport ?? false)
  if (edit.kind !== 'bridgePut') return to.text(edit.path)
  return writeAcl(to.text(edit.path).bytes(edit.data), edit.acl).boolean(edit.ephemeral).boolean(edit.sequential)
}

/** Throws as `readTreeAction`. */
export function readTreeEdit(from: ByteReader): TreeEdit {
  const kind = readCode(from, edits, 'tree edit')
  if (kind === 'import') return readImport(from)
  if (kind === 'close') return { kind, ...readSubtree(from), byExport: from.boolean() }
  if (kind === 'open') return { kind, root: from.text(), byExport: from.boolean() }
  const path = from.text()
  if (kind !== 'bridgePut') return { kind, path }
  return { kind, path, data: from.bytes(), acl: readAcl(from), ephemeral: from.boolean(), sequential: from.boolean() }
}
