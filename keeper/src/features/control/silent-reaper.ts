import { limits } from '../../base/limits.js'
import { batchesOf, groupBy } from '../../base/lists.js'
import { listsUnknown, type Presence } from '../../model/presence.js'
import { instanceOf, readStop, roleOf } from '../../model/process.js'
import { readRecords } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { hasOutgrownSnapshot } from '../../model/restored.js'
import { readRole } from '../../model/role.js'
import type { Controller } from '../../runtime/controller.js'
import type { Actor } from '../../runtime/transact.js'
import type { KeyValue, StoreReader } from '../../store/types.js'
import type { PresenceFeed } from './presence.js'

/** What the leader saw of a role in its last round. */
interface Seen {
  /** The number of its active instances that were disconnected, unhealthy or unknown. */
  readonly away: number
  /** For each record that discovery does not list, by its revision: since when it has been unlisted. */
  readonly unlistedSince: ReadonlyMap<number, number>
}

interface Silent {
  readonly path: string
  readonly kv: KeyValue
}

/** Deletes the `silent` records that discovery must not list again. */
export const silentReaper = (
  { member: { store }, clock }: Actor,
  presence: Pick<PresenceFeed, 'candidates'>,
): Controller => ({
  name: 'silent instances',
  runsOn: 'leader',
  watches: ['silent'],
  batchMs: limits.silentCheckMs,
  open({ transact }) {
    let seen = new Map<string, Seen>()
    return {
      async reconcile() {
        const all = readRecords(store, DEFAULT_NAMESPACE, 'silent')
        const [nowMs, before] = [clock.monotonic(), seen]
        seen = new Map()
        const over = [...groupBy(all, ({ path }) => roleOf(path))].flatMap(([role, records]) => {
          const candidates = presence.candidates(role)
          const { minority, ...now } = findMinority(records, candidates, before.get(role), nowMs)
          const mayServe = mayStillServe(store, role, candidates)
          seen.set(role, now)
          return records.filter((one) => minority.has(one) || !mayServe.has(instanceOf(one.path)))
        })
        for (const batch of batchesOf(over, limits.holdersPerTxnMax))
          await transact((tx) => {
            for (const { path, kv } of batch)
              if (store.get('system', kv.key)?.modRevision === kv.modRevision) tx.set('silent', path, undefined)
          })
        return all.length > 0 ? 0 : undefined
      },
    }
  },
})

/**
 * Finds the records of instances that have stayed a minority of their role. Sessions that are cut off together expire one
 * after another, so each record waits a while for the others. A majority that arises because others leave does not count.
 */
function findMinority(
  records: readonly Silent[],
  candidates: readonly Presence[],
  before: Seen | undefined,
  nowMs: number,
): Seen & { readonly minority: ReadonlySet<Silent> } {
  const away = candidates.filter((one) => one.state === 'active' && one.away).length
  const sinceOf = ({ kv }: Silent): number | undefined => before?.unlistedSince.get(kv.modRevision)
  if (listsUnknown(candidates)) {
    const isBySilence = away > (before?.away ?? 0)
    const minority = new Set(isBySilence ? [] : records.filter((one) => sinceOf(one) !== undefined))
    return { away, unlistedSince: new Map(), minority }
  }
  return {
    away,
    unlistedSince: new Map(records.map((one) => [one.kv.modRevision, sinceOf(one) ?? nowMs])),
    minority: new Set(records.filter((one) => nowMs - (sinceOf(one) ?? nowMs) >= limits.silentMinorityMs)),
  }
}

/** The names of the unknown instances, without those that are stopped, need a slot, or have a successor. */
function mayStillServe(store: StoreReader, role: string, candidates: readonly Presence[]): Set<string> {
  if (readRole(store, role).slots !== undefined) return new Set()
  // The role has changed since the snapshot, so the instances that have not returned may have left long ago.
  if (hasOutgrownSnapshot(store, role)) return new Set()
  const addressesOf = ({ addresses }: Presence): string => Object.values(addresses).sort().join()
  const taken = new Set(candidates.filter(({ away }) => !away).map(addressesOf))
  taken.delete('')
  const kept = candidates.filter(
    (one) => one.unknown && !taken.has(addressesOf(one)) && !readStop(store, `${role}/${one.name}`),
  )
  return new Set(kept.map(({ name }) => name))
}
