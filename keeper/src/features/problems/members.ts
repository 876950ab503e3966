/** Polls the members for symptoms that are not in the log. */

import { readMemberName, readRecord } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { LiveRow } from '../../model/status/row.js'
import type { MemberCall } from '../../runtime/member-call.js'
import type { Platform } from '../feature.js'
import type { Rows } from '../processes/types.js'
import type { MemberReport, ReportRequest } from './member-reports.js'
import type { Notices } from './notices.js'

interface Asked {
  readonly answers: readonly MemberReport[]
  /** The rows that show a fault. */
  readonly rows: readonly LiveRow[]
  /** The names of the members that did not answer. */
  readonly unreachable: readonly string[]
}

export interface MemberPollerOptions {
  readonly platform: Pick<Platform, 'member'>
  readonly sources: { readonly rows: Rows }
  readonly reports: MemberCall<ReportRequest, MemberReport>
  readonly notices: Notices
}

export class MemberPoller {
  readonly #platform: Pick<Platform, 'member'>
  readonly #reports: MemberCall<ReportRequest, MemberReport>
  readonly #rows: Rows
  /** True if a member has sent a notice, or reported a symptom in the last poll. */
  #mayHaveSymptoms = true

  /** `wake` asks for a round. */
  constructor({ platform, reports, sources, notices }: MemberPollerOptions, wake: () => void) {
    this.#platform = platform
    this.#reports = reports
    this.#rows = sources.rows
    notices.onNotice = () => {
      if (!this.#mayHaveSymptoms) wake()
      this.#mayHaveSymptoms = true
    }
  }

  /**
   * `counted` are the configs whose readers the members must count. Unless the round `needsEvidence`, it polls only if
   * a member may have symptoms.
   */
  async ask(counted: readonly string[], needsEvidence: boolean): Promise<Asked> {
    if (!needsEvidence && !this.#mayHaveSymptoms) return { answers: [], rows: [], unreachable: [] }
    this.#mayHaveSymptoms = false
    const asked = await this.#askAll(counted)
    this.#mayHaveSymptoms ||= asked.rows.length > 0 || asked.answers.some(({ symptoms }) => symptoms.length > 0)
    return asked
  }

  async #askAll(counted: readonly string[]): Promise<Asked> {
    const { member } = this.#platform
    const [{ answers, unreachable }, { rows, silent }] = await Promise.all([
      this.#reports.all({ counted }),
      this.#rows.gather({ onlyFaulty: true }),
    ])
    return { answers, rows, unreachable: [...unreachable, ...silent.map((id) => readMemberName(member.store, id))] }
  }

  /** By path: the configs that a process reads, and the roles that it or its predecessor has discovered. */
  async usesOf(paths: readonly string[]): Promise<Map<string, LiveRow['uses']>> {
    if (paths.length === 0) return new Map()
    const { rows } = await this.#rows.gather({ paths })
    const live = new Map(rows.flatMap(({ path, uses }) => (uses ? [[path, uses]] : [])))
    return new Map(
      paths.map((path) => {
        const { configs = [], roles = [] } = live.get(path) ?? {}
        const earlier =
          readRecord(this.#platform.member.store, DEFAULT_NAMESPACE, 'lastword', path)?.record.discovers ?? []
        return [path, { configs, roles: [...roles, ...earlier] }]
      }),
    )
  }
}
