import type { Program } from '@keeper/agent'
import { limits } from '../base/limits.js'
import type { StoreReader } from '../store/types.js'
import { readEnvSecrets } from './env-secrets.js'
import type { Stored } from './read.js'
import { readPaths, readRecord } from './read.js'
import type { LifeRecord, LifeStateName, StoppedRecord } from './records/control.js'
import { AGENT_ROLE, DEPLOYED_LABEL, isKept, type PlacementRecord, type RunRecord } from './records/deploy.js'
import type {
  FinalStateRecord,
  InstanceRecord,
  ProcessIdentity,
  RestartRecord,
  SessionRecord,
} from './records/process.js'
import { labelsOf } from './records/process.js'
import type { RecordKind, RecordTypes } from './records.js'
import { DEFAULT_NAMESPACE } from './records.js'
import { causeOf } from './sentences.js'

/** Returns the role at the start of a path: `push/room/room-7` gives `push/room`. */
export function roleOf(path: string): string {
  const end = path.indexOf('/', path.indexOf('/') + 1)
  return end < 0 ? path : path.slice(0, end)
}

/** Returns the instance of a path: `push/room/room-7` gives `room-7`. */
export const instanceOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/** `cluster/role/instance` */
export const pathOf = ({ cluster, role, instance }: Pick<ProcessIdentity, 'cluster' | 'role' | 'instance'>): string =>
  `${cluster}/${role}/${instance}`

export interface Process {
  /** `cluster/role/instance` */
  readonly path: string
  /** The record of the instance's current session. */
  readonly live?: InstanceRecord | undefined
  /** The lifecycle state that this session reported last. A report of an earlier session is left out. */
  readonly life?: LifeRecord | undefined
  /** The stop of the instance or of its role. An operator's stop takes precedence over an agent's. */
  readonly stopped?: StoppedRecord | undefined
  /** Where an agent should run the instance, and what the agent last reported. */
  readonly placement?: PlacementRecord | undefined
  readonly run?: RunRecord | undefined
  /** Set if a start-only key has changed for this session. Read it with `restartReasonOf`. */
  readonly restart?: RestartRecord | undefined
  /** Set if a secret of `deploy.env` has changed since the process started. Read it with `restartReasonOf`. */
  readonly hasOldSecrets?: true | undefined
}

export type LiveProcess = Process & { readonly live: InstanceRecord }

export const processKinds = ['instance', 'life', 'stopped', 'placement', 'run', 'restart'] as const

export function readProcess(store: StoreReader, path: string): Process {
  const read = <Kind extends RecordKind>(kind: Kind, at = path): RecordTypes[Kind] | undefined =>
    readRecord(store, DEFAULT_NAMESPACE, kind, at)?.record
  const [live, life, placement] = [read('instance'), read('life'), read('placement')]
  const restart = live && placement && read('restart')
  const run = read('run')
  // A program that was running at a restore keeps its secrets and its configs.
  const version = placement && !isKept(placement) ? run?.secretsVersion : undefined
  const hasOldSecrets = placement && version && version !== readEnvSecrets(store, path, placement.program).version
  return {
    path,
    live,
    life: life?.session === live?.session ? life : undefined,
    stopped: readStop(store, path),
    placement,
    run,
    ...(hasOldSecrets && { hasOldSecrets }),
    ...(restart && restart.session === live?.session && { restart }),
  }
}

/** Reads the stop of an instance or of its role. An operator's stop takes precedence over an agent's. */
export function readStop(store: StoreReader, path: string): StoppedRecord | undefined {
  const [own, ofRole] = [path, roleOf(path)].map((at) => readRecord(store, DEFAULT_NAMESPACE, 'stopped', at)?.record)
  return own?.byAgent ? (ofRole ?? own) : (own ?? ofRole)
}

/** The processes that have a session, of one role or of all. */
export const readLive = (store: StoreReader, ...role: [string] | []): LiveProcess[] =>
  readPaths(store, DEFAULT_NAMESPACE, 'instance', ...role).map((path) => readProcess(store, path) as LiveProcess)

/** The session record of an instance. Each new stream rewrites it. */
export function readSession(store: StoreReader, path: string): Stored<SessionRecord> | undefined {
  const live = readRecord(store, DEFAULT_NAMESPACE, 'instance', path)?.record
  return live && readRecord(store, DEFAULT_NAMESPACE, 'session', live.session)
}

/** Returns the agent's report, unless it is from before the placement's latest start or stop (its generation). */
export const currentRun = ({ placement, run }: Process): RunRecord | undefined =>
  run?.generation === placement?.generation ? run : undefined

/**
 * Why a deployed process needs a restart to take its configs: a rendered file, a start-only key or a secret of its
 * environment has changed. A job takes the last two at its next run.
 */
export function restartReasonOf(process: Process): string | undefined {
  const run = currentRun(process)
  const isService = (run?.state === 'running' || run?.state === 'launching') && !process.placement?.job
  const bySecret = process.hasOldSecrets && 'a secret of deploy.env has changed'
  return run?.restartFor ?? (isService ? (process.restart?.reason ?? bySecret) : undefined)
}

/** Returns why the health check (`up`) fails. An agent reports that in the program's session or in its run report. */
export const probeFaultOf = ({ life, run }: Pick<Process, 'life' | 'run'>): string | undefined =>
  life?.probeFault ?? run?.probeFault

/**
 * Returns the state of changed `deploy` keys that need no restart. `isPending` is true until the agent has tried the
 * keys on the running process. `fault` says why they failed.
 */
export function keysCheckOf(
  process: Process,
  wanted?: Program,
): { readonly isPending: boolean; readonly fault: string | undefined } {
  const run = currentRun(process)
  const { revision, program } = process.placement ?? {}
  const isTried = run?.revision === revision && (!wanted || JSON.stringify(wanted) === JSON.stringify(program))
  const isPending = run?.state === 'running' && run.revision !== undefined && !isTried
  return { isPending, fault: isTried ? run?.keysFault : undefined }
}

/** True if a process that no agent started has joined as this deployed instance. */
export function isUnmanaged(process: Process): boolean {
  const run = currentRun(process)
  return process.live !== undefined && run?.state === 'placed' && causeOf(run).kind === 'name-taken'
}

export const lifeStateOf = ({ life }: Process): LifeStateName => life?.state ?? 'joined'

export function heldSlotOf({ life }: Process): { readonly number: number; readonly epoch: number } | undefined {
  // A standby still reports the epoch of the slot that it last released.
  if (!life?.epoch || life.state === 'standby' || life.state === 'joined') return undefined
  return { number: life.slot ?? 0, epoch: life.epoch }
}

/** True if an agent or `keeper exec` keeps this session for a program. */
export const isSupervisor = (identity: ProcessIdentity | undefined): boolean =>
  identity?.sdk?.includes(' +program') === true

/** True if an agent keeps this session on behalf of a program. Replacing such a session ends no process. */
export const isAgentsSession = (identity: ProcessIdentity): boolean =>
  isSupervisor(identity) && identity.labels[DEPLOYED_LABEL] !== undefined

/** The pid of a process. A session that an agent keeps for a program without the SDK has the agent's pid in its place. */
export function readProgramPid(store: StoreReader, identity: ProcessIdentity): number {
  const { host, [DEPLOYED_LABEL]: deployed } = identity.labels
  const agent = deployed && readRecord(store, DEFAULT_NAMESPACE, 'instance', `${AGENT_ROLE}/${host}`)?.record.identity
  if (!agent || agent.pid !== identity.pid || agent.host !== identity.host) return identity.pid
  return readRecord(store, DEFAULT_NAMESPACE, 'run', pathOf(identity))?.record.pid ?? 0
}

/** True if this record is of a process that was replaced while it was connected, and so may still run. */
export const isFenced = ({ why, wasConnected, endedWallMs, identity }: FinalStateRecord, nowMs: number): boolean =>
  why === 'replaced' &&
  wasConnected === true &&
  !isAgentsSession(identity) &&
  nowMs - endedWallMs <= limits.fencedShownMs

/** The labels of an instance's current session, and those of its last ended session (the `lastword` record). */
export const readJoinedLabels = (store: StoreReader, path: string): Record<string, string>[] =>
  (['instance', 'lastword'] as const)
    .flatMap((kind) => readRecord(store, DEFAULT_NAMESPACE, kind, path)?.record.identity ?? [])
    .map(labelsOf)
