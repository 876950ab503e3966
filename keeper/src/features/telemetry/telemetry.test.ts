import { expect, test } from 'vitest'
import { systemClock } from '../../base/clock.js'
import { silentLogger } from '../../base/logger.js'
import { Controllers } from '../../runtime/controller.js'
import { makeShop } from '../config/testing/shop.js'
import { eventsAfter } from '../timeline/timeline.js'
import { readReadings, shownMetrics } from './readings.js'
import { mergeRevisions, RevisionSums } from './revisions.js'
import { InstanceSeries } from './series.js'
import { SlowNotes } from './slow.js'

const sample = (cpu, metrics = {}) => ({ cpu, rssBytes: cpu * 1_000, lagUs: cpu * 2, stallUs: cpu * 3, metrics })

test('an hour of a process is kept: five minutes as it came, the rest by minutes', () => {
  const series = new InstanceSeries()
  for (let at = 0; at <= 360; at++) series.add(sample(at), at * 10_000)
  const all = series.all()
  expect(all.slice(-31).map(({ cpu }) => cpu)).toEqual(Array.from({ length: 31 }, (_, at) => 330 + at))
  const minutes = all.slice(0, -31)
  expect(minutes).toHaveLength(55)
  expect(minutes[0]).toMatchObject({ cpu: 3, stallUs: 15, rssBytes: 5_000, at: 25_000 })
  expect(minutes.at(-1)).toMatchObject({ cpu: 327 })
  for (let at = 361; at <= 720; at++) series.add(sample(at), at * 10_000)
  expect(series.all().map(({ cpu }) => cpu)).toEqual(all.map(({ cpu }) => cpu + 360))
})

test('sums of a revision are those of all members, with the p99 of their buckets', () => {
  const [one, other] = [new RevisionSums(), new RevisionSums()]
  const buckets = (low, high) => ({
    seconds: {
      buckets: [
        [0.1, low],
        [1, high],
        [null, 0],
      ],
    },
  })
  one.add('push/room', '12', 'push/room/room-1', sample(100, { open: { value: 4 }, ...buckets(99, 0) }))
  other.add('push/room', '12', 'push/room/room-2', sample(300, { open: { value: 8 }, ...buckets(0, 2) }))
  const [[, merged]] = mergeRevisions([one.of('push/room'), JSON.parse(JSON.stringify(other.of('push/room')))])
  expect(merged).toMatchObject({
    samples: 2,
    cpu: 400,
    stallUs: 900,
    processes: ['push/room/room-1', 'push/room/room-2'],
  })
  expect(shownMetrics(merged.metrics)).toEqual({ open: 6, seconds: 1 })
})

test('typed metrics are read like those in JSON', () => {
  const buckets = [
    { upperBound: 0.5, count: 2 },
    { upperBound: Infinity, count: 1 },
    { upperBound: Number.NaN, count: 1 },
  ]
  const readings = [
    { name: 'open', value: 0 },
    { name: 'calls', rate: 2.5 },
    { name: 'seconds', histogram: { buckets } },
    { name: 'broken', value: Number.NaN },
    { name: 'constructor', value: 1 },
  ]
  expect(readReadings({ readings, metrics: Buffer.alloc(0) })).toEqual({
    open: { value: 0 },
    calls: { rate: 2.5 },
    seconds: {
      buckets: [
        [0.5, 2],
        [null, 1],
      ],
    },
  })
})

test('the timeline tells processes that become slow together, and none twice', async () => {
  const { member } = makeShop()
  const notes = new SlowNotes(systemClock)
  const stop = new Controllers({ member, clock: systemClock, logger: silentLogger }).run(notes.controller)
  const told = () =>
    eventsAfter(member.store, 'default', 0).flatMap(({ record }) =>
      record.entries.map(({ kind, text }) => [kind, text]),
    )
  const note = (instance, lagMs, stallMs = lagMs) =>
    notes.note({ namespace: 'default', role: 'push/room', instance, lagUs: lagMs * 1_000, stallUs: stallMs * 1_000 })
  note('room-1', 250)
  note('room-2', 200)
  note('room-3', 900)
  note('room-1', 300)
  const line = ['slow', 'room-1, room-3 of push/room slow: the event loop is up to 900 ms late']
  await expect.poll(told).toEqual([line])
  note('room-3', 900)
  note('room-4', 17, 2_000)
  note('room-5', 17, 1_000)
  await expect.poll(told).toHaveLength(2)
  expect(told()[1]).toEqual(['slow', 'room-4 of push/room slow: the event loop stalls for up to 2000 ms'])
  await stop()
})

test('of what a process sends only sound metrics are taken', () => {
  const buckets = [
    { upperBound: 1, count: -1 },
    { upperBound: Number.NaN, count: 1 },
    { upperBound: 2, count: 3 },
    { upperBound: Infinity, count: 4 },
  ]
  const readings = [
    { name: '__proto__', value: 1 },
    { name: 'constructor', value: 1 },
    { name: 'a', value: Number.NaN },
    { name: 'b', rate: -1 },
    { name: 'c', histogram: { buckets } },
  ]
  expect(readReadings({ readings })).toEqual({
    b: { rate: 0 },
    c: {
      buckets: [
        [2, 3],
        [null, 4],
      ],
    },
  })
})
