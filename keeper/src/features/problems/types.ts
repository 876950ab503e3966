/** The interfaces between the problem list and other features. */

import type { BridgeFault } from '../../model/bridge.js'
import type { KeeperState } from '../../model/problems/keeper.js'
import type { Problem, ProblemFacts } from '../../model/records/problem.js'
import type { Session } from '../../session/stream/session.js'
import type { LedgerEntry } from '../../session/types.js'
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
  /** When it began, where the evidence says so. */
  readonly sinceMs?: number
  /** The time of the evidence, if it is not the present. */
  readonly seenMs?: number
  readonly facts?: ProblemFacts
  /** Set if a keeper reports the symptom about itself. */
  readonly member?: string
  /** The affected processes, if the symptom is about something else, such as a keeper. */
  readonly processes?: readonly string[]
}

/** A row of the ledger that is not applied. */
export interface Unapplied {
  readonly namespace: string
  readonly row: LedgerEntry
  readonly standing: string
}

/** What only this member knows. */
export interface MemberSources {
  keeperState(): Pick<KeeperState, 'disagreements' | 'warnings' | 'sources'>
  unapplied(): Iterable<Unapplied>
  /** The readers of a config at this member: by a session, and by HTTP. */
  sessionsOf(namespace: string, name: string): readonly Session[]
  readerRows(namespace: string, name: string): readonly LedgerEntry[]
  configsOf(session: Session): readonly LedgerEntry[]
  errorsOf(session: Session): number | undefined
  /** The slow processes, each with the sample that shows it and its monotonic time. */
  slow(): Iterable<{ session: Session; lagUs: number; stallUs: number; at: number }>
}

export interface ProblemSources extends MemberSources {
  readonly profiles: ProblemProfiler
  /** The parts of the live access file that have no effect. */
  accessDoubts(): readonly string[]
  /** On the leader: the faults of the ZooKeeper bridge. */
  bridgeFaults(): readonly BridgeFault[]
  /** The numbers of a role's slots that nobody holds. */
  vacantSlots(role: string): readonly number[]
  /** On the leader: by `id role`, what each rollout waits for, and how long it has been blocked. */
  rollouts(): Readonly<Record<string, { readonly waitsFor: string; readonly blockedMs?: number } | undefined>>
  /** Would `keeper undo` of this change set change something? */
  canUndo(namespace: string, revision: number): boolean
}
