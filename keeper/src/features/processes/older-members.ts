/** Builds the rows for a list of processes from the calls of members before `sinceVersion.status`. */

import type { ProcessUsage, ProcessView } from '@keeper/proto'
import { groupBy } from '../../base/lists.js'
import { pathOf } from '../../model/process.js'
import { labelsOf } from '../../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { labelsOfPath, parseSelector, selects } from '../../model/selector.js'
import type { LiveRow, RowFilter } from '../../model/status/row.js'
import type { Gathered } from '../../runtime/cluster-rows.js'
import type { SessionHub } from '../../session/hub/hub.js'
import type { InstanceEntry, LedgerEntry } from '../../session/types.js'
import { unappliedOf } from './deliveries.js'

export interface OlderCalls {
  readonly hub: Pick<SessionHub, 'clusterInstances'>
  ledger(): Promise<Gathered<LedgerEntry>>
  usage(target: string): Promise<{ processes: ProcessUsage[]; unreachableMembers?: string[] }>
  loads(target: string): Promise<{ processes: ProcessView[]; unreachableMembers: string[] }>
}

export interface OlderRows {
  readonly rows: readonly LiveRow[]
  /** The members whose sessions are unknown, and the names of those whose samples or loads are. */
  readonly silent: readonly number[]
  readonly withoutUsage: readonly string[]
}

const byPath = <One extends { role?: string; name?: string }>(all: readonly One[] = []): Map<string, One> =>
  new Map(all.map((one) => [`${one.role}/${one.name}`, one]))

/** With `sessionsOnly` it asks for the sessions alone, as every release can answer that. */
export async function olderRows(calls: OlderCalls, filter: RowFilter, sessionsOnly: boolean): Promise<OlderRows> {
  const { target = '', withReaders } = filter
  const selector = target === '' ? undefined : parseSelector(target)
  const [sessions, ledger, usage, loads] = await Promise.all([
    calls.hub.clusterInstances(),
    sessionsOnly ? undefined : calls.ledger(),
    sessionsOnly ? undefined : calls.usage(target),
    sessionsOnly ? undefined : calls.loads(target),
  ])
  const [samples, lives] = [byPath(usage?.processes), byPath(loads?.processes)]
  const entries = groupBy(ledger?.rows ?? [], pathOf)
  const unappliedAt = (path: string): LiveRow['unapplied'] =>
    unappliedOf((entries.get(path) ?? []).filter(({ current }) => !current))
  const rows = sessions.rows
    .filter(
      ({ namespace, identity }) =>
        namespace === DEFAULT_NAMESPACE && (!selector || selects(selector, labelsOf(identity))),
    )
    .map((entry) => {
      const path = pathOf(entry.identity)
      return { ...rowOf(entry, samples.get(path), lives.get(path)?.load ?? 0), unapplied: unappliedAt(path) }
    })
  const readers = [...(withReaders ? entries : [])].flatMap(([path, [{ reader, member, connected }]]) =>
    reader && (!selector || selects(selector, labelsOfPath(path)))
      ? { path, member, connected, reader, unapplied: unappliedAt(path) }
      : [],
  )
  const withoutUsage = [...new Set([usage, loads].flatMap((part) => part?.unreachableMembers ?? []))]
  return { rows: [...rows, ...readers], silent: sessions.unreachable, withoutUsage }
}

function rowOf(entry: InstanceEntry, usage: ProcessUsage | undefined, load: number): LiveRow {
  const { identity, member, connected, since, silentMs, sessionId, startedUnixMs, lagMs, configs, configsCurrent } =
    entry
  const { lagUs = 0, stallUs = 0, ageMs = 0, metricsJson } = usage ?? {}
  return {
    path: pathOf(identity),
    member,
    connected,
    ...(since !== undefined && { since }),
    silentMs: Number.isFinite(silentMs) ? silentMs : undefined,
    errors: JSON.parse(metricsJson || '{}').errors,
    slow: usage?.slow ? { lagMs: lagUs / 1_000, stallMs: stallUs / 1_000, agoMs: ageMs } : undefined,
    details: { identity, sessionId: String(sessionId), startedUnixMs, lagMs, load, configs, configsCurrent, usage },
  }
}
