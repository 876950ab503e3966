import { expect, test, vi } from 'vitest'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { healthStates, readHealth } from '../../model/health.js'
import { readProcess } from '../../model/process.js'
import { readPaths } from '../../model/read.js'
import { encodeRecord, recordKey } from '../../model/records.js'
import { deployedPaths, readRole } from '../../model/role.js'
import { watchRecords } from '../../runtime/record-watch.js'
import { ManualClock } from '../../session/testing/manual-clock.js'
import { SharedLog } from '../../session/testing/shared-log.js'
import { put } from '../config/testing/shop.js'
import { HealthCounts } from './health-counts.js'
import { roleMetrics } from './role-metrics.js'

function keeper() {
  const clock = new ManualClock()
  const log = new SharedLog(clock, ['n1'])
  const [member] = log.members
  const counts = new HealthCounts(member.store)
  watchRecords(member, 'default', counts.watches, counts.open().changed)
  const quorum = { ledSinceMs: 0, moment: () => ({ nowMs: clock.wall(), ledSinceMs: quorum.ledSinceMs }) }
  const [processes] = roleMetrics({ member, quorum }, counts)
  return {
    clock,
    log,
    quorum,
    store: member.store,
    scrape: () => Array.from(processes.readAll(), ({ labels, value }) => `${labels.role} ${labels.health} ${value}`),
    set: (kind, path, record) => put(log, recordKey('default', kind, path), encodeRecord(kind, { v: 1, ...record })),
    remove(kind, path) {
      const success = [{ kind: 'delete', key: recordKey('default', kind, path), prevKv: false }]
      const body = { kind: 'txn', keyspace: 'system', txn: { compares: [], success, failure: [] } }
      expect(log.apply([{ principal: 'test', body }])).toMatchObject([{ ok: true }])
    },
  }
}

const live = { session: '1', startedWallMs: 0, identity: { labels: {} } }

test('a scrape reads the records of the processes that changed, not of all', () => {
  const readsWith = (count) => {
    const { set, scrape, store } = keeper()
    for (let at = 0; at < count; at++) {
      set('instance', `push/room/room-${at}`, live)
      set('life', `push/room/room-${at}`, { session: '1', state: 'active' })
    }
    scrape()
    set('life', 'push/room/room-1', { session: '1', state: 'active', away: true })
    const [get, range] = [vi.spyOn(store, 'get'), vi.spyOn(store, 'range')]
    expect(scrape()).toEqual(expect.arrayContaining([`push/room healthy ${count - 1}`, 'push/room unknown 1']))
    return range.mock.results.reduce((sum, { value }) => sum + value.kvs.length, get.mock.calls.length)
  }
  expect(readsWith(200)).toBe(readsWith(20))
})

test('after random changes, a scrape counts what judging every process gives', () => {
  const { set, remove, scrape, store, clock, log, quorum } = keeper()
  const random = seededRandom(1)
  const any = (...some) => some[random.below(some.length)]
  const roles = ['push/gate', 'push/room']
  const records = {
    instance: () => live,
    life: () => ({
      session: any('1', '1', '2'),
      state: any('active', 'active', 'standby', 'starting', 'draining'),
      ...any({}, {}, {}, { away: true }, { reason: 'boom', failedWallMs: clock.wall() }),
    }),
    placement: () => ({ host: 'h1', generation: 1, wallMs: clock.wall(), why: '', program: { command: ['x'] } }),
    run: () => ({
      generation: 1,
      state: any('running', 'running', 'launching', 'failed'),
      reason: '',
      sinceWallMs: clock.wall(),
      restarts: any(0, 2),
      exits: [1, 0].map((ago) => ({ wallMs: clock.wall() - ago, reason: 'exit 1' })),
    }),
    stopped: () => ({ author: 'ops', reason: '', wallMs: 0 }),
  }
  const changeProcess = () => {
    const kind = any(...Object.keys(records))
    const path = any(...deployedPaths(any(...roles), 12))
    if (random.unit() < (kind === 'stopped' ? 0.9 : 0.4)) remove(kind, path)
    else set(kind, path, records[kind]())
  }
  const others = [
    () => clock.advance(60_000),
    () => set('host', 'h1', { state: any('up', 'up', 'silent'), sinceWallMs: clock.wall() }),
    () => (random.unit() < 0.2 ? set('stopped', 'push/room', records.stopped()) : remove('stopped', 'push/room')),
    () =>
      log.publish({
        '_keeper/roles/push/room': { value: any({}, { slots: 2 }, { deploy: { command: ['x'], count: 14 } }) },
      }),
    () => Object.assign(quorum, { ledSinceMs: any(0, 0, 0, 0, Number.POSITIVE_INFINITY) }),
    () => {
      for (const path of deployedPaths('push/gate', 12)) for (const kind of Object.keys(records)) remove(kind, path)
    },
  ]
  const judged = (role) => {
    const { deploy, slots } = readRole(store, role)
    const found = ['instance', 'placement'].flatMap((kind) => readPaths(store, 'default', kind, role))
    const paths = new Set([...found, ...deployedPaths(role, deploy?.count ?? 0)])
    const states = Array.from(paths, (path) => readHealth(store, readProcess(store, path), quorum.moment()).state)
    if (states.length === 0 && slots === undefined) return []
    return healthStates.map((health) => `${role} ${health} ${states.filter((state) => state === health).length}`)
  }
  for (let step = 0; step < 1_000; step++) {
    for (let left = random.below(4); left > 0; left--) changeProcess()
    if (random.unit() < 0.15) any(...others)()
    expect(scrape().sort(), `step ${step}`).toEqual(roles.flatMap(judged).sort())
  }
})
