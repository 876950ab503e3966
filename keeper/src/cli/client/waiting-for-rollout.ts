/** `--wait` for a change set that is rolled out in steps. */

import type { PublishResult__Output, RolloutView__Output } from '@keeper/proto'
import { ExitCode, KeeperError } from '../../base/errors.js'
import type { Output } from '../output/output.js'
import { printRollouts, rolloutLine } from '../output/rollout-view.js'
import type { Context } from './context.js'
import { followStream } from './repeating.js'
import { type Changed, firstView, neededOf, type Wait, waitForProcesses } from './waiting.js'

type Views = readonly RolloutView__Output[]

/** Waits for a published change set, and for its rollout if it has one. Returns the exit code. */
export function waitForPublished(
  context: Context,
  { deltas, revision, rollouts, secret }: PublishResult__Output,
  wait: Wait,
): Promise<number> {
  const changed = { names: deltas.map(({ name }) => name), revision }
  if (rollouts.length > 0) return waitForRollout(context, changed, wait)
  return (secret ? waitForSecret : waitForProcesses)(context, changed, wait)
}

/** Waits for the processes of the configs that name a secret. The keeper lists only those that the client may read. */
export async function waitForSecret(context: Context, { names, revision }: Changed, wait: Wait): Promise<number> {
  const configs = names.filter((name) => !isRoleFile(name))
  if (configs.length > 0) return await waitForProcesses(context, { names: configs, revision }, wait)
  context.output.error('note · --wait has nothing to wait for: no config that you may read names the secret')
  return ExitCode.done
}

/**
 * Waits for a rollout, and returns the exit code: 5 if it was reverted. `--wait 100%` waits for its end. A smaller goal
 * waits only until enough processes have the change.
 */
export async function waitForRollout(context: Context, changed: Changed, wait: Wait): Promise<number> {
  const { output, namespace } = context
  const deadline = wait.hasDefaultTimeout ? Number.POSITIVE_INFINITY : performance.now() + wait.timeoutMs
  const request = () => ({ namespace, target: `r${changed.revision}` })
  const lists = followStream(context, 'rollouts', 'Watch', request, () => performance.now() < deadline)
  let before: Views = []
  for await (const { rollouts: views } of lists) {
    const state = views[0]?.state
    if (state === undefined) throw new KeeperError('E_NOT_FOUND', `the rollout r${changed.revision} is no longer known`)
    const isGoalReached = sum(views, 'have') > 0 && (await isPartialGoalReached(context, changed, wait, views))
    if (state === 'reverted' || state === 'done' || isGoalReached || performance.now() >= deadline) {
      printRollouts(output, views)
      if (state === 'reverted' || views.some(({ undone }) => undone.length > 0)) return ExitCode.rejected
      if (state !== 'done') return isGoalReached ? ExitCode.done : ExitCode.timedOut
      return afterDone(
        context,
        changed,
        { ...wait, timeoutMs: Math.min(wait.timeoutMs, Math.ceil(deadline - performance.now())) },
        views,
      )
    }
    showProgress(output, views, before)
    before = views
  }
  return ExitCode.failed
}

async function afterDone(context: Context, changed: Changed, wait: Wait, views: Views): Promise<number> {
  // `have` counts the processes with the change, and `silent` those that the rollout skipped as unresponsive.
  const unreached = views.find(({ have, silent }) => have === 0 && silent > 0)
  if (unreached) {
    context.output.error(`no process of ${unreached.role} is known to have the change: all were skipped`)
    return ExitCode.timedOut
  }
  // Roles without steps, and processes that the rollout skipped, may not have applied the change yet.
  return await waitForProcesses(context, { ...changed, isResultPrinted: changed.names.every(isRoleFile) }, wait)
}

const isRoleFile = (name: string): boolean => name.startsWith('_keeper/')

const sum = (views: Views, field: 'have' | 'processes'): number => views.reduce((all, view) => all + view[field], 0)

/** True if `wait` asks for fewer than all processes, and enough of them have the change. */
async function isPartialGoalReached(context: Context, changed: Changed, wait: Wait, views: Views): Promise<boolean> {
  const isForAll = Object.keys(wait.selector).length === 0
  // Without a selector the rollout's own counts can rule the goal out, which saves a call.
  if (isForAll && (wait.share === 1 || sum(views, 'have') < neededOf({ processes: sum(views, 'processes') }, wait)))
    return false
  const view = await firstView(context, changed, wait)
  if (view?.settling) return view.enough
  // An older keeper can filter by labels, but does not report whether programs run.
  return isForAll || (!changed.names.some(isRoleFile) && view?.enough === true)
}

/** On a terminal, updates one line. In a log, prints a line for each step and whenever the rollout is blocked. */
function showProgress(output: Output, views: Views, before: Views): void {
  const stageOf = (view?: RolloutView__Output) =>
    `${view?.step} ${view?.state} ${view?.braked} ${Boolean(view?.blockedMs)}`
  if (output.terminal) output.progress(views.map((view) => rolloutLine(output, view)).join(' | '))
  else if (!output.json)
    for (const [at, view] of views.entries())
      if (stageOf(view) !== stageOf(before[at])) output.error(rolloutLine(output, view))
}
