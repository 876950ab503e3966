/** Reads the record of the last backup. */

import type { StoreReader } from '../store/types.js'
import { readRecord } from './read.js'
import { type BackupRecord, LAST_BACKUP } from './records/backup.js'
import { DEFAULT_NAMESPACE } from './records.js'

/** The record, unless it is from before a restore. */
export function readBackup(store: StoreReader, storeEpoch: number): BackupRecord | undefined {
  const record = readRecord(store, DEFAULT_NAMESPACE, 'backup', LAST_BACKUP)?.record
  return record?.storeEpoch === storeEpoch ? record : undefined
}

/** When the newest saved snapshot of this cluster was taken; 0 if none is recorded. */
export function lastBackupMs(store: StoreReader, storeEpoch: number): number {
  const record = readBackup(store, storeEpoch)
  return record?.state === 'saved' ? record.wallMs : 0
}
