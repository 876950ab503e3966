import { staleness } from '../plan/staleness.js'
import type { PublishRequest } from '../requests.js'
import { changedTypes } from '../review/review-config.js'
import type { ChangeSetPlan, PublishView } from '../types.js'
import { holdProblem } from './wave-checks.js'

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
