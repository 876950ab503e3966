/** Protects deadlines from a step of the cluster time: says when a step must wait, and corrects timestamps after a step back. */

import type { Report } from '@keeper/agent'
import { delay } from '../base/clock.js'
import { limits } from '../base/limits.js'
import { batchesOf } from '../base/lists.js'
import { isFuture } from '../model/clocks.js'
import { readNamespaces, readRecords } from '../model/read.js'
import { DEFAULT_NAMESPACE, decodeRecord, type RecordKind, recordKey } from '../model/records.js'
import type { StoreReader } from '../store/types.js'
import type { Controller, Scope } from './controller.js'
import type { Actor } from './transact.js'

const passingStates: readonly Report['state'][] = ['placed', 'fetching', 'launching', 'stopping']

/** Whether a deadline runs that a step would shorten or stretch: of a rollout, a job, a handler, a start or a silent host. */
export function isTimingSomething(store: StoreReader, nowMs: number): boolean {
  const isRecent = (sinceMs: number): boolean => nowMs - sinceMs < limits.clockStepAfterMsMax
  return (
    readNamespaces(store).some((name) => readRecords(store, name, 'rollout').some(({ record }) => !record.ended)) ||
    readRecords(store, DEFAULT_NAMESPACE, 'placement').some(({ record }) => record.job?.isDue) ||
    readRecords(store, DEFAULT_NAMESPACE, 'task').some(({ record }) => record.session !== undefined) ||
    readRecords(store, DEFAULT_NAMESPACE, 'host').some(
      ({ record }) => record.state !== 'up' && isRecent(record.sinceWallMs),
    ) ||
    readRecords(store, DEFAULT_NAMESPACE, 'run').some(
      ({ record }) => passingStates.includes(record.state) && isRecent(record.sinceWallMs),
    )
  )
}

/** The kinds of records from whose timestamps durations are counted. History keeps the times that it was given. */
const timedKinds = [
  'host',
  'placement',
  'run',
  'life',
  'lastword',
  'demoted',
  'rollout',
  'trial',
  'task',
] as const satisfies RecordKind[]
type TimedKind = (typeof timedKinds)[number]

/** The fields that are not such timestamps: firings, deadlines, times by the clock of a host, and users' values. */
const untimedFields: ReadonlySet<string> = new Set([
  'job',
  'exits',
  'program',
  'labels',
  'identity',
  'event',
  'next',
  'notBeforeWallMs',
])

/** Returns a copy of a record in which each timestamp has passed through `map`. */
function mapStamps<Value>(value: Value, map: (wallMs: number) => number): Value {
  if (Array.isArray(value)) return value.map((one) => mapStamps(one, map)) as Value
  if (typeof value !== 'object' || value === null) return value
  const fields = Object.entries(value).map(([name, one]) => {
    if (typeof one === 'number') return [name, name === 'wallMs' || name.endsWith('WallMs') ? map(one) : one]
    return [name, untimedFields.has(name) ? one : mapStamps(one, map)]
  })
  return Object.fromEntries(fields) as Value
}

function newestStampOf(record: object): number {
  let newestMs = 0
  mapStamps(record, (wallMs) => (newestMs = Math.max(newestMs, wallMs)))
  return newestMs
}

/**
 * Moves future timestamps into the past, because a timeout that counts from one would not expire. It runs after each step back, and once in each term, since
 * the keepers may have started with an earlier time.
 */
export const futureStamps = (
  actor: Actor,
  time: { readonly isSet: boolean; readonly steppedBackMs: number },
): Controller => ({
  name: 'timestamps',
  runsOn: 'leader',
  open(scope) {
    const openedAt = actor.clock.monotonic()
    let [mendedBackMs, isMended] = [time.steppedBackMs, false]
    return {
      async reconcile() {
        const { isSet, steppedBackMs } = time
        // A new leader has more urgent work, and may be about to take the time from another member.
        const isReady = isSet && actor.clock.monotonic() - openedAt >= limits.clockCheckMs
        if (isReady && (!isMended || steppedBackMs !== mendedBackMs)) {
          await mend(actor, scope, steppedBackMs - mendedBackMs)
          mendedBackMs = steppedBackMs
          isMended = true
        }
        return limits.clockCheckMs
      },
    }
  },
})

async function mend({ member: { store }, clock }: Actor, scope: Scope, stepMs: number): Promise<void> {
  const found: { kind: TimedKind; path: string; aheadMs: number }[] = []
  for (const kind of timedKinds) {
    for (const { path, record } of readRecords(store, DEFAULT_NAMESPACE, kind)) {
      const [newestMs, nowMs] = [newestStampOf(record), clock.wall()]
      if (isFuture(newestMs, nowMs)) found.push({ kind, path, aheadMs: newestMs - nowMs })
    }
    await delay(clock, 0, scope.signal)
  }
  // All timestamps move by the same amount, which keeps their order. Without a known step, the newest one becomes the present.
  const byMs = Math.ceil(found.reduce((most, { aheadMs }) => Math.max(most, aheadMs), stepMs))
  for (const batch of batchesOf(found, limits.holdersPerTxnMax))
    await scope.transact((tx) => {
      for (const { kind, path } of batch) {
        const kv = store.get('system', recordKey(DEFAULT_NAMESPACE, kind, path))
        const mended = (wallMs: number): number => (isFuture(wallMs, tx.wallMs) ? wallMs - byMs : wallMs)
        if (kv) tx.set(kind, path, mapStamps(decodeRecord(kind, kv.value), mended), kv.lease)
      }
    })
}
