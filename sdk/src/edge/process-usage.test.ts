import { setTimeout as sleep } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { processUsage } from './process-usage.js'

const block = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)

test('a stall is measured, also one between two samples that no timer has seen', async () => {
  const usage = processUsage()
  onTestFinished(usage.close)
  usage.take()
  block(200)
  expect(usage.take().stallMs).toBeGreaterThan(140)
  expect(usage.take().stallMs).toBeLessThan(140)
  block(200)
  await sleep(1)
  expect(usage.take().stallMs).toBeGreaterThan(140)
})

test('two sessions of a process see the same stall, and one measures on when the other has closed', () => {
  const [first, second] = [processUsage(), processUsage()]
  onTestFinished(second.close)
  block(200)
  expect(first.take().stallMs).toBeGreaterThan(140)
  first.close()
  expect(second.take().stallMs).toBeGreaterThan(140)
  expect(second.take().stallMs).toBeLessThan(140)
})
