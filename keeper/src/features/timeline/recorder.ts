import { limits } from '../../base/limits.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { Writes } from '../../model/writes.js'
import type { Controller } from '../../runtime/controller.js'
import { HistoryCursor } from '../../runtime/history-cursor.js'
import type { Actor } from '../../runtime/transact.js'
import type { NewEntry } from './entries.js'
import { entriesOf, mergeEntries, recordedKinds } from './entries.js'
import { surplusEvents } from './timeline.js'

/** The most entries for one batch and namespace. A merged group counts as one entry. */
const ENTRIES_MAX = 1_000

/**
 * Records the events that no transaction records itself: joins, exits, members and leaders. It resumes at the previous
 * leader's cursor, so each event is recorded exactly once. It also deletes the records beyond `eventsMax`.
 */
export const recorder = (actor: Actor, memberName: string): Controller => ({
  name: 'timeline',
  runsOn: 'leader',
  watches: [...recordedKinds, 'event'],
  batchMs: limits.eventBatchMs,
  open(scope) {
    const cursor = new HistoryCursor(actor, scope, 'timeline')
    return {
      async reconcile() {
        const batch = await cursor.read(entriesOf)
        const isNewTerm = batch.position.term !== scope.term
        const all = [...batch.gaps.map(gap), ...batch.items, ...(isNewTerm ? [leads(memberName, scope.term)] : [])]
        await cursor.commit(batch, (tx) => {
          const byNamespace = mergeEntries(all)
          for (const namespace of new Set([DEFAULT_NAMESPACE, ...byNamespace.keys()])) {
            const writes = new Writes()
            writes.addToTimeline(namespace, tx.wallMs, ...(byNamespace.get(namespace) ?? []).slice(0, ENTRIES_MAX))
            tx.puts.push(...writes.puts)
            // Other writers add records too. Without new entries, trim only when the surplus fills a whole batch.
            const surplus = surplusEvents(tx.store, namespace)
            if (writes.puts.length === 0 && surplus.length < limits.eventTrimsPerWrite) continue
            for (const key of surplus) tx.delete(key)
          }
        })
        return limits.eventCursorMs
      },
    }
  },
})

const gap = ({ from, to }: { from: number; to: number }): NewEntry => ({
  namespace: DEFAULT_NAMESPACE,
  entry: {
    kind: 'gap',
    text: `what processes and members did between r${from} and r${to} was compacted before it was recorded`,
  },
})

const leads = (name: string, term: number | undefined): NewEntry => ({
  namespace: DEFAULT_NAMESPACE,
  entry: { kind: 'leader', text: `${name} leads, in term ${term}`, names: [name] },
})
