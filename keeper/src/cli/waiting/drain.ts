/** Waits for `keeper host drain`, and prints what came of it. */

import type { PlacementView__Output } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { oneLine } from '../../base/one-line.js'
import {
  type Departure,
  type DrainProgress,
  isStopped,
  type Moved,
  movedThatAre,
  runningWithData,
  untilDrained,
} from '../../client/draining.js'
import { faultOf, isBack } from '../../client/restarting.js'
import type { Context } from '../types.js'
import { interrupted } from './processes.js'

const namesOf = (some: readonly PlacementView__Output[]): string => briefList(some.map(({ name }) => name))

function hostText(host: string, progress: DrainProgress): string {
  const left = [...progress.staying, ...runningWithData(progress)]
  if (left.length > 0) return `${host} still has ${namesOf(left)}`
  return progress.pinned.length > 0
    ? `${host} runs nothing, and keeps the data of ${namesOf(progress.pinned)}`
    : `${host} is empty`
}

function reasonLines(some: readonly Moved[]): string[] {
  const lines = some.slice(0, limits.waitsShownMax).map((one) => {
    const { name, role, host, state, reason } = one.placed
    const why = faultOf(one) ?? (isBack(one) ? 'it has just come up' : reason || one.health.reason || state)
    return oneLine(`${name} on ${host || 'no host'}: ${why} · keeper logs ${name} · keeper ps ${role}`)
  })
  const more = some.length - lines.length
  return [...lines, ...(more > 0 ? [`and ${more} more: keeper ps`] : [])].map((line) => `  ${line}`)
}

/** Names the moved processes that are not up. */
function reportMoved({ output }: Context, host: string, progress: DrainProgress): void {
  const sick = progress.moved.filter((one) => one.wasSick && !isBack(one) && !isStopped(one))
  const down = [...movedThatAre(progress, 'broken'), ...movedThatAre(progress, 'coming')]
  const sections = [
    ['sick before the drain, and not up:', sick],
    [`${hostText(host, progress)}, and moved processes are not up:`, down],
  ] as const
  for (const [heading, some] of sections)
    if (some.length > 0) for (const line of [heading, ...reasonLines(some)]) output.error(line)
}

/**
 * Resolves with the exit code: `rejected` if a moved process does not come up. Rejects with E_TIMEOUT, or with
 * E_CONFLICT if the host is resumed, or if a process with data still runs on it, because those never move.
 */
export async function waitForDrain(
  context: Context,
  host: string,
  departures: ReadonlyMap<string, Departure>,
  timeoutMs: number | undefined,
): Promise<number> {
  const progress = await untilDrained(context, host, departures, timeoutMs)
  if (progress.state === 'interrupted') return interrupted(context)
  reportMoved(context, host, progress)
  if (progress.state === 'timed-out') throw progress.error
  if (progress.state === 'resumed')
    throw new KeeperError('E_CONFLICT', `${host} was resumed before it was empty: keeper events says by whom`)
  if (movedThatAre(progress, 'broken').length > 0) return ExitCode.rejected
  const running = runningWithData(progress)
  const one = running[0]?.name
  if (one)
    throw new KeeperError(
      'E_CONFLICT',
      `${host} is not empty: it has the data of ${namesOf(running)}. For maintenance: keeper stop ${one}${running.length > 1 ? ', and the others' : ''}. To leave for good: keeper data move ${one} --help`,
    )
  if (!context.output.json) context.output.line(hostText(host, progress))
  return ExitCode.done
}
