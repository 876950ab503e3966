import { describe, expect, test } from 'vitest'
import { ScriptedKeeper } from '../testing/scripted-keeper.js'

const three = ['a:1', 'b:1', 'c:1']
const STEP_MS = 10

/**
 * A process with a lock, and keepers that answer each heartbeat after `lateMs`. As real ones, they confirm with an answer
 * the renewals of the heartbeats before it.
 */
async function holder(ttlMs: number, lateMs: number, isUpdated: boolean) {
  const keeper = new ScriptedKeeper({ endpoints: three })
  const times = { ttlMs, heartbeatIntervalMs: Math.min(5_000, ttlMs / 3), silenceMs: 600, reconnectDelayMs: 50 }
  await keeper.welcomed(times)
  if (isUpdated) await keeper.config('push/room', 1, 1)
  const hung = new Set<string>()
  let revision = 1
  let sinceUpdateMs = 0
  const waiting: { attempt: object; sequence: number; atMs: number }[] = []
  const seen = new Map<object, number>()

  async function pass(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += STEP_MS) {
      await keeper.runtime.advance(STEP_MS)
      const { now, runtime } = keeper
      if (hung.has(now.endpoint)) continue
      if (now.frames.length === 1 && !seen.has(now)) {
        seen.set(now, 0)
        if (keeper.attempts.length > 1) await keeper.welcome({ ...times, resumed: true })
      }
      for (const { sequence } of now.frames.slice(seen.get(now)).flatMap(({ heartbeat }) => heartbeat ?? []))
        waiting.push({ attempt: now, sequence: Number(sequence), atMs: runtime.monotonicMs() + lateMs })
      seen.set(now, now.frames.length)
      while (waiting[0] && waiting[0].atMs <= runtime.monotonicMs()) {
        const { attempt, sequence } = waiting.shift() as (typeof waiting)[number]
        const isFirst = Number(now.frames.find(({ heartbeat }) => heartbeat)?.heartbeat.sequence) === sequence
        if (attempt === now) await keeper.send({ heartbeat: { sequence, confirmed: isFirst ? 0 : sequence - 1 } })
      }
      sinceUpdateMs += STEP_MS
      if (!isUpdated || sinceUpdateMs < 700) continue
      sinceUpdateMs = 0
      await keeper.push(++revision, { 'push/room': revision })
    }
  }

  // Long after the session began, so that its first confirmation is of no use.
  await pass(2 * ttlMs + 10)
  const asked = keeper.keeper.lock('floor')
  await keeper.runtime.settle()
  const [call] = keeper.sent('calls').flatMap(({ calls }) => calls)
  await keeper.send({ results: { results: [{ id: call?.id ?? 0, value: Buffer.from('{"epoch":1}') }] } })
  return { keeper, hung, lock: await asked, pass }
}

describe.each([3_000, 15_000])('a process with a lock and a TTL of %i ms', (ttlMs) => {
  test.each([
    ['at rest', 5, false],
    ['with updates all the time', 5, true],
    ['whose keeper takes a tenth of the TTL to answer', ttlMs / 10, false],
    ['whose keeper is as slow and sends updates', ttlMs / 10, true],
  ])('keeps it %s', async (_, lateMs, isUpdated) => {
    const { keeper, lock, pass } = await holder(ttlMs, lateMs, isUpdated)
    await pass(8 * ttlMs)
    expect([lock.signal.aborted, keeper.attempts.length]).toEqual([false, 1])
  })

  test('keeps it when its keeper hangs, and another one takes over', async () => {
    const { keeper, hung, lock, pass } = await holder(ttlMs, 5, false)
    for (let moves = 0; moves < 3; moves++) {
      await pass(5 * ttlMs + moves * 130)
      hung.clear()
      hung.add(keeper.now.endpoint)
    }
    await pass(3 * ttlMs)
    expect([lock.signal.aborted, keeper.attempts.length]).toEqual([false, 4])
  })

  test('gives it up before the TTL ends when every keeper hangs', async () => {
    const { hung, lock, pass } = await holder(ttlMs, 5, false)
    await pass(ttlMs)
    for (const endpoint of three) hung.add(endpoint)
    await pass(0.9 * ttlMs)
    expect(lock.signal.aborted).toBe(true)
  })
})
