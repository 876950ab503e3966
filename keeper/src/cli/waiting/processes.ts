/** Waits for `keeper restart` and `keeper stop`, prints what stays open, and chooses the exit code. */

import type { SetStoppedResponse__Output } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { ExitCode } from '../../base/errors.js'
import { groupBy } from '../../base/lists.js'
import { oneLine } from '../../base/one-line.js'
import { faultOf, untilRestarted } from '../../client/restarting.js'
import { untilEnded } from '../../client/stopping.js'
import type { Context } from '../types.js'

export function interrupted({ output }: Context): number {
  output.error('the keepers continue in the background: `keeper ps` shows how far they are')
  return ExitCode.failed
}

export async function waitForRestart(
  context: Context,
  target: string,
  paths: ReadonlySet<string>,
  timeoutMs: number | undefined,
  silentMs?: number,
): Promise<number> {
  const { output } = context
  const result = await untilRestarted(context, target, paths, timeoutMs, silentMs)
  const logs = (name: string): string => `keeper logs ${name}${output.siteOption}`
  if (result.state === 'broken') {
    const { name } = result.process.placed
    output.error(
      oneLine(`${name} does not come up, and its agent keeps trying: ${faultOf(result.process)} · ${logs(name)}`),
    )
    if (result.isQueued) output.error('the other restarts stay queued, and follow when it is up')
  } else if (result.state === 'run-failed') {
    const { name, reason } = result.run
    output.error(oneLine(`the run of ${name} did not succeed: ${reason} · ${logs(name)}`))
  } else return result.state === 'done' ? ExitCode.done : interrupted(context)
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
