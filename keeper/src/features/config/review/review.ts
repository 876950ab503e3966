import type { KeeperError } from '../../../base/errors.js'
import type { CompileOutput } from '../compile/types.js'
import { comparisonOf } from '../plan/deltas.js'
import { planChangeSet } from '../plan/plan.js'
import { type Resizing, resizingBy } from '../plan/slot-notes.js'
import { staleness } from '../plan/staleness.js'
import type { ChangeSetPlan, PlannedName, PublishOptions, PublishView } from '../types.js'
import { ProcessIndex } from './process-index.js'
import { reviewConfig } from './review-config.js'
import type { LiveProcess, Review } from './types.js'

export interface ReviewOptions {
  /** The plan that was shown earlier. The review reports E_MOVED if the live configs have changed since. */
  readonly planned?: readonly PlannedName[] | undefined
  /** Compares with all live configs, not with the source's last publish. Ignores configs that the files lack. */
  readonly againstLive?: boolean
}

/** Refusals that do not stop a review, because a takeover resolves them. */
const resolvedByTakeover = new Set(['E_NOT_OWNER', 'E_STALE_SOURCE'])

/**
 * Shows what a publish of compiled files would change, for which processes, and what would refuse or park it.
 * Writes nothing. Configs of other sources are shown as they would be after a takeover. Held configs are listed.
 */
export function reviewPublish(
  view: PublishView,
  output: CompileOutput,
  options: PublishOptions,
  processes: readonly LiveProcess[],
  { planned, againstLive = false }: ReviewOptions = {},
): Review {
  const { plan, refusals } = againstLive ? planAgainstLive(view, output, options) : planAnyway(view, output, options)
  const stale = planned && staleness(view, planned, plan.drafts)
  return {
    ...reviewDrafts(view, plan, output, processes),
    refusals: stale ? [...refusals, stale] : refusals,
    operations: againstLive ? [] : [...plan.puts, ...plan.deletes],
    holds: plan.held,
    guards: plan.guards,
    rollouts: plan.rollouts ?? [],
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

function reviewDrafts(
  view: PublishView,
  plan: ChangeSetPlan,
  output: Pick<CompileOutput, 'blobs'>,
  processes: readonly LiveProcess[],
): Omit<Review, 'refusals' | 'operations' | 'holds' | 'guards' | 'rollouts'> {
  const index = new ProcessIndex(processes)
  const affected = new Set<LiveProcess>()
  const blob = (hash: string) => output.blobs.get(hash) ?? view.blob(hash)
  const configs = plan.drafts.map((draft) => {
    const resizing = resizingBy(view, draft.record, blob)
    const restarted = resizing ? restartedBy(resizing, view, index) : []
    // A comparison keeps parsed values, so each config gets its own.
    const comparison = comparisonOf({ fresh: output.blobs, stored: view })
    return reviewConfig(draft, index, comparison, (process) => affected.add(process), restarted)
  })
  return {
    revision: view.revision,
    configs,
    records: plan.drafts.map(({ record }) => record),
    processes: processes.length,
    affected: affected.size,
    unknown: [...affected].filter(({ state }) => state === 'unknown').length,
  }
}

/** The processes that a new slot count restarts: the slot holders, or all processes of a role that had no slots. */
function restartedBy({ role, from }: Resizing, view: PublishView, index: ProcessIndex): LiveProcess[] {
  const processes = index.all.filter(({ labels }) => `${labels.cluster}/${labels.role}` === role)
  if (from === undefined) return processes
  const holders = view.slotHolders(role)
  return processes.filter(({ instance }) => holders.has(instance))
}
