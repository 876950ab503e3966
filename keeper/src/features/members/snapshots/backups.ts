import { delay } from '../../../base/clock.js'
import { asKeeperError, invalidArgument, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { readBackup } from '../../../model/backup.js'
import { isFuture } from '../../../model/clocks.js'
import { LAST_BACKUP } from '../../../model/records/backup.js'
import type { SnapshotHeader } from '../../../node/snapshots/format.js'
import { type Actor, bySystem, transact } from '../../../runtime/transact.js'

/** Identifies a snapshot by the fields of its header. */
export type Backup = Pick<SnapshotHeader, 'clusterId' | 'storeEpoch' | 'wallMs'>

/**
 * Records a backup, unless a newer one is recorded. Returns the error if that fails. It waits `limits.backupRecordMs` at most, because a snapshot must also
 * succeed when the cluster cannot write.
 */
export async function recordBackup(actor: Actor, backup: Backup): Promise<KeeperError | undefined> {
  const over = new AbortController()
  const late = delay(actor.clock, limits.backupRecordMs, over.signal).then(
    () => new KeeperError('E_TIMEOUT', 'the keepers did not confirm the write in time'),
  )
  try {
    return await Promise.race([write(actor, backup).then(() => undefined, asKeeperError), late])
  } finally {
    over.abort()
  }
}

async function write(actor: Actor, backup: Backup): Promise<void> {
  const { clusterId, storeEpoch } = actor.member.status().identity
  if (backup.clusterId !== clusterId || backup.storeEpoch !== storeEpoch)
    throw invalidArgument(`the snapshot is not of cluster ${clusterId}, epoch ${storeEpoch}`)
  await transact(actor, bySystem, (tx) => {
    const wallMs = Math.floor(Math.min(backup.wallMs, tx.wallMs))
    const before = readBackup(tx.store, storeEpoch)
    const isOutdated = before?.state === 'saved' && before.wallMs >= wallMs && !isFuture(before.wallMs, tx.wallMs)
    if (!isOutdated) tx.set('backup', LAST_BACKUP, { v: 1, storeEpoch, state: 'saved', wallMs })
  })
}
