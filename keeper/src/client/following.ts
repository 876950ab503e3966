/** Waits for a change, and returns the keepers' last report on it. */

import type { FollowRequest, FollowView__Output, RolloutView__Output } from '@keeper/proto'
import { KeeperError } from '../base/errors.js'
import { isMajority } from '../model/verdict/goal.js'
import { followStream } from './repeating.js'
import { isHalted } from './rollouts.js'
import type { ClientContext, Rollouts } from './types.js'

/** The goal of a wait: a `share` (0 to 1) or, if above 0, a `count` of the processes that match `selector`. */
export interface WaitGoal {
  readonly share: number
  readonly count: number
  readonly selector: Readonly<Record<string, string>>
  readonly timeoutMs: number
  /** The user gave no timeout, so a rollout or a deployment may take longer. */
  readonly hasDefaultTimeout?: boolean
}

export interface Changed {
  readonly names: readonly string[]
  readonly revision: string | number
  readonly hasRollout?: boolean
}

export interface Waited {
  readonly rollouts: Rollouts
  /** Set if a goal below all processes is reached before the rollout ends. `in-doubt` is no success. */
  readonly goal?: 'reached' | 'in-doubt'
  /** Absent unless the rollout is done, or if the signal has aborted. */
  readonly view?: FollowView__Output | undefined
}

/** How many processes get a change, and how many of them the selector of its wait counts. */
export interface Selection {
  readonly all: number
  readonly selected: number
}

/** Undefined without a selector, or if the signal has aborted. */
export async function selectionOf(
  context: ClientContext,
  changed: Changed,
  wait: WaitGoal,
): Promise<Selection | undefined> {
  if (Object.keys(wait.selector).length === 0) return undefined
  const [all, some] = await Promise.all(
    [{}, wait.selector].map((selector) => viewNow(context, changed, { ...wait, selector })),
  )
  return all && some && { all: all.processes, selected: some.processes }
}

export async function awaitChange(context: ClientContext, changed: Changed, wait: WaitGoal): Promise<Waited> {
  const beganAt = performance.now()
  const rolled = changed.hasRollout ? await awaitRollout(context, changed, wait) : { rollouts: [] }
  if (rolled.rollouts.some((one) => one.state !== 'done' || one.undone.length > 0 || isUnreached(one))) return rolled
  // Roles without steps, and processes that the rollout skipped, may not have applied the change yet.
  const timeoutMs = wait.timeoutMs - (wait.hasDefaultTimeout ? 0 : performance.now() - beganAt)
  return { ...rolled, view: await awaitProcesses(context, changed, { ...wait, timeoutMs }) }
}

/** `inconclusive`: the wait has timed out, or the goal is reached but the verdict is inconclusive. */
export type WaitOutcome = 'reached' | 'bad' | 'inconclusive' | 'needs-restart' | 'interrupted'

export function outcomeOf({ rollouts, view, goal }: Waited): WaitOutcome {
  if (rollouts.some(({ state, undone }) => state === 'reverted' || undone.length > 0)) return 'bad'
  if (rollouts.some(hasFailedAndStays) || view?.verdict?.state === 'bad') return 'bad'
  const objection = view && objectionTo(view)
  if (objection) return objection
  if (goal === 'reached' || view?.enough) return 'reached'
  if (!view && rollouts.some(awaitsOperator)) return 'needs-restart'
  if (!view) return rollouts.length > 0 ? 'inconclusive' : 'interrupted'
  const isJudged = view.verdict?.state === 'inconclusive' || view.verdict?.state === 'pending'
  if ((failuresIn(view) > 0 && !isJudged) || view.unbridged.some(({ failed }) => failed)) return 'bad'
  return view.needsRestart > 0 && view.applied + view.needsRestart === view.processes ? 'needs-restart' : 'inconclusive'
}

/** The verdict that overrules a reached goal. The goal counts neither silent processes nor processes without the change. */
export function objectionTo({ enough, verdict }: FollowView__Output): 'bad' | 'inconclusive' | undefined {
  if (!enough || !verdict) return undefined
  if (verdict.state === 'bad') return 'bad'
  return verdict.cause === 'vanished' || verdict.cause === 'harm' ? 'inconclusive' : undefined
}

export const isUnreached = ({ have, silent }: RolloutView__Output): boolean => have === 0 && silent > 0

/** Waits for the end of the rollout while it makes progress, if the goal is a majority. A smaller goal ends the wait once it is reached. */
export async function awaitRollout(context: ClientContext, changed: Changed, wait: WaitGoal): Promise<Waited> {
  const deadline = wait.hasDefaultTimeout ? Number.POSITIVE_INFINITY : performance.now() + wait.timeoutMs
  const request = () => ({ namespace: context.namespace, target: `r${changed.revision}` })
  let before: Rollouts = []
  const mayWait = (): boolean => performance.now() < deadline
  for await (const { rollouts } of followStream(context, 'rollouts', 'Watch', request, mayWait)) {
    const state = rollouts[0]?.state
    if (state === undefined) throw new KeeperError('E_NOT_FOUND', `the rollout r${changed.revision} is no longer known`)
    if (state === 'reverted' || state === 'done' || rollouts.some(hasFailedAndStays)) return { rollouts }
    const isLate = performance.now() >= deadline
    const mayEnd = isLate || !isMajority(wait) || rollouts.some(isStill)
    if (mayEnd && (await isPartialGoalReached(context, changed, wait, rollouts)))
      return { rollouts, goal: isMajority(wait) && rollouts.some(isInDoubt) ? 'in-doubt' : 'reached' }
    const hasHalted = wait.hasDefaultTimeout && rollouts.some(({ verdict }) => isHalted(verdict))
    if (isLate || hasHalted || rollouts.some(awaitsOperator)) return { rollouts }
    context.notify({ kind: 'rolling-out', rollouts, before })
    before = rollouts
  }
  return { rollouts: [] }
}

const hasFailedAndStays = ({ verdict }: RolloutView__Output): boolean =>
  verdict?.state === 'bad' && verdict.fate === 'stays'

/** True if the rollout waits for a restart that only an operator can start. */
const awaitsOperator = ({ verdict }: RolloutView__Output): boolean =>
  isHalted(verdict) && verdict?.cause === 'needs-restart'

const isStill = ({ state, verdict }: RolloutView__Output): boolean => state === 'paused' || isHalted(verdict)

/** `blockedMs` is above 0 as soon as the rollout is blocked, even before it halts. A bad rollout stays while control is paused. */
const isInDoubt = (view: RolloutView__Output): boolean =>
  isStill(view) || view.braked || view.blockedMs > 0 || view.verdict?.state === 'bad'

export const isRoleFile = (name: string): boolean => name.startsWith('_keeper/')

async function isPartialGoalReached(
  context: ClientContext,
  changed: Changed,
  wait: WaitGoal,
  views: Rollouts,
): Promise<boolean> {
  const sum = (field: 'have' | 'processes'): number => views.reduce((all, view) => all + view[field], 0)
  const isForAll = Object.keys(wait.selector).length === 0
  // Without a selector the rollout's own counts can rule the goal out, which saves a call.
  if (sum('have') === 0 || (isForAll && (wait.share === 1 || sum('have') < neededOf(sum('processes'), wait))))
    return false
  return (await viewNow(context, changed, wait))?.enough === true
}

/** At each timeout it starts a new wait, for as long as `extendsTimeout` holds. */
async function awaitProcesses(context: ClientContext, changed: Changed, wait: WaitGoal): Promise<Waited['view']> {
  let view: FollowView__Output | undefined
  const isExtended = (): boolean => view !== undefined && extendsTimeout(view, wait)
  do {
    const deadline = performance.now() + wait.timeoutMs
    const request = () => requestOf(context, changed, wait, Math.max(1, Math.ceil(deadline - performance.now())))
    const mayWait = (): boolean => isExtended() || performance.now() < deadline
    for await (const next of followStream(context, 'changes', 'Follow', request, mayWait)) {
      view = next
      context.notify({ kind: 'followed', view })
      if (view.ended) break
    }
    if (view && isExtended()) context.notify({ kind: 'extended', view })
  } while (isExtended() && !context.signal.aborted)
  return view
}

const failuresIn = ({ rejected, failed, settling }: FollowView__Output): number =>
  rejected + failed + (settling?.unhealthy ?? 0)

/** True while agents are starting processes or metrics are awaited, and enough processes could still reach the goal. */
function extendsTimeout(view: FollowView__Output, wait: WaitGoal): boolean {
  if (!wait.hasDefaultTimeout || view.enough || !view.settling?.deploying) return false
  return view.verdict?.state === 'pending' || view.processes - failuresIn(view) >= neededOf(view.processes, wait)
}

/** How many processes the goal needs. The 1e-9 keeps a floating-point error from rounding up to one more. */
export const neededOf = (processes: number, { share, count }: WaitGoal): number =>
  count > 0 ? count : Math.ceil(processes * share - 1e-9)

const requestOf = (
  { namespace }: ClientContext,
  { names, revision }: Changed,
  { share, count, selector }: WaitGoal,
  timeoutMs: number,
): FollowRequest => ({
  namespace,
  revision,
  share,
  count,
  timeoutMs,
  names: [...names],
  selector: { ...selector },
  settled: true,
})

const VIEW_TIMEOUT_MS = 15_000

/** Fetches one complete view. Only a keeper of 0.14.0 reads `watchMs`, because it computes its verdict across repeated calls. */
export async function viewNow(
  context: ClientContext,
  changed: Changed,
  wait: WaitGoal,
  watchMs?: number,
): Promise<FollowView__Output | undefined> {
  const request = () => ({ ...requestOf(context, changed, wait, 1), ...(watchMs !== undefined && { watchMs }) })
  const mayWait = (silentMs: number): boolean => silentMs < VIEW_TIMEOUT_MS
  for await (const view of followStream(context, 'changes', 'Follow', request, mayWait)) if (view.ended) return view
  return undefined
}
