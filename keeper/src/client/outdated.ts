/** Finds the SDKs and agents that are too old for an upgrade to this release. */

import { isAgentsSession } from '../model/process.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordRange } from '../model/records.js'
import { type Outdated, outdatedOf } from '../model/versions.js'
import { decodeSnapshot } from '../node/snapshots/format.js'
import { systemValuesIn } from '../store/tables.js'
import type { Client } from './lazy-client.js'
import { untilStopped } from './until-stopped.js'

/**
 * Reads the sessions from a snapshot, because no other call of 0.14.0 shows their SDKs. That needs the permission
 * `backup`. The snapshot is not kept, and does not count as a backup. Rejects as the client does.
 */
export async function findOutdated(
  client: Client,
  signal: AbortSignal,
  onProgress?: (records: number) => void,
): Promise<Outdated[]> {
  async function* download(): AsyncGenerator<Uint8Array> {
    const call = await client.watch('snapshots', 'Save', { needsConfirm: true })
    for await (const piece of untilStopped(call, signal, 'stopped before the check was complete')) {
      onProgress?.(Number(piece.records))
      yield piece.bytes
    }
  }
  const { records } = await decodeSnapshot(download())
  const instances = await systemValuesIn(records, recordRange(DEFAULT_NAMESPACE, 'instance'))
  return instances
    .map((value) => decodeRecord('instance', value).identity)
    .flatMap((identity) => (isAgentsSession(identity) ? [] : (outdatedOf(identity) ?? [])))
}
