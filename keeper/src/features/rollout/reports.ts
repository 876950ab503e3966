/** Reports each process's state in a rollout. Each member reports its own processes, and the leader collects them. */

import { limits } from '../../base/limits.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { type Rollout, readRollout } from '../../model/rollout/record.js'
import type { ProcessRow } from '../../runtime/cluster-rows.js'
import { ClusterRows } from '../../runtime/cluster-rows.js'
import { otherMembers } from '../../runtime/member-call.js'
import type { SessionFeature } from '../../session/feature.js'
import type { Session } from '../../session/stream/session.js'
import type { LedgerEntry } from '../../session/types.js'
import type { RolloutConfigs } from '../config/types.js'
import type { Platform } from '../feature.js'

export interface Report extends ProcessRow {
  /** `cluster/role` */
  readonly role: string
  readonly instance: string
  /**
   * `old`: no step has reached the process. `spread`: `--spread` delays its delivery. `due`: it has not acknowledged
   * the change. `has`: it has applied the change. `refused`: it has rejected the change or failed on it.
   */
  readonly state: 'old' | 'spread' | 'due' | 'has' | 'refused'
  /** What the process refused, and why. */
  readonly refusal?: string
  /** In the state `due`: the time since the process's last frame. Absent for a program that reads by HTTP. */
  readonly silentMs?: number
  /** The age of the last good probe, or else heartbeat. Absent for an HTTP reader, or if an older member reports. */
  readonly provenAgoMs?: number
  /** True if the process reads no value that the change set changes. */
  readonly isUnchanged?: true
  /** The latest error rate from `keeper.errors`. */
  readonly errors?: number | undefined
}

export interface Reported {
  readonly reports: readonly Report[]
  /** True if every active member has answered and knew the newest step. */
  readonly isComplete: boolean
}

export interface ReportsOptions extends Pick<Platform, 'member' | 'clock'> {
  readonly configs: Pick<RolloutConfigs, 'readerRows'>
  configsOf(session: Session): readonly LedgerEntry[]
  errorsOf(session: Session): number | undefined
  provenAt(session: Session): number | undefined
}

export class Reports implements SessionFeature {
  readonly #options: ReportsOptions
  readonly #sessions = new Set<Session>()
  readonly #rows: ClusterRows<Report>

  constructor(options: ReportsOptions) {
    this.#options = options
    this.#rows = new ClusterRows<Report>(
      { member: options.member, limits },
      {
        topic: 'rollout.reports',
        rows: (query) => this.#localReports((query as { id: string }).id),
        keyOf: ({ role, instance }) => `${role}/${instance}`,
      },
    )
  }

  opened(session: Session): object {
    if (session.namespace === DEFAULT_NAMESPACE) this.#sessions.add(session)
    return {}
  }

  ended(session: Session): void {
    this.#sessions.delete(session)
  }

  close(): void {
    this.#rows.close()
  }

  async gather({ record }: Rollout): Promise<Reported> {
    const { rows } = await this.#rows.gather({ id: record.id })
    // Only the placeholder rows of `#localReports` have `since`.
    const reports = rows.filter(({ since }) => since === undefined)
    return { reports, isComplete: reports.length === rows.length }
  }

  #localReports(id: string): Report[] {
    const { member } = this.#options
    const rollout = readRollout(member.store, DEFAULT_NAMESPACE, id)
    if (!rollout) return []
    // A placeholder row for each other member. It remains if that member does not answer, or is behind.
    const placeholder = { role: '', state: 'old', connected: false, since: rollout.modRevision } as const
    const others = otherMembers(member).filter(({ active }) => active)
    // Keep the roles with steps, any refusal, and the agents, whose heartbeats prove that their reports are current.
    const own = [...this.#ofReaders(rollout), ...this.#ofSessions(rollout)].filter(
      ({ role, state }) => state === 'refused' || role === AGENT_ROLE || rollout.part(role),
    )
    return [...own, ...others.map((other) => ({ ...placeholder, member: other.id, instance: String(other.id) }))]
  }

  #ofSessions(rollout: Rollout): Report[] {
    const { clock, configsOf, errorsOf, provenAt } = this.#options
    const names = new Set(rollout.record.names)
    const now = clock.monotonic()
    return Array.from(this.#sessions, (session): Report => {
      const { identity, labels, member, connected, lastSeenAt } = session
      const rows = rollout.reaches(labels) ? configsOf(session).filter(({ name }) => names.has(name)) : undefined
      const progress = stateOf(rollout, rows)
      return {
        role: `${identity.cluster}/${identity.role}`,
        instance: identity.instance,
        member,
        connected,
        errors: errorsOf(session),
        provenAgoMs: Math.min(
          Number.MAX_SAFE_INTEGER,
          Math.ceil(now - (provenAt(session) ?? Number.NEGATIVE_INFINITY)),
        ),
        ...progress,
        ...(progress.state === 'due' && { silentMs: Math.ceil(now - lastSeenAt) }),
      }
    })
  }

  #ofReaders(rollout: Rollout): Report[] {
    const byProcess = new Map<string, [LedgerEntry, ...LedgerEntry[]]>()
    for (const row of rollout.record.names.flatMap((name) => this.#options.configs.readerRows(name))) {
      const key = `${row.cluster}/${row.role}/${row.instance}`
      if (row.connected) byProcess.set(key, [row, ...(byProcess.get(key) ?? [])])
    }
    return Array.from(byProcess.values(), (rows): Report => {
      const [{ cluster, role, instance, member }] = rows
      const atUnixMs = Math.max(...rows.map((row) => row.atUnixMs))
      const progress = stateOf(rollout, rollout.reaches({ cluster, role, instance }) ? rows : undefined)
      return { role: `${cluster}/${role}`, instance, member, connected: true, reader: true, atUnixMs, ...progress }
    })
  }
}

/** Derives a process's state from its ledger `rows` for the changed configs (undefined until a step reaches it). */
function stateOf(
  { revision }: Rollout,
  rows: readonly LedgerEntry[] | undefined,
): Pick<Report, 'state' | 'refusal' | 'isUnchanged'> {
  if (!rows) return { state: 'old' }
  // A value that the change set left as it was says nothing about the change.
  const changed = rows.filter((row) => row.wantedRevision >= revision)
  const refused = changed.find(isRefused)
  if (refused) {
    // A push is refused as a whole, and the SDK's reason begins with the config that caused it.
    const isNamed = changed.some(({ name }) => refused.reason.startsWith(`${name}: `))
    const refusal = `${refused.state === 'failed' ? 'failed on' : 'refused'} ${isNamed ? '' : `${refused.name}: `}${refused.reason}`
    return { state: 'refused', refusal: refusal.slice(0, limits.eventTextChars) }
  }
  // A program that reads by HTTP (`reader`) sends no acknowledgement, so it has the value once it was sent.
  const open = changed.find(
    (row) => !isSent(row) || (!row.reader && (row.state === 'sent' || row.state === 'received')),
  )
  if (!open) return { state: 'has', ...(changed.length === 0 && { isUnchanged: true }) }
  return { state: open.dueUnixMs ? 'spread' : 'due' }
}

/** Whether the process was sent the wanted value. `lacking` is set while a push is outstanding. */
const isSent = (row: LedgerEntry): boolean => (row.reader ? row.revision >= row.wantedRevision : !row.lacking)

/** Whether the process refused the wanted value. If it runs that value, a `rejected` refers to an earlier one. */
const isRefused = (row: LedgerEntry): boolean =>
  isSent(row) &&
  (row.state === 'failed' ||
    (row.state === 'rejected' && (row.reader === true || row.hash !== row.wantedHash || row.hash === '')))
