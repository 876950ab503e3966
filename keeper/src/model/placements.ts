import type { StoreReader } from '../store/types.js'
import type { Labels } from './audience.js'
import { readRecord, readRecords } from './read.js'
import { DEPLOYED_LABEL, isFromBeforeRestore, isKept, type PlacementRecord } from './records/deploy.js'
import { DEFAULT_NAMESPACE } from './records.js'
import { causeOf } from './sentences.js'

export interface Placed {
  /** `cluster/role/instance` */
  readonly path: string
  readonly instance: string
  /** The labels of its host, and `host`, `cluster`, `role` and `instance`. */
  readonly labels: Labels
  /** The labels that `place.hosts` is compared with: those of its host, and `host`. */
  readonly hostLabels: Labels
  readonly program: PlacementRecord['program']
  readonly isJob: boolean
  /** The revision since which it has been placed, on any host and with any program. */
  readonly sinceRevision: number
  /** Set while the instance still runs the program that it was running when the keepers were restored. */
  readonly kept?: Pick<PlacementRecord, 'program' | 'revision'>
}

/** The deployed instances of a role, or of all roles, running or not. */
export const readPlaced = (store: StoreReader, ...role: [string] | []): Placed[] =>
  readRecords(store, DEFAULT_NAMESPACE, 'placement', ...role).map(({ path, record, kv }) => {
    const { host } = record
    const [cluster = '', role = '', instance = ''] = path.split('/')
    const ofHost = readRecord(store, DEFAULT_NAMESPACE, 'host', host)?.record.labels
    return {
      path,
      instance,
      labels: { ...ofHost, host, cluster, role, instance },
      hostLabels: { ...ofHost, host },
      program: record.program,
      isJob: record.job !== undefined,
      sinceRevision: kv.createRevision,
      ...(isKept(record) && { kept: record }),
    }
  })

/** The instances that `keeper agent stop` has stopped, as their agents have reported. */
export const readHostStops = (store: StoreReader): { path: string; host: string; wallMs: number }[] =>
  readRecords(store, DEFAULT_NAMESPACE, 'run').flatMap(({ path, record: run }) => {
    if (run.state !== 'stopped' || causeOf(run).kind !== 'stopped-on-host') return []
    const placement = readRecord(store, DEFAULT_NAMESPACE, 'placement', path)?.record
    return placement?.generation === run.generation ? { path, host: placement.host, wallMs: run.sinceWallMs } : []
  })

/**
 * True if the process should keep its current configs after a restore, because it runs another program than the
 * restored snapshot has. The snapshot's configs may not fit that program.
 */
export function keepsConfigs(store: StoreReader, storeEpoch: number, path: string, labels: Labels): boolean {
  const deployed = Number(labels[DEPLOYED_LABEL])
  // Store epoch 1 means that there was no restore. Without the `deployed` label, no agent started the process.
  if (storeEpoch === 1 || !deployed) return false
  const placement = readRecord(store, DEFAULT_NAMESPACE, 'placement', path)?.record
  // Once the agent has reported, the placement records the decision. Until then, compare with the snapshot's revision.
  if (placement && !isFromBeforeRestore(placement, storeEpoch)) return placement.keptRevision === deployed
  return placement?.revision !== deployed
}
