import type { KeeperError } from '../../../base/errors.js'
import type { CompileOutput } from '../../../compiler/types.js'
import { hashFor } from '../../../model/audience.js'
import { AGENT_ROLE } from '../../../model/records/deploy.js'
import { ProcessIndex } from '../../../model/touches/process-index.js'
import type { Subject } from '../../../model/touches/subjects.js'
import { touchGroupsOf } from '../../../model/touches.js'
import { comparisonOf } from '../plan/deltas.js'
import { planChangeSet } from '../plan/plan.js'
import { staleness } from '../plan/staleness.js'
import { plannedWatch } from '../plan/watch.js'
import type { ChangeSetPlan, PlannedName, PublishOptions, PublishView } from '../types.js'
import { reviewConfig } from './review-config.js'
import type { Review, ReviewedProcess } from './types.js'

export interface ReviewOptions {
  /** The plan that was shown earlier. The review reports E_MOVED if the live configs have changed since. */
  readonly planned?: readonly PlannedName[] | undefined
  /** Compares with all live configs, not with the source's last publish. Ignores configs that the files lack. */
  readonly againstLive?: boolean
  /** Gives the name under which the client may see a process. Default: its instance. */
  readonly nameOf?: (labels: ReviewedProcess['labels']) => string
  /** The config whose outcomes are all listed, beyond `limits.planOutcomesMax`. */
  readonly wholeOf?: string
}

/** Refusals that do not stop a review, because a takeover resolves them. */
const resolvedByTakeover = new Set(['E_NOT_OWNER', 'E_STALE_SOURCE'])

/**
 * Shows what a publish of compiled files would change, for which processes, and what would refuse or park it.
 * Writes nothing. Configs of other sources are shown as they would be after a takeover. Held configs are listed.
 */
export function reviewPublish(
  stored: PublishView,
  output: CompileOutput,
  options: PublishOptions,
  processes: readonly ReviewedProcess[],
  { planned, againstLive = false, nameOf = ({ instance = '' }) => instance, wholeOf }: ReviewOptions = {},
): Review {
  const view = { ...stored, processes: () => processes.map(({ labels }) => labels) }
  const { plan, refusals } = againstLive ? planAgainstLive(view, output, options) : planAnyway(view, output, options)
  const stale = planned && staleness(view, planned, plan.drafts)
  const { blobs = output.blobs } = plan
  const { touches } = plan
  const sessions = processes.filter(({ labels }) => `${labels.cluster}/${labels.role}` !== AGENT_ROLE)
  const index = new ProcessIndex(sessions)
  const byLabels = new Map(sessions.map((process) => [process.labels, process]))
  const processOf = ({ labels }: Subject): ReviewedProcess =>
    byLabels.get(labels) ?? { instance: nameOf(labels), labels, state: 'connected' }
  const configs = plan.drafts.map((draft) => {
    const { record, before } = draft
    const touched = touches.byConfig.get(record.name)?.map(processOf) ?? []
    const isTouched = new Set(touched)
    const unchanged = index
      .of(before?.record.removed ? undefined : before?.record.audience, record.removed ? undefined : record.audience)
      .filter((one) => !isTouched.has(one) && hashFor(before?.record, one.labels) === hashFor(record, one.labels))
    // A comparison keeps parsed values, so each config gets its own.
    const comparison = comparisonOf({ fresh: blobs, stored: view })
    return reviewConfig(draft, comparison, { touched, unchanged }, record.name === wholeOf)
  })
  return {
    revision: view.revision,
    configs,
    records: plan.drafts.map(({ record }) => record),
    touches: touchGroupsOf(touches),
    processes: plan.drafts.length > 0 ? touches.total : sessions.length,
    affected: touches.touched.length,
    unknown: touches.touched.filter(({ subject }) => byLabels.get(subject.labels)?.state === 'unknown').length,
    blobs,
    refusals: stale ? [...refusals, stale] : refusals,
    operations: againstLive ? [] : [...plan.puts, ...plan.deletes],
    holds: plan.held,
    files: plan.files,
    guards: plan.guards,
    rollouts: plan.rollouts ?? [],
    ...(!againstLive && plannedWatch(plan)),
  }
}

interface Planned {
  readonly plan: ChangeSetPlan
  readonly refusals: readonly KeeperError[]
}

/** Plans the publish. If a takeover would resolve all refusals, it returns them with the plan of that takeover. */
function planAnyway(view: PublishView, output: CompileOutput, options: PublishOptions): Planned {
  const source = view.source(options.source)
  const plan = planChangeSet(view, output, source, options)
  const refusals = plan.problems
  if (refusals.length === 0 || !refusals.every(({ code }) => resolvedByTakeover.has(code))) return { plan, refusals }
  return { plan: planChangeSet(view, output, source, { ...options, takeover: true }), refusals }
}

function planAgainstLive(view: PublishView, output: CompileOutput, options: PublishOptions): Planned {
  const release = output.configs.map(({ name }) => name).filter((name) => view.hold(name) !== undefined)
  const plan = planChangeSet(view, output, undefined, { ...options, takeover: true, release })
  return { plan, refusals: plan.problems }
}
