/** Waits for `keeper restart`, `keeper stop` or `keeper host drain`, prints the result, and chooses the exit code. */

import type { ActionView__Output, PlacementView__Output, SetStoppedResponse__Output } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { spokenDuration } from '../../base/duration-text.js'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { oneLine } from '../../base/one-line.js'
import { type ActionWait, awaitAction, untilEnded } from '../../client/actions.js'
import { placementsOf } from '../../client/placements.js'
import { actionVerdictText } from '../../client/verdict-text.js'
import type { Output } from '../output/output.js'
import type { Context } from '../types.js'
import { exitCodeOfWait } from './change.js'

export interface AwaitedAction extends Omit<ActionWait, 'watched'> {
  /** The target of the restart, or the drained host. */
  readonly target: string
  /** From the keepers' answer. It is 0 if they store no verdict. */
  readonly revision: string
  readonly watchMs?: number | undefined
}

type Kind = 'restart' | 'drain'
type Views = readonly PlacementView__Output[]

function printProcesses({ error, siteOption }: Output, heading: string, some: Views): void {
  const lines = some
    .slice(0, limits.waitsShownMax)
    .map(({ name, host, state, reason }) =>
      oneLine(`${name} on ${host || 'no host'}: ${reason || state} · keeper logs ${name}${siteOption}`),
    )
  const more = some.length - lines.length
  if (more > 0) lines.push(`and ${more} more: keeper ps${siteOption}`)
  if (some.length > 0) error([heading, ...lines.map((line) => `  ${line}`)])
}

/** Resolves with the exit code. Rejects with E_TIMEOUT. */
export async function waitForAction(context: Context, kind: Kind, action: AwaitedAction): Promise<number> {
  const { output } = context
  const { target, revision, watchMs } = action
  const ps = `keeper ps${output.siteOption}`
  if (Number(revision) === 0) {
    output.error(
      `the ${kind} is ordered, but its result is unknown: the keepers store verdicts only once all run 0.15.0 · see ${ps}`,
    )
    return exitCodeOfWait.inconclusive
  }
  const watched = { name: target, state: `is watched${watchMs ? ` for ${spokenDuration(watchMs)}` : ''}`, reason: '' }
  const { view, timeout } = await awaitAction(context, revision, { ...action, watched })
  const { verdict, unfinished = [], sick = [] }: Partial<ActionView__Output> = view ?? {}
  const isPending = !verdict || verdict.state === 'pending'
  if (isPending && !timeout) return interrupted(context)
  printProcesses(output, `sick before the ${kind}, and not up:`, sick)
  if (verdict?.state === 'good') return ExitCode.done
  if (!isPending) output.error(actionVerdictText(kind, verdict))
  printProcesses(output, 'not done, and the keepers continue:', unfinished)
  if (timeout) throw timeout
  return exitCodeOfWait[verdict?.state === 'bad' ? 'bad' : 'inconclusive']
}

const namesOf = (some: Views): string => briefList(some.map(({ name }) => name))

/** As `waitForAction`. It rejects with E_CONFLICT if the host is resumed, or if a process with data still runs there. */
export async function waitForDrain(context: Context, action: AwaitedAction): Promise<number> {
  const { client, namespace, output } = context
  const { target: host } = action
  const code = await waitForAction(context, 'drain', action)
  if (context.signal.aborted || Number(action.revision) === 0) return code
  const here = await placementsOf(context, `host=${host}`)
  const left = here.filter(({ dataHost, state }) => dataHost !== host || state !== 'stopped')
  const { hosts } = await client.call('deploy', 'Hosts', { namespace })
  if (left.length > 0 && hosts.some(({ name, drainedMs }) => name === host && Number(drainedMs) === 0))
    throw new KeeperError('E_CONFLICT', `${host} was resumed before it was empty: keeper events says by whom`)
  const keeps = here.length > 0 ? `runs nothing, and keeps the data of ${namesOf(here)}` : 'is empty'
  const text = `${host} ${left.length > 0 ? `still has ${namesOf(left)}` : keeps}`
  const one = left[0]?.name
  if (code !== ExitCode.done) output.error(text)
  else if (one)
    throw new KeeperError(
      'E_CONFLICT',
      `${host} is not empty: it has the data of ${namesOf(left)}. For maintenance: keeper stop ${one}${left.length > 1 ? ', and the others' : ''}. To leave for good: keeper data move ${one} --help`,
    )
  else if (!output.json) output.line(text)
  return code
}

export function interrupted({ output }: Context): number {
  output.error('the keepers continue in the background: `keeper ps` shows how far they are')
  return ExitCode.failed
}

export async function waitForStop(
  context: Context,
  stopped: SetStoppedResponse__Output,
  timeoutMs: number,
): Promise<number> {
  const left = await untilEnded(context, stopped, timeoutMs)
  if (left === 'interrupted') return interrupted(context)
  for (const [reason, all] of groupBy(left, (one) => one.reason))
    context.output.error(`${briefList(all.map(({ name }) => name))} may still run: ${reason}`)
  return left.length > 0 ? ExitCode.failed : ExitCode.done
}
