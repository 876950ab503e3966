import { expect, onTestFinished, test, vi } from 'vitest'
import { PagedMap } from '../pages/paged-map.js'
import { put, TestStore } from '../testing/memory-state.js'
import { openAcl } from './acl.js'
import { growsTree } from './actions.js'
import { newZnode } from './operations.js'
import { type Attached, Code, type Lifetime, type TreeAction, type TreeOperation } from './types.js'

const create = (path: string, lifetime: Lifetime = 'persistent'): TreeOperation => ({
  kind: 'create',
  path,
  data: Buffer.from(path),
  acl: openAcl,
  lifetime,
  ttlMs: 0,
  sequential: false,
  badPath: false,
})
const remove = (path: string): TreeOperation => ({ kind: 'delete', path, version: -1 })

function withSession() {
  const test = new TestStore()
  const act = (action: TreeAction) => test.run({ kind: 'tree', action })
  act({ kind: 'begin', storeEpoch: 1 })
  const opened = act({ kind: 'open', timeoutMs: 4_000, ttlSeconds: 5, passwordHash: Buffer.alloc(32) })
  const attached = (opened.ok && opened.tree?.attached) as Attached
  const write = (...requests: TreeOperation[][]) => {
    const result = act({ kind: 'write', ...attached, identities: [], requests })
    return result.ok ? result.tree?.outcomes?.map(({ code }) => code) : result.code
  }
  const edit = (...edits) => test.run({ kind: 'treeTxn', txn: { compares: [], success: [], failure: [] }, edits })
  return { test, act, edit, write, session: attached.session }
}

test('a store without a tree has the hash that a keeper of cluster version 4 computes', () => {
  const test = new TestStore()
  test.run({ kind: 'clusterVersion', version: 4 })
  test.txn({ success: [{ kind: 'leaseGrant', id: 5n, ttlSeconds: 9 }, put('a', '1', { lease: 5n })] }, 'system')
  test.run({ kind: 'leaseRevoke', keyspace: 'system', id: 5n })
  expect(test.store.hash()).toBe('21576ff8c3d3e8a6')
})

test('a failed multi is rolled back alone, and the tree survives a restart', async () => {
  const { test, write } = withSession()
  const failing = [create('/a/x', 'ephemeral'), remove('/a')]
  expect(write([create('/a')], failing, [create('/b')])).toEqual([0, Code.notEmpty, 0])
  const hash = test.store.hash()
  await test.restart()
  const { tree } = test.store
  expect([test.store.recomputeHash(), tree.zxid, tree.ephemerals()]).toEqual([hash, 3, []])
  expect(tree.node('/a')).toMatchObject({ creates: 0, children: 0, pzxid: 2 })
})

test('the end of its system lease deletes the ephemeral nodes of a session in one zxid', () => {
  const { test, write, session } = withSession()
  write([create('/a'), create('/a/x', 'ephemeral'), create('/a/y', 'ephemeral')])
  const revoke = { kind: 'leaseRevoke', id: session } as const
  expect(test.txn({ success: [{ kind: 'leaseGrant', id: session, ttlSeconds: 1 }, revoke] }, 'user').ok).toBe(true)
  expect(test.txn({ success: [revoke, revoke] }, 'system').ok).toBe(false)
  expect(test.store.tree.ephemerals(session)).toEqual(['/a/x', '/a/y'])
  test.txn({ success: [revoke] }, 'system')
  expect(test.store.tree.node('/a')).toMatchObject({ creates: 2, children: 0, pzxid: 3 })
  expect(write([create('/late', 'ephemeral')])).toBe('E_SESSION_UNKNOWN')
})

test('a write of an earlier connection is refused after the session has moved', () => {
  const { act, write, session } = withSession()
  act({ kind: 'attach', session })
  expect(write([create('/a')])).toBe('E_FENCED')
})

test('reaping spares a container that has got a child, and clearing spares the neighbours', () => {
  const { test, act, write } = withSession()
  write([create('/c', 'container'), ...['/c/x', '/c/x/y', '/c0', '/c0/x', '/c-', '/c-/x'].map((path) => create(path))])
  act({ kind: 'reap', paths: ['/c', '/c0/x', '/none'] })
  expect([test.store.tree.descendants('/c'), test.store.tree.descendants('/')]).toEqual([2, 10])
  act({ kind: 'clear', paths: ['/c'] })
  expect([test.store.tree.expirable('', 9), test.store.tree.descendants('/')]).toEqual([[], 7])
})

test('creates count against the quota, deletes do not', () => {
  const grows = (one: TreeOperation) =>
    growsTree({ kind: 'write', session: 1n, attachment: 1, identities: [], requests: [[one]] })
  expect([create('/a'), remove('/a')].map(grows)).toEqual([true, false])
})

test('the ephemeral nodes of a session are counted once, and the count follows rollbacks and restarts', async () => {
  const { test, write, session } = withSession()
  const counted = vi.spyOn(PagedMap.prototype, 'count')
  onTestFinished(() => counted.mockRestore())
  const ephemeral = (path) => create(path, 'ephemeral')
  write(['/a', '/b', '/c'].map(ephemeral), [ephemeral('/d'), remove('/none')], [remove('/a')])
  expect(test.store.tree.ephemeralCount(session)).toBe(2)
  expect(counted).toHaveBeenCalledTimes(1)
  await test.restart()
  write([remove('/b'), remove('/c'), ephemeral('/e'), remove('/none')])
  expect(test.store.tree.ephemeralCount(session)).toBe(2)
})

const bridgePut = (path, text = 'value') => ({
  kind: 'bridgePut',
  path,
  data: Buffer.from(text),
  acl: openAcl,
  ephemeral: false,
  sequential: false,
})
const importOf = (...paths) => ({
  kind: 'import',
  root: paths[0],
  zxid: 0,
  nodes: paths.map((path) => ({ path, data: null, node: { ...newZnode(1, 1, openAcl), origin: 'import' } })),
})

test('a closed subtree takes no write after a restart, and its neighbours and excluded parts do', async () => {
  const { test, edit, write } = withSession()
  write([create('/a'), create('/a/kept')])
  edit({ kind: 'close', root: '/a', excluded: ['/a/kept'] })
  await test.restart()
  expect(write([create('/b')], [create('/a/x')])).toBe('E_TREE_CLOSED')
  expect(write([{ ...create('/a/kept'), sequential: true }])).toBe('E_TREE_CLOSED')
  expect(write([create('/b')], [create('/ab')], [create('/a')], [create('/a/kept/x')])).toEqual([
    0,
    0,
    Code.nodeExists,
    0,
  ])
  edit(bridgePut('/a/x'))
  edit({ kind: 'open', root: '/a' })
  expect(write([create('/a/x')])).toEqual([0])
})

test('edits of the tree commit together, and only if the compares hold', () => {
  const { test, edit } = withSession()
  const hash = test.store.hash()
  const edits = [{ kind: 'close', root: '/a', excluded: [] }, bridgePut('/b')]
  test.run({ kind: 'treeTxn', txn: { compares: [{ target: 'term', term: 99 }], success: [], failure: [] }, edits })
  expect(edit(...edits, importOf('/no/parent'))).toMatchObject({ code: 'E_CONFLICT' })
  expect([test.store.hash(), test.store.tree.isClosed('/a')]).toEqual([hash, false])
})

test('the bridge and the clients cannot change each other’s nodes', () => {
  const { test, edit, write } = withSession()
  const { tree } = test.store
  write([create('/theirs'), create('/live', 'ephemeral')])
  edit(...['/theirs', '/live/x', '/new/own', '/new/own'].map((path) => bridgePut(path)))
  edit(
    { kind: 'bridgeDelete', path: '/theirs' },
    { kind: 'delete', path: '/new/own' },
    { kind: 'delete', path: '/live' },
  )
  expect([tree.bridged(), tree.ephemerals()]).toEqual([['/new/own'], ['/live']])
  expect([tree.node('/theirs').version, tree.node('/new/own').version]).toEqual([0, 0])
  const change = { kind: 'setData', path: '/new/own', version: -1, data: null }
  expect(write([change], [remove('/new/own')], [create('/new/own/x')])).toEqual(Array(3).fill(Code.noAuth))
})

test('an imported node counts as edited after a new ACL or a deleted child, and not after a lock', () => {
  const { test, edit, write } = withSession()
  const { tree } = test.store
  edit(importOf('/a', '/a/acl', '/a/lock', '/a/queue', '/a/queue/1'))
  write([{ kind: 'setAcl', path: '/a/acl', version: -1, acl: openAcl }, remove('/a/queue/1')])
  write([create('/a/lock/1', 'ephemeral'), remove('/a/lock/1')])
  expect(tree.below('/a', '/a', 9).map((path) => tree.node(path).origin)).toEqual(['edited', 'import', 'edited'])
})
