/** Builds a member's report to the leader: the symptoms (observed faults) that the leader cannot see in the store. */

import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { problemsOfKeeper } from '../../model/problems/keeper.js'
import { problemPath } from '../../model/problems/list.js'
import { pathOf, roleOf } from '../../model/process.js'
import { readMemberName } from '../../model/read.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import type { Problem, ProblemKind } from '../../model/records/problem.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { Outage } from '../../node/events/quorum-watch.js'
import type { SessionFeature } from '../../session/feature.js'
import type { Session } from '../../session/stream/session.js'
import type { Platform } from '../feature.js'
import type { MemberSources, Symptom } from './types.js'

export interface ReportRequest {
  /** The configs whose readers the member must count, each as `namespace name`. */
  readonly counted: readonly string[]
  /** The processes whose configs the member must list. */
  readonly processes: readonly string[]
}

export interface Report {
  readonly member: string
  readonly symptoms: readonly Symptom[]
  /** By `namespace name role`: the number of this member's processes that read the config. */
  readonly readers: Readonly<Record<string, number>>
  /** By `namespace name path`: when a program that reads by HTTP from this member applied the live value. */
  readonly appliedByHttp: Readonly<Record<string, number>>
  /** By process path: the configs that the process reads. Processes that have just joined are left out. */
  readonly configs: Readonly<Record<string, readonly string[]>>
  readonly outage: Outage | undefined
}

/** Maps the status (`standing`) of a ledger row to a kind of problem. */
const kindsByLedgerStatus: Readonly<Record<string, ProblemKind>> = {
  rejected: 'rejected',
  failed: 'failed',
  'not yet': 'behind',
}

export class MemberReports implements SessionFeature {
  readonly #platform: Platform
  readonly #sources: MemberSources
  readonly #sessions = new Set<Session>()
  /** By problem path: when this member first saw each of its own problems. */
  #ownSince = new Map<string, number>()

  constructor(platform: Platform, sources: MemberSources) {
    this.#platform = platform
    this.#sources = sources
  }

  opened(session: Session): object {
    if (roleOf(pathOf(session.identity)) !== AGENT_ROLE) this.#sessions.add(session)
    return {}
  }

  ended(session: Session): void {
    this.#sessions.delete(session)
  }

  /** The problems of this keeper. `lostSince` overrides the time since which the quorum is lost. */
  own(lostSince: number = this.#platform.quorum.lostSince): Problem[] {
    const { member, memberName, startedUnixMs, quorum, controllers, clock } = this.#platform
    const state = this.#sources.keeperState()
    const { alarms, condition } = member.status()
    const problems = problemsOfKeeper({
      ...state,
      memberName,
      startedUnixMs,
      alarms,
      condition,
      noLeaderSinceMs: lostSince,
      waitsFor: quorum.silent().map((id) => readMemberName(member.store, id)),
      warnings: [...state.warnings, ...controllers.failingHere()],
    }).map((one) => ({ ...one, sinceMs: one.sinceMs || (this.#ownSince.get(problemPath(one)) ?? clock.wall()) }))
    this.#ownSince = new Map(problems.map((one) => [problemPath(one), one.sinceMs]))
    return problems
  }

  report({ counted, processes }: ReportRequest): Report {
    const { memberName: member, quorum } = this.#platform
    // The 0 leaves out a lost quorum. The leader learns of that from `outage`.
    const own = this.own(0).map(({ kind, subject, role, reason, sinceMs }) => ({
      kind,
      subject,
      role,
      reason,
      sinceMs,
    }))
    return {
      member,
      symptoms: [
        ...own.map((one) => ({ ...one, member, count: 0 })),
        ...shortened(withoutBehindOfBlocked([...this.#ofSessions(), ...this.#ofConfigs()])),
      ],
      ...this.#readersOf(counted),
      configs: this.#configsOf(new Set(processes)),
      outage: quorum.lastOutage,
    }
  }

  *#ofSessions(): Iterable<Symptom> {
    const { clock } = this.#platform
    const [now, nowMs] = [clock.monotonic(), clock.wall()]
    const wallMs = (agoMs: number): number => Math.round(nowMs - agoMs)
    for (const session of this.#sessions) {
      const silentMs = now - session.lastSeenAt
      if (!session.connected) yield symptomOf(session, 'away')
      // The problem began when the first missed heartbeat was due.
      else if (silentMs > 2 * limits.heartbeatIntervalMs)
        yield symptomOf(session, 'blocked', { sinceMs: wallMs(silentMs - limits.heartbeatIntervalMs) })
      const errors = this.#sources.errorsOf(session) ?? 0
      if (errors * 100 > limits.problemErrorsPercent) yield symptomOf(session, 'errors', { facts: { errors } })
    }
    for (const { session, lagUs, stallUs, at } of this.#sources.slow()) {
      const [seenMs, facts] = [wallMs(now - at), { lagMs: lagUs / 1_000, stallMs: stallUs / 1_000 }]
      if (this.#sessions.has(session)) yield symptomOf(session, 'slow', { sinceMs: seenMs, seenMs, facts })
    }
  }

  /** Returns the symptoms of unapplied configs: one for each process and kind, about the newest revision. */
  #ofConfigs(): Iterable<Symptom> {
    const found = new Map<string, Symptom>()
    for (const { namespace, row, standing } of this.#sources.unapplied()) {
      const kind = kindsByLedgerStatus[standing]
      if (!kind) continue
      const process = pathOf(row)
      const key = `${kind} ${namespace} ${process}`
      if ((found.get(key)?.facts?.config?.wanted ?? 0) >= row.wantedRevision) continue
      found.set(key, {
        kind,
        namespace,
        subject: row.name,
        role: roleOf(process),
        process,
        reason: kind === 'behind' ? '' : row.reason.slice(0, limits.eventTextChars),
        // The leader fills in `of`, the number of readers, from the reports of all members.
        facts: { config: { wanted: row.wantedRevision, runs: row.revision, of: 0 } },
        ...(kind !== 'behind' && { sinceMs: row.atUnixMs }),
      })
    }
    return found.values()
  }

  #readersOf(counted: readonly string[]): Pick<Report, 'readers' | 'appliedByHttp'> {
    const readers: Record<string, number> = {}
    const appliedByHttp: Record<string, number> = {}
    for (const config of counted) {
      const [namespace = DEFAULT_NAMESPACE, name = ''] = config.split(' ')
      const rows = this.#sources.readerRows(namespace, name)
      for (const { cluster, role } of [
        ...rows,
        ...this.#sources.sessionsOf(namespace, name).map((one) => one.identity),
      ]) {
        const key = `${config} ${cluster}/${role}`
        readers[key] = (readers[key] ?? 0) + 1
      }
      for (const row of rows) if (row.current) appliedByHttp[`${config} ${pathOf(row)}`] = row.atUnixMs
    }
    return { readers, appliedByHttp }
  }

  #configsOf(paths: ReadonlySet<string>): Report['configs'] {
    if (paths.size === 0) return {}
    const settledMs = this.#platform.clock.wall() - limits.warmUpMs
    return Object.fromEntries(
      [...this.#sessions]
        .filter(({ identity, openedWallMs }) => paths.has(pathOf(identity)) && openedWallMs < settledMs)
        .map((session) => [pathOf(session.identity), this.#sources.configsOf(session).map(({ name }) => name)]),
    )
  }
}

function symptomOf({ namespace, identity }: Session, kind: ProblemKind, more: Partial<Symptom> = {}): Symptom {
  const process = pathOf(identity)
  return { kind, namespace, subject: roleOf(process), role: roleOf(process), process, reason: '', ...more }
}

/** Drops the `behind` symptoms of blocked processes. They cannot apply configs, so that is not a second problem. */
function withoutBehindOfBlocked(symptoms: readonly Symptom[]): Symptom[] {
  const processOf = ({ namespace, process }: Symptom): string => `${namespace} ${process}`
  const blocked = new Set(symptoms.filter(({ kind }) => kind === 'blocked').map(processOf))
  return symptoms.filter((one) => one.kind !== 'behind' || !blocked.has(processOf(one)))
}

/** Keeps the first symptoms of each problem. The `count` of the last kept symptom includes the omitted symptoms. */
function shortened(symptoms: readonly Symptom[]): Symptom[] {
  const groups = [...groupBy(symptoms, (one) => `${one.namespace} ${problemPath(one)}`).values()]
  const each = Math.max(1, Math.min(limits.problemProcessesMax, Math.floor(limits.symptomsMax / groups.length)))
  return groups
    .slice(0, limits.symptomsMax)
    .flatMap((all) => all.slice(0, each).map((one, at) => (at === each - 1 ? { ...one, count: all.length - at } : one)))
}
