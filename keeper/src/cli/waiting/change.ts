import type { PublishResult__Output } from '@keeper/proto'
import { ExitCode } from '../../base/errors.js'
import type { Changed, WaitGoal } from '../../client/following.js'
import {
  awaitChange,
  isRoleFile,
  isUnreached,
  neededOf,
  objectionTo,
  outcomeOf,
  type Selection,
  selectionOf,
  type Waited,
  type WaitOutcome,
} from '../../client/following.js'
import { verdictText } from '../../client/verdict-text.js'
import { awaitUnchanged } from '../../client/waiting-for-unchanged.js'
import type { SourceTree } from '../../compiler/types.js'
import type { Context } from '../context.js'
import { counted } from '../output/counted.js'
import type { Output } from '../output/output.js'
import { plain } from '../output/plain.js'
import { errorLines, printRollouts, rolloutGoesOn } from '../output/rollout-view.js'
import { asideLines, lackLines, resultLines, shareAdvice } from '../output/wait-view.js'

/** Waits for a published change set, and for its rollout if it has one. Returns the exit code. */
export function waitForPublished(
  context: Context,
  { deltas, revision, rollouts, secret }: PublishResult__Output,
  wait: WaitGoal,
): Promise<number> {
  const changed = { names: deltas.map(({ name }) => name), revision, hasRollout: rollouts.length > 0 }
  return (secret && !changed.hasRollout ? waitForSecret : waitForChange)(context, changed, wait)
}

/** Waits for the processes of the configs and role files that name a secret. The keeper lists only those that the client may read. */
export async function waitForSecret(context: Context, { names, revision }: Changed, wait: WaitGoal): Promise<number> {
  if (names.length > 0) return await waitForChange(context, { names, revision }, wait)
  context.output.error('note · --wait has nothing to wait for: no config that you may read names the secret')
  return ExitCode.done
}

/** For a folder whose apply changed nothing. Returns the exit code. */
export async function waitForUnchanged(context: Context, tree: SourceTree, wait: WaitGoal): Promise<number> {
  const failure = await awaitUnchanged(context, tree, {
    check: async (changed) => refusalOf(context.output, await selectionOf(context, changed, wait)),
    wait: async (changed) => (await waitAndPrint(context, { ...changed, isResultPrinted: true }, wait)) || undefined,
  })
  return failure ?? ExitCode.done
}

interface ShownChange extends Changed {
  /** The command has already printed its result, so a successful wait adds nothing to stdout. */
  readonly isResultPrinted?: boolean
  /** With a selector: how many processes get the change. */
  readonly allProcesses?: number | undefined
}

/** Returns the exit code. */
export async function waitForChange(context: Context, changed: ShownChange, wait: WaitGoal): Promise<number> {
  const { output } = context
  const selection = await selectionOf(context, changed, wait)
  const refusal = refusalOf(output, selection)
  if (refusal !== undefined) return refusal
  if (selection && !output.json && !changed.isResultPrinted)
    output.line(
      `${counted(selection.all, 'process')} get it · waiting for ${neededOf(selection.selected, wait)} of them`,
    )
  return await waitAndPrint(context, { ...changed, allProcesses: selection?.all }, wait)
}

/** The exit code of a wait whose labels select none of the processes, because it would pass without evidence. */
function refusalOf(output: Output, selection: Selection | undefined): number | undefined {
  if (!selection || selection.selected > 0 || selection.all === 0) return undefined
  output.error(`--wait-for counts none of the ${counted(selection.all, 'process')}: see \`keeper ps --wide\``)
  return exitCodeOfWait.inconclusive
}

async function waitAndPrint(context: Context, changed: ShownChange, wait: WaitGoal): Promise<number> {
  const waited = await awaitChange(context, changed, wait)
  const { view } = waited
  print(context.output, changed, waited)
  if (view && wait.count > view.processes)
    context.output.error(`--wait ${wait.count} needs more processes than the ${view.processes} that it counts`)
  return exitCodeOfWait[outcomeOf(waited)]
}

function print(
  output: Output,
  { names, hasRollout, isResultPrinted, allProcesses }: ShownChange,
  { rollouts, view, goal }: Waited,
): void {
  printRollouts(output, rollouts)
  if (goal)
    output.error(`${goal === 'reached' ? 'note' : 'inconclusive'} · the goal is reached, but ${rolloutGoesOn(output)}`)
  const unreached = rollouts.find((one) => one.state === 'done' && isUnreached(one))
  if (unreached) output.error(`no process of ${unreached.role} is known to have the change: all were skipped`)
  if (!view) return
  if (!output.json) output.error(asideLines(view))
  const said = view.verdict && verdictText(view.verdict, output.siteOption)
  const isSilent = view.enough && !objectionTo(view) && (hasRollout ? names.every(isRoleFile) : isResultPrinted)
  if (!isSilent && output.json) output.value(plain({ ...view, missing: view.enough ? [] : view.missing, allProcesses }))
  else if (!isSilent) {
    // The counts of a change that has gone back describe nothing that is live.
    if (view.verdict?.fate !== 'went-back') output.line(resultLines(view))
    output.error(lackLines(output, view))
  }
  if (!output.json && rollouts.length === 0) output.error(errorLines(view.verdict))
  const advice = view.verdict?.state === 'inconclusive' ? shareAdvice(view) : ''
  if (said && !(output.json && view.enough)) output.error(`${said}${advice}`)
}

export const exitCodeOfWait: Readonly<Record<WaitOutcome, number>> = {
  reached: ExitCode.done,
  bad: ExitCode.rejected,
  inconclusive: ExitCode.timedOut,
  'needs-restart': ExitCode.failed,
  interrupted: ExitCode.failed,
}
