/**
 * Plans interventions: rollbacks, undos and edits, which change live configs without their source. They have the same
 * writes, holds and guards whether they are published at once or approved later.
 */

import type { ConfigRecord, Decision, ParkedIntervention, PendingRecord } from '../../../model/records/config.js'
import { recordKey, recordRange, type TimelineEntry } from '../../../model/records.js'
import { markOperating } from '../../../model/rollout/operating.js'
import type { ConfigDraft } from '../../../model/rollout/staging.js'
import { deployGuards, rolloutConflicts } from '../../../model/rollout/staging.js'
import { writeGoingBack, writeLastStep } from '../../../model/rollout/writes.js'
import { prefixOf } from '../../../model/sources.js'
import { touchesOf } from '../../../model/touches.js'
import { Writes } from '../../../model/writes.js'
import { blobsOf, digestOf } from '../records/digest.js'
import { ownersOf, sourceFinder } from '../records/owners.js'
import { writeDrafts, writeHolds } from '../records/writes.js'
import type { ChangeSetPlan, PublishOptions, PublishView } from '../types.js'
import { deltaOf } from './deltas.js'
import { noChange } from './drafts.js'
import { guardsOf, noAffectedLimit } from './guards.js'
import { carryRevisions } from './variants.js'
import { writeChangeWatch, writeWentBack } from './watch.js'

/**
 * Returns the plan that writes `wanted`, the new config records, and sets the holds. `blobs` has the values that the
 * store lacks. Guards do not apply to the undo of a running rollout. Any other change of that rollout's configs is
 * refused, unless it changes only operating keys: role file keys, such as `count`, that need no rollout.
 */
export function planIntervention(
  view: PublishView,
  wanted: readonly ConfigDraft[],
  intervention: ParkedIntervention,
  options: PublishOptions,
  blobs: ReadonlyMap<string, Uint8Array> = new Map<string, Uint8Array>(),
): ChangeSetPlan {
  const running = view.rollouts().filter(({ record }) => !record.ended)
  const { undoes, isPart, holds } = intervention
  // A part of the change set may lie outside its rollout, as the access file does.
  const undone = running.find(
    ({ record }) => record.id === undoes && (!isPart || holds.some((name) => record.names.includes(name))),
  )
  const drafts = undone ? wanted : markOperating(view, { drafts: wanted, blobs })
  const writes = new Writes()
  const wentBack = options.isTakeBack ? undoes : undone?.record.id
  const touches = touchesOf(view, { drafts, blobs })
  if (drafts.length > 0) {
    writeIntervention(writes, view, drafts, intervention, options, wentBack)
    writeChangeWatch(writes, view, { drafts, blobs, touches }, options)
  }
  if (undone) writeGoingBack(writes, undone, isPart ? holds : undone.record.names, options)
  for (const source of undone ? [undone.record.source] : (options.unpublishedFrom ?? []))
    writeUnpublished(writes, view, source, drafts)
  const { puts, deletes, compares } = writes
  const values = { fresh: blobs, stored: view }
  return {
    puts,
    deletes,
    compares,
    drafts,
    touches,
    intervention,
    held: [],
    problems: undone ? [] : rolloutConflicts(running, drafts),
    guards:
      options.approved || options.isTakeBack || undone
        ? []
        : [...guardsOf(drafts, touches, options.affected ?? noAffectedLimit), ...deployGuards(view, { drafts, blobs })],
    deltas: drafts.map(({ record, before }) => deltaOf(before, record, touches, values)),
    blobsNeeded: [...new Set(drafts.flatMap(({ record }) => blobsOf(record)))].filter((hash) => !view.hasBlob(hash)),
  }
}

function writeIntervention(
  writes: Writes,
  view: PublishView,
  drafts: readonly ConfigDraft[],
  { holds, compiledAt, ...undo }: ParkedIntervention,
  options: PublishOptions,
  rollout: string | undefined,
): void {
  writeDrafts(writes, view, drafts, { ...options, ...undo })
  writeWentBack(writes, view, { ...options, ...undo })
  writeHolds(writes, view, holds, options, rollout)
  if (compiledAt !== undefined) writes.expectUnwritten(recordRange(view.namespace, 'config'), view.revision)
  const names = new Set(drafts.map(({ record }) => record.name))
  // Delete each parked intervention that changes one of the same configs. If this one was parked, that includes it.
  for (const { record } of view.pending()) {
    if (!record.intervention || !record.changes.some(({ name }) => names.has(name))) continue
    writes.delete(recordKey(view.namespace, 'pending', record.id))
    if (record.id !== options.changeSet && !record.rejected)
      writes.addToTimeline(view.namespace, options.wallMs, supersededEntry(record, options))
  }
}

/** Builds the timeline entry for a parked intervention that is dropped, because this one changes the same configs. */
const supersededEntry = (record: PendingRecord, { action, author, changeSet }: PublishOptions): TimelineEntry => ({
  kind: 'superseded',
  text: `${titleOf(record)} gave way to the ${action} by ${author}`,
  author,
  changeSet,
})

/** The name of a parked change set in the timeline. */
export const titleOf = ({ id, source, action, intervention }: PendingRecord): string =>
  intervention ? `${action} ${id}` : `${id} of ${source}`

/** The records of drafts without their change set id, so that equal drafts have equal content. */
export const parkedContent = (drafts: readonly ConfigDraft[]): ConfigRecord[] =>
  drafts.map(({ record }) => ({ ...record, changeSet: '' }))

/** Rebuilds the parked drafts on top of the live configs. */
export const draftsOf = (view: PublishView, content: readonly ConfigRecord[], changeSet: string): ConfigDraft[] =>
  content.map((parked) => {
    const before = view.config(parked.name)
    if (parked.removed) return { record: { ...parked, changeSet }, before }
    return { record: { ...parked, variants: carryRevisions(parked, before), changeSet }, before }
  })

/** Configs of the same source that were published after the intervention was compiled. */
export function publishedSince(view: PublishView, { compiledAt, holds: [edited = ''] }: ParkedIntervention): string[] {
  if (compiledAt === undefined) return []
  const sourceOf = sourceFinder(view)
  const newer = view.configs().flatMap(({ record, modRevision }) => (modRevision > compiledAt ? [record.name] : []))
  return newer.filter((name) => sourceOf(name) === sourceOf(edited))
}

/**
 * Removes the configs that `drafts` take back from their source's record of published configs. Otherwise a later
 * publish of a fixed program would omit the config that was reverted with the bad one.
 */
function writeUnpublished(writes: Writes, view: PublishView, name: string, drafts: readonly ConfigDraft[]): void {
  const source = view.source(name)
  if (!source) return
  const published = new Map(Object.entries(source.record.published))
  const { prefixes } = ownersOf(view)
  for (const { record } of drafts) {
    const owner = prefixes.get(prefixOf(record.name)) ?? name
    if (record.removed) published.delete(record.name)
    else if (owner === name) published.set(record.name, digestOf(record))
  }
  const key = recordKey(view.namespace, 'source', name)
  writes.expect(key, source)
  writes.put(key, 'source', { ...source.record, published: Object.fromEntries(published) })
}

/**
 * Plans `keeper approve` for a running rollout, which then jumps to its last step. The plan writes no config. It lists
 * the rollout's configs as drafts only so that the client's permission is checked for each.
 */
export function planLastStep(view: PublishView, id: string, by: Decision): ChangeSetPlan {
  const writes = new Writes()
  const configs = writeLastStep(writes, view, id, by).record.names.flatMap((name) => view.config(name) ?? [])
  const drafts = configs.map((before) => ({ record: before.record, before }))
  const { puts, deletes, compares } = writes
  return { ...noChange, puts, deletes, compares, drafts }
}
