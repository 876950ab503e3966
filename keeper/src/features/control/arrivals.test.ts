import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { Arrivals, isArriving } from './arrivals.js'

const reportOf = (state, more) => ({
  state: `LIFE_STATE_${state}`,
  needsSlot: false,
  reason: '',
  probeFault: '',
  ...more,
})
const processIn = (state) => ({ life: { report: reportOf(state) } })

test.each(['JOINED', 'ACTIVE'])('a process that is %s alone is due at once, also right after another', (state) => {
  const arrivals = new Arrivals()
  for (const one of [processIn(state), processIn(state)]) {
    expect(arrivals.add(one, 0)).toBe(true)
    expect(arrivals.take(0)).toEqual({ due: [one], nextAt: Number.POSITIVE_INFINITY })
  }
})

test('a crowd is written in few batches, and no active process waits longer than the limit', () => {
  const arrivals = new Arrivals()
  const waits = []
  let batches = 0
  for (let now = 0; waits.length < 2_000; now += 5) {
    for (let at = 0; at < 5 && now < 2_000; at++) arrivals.add({ ...processIn('ACTIVE'), now }, now)
    const { due } = arrivals.take(now)
    if (due.length > 0) batches++
    waits.push(...due.map((one) => now - one.now))
  }
  expect(batches).toBeLessThan(12)
  expect(Math.max(...waits)).toBeLessThanOrEqual(limits.arrivalBatchMsMax)
})

test('a crowd that stays joined is written too', () => {
  const arrivals = new Arrivals()
  for (let at = 0; at < 100; at++) arrivals.add(processIn('JOINED'), 0)
  expect(arrivals.take(0).due).toEqual([])
  expect(arrivals.take(limits.arrivalBatchMsMax * limits.joinedPauses).due).toHaveLength(100)
})

test.each([
  ['STARTING', reportOf('ACTIVE'), true],
  ['ACTIVE', reportOf('DRAINING'), false],
  ['ACTIVE', reportOf('STANDBY'), false],
  ['STARTING', reportOf('STANDBY', { reason: 'its start failed' }), false],
  ['JOINED', reportOf('STANDBY', { needsSlot: true }), false],
])('after %s the report %j may wait: %s', (before, report, mayWait) => {
  expect(isArriving(reportOf(before), report)).toBe(mayWait)
})
