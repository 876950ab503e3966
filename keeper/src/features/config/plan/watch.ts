import { limits } from '../../../base/limits.js'
import { ACCESS_CONFIG } from '../../../model/records/access.js'
import type { StoredVerdict, VerdictRecord } from '../../../model/records/verdict.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordKey } from '../../../model/records.js'
import { concernsOnlyLaterChanges, differInOperatingKeys } from '../../../model/rollout/operating.js'
import type { ConfigDraft, StagedChange, Staging } from '../../../model/rollout/staging.js'
import { concerns, roleSpecsOf } from '../../../model/touches/subjects.js'
import { untried, writeVerdict, writeWatch } from '../../../model/verdict/stored.js'
import type { Writes } from '../../../model/writes.js'
import type { ChangeSetPlan, PublishOptions, PublishResult, PublishView } from '../types.js'

type Planned = Pick<StagedChange, 'drafts' | 'blobs' | 'touches'>

const blobsIn =
  (view: PublishView, { blobs }: Planned): PublishView['blob'] =>
  (hash) =>
    blobs.get(hash) ?? view.blob(hash)

/** False for `--now`, for `keeper dev`, and if the change reaches a role with `takeBack: false`. */
export function mayGoBack(view: PublishView, change: Planned, { skipsSteps, neverGoesBack }: PublishOptions): boolean {
  if (skipsSteps || neverGoesBack) return false
  const keeping = roleSpecsOf(view, change.drafts, blobsIn(view, change)).filter(({ after }) => !after.takesBack)
  return !keeping.some(({ role }) => change.touches.touched.some(({ subject }) => subject.role === role))
}

/**
 * Begins the watch. `goesBack` is the result of `mayGoBack` for files and for `rotate --rollout`, and false for all
 * else. Without steps, a change set also stays if it has no earlier value to go back to.
 */
export function writeChangeWatch(
  writes: Writes,
  view: PublishView,
  change: Planned,
  options: PublishOptions,
  { goesBack = false, staging }: { readonly goesBack?: boolean; readonly staging?: Staging } = {},
): void {
  if (!view.storesVerdicts) return
  const { wallMs, watchMs = limits.changeWatchMs } = options
  // A process must not undo a restriction by failing, and capacity that was added in an incident must stay.
  const isKept = ({ record, before, rotatedAt }: ConfigDraft): boolean =>
    record.name === ACCESS_CONFIG ||
    (before !== undefined && !rotatedAt && differInOperatingKeys(record, before.record, blobsIn(view, change)))
  const keptNames = change.drafts.filter(isKept).map(({ record }) => record.name)
  const hasEarlier = change.drafts.some((draft) => draft.before && !draft.before.record.removed && !isKept(draft))
  const steppedRoles = staging && !staging.isAtOnce ? staging.roles.map(({ role }) => role) : []
  const effective = change.drafts.filter((draft) => !concernsOnlyLaterChanges(draft, blobsIn(view, change)))
  // An instance that is stopped has no touch, but is meant to run the change.
  const deployed = roleSpecsOf(view, change.drafts, blobsIn(view, change)).flatMap(({ role, after }) =>
    after.deploy && effective.some(concerns(role)) ? role : [],
  )
  const isWatched = (role: string): boolean => !steppedRoles.includes(role)
  const hasProcesses = deployed.some(isWatched) || change.touches.touched.some(({ subject }) => isWatched(subject.role))
  writeWatch(writes, {
    wallMs,
    watchMs,
    subject: {
      kind: 'change',
      goesBack: goesBack && (hasEarlier || steppedRoles.length > 0),
      ...(options.watchMs !== undefined && !mayGoBack(view, change, options) && { isKept: true }),
      ...(keptNames.length > 0 && { keptNames }),
      ...(steppedRoles.length > 0 && { steppedRoles }),
    },
    ...(view.storeEpoch !== undefined && { storeEpoch: view.storeEpoch }),
    ...(!hasProcesses && { result: untried(wallMs) }),
  })
}

/** The field `watch` of a result. It is absent if the change concerns no process. */
export function watchField(record: VerdictRecord | undefined): Pick<PublishResult, 'watch'> {
  if (record?.subject.kind !== 'change') return {}
  const { goesBack, steppedRoles } = record.subject
  if (steppedRoles) return { watch: { watchMs: 0, goesBack } }
  return record.result?.cause === 'untried' ? {} : { watch: { watchMs: record.watchMs, goesBack } }
}

/** The same for the watch that a plan begins. */
export function plannedWatch({ puts }: Pick<ChangeSetPlan, 'puts'>): Pick<PublishResult, 'watch'> {
  const key = recordKey(DEFAULT_NAMESPACE, 'verdict', '')
  const put = puts.find((one) => one.revisionSuffix && Buffer.compare(one.key, key) === 0)
  return watchField(put && decodeRecord('verdict', put.value))
}

/** Ends the watches of the change sets that this one undoes. A verdict that is `good` stays so. */
export function writeWentBack(writes: Writes, view: PublishView, options: PublishOptions): void {
  const { undoes, alsoUndoes = [], isPart, author, reason, wallMs, verdict } = options
  if (undoes === undefined || (isPart && !verdict) || !view.storesVerdicts) return
  const ids = new Set([undoes, ...alsoUndoes])
  const undone: StoredVerdict = { is: 'bad', cause: 'went-back', reason: `undone by ${author}`, role: '', wallMs }
  const running = view.rollouts().filter(({ record }) => ids.has(record.id) && !record.ended)
  const sets = view.changeSets(limits.undoChangeSetsMax).filter(({ record }) => ids.has(record.id))
  for (const revision of new Set([...sets.map((one) => one.modRevision), ...running.map((one) => one.revision)])) {
    const watched = view.watched(revision)
    const { result, end } = watched?.record ?? {}
    const isRollingOut = running.some((one) => one.revision === revision)
    if (!watched || end?.as === 'went-back' || (result?.is === 'good' && !isRollingOut)) continue
    writeVerdict(writes, watched, {
      result: result?.is === 'bad' ? result : (verdict ?? undone),
      end: { as: 'went-back', author, reason, wallMs },
    })
  }
}
