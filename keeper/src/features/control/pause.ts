import type { AutomationView } from '@keeper/proto'
import { roleOf } from '../../model/process.js'
import { readRecord, readRecords } from '../../model/read.js'
import { taskTitle } from '../../model/records/control.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { Tx } from '../../runtime/transact.js'
import type { Platform } from '../feature.js'

const namespace = DEFAULT_NAMESPACE

/** Pauses or resumes all automation. During a pause, slots stay with their holders, and events and schedules wait. */
export function setPaused(
  tx: Tx,
  { paused, author, reason }: { readonly paused: boolean; readonly author: string; readonly reason: string },
): true {
  // Resuming also clears two automatic pauses: `brake` (many hosts are silent) and `restore` (after a restore).
  const before = (paused ? ['control'] : ['control', 'brake', 'restore']).filter((path) => tx.get('paused', path))
  const wasPaused = before.length > 0
  if (paused === wasPaused) return true
  if (paused) tx.set('paused', 'control', { v: 1, author, reason, wallMs: tx.wallMs })
  else for (const path of before) tx.set('paused', path, undefined)
  tx.note({
    kind: paused ? 'stopped' : 'started',
    text: `${author} ${paused ? 'paused' : 'resumed'} control`,
    author,
    ...(reason !== '' && { reason }),
  })
  return true
}

/** Reports whether control is paused, and lists the handler tasks that failed or cannot be assigned. */
export function automationView({ member }: Pick<Platform, 'member'>): AutomationView {
  const paused = readRecord(member.store, namespace, 'paused', 'control')?.record
  const troubles = readRecords(member.store, namespace, 'task')
    .filter(({ record }) => record.reason !== undefined)
    .map(({ path, record }) => ({
      role: roleOf(path),
      event: taskTitle(record),
      reason: record.reason ?? '',
      failures: record.failures ?? 0,
      nextMs: record.notBeforeWallMs ?? 0,
    }))
  return {
    pausedBy: paused?.author ?? '',
    pausedMs: paused?.wallMs ?? 0,
    reason: paused?.reason ?? '',
    troubles: troubles.slice(0, 100),
  }
}
