/** `--wait` for a change set that is rolled out in steps. */

import type { PublishResult__Output, RolloutView__Output } from '@keeper/proto'
import { asKeeperError, ExitCode, KeeperError } from '../../base/errors.js'
import { formatsIn } from '../../features/config/compile/source/named-formats.js'
import { nameOf, settingsPath } from '../../features/config/compile/source/naming.js'
import type { SourceTree } from '../../features/config/compile/types.js'
import { BRIDGE_CONFIG } from '../../model/bridge.js'
import type { Output } from '../output/output.js'
import { printRollouts, rolloutLine } from '../output/rollout-view.js'
import type { Context } from './context.js'
import { followStream } from './repeating.js'
import { type Changed, firstView, neededOf, type Wait, waitForProcesses } from './waiting.js'

type Views = readonly RolloutView__Output[]

/** Waits for a published change set, and for its rollout if it has one. Returns the exit code. */
export function waitForPublished(
  context: Context,
  { deltas, revision, rollouts }: PublishResult__Output,
  wait: Wait,
): Promise<number> {
  const changed = { names: deltas.map(({ name }) => name), revision }
  return (rollouts.length > 0 ? waitForRollout : waitForProcesses)(context, changed, wait)
}

/**
 * Waits for the roles and configs of a folder whose apply changed nothing. Otherwise a pipeline that is rerun after a
 * failed wait would pass.
 */
export async function waitForUnchanged(context: Context, { files }: SourceTree, wait: Wait): Promise<number> {
  const roles = files.flatMap(({ path }) => /^_keeper\/roles\/[^/]+\/[^/.@]+/.exec(path) ?? [])
  const configs = configsOf(files)
  const running = await runningRollout(context, new Set([...roles, ...configs]))
  const code = running ? await waitForRollout(context, running, wait) : ExitCode.done
  if (code !== ExitCode.done) return code
  const names = [...roles, ...(await unappliedConfigs(context, configs))]
  if (names.length === 0) return ExitCode.done
  try {
    return await waitForProcesses(context, { names: [...new Set(names)], revision: 0, isResultPrinted: true }, wait)
  } catch (thrown) {
    // The folder may hold role files of other teams, which this client may not read.
    if (asKeeperError(thrown).code !== 'E_PERMISSION') throw thrown
    context.output.error(`note · --wait does not see whether programs run: ${asKeeperError(thrown).message}`)
    return ExitCode.done
  }
}

function configsOf(files: SourceTree['files']): Set<string> {
  const formats = formatsIn(files.find(({ path }) => path === settingsPath)?.bytes)
  return new Set(
    files.map(({ path }) => nameOf(path, formats)).flatMap((one) => (one.kind === 'base' ? [one.name] : [])),
  )
}

/** The errors of a client that may not read rollouts, and of a keeper that has none. */
const withoutRollouts: ReadonlySet<string> = new Set(['E_PERMISSION', 'E_UNSUPPORTED'])

/** A rollout of one of these configs that has not ended. It may still go back. */
async function runningRollout({ client, namespace }: Context, own: ReadonlySet<string>): Promise<Changed | undefined> {
  try {
    const { rollouts } = await client.call('rollouts', 'List', { namespace })
    return rollouts.find(
      ({ state, names }) => (state === 'running' || state === 'paused') && names.some((name) => own.has(name)),
    )
  } catch (thrown) {
    if (!withoutRollouts.has(asKeeperError(thrown).code)) throw thrown
    return undefined
  }
}

/** The readable configs among these that some process may not have applied. */
async function unappliedConfigs({ client, namespace }: Context, own: ReadonlySet<string>): Promise<string[]> {
  try {
    const { rows, joining, unbridged } = await client.call('configs', 'Ledger', { namespace })
    // `standing` is the process's status for this config in the ledger.
    const unapplied = rows.filter(({ current, standing }) => !current && standing !== 'fenced')
    // `unbridged` lists the configs that the bridge has not yet written to their ZooKeeper nodes.
    const ofBridge = unbridged.length > 0 ? [BRIDGE_CONFIG, ...unbridged] : []
    // Processes that are still joining have no rows yet, so any config may be unapplied.
    return joining > 0 ? [...own] : [...unapplied.map(({ name }) => name), ...ofBridge].filter((name) => own.has(name))
  } catch (thrown) {
    if (asKeeperError(thrown).code !== 'E_PERMISSION') throw thrown
    return []
  }
}

/**
 * Waits for a rollout, and returns the exit code: 5 if it was reverted. `--wait 100%` waits for its end. A smaller goal
 * waits only until enough processes have the change.
 */
export async function waitForRollout(context: Context, changed: Changed, wait: Wait): Promise<number> {
  const { output, namespace } = context
  const deadline = wait.hasDefaultTimeout ? Number.POSITIVE_INFINITY : Date.now() + wait.timeoutMs
  const request = () => ({ namespace, target: `r${changed.revision}` })
  const lists = followStream(context, 'rollouts', 'Watch', request, () => Date.now() < deadline)
  let before: Views = []
  for await (const { rollouts: views } of lists) {
    const state = views[0]?.state
    if (state === undefined) throw new KeeperError('E_NOT_FOUND', `the rollout r${changed.revision} is no longer known`)
    const isGoalReached = sum(views, 'have') > 0 && (await isPartialGoalReached(context, changed, wait, views))
    if (state === 'reverted' || state === 'done' || isGoalReached || Date.now() >= deadline) {
      printRollouts(output, views)
      if (state === 'reverted') return ExitCode.rejected
      if (state !== 'done') return isGoalReached ? ExitCode.done : ExitCode.timedOut
      return afterDone(context, changed, { ...wait, timeoutMs: Math.min(wait.timeoutMs, deadline - Date.now()) }, views)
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
