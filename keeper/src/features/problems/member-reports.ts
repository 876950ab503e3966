/** Builds a member's report to the leader: its own problems, and its counts of the readers of configs. */

import { problemsOfKeeper } from '../../model/problems/keeper.js'
import { problemPath } from '../../model/problems/list.js'
import { pathOf } from '../../model/process.js'
import { readMemberName } from '../../model/read.js'
import type { Problem } from '../../model/records/problem.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { Outage } from '../../node/events/quorum-watch.js'
import type { Platform } from '../feature.js'
import type { MemberSources, Symptom } from './types.js'

export interface ReportRequest {
  /** The configs whose readers the member must count, each as `namespace name`. */
  readonly counted: readonly string[]
}

export interface MemberReport {
  readonly member: string
  readonly symptoms: readonly Symptom[]
  /** By `namespace name role`: the number of this member's processes that read the config. */
  readonly readers: Readonly<Record<string, number>>
  /** By `namespace name path`: when a program that reads by HTTP from this member applied the live value. */
  readonly appliedByHttp: Readonly<Record<string, number>>
  readonly outage: Outage | undefined
}

export class MemberReports {
  readonly #platform: Platform
  readonly #sources: MemberSources
  /** By problem path: when this member first saw each of its own problems. */
  #ownSince = new Map<string, number>()

  constructor(platform: Platform, sources: MemberSources) {
    this.#platform = platform
    this.#sources = sources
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

  /** True if this member has a problem of its own, a token to report, or a process with a fault. */
  hasSymptoms(): boolean {
    return this.own(0).length + this.#ofTokens().length + this.#sources.rows.here({ onlyFaulty: true }).length > 0
  }

  report({ counted }: ReportRequest): MemberReport {
    const { memberName: member, quorum } = this.#platform
    // The 0 leaves out a lost quorum, which the leader reads from `outage`.
    const own = this.own(0).map(
      ({ kind, subject, role, reason, sinceMs }): Symptom => ({
        kind,
        subject,
        role,
        reason,
        sinceMs,
        member,
        count: 0,
      }),
    )
    return {
      member,
      symptoms: [...own, ...this.#ofTokens()],
      ...this.#readersOf(counted),
      outage: quorum.lastOutage,
    }
  }

  #ofTokens(): Symptom[] {
    return this.#sources.tokenUses().map(({ principal, isRefused, lastWallMs, reason }) => ({
      kind: isRefused ? 'refused' : 'token',
      subject: principal,
      role: '',
      principal,
      reason,
      // Only a further use opens the problem, because the process that used the token may have a new one by now.
      seenMs: lastWallMs,
      count: 0,
    }))
  }

  #readersOf(counted: readonly string[]): Pick<MemberReport, 'readers' | 'appliedByHttp'> {
    const readers: Record<string, number> = {}
    const appliedByHttp: Record<string, number> = {}
    for (const config of counted) {
      const [namespace = DEFAULT_NAMESPACE, name = ''] = config.split(' ')
      const rows = this.#sources.readerRows(namespace, name)
      const identities = this.#sources.sessionsOf(namespace, name).map(({ identity }) => identity)
      for (const { cluster, role } of [...rows, ...identities]) {
        const key = `${config} ${cluster}/${role}`
        readers[key] = (readers[key] ?? 0) + 1
      }
      for (const row of rows) if (row.current) appliedByHttp[`${config} ${pathOf(row)}`] = row.atUnixMs
    }
    return { readers, appliedByHttp }
  }
}
