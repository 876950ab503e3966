import { expect, test } from 'vitest'
import { limits } from '../limits.js'
import { EventLoop } from './event-loop.js'

/** A loop that has come to rest, on a clock that the test moves. */
function watched() {
  const time = { now: 0, idleTime: 0, wakes: 0 }
  let timer
  const loop = new EventLoop({
    now: () => time.now,
    idleMs: () => time.idleTime,
    setTimer(ms, run) {
      timer = { at: time.now + ms, run }
      return () => {}
    },
  }).watch()
  function rest(ms) {
    time.wakes = 0
    for (const end = time.now + ms; time.now < end; time.now++, time.idleTime++) {
      if (time.now < timer.at) continue
      time.wakes++
      timer.run()
    }
    return time.wakes
  }
  rest(2 * limits.sampleEveryMs + 20)
  loop.take()
  /** The process does not run, while its loop waits for events. */
  function freeze(ms) {
    time.now += ms
    time.idleTime += ms
  }
  return { loop, time, rest, freeze }
}

test('a process at rest wakes four times a second, and reports no delay', () => {
  const { loop, rest } = watched()
  expect(rest(5_000)).toBe(20)
  expect(loop.take().stallMs).toBeLessThan(1)
})

test.each([120, 300, 2_000])('a stall of %i ms at rest is seen, and the loop is then watched closely', (ms) => {
  const { loop, time, rest } = watched()
  time.now += ms
  rest(1_000)
  expect(loop.take().stallMs).toBe(ms - 50)
  expect(rest(1_000)).toBe(20)
  rest(limits.sampleEveryMs)
  expect(rest(1_000)).toBe(4)
})

test.each([0, 80, 160, 229])('a freeze %i ms into a rest is seen, and the next within a minute in full', (ms) => {
  const { loop, rest, freeze } = watched()
  rest(ms)
  freeze(310)
  rest(1_000)
  expect(loop.take().stallMs).toBeGreaterThanOrEqual(60)
  rest(58_000)
  freeze(1_060)
  rest(1_000)
  expect(loop.take().stallMs).toBeGreaterThan(1_000)
  rest(60_000)
  expect(rest(1_000)).toBe(4)
})
