/** The record of the last backup. */

/** The path of the one record. */
export const LAST_BACKUP = 'last'

/** `/default/backup/last`: the time from which the age of the backup counts. */
export interface BackupRecord {
  readonly v: 1
  /** A record of another store epoch came with a restore, and is not about this cluster's backups. */
  readonly storeEpoch: number
  /** `saved`: a client has a whole snapshot of `wallMs`. `awaited`: none has, and the leader waits since `wallMs`. */
  readonly state: 'saved' | 'awaited'
  readonly wallMs: number
}
