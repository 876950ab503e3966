import { setTimeout as sleep } from 'node:timers/promises'
import type { PlacementView__Output } from '@keeper/proto'
import { asKeeperError, KeeperError } from '../base/errors.js'
import type { Asking, ClientContext, Unfinished } from './types.js'
import { unfinishedText } from './unfinished-text.js'

export async function placementsOf({ client, namespace }: Asking, target: string): Promise<PlacementView__Output[]> {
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

/**
 * Polls `unfinished` until it returns no process. Rejects with E_TIMEOUT, or with the keepers' failure once they have
 * not answered for `silentMs`.
 */
export async function untilFinished(
  { notify, signal }: ClientContext,
  unfinished: () => Promise<readonly Unfinished[]>,
  timeoutMs = Number.POSITIVE_INFINITY,
  silentMs = Number.POSITIVE_INFINITY,
): Promise<'done' | 'interrupted'> {
  const deadline = performance.now() + timeoutMs
  for (let answeredAt = performance.now(); !signal.aborted; await sleep(POLL_MS)) {
    const left = await unfinished().catch(asKeeperError)
    if (!(left instanceof KeeperError)) {
      if (left.length === 0) return 'done'
      answeredAt = performance.now()
    } else if (!left.kind.retry || performance.now() - answeredAt > silentMs) throw left
    if (performance.now() > deadline)
      throw new KeeperError('E_TIMEOUT', `the keepers continue in the background: ${unfinishedText(left)}`)
    notify({ kind: 'unfinished', left })
  }
  return 'interrupted'
}
