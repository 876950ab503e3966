import { expect, test } from 'vitest'
import { compare, figuresOf } from './against.js'
import { openClient } from './clients/open.js'
import { Crew } from './load/crew.js'
import { quantileMs } from './load/histogram.js'
import { isUsageError, UsageError } from './report.js'
import { subjects } from './subjects/all.js'
import { Cluster } from './subjects/cluster.js'
import { withScratch } from './subjects/scratch.js'

test('only what was asked wrongly is told without its stack, whatever an error has for a code', () => {
  const asked = [new UsageError('x'), Object.assign(new Error('x'), { code: 'ERR_PARSE_ARGS_UNKNOWN_OPTION' })]
  const others = [new Error('x'), Object.assign(new Error('x'), { code: 14 }), 'thrown']
  expect(asked.map(isUsageError)).toEqual([true, true])
  expect(others.map(isUsageError)).toEqual([false, false, false])
})

test('two trees are compared pair by pair, in the figures that both have', () => {
  const report = (perSecond, more = []) =>
    new Map(figuresOf({ options: { loops: 8 }, measured: [...more, { kind: 'keeper', perSecond, failed: 0 }] }))
  const pairs = [
    { before: report(100), after: report(90, [{ kind: 'etcd', perSecond: 1 }]) },
    { before: report(50), after: report(60) },
  ]
  expect(compare(pairs)).toEqual([
    { what: 'measured keeper perSecond', before: 75, after: 75, ratios: [0.9, 1.2] },
    { what: 'measured keeper failed', before: 0, after: 0, ratios: [1, 1] },
  ])
})

test('a load counts what a keeper really holds, and a keeper’s CPU and memory are read', () =>
  withScratch(async (folder) => {
    const [[, make]] = subjects({ only: 'keeper', members: 1 }) as [ReturnType<typeof subjects>[number]]
    const cluster = await Cluster.start(await make(folder))
    const { endpoints } = cluster.blueprint
    const spec = { kind: 'keeper' as const, endpoints, loops: 2, keysPerLoop: 3, bytes: 16 }
    const crew = await Crew.start(['a', 'b'].map((name) => ({ ...spec, name })))
    try {
      const before = await cluster.cpuSeconds()
      await crew.run('put', 2)
      await crew.mark()
      await expect.poll(async () => (await crew.report()).done).toBeGreaterThan(200)
      await crew.rest()
      const { done, failed, latencies } = await crew.report()
      expect(failed).toBe(0)
      expect(latencies.reduce((sum, count) => sum + count, 0)).toBe(done)
      expect(quantileMs(latencies, 0.99)).toBeGreaterThanOrEqual(quantileMs(latencies, 0.5))
      expect(await cluster.cpuSeconds()).toBeGreaterThan(before)
      expect(await cluster.residentBytes()).toBeGreaterThan(2 ** 20)
      const reader = await openClient('keeper', endpoints, 'reader')
      await Promise.all(['a', 'b'].flatMap((name) => [0, 1].map((loop) => reader.get(`${name}-${loop}-2`))))
      await expect(reader.get('a-2-0')).rejects.toThrow('no key')
      await reader.close()
    } finally {
      await crew.end()
      await cluster.stop()
    }
  }))
