/** Waits for `keeper stop`, prints what stays open, and chooses the exit code. */

import type { SetStoppedResponse__Output } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { ExitCode } from '../../base/errors.js'
import { groupBy } from '../../base/lists.js'
import { untilEnded } from '../../client/actions.js'
import type { Context } from '../types.js'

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
