/** Records of deployments: hosts, where each name shall run, and what agents report. All lie in the default namespace. */

import type { Fetched, Program, Report } from '@keeper/agent'
import type { StoreReader } from '../../store/types.js'
import { readRecord, readRecords } from '../read.js'
import { DEFAULT_NAMESPACE } from '../records.js'
import type { Verdict } from './config.js'
import type { JobState } from './jobs.js'

type Labels = Readonly<Record<string, string>>

/** An older leader would schedule nothing. */
export const agentsSince = 5

/** The principals of agents and their bindings are stored from this cluster version on. */
export const hostRightsSince = 10

/** Why a name has no host, also as `why` of its placement. */
export const NOT_ADMITTED =
  "the access file lets no host run it, of those that fit: check its `place.hosts`, and `on` of the agents' lines"

/** The role as which agents join; the instance is the name of the host. */
export const AGENT_ROLE = '_keeper/agent'

/** An agent gives each process this label: the revision of the role file that it starts the process from. */
export const DEPLOYED_LABEL = 'deployed'

/** Does the JSON of a config ask for a value of the process that it is rendered for? */
export const hasProcessMark = (bytes: Uint8Array | undefined): bytes is Uint8Array =>
  bytes !== undefined && Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).includes('${ref:process#')

/** `/default/host/<name>`: a host whose agent has joined. It stays while names are placed on it. */
export interface HostRecord {
  readonly v: 1
  readonly labels: Labels
  /** Its host name as the kernel has it. */
  readonly machine: string
  /** `no agent`: only its processes answer. `lost`: silent for so long that processes were replaced. */
  readonly state: 'up' | 'no agent' | 'silent' | 'lost'
  /** Of a lost host: since when it is silent. */
  readonly sinceWallMs: number
  /** What its last agent has proven. */
  readonly principals?: readonly string[]
  /** Its silence has set the brake, and does not set it again. */
  readonly braked?: true
  readonly drained?: Verdict | undefined
}

export const isSilent = (host: HostRecord | undefined): boolean => host?.state === 'silent' || host?.state === 'lost'

/** `/default/placement/<cluster>/<role>/<instance>`: where a name shall run, and with which program. */
export interface PlacementRecord {
  readonly v: 1
  /** Empty: no host fits. */
  readonly host: string
  /** Grows with each planned start or stop. A report of an older generation says nothing about this one. */
  readonly generation: number
  /** When the generation began, and why. */
  readonly wallMs: number
  readonly why: string
  readonly program: Program
  /** Of the role file that has this program. */
  readonly revision: number
  /** It stops, and then leaves its host. */
  readonly leaving?: true | undefined
  /** The host that has passed the trial for a name that is leaving, or has left. */
  readonly movesTo?: string | undefined
  /** The hosts that it has left because this program kept failing there, and when it left the last. */
  readonly failedOn?: { readonly hosts: readonly string[]; readonly wallMs: number } | undefined
  /** An operator asked for a restart that has not begun: who and why. */
  readonly restart?: string | undefined
  readonly job?: JobState | undefined
  /** The generation before ended in a crash loop. */
  readonly wasCrashing?: true | undefined
  /** The epoch of the store that wrote it. Default: 1. */
  readonly storeEpoch?: number
  /** The label `deployed` of a process that ran something else than a restored snapshot wants. That process keeps its configs. */
  readonly keptRevision?: number | undefined
  /** When its agent claimed it after a restore, if its program takes files by a restart. */
  readonly claimedWallMs?: number | undefined
  /** The snapshot's configs would restart it. That waits for `keeper control resume`. */
  readonly isRestartHeld?: true | undefined
  /** The snapshot does not have this role on this host, so the agent's word gives the process no credential. */
  readonly stray?: true | undefined
}

/** A placement from a snapshot says nothing about what runs, until its agent has. */
export const isFromBeforeRestore = (placement: PlacementRecord, storeEpoch: number): boolean =>
  (placement.storeEpoch ?? 1) !== storeEpoch

/** The name still has the program that a restore found running. */
export const isKept = ({ keptRevision, revision }: PlacementRecord): boolean => keptRevision === revision

/** Does a process run a program from after the snapshot that was restored? The snapshot's configs are not made for it. */
export function keepsConfigs(store: StoreReader, storeEpoch: number, path: string, labels: Labels): boolean {
  const deployed = Number(labels[DEPLOYED_LABEL])
  if (storeEpoch === 1 || !deployed) return false
  const placement = readRecord(store, DEFAULT_NAMESPACE, 'placement', path)?.record
  if (placement && !isFromBeforeRestore(placement, storeEpoch)) return placement.keptRevision === deployed
  return placement?.revision !== deployed
}

/** `/default/run/<cluster>/<role>/<instance>`: the newest report of the agent on the name's host. */
export interface RunRecord extends Omit<Report, 'path' | 'ended'> {
  readonly v: 1
  /** The first of its exits that followed each other closely, by the keeper's clock. */
  readonly failingSinceWallMs?: number
  /** When its `probeFault` was first reported, by the keeper's clock. */
  readonly probeFaultWallMs?: number
}

/** `/default/fetched/<host>`: the artefacts that an agent has fetched ahead of rollouts. */
export interface FetchedRecord {
  readonly v: 1
  readonly artefacts: readonly Fetched[]
}

export interface Placed {
  /** `cluster/role/instance` */
  readonly path: string
  readonly instance: string
  /** Those of its host, and `host`, `cluster`, `role` and `instance`. */
  readonly labels: Labels
  /** What it runs, if a restore found it so. */
  readonly kept?: Pick<PlacementRecord, 'program' | 'revision'>
}

/** The deployed names of a role, or of all roles, running or not. */
export const readPlaced = (store: StoreReader, ...role: [string] | []): Placed[] =>
  readRecords(store, DEFAULT_NAMESPACE, 'placement', ...role).map(({ path, record }) => {
    const { host } = record
    const [cluster = '', role = '', instance = ''] = path.split('/')
    const ofHost = readRecord(store, DEFAULT_NAMESPACE, 'host', host)?.record.labels
    return {
      path,
      instance,
      labels: { ...ofHost, host, cluster, role, instance },
      ...(isKept(record) && { kept: record }),
    }
  })

/** The cluster version from which keepers know `deploy.stacks`, and ask agents for exits. */
export const stacksSince = 12

/** The cause of a restart by `deploy.restartAfter` begins so. */
export const UNHEALTHY_FOR = 'unhealthy for'
