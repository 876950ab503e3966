/** Processes that lost their name while they were connected. They run on with old values, and no keeper hears of them again. */

import type { InstanceView, LedgerRow } from '@keeper/proto'
import type { Clock } from '../base/clock.js'
import { limits } from '../base/limits.js'
import { variantFor } from '../model/audience.js'
import { readRecord, readRecords } from '../model/read.js'
import { type FinalStateRecord, labelsOf } from '../model/records/process.js'
import type { Member } from '../node/types.js'

interface Reader {
  readonly member: Pick<Member, 'store'>
  readonly clock: Clock
}

/** A process that died before its name was taken had no connection, and is left out. */
function fencedProcesses({ member: { store }, clock }: Reader, namespace: string): FinalStateRecord[] {
  return readRecords(store, namespace, 'lastword').flatMap(({ path, record }) => {
    if (record.why !== 'replaced' || !record.wasConnected || clock.wall() - record.endedWallMs > limits.fencedShownMs)
      return []
    const holder = readRecord(store, namespace, 'instance', path)?.record
    return holder?.identity.incarnation === record.identity.incarnation ? [] : [record]
  })
}

/** Their rows of `keeper instances`. An empty cluster or role stands for all. */
export const fencedInstances = (
  reader: Reader,
  namespace: string,
  { cluster, role }: { readonly cluster: string; readonly role: string },
): InstanceView[] =>
  fencedProcesses(reader, namespace)
    .filter(({ identity }) => ['', identity.cluster].includes(cluster) && ['', identity.role].includes(role))
    .map(({ identity, endedWallMs, applied }) => ({
      identity,
      fenced: true,
      startedUnixMs: endedWallMs,
      configs: Object.keys(applied).length,
    }))

/** Their rows of `keeper ledger`, for one config or, with an empty name, for all. */
export const fencedRows = (reader: Reader, namespace: string, config: string): LedgerRow[] =>
  fencedProcesses(reader, namespace).flatMap(({ identity, endedWallMs, applied }) =>
    Object.entries(applied)
      .filter(([name]) => config === '' || name === config)
      .map(([name, { revision }]) => {
        const { cluster, role, instance, host, pid } = identity
        const live = readRecord(reader.member.store, namespace, 'config', name)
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
