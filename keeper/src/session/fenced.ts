/**
 * Lists fenced processes: a newer process took their instance name while they were connected. They may still run with
 * old config values, and they never reconnect.
 */

import type { LedgerRow } from '@keeper/proto'
import type { Clock } from '../base/clock.js'
import { variantFor } from '../model/audience.js'
import { isFenced } from '../model/process.js'
import { readRecord, readRecords } from '../model/read.js'
import { type FinalStateRecord, labelsOf } from '../model/records/process.js'
import type { Member } from '../node/types.js'

interface Reader {
  readonly member: Pick<Member, 'store'>
  readonly clock: Clock
}

/** Lists fenced processes from the final states of ended sessions (`lastword` records). See `isFenced`. */
export function fencedProcesses({ member: { store }, clock }: Reader, namespace: string): FinalStateRecord[] {
  return readRecords(store, namespace, 'lastword').flatMap(({ path, record }) => {
    if (!isFenced(record, clock.wall())) return []
    // Skip the record if the same process holds the instance again.
    const holder = readRecord(store, namespace, 'instance', path)?.record
    return holder?.identity.incarnation === record.identity.incarnation ? [] : [record]
  })
}

/** The `keeper ledger` rows of fenced processes, for one config, or for all if `config` is empty. */
export const fencedRows = (reader: Reader, namespace: string, config: string): LedgerRow[] =>
  fencedProcesses(reader, namespace).flatMap(({ identity, endedWallMs, applied }) =>
    Object.entries(applied)
      .filter(([name]) => config === '' || name === config)
      .map(([name, { revision }]) => {
        const { cluster, role, instance, host, pid } = identity
        const live = readRecord(reader.member.store, namespace, 'config', name)
        // A variant's revision 0 stands for the revision of the record itself.
        const wantedRevision = live ? variantFor(live.record, labelsOf(identity))?.revision || live.modRevision : 0
        const reason = `a newer process has its name: stop ${host}:${pid} if it still runs`
        return {
          name,
          cluster,
          role,
          instance,
          revision,
          wantedRevision,
          reason,
          atUnixMs: endedWallMs,
          standing: 'fenced',
        }
      }),
  )
