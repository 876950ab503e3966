import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { Readings } from './readings.js'

/** When five pages make the keeper read, in ten minutes. */
async function timesOfReadings(rows, revisionAt) {
  let now = 0
  const times = []
  const readings = new Readings({
    clock: { monotonic: () => now, setTimer() {} },
    revision: () => revisionAt(now),
    rowsOf: () => rows,
  })
  const read = async () => times.push(now)
  for (; now < 600_000; now += limits.consolePollMs)
    await Promise.all([1, 2, 3, 4, 5].map(() => readings.get('all', read)))
  return times
}

test('a change is read at once, and again soon for its acks', async () => {
  const times = await timesOfReadings(10, (now) => (now < 4_000 ? 1 : 2))
  expect(times.slice(0, 7)).toEqual([0, 3_000, 4_000, 4_200, 4_400, 4_800, 5_600])
})

test('a large cluster that was quiet is read at once after a change', async () => {
  expect(await timesOfReadings(9_000, (now) => (now < 100_000 ? 1 : 2))).toContain(100_000)
})

test.each([9_000, 90_000])('a cluster of %i rows that changes all the time stays within the budget', async (rows) => {
  const rowsPerSecond = ((await timesOfReadings(rows, (now) => now)).length * rows) / 600
  expect(rowsPerSecond).toBeGreaterThan(limits.consoleRowsPerSecond * 0.9)
  expect(rowsPerSecond).toBeLessThan(limits.consoleRowsPerSecond * 1.15)
})

test('a key too many is refused until the unused ones are dropped', async () => {
  let now = 0
  const timers = []
  const readings = new Readings({
    clock: { monotonic: () => now, setTimer: (_, fire) => timers.push(fire) },
    revision: () => 1,
    rowsOf: () => 0,
  })
  for (let key = 0; key < limits.consoleReadingsMax; key++) await readings.get(String(key), async () => key)
  expect(() => readings.get('more', async () => 'read')).toThrow('are open already')
  now = limits.consoleUnusedMs
  for (const fire of timers.splice(0)) fire()
  expect(await readings.get('more', async () => 'read')).toBe('read')
})
