/**
 * Operating keys are the keys of a role file that only say how a role is operated, such as `count`. A change of them
 * does not wait for a rollout, and is not reverted with one.
 */

import { isDeepStrictEqual } from 'node:util'
import type { ConfigRecord } from '../records/config.js'
import { decodeRole, type RoleSpec, roleOfFile } from '../role.js'
import type { ConfigDraft, StagedChange, StagingView } from './staging.js'

/** The part of a role file that needs a rollout, as text. */
const rolledOutPartOf = ({ deploy }: RoleSpec): string =>
  JSON.stringify(deploy && [{ ...deploy.program, logs: undefined }, deploy.schedule !== undefined])

/** True for two revisions of a role file that differ at most in operating keys. */
export function differInOperatingKeys(a: ConfigRecord, b: ConfigRecord, blob: StagingView['blob']): boolean {
  if (roleOfFile(a.name) === undefined || a.removed || b.removed) return false
  return rolledOutPartOf(decodeRole(a, blob)) === rolledOutPartOf(decodeRole(b, blob))
}

/** True for a role file that changes only `rollout` or `takeBack`, on which no process depends. */
export function concernsOnlyLaterChanges(
  { record, before, rotatedAt }: ConfigDraft,
  blob: StagingView['blob'],
): boolean {
  if (!before || rotatedAt || !differInOperatingKeys(record, before.record, blob)) return false
  const [now, earlier] = [decodeRole(record, blob), decodeRole(before.record, blob)]
  const { hasRollout, takesBack, steps, watchMs } = now
  return isDeepStrictEqual(now, { ...earlier, hasRollout, takesBack, steps, watchMs })
}

/**
 * Marks the drafts of role files that change only operating keys while a rollout runs. That rollout either contains
 * the role file itself, or rolls other configs out to the role.
 */
export function markOperating(
  view: StagingView,
  { drafts, blobs }: Pick<StagedChange, 'drafts' | 'blobs'>,
): readonly ConfigDraft[] {
  const running = view.rollouts().filter(({ record }) => !record.ended)
  if (running.length === 0) return drafts
  const blob = (hash: string): Uint8Array | undefined => blobs.get(hash) ?? view.blob(hash)
  return drafts.map((draft): ConfigDraft => {
    const { record, before } = draft
    const role = roleOfFile(record.name)
    if (role === undefined || !before) return draft
    const ownRollout = running.find((rollout) => rollout.record.names.includes(record.name))
    const isConcerned = ownRollout || running.some((rollout) => rollout.part(role))
    if (!isConcerned || !differInOperatingKeys(record, before.record, blob)) return draft
    const { stagedFrom = 0 } = before.record
    const staging = ownRollout && { stagedFrom, stagedBy: { id: ownRollout.record.id, revision: ownRollout.revision } }
    return { ...draft, operating: staging ?? {} }
  })
}

/** The earlier revisions that a record's rollout needs to continue or to revert. The history must keep them. */
export const revisionsNeededBy = (record: ConfigRecord | undefined): number[] =>
  record?.stagedBy ? [record.stagedFrom ?? 0, record.stagedBy.revision] : []
