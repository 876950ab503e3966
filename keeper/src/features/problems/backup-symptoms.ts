/** Finds that the last backup is too old. `features/members/snapshots/` records the backups. */

import { spokenDuration } from '../../base/duration-text.js'
import { readBackup } from '../../model/backup.js'
import { isFuture } from '../../model/clocks.js'
import { type BackupRecord, LAST_BACKUP } from '../../model/records/backup.js'
import type { ClockSync } from '../../runtime/clock-sync.js'
import type { Scope } from '../../runtime/controller.js'
import type { Actor } from '../../runtime/transact.js'
import type { Symptom } from './types.js'

export interface BackupSources {
  readonly time: Pick<ClockSync, 'isSet'>
  /** The age at which a backup is too old; 0 if none is. */
  readonly backupMaxAgeMs: number
}

/**
 * Returns the symptom, if there is one. A new, upgraded or restored cluster has no backup record, so this first writes one
 * with the current time. That time is in the store, so that neither a new leader nor a restart resets it.
 */
export async function backupSymptoms(
  { member, clock }: Actor,
  { time, backupMaxAgeMs }: BackupSources,
  scope: Pick<Scope, 'transact'>,
): Promise<Symptom[]> {
  if (!backupMaxAgeMs) return []
  const { storeEpoch } = member.status().identity
  const read = (): BackupRecord | undefined => readBackup(member.store, storeEpoch)
  // After the cluster time has stepped back, a timestamp in the future would delay the problem by that step.
  const counts = (record: BackupRecord | undefined): boolean => !!record && !isFuture(record.wallMs, clock.wall())
  if (time.isSet && !counts(read()))
    await scope.transact((tx) => {
      const before = read()
      if (!counts(before))
        tx.set('backup', LAST_BACKUP, { v: 1, storeEpoch, state: before?.state ?? 'awaited', wallMs: tx.wallMs })
    })
  const record = read()
  if (!record || clock.wall() - record.wallMs <= backupMaxAgeMs) return []
  const at = `${new Date(record.wallMs).toISOString().slice(0, 19)}Z`
  const fact = record.state === 'saved' ? `the last snapshot is of ${at}` : `no snapshot was saved since ${at}`
  const reason = `${fact}, and --backup-max-age is ${spokenDuration(backupMaxAgeMs)}`
  return [{ kind: 'backup', subject: '', role: '', reason, sinceMs: record.wallMs + backupMaxAgeMs, count: 0 }]
}
