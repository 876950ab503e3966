/** Deletes the records that are no longer in use, by the rules of `model/kinds.ts`. */

import { delay } from '../base/clock.js'
import { limits } from '../base/limits.js'
import { batchesOf } from '../base/lists.js'
import type { Sweep } from '../model/kinds.js'
import { kinds } from '../model/kinds.js'
import { countRecords, readNamespaces, readRecords } from '../model/read.js'
import type { RecordKind } from '../model/records.js'
import { DEFAULT_NAMESPACE } from '../model/records.js'
import type { KeyValue } from '../store/types.js'
import type { Controller, Scope } from './controller.js'
import type { Actor } from './transact.js'

interface Rule extends Sweep<never> {
  readonly kind: RecordKind
}

const readRules = (): Rule[] =>
  Object.entries(kinds).flatMap(([kind, { retention }]) =>
    typeof retention === 'string'
      ? []
      : retention.map((rule) => ({ ...(rule as Sweep<never>), kind: kind as RecordKind })),
  )

interface Unused {
  readonly path: string
  readonly kv: KeyValue
  readonly record: never
  /** When this leader first saw the record unused. The time is monotonic, so a wrong wall clock cannot age it. */
  readonly sinceMs: number
}

/** Sweeps a kind soon after a write pushes it over `keptMax`, and all kinds periodically. */
export const retention = (actor: Actor, rules: readonly Rule[] = readRules()): Controller => ({
  name: 'retention',
  runsOn: 'leader',
  watches: [...new Set(rules.map(({ kind }) => kind))],
  batchMs: limits.sweepSoonMs,
  open(scope) {
    const { member, clock } = actor
    const sweeps = rules.map((rule) => ({ rule, sweep: sweeperOf(actor, scope, rule) }))
    const due = new Set<RecordKind | ''>()
    let allAtMs = 0
    return {
      changed({ kind, kv }) {
        // A deletion (no `kv`) cannot push a kind over its limit.
        if (kv) due.add(kind)
        return kv !== undefined
      },
      async reconcile() {
        const isAll = clock.monotonic() >= allAtMs
        const isOver = ({ kind, keptMax = Number.POSITIVE_INFINITY }: Rule): boolean =>
          due.has(kind) && countRecords(member.store, DEFAULT_NAMESPACE, kind) > keptMax
        const chosen = sweeps.filter(({ rule }) => isAll || isOver(rule))
        due.clear()
        for (const { rule, sweep } of chosen) {
          if (await sweep()) due.add(rule.kind)
          await delay(clock, 0, scope.signal)
        }
        if (isAll) allAtMs = clock.monotonic() + limits.sweepAllMs
        return due.size > 0 ? 0 : Math.max(0, allAtMs - clock.monotonic())
      },
    }
  },
})

/** Returns a function that sweeps once, and resolves with whether surplus records remain for the next sweep. */
function sweeperOf({ member: { store }, clock }: Actor, { transact }: Scope, rule: Rule): () => Promise<boolean> {
  const { kind, keptMax = Number.POSITIVE_INFINITY, keptMs = Number.POSITIVE_INFINITY } = rule
  const unusedNow = (): ((record: never, path: string) => boolean) => rule.unused?.(store, clock.wall()) ?? (() => true)
  /** Since when each record version is unused. A rewritten record gets a new key, and so starts anew. */
  let seen = new Map<string, number>()

  const remove = (namespace: string, batch: readonly Unused[]): Promise<void> =>
    transact((tx) => {
      const isUnused = unusedNow()
      const toDelete = batch.filter(
        ({ path, kv, record }) => store.get('system', kv.key)?.modRevision === kv.modRevision && isUnused(record, path),
      )
      for (const { path } of toDelete) tx.set(kind, path, undefined)
      if (toDelete.length > 0) rule.also?.(store, tx, toDelete)
    }, namespace)

  return async () => {
    const [nowMs, before] = [clock.monotonic(), seen]
    let hasSurplusLeft = false
    seen = new Map()
    for (const namespace of readNamespaces(store)) {
      const count = countRecords(store, namespace, kind)
      if (count === 0 || (count <= keptMax && rule.keptMs === undefined)) continue
      const isUnused = unusedNow()
      const unused = readRecords(store, namespace, kind).flatMap(({ path, kv, record }): Unused[] => {
        if (!isUnused(record as never, path)) return []
        const id = `${kv.modRevision} ${path}`
        const sinceMs = before.get(id) ?? nowMs
        seen.set(id, sinceMs)
        return [{ path, kv, record: record as never, sinceMs }]
      })
      // Newest first, so the records from position `keptMax` on are the oldest.
      const surplus = unused
        .sort((a, b) => b.kv.modRevision - a.kv.modRevision)
        .filter(({ sinceMs }, at) => at >= keptMax || nowMs - sinceMs >= keptMs)
      // Delete a record only in its second sweep, so that a waiting reader, such as a command's caller, can see it.
      const toDelete = surplus.filter(({ sinceMs }) => sinceMs < nowMs)
      hasSurplusLeft ||= toDelete.length < surplus.length
      for (const batch of batchesOf(toDelete, limits.sweptPerTxnMax)) await remove(namespace, batch)
    }
    return hasSurplusLeft
  }
}
