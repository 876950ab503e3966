import type { SnapshotsHandlers } from '@keeper/proto'
import { encodeSnapshot, SNAPSHOT_FORMAT } from '../../../node/snapshots/format.js'
import type { Calls } from '../../../session/grpc/calls.js'
import type { Platform } from '../../feature.js'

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
  return {
    Save: calls.serverStream(async (_request, sink, { signal }) => {
      for await (const piece of savedState(context, signal)) {
        // Backpressure: nothing is buffered here for a slow client.
        if (!sink.send(piece)) await sink.writable()
      }
    }),
  }
}
