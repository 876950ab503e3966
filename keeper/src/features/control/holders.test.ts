import { expect, test } from 'vitest'
import { silentLogger } from '../../base/logger.js'
import { Controllers } from '../../runtime/controller.js'
import { bySystem, transact } from '../../runtime/transact.js'
import { allRights, openGate } from '../../session/rights.js'
import { ManualClock } from '../../session/testing/manual-clock.js'
import { SharedLog } from '../../session/testing/shared-log.js'
import { Serving } from './handlers/serving.js'
import { SessionEnds } from './holders.js'

const holder = { session: '1', incarnation: 'first', ttlMs: 15_000, epoch: 1 }

/** Session 1 has had the name `push/job/job-0` for a minute. */
async function stage() {
  const clock = new ManualClock()
  const log = new SharedLog(clock, ['n1'])
  const [member] = log.members
  const actor = { member, clock, logger: silentLogger }
  const ends = new SessionEnds(actor)
  const stop = new Controllers(actor).run(ends)
  const join = (id) =>
    transact(actor, bySystem, (tx) => {
      tx.grants.push({ kind: 'leaseGrant', id, ttlSeconds: 15 })
      const before = tx.get('instance', 'push/job/job-0')
      tx.set('session', String(id), { v: 1 }, id)
      tx.set('instance', 'push/job/job-0', { v: 1, session: String(id) }, id)
      if (before) tx.revokes.push({ kind: 'leaseRevoke', id: BigInt(before.session) })
    })
  await join(1n)
  clock.advance(60_000)
  return { actor, clock, log, member, ends, join, stop }
}

test('a holder has ended when its lease has', async () => {
  const { ends, log } = await stage()
  expect(ends.waitMs(holder)).toBe(Number.POSITIVE_INFINITY)
  log.revokeLease(1n)
  expect(ends.waitMs(holder)).toBe(0)
})

test('a replaced holder gets one TTL, however many namesakes come and go', async () => {
  const { ends, log, join, clock } = await stage()
  await join(2n)
  clock.advance(5_000)
  await join(3n)
  log.revokeLease(3n)
  expect(ends.waitMs(holder)).toBe(10_000)
})

test('the leader waits only for what was left of a replaced lease', async () => {
  const { ends, member, join } = await stage()
  member.leaseRemainingMs = () => 4_000
  await join(2n)
  expect(ends.waitMs(holder)).toBe(4_000)
})

test('a keeper that stops sees no end, so it takes no replaced holder for ended', async () => {
  const { ends, join, stop } = await stage()
  await stop()
  await join(2n)
  expect(ends.waitMs(holder)).toBe(Number.POSITIVE_INFINITY)
})

test('an end inside a snapshot proves nothing', async () => {
  const { ends, log, member } = await stage()
  member.silently(() => log.revokeLease(1n))
  expect(ends.waitMs(holder)).toBe(15_000)
})

test('a task inside a snapshot reaches the connected handler', async () => {
  const { actor, log, member } = await stage()
  const serving = new Serving({ ...actor, access: openGate })
  new Controllers(actor).run(serving)
  const sent = []
  const stream = { signal: new AbortController().signal, send: (part) => sent.push(part) }
  const session = { id: 1n, rights: allRights, identity: { cluster: 'push', role: 'job', instance: 'job-0' } }
  void serving.serve(session, { strategies: [], events: [{ kind: 'host.lost' }], schedules: [] }, stream)
  await expect.poll(() => serving.ask('1', {})).toBe(true)
  const task = { v: 1, event: { id: 'e' }, attempt: 1, session: '1' }
  member.silently(() => {
    void transact(actor, { ...bySystem, skipsBarrier: true }, (tx) => tx.set('task', 'push/job/host/h1', task))
    log.flush()
  })
  expect(sent.at(-1)).toMatchObject({ task: { task: 'push/job/host/h1', attempt: 1, event: { id: 'e' } } })
})
