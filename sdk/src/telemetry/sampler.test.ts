import { clientFrame } from '@keeper/proto/wire'
import { expect, test } from 'vitest'
import { Sampler } from './sampler.js'

test('a stall before a new connection is sent, and one before the first is not', async () => {
  let [nowMs, stallMs] = [0, 9_000]
  const sent = []
  const sampler = new Sampler({
    runtime: { monotonicMs: () => nowMs, unit: () => 0 },
    metrics: { read: async () => ({}) },
    totals: async () => ({}),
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

test('a gauge of NaN is NaN in a sample', async () => {
  const sample = await new Promise((resolve) => {
    const sampler = new Sampler({
      runtime: { monotonicMs: () => 0, unit: () => 0 },
      metrics: { read: async () => ({ nan: { value: Number.NaN }, open: { value: 7 } }) },
      totals: async () => ({}),
      takeUsage: () => ({ cores: 0, rssBytes: 0, lagMs: 1 }),
      send: (frame) => resolve(clientFrame.decode(clientFrame.encode(frame)).telemetry.list[0]),
    })
    sampler.start()
    sampler.beat()
  })
  expect(sample.readings.map(({ value }) => value)).toEqual([Number.NaN, 7])
})
