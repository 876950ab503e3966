import { expect, test, vi } from 'vitest'
import { systemClock } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import { lastBackupMs } from '../../model/backup.js'
import { readProblems } from '../../model/problems/list.js'
import { scopeOf } from '../../runtime/testing/scope.js'
import { makeShop } from '../config/testing/shop.js'
import { recordBackup } from '../members/snapshots/backups.js'
import { problemsController } from './controller.js'

const HOUR = 3_600_000

/** A cluster in virtual time. `lead` begins the term of a leader with that --backup-max-age. */
function cluster() {
  const { member, log } = makeShop()
  let [nowMs, steppedMs, reconciler] = [1e12, 0, undefined]
  const clock = { ...systemClock, monotonic: () => nowMs, wall: () => nowMs + steppedMs }
  const quorum = { moment: () => ({ nowMs: clock.wall(), ledSinceMs: 0 }) }
  const time = { isSet: true, machines: () => [] }
  const none = () => []
  const rows = { gather: async () => ({ rows: [], silent: [] }) }
  const sources = {
    profiles: { refusal: () => 'off' },
    rollouts: () => ({}),
    waits: () => new Map(),
    crowdedRoles: () => new Map(),
    accessWarnings: none,
    bridgeFaults: none,
  }
  const lead = (backupMaxAgeMs = limits.backupMaxAgeMs) => {
    reconciler = problemsController({
      platform: { member, memberName: 'n1', clock, quorum },
      sources: { ...sources, rows, time, backupMaxAgeMs },
      reports: { all: async () => ({ answers: [], unreachable: [] }) },
      notices: {},
    }).open(scopeOf(member, member.status().term, clock))
  }
  lead()
  return {
    member,
    log,
    clock,
    time,
    lead,
    step: (byMs) => (steppedMs += byMs),
    save: (more = {}) =>
      recordBackup({ member, clock }, { ...member.status().identity, wallMs: clock.wall(), ...more }),
    last: () => lastBackupMs(member.store, member.status().identity.storeEpoch),
    /** Lets time pass, and then enough rounds for a problem to open or close. Gives the reasons. */
    async after(hours) {
      for (const ms of [hours * HOUR, limits.problemFlickerMs]) {
        nowMs += ms
        await reconciler.reconcile()
      }
      return readProblems(member.store).map(({ kind, reason }) => `${kind}: ${reason}`)
    },
  }
}

const [never, old] = ['no snapshot was saved since', 'the last snapshot is of'].map((fact) => [
  expect.stringMatching(`^backup: ${fact} 20\\S+Z, and --backup-max-age is 26 h$`),
])

test('26 hours without a backup are a problem, and a backup ends it for 26 hours', async () => {
  const { after, save, last, member } = cluster()
  expect([await after(0), await after(25.9), await after(0.1), last()]).toEqual([[], [], never, 0])
  expect(readProblems(member.store)[0].sinceMs).toBe(1e12 + 26 * HOUR)
  expect(await save()).toBeUndefined()
  expect([await after(0), await after(25.9), await after(0.1)]).toEqual([[], [], old])
})

test('a new leader goes on with the count, and one with the option off ends the problem', async () => {
  const { after, lead } = cluster()
  await after(0)
  await after(20)
  lead()
  expect([await after(0), await after(6)]).toEqual([[], never])
  lead(0)
  expect(await after(0)).toEqual([])
})

test('with the option off nothing is written, and the count starts when it is turned on', async () => {
  const { after, lead, member } = cluster()
  const revision = member.store.revision('system')
  lead(0)
  expect([await after(0), await after(1_000), member.store.revision('system')]).toEqual([[], [], revision])
  lead()
  expect([await after(0), await after(25), await after(1)]).toEqual([[], [], never])
})

test('a restored cluster has no backup, counts from the restore, and refuses the snapshot that it came from', async () => {
  const { after, save, last, lead, member } = cluster()
  await save()
  expect(await after(100)).toEqual(old)
  const status = member.status()
  const { storeEpoch } = status.identity
  vi.spyOn(member, 'status').mockReturnValue({
    ...status,
    identity: { ...status.identity, storeEpoch: storeEpoch + 1 },
  })
  lead()
  expect([await after(0), (await save({ storeEpoch })).code, last()]).toEqual([[], 'E_INVALID_ARGUMENT', 0])
  expect([await after(25), await after(1)]).toEqual([[], never])
})

test('a step back of the cluster time does not delay the problem by that step', async () => {
  const { after, save, step, last, time } = cluster()
  await save()
  step(-1_000 * HOUR)
  time.isSet = false
  expect([await after(0), last()]).toEqual([[], 1e12])
  time.isSet = true
  expect([await after(0), await after(25), await after(1)]).toEqual([[], [], old])
})

test('the time of a backup neither goes back nor lies in the future', async () => {
  const { save, last, clock } = cluster()
  await save({ wallMs: clock.wall() + HOUR })
  await save({ wallMs: clock.wall() - HOUR })
  expect(last()).toBe(clock.wall())
})

test('a record that finds no quorum is given up in time', async ({ onTestFinished }) => {
  const { save, member } = cluster()
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  vi.spyOn(member, 'linearizableRead').mockReturnValue(new Promise(() => {}))
  const saving = save()
  await vi.advanceTimersByTimeAsync(limits.backupRecordMs)
  expect((await saving).code).toBe('E_TIMEOUT')
})
