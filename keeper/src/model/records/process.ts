/** Records of processes: their identities, their sessions, and their final states. */

/** `/<ns>/session/<id>`, bound to the lease of the same id. */
export interface SessionRecord {
  readonly v: 1
  readonly identity: ProcessIdentity
  /** SHA-256 of the secret, hex. */
  readonly secretHash: string
  /** Grows with each attached stream; an older one is fenced. */
  readonly attachment: number
  /** The process' own number of the attempt that made it; absent where it counts none. */
  readonly attempt?: number
  /** Member with the newest stream. */
  readonly member: number
  readonly principal: string
  readonly openedWallMs: number
}

/** `/<ns>/instance/<cluster>/<role>/<instance>`: a live process; bound to its session's lease. */
export interface InstanceRecord {
  readonly v: 1
  readonly session: string
  readonly identity: ProcessIdentity
  readonly startedWallMs: number
  /** Of an agent: what its newest stream has proven. */
  readonly principals?: readonly string[]
}

/** `/<ns>/lastword/<cluster>/<role>/<instance>`: what an ended process last ran with. */
export interface FinalStateRecord {
  readonly v: 1
  readonly identity: ProcessIdentity
  readonly endedWallMs: number
  readonly why: 'left' | 'expired' | 'replaced'
  /** It was replaced while it had a stream, so it probably runs on. */
  readonly wasConnected?: true
  /** Of one that left, in its own words. */
  readonly reason?: string
  readonly applied: Readonly<
    Record<string, { readonly revision: number; readonly hash: string; readonly state: string }>
  >
  /** The configs that the process before it had. Set by those who know only that this one has ended. */
  readonly configsBefore?: readonly string[]
}

/** The names of the configs that the processes of a name read, as far as its final state tells. */
export function configsRead(final: FinalStateRecord | undefined): readonly string[] {
  const own = Object.keys(final?.applied ?? {})
  return own.length > 0 ? own : (final?.configsBefore ?? [])
}

/** For a final state that is written without the session's keeper. `before` is the one that it replaces. */
export const unknownConfigs = (
  before: FinalStateRecord | undefined,
): Pick<FinalStateRecord, 'applied' | 'configsBefore'> => ({ applied: {}, configsBefore: configsRead(before) })

export interface ProcessIdentity {
  readonly cluster: string
  readonly role: string
  readonly instance: string
  readonly incarnation: string
  readonly labels: Readonly<Record<string, string>>
  readonly addresses: Readonly<Record<string, string>>
  readonly host: string
  readonly pid: number
  readonly sdk: string
  /** Of the program; absent when it says none. */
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
