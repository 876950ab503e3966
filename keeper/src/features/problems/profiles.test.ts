import { setImmediate as turn } from 'node:timers/promises'
import { expect, test, vi } from 'vitest'
import { limits } from '../../base/limits.js'
import { problemOf } from '../../model/problems/list.js'
import { encodeRecord, recordKey } from '../../model/records.js'
import { ManualClock } from '../../session/testing/manual-clock.js'
import { makeShop, put } from '../config/testing/shop.js'
import { ProblemCaptures } from '../telemetry/problem-captures.js'
import { ProblemProfiles } from './profiles.js'

/** One member. The test ends each capture. */
function scene(stallIntervalMs = 0) {
  const { member, log, publish } = makeShop()
  vi.spyOn(member.store, 'clusterVersion').mockReturnValue(12)
  const [clock, captures, kept] = [new ManualClock(), [], []]
  const write = (kind, path, record) =>
    put(log, recordKey('default', kind, path), encodeRecord(kind, { v: 1, ...record }))
  const takeHere = (request) =>
    new Promise((resolve) => {
      const one = { id: `p${captures.length}`, instance: request.instance, ...request.background }
      captures.push({ ...request, fail: (error) => resolve({ error }), end: () => kept.push(one) && resolve(one) })
    })
  const profiler = new ProblemCaptures({
    member,
    clock,
    profiles: { takeHere, list: async () => ({ profiles: [], unreachableMembers: ['n2'] }) },
    kept: { list: async () => kept },
    background: { pauses: new Map() },
    samples: { stallIntervalMs: () => stallIntervalMs },
  })
  return {
    captures,
    write,
    publish,
    problem(kind, role = 'push/room') {
      const processes = [`${role}/a`, `${role}/b`]
      for (const path of processes) write('instance', path, { session: path, identity: { labels: {} } })
      return problemOf(kind, role, { role, processes, suspects: [{ revision: 7 }] })
    },
    /** Gives the round of a new leader. */
    lead(...records) {
      const scope = { signal: new AbortController().signal, wake() {} }
      const profiles = new ProblemProfiles({ store: member.store, clock, profiler, scope })
      return async (afterMs = limits.problemLookMs) => {
        await turn()
        clock.advance(afterMs)
        profiles.advance(records)
        await turn()
        return profiles.of(records[0])
      }
    },
  }
}

test('a new leader takes over the running capture, which is long enough for the next stall', async () => {
  const { captures, problem, lead } = scene(30_000)
  await lead(problem('slow'))()
  const round = lead(problem('slow'))
  expect(await round()).toMatchObject({ state: 'pending' })
  captures[0].end()
  const reason = 'no profile from before the suspect is kept; n2 did not answer'
  expect(await round()).toMatchObject({ state: 'taken', id: 'p0', beforeRevision: 0, reason })
  await round(limits.seriesMs)
  expect(captures).toMatchObject([{ instance: 'push/room/a', seconds: 36 }])
})

test('a capture that fails gives its reason, and the next process is tried', async () => {
  const { captures, problem, lead } = scene()
  const round = lead(problem('errors'))
  await round()
  captures[0].fail('this process forbids profiles')
  expect(await round()).toMatchObject({ reason: 'a: this process forbids profiles' })
  captures[1].end()
  expect(await round()).toMatchObject({ state: 'taken', instance: 'push/room/b' })
})

test('a role file and the switch each forbid the profile, and the problem says which', async () => {
  const { captures, problem, lead, write, publish } = scene()
  await publish({ '_keeper/roles/push/room.yaml': 'profile: "off"\n' })
  write('profiling', 'off/pay/', { author: 'ops', reason: 'load test' })
  expect([await lead(problem('slow'))(), await lead(problem('slow', 'pay/api'))(), captures]).toMatchObject([
    { state: 'none', reason: expect.stringContaining('profile: off') },
    { state: 'none', reason: expect.stringContaining('load test') },
    [],
  ])
})

test('many problems are profiled three at a time, and a role rests between two', async () => {
  const { captures, problem, lead } = scene()
  const round = lead(
    problem('errors', 'push/a'),
    problem('lost', 'push/e'),
    ...[...'abcd'].map((role) => problem('slow', `push/${role}`)),
  )
  const roles = () => captures.map(({ instance }) => instance.split('/')[1]).join('')
  await round()
  expect(roles()).toBe('abc')
  for (const { end } of captures) end()
  await round()
  expect(roles()).toBe('abcd')
  await round(limits.problemProfileRestMs)
  expect(roles()).toBe('abcda')
})
