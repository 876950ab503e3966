import { briefList } from '../../../base/brief-list.js'
import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { historyKey, publishedText, writeChangeSet } from '../../../model/history.js'
import { PENDING_DELETES_KEY } from '../../../model/pending-deletes.js'
import type { ChangeSetRecord, ConfigRecord, HoldRecord } from '../../../model/records/config.js'
import { recordKey, recordRange, type TimelineEntry } from '../../../model/records.js'
import { revisionsNeededBy } from '../../../model/rollout/operating.js'
import type { ConfigDraft } from '../../../model/rollout/staging.js'
import { earlierMarks } from '../../../model/start-only.js'
import type { Writes } from '../../../model/writes.js'
import { unchanged } from '../../../model/writes.js'
import type { PublishOptions, PublishView } from '../types.js'
import { blobsOf } from './digest.js'

/** Change sets with more configs compare whole key ranges, because each condition counts as an operation. */
export const BULK_CONFIGS = 1_000

/** Writes the config, history and change set records of `drafts`, and trims the history. `staged` means a rollout. */
export function writeDrafts(
  writes: Writes,
  view: PublishView,
  drafts: readonly ConfigDraft[],
  options: PublishOptions,
  staged = false,
): void {
  const isBulk = drafts.length > BULK_CONFIGS
  for (const draft of drafts) writeDraft(writes, view, withDelivery(draft, options, staged), options, isBulk)
  if (isBulk) writes.expectUnwritten(recordRange(view.namespace, 'config'), view.revision)
  compareHashes(writes, view, new Set(drafts.flatMap(({ record }) => blobsOf(record))), !isBulk)
  compareSecrets(writes, view, drafts)
  const { author, reason, wallMs, action, changeSet, undoes, alsoUndoes, isPart, secret, verdict } = options
  const names = drafts.filter(({ record }) => !record.removed).map(({ record }) => record.name)
  const removed = drafts.filter(({ record }) => record.removed).map(({ record }) => record.name)
  const record: ChangeSetRecord = {
    v: 1,
    id: changeSet,
    names,
    removed,
    author,
    reason,
    source: sourceText(options),
    wallMs,
    action,
    ...(undoes !== undefined && { undoes }),
    ...(alsoUndoes?.[0] && { alsoUndoes }),
    ...(isPart && { isPart }),
    ...(verdict?.role && { reasonOf: verdict.role }),
    ...(secret && { secret }),
    ...approvedBy(options),
  }
  writeChangeSet(writes, view.namespace, record, view.surplusChangeSets())
  // The timeline notes each change of a secret by itself.
  if (secret) return
  const all = [...names, ...removed]
  const text = publishedText(record, briefList(all))
  const entry = { kind: 'published', text, author, reason, source: options.source, names: all, changeSet } as const
  writes.addToTimeline(view.namespace, wallMs, entry)
}

/**
 * Adds transaction conditions: none of these blobs is about to be deleted and, with `each`, each one exists. Throws
 * E_CONFLICT while a blob is being deleted; the next attempt writes the blob again.
 */
export function compareHashes(writes: Writes, view: PublishView, hashes: ReadonlySet<string>, each: boolean): void {
  const pendingDeletes = view.pendingDeletes()
  const meeting = [...hashes].filter((hash) => pendingDeletes.hashes.has(hash))
  if (meeting.length > 0) throw new KeeperError('E_CONFLICT', 'a value of the change set is being deleted', { meeting })
  writes.compares.push(unchanged(PENDING_DELETES_KEY, pendingDeletes))
  if (!each) return
  for (const hash of hashes) writes.compares.push({ target: 'blob', hash })
}

/** Adds the transaction conditions that all referenced secrets are as checked. Throws E_SECRET_UNKNOWN. */
function compareSecrets(writes: Writes, view: PublishView, drafts: readonly ConfigDraft[]): void {
  const users = new Map<string, string>()
  for (const { record } of drafts) for (const { name } of record.secrets ?? []) users.set(name, record.name)
  const missing = [...users.keys()].filter((name) => !view.hasSecret(name)).sort()
  const [first = ''] = missing
  if (missing.length > 0) {
    const message = `${users.get(first)} names the secret ${missing.join(', ')}, which is not there`
    throw new KeeperError('E_SECRET_UNKNOWN', message, { missing })
  }
  for (const name of users.keys()) writes.expect(recordKey(view.namespace, 'secret', name), view.secret(name))
}

function writeDraft(
  writes: Writes,
  view: PublishView,
  draft: ConfigDraft,
  options: PublishOptions,
  isBulk: boolean,
): void {
  const { author, reason, wallMs } = options
  const { record, before, inPlaceOf } = draft
  // No file has this content, so it is recorded as an undo. The hold then keeps comparing the files with its edit.
  const action = inPlaceOf ? 'undo' : options.action
  const source = sourceText(options)
  const key = recordKey(view.namespace, 'config', record.name)
  if (!isBulk) writes.expect(key, before)
  writes.put(key, 'config', record)
  const history = { v: 1, config: record, author, reason, source, wallMs, action, ...approvedBy(options) } as const
  writes.put(recordKey(view.namespace, 'history', record.name, ''), 'history', history, true)
  for (const revision of surplus(view, record.name, before?.record))
    if (!revisionsNeededBy(record).includes(revision)) writes.delete(historyKey(view.namespace, record.name, revision))
}

/** Replaces the delivery fields, which a restored old revision may carry, with those of this change set. */
function withDelivery(draft: ConfigDraft, { spreadMs = 0 }: PublishOptions, staged: boolean): ConfigDraft {
  const { record, before, operating } = draft
  // `stagedFrom` is the revision that processes keep until the rollout reaches them; 0 for a new config.
  // `operating` is set for a change of a role file that needs no rollout, such as a new `count`.
  const { spreadMs: _spread, stagedFrom: _staged, stagedBy: _by, startOnlyBefore: _marks, ...content } = record
  const staging = operating ?? (staged && { stagedFrom: before?.modRevision ?? 0 })
  const delivery = { ...(spreadMs > 0 && { spreadMs }), ...staging, ...earlierMarks(record, before?.record) }
  return { ...draft, record: { ...content, ...delivery } }
}

const approvedBy = ({ approved }: PublishOptions) => (approved ? { approved } : {})

const sourceText = ({ source, gitCommit }: PublishOptions): string =>
  gitCommit === '' ? source : `${source} @ ${gitCommit}`

/**
 * The oldest revisions beyond the retention limit, a few at a time, and never the live one. Expiry by age is left to
 * the sweeper, because a single reading of the wall clock may be wrong.
 */
function surplus(view: PublishView, name: string, live: ConfigRecord | undefined): number[] {
  const revisions = view.historyRevisions(name)
  // The size is taken from the live config, because the new one's blobs are not in the store yet.
  const tooMany = revisions.length + 1 - revisionsToKeep(view, live)
  return revisions.slice(0, Math.max(0, Math.min(tooMany, revisions.length - 1, limits.historyTrimsPerPublish)))
}

/** Puts a hold on each config, so that no source overwrites it. `rollout` is the one that goes back. */
export function writeHolds(
  writes: Writes,
  view: PublishView,
  names: readonly string[],
  { author, reason, wallMs, action, isTakeBack }: PublishOptions,
  rollout: string | undefined,
): void {
  const record: HoldRecord = {
    v: 1,
    author,
    reason,
    wallMs,
    action,
    ...(rollout !== undefined && { rollout }),
    ...(isTakeBack && { isTakeBack }),
  }
  for (const name of names) writes.put(recordKey(view.namespace, 'hold', name), 'hold', record)
  writes.addToTimeline(view.namespace, wallMs, ...holdEntries('held', names, { author, reason }))
}

/** One timeline entry for each config, or one for all if they are many: the entries of a transaction share a record. */
export function holdEntries(
  kind: 'held' | 'released',
  all: readonly string[],
  by: Pick<TimelineEntry, 'author' | 'reason'>,
): TimelineEntry[] {
  const groups = all.length > limits.eventNamesMax ? [all] : all.map((name) => [name])
  return groups.map((names) => {
    const text = `${briefList(names)} ${names.length > 1 ? 'are' : 'is'} ${kind} by ${by.author}`
    return { kind, text, ...by, names }
  })
}

/** Number of the newest revisions from which the size of one more is estimated. */
const SAMPLED_REVISIONS = 8

export type RetainedView = Pick<PublishView, 'historyRevisions' | 'historyAt' | 'blobBytes' | 'blobPieces'>

/**
 * Returns how many revisions of a config to keep while `newest` is live: as many as `historyRevisionsPerConfig` and
 * `historyBytesPerConfig` allow, but at least two. Blobs that revisions share count once.
 */
export function revisionsToKeep(view: RetainedView, newest: ConfigRecord | undefined): number {
  if (!newest) return limits.historyRevisionsPerConfig
  const bytes = [...new Set(blobsOf(newest))].reduce((sum, hash) => sum + view.blobBytes(hash), 0)
  // Small configs always keep the full number.
  if (bytes * limits.historyRevisionsPerConfig <= limits.historyBytesPerConfig) return limits.historyRevisionsPerConfig
  return revisionsThatFit(bytes, bytesOfOneMore(view, newest.name) ?? bytes)
}

/**
 * Returns how many revisions fit the history's byte limit. `newest` is the size of the live revision, and `other` is
 * what each further revision adds.
 */
export function revisionsThatFit(newest: number, other: number): number {
  const others = Math.floor((limits.historyBytesPerConfig - newest) / Math.max(1, other))
  return Math.min(limits.historyRevisionsPerConfig, 1 + Math.max(1, others))
}

/** The mean bytes that a revision adds; undefined for a config with one revision. */
function bytesOfOneMore(view: RetainedView, name: string): number | undefined {
  const revisions = view.historyRevisions(name).slice(-SAMPLED_REVISIONS).reverse()
  if (revisions.length < 2) return undefined
  const known = new Set<string>()
  let bytes = 0
  for (const [at, revision] of revisions.entries()) {
    const record = view.historyAt(name, revision)
    for (const piece of record ? blobsOf(record.config).flatMap((hash) => view.blobPieces(hash)) : []) {
      if (known.has(piece.hash)) continue
      known.add(piece.hash)
      // The newest revision only fills `known`. Each older one adds the pieces that no newer one has.
      if (at > 0) bytes += piece.bytes
    }
  }
  return bytes / (revisions.length - 1)
}
