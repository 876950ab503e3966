import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { expect, test } from 'vitest'
import { limits } from '../limits.js'
import { PauseJudge } from './heap.js'

function spin(ms) {
  const before = process.threadCpuUsage()
  for (let used = 0; used < ms * 1_000; used = process.threadCpuUsage(before).user);
}

const longMs = 3 * limits.profilePauseMsMax

test('a long pause raises the estimate of the next one', async () => {
  const judge = new PauseJudge()
  await judge.measuring(async () => spin(longMs))
  expect(judge.expectedMs()).toBeGreaterThan(1.5 * new PauseJudge().expectedMs())
})

test('the work of another thread does not', async () => {
  const judge = new PauseJudge()
  await judge.measuring(() => once(new Worker(`(${spin})(${longMs})`, { eval: true }), 'exit'))
  expect(judge.expectedMs()).toBeCloseTo(new PauseJudge().expectedMs(), -1)
})
