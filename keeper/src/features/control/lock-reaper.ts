import { limits } from '../../base/limits.js'
import { batchesOf } from '../../base/lists.js'
import { hasRecord, readRecords } from '../../model/read.js'
import { DEFAULT_NAMESPACE, decodeRecord } from '../../model/records.js'
import type { Controller } from '../../runtime/controller.js'
import type { Actor } from '../../runtime/transact.js'
import type { SessionEnds } from './holders.js'

/** Releases the locks of ended holders. It runs on the leader, which alone knows the remaining time of a lease. */
export const lockReaper = ({ member: { store } }: Actor, ends: SessionEnds): Controller => ({
  name: 'locks',
  runsOn: 'leader',
  watches: ['lock', 'session'],
  open({ transact }) {
    // This state is rebuilt in each term, and after a snapshot.
    const all = readRecords(store, DEFAULT_NAMESPACE, 'lock')
    const sessions = new Map(all.map(({ path, record }) => [path, record.session]))
    const ended = new Set([...sessions.values()].filter((session) => !hasRecord(store, 'session', session)))
    return {
      changed({ kind, path, kv }) {
        if (kind === 'lock' && kv) sessions.set(path, decodeRecord('lock', kv.value).session)
        else if (kind === 'lock') sessions.delete(path)
        else if (!kv) ended.add(path)
        return kind === 'session' && !kv
      },
      async reconcile() {
        const checked = new Set(ended)
        // A lock's record stays after a release. Its `session` is then empty.
        const names = [...sessions].flatMap(([name, session]) => (session !== '' && checked.has(session) ? [name] : []))
        let againInMs = Number.POSITIVE_INFINITY
        for (const batch of batchesOf(names, limits.holdersPerTxnMax)) {
          await transact((tx) => {
            for (const name of batch) {
              const lock = tx.get('lock', name)
              if (!lock?.session) continue
              const waitMs = ends.waitMs(lock)
              if (waitMs === 0) tx.set('lock', name, { ...lock, session: '' })
              // The holder may still be working, so its session stays in `ended` for the next round.
              else checked.delete(lock.session)
              againInMs = Math.min(againInMs, waitMs || againInMs)
            }
          })
        }
        for (const session of checked) ended.delete(session)
        return againInMs
      },
    }
  },
})
