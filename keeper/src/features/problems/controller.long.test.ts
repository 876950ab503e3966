import { expect, onTestFinished, test, vi } from 'vitest'
import { systemClock } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import { problemsOfKeeper } from '../../model/problems/keeper.js'
import { problemOf, readProblems } from '../../model/problems/list.js'
import { encodeRecord, recordKey } from '../../model/records.js'
import { watchRecords } from '../../runtime/record-watch.js'
import { scopeOf } from '../../runtime/testing/scope.js'
import { allRights } from '../../session/rights.js'
import { makeShop, put } from '../config/testing/shop.js'
import { problemsController } from './controller.js'
import { shownProblems, shownTo } from './shown.js'

/** A leader whose rounds the test runs. */
function lead(shop = makeShop(), symptoms = [], startMs = 1e12, rows = []) {
  const { member, log } = shop
  let nowMs = startMs
  const clock = { ...systemClock, monotonic: () => nowMs, wall: () => nowMs }
  const platform = { member, memberName: 'n1', clock, quorum: { moment: () => ({ nowMs, ledSinceMs: 0 }) } }
  const notices = { onNotice: () => {} }
  const controller = problemsController({
    platform,
    sources: {
      rows: { gather: async () => ({ rows, silent: [] }) },
      time: { isSet: true, machines: () => [] },
      backupMaxAgeMs: 0,
      profiles: { refusal: () => 'off' },
      vacantSlots: () => [],
      rollouts: () => ({}),
      waits: () => new Map(),
      crowdedRoles: () => new Map(),
      accessWarnings: () => [],
      bridgeFaults: () => [],
      undoState: () => 'useless',
    },
    reports: { all: async () => ({ answers: [{ symptoms }], unreachable: [] }) },
    notices,
  })
  const reconciler = controller.open(scopeOf(member, member.status().term, clock))
  watchRecords(member, 'default', controller.watches, (change) => reconciler.changed(change))
  const write = (kind, path, record) =>
    put(log, recordKey('default', kind, path), encodeRecord(kind, { v: 1, ...record }))
  return {
    ...shop,
    platform,
    write,
    fail: (path) => write('life', path, { session: '1', state: 'active', probeFault: 'no database' }),
    async round(afterMs = 0) {
      nowMs += afterMs
      notices.onNotice()
      await reconciler.reconcile()
      return readProblems(member.store)
    },
  }
}

test('3,000 of 10,000 processes that fail together are one problem for each role; a calm round reads none', async () => {
  const { enter, fail, round, member } = lead()
  for (let at = 0; at < 10_000; at++) enter('push', `role${at % 10}`, `p${at}`)
  await round()
  const reads = vi.spyOn(member.store, 'get')
  expect([await round(2_000), reads.mock.calls.length]).toEqual([[], 0])
  reads.mockRestore()
  for (let at = 0; at < 10_000; at++) if (at % 10 < 3) fail(`push/role${at % 10}/p${at}`)
  expect(await round(1_000)).toEqual([])
  const problems = await round(limits.problemFlickerMs)
  expect(problems.map(({ kind, role, count, processes }) => [kind, role, count, processes.length])).toEqual(
    [0, 1, 2].map((at) => ['unhealthy', `push/role${at}`, 1_000, limits.problemProcessesMax]),
  )
  const revision = member.store.revision('system')
  await round(limits.problemRewriteMs)
  expect(member.store.revision('system')).toBe(revision)
})

test.each([
  [limits.problemsMax, 0],
  [limits.problemsMax + 1, 1],
])('of %i problems the list has the limit, and says %i times that it is incomplete', async (count, incomplete) => {
  const { write, round } = lead()
  for (let at = 0; at < count; at++) write('host', `h${at}`, { state: 'silent', sinceWallMs: 1 })
  await round()
  const kinds = (await round(limits.problemFlickerMs)).map(({ kind }) => kind)
  expect([kinds.length, kinds.filter((kind) => kind === 'unread').length]).toEqual([
    limits.problemsMax + incomplete,
    incomplete,
  ])
})

test('a process that fails in another way is never without a problem', async () => {
  const { enter, fail, write, round } = lead()
  enter('push', 'room', 'a')
  fail('push/room/a')
  await round()
  expect(await round(limits.problemNewLeaderMs)).toMatchObject([{ kind: 'unhealthy' }])
  write('life', 'push/room/a', { session: '1', state: 'starting', reason: 'bad value' })
  for (let ms = 0; ms <= limits.problemFlickerMs; ms += 500) expect(await round(500)).not.toEqual([])
  expect(await round(limits.problemResolvedMs)).toMatchObject([{ kind: 'start-failed' }])
})

test('a restore ends the problems of the snapshot, and its pause is one', async () => {
  const shop = makeShop()
  const storeEpoch = shop.member.status().identity.storeEpoch - 1
  lead(shop).write('problem', 'slow/push/room', {
    ...problemOf('slow', 'push/room', { role: 'push/room' }),
    storeEpoch,
  })
  const { write, round, platform } = lead(shop)
  expect(shownProblems(platform, [], 'default')).toEqual([])
  write('paused', 'restore', { author: 'keeper', reason: 'other programs run', wallMs: 7 })
  expect(await round()).toMatchObject([{ kind: 'restored', reason: 'other programs run', sinceMs: 7 }])
})

test.each([
  ['blocked', ''],
  ['crashing', 'killed for its memory limit of 210 MB, after 12.5 s, with 216 MB at most'],
])('the problem %s stays until a restarted or moved process has proved itself', async (kind, reason) => {
  const shop = makeShop()
  const { storeEpoch } = shop.member.status().identity
  const open = problemOf(kind, 'push/room', { reason, role: 'push/room', processes: ['push/room/room-0'], sinceMs: 1 })
  lead(shop).write('problem', `${kind}/push/room`, { ...open, storeEpoch })
  const { write, round } = lead(shop)
  write('run', 'push/room/room-0', { state: 'running', sinceWallMs: 1e12 + limits.problemNewLeaderMs, exits: [] })
  for (const ms of [0, 0, limits.problemNewLeaderMs]) await round(ms)
  expect(await round(limits.sessionTtlMs)).toMatchObject([{ kind }])
  await round(limits.problemRestartedMs)
  expect(await round(limits.problemResolvedMs)).toEqual([])
})

test('another kind of crash gets its own suspect, also if it begins after a calm second', async () => {
  const symptoms = []
  const { publish, round } = lead(makeShop(), symptoms, Date.now() + limits.problemRelapseMs)
  const crash = (cause) => ({ kind: 'crashing', subject: 'push/room', role: 'push/room', reason: '', facts: { cause } })
  const change = async (text) => (await publish({ '_keeper/roles/push/room.yaml': text })).revision
  const leak = await change('stop: 1s')
  symptoms.push(crash({ kind: 'memory-limit' }))
  await round()
  expect(await round(limits.problemFlickerMs)).toMatchObject([{ suspects: [{ revision: leak }] }])
  await round(limits.problemRewriteMs)
  const fatal = await change('stop: 2s')
  symptoms.pop()
  await round(1_000)
  symptoms.push(crash({ kind: 'exited', exitCode: 1 }))
  await round(1_000)
  expect(await round(limits.problemFlickerMs)).toMatchObject([
    { cause: { exitCode: 1 }, suspects: [{ revision: fatal }, { revision: leak }] },
  ])
})

test('a refused config also has the earlier changes as suspects that the process has never run', async () => {
  const symptoms = []
  const { publish, round } = lead(makeShop(), symptoms, Date.now() + limits.problemRelapseMs)
  const change = async (text) => (await publish({ 'push/room.yaml': text })).revision
  await change('max: 1')
  const runs = await change('max: 2')
  const bad = await change('max: -1')
  const wanted = await change('max: -1\nnote: harmless')
  const facts = { config: { wanted, runs, of: 1 } }
  symptoms.push({ kind: 'failed', subject: 'push/room', role: 'push/room', reason: '', facts })
  await round()
  expect(await round(limits.problemFlickerMs)).toMatchObject([{ suspects: [{ revision: wanted }, { revision: bad }] }])
})

test.each([
  ['quota', { alarms: ['quota'] }],
  ['disk-low', { alarms: ['disk-low', 'cluster-disk-low'] }],
  ['recovering', { condition: 'recovering' }],
  [
    'disagreement',
    { disagreements: ['labels', 'heartbeats'].map((message) => ({ code: 'E_SETTINGS_DIFFER', message })) },
  ],
  ['certificate', { certificates: ['the certificate n1.pem ends at 2030-01-01, in 3 days'] }],
  ['warning', { warnings: ['the controller "slots" of n1 keeps failing'] }],
])('a keeper finds a problem of kind %s in itself, and no other', (kind, state) => {
  const well = { condition: 'clean', alarms: [], disagreements: [], certificates: [], warnings: [], sources: [] }
  expect(problemsOfKeeper({ ...well, ...state })).toMatchObject([{ kind }])
})

test('a client sees only the problems, processes and suspects that it may read', () => {
  const rights = { ...allRights, may: (permission, name) => permission === 'read' && name.startsWith('push/') }
  const suspects = [{ name: 'pay/rates' }, { name: 'push/db', action: 'secret' }, { name: 'push/room' }]
  const shown = [
    problemOf('slow', 'push/room', { role: 'push/room', suspects, undo: 'r9' }),
    problemOf('slow', 'pay/api', { role: 'pay/api' }),
    problemOf('rejected', 'pay/rates', { role: 'push/room', config: {} }),
    problemOf('source-refused', 'dir:/etc/pay'),
    problemOf('keeper-silent', 'n2', { processes: ['pay/api/api-0', 'push/room/room-0'] }),
  ].flatMap((problem) => shownTo(rights, makeShop().member.store, problem))
  expect(shown).toMatchObject([
    { kind: 'slow', role: 'push/room', suspects: [{ name: 'push/room' }], undo: undefined },
    { kind: 'keeper-silent', processes: ['push/room/room-0'] },
  ])
})

test('a slow process that moves to another keeper stays a problem until that keeper has sampled it', async () => {
  const [process, rows] = ['push/room/a', []]
  const { write, round } = lead(makeShop(), [], undefined, rows)
  write('instance', process, { session: '1', identity: { labels: {} } })
  write('session', '1', { attachment: 1 })
  rows.push({ path: process, member: 1, connected: true, slow: { lagMs: 0, stallMs: 0, agoMs: 0 } })
  for (let sample = 0; sample < 3; sample++) await round(10_000)
  rows.length = 0
  write('session', '1', { attachment: 2 })
  await round(1_000)
  expect(await round(limits.problemResampledMs - 1)).toMatchObject([{ kind: 'slow' }])
  expect(await round(1)).toEqual([])
})

test.each([
  ['is new after a repair and a further change', true, 4],
  ['keeps its suspect without a repair', false, 2],
])('a problem that comes back %s', async (_case, isRepaired, step) => {
  const { platform, publish, enter, write, round } = lead()
  const wall = vi.spyOn(systemClock, 'wall').mockImplementation(platform.clock.wall)
  onTestFinished(() => wall.mockRestore())
  const [path, revisions] = ['push/room/a', []]
  const change = async (step) => {
    await round(1_000)
    revisions[step] = (await publish({ 'push/room.yaml': `step: ${step}\n` })).revision
    await round(1_000)
  }
  const fail = () => write('life', path, { session: '1', state: 'active', probeFault: 'down', sinceWallMs: 2e12 })
  const settle = async () => {
    await round(limits.problemNewLeaderMs)
    return await round(limits.problemFlickerMs)
  }
  enter('push', 'room', 'a')
  for (const step of [1, 2]) await change(step)
  fail()
  await settle()
  if (isRepaired) await change(3)
  write('life', path, { session: '1', state: 'active' })
  expect(await settle()).toEqual([])
  await change(4)
  fail()
  expect((await settle())[0].suspects[0].revision).toBe(revisions[step])
})
