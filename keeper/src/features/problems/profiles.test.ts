import { setImmediate as turn } from 'node:timers/promises'
import { expect, test, vi } from 'vitest'
import { limits } from '../../base/limits.js'
import { problemOf } from '../../model/problems/list.js'
import { encodeRecord, recordKey } from '../../model/records.js'
import { expectFaults } from '../../model/status/row-faults.js'
import { ManualClock } from '../../session/testing/manual-clock.js'
import { makeShop, put } from '../config/testing/shop.js'
import { ProblemCaptures } from '../telemetry/problem-captures.js'
import { UnaskedProfiles } from '../telemetry/unasked.js'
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
    memberName: 'n1',
    clock,
    unasked: new UnaskedProfiles({ member, memberName: 'n1', sessions: { at() {} }, profiles: { takeHere } }),
    archive: { list: async () => ({ profiles: [], unreachableMembers: ['n2'] }) },
    kept: { list: async () => kept },
    samples: { stallIntervalMs: () => stallIntervalMs },
  })
  return {
    captures,
    kept,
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
      return async (afterMs = limits.problemCheckMs, silent = []) => {
        await turn()
        clock.advance(afterMs)
        profiles.advance(records, silent)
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
  // The silent n2 may have the profiles from before.
  expect(await round()).toMatchObject({ state: 'taken', id: 'p0', beforeRevision: 7 })
  await round(limits.seriesMs)
  expect(captures).toMatchObject([{ instance: 'push/room/a', seconds: 36 }])
})

test('a problem that closes and comes back during its capture gets that profile', async () => {
  const { captures, problem, lead } = scene(17_000)
  const record = { ...problem('slow'), sinceMs: 1_000 }
  const round = lead(record)
  record.profile = await round()
  record.endedMs = 11_000
  await round()
  Object.assign(record, { sinceMs: 21_000, endedMs: undefined })
  await round()
  captures[0].end()
  const taken = { state: 'taken', id: 'p0' }
  expect([await round(), await lead(record)()]).toMatchObject([taken, taken])
  expect(captures).toHaveLength(1)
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

test('a profile at a silent keeper is replaced, and stays linked until then', async () => {
  const { captures, kept, problem, lead } = scene()
  const profile = { state: 'taken', kind: 'cpu', id: 'first', member: 'n2' }
  const round = lead({ ...problem('errors'), profile })
  await round()
  expect([captures, kept]).toEqual([[], []])
  await round(1_000, ['n2'])
  captures[0].fail('the process is not connected')
  expect(await round(1_000, ['n2'])).toMatchObject(profile)
  captures[1].end()
  expect(await round(limits.seriesMs, ['n2'])).toMatchObject({ state: 'taken', id: 'p1', member: 'n1' })
  expect(captures).toHaveLength(2)
})

test('the successor of a hung process is not profiled in its place', async () => {
  const { captures, problem, lead, write } = scene()
  const blocked = { ...problem('blocked'), sinceMs: 1_000 }
  for (const path of blocked.processes) write('run', path, { state: 'running', sinceWallMs: 2_000 })
  expect(await lead(blocked)()).toMatchObject({ state: 'none', reason: expect.stringContaining('has ended') })
  write('run', 'push/room/b', { state: 'running', sinceWallMs: 500 })
  await lead(blocked)()
  expect(captures).toMatchObject([{ instance: 'push/room/b' }])
})

test('a heap that misses its bound gets a heap profile', async () => {
  const { problem, lead } = scene()
  const missed = (metric) => ({
    metric,
    below: 1,
    absentMs: 0,
    values: [
      { min: 2, max: 2 },
      { min: 2, max: 2 },
    ],
  })
  const kindOf = async (metric) =>
    (await lead({ ...problem('unmet'), ...expectFaults([missed(metric)], 0)[0].facts })()).kind
  expect([await kindOf('heap_bytes'), await kindOf('latency_ms')]).toEqual(['heap', 'cpu'])
})

test('a shortage of memory and the kill that follows share one heap profile', async () => {
  const { captures, problem, lead } = scene()
  const killed = { ...problem('crashing'), cause: { kind: 'memory-limit' } }
  const profile = { state: 'taken', kind: 'heap', id: 'first', member: 'n2' }
  const short = { ...problem('memory'), profile }
  expect([await lead(killed, short)(), captures]).toMatchObject([profile, []])
  expect(await lead(killed, { ...short, role: 'pay/api' })()).toMatchObject({ state: 'pending' })
  const older = { ...short, suspects: [{ revision: 3 }] }
  expect(await lead(killed, older)()).toMatchObject({ state: 'pending' })
  expect(await lead(killed, short)(1_000, ['n2'])).toMatchObject({ state: 'pending' })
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
