import { expect, test } from 'vitest'
import { Sampler } from './sampler.js'

test('a stall before a new connection is sent, and one before the first is not', async () => {
  let [nowMs, stallMs] = [0, 9_000]
  const sent = []
  const sampler = new Sampler({
    runtime: { monotonicMs: () => nowMs, unit: () => 0 },
    metrics: { read: async () => ({}) },
    takeUsage: () => ({ cores: 0, rssBytes: 0, lagMs: 1, stallMs }),
    send: ({ telemetry }) => sent.push(telemetry.list[0].stallUs),
  })
  const sample = (ms) => {
    stallMs = ms
    nowMs += 10_000
    sampler.beat()
  }
  sampler.start()
  sample(2)
  stallMs = 5_000
  sampler.start()
  sample(3)
  sample(4)
  sample(1e9)
  await expect.poll(() => sent).toEqual([2_000, 5_000_000, 4_000, 2 ** 32 - 1])
})
