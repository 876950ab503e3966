import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { CompileOutput, Diagnostic } from '../../../compiler/types.js'
import type { Stored } from '../../../model/read.js'
import type { Guard, SourceRecord } from '../../../model/records/config.js'
import { recordKey, recordRange, type TimelineEntry } from '../../../model/records.js'
import { decodeRole, roleOfFile } from '../../../model/role.js'
import { markOperating } from '../../../model/rollout/operating.js'
import type { Rollout } from '../../../model/rollout/record.js'
import { type ConfigDraft, planStaging, type StagedChange, type Staging } from '../../../model/rollout/staging.js'
import { writeBeginning } from '../../../model/rollout/writes.js'
import { plainName } from '../../../model/sources.js'
import { touchesOf } from '../../../model/touches.js'
import { Writes } from '../../../model/writes.js'
import { blobsOf } from '../records/digest.js'
import {
  asPushed,
  foreignRemovals,
  type OtherOwner,
  ownerProblems,
  sourceRecord,
  withoutPrefixes,
} from '../records/owners.js'
import { BULK_CONFIGS, holdEntries, writeDrafts } from '../records/writes.js'
import type { ChangeSetPlan, PublishOptions, PublishView } from '../types.js'
import { approvedAhead, withStops } from './approval.js'
import { deltaOf } from './deltas.js'
import { noChange } from './drafts.js'
import { clusterFileGuards, guardsOf, listGuards, noAffectedLimit } from './guards.js'
import { type Proposal, propose } from './proposal.js'
import { runOnceGuards } from './slot-notes.js'
import { mayGoBack, writeChangeWatch, writeWentBack } from './watch.js'
import {
  narrowed,
  revertedParking,
  type WayBack,
  wayBackText,
  waysBack,
  withReverts,
  writeWayBack,
} from './way-back.js'

/**
 * Plans the transaction for compiled files, without side effects. The plan is empty if nothing differs.
 *
 * Without `takeover`, the plan refuses a directory that lacks a published change, and configs whose prefix (first name
 * segment) another source owns. `proposal.ts` says which configs it writes.
 */
export function planChangeSet(
  view: PublishView,
  output: CompileOutput,
  source: Stored<SourceRecord> | undefined,
  options: PublishOptions,
): ChangeSetPlan {
  const plan = planFiles(view, output, source, options)
  const approved = approvedAhead(view, plan, output.configs, options)
  return approved ? planFiles(view, output, source, { ...options, approved }) : plan
}

function planFiles(
  view: PublishView,
  output: CompileOutput,
  source: Stored<SourceRecord> | undefined,
  options: PublishOptions,
): ChangeSetPlan {
  if (!output.ok) return refused(invalid(output))
  // An older keeper could approve or resume the change set, and would send it by steps.
  if (options.skipsSteps && view.hasOlderKeepers)
    return refused(new KeeperError('E_UNSUPPORTED', '--now needs all keepers upgraded: see `keeper member list`'))
  const proposal = propose(view, output, source?.record, options)
  const countsErrors = ({ record }: ConfigDraft): boolean =>
    roleOfFile(record.name) !== undefined && !!decodeRole(record, (hash) => output.blobs.get(hash)).errors
  // An older leader would ignore the key, and call a failing release done.
  if (view.hasOlderKeepers && proposal.drafts.some(countsErrors))
    return refused(new KeeperError('E_UNSUPPORTED', '`errors` needs all keepers upgraded: see `keeper member list`'))
  const names = output.configs.map(({ name }) => name)
  const foreign = foreignRemovals(source?.record, names, options)
  const problems = [...ownerProblems(proposal.otherOwners, source, options), ...proposal.stale, ...foreign]
  if (problems.length > 0) return refused(...problems)
  const drafts = markOperating(view, { drafts: withStops(proposal.drafts, options.approved), blobs: output.blobs })
  const ways = waysBack(view, { ...proposal, drafts }, options)
  const blobs = ways[0] ? new Map([output, ...ways].flatMap((one) => [...one.blobs])) : output.blobs
  const [first] = ways
  if (!options.onlyBack) {
    const reverting = ways.flatMap((way) => (way.why === 'reverted' ? way.drafts : []))
    const whole = { ...withReverts({ ...proposal, drafts }, reverting), blobs }
    return { ...planProposal(view, whole, source, options, ways), blobs }
  }
  const part = { ...narrowed(proposal, source?.record, first?.drafts ?? []), blobs }
  if (first) return { ...planProposal(view, part, source, { ...options, release: [] }, [first]), blobs }
  const parked = revertedParking(view, proposal, options)
  if (!parked) return noChange
  const wayBack = { texts: [`${parked.id} was parked, and is dropped: its files were reverted`], isAll: true }
  return { ...planProposal(view, part, source, { ...options, release: [] }), wayBack }
}

function planProposal(
  view: PublishView,
  proposal: Proposal & Pick<StagedChange, 'blobs'>,
  source: Stored<SourceRecord> | undefined,
  options: PublishOptions,
  ways: readonly WayBack[] = [],
): ChangeSetPlan {
  const { drafts, blobs } = proposal
  const change = { ...proposal, touches: touchesOf(view, { drafts, blobs }) }
  // Steps and guards apply only to the new changes, as if the reverted ones had already ended.
  const back = new Set(ways.flatMap((way) => way.drafts))
  const rest = drafts.filter((draft) => !back.has(draft))
  const forward =
    back.size === 0 ? change : { ...change, drafts: rest, touches: touchesOf(view, { drafts: rest, blobs }) }
  const rollouts = (): Rollout[] => view.rollouts().filter(({ record }) => !ways.some(({ id }) => id === record.id))
  const staging = planStaging({ ...view, rollouts }, forward, options)
  if (staging.problems.length > 0) return refused(...staging.problems)
  const writes = new Writes()
  const [way] = ways
  const undoing = way && way.why !== 'restored' && { undoes: way.id }
  const goesBack = mayGoBack(view, change, options)
  if (drafts.length > 0) {
    writeDrafts(writes, view, drafts, { ...options, ...undoing }, staging.roles.length > 0)
    writeWentBack(writes, view, { ...options, ...undoing })
    writeChangeWatch(writes, view, change, options, { goesBack: goesBack && !way && !staging.isAtOnce, staging })
  }
  if (way) writeWayBack(writes, way, options)
  if (staging.roles.length > 0) writeBeginning(writes, view, drafts, staging, options, goesBack)
  writeSources(writes, view, source, proposal, options)
  expectTargets(writes, view, drafts, proposal.published)
  writeReleases(writes, view, proposal, options)
  writeSuperseded(writes, view, options)
  const wayBack = {
    texts: ways.map(wayBackText),
    isAll: ways.length === 1 && way?.why !== 'outdated' && rest.length === 0,
  }
  return {
    ...checked(view, change, staging, writes, guardsFor(view, forward, staging, options)),
    ...(way && { wayBack }),
  }
}

function guardsFor(
  view: PublishView,
  { drafts, blobs, touches, guards = [] }: StagedChange & Proposal,
  staging: Staging,
  options: PublishOptions,
): Guard[] {
  const { approved, affected = noAffectedLimit } = options
  if (approved) return []
  const staged = new Set(staging.roles.map(({ role }) => role))
  return [
    ...guardsOf(drafts, touches, affected, staged),
    ...clusterFileGuards(drafts),
    ...staging.guards,
    ...listGuards(view, { drafts, blobs }),
    ...runOnceGuards(view, { drafts, blobs }),
    ...guards,
  ]
}

/** Adds conditions that the referenced configs are unchanged, because their values are compiled into the change set. */
function expectTargets(
  writes: Writes,
  view: PublishView,
  drafts: readonly ConfigDraft[],
  published: Proposal['published'],
): void {
  // A bulk change set gets no condition for each config.
  if (drafts.length > BULK_CONFIGS) return
  const own = new Set(drafts.map(({ record }) => record.name))
  const refs = new Set(drafts.flatMap(({ record }) => record.refs ?? []))
  const targets =
    refs.size > 0 ? Object.keys(published).filter((name) => refs.has(plainName(name)) && !own.has(name)) : []
  for (const name of targets) writes.expect(recordKey(view.namespace, 'config', name), view.config(name))
}

const refused = (...problems: KeeperError[]): ChangeSetPlan => ({ ...noChange, problems })

export function invalid(output: CompileOutput): KeeperError {
  const errors = output.diagnostics.filter((diagnostic) => diagnostic.severity === 'error')
  const first = errors[0]
  const place = first ? `${first.file}${first.line ? `:${first.line}:${first.column ?? 1}` : ''}: ${first.message}` : ''
  const message = `${errors.length} ${errors.length === 1 ? 'error' : 'errors'} in the files; first: ${place}`
  return new KeeperError('E_INVALID_CONFIG', message, { errors: errors.length })
}

function writeSources(
  writes: Writes,
  view: PublishView,
  source: Stored<SourceRecord> | undefined,
  proposal: Proposal,
  options: PublishOptions,
): void {
  const { published, otherOwners, drafts, adopted, files } = proposal
  const isIdle = otherOwners.length === 0 && drafts.length === 0 && !adopted
  const put = (name: string, record: SourceRecord) =>
    writes.put(recordKey(view.namespace, 'source', name), 'source', record)
  // A pushed commit that is published whole contains all earlier publishes.
  const isWhole = !options.onlyBack && !files.leftOut?.length && files.differing.length === 0
  const isPushed = options.checkout !== undefined && !options.checkout.isUnpushed && isWhole
  const before = source && isPushed ? asPushed(source.record) : source?.record
  if (before && isIdle && sameRecord(before.published, published)) {
    if (before !== source?.record) put(options.source, before)
    return
  }
  const reads = before?.readsRoleOverlays || proposal.readsRoleOverlays
  put(options.source, {
    ...sourceRecord(before, published, proposal, options),
    ...(reads && { readsRoleOverlays: true }),
  })
  for (const owner of otherOwners) {
    put(owner.source, withoutPrefixes(owner.stored.record, owner.prefixes))
    writes.addToTimeline(view.namespace, options.wallMs, takeoverEntry(owner, options))
  }
}

function takeoverEntry(owner: OtherOwner, { source, author, reason }: PublishOptions): TimelineEntry {
  const prefixes = owner.prefixes.map((prefix) => `${prefix}/`)
  const text = `${source} took ${prefixes.join(', ')} over from ${owner.source} (${author})`
  return { kind: 'takeover', text, author, reason, source, names: prefixes }
}

const sameRecord = (a: Readonly<Record<string, string>>, b: Readonly<Record<string, string>>): boolean =>
  Object.keys(a).length === Object.keys(b).length &&
  Object.entries(a).every(([name, digest]) => Object.hasOwn(b, name) && b[name] === digest)

function writeReleases(writes: Writes, view: PublishView, { drafts, files }: Proposal, options: PublishOptions): void {
  const names = [...new Set([...options.release, ...files.released])].filter((name) => view.hold(name))
  // A hold that is set meanwhile makes the transaction fail. One that is released meanwhile does no harm.
  if (drafts.length + names.length > 0) writes.expectUnwritten(recordRange(view.namespace, 'hold'), view.revision)
  for (const name of names) writes.delete(recordKey(view.namespace, 'hold', name))
  writes.addToTimeline(view.namespace, options.wallMs, ...holdEntries('released', names, { author: options.author }))
}

/** Warns of configs in `--release` that have no hold, because their names may be misspelt. */
export const idleReleases = (view: PublishView, release: readonly string[]): Diagnostic[] =>
  [...new Set(release)]
    .filter((name) => !view.hold(name))
    .map((name) => ({
      severity: 'warning',
      rule: 'release/not-held',
      file: '',
      message: `--release ${name}: nobody holds it, so there was nothing to end`,
    }))

export const accessWarnings = (messages: readonly string[] = []): Diagnostic[] =>
  messages.map((message) => ({ severity: 'warning', rule: 'access/unsafe', file: '', message }))

/** Removes the change set that the source had parked, because this one is newer. */
function writeSuperseded(
  writes: Writes,
  view: PublishView,
  { source, wallMs, changeSet, author }: PublishOptions,
): void {
  for (const { record } of view.pending().filter((one) => one.record.source === source && !one.record.intervention)) {
    writes.delete(recordKey(view.namespace, 'pending', record.id))
    const text = `${record.id} of ${source} gave way to what it published since`
    if (record.id !== changeSet && !record.rejected)
      writes.addToTimeline(view.namespace, wallMs, { kind: 'superseded', text, author, source })
  }
}

/** Adds the conditions and deltas, and checks the limit of operations. */
function checked(
  view: PublishView,
  { drafts, held, heldDrafts, files, touches, blobs }: Proposal & StagedChange,
  staging: Staging,
  writes: Writes,
  guards: readonly Guard[],
): ChangeSetPlan {
  // No source record may change meanwhile, or two sources could claim one name.
  writes.expectUnwritten(recordRange(view.namespace, 'source'), view.revision)
  const { puts, deletes, compares } = writes
  if (puts.length + deletes.length + compares.length > limits.changeSetOperationsMax) {
    const message = `the change set touches ${drafts.length} configs; the store takes ${limits.changeSetOperationsMax} operations at once`
    return refused(new KeeperError('E_TOO_LARGE', message, { limit: limits.changeSetOperationsMax }))
  }
  const values = { fresh: blobs, stored: view }
  // If the change set is parked until a rollout or hold ends (`behind`), keep its held configs for that later publish.
  const later = guards.some(({ behind }) => behind) ? heldDrafts : []
  const kept = [...drafts, ...later]
  return {
    puts,
    deletes,
    compares,
    drafts,
    held,
    files,
    heldDrafts: later,
    guards,
    rollouts: staging.isAtOnce ? [] : staging.roles,
    touches,
    deltas: drafts.map(({ record, before }) => deltaOf(before, record, touches, values)),
    blobsNeeded: [...new Set(kept.flatMap(({ record }) => blobsOf(record)))].filter((hash) => !view.hasBlob(hash)),
    problems: [],
  }
}
