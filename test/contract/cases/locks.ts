import { expect } from 'vitest'
import { type Case, codeOf } from '../contract.js'

export const lockCases: readonly Case[] = [
  {
    name: 'a lock goes to a waiting process when it is released or its holder leaves, with a greater epoch',
    async run({ join }) {
      const [a, b] = [await join('job', 'a'), await join('job', 'b')]
      const first = await a.lock('compact')
      const waiting = b.lock('compact')
      expect(await Promise.race([waiting, b.lock('other').then(() => 'waits')])).toBe('waits')
      await first.release()
      const second = await waiting
      await b.leave()
      const third = await a.lock('compact')
      expect([first.epoch < second.epoch, second.epoch < third.epoch]).toEqual([true, true])
      expect([first, second, third].map(({ signal }) => signal.aborted)).toEqual([true, true, false])
    },
  },
  {
    name: 'a process that gave up its wait for a lock does not get it',
    async run({ join }) {
      const [a, b] = [await join('job', 'a'), await join('job', 'b')]
      const held = await a.lock('compact')
      await expect(b.lock('compact', { signal: AbortSignal.timeout(50) })).rejects.toThrow('timeout')
      await held.release()
      expect((await a.lock('compact')).epoch).toBeGreaterThan(held.epoch)
    },
  },
  {
    name: 'a lock outlives a short break of the connection',
    async run({ join, disconnect, reconnect }) {
      const [a, b] = [await join('job', 'a'), await join('job', 'b')]
      const held = await a.lock('compact')
      await disconnect(a)
      await reconnect(a)
      await expect(b.lock('compact', { signal: AbortSignal.timeout(100) })).rejects.toThrow('timeout')
      expect(held.signal.aborted).toBe(false)
    },
  },
  {
    name: 'a holder that is cut off has lost its lock before another gets it',
    isTimed: true,
    async run({ join, disconnect, shortTtlMs }) {
      const a = await join('job', 'a', { ttlMs: shortTtlMs })
      const held = await a.lock('compact')
      await disconnect(a)
      await (await join('job', 'b')).lock('compact')
      expect(held.signal.reason).toMatchObject({ code: 'E_LOCK_LOST' })
    },
  },
  {
    name: 'the lock of a holder that namesakes replaced waits for the TTL',
    isTimed: true,
    async run({ join, disconnect, shortTtlMs }) {
      const old = await join('job', 'a', { ttlMs: shortTtlMs })
      const held = await old.lock('compact')
      await disconnect(old)
      await join('job', 'a')
      await (await join('job', 'a')).lock('compact')
      expect(held.signal.aborted).toBe(true)
    },
  },
  {
    name: 'the name of a lock has at most 512 bytes and no control character',
    async run({ join }) {
      const keeper = await join('job', 'a')
      const codes = ['x'.repeat(512), 'x'.repeat(513), 'a\nb'].map((name) => codeOf(keeper.lock(name)))
      expect(await Promise.all(codes)).toEqual(['ok', 'E_BAD_NAME', 'E_BAD_NAME'])
    },
  },
]
