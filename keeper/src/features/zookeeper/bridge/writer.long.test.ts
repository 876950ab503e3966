import { expect, test, vi } from 'vitest'
import { systemClock } from '../../../base/clock.js'
import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { printPart } from '../../../compiler/formats/print.js'
import { encodeRecord, recordKey } from '../../../model/records.js'
import { watchRecords } from '../../../runtime/record-watch.js'
import { scopeOf } from '../../../runtime/testing/scope.js'
import { isGrowingEdit } from '../../../store/tree/edits.js'
import { makeShop, put } from '../../config/testing/shop.js'
import { bridgeFeature } from './feature.js'

/** A leader whose rounds the test runs. */
function lead(shop = makeShop()) {
  const { member, log } = shop
  let nowMs = 1e12
  const clock = { ...systemClock, monotonic: () => nowMs }
  const bridge = bridgeFeature({ member, clock, quorum: { moment: () => ({ nowMs, ledSinceMs: 0 }) } }, printPart)
  const scope = scopeOf(member, member.status().term, clock)
  const [, writer] = bridge.controllers.map((controller) => {
    const reconciler = controller.open(scope)
    watchRecords(member, 'default', controller.watches, (change) => reconciler.changed(change))
    member.onApplied(({ treeEvents = [] }) => treeEvents.map((event) => reconciler.treeChanged(event)))
    return reconciler
  })
  const write = (kind, at, record) =>
    put(log, recordKey('default', kind, `push/room/r${at}`), encodeRecord(kind, { v: 1, session: '1', ...record }))
  return {
    shop,
    bridge,
    tree: member.store.tree,
    edit: (edit) => scope.transact((tx) => tx.treeEdits.push(edit)),
    publish: (format, to = '/rooms') =>
      shop.publish({ '_keeper/zookeeper.yaml': `- { role: push/room, to: ${to}, format: ${format} }` }),
    report: (at, life) => write('life', at, { state: 'active', ...life }),
    start(at) {
      write('instance', at, { startedWallMs: 1, identity: { instance: `r${at}`, addresses: { tcp: `h${at}:1` } } })
      write('life', at, { state: 'active' })
    },
    /** Writes what the expiry of a process's session leaves. */
    expire(at) {
      const instance = { session: '1', identity: { instance: `r${at}`, addresses: { tcp: `h${at}:1` } } }
      write('silent', at, { instance, life: { session: '1', state: 'active' } })
    },
    /** Runs the rounds of one look, and gives the bridge's nodes. */
    async settle() {
      nowMs += limits.bridgeCheckMs
      while ((await writer.reconcile()) < limits.bridgeCheckMs);
      return member.store.tree.bridged()
    },
  }
}

test('one change among 3,000 processes reads a few records, and a new leader writes nothing', async () => {
  const { shop, tree, publish, start, report, settle } = lead()
  await publish('serverset')
  for (let at = 0; at < 3_000; at++) start(at)
  expect(await settle()).toHaveLength(3_000)
  const reads = [vi.spyOn(shop.member.store, 'get'), vi.spyOn(tree, 'node')]
  report(7, { state: 'draining' })
  expect(await settle()).toHaveLength(2_999)
  expect(reads.flatMap(({ mock }) => mock.calls).length).toBeLessThan(50)
  vi.restoreAllMocks()
  const proposals = vi.spyOn(shop.log, 'propose')
  await lead(shop).settle()
  expect(proposals).not.toHaveBeenCalled()
}, 30_000)

test('silent processes have children while they are most of their role', async () => {
  const { publish, start, expire, settle } = lead()
  await publish('address')
  start(1)
  expire(2)
  expect(await settle()).toEqual(['/rooms/h1:1'])
  expire(3)
  expect((await settle()).sort()).toEqual(['/rooms/h1:1', '/rooms/h2:1', '/rooms/h3:1'])
  start(2)
  expect((await settle()).sort()).toEqual(['/rooms/h1:1', '/rooms/h2:1'])
})

test('a child follows the metadata and the weight, and the weight 0 removes it unless all have it', async () => {
  const { tree, publish, start, report, settle } = lead()
  await publish('serverset')
  for (const at of [1, 2]) start(at)
  const [first] = await settle()
  report(1, { weight: 7, metadata: { shard: 'a' } })
  await settle()
  expect(JSON.parse(Buffer.from(tree.data(first, tree.node(first))).toString()).metadata).toEqual({
    shard: 'a',
    weight: '7',
  })
  report(2, { weight: 0 })
  expect(await settle()).toEqual([first])
  report(1, { weight: 0 })
  expect(await settle()).toHaveLength(2)
})

test('a process that seems bad has no child, unless most of the role seems so', async () => {
  const { publish, start, report, settle } = lead()
  await publish('address')
  for (const at of [1, 2, 3]) start(at)
  report(1, { probeFault: 'no database' })
  expect(await settle()).toEqual(['/rooms/h2:1', '/rooms/h3:1'])
  report(2, { away: true })
  expect(await settle()).toHaveLength(3)
  report(1, {})
  expect(await settle()).toEqual(['/rooms/h1:1', '/rooms/h3:1'])
})

test('a new format or path replaces the children, once the subtree is open', async () => {
  const { publish, start, settle, edit } = lead()
  start(1)
  await publish('curator').then(settle)
  expect(await publish('address').then(settle)).toEqual(['/rooms/h1:1'])
  await edit({ kind: 'close', root: '/', excluded: [] })
  expect(await publish('address', '/new').then(settle)).toEqual(['/rooms/h1:1'])
  await edit({ kind: 'open', root: '/' })
  expect(await settle()).toEqual(['/new/h1:1'])
})

test('while the store refuses to grow, children follow their processes, and a config is a fault', async () => {
  const { shop, bridge, publish, start, report, settle } = lead()
  start(1)
  await publish('address').then(settle)
  await shop.publish({
    'push/room.yaml': 'a: 1',
    '_keeper/zookeeper.yaml':
      '[{ role: push/room, to: /rooms, format: address }, { config: push/room, to: /config, format: json }]',
  })
  const propose = shop.log.propose.bind(shop.log)
  const full = vi.spyOn(shop.log, 'propose').mockImplementation(async (command) => {
    if (command.body.edits.some(isGrowingEdit)) throw new KeeperError('E_NO_SPACE', 'over the quota')
    return await propose(command)
  })
  start(2)
  report(1, { state: 'draining' })
  expect([await settle(), bridge.faults()]).toEqual([
    ['/rooms/h2:1'],
    [{ path: '/config', reason: expect.stringMatching(/quota/) }],
  ])
  full.mockRestore()
  expect([await settle(), bridge.faults()]).toEqual([['/config', '/rooms/h2:1'], []])
})
