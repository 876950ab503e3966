import { expect, test } from 'vitest'
import { openAcl } from '../../store/tree/acl.js'
import { planImport } from './plan.js'
import { isUnchanged } from './source.js'

const stat = { czxid: 5, mzxid: 5, pzxid: 5, ctime: 1, aversion: 0, cversion: 0, children: 0 }
const theirs = (path, own = {}, acl = openAcl) => ({ path, data: null, acl, stat: { ...stat, ...own } })
const ours = (path, origin, own = {}) => ({ path, origin, ephemeral: false, creates: 0, ...stat, ...own })

function plan(nodes, listed, { excluded = [], copy = {}, ...options } = {}) {
  const { findings, ...rest } = planImport(
    { nodes, ephemerals: [], hidden: [], servers: [], quotas: [], absent: [], ...copy },
    listed,
    {
      subtree: { root: '/a', excluded },
      replaces: true,
      force: false,
      nodeBytesMax: 100,
      isAhead: true,
      ...options,
    },
  )
  return { ...rest, found: Object.fromEntries(findings.map(({ kind, paths }) => [kind, paths])) }
}

test('an unmarked node of an older import is replaced, unless Keeper has a later write', () => {
  const nodes = [theirs('/a', { mzxid: 9 }), theirs('/a/set'), theirs('/a/again')]
  const listed = [
    ours('/a', 'client'),
    ours('/a/set', 'client', { mzxid: 2 ** 40 }),
    ours('/a/again', 'client', { ctime: 2 }),
  ]
  expect(plan(nodes, listed).found).toEqual({ written: ['/a/set', '/a/again'] })
})

test('a source that is ahead of Keeper replaces only the written nodes that it has unchanged', () => {
  const listed = [ours('/a', 'edited'), ours('/a/both', 'edited')]
  expect(plan([theirs('/a'), theirs('/a/both', { mzxid: 9 })], listed, { isAhead: false }).found).toEqual({
    written: ['/a/both'],
  })
})

test('a counter that locks have raised on Keeper goes back only with force', () => {
  const counterOf = (force) =>
    plan([theirs('/a', { cversion: 6 })], [ours('/a', 'import', { creates: 7 })], { force }).writes[0].creates
  expect([false, true].map(counterOf)).toEqual([7, 3])
})

test('nodes of the bridge and excluded nodes stay with their ancestors, and do not stop a rehearsal', () => {
  const listed = [
    ours('/a', 'ancestor'),
    ours('/a/config', 'bridge'),
    ours('/a/b', 'client'),
    ours('/a/b/kept', 'client'),
  ]
  const { writes, deletes, found } = plan([theirs('/a'), theirs('/a/config')], listed, {
    excluded: ['/a/b/kept'],
    replaces: false,
  })
  expect([writes.map(({ path }) => path), deletes, found]).toEqual([['/a'], [], { bridged: ['/a/config'] }])
})

test('the plan names what would not work on Keeper', () => {
  const withAcl = (scheme) => theirs(`/a/${scheme}`, {}, [{ scheme, id: 'app', permissions: 31 }])
  const nodes = [
    theirs('/a'),
    theirs('/a/touch'),
    withAcl('sasl'),
    withAcl('own'),
    { ...theirs('/a/big'), data: Buffer.alloc(100) },
  ]
  expect(
    plan([...nodes, withAcl('digest')], [ours('/a/digest', 'bridge')], {
      copy: { servers: ['server.1=zk1:2888:3888;2181'] },
    }).found,
  ).toEqual({
    bridged: ['/a/digest'],
    'bridged-acl': ['/a/digest'],
    'too-large': ['/a/big'],
    'foreign-acl': ['/a/own'],
    'sasl-acl': ['/a/sasl'],
    'curator-ttl': ['/a'],
    'ensemble-tracker': ['/zookeeper/config'],
  })
})

test('a move writes only the nodes that differ from the rehearsal', () => {
  const nodes = [theirs('/a'), theirs('/a/data', { mzxid: 6 }), theirs('/a/acl', { aversion: 1 }), theirs('/a/edited')]
  const listed = nodes.map(({ path }) => ours(path, path === '/a/edited' ? 'edited' : 'import'))
  expect(plan(nodes, listed).writes.map(({ isCopied }) => isCopied)).toEqual([true, false, false, false])
})

test('a session that expires during the reading is no change of the source, and a new lock is one', () => {
  const held = { ...stat, cversion: 1, children: 1 }
  const [expired, lockedAgain] = [2, 4].map((cversion) => ({ ...stat, pzxid: 9, cversion }))
  expect([expired, lockedAgain, undefined].map((now) => isUnchanged(held, now))).toEqual([true, false, false])
})

test('only the nodes that Keeper lacks must fit into the store', () => {
  const nodes = [theirs('/a'), { ...theirs('/a/new'), data: Buffer.alloc(50) }]
  const found = (freeBytes, listed = []) => plan(nodes, listed, { freeBytes }).found
  expect([found(50), found(100), found(undefined)]).toEqual([{ 'no-space': ['/a'] }, {}, {}])
  expect(found(0, [ours('/a', 'import'), ours('/a/new', 'import')])).toEqual({})
})
