import type { AutomationView } from '@keeper/proto'
import { readRecord, readRecords } from '../../model/read.js'
import { DEFAULT_NAMESPACE, recordKey } from '../../model/records.js'
import { Writes } from '../../model/writes.js'
import { proposeBody } from '../../node/writes/propose.js'
import type { Platform } from '../feature.js'
import { roleOf } from './handlers/events-of.js'

const namespace = DEFAULT_NAMESPACE

/** Stops all automation until it is resumed: slots stay with their holders, events and firings wait. */
export async function setPaused(
  { member, clock }: Platform,
  { paused, author, reason }: { readonly paused: boolean; readonly author: string; readonly reason: string },
): Promise<void> {
  await member.linearizableRead()
  // Resuming also releases the brake that stops deployments.
  const before = readRecords(member.store, namespace, 'paused').filter(
    ({ path }) => path === 'control' || (path === 'brake' && !paused),
  )
  if (paused === before.length > 0) return
  const key = recordKey(namespace, 'paused', 'control')
  const wallMs = clock.wall()
  const writes = new Writes()
  if (paused) writes.put(key, 'paused', { v: 1, author, reason, wallMs })
  else for (const { kv } of before) writes.delete(kv.key)
  writes.tell(namespace, wallMs, {
    kind: paused ? 'stopped' : 'started',
    text: `${author} ${paused ? 'paused' : 'resumed'} control`,
    author,
    ...(reason !== '' && { reason }),
  })
  const txn = { compares: [], success: [...writes.puts, ...writes.deletes], failure: [] }
  await proposeBody(member, author, { kind: 'txn', keyspace: 'system', txn })
}

/** Whether control is paused, and the handlers that failed or wait. */
export function automationView({ member }: Pick<Platform, 'member'>): AutomationView {
  const paused = readRecord(member.store, namespace, 'paused', 'control')?.record
  const troubles = readRecords(member.store, namespace, 'task')
    .filter(({ record }) => record.reason !== undefined)
    .map(({ path, record: { event, reason = '', failures = 0, notBeforeWallMs = 0 } }) => ({
      role: roleOf(path),
      event: event.schedule ?? [event.kind, event.instance ?? event.configs?.[0] ?? ''].join(' ').trim(),
      reason,
      failures,
      nextMs: notBeforeWallMs,
    }))
  return {
    pausedBy: paused?.author ?? '',
    pausedMs: paused?.wallMs ?? 0,
    reason: paused?.reason ?? '',
    troubles: troubles.slice(0, 100),
  }
}
