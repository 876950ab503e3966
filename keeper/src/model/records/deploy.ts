/** Records of deployments: hosts, placements of instances, and agents' reports. All are in the default namespace. */

import type { Fetched, ProcessCause, Program, Report } from '@keeper/agent'
import { asBuffer, decodeText } from '../../base/codec.js'
import { limits } from '../../base/limits.js'
import type { Labels } from '../audience.js'
import type { Decision } from './config.js'
import type { JobState } from './jobs.js'

/** The `why` of a placement for which the access file admits no host. */
export const NOT_ADMITTED =
  "the access file lets no host run it, of those that fit: check its `place.hosts`, and `on` of the agents' lines"

/** The role as which agents join; the instance is the name of the host. */
export const AGENT_ROLE = '_keeper/agent'

/** An agent gives each process this label: the revision of the role file that it starts the process from. */
export const DEPLOYED_LABEL = 'deployed'

/** True if a config's JSON has a `${ref:process#…}` placeholder, which is filled in for each process. */
export const hasProcessMark = (bytes: Uint8Array | undefined): bytes is Uint8Array =>
  bytes !== undefined && asBuffer(bytes).includes('${ref:process#')

/** True if a config's JSON, or a file, has a list of instances such as `{{#instances shop/api}}`. */
export function hasListMark(bytes: Uint8Array | undefined): bytes is Uint8Array {
  const buffer = bytes && asBuffer(bytes)
  return (
    buffer?.includes('instances') === true &&
    /\{\{ *[#^] *instances(?:[ \t]|\\t)+[^\s/]{0,500}\//.test(buffer.toString('latin1'))
  )
}

/** True if a value has a list of instances of this role. */
export const listsRole = (bytes: Uint8Array | undefined, role: string): boolean =>
  hasListMark(bytes) &&
  Array.from(
    decodeText(bytes).matchAll(/\{\{ *[#^] *instances(?:[ \t]|\\t)+([^\s}\\]+)/g),
    ([, name]) => name,
  ).includes(role)

/** `/default/host/<name>`: a host whose agent has joined. It stays while instances are placed on it. */
export interface HostRecord {
  readonly v: 1
  readonly labels: Labels
  /** Its host name as the kernel has it. */
  readonly machine: string
  /** `no agent`: only the host's processes answer. `lost`: silent for so long that its processes were replaced. */
  readonly state: 'up' | 'no agent' | 'silent' | 'lost'
  /** When `state` began. For a lost host: when it fell silent. */
  readonly sinceWallMs: number
  /** The principals that its last agent authenticated as. */
  readonly principals?: readonly string[]
  /** Set if this host's silence has already paused replacements (the brake), so that it does not pause them again. */
  readonly braked?: true
  /** Set while an operator has drained the host: who did so, why and when. */
  readonly drained?: Decision | undefined
}

export const isSilent = (host: HostRecord | undefined): boolean => host?.state === 'silent' || host?.state === 'lost'

/** `/default/placement/<cluster>/<role>/<instance>`: where an instance should run, and with which program. */
export interface PlacementRecord {
  readonly v: 1
  /** Empty: no host fits. */
  readonly host: string
  /** Grows with each planned start or stop. A report of an older generation says nothing about this one. */
  readonly generation: number
  /** When the generation began, and why. */
  readonly wallMs: number
  readonly why: string
  /** `why` as data. Read it with `causeOf`. */
  readonly cause?: ProcessCause | undefined
  readonly program: Program
  /** The revision of the role file that has this program. */
  readonly revision: number
  /** Set while the instance stops in order to leave its host. */
  readonly leaving?: true | undefined
  /** The host to which the instance moves, once that host has passed a preflight check of the program. */
  readonly movesTo?: string | undefined
  /** The hosts that the instance left because this program kept failing there, and when it left the last one. */
  readonly failedOn?: { readonly hosts: readonly string[]; readonly wallMs: number } | undefined
  /** Read it with `lastGoodStart`. Like the history, it is not adjusted when the clock steps. */
  readonly lastUpAtMs?: number | undefined
  /** Who requested a restart, and why. Set until that restart begins. */
  readonly restart?: string | undefined
  readonly job?: JobState | undefined
  /** Set if the previous generation ended in a crash loop. */
  readonly wasCrashing?: true | undefined
  /** Since when the previous generation had been unhealthy at its end. */
  readonly unhealthySinceMs?: number | undefined
  /** The store epoch in which this record was written. Default: 1. */
  readonly storeEpoch?: number
  /** After a restore: the `deployed` label of a process that runs another program than the snapshot has. */
  readonly keptRevision?: number | undefined
  /** When its agent reported it running after a restore. Set only if its program needs a restart for new files or secrets. */
  readonly claimedWallMs?: number | undefined
  /** Set if the snapshot's configs would restart the process. The restart waits for `keeper control resume`. */
  readonly isRestartHeld?: true | undefined
  /** Set if the restored snapshot does not have this role on this host. The process then gets no credential. */
  readonly stray?: true | undefined
}

/** True if the placement comes from a restored snapshot. It may not match what runs until the agent reports it. */
export const isFromBeforeRestore = (placement: PlacementRecord, storeEpoch: number): boolean =>
  (placement.storeEpoch ?? 1) !== storeEpoch

/** True if the instance still runs the program that was running at the restore. */
export const isKept = ({ keptRevision, revision }: PlacementRecord): boolean => keptRevision === revision

/** `/default/run/<cluster>/<role>/<instance>`: the newest report of the agent on the instance's host. */
export interface RunRecord extends Omit<Report, 'path' | 'ended'> {
  readonly v: 1
  /** When the current series of closely spaced exits began, by the keeper's clock. */
  readonly failingSinceWallMs?: number
  /** When the last of `exits` was first reported, by the keeper's clock. An older leader leaves it out. */
  readonly lastExitWallMs?: number
  /** When its `probeFault` was first reported, by the keeper's clock. */
  readonly probeFaultWallMs?: number
  /** Read it with `lastGoodStart`. */
  readonly lastUpAtMs?: number | undefined
}

/** When the last process of an instance came up that then stayed up for `crashLoopMs`; undefined if none has. */
export function lastGoodStart(
  placement: PlacementRecord | undefined,
  run: RunRecord | undefined,
  nowMs: number,
): number | undefined {
  const hasStayedUp = run?.state === 'running' && nowMs - run.sinceWallMs >= limits.crashLoopMs
  return hasStayedUp ? run.sinceWallMs : (run?.lastUpAtMs ?? placement?.lastUpAtMs)
}

/** `/default/fetched/<host>`: the artefacts that an agent has fetched ahead of rollouts. */
export interface FetchedRecord {
  readonly v: 1
  readonly artefacts: readonly Fetched[]
}
