import type { ProcessCause } from '@keeper/agent'
import type { LifeRecord } from './control.js'

/** `/<ns>/session/<id>`, bound to the lease of the same id. */
export interface SessionRecord {
  readonly v: 1
  readonly identity: ProcessIdentity
  /** SHA-256 of the secret, hex. */
  readonly secretHash: string
  /** The number of the session's newest stream. A stream with a lower number is fenced. */
  readonly attachment: number
  /** The process's own number for the connection attempt of that stream. Absent if the process sends none. */
  readonly attempt?: number
  /** Member with the newest stream. */
  readonly member: number
  readonly principal: string
  /** Set if its certificate has several names. */
  readonly principals?: readonly string[] | undefined
  readonly openedWallMs: number
  /** Set for a session beside that of the instance: an agent's, a worker's or a fenced process's. It has no instance record, and is no process. */
  readonly isCompanion?: true | undefined
}

/** `/<ns>/instance/<cluster>/<role>/<instance>`: a live process; bound to its session's lease. */
export interface InstanceRecord {
  readonly v: 1
  readonly session: string
  readonly identity: ProcessIdentity
  readonly startedWallMs: number
  /** For an agent: the principals that its newest stream authenticated as. */
  readonly principals?: readonly string[]
}

/** `/<ns>/silent/<cluster>/<role>/<instance>`: the last records of an active process whose session expired. */
export interface SilentRecord {
  readonly v: 1
  readonly instance: InstanceRecord
  readonly life: LifeRecord
}

/** `/<ns>/restored/sessions`: a restore writes it under a lease, which gives the processes time to return. */
export interface RestoredRecord {
  readonly v: 1
}

/** `/<ns>/lastword/<cluster>/<role>/<instance>`: how the instance's last session ended, and with which configs. */
export interface FinalStateRecord {
  readonly v: 1
  readonly identity: ProcessIdentity
  readonly endedWallMs: number
  readonly why: 'left' | 'expired' | 'replaced'
  /** When it joined, or the first of the processes that have had this name one after the other. */
  readonly inUseSinceWallMs?: number | undefined
  /** Set if the process was replaced while it was connected, so it probably still runs. */
  readonly wasConnected?: true
  /** The reason that the process gave when it left. */
  readonly reason?: string
  /** `reason` as data, if an agent or `keeper exec` reported the exit. Read it with `causeOf`. */
  readonly cause?: ProcessCause | undefined
  /** Set if its keeper ended its stream, because it had lost its permission to join. */
  readonly refusal?: Refusal | undefined
  /** The roles that it discovered. */
  readonly discovers?: readonly string[] | undefined
  readonly applied: Readonly<
    Record<string, { readonly revision: number; readonly hash: string; readonly state: string }>
  >
  /** The configs of the previous process. Set when the writer does not know which configs this one had. */
  readonly configsBefore?: readonly string[]
}

/**
 * How a process ended, in the timeline. `left`: it closed its session. `silent`: its session expired. `exited`: its
 * agent ended its session. `replaced`: a newer process took its name. `reported`: its agent reported an exit.
 */
export const endings = ['left', 'silent', 'exited', 'replaced', 'reported'] as const
export type Ending = (typeof endings)[number]

/** A lost permission to join: whose it was, and what the keeper answered. */
export interface Refusal {
  readonly principal: string
  /** Set if its certificate has several names. */
  readonly principals?: readonly string[] | undefined
  readonly reason: string
  /** False if its token or certificate is no longer valid. Releases up to 0.13.0 do not say. */
  readonly lacksPermission?: boolean
}

export function configsRead(final: FinalStateRecord | undefined): readonly string[] {
  const own = Object.keys(final?.applied ?? {})
  return own.length > 0 ? own : (final?.configsBefore ?? [])
}

/**
 * Returns the config fields for a final state whose writer does not know the process's configs. They carry over the
 * config names from `before`, the record that it replaces.
 */
export const unknownConfigs = (
  before: FinalStateRecord | undefined,
): Pick<FinalStateRecord, 'applied' | 'configsBefore'> => ({ applied: {}, configsBefore: configsRead(before) })

export interface ProcessIdentity {
  readonly cluster: string
  readonly role: string
  readonly instance: string
  /** Identifies one process of the instance. It differs after each restart. */
  readonly incarnation: string
  readonly labels: Readonly<Record<string, string>>
  readonly addresses: Readonly<Record<string, string>>
  readonly host: string
  readonly pid: number
  readonly sdk: string
  readonly version?: string
}

/** All labels of a process, with cluster, role and instance among them. */
export const labelsOf = (
  identity: Pick<ProcessIdentity, 'cluster' | 'role' | 'instance' | 'labels'>,
): Record<string, string> => ({
  ...identity.labels,
  cluster: identity.cluster,
  role: identity.role,
  instance: identity.instance,
})

/** Why a process is unhealthy. `hung`: it runs, but its session expired. `probe`: its health check fails. */
export type HealthCause = 'unplaced' | 'cannot-start' | 'late' | 'crashing' | 'start-failed' | 'hung' | 'probe'

/** `/<ns>/unlisted/<cluster>/<role>/<session>`: the instances that a session's files leave out; bound to its lease. */
export interface UnlistedRecord {
  readonly v: 1
  readonly omissions: readonly {
    readonly instance: string
    /** The config that holds the list. */
    readonly config: string
    readonly reason: string
    readonly sinceWallMs: number
  }[]
}

/** `/<ns>/restart/<cluster>/<role>/<instance>`: a deployed process needs a restart; bound to its session's lease. */
export interface RestartRecord {
  readonly v: 1
  readonly session: string
  readonly reason: string
}

/** The state of a rendered config: the value that was sent last, and the one that the program runs. */
export interface FileRow {
  readonly name: string
  readonly hash: string
  readonly revision: number
  readonly runHash: string
  readonly runRevision: number
  readonly state: 'unknown' | 'sent' | 'received' | 'applied' | 'rejected' | 'failed'
  readonly reason: string
  readonly taken?: 'written' | 'signalled' | 'unread'
  readonly restartFor: readonly string[]
  readonly earlierFailure?: EarlierFailure
}

/** How a process failed on the value before its present one, and the revision with which that failure began. */
export interface EarlierFailure {
  readonly reason: string
  readonly sinceRevision: number
}

/** `/<ns>/files/<cluster>/<role>/<instance>`: the rendered configs of a deployed program that has the SDK. */
export interface FilesRecord {
  readonly v: 1
  readonly rows: readonly FileRow[]
}
