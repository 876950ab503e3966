import { KeeperError } from '../../../base/errors.js'
import type { ConfigDraft } from '../../../model/rollout/staging.js'
import { digestOf } from '../records/digest.js'
import type { PlannedName, PublishView } from '../types.js'

/** The draft as `keeper plan` shows it. */
export const plannedOf = ({ record, before }: ConfigDraft): PlannedName => ({
  name: record.name,
  fromRevision: before?.modRevision ?? 0,
  digest: record.removed ? '' : digestOf(record),
})

/** Returns E_MOVED if the drafts differ from the plan that was shown, because the live configs changed meanwhile. */
export function staleness(
  view: PublishView,
  planned: readonly PlannedName[],
  drafts: readonly ConfigDraft[],
): KeeperError | undefined {
  const before = new Map(planned.map((one) => [one.name, one]))
  const now = new Map(drafts.map((draft) => [draft.record.name, plannedOf(draft)]))
  const names = [...new Set([...before.keys(), ...now.keys()])].sort()
  const moved = names.filter((name) => !isSame(before.get(name), now.get(name)))
  if (moved.length === 0) return undefined
  const reasons = moved.slice(0, 5).map((name) => describeChange(view, name, before.get(name), now.get(name)))
  const more = moved.length > 5 ? ` and ${moved.length - 5} more` : ''
  return new KeeperError('E_MOVED', `not as planned any more: ${reasons.join('; ')}${more}`, {
    names: moved.slice(0, 100),
  })
}

const isSame = (a: PlannedName | undefined, b: PlannedName | undefined): boolean =>
  a !== undefined && b !== undefined && a.fromRevision === b.fromRevision && a.digest === b.digest

function describeChange(view: PublishView, name: string, was?: PlannedName, is?: PlannedName): string {
  const live = view.config(name)?.modRevision ?? 0
  if (was && live !== was.fromRevision)
    return `${name} was ${revisionText(was.fromRevision)} and is ${revisionText(live)} now`
  if (!was) return `${name} would change, although the plan left it unchanged`
  if (!is) return `${name} would not change any more`
  return `${name} would get another value than planned`
}

const revisionText = (revision: number): string => (revision === 0 ? 'not there' : `r${revision}`)
