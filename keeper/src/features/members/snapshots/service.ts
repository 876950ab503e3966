import type { SnapshotsHandlers } from '@keeper/proto'
import { delay } from '../../../base/clock.js'
import { invalidArgument, type KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { encodeSnapshot, SNAPSHOT_FORMAT } from '../../../node/snapshots/format.js'
import { type Calls, uint } from '../../../session/grpc/calls.js'
import { wireStatus } from '../../../session/grpc/wire-status.js'
import type { Platform } from '../../feature.js'
import { type Backup, recordBackup } from './backups.js'

export type SavingContext = Pick<Platform, 'member' | 'memberName' | 'clock' | 'version'>

/** Streams a snapshot file. On any member, it has every write that was acknowledged before the stream began. */
export async function* savedState(
  { member, memberName, clock, version }: SavingContext,
  signal?: AbortSignal,
): AsyncGenerator<{ bytes: Buffer; records: number; recordsTotal: number }> {
  await member.linearizableRead(signal && { signal })
  const { index, term, count, records, userRevision, systemRevision } = await member.openSnapshot()
  const { clusterId, storeEpoch } = member.status().identity
  const header = {
    format: SNAPSHOT_FORMAT,
    clusterId,
    storeEpoch,
    memberName,
    index,
    term,
    userRevision,
    systemRevision,
    records: count,
    wallMs: clock.wall(),
    version,
  }
  // The total is sent only before the first record.
  for await (const piece of encodeSnapshot(header, records))
    yield { ...piece, recordsTotal: piece.records === 0 ? count : 0 }
}

/** keeper.v1.Snapshots: streams a snapshot file with all acknowledged writes. Any member can serve it. */
export function snapshotService(context: Platform, calls: Calls): SnapshotsHandlers {
  const { member, clock, logger } = context
  const record = async (backup: Backup): Promise<KeeperError | undefined> => {
    const err = await recordBackup(context, backup)
    if (err) logger.warn({ err }, 'a saved snapshot is not recorded as a backup')
    return err
  }
  return {
    Save: calls.serverStream(async ({ needsConfirm }, sink, { signal }) => {
      const backup = { ...member.status().identity, wallMs: clock.wall() }
      for await (const piece of savedState(context, signal)) {
        // Backpressure: nothing is buffered here for a slow client.
        if (!sink.send(piece)) await sink.writable()
      }
      if (needsConfirm) return
      // This client sends no confirmation. The backup counts if the client takes all pieces, and is still connected afterwards.
      await sink.flushed?.()
      await delay(clock, limits.backupSettleMs, signal)
      await record(backup)
    }),
    Confirm: calls.unary(async ({ clusterId, storeEpoch, wallMs }) => {
      const backup = { clusterId, storeEpoch: uint('store_epoch', storeEpoch), wallMs: uint('wall_ms', wallMs) }
      if (backup.wallMs === 0) throw invalidArgument('wall_ms: expected the time of the snapshot')
      const failure = await record(backup)
      return failure ? { failure: wireStatus(failure) } : {}
    }),
  }
}
