/** What a change in waves needs beyond an ordinary publish. */

import { briefList } from '../../../base/brief-list.js'
import { KeeperError } from '../../../base/errors.js'
import { oneLine } from '../../../base/one-line.js'
import { needed } from '../../../model/grants.js'
import { quotesProcess } from '../../../model/revert-reasons.js'
import { isOwnFile, plainName } from '../../../model/sources.js'
import type { Wave } from '../../../model/waves.js'
import type { Rights } from '../../../session/rights.js'
import { staleness } from '../plan/staleness.js'
import type { PublishRequest } from '../requests.js'
import { changedTypes } from '../review/review-config.js'
import type { ChangeSetPlan, PublishView } from '../types.js'

/** Throws E_PERMISSION unless the client can see whether the change is good, and can take it back. */
export function requireWaveRights(rights: Rights, { needsUndo }: Wave, { drafts }: ChangeSetPlan): void {
  // The permission on a source's own files follows from that on its configs.
  const names = drafts.map(({ record }) => record.name).filter((name) => !isOwnFile(name))
  for (const wanted of needsUndo ? (['read', 'undo'] as const) : (['read'] as const)) {
    const name = names.find((one) => !rights.may(wanted, one))
    if (name === undefined) continue
    const [permission, on] = needed(wanted, name)
    const purpose = wanted === 'read' ? 'watch the change' : 'take a failed change back'
    const message = `${rights.principal} lacks the permission ${permission} on ${on || name}, which waves need to ${purpose}`
    throw rights.refused(new KeeperError('E_PERMISSION', message))
  }
}

/**
 * E_HELD if a hold concerns a config that the other sites would get. They would get it in a form that this site has not
 * tried.
 */
export function holdProblem(
  view: PublishView,
  { held, files }: ChangeSetPlan,
  { leftOut, changeSet }: Wave,
): KeeperError | undefined {
  const kept = [...new Set([...(files?.waiting ?? []), ...(files?.differing.filter(view.hold) ?? [])])]
  const isAround = leftOut !== undefined
  // A dry run reports what to leave out. A publish is refused only for holds that were set since the dry run.
  const known = new Set(leftOut)
  const names = isAround ? (files?.waiting ?? []).filter((name) => changeSet && !known.has(plainName(name))) : kept
  if (names.length === 0) return undefined
  const hold = held[0] ?? view.hold(kept.find(view.hold) ?? '')?.record
  const why = hold
    ? ` (${hold.action || 'rollback'} by ${hold.author}${hold.reason && !quotesProcess(hold) ? `: ${oneLine(hold.reason)}` : ''})`
    : ''
  const advice = files?.advice ? `; ${files.advice}` : ''
  const message = `a hold keeps ${briefList(names)} from changing${why}${advice}`
  return new KeeperError('E_HELD', message, { names: names.slice(0, 100) })
}

/** Adds E_MOVED, E_HELD and E_TYPE_CHANGED to the problems of the plan, if the request asks for these checks. */
export function reviewed(view: PublishView, plan: ChangeSetPlan, request: PublishRequest): ChangeSetPlan {
  const { planned, wave, refuseTypeChanges = false, output } = request
  const stale = planned && staleness(view, planned, plan.drafts)
  const held = wave && holdProblem(view, plan, wave)
  const { blobs = output.blobs } = plan
  const types = refuseTypeChanges && !plan.wayBack?.isAll ? changedTypes(view, plan.drafts, blobs) : undefined
  const problems = [...plan.problems, ...[stale, held, types].flatMap((problem) => problem ?? [])]
  return problems.length > plan.problems.length ? { ...plan, puts: [], deletes: [], problems } : plan
}
