import { expect, test } from 'vitest'
import { VirtualRuntime } from '../testing/virtual-runtime.js'
import { Heartbeat } from './heartbeat.js'

test('heartbeats of processes that began at different times arrive in groups, each at its pace', async () => {
  const runtime = new VirtualRuntime()
  const sent = Array.from({ length: 100 }, (_, at) => {
    const times: number[] = []
    new Heartbeat({
      runtime,
      send: () => times.push(runtime.wallMs()),
      onSilent: () => {},
      nextHeartbeatMs: (intervalMs) => intervalMs,
      timeoutMs: () => 60_000,
    }).start(5_000, at * 49)
    return times
  })
  await runtime.advance(16_000)
  expect(new Set(sent.map(([, second = 0]) => second % 5_000)).size).toBe(20)
  for (const [first = 0, second = 0, third = 0] of sent) {
    expect(Math.abs(second - first - 5_000)).toBeLessThanOrEqual(125)
    expect(third - second).toBe(5_000)
  }
})
