import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { allRights } from '../../session/rights.js'
import { ManualClock } from '../../session/testing/manual-clock.js'
import { makeShop } from '../config/testing/shop.js'
import { LastHour } from './last-hour.js'
import { mergeHour } from './merged-hour.js'
import { RevisionSums } from './revisions.js'
import { Samples } from './samples.js'

const path = 'push/room/room-0'
const config = (name, revision) => ({ name, revision, wantedRevision: revision, state: 'applied', reason: '' })

function scene() {
  const clock = new ManualClock()
  return {
    clock,
    /** Its monotonic clock begins at 0, as that of a keeper. */
    keeper(memberName) {
      const began = clock.monotonic()
      const own = { wall: () => clock.wall(), monotonic: () => clock.monotonic() - began }
      return new LastHour({ clock: own, memberName })
    },
    session: (incarnation, configs = [], instance = 'room-0') => ({
      namespace: 'default',
      identity: { cluster: 'push', role: 'room', instance, incarnation },
      openedWallMs: clock.wall(),
      path: `push/room/${instance}`,
      ledger: configs,
    }),
    /** A session with a sample for each size. */
    run(hour, session, sizes, metrics = {}) {
      hour.opened(session)
      for (const rssBytes of sizes) {
        clock.advance(9_000)
        hour.add(path, { cpu: 1, rssBytes, lagUs: 0, stallUs: 0, metrics })
        clock.advance(1_000)
      }
      hour.ended(session)
    },
    merged: (hours, more) =>
      mergeHour({
        parts: JSON.parse(JSON.stringify(hours.map((one) => one.of(path)))),
        nowMs: clock.wall(),
        ...more,
      }),
  }
}

function newFile() {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-hour-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return join(folder, 'samples.jsonl')
}

const sizesOf = ({ points }) => points.map(({ rssBytes, first }) => `${first ? '| ' : ''}${rssBytes}`).join(' ')

test('a name keeps its samples across a move and a restart for an hour, and only the restart is marked', () => {
  const { clock, keeper, session, run, merged } = scene()
  const [n1, n2, first] = [keeper('n1'), keeper('n2'), session('a', [config('push/room', 4)])]
  run(n1, first, [1, 2], { open: { value: 7 } })
  run(n2, first, [3])
  run(n1, session('b', [config('push/room', 5)]), [4])
  const hour = merged([n1, n2])
  expect([sizesOf(hour), hour.startsMs.length, hour.configs]).toEqual(['1 2 3 | 4', 2, [config('push/room', 5)]])
  expect(hour.points.map(({ metric, noMetric }) => (noMetric ? '-' : metric))).toEqual([7, 7, '-', '-'])
  clock.advance(limits.seriesMs + 1)
  for (const one of [n1, n2]) one.expire()
  expect(merged([n1, n2])).toMatchObject({ points: [], configs: [], configsMs: 0 })
})

test('a metric that rests keeps its history; one that the next process lacks gives way', () => {
  const { keeper, session, run, merged } = scene()
  const [n1, first] = [keeper('n1'), session('a')]
  const [errors, samples] = [{ errors: { value: 0 } }, Array(limits.seriesMetricMissesMax + 2).fill(1)]
  run(n1, first, [1], { users: { value: 42 }, ...errors })
  run(n1, first, samples, errors)
  expect(merged([n1])).toMatchObject({ metric: 'users', points: { 0: { metric: 42 } } })
  run(n1, session('b'), samples, errors)
  expect(merged([n1]).metric).toBe('errors')
})

test('a minute keeps the memory before a kill apart from that of the next process', () => {
  const { keeper, session, run, merged } = scene()
  const n1 = keeper('n1')
  run(n1, session('a'), [100, 200, 900])
  run(n1, session('b'), Array(60).fill(50))
  expect(sizesOf(merged([n1]))).toMatch(/^900 \| 50 50/)
})

test('processes that die before a sample leave their configs, as far as the client may read them', async () => {
  const { clock, keeper, session, run } = scene()
  const n1 = keeper('n1')
  run(n1, session('a', [config('push/room', 4), config('pay/rates', 2)]), [])
  run(n1, session('b'), [])
  const samples = new Samples({ member: makeShop().member, clock }, {}, new RevisionSums(), n1)
  const rights = { ...allRights, may: (_, name) => name.startsWith('push/') }
  expect((await samples.series(path, rights)).configs).toEqual([config('push/room', 4)])
})

test('the log gives the configs that no keeper has', () => {
  const { clock, merged } = scene()
  const final = { endedWallMs: clock.wall(), applied: { 'push/room': { revision: 4, state: 'applied' } } }
  expect(merged([], { final })).toMatchObject({
    configs: [{ name: 'push/room', revision: 4 }],
  })
})

test.each([
  ['a stop', true, (text) => text, '1 2 | 3', []],
  ['a crash', false, (text) => text, '1 2 | 3', [10_000]],
  ['a cut line', true, (text) => text.slice(0, -20), '3', [limits.seriesMs]],
  ['a lost line', true, (text) => text.split('\n')[0], '3', [limits.seriesMs]],
])(
  'after %s a keeper has what its file holds, and reports the rest as lost',
  async (_, isFinal, harm, sizes, lostMs) => {
    const { keeper, session, run, merged } = scene()
    const [before, file] = [keeper('n1'), newFile()]
    run(before, session('a'), [1, 2])
    await before.save(file, isFinal)
    writeFileSync(file, harm(readFileSync(file, 'utf8')))
    const after = keeper('n1')
    run(after, session('b'), [3])
    await after.load(file)
    const hour = merged([after])
    expect([sizesOf(hour), hour.losses.map(({ fromMs, untilMs }) => untilMs - fromMs)]).toEqual([sizes, lostMs])
  },
)

test('the crash of a keeper is no loss for a process that was at another one', () => {
  const { clock, keeper, session, run, merged } = scene()
  const [n1, n2] = [keeper('n1'), keeper('n2')]
  n2.lost('crash', { fromMs: clock.wall() + 15_000, untilMs: clock.wall() + 25_000 })
  run(n1, session('a'), [1, 2, 3])
  expect([merged([n1, n2]).losses.length, merged([n2]).losses.length]).toEqual([0, 1])
})

test('a churn of names evicts the oldest ended ones, says so, and spares live ones', () => {
  const { keeper, session, run, merged } = scene()
  const n1 = keeper('n1')
  const configs = Array(100).fill({ ...config('push/room', 1), reason: 'x'.repeat(500) })
  n1.opened(session('a', configs, 'live'))
  const count = Math.ceil(limits.endedSeriesBytesMax / 60_000)
  for (let at = 0; at <= count; at++) run(n1, session('a', configs, `room-${at}`), [])
  expect(merged([n1])).toMatchObject({ configs: [], losses: [{ cause: 'limit' }] })
  expect(['live', `room-${count}`].map((name) => n1.of(`push/room/${name}`).kept.configs.length)).toEqual([100, 100])
})
