import { expect, onTestFinished, test } from 'vitest'
import { limits } from '../base/limits.js'
import { silentLogger } from '../base/logger.js'
import { nextEpoch } from '../model/epoch.js'
import { readPaths } from '../model/read.js'
import { Writes } from '../model/writes.js'
import { ManualClock } from '../session/testing/manual-clock.js'
import { SharedLog } from '../session/testing/shared-log.js'
import { Controllers } from './controller.js'
import { retention } from './retention.js'
import { bySystem, transact } from './transact.js'

function stage() {
  const clock = new ManualClock()
  const log = new SharedLog(clock, ['n1'])
  const [member] = log.members
  const actor = { member, clock, logger: silentLogger }
  onTestFinished(new Controllers(actor).run(retention(actor)))
  return {
    clock,
    store: member.store,
    paths: (kind) => readPaths(member.store, 'default', kind),
    /** One revision for all `paths`. */
    write: (kind, paths, recordOf) =>
      transact(actor, bySystem, (tx) => {
        for (const path of paths) tx.set(kind, path, { v: 1, ...recordOf(path) })
      }),
    /** Moves on by `ms`, and then through a few sweeps of all kinds. */
    async pass(ms = 0) {
      for (const step of [ms, ...Array(80).fill(limits.sweepSoonMs)]) {
        clock.advance(step)
        await new Promise((resolve) => setImmediate(resolve))
      }
    },
  }
}

const names = (prefix, count) => Array.from({ length: count }, (_, at) => `${prefix}-${at}`)
const host = { labels: {}, machine: 'm', state: 'silent', sinceWallMs: 0 }
const lock = { epoch: 5, session: '', path: 'a/b/c', incarnation: 'i', ttlMs: 1, sinceWallMs: 0 }
const left = { identity: {}, endedWallMs: 0, why: 'left', applied: {} }

test.each([
  ['lastword', left, limits.finalStatesKeptMax],
  ['lock', lock, 0],
  ['host', host, limits.emptyHostsKeptMax],
  ['stopped', { author: 'ops' }, limits.unusedStopsKeptMax],
  ['handling', {}, limits.unservedRolesKeptMax],
  ['command', { id: 'x', endedWallMs: 1 }, limits.commandsKeptMax],
])('ever-new names of the kind %s leave the store at a steady size, with the newest', async (kind, record, kept) => {
  const { write, pass, paths } = stage()
  for (const wave of ['a', 'b']) {
    await write(kind, names(`push/room/${wave}`, 1_100), () => record)
    await pass()
    expect(paths(kind)).toHaveLength(kept)
    expect(paths(kind).filter((path) => !path.startsWith(`push/room/${wave}`))).toEqual([])
  }
})

test('the records `refused` of 0.14.0 go', async () => {
  const { write, pass, paths } = stage()
  await write('refused', ['push/room/push/room/id'], () => ({ config: 'push/room', revision: 7, ran: [] }))
  for (const _sweep of [1, 2]) await pass(limits.sweepAllMs)
  expect(paths('refused')).toEqual([])
})

test('records in use stay, however old they are and however many follow', async () => {
  const { write, pass, paths, clock } = stage()
  await write('placement', ['push/room/placed'], () => ({ host: 'used' }))
  await write('host', ['used', 'up', 'drained'], (name) => ({
    ...host,
    ...{ up: { state: 'up' }, drained: { drained: {} } }[name],
  }))
  await write('stopped', ['push/room', 'push/room/placed'], () => ({}))
  await write('lock', ['held'], () => ({ ...lock, session: '7' }))
  await write('rollout', ['r'], () => ({ roles: [{ role: 'push/room', turns: [['awaited']], step: 1 }] }))
  await write('lastword', ['push/room/awaited'], () => left)
  await write('lastword', ['push/room/silent'], () => ({ ...left, why: 'expired', endedWallMs: clock.wall() }))
  await write('host', names('gone', 300), () => host)
  await write('stopped', names('push/pod/gone', 1_100), () => ({}))
  await write('lastword', names('push/pod/gone', 1_100), () => left)
  await pass()
  expect(paths('lastword')).toContain('push/room/silent')
  await pass(limits.emptyHostKeptMs)
  await pass(limits.finalStateKeptMs)
  expect([paths('host'), paths('lock'), paths('lastword')]).toEqual([
    ['drained', 'up', 'used'],
    ['held'],
    ['push/room/awaited'],
  ])
  expect(paths('stopped').filter((path) => !path.includes('gone'))).toEqual(['push/room', 'push/room/placed'])
})

test('the answers of a command go with it', async () => {
  const { write, pass, paths } = stage()
  await write('command', ['old', 'running'], (id) => ({ id, ...(id === 'old' && { endedWallMs: 1 }) }))
  await write('answer', ['old/1', 'running/1'], () => ({}))
  await write('command', names('new', limits.commandsKeptMax), (id) => ({ id, endedWallMs: 2 }))
  await pass()
  expect(paths('answer')).toEqual(['running/1'])
})

test('epochs grow past deleted locks and slots, although the clock is behind', async () => {
  const { write, pass, paths, store } = stage()
  await write('lock', ['a'], () => ({ ...lock, epoch: 500 }))
  await write('slot', ['push/gone/0'], () => ({ ...lock, epoch: 900 }))
  await pass()
  expect([paths('lock'), paths('slot'), nextEpoch(store, new Writes(), 1, [])]).toEqual([[], ['push/gone/0'], 501])
  await pass(2 * limits.sessionTtlMsMax)
  expect([paths('slot'), nextEpoch(store, new Writes(), 1, [])]).toEqual([[], 901])
})

test('a wall clock that jumps ahead deletes nothing', async () => {
  const { write, pass, paths, clock } = stage()
  await write('request', ['r'], () => ({ wallMs: clock.wall() }))
  clock.wall = () => 4e12
  await pass()
  expect(paths('request')).toEqual(['r'])
  await pass(limits.requestAgeMs)
  expect(paths('request')).toEqual([])
})
