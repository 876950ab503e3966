import type { BridgeFault } from '../../model/bridge.js'
import type { KeeperState } from '../../model/problems/keeper.js'
import type { Crowding, Problem, ProblemFacts } from '../../model/records/problem.js'
import type { Wait } from '../../model/verdict/types.js'
import type { Rights } from '../../session/rights.js'
import type { Session } from '../../session/stream/session.js'
import type { LedgerEntry } from '../../session/types.js'
import type { TokenUse } from '../access/types.js'
import type { Rows } from '../processes/types.js'
import type { ProblemProfiler } from '../telemetry/types.js'

/** One current fault, such as that of one process. The symptoms of one kind and role make a problem. */
export interface Symptom extends Pick<Problem, 'kind' | 'subject' | 'role' | 'reason'> {
  /** Default: the default namespace. */
  readonly namespace?: string
  /** `cluster/role/instance` */
  readonly process?: string
  /** Distinguishes symptoms without a process, such as slots or events. */
  readonly item?: string
  /** The number of symptoms that it represents. Default: 1. */
  readonly count?: number
  /** When the fault began, if that is known. */
  readonly sinceMs?: number
  /** When the fault was observed. Absent if it was observed just now. */
  readonly seenMs?: number
  readonly facts?: ProblemFacts
  /** The client whose token or permission it is about. */
  readonly principal?: string
  /** Set if a keeper reports the symptom about itself. */
  readonly member?: string
  /** The affected processes, if the symptom is about something else, such as a keeper. */
  readonly processes?: readonly string[]
}

/** The inputs to the problem list that only this member knows. */
export interface MemberSources {
  keeperState(): Pick<KeeperState, 'disagreements' | 'certificates' | 'warnings' | 'sources' | 'wentBack'>
  readonly rows: Rows
  sessionsOf(namespace: string, name: string): readonly Session[]
  /** The ledger rows of the programs that read a config from this member by HTTP. */
  readerRows(namespace: string, name: string): readonly LedgerEntry[]
  tokenUses(): readonly TokenUse[]
}

export interface ProblemSources extends MemberSources {
  readonly profiles: ProblemProfiler
  /** Warnings about parts of the live access file that have no effect. */
  accessWarnings(): readonly string[]
  /** On the leader: the faults of the ZooKeeper bridge. */
  bridgeFaults(): readonly BridgeFault[]
  vacantSlots(role: string): readonly number[]
  /** On the leader: by `id role`, what each rollout waits for, and how long it has been blocked. */
  rollouts(): Readonly<Record<string, { readonly waitsFor: string; readonly blockedMs?: number } | undefined>>
  /** On the leader: by instance path, why the scheduler delays its next step. */
  waits(): ReadonlyMap<string, Wait>
  /** On the leader: by role, how its processes are closer together than `place.apart` would place them. */
  crowdedRoles(): ReadonlyMap<string, Crowding>
  undoState(namespace: string, revision: number): UndoState
}

/** `possible` if `keeper undo` of a change set would change something; `done` if the change set is taken back. */
export type UndoState = 'possible' | 'done' | 'useless'

export interface UndoRights {
  mayUndoSecret(rights: Rights, namespace: string, name: string): boolean
}
