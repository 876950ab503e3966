import { expect, onTestFinished, test, vi } from 'vitest'
import { KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import { silentLogger } from '../base/logger.js'
import { readRecord } from '../model/read.js'
import { ManualClock } from '../session/testing/manual-clock.js'
import { SharedLog } from '../session/testing/shared-log.js'
import { Controllers } from './controller.js'
import { bySystem, transact } from './transact.js'

const settle = () => new Promise((resolve) => setImmediate(resolve))
const stop = { v: 1, author: 'ops', reason: '', wallMs: 1 }

/** Member 1 runs a controller that notes its scopes and rounds. Member 2 only asks. */
async function stage({ reconcile = () => {}, changed, ...fields } = {}) {
  const clock = new ManualClock()
  const [member, other] = new SharedLog(clock, ['n1', 'n2']).members
  const leadership = new Set()
  member.onLeadership = (listener) => {
    leadership.add(listener)
    return () => leadership.delete(listener)
  }
  const logger = { ...silentLogger, warn: vi.fn() }
  const controllers = new Controllers({ member, clock, logger })
  const seen = { scopes: [], rounds: 0 }
  const end = controllers.run({
    name: 'test',
    runsOn: 'leader',
    watches: ['stopped'],
    ...fields,
    open(scope) {
      seen.scopes.push(scope)
      return { changed, reconcile: () => reconcile(scope, ++seen.rounds) }
    },
  })
  onTestFinished(end)
  await settle()
  return {
    member,
    logger,
    controllers,
    seen,
    end,
    follower: new Controllers({ member: other, clock, logger }),
    write: (path, kind = 'stopped') =>
      transact({ member, clock }, bySystem, (tx) => tx.set(kind, path, stop)).then(settle),
    lead(isLeading, term) {
      for (const listener of leadership) listener(isLeading, term)
      return settle()
    },
    pass(ms) {
      clock.advance(ms)
      return settle()
    },
  }
}

test('a round follows the opening and each watched change, unless `changed` declines', async () => {
  const { seen, write } = await stage({ changed: ({ path }) => path !== 'ignored' })
  await write('a')
  await write('ignored')
  await write('off', 'profiling')
  expect(seen.rounds).toBe(2)
})

test('changes within `batchMs` share one round', async () => {
  const { seen, write, pass } = await stage({ batchMs: 50 })
  for (const path of 'abc') await write(path)
  expect(seen.rounds).toBe(1)
  await pass(50)
  await pass(50)
  expect(seen.rounds).toBe(2)
})

test('a round sets the time of the next one', async () => {
  const { seen, pass } = await stage({ reconcile: () => 700 })
  await pass(699)
  expect(seen.rounds).toBe(1)
  await pass(1)
  expect(seen.rounds).toBe(2)
})

test('a change during a round gets a round of its own, after that one', async () => {
  let finish
  const { seen, write } = await stage({
    reconcile: (_, round) =>
      round === 1
        ? new Promise((resolve) => {
            finish = resolve
          })
        : undefined,
  })
  await write('a')
  expect(seen.rounds).toBe(1)
  finish()
  await settle()
  expect(seen.rounds).toBe(2)
})

test('each term and each snapshot gets a new scope, and a follower has none', async () => {
  const { seen, lead, member, write } = await stage()
  member.silently(() => {})
  await settle()
  await lead(false, 2)
  await write('a')
  expect(seen.rounds).toBe(2)
  await lead(true, 3)
  expect(seen.scopes.map(({ term, signal }) => [term, signal.aborted])).toEqual([
    [1, true],
    [1, true],
    [3, false],
  ])
})

test('a scope of another term writes nothing', async () => {
  const { seen, lead, member } = await stage()
  await lead(true, 7)
  await expect(seen.scopes[1].transact((tx) => tx.set('stopped', 'a', stop))).rejects.toThrow('term 7 is over')
  expect(readRecord(member.store, 'default', 'stopped', 'a')).toBeUndefined()
})

test('a leader opens no scope before its read barrier has passed', async () => {
  const { seen, lead, member, pass } = await stage()
  member.refuse = new KeeperError('E_UNAVAILABLE', 'no quorum')
  await lead(true, 2)
  expect(seen.scopes).toHaveLength(1)
  member.refuse = undefined
  await pass(limits.controllerRetryFirstMs)
  expect(seen.scopes).toHaveLength(2)
})

test('a failing round backs off, is counted, and is shown at every member until it works', async () => {
  const { seen, pass, controllers, follower, logger } = await stage({
    reconcile(_, round) {
      if (round <= 4) throw new KeeperError('E_NO_SPACE', 'the disk is full')
    },
  })
  await pass(100)
  await pass(199)
  expect([seen.rounds, await follower.warnings()]).toEqual([2, []])
  await pass(1)
  await pass(400)
  expect(await follower.warnings()).toEqual([expect.stringMatching(/"test" of n1 keeps failing with E_NO_SPACE/)])
  expect([controllers.failures.get('test'), logger.warn.mock.calls.length]).toEqual([4, 1])
  await pass(800)
  expect(await follower.warnings()).toEqual([])
})

test('a bug is logged at its first time, and one in `changed` does not stop apply', async () => {
  const { logger, write, member } = await stage({ changed: (change) => change.lacks.it })
  await write('a')
  expect(logger.warn).toHaveBeenCalledOnce()
  expect(readRecord(member.store, 'default', 'stopped', 'a')).toBeDefined()
})

test('the end waits for the round in flight', async () => {
  let finish
  const { end, seen } = await stage({
    reconcile: () =>
      new Promise((resolve) => {
        finish = resolve
      }),
  })
  const ended = vi.fn()
  void end().then(ended)
  await settle()
  expect([seen.scopes[0].signal.aborted, ended.mock.calls.length]).toEqual([true, 0])
  finish()
  await settle()
  expect(ended).toHaveBeenCalled()
})

test('a new leader lets other work pass between controllers that are slow to open', async () => {
  const clock = new ManualClock()
  const [member] = new SharedLog(clock, ['n1']).members
  let workedMs = 0
  const timed = { setTimer: (ms, run) => clock.setTimer(ms, run), monotonic: () => clock.monotonic() + workedMs }
  const controllers = new Controllers({ member, clock: timed, logger: silentLogger })
  const open = () => {
    workedMs += 5
    return {}
  }
  for (const name of 'abcdefgh') onTestFinished(controllers.run({ name, runsOn: 'leader', open }))
  const workInEachTurn = []
  while (workedMs < 40) {
    const before = workedMs
    clock.advance(1)
    await settle()
    workInEachTurn.push(workedMs - before)
  }
  expect(Math.max(...workInEachTurn)).toBeLessThanOrEqual(15)
})
