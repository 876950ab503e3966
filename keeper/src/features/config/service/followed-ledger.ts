import { getOrInsert } from '../../../base/maps.js'
import { hashFor, inAudience, type Labels, matches, variantFor } from '../../../model/audience.js'
import { pathOf } from '../../../model/process.js'
import { readRecord, type Stored } from '../../../model/read.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { labelsOf } from '../../../model/records/process.js'
import { isInSnapshot } from '../../../model/restored.js'
import { desiredConfig } from '../../../model/rollout/record.js'
import type { Delivery } from '../../../model/status/row.js'
import { type LedgerStatus, ledgerStatusOf, worse } from '../../../session/ledger-status.js'
import type { LedgerEntry, Taken } from '../../../session/types.js'
import type { ConfigContext } from '../context.js'
import type { Arrived, WaitQuery } from '../ledger/arrivals.js'
import { changedSecretTest } from './secret-history.js'
import { type Followed, type LedgerReader, type LedgerReaders, readsNone } from './settling.js'

export interface Row {
  readonly entry: LedgerEntry
  readonly status: LedgerStatus
}

export interface LedgerSummary {
  /** By process path: its worst status (state, from `rejected` to `applied`) over the followed configs. */
  readonly worst: ReadonlyMap<string, LedgerStatus>
  /** By process path: its least confirmed delivery of a rendered file, `written` or `signalled`. */
  readonly weakest: ReadonlyMap<string, Taken>
  readonly readers: LedgerReaders
  readonly missing: readonly Row[]
  /** The paths of the processes outside the selector that have refused the change, or failed on it. */
  readonly refusedOutside: readonly string[]
  readonly unreachable: readonly number[]
  /** The number of processes in a burst of joins. They have no ledger rows yet. */
  readonly joining: number
}

export async function readLedger(
  context: ConfigContext,
  wanted: Followed,
  hold: Pick<WaitQuery, 'holdMs' | 'mayLack'>,
): Promise<LedgerSummary> {
  const { namespace, names, revision, selector } = wanted
  const gathered = await context.push.cluster.arrivals({ namespace, names, revision, selector, ...hold })
  const { rows, unreachable, joining = 0 } = gathered
  const silent = new Set(unreachable)
  const labels = new Map<string, Labels | undefined>()
  const records = new Map<string, ReturnType<typeof awaitedRecord>>()
  const namesChangedSecret = changedSecretTest(context.member.store, wanted)
  const isRestored = isInSnapshot(context.member.store, wanted.revision)
  const entries = rows.filter((row) => 'name' in row)
  const readers = readersIn(rows.filter((row) => 'instances' in row))
  // A process that is changing members may be known at both. As with two rows, the connected one counts.
  for (const entry of entries) if (entry.connected) readers.delete(pathOf(entry))
  const open = entries.filter((entry) => !readers.has(pathOf(entry)))
  const worst = new Map<string, LedgerStatus>()
  for (const path of readers.keys()) worst.set(path, 'applied')
  const weakest = new Map<string, Taken>()
  /** By process: the worst of its rows that the change has touched. */
  const touched = new Map<string, Row>()
  const missing: Row[] = []
  const refusedOutside: string[] = []
  for (const entry of open) {
    const key = pathOf(entry)
    const own = getOrInsert(labels, key, () => sessionLabels(context, namespace, entry))
    if (!matches(wanted.selector, own ?? ownLabels(entry))) {
      if (isRefusal(entry.state) && !entry.lacking && entry.wantedRevision >= revision) refusedOutside.push(key)
      continue
    }
    const record = getOrInsert(records, entry.name, () => awaitedRecord(context, wanted, entry.name))(
      own ?? ownLabels(entry),
    )
    // The member of the process may not know of the secret's change yet.
    const hashes = own ? [hashFor(record?.record, own)] : (record?.record.variants.map(({ hash }) => hash) ?? [''])
    // A reader by HTTP may have any variant. It gets secrets if its value is none of the stored ones.
    const getsSecrets = own || (entry.reader && !hashes.includes(entry.wantedHash))
    const lacksSecret = getsSecrets && entry.wantedRevision < wanted.revision && hashes.every(namesChangedSecret)
    const status = lacksSecret ? lackingStatus(entry, silent) : currentStatus(entry, silent, record, own)
    // The wait goes on for a process that its agent restarts.
    const awaited = status === 'needs restart' && entry.restartBy === 'agent' ? 'not yet' : status
    worst.set(key, worse(awaited, worst.get(key) ?? awaited))
    if (entry.taken && weakest.get(key) !== 'written') weakest.set(key, entry.taken)
    if (status !== 'applied') missing.push({ entry, status })
    const isTouched = entry.wantedRevision >= wanted.revision || (status !== 'applied' && !isRefusal(status))
    if (isTouched && worse(status, touched.get(key)?.status ?? status) === status) touched.set(key, { entry, status })
    // `own` is undefined for a program that reads by HTTP, because it has no session.
    const appliedMs = own && Math.max(entry.atUnixMs, readers.get(key)?.appliedMs ?? 0)
    readers.set(key, { delivery: deliveryIn(touched.get(key), isRestored), appliedMs })
  }
  return { worst, weakest, readers, missing, refusedOutside, unreachable, joining }
}

function readersIn(arrived: readonly Arrived[]): Map<string, LedgerReader> {
  const readers = new Map<string, LedgerReader>()
  for (const { role, isChanged, instances, appliedMs } of arrived) {
    const delivery = isChanged ? hasChange : readsNone
    instances.forEach((instance, at) => void readers.set(`${role}/${instance}`, { delivery, appliedMs: appliedMs[at] }))
  }
  return readers
}

const hasChange: Delivery = { state: 'has' }

const deliveries: Partial<Record<LedgerStatus, Delivery['state']>> = {
  applied: 'has',
  waiting: 'spread',
  'needs restart': 'restart',
}

/** `isRestored`: the keepers before a restore may have sent the change to a process that has not reported since. */
function deliveryIn(row: Row | undefined, isRestored: boolean): Delivery {
  if (!row) return readsNone
  const { status, entry } = row
  if (status === 'not yet' && entry.state === 'received' && !entry.lacking) return { state: 'due', isApplying: true }
  if (status === 'needs restart' && entry.taken === 'unread') return { state: 'restart', unread: entry.reason }
  if (!isRefusal(status))
    return { state: deliveries[status] ?? 'due', isUnsent: status === 'unknown' ? !isRestored : entry.lacking === true }
  const hasFailed = status === 'failed'
  const refusal = `${hasFailed ? 'failed on' : 'refused'} ${entry.name}: ${entry.reason}`
  return { state: 'refused', hasFailed, refusal }
}

export const isRefusal = (status: string): boolean => status === 'rejected' || status === 'failed'

/** The record that a process must have. A later rollout counts only for the processes that it has reached. */
function awaitedRecord(
  { member }: ConfigContext,
  { namespace, revision }: Followed,
  name: string,
): (labels: Labels) => Stored<ConfigRecord> | undefined {
  const newest = readRecord(member.store, namespace, 'config', name)
  const desiredFor = desiredConfig(member.store, namespace, name)
  return (labels) => (newest?.modRevision === revision ? newest : desiredFor(labels))
}

/**
 * Returns a process's state with one config. It compares with this member's store, because the process's own member may
 * lag. A process outside the audience, or of a removed config, counts as done.
 */
export function currentStatus(
  entry: LedgerEntry,
  silent: ReadonlySet<number>,
  awaited: Stored<ConfigRecord> | undefined,
  labels: Labels | undefined,
): LedgerStatus {
  if (!awaited || awaited.record.removed) return ledgerStatusOf(entry, silent, true)
  const { record, modRevision } = awaited
  if (labels && !inAudience(record.audience, labels)) return ledgerStatusOf(entry, silent, true)
  // The labels of a program that reads by HTTP are not known here, so any variant may be its own.
  const variants = labels ? [variantFor(record, labels) ?? []].flat() : record.variants
  // A value with its secrets in place, or for a file, has another hash than its variant.
  const isWanted = variants.some(
    ({ hash, revision }) =>
      hash === entry.wantedHash ||
      entry.wantedRevision >= ((record.secrets && !entry.followsSource && revision) || modRevision),
  )
  return isWanted ? ledgerStatusOf(entry, silent) : lackingStatus(entry, silent)
}

const lackingStatus = (entry: LedgerEntry, silent: ReadonlySet<number>): LedgerStatus =>
  ledgerStatusOf({ ...entry, lacking: true }, silent, false)

/** Undefined for a reader without a session. */
export function sessionLabels({ member }: ConfigContext, namespace: string, entry: LedgerEntry): Labels | undefined {
  const identity = readRecord(member.store, namespace, 'instance', pathOf(entry))?.record.identity
  return identity && labelsOf(identity)
}

export const ownLabels = ({ cluster, role, instance }: LedgerEntry): Labels => ({ cluster, role, instance })
