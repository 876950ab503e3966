import type { FiredSpan } from '../firings.js'
import type { Authored } from './config.js'
import type { Problem } from './problem.js'

export type LifeStateName = 'joined' | 'standby' | 'starting' | 'active' | 'draining' | 'stopping'

/** `/<ns>/life/<cluster>/<role>/<instance>`: the lifecycle state of a process. Bound to its session's lease. */
export interface LifeRecord extends Advert {
  readonly v: 1
  readonly session: string
  readonly state: LifeStateName
  /** Set if the process is disconnected while its keeper is alive. */
  readonly away?: true
  /** Set if the process may work only while it holds a slot. */
  readonly needsSlot?: true
  /** The epoch of the slot that the process holds. In `standby`, the epoch of the slot that it last released. */
  readonly epoch?: number
  readonly slot?: number
  /** Why its start failed. */
  readonly reason?: string
  /** Why the previous start failed. Set while the process starts again. */
  readonly lastReason?: string
  /** When `reason` was reported. */
  readonly failedWallMs?: number
  /** Why its health check (`up`) has failed three times in a row. */
  readonly probeFault?: string
  /** When `away`, a failed start or a probe fault last began or ended. */
  readonly sinceWallMs?: number
  /** The names of the keepers whose confirmation its drain waits for. */
  readonly awaitedKeepers?: readonly string[]
}

/** What a process tells its callers, and may change while it runs. A part that it has not set is absent. */
export interface Advert {
  readonly metadata?: Readonly<Record<string, string>>
  /** Its share of the picks. */
  readonly weight?: number
}

/** `/<ns>/slot/<cluster>/<role>/<number>`: the holder of a slot. It outlives the holder's session. */
export interface SlotRecord {
  readonly v: 1
  readonly epoch: number
  readonly instance: string
  /** The holder's session. Empty if the holder is known to have ended. */
  readonly session: string
  readonly incarnation: string
  readonly ttlMs: number
  readonly sinceWallMs: number
  /** The number of slots that the role had at this epoch. Absent in records from before cluster version 7. */
  readonly of?: number
  /** Set to make an unhealthy holder stop and release the slot, because a standby is available. */
  readonly handOver?: true
}

/** `/<ns>/demoted/<cluster>/<role>/<instance>`: it lost a slot for being unhealthy, and has not been healthy in one since. */
export interface DemotedRecord {
  readonly v: 1
  /** Its first and its last handover. */
  readonly sinceWallMs: number
  readonly wallMs: number
}

/** `/<ns>/stopped/<cluster>/<role>` or `…/<instance>`: an operator stopped it, until it is started again. */
export interface StoppedRecord extends Authored {
  readonly v: 1
  /** Set if the process stops without draining. */
  readonly atOnce?: true
  /** Set if an agent, not an operator, drains the process before ending it. The record then has the process's lease. */
  readonly byAgent?: true
}

/** `/<ns>/profiling/off` turns all profiling off. `off/<name>` does so for the processes below the name. */
export interface ProfilingRecord extends Authored {
  readonly v: 1
}

/** `/<ns>/lock/<name>`: the holder of a lock. After a release it stays until `epoch.ts` has recorded its epoch. */
export interface LockRecord {
  readonly v: 1
  readonly epoch: number
  /** Empty: nobody holds it. */
  readonly session: string
  /** `cluster/role/instance` */
  readonly path: string
  readonly incarnation: string
  readonly ttlMs: number
  readonly sinceWallMs: number
}

/** `/<ns>/command/<id>`: a command and its targets. */
export interface CommandRecord {
  readonly v: 1
  readonly id: string
  /** Grows when the same id is sent again after it ended. */
  readonly attempt: number
  /** The id of the call that began the attempt, so that a retry of that call begins no new one. */
  readonly call: string
  readonly name: string
  /** The target as the client wrote it. */
  readonly target: string
  /** JSON; empty: none. */
  readonly args: string
  /** How many targets run the command at a time; 0 means all. */
  readonly atOnce: number
  /** How long each process may go without progress. */
  readonly timeoutMs: number
  readonly author: string
  readonly wallMs: number
  readonly targets: readonly CommandTarget[]
  readonly cancelledBy?: string
  readonly endedWallMs?: number
}

export interface CommandTarget {
  /** `cluster/role/instance` */
  readonly path: string
  readonly incarnation: string
}

export type AnswerState = 'done' | 'failed' | 'refused' | 'unknown'

export interface AnswerEntry {
  readonly path: string
  readonly state: AnswerState
  readonly reason?: string
  /** JSON */
  readonly result?: string
}

/** `/<ns>/answer/<id>/<revision>`: a batch of responses to a command. Each process's newest response counts. */
export interface AnswerRecord {
  readonly v: 1
  readonly attempt: number
  readonly answers: readonly AnswerEntry[]
}

/**
 * `/<ns>/serves/<cluster>/<role>/<instance>`: what the users' code in a process serves. Bound to its session's lease.
 */
export interface ServesRecord {
  readonly v: 1
  readonly session: string
  /** The principals that the process has authenticated as. Absent from keepers before 0.12.0. */
  readonly principals?: readonly string[]
  readonly strategies: readonly string[]
  readonly events: readonly { readonly kind: string; readonly role?: string }[]
  readonly schedules: readonly { readonly cron: string; readonly timeZone: string }[]
  readonly wallMs: number
}

/** `/<ns>/handling/<cluster>/<role>`: the events and schedules that a role handles. It outlives the processes. */
export interface HandlingRecord {
  readonly v: 1
  /** Keyed by `kind` or `kind role`. The role gets only the events after the given revision. */
  readonly events: Readonly<Record<string, number>>
  /** The principals of one of its processes. They decide which events are queued while the role has no process. */
  readonly principals?: readonly string[]
  /** Keyed by `timeZone cron`. The time of the schedule's last firing, or of its creation if it has not fired. */
  readonly schedules: Readonly<Record<string, number>>
  /** By the same keys: the past firings. They prevent a repeat once `schedules` has followed the clock backwards. */
  readonly fired?: Readonly<Record<string, readonly FiredSpan[]>>
}

/** What a handler gets: an event, or a firing of a schedule. */
export interface HandlerEvent {
  readonly id: string
  readonly kind: string
  readonly role?: string
  readonly instance?: string
  readonly configs?: readonly string[]
  readonly revision?: number
  readonly host?: string
  readonly problem?: Pick<Problem, 'kind' | 'subject' | 'sinceMs' | 'processes' | 'count'> & {
    readonly title: string
    readonly endedMs?: number
  }
  readonly labels: Readonly<Record<string, string>>
  readonly slot?: { readonly number: number; readonly epoch: number }
  /** Set for the firing of a schedule. */
  readonly schedule?: string
  readonly atWallMs?: number
}

/** `/<ns>/task/<cluster>/<role>/<subject>`: an event that a role has not finished, and the newest one queued next. */
export interface TaskRecord {
  readonly v: 1
  readonly event: HandlerEvent
  readonly next?: HandlerEvent
  /** Grows each time that the event is given to a process. */
  readonly attempt: number
  /** The session of the process that handles the event; absent while the event is queued. */
  readonly session?: string
  /** When the process got the event. */
  readonly sinceWallMs?: number
  readonly failures?: number
  /** Why the event is still queued. */
  readonly reason?: string
  readonly notBeforeWallMs?: number
}

/** `instance.lost room-7`, or the schedule. */
export const taskTitle = ({ event }: TaskRecord): string =>
  event.schedule ?? [event.kind, event.instance ?? event.configs?.[0] ?? event.problem?.kind ?? ''].join(' ').trim()

/**
 * A pause of automation. There are three:
 * - `/<ns>/paused/control`: an operator ran `keeper control pause`.
 * - `/<ns>/paused/brake`: too many hosts are silent at once, so Keeper replaces no processes.
 * - `/<ns>/paused/restore`: after a restore, processes keep the programs that they were running.
 */
export interface PausedRecord extends Authored {
  readonly v: 1
}
