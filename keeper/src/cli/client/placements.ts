import { setTimeout as sleep } from 'node:timers/promises'
import type { PlacementView__Output } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { asKeeperError, ExitCode, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { oneLine } from '../../base/one-line.js'
import type { Context } from './context.js'

/** The placements that match a target; all for ''. */
export async function placementsOf(
  { client, namespace }: Pick<Context, 'client' | 'namespace'>,
  target: string,
): Promise<PlacementView__Output[]> {
  const all: PlacementView__Output[] = []
  let after = ''
  do {
    const page = await client.call('deploy', 'Placements', { namespace, target, after })
    all.push(...page.placements)
    after = page.next
  } while (after !== '')
  return all
}

const POLL_MS = 300

/** A process that a command waits for. */
type Awaited = Pick<PlacementView__Output, 'name' | 'state' | 'reason'> & { readonly up?: boolean }

/**
 * Polls `unfinished` and shows progress until it returns no process. Resolves with the exit code.
 * Rejects with E_TIMEOUT, or with the keepers' failure once they have not answered for `silentMs`.
 */
export async function untilFinished(
  { output, signal }: Context,
  unfinished: () => Promise<readonly Awaited[]>,
  timeoutMs = Number.POSITIVE_INFINITY,
  silentMs = Number.POSITIVE_INFINITY,
): Promise<number> {
  const deadline = performance.now() + timeoutMs
  let answeredAt = performance.now()
  const onAnswer = (left: readonly Awaited[]): string | undefined => {
    answeredAt = performance.now()
    return progressOf(left)
  }
  for (let shown = ''; !signal.aborted; await sleep(POLL_MS)) {
    const line = await unfinished().then(onAnswer, (thrown: unknown) => {
      if (!asKeeperError(thrown).kind.retry || performance.now() - answeredAt > silentMs) throw thrown
      return asKeeperError(thrown).message
    })
    if (line === undefined) return ExitCode.done
    if (performance.now() > deadline)
      throw new KeeperError('E_TIMEOUT', `the keepers continue in the background: ${line}`)
    if (line !== shown && !output.json) output[output.terminal ? 'progress' : 'error'](line)
    shown = line
  }
  output.error('the keepers continue in the background: `keeper ps` shows how far they are')
  return ExitCode.failed
}

/** Names all that are left, by their state and reason. Those that are not up come first, as the others wait for them. */
function progressOf(left: readonly Awaited[]): string | undefined {
  if (left.length === 0) return undefined
  const sorted = left.toSorted((a, b) => Number(a.up === true) - Number(b.up === true))
  const groups = [...groupBy(sorted, ({ state, reason }) => `${state}${reason && `: ${oneLine(reason)}`}`)]
  const namesOf = (some: readonly Awaited[]): string =>
    briefList(
      some.map(({ name }) => name),
      limits.waitsShownMax,
    )
  const shown = groups.slice(0, limits.waitsShownMax).map(([text, all]) => `${namesOf(all)} ${text}`)
  const others = groups.slice(limits.waitsShownMax).flatMap(([, all]) => all)
  return `${left.length} to go · ${shown.join('; ')}${others.length > 0 ? `; also ${namesOf(others)}` : ''}`
}
