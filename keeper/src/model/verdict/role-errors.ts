/** Sorts the error reports of a role's processes into those with a change and those without it, and says what they show. */

import { briefList } from '../../base/brief-list.js'
import { limits } from '../../base/limits.js'
import { type ErrorPeriod, type ErrorReport, type RequestCounts, rateOf, sumOf } from '../error-periods.js'
import type { ErrorDoubt } from '../records/verdict.js'
import { type ErrorTest, isHigher, type ProcessErrors, testErrors } from './error-test.js'
import { hasChange, MANY, type VerdictFinding, type Witness } from './types.js'

export interface ErrorEvidence extends ErrorTest {
  readonly role: string
  /** `fault` says why the change is bad. `lack` says why it is not good yet. */
  readonly fault?: VerdictFinding | undefined
  readonly lack?: VerdictFinding | undefined
  /** For people; undefined for `keeper.errors`, which has no counts. */
  readonly summary: string | undefined
}

interface Known extends ProcessErrors {
  readonly instance: string
  readonly report: ErrorReport
  /** Since when it is well with the change. */
  readonly sinceMs: number | undefined
}

/** Two periods are needed, because the worst one is left out as a possible burst. */
const PERIODS_MIN = 2

export class RoleErrors {
  readonly #role: string
  readonly #isOfTakenBack: (wallMs: number) => boolean
  /** By path. A process keeps its periods without the change here, because a restart or time takes them from its row. */
  readonly #known = new Map<string, Known>()
  /** The last test that was not fine. */
  #doubt: { readonly test: ErrorTest; readonly atMs: number } | undefined
  /** The doubt of an earlier leader, which saw the error rates before the change. */
  readonly #inherited: ErrorDoubt | undefined

  constructor(role: string, isOfTakenBack: (wallMs: number) => boolean, inherited?: ErrorDoubt) {
    this.#role = role
    this.#isOfTakenBack = isOfTakenBack
    this.#inherited = inherited
    this.#doubt = inherited && { test: { ...inherited, is: 'high' }, atMs: 0 }
  }

  /** What the next leader must know. */
  get doubt(): ErrorDoubt | undefined {
    if (!this.#doubt) return undefined
    const { changed, without, calm } = this.#inherited ?? this.#doubt.test
    return { changed, without, calm }
  }

  learn(witnesses: readonly Witness[], excused: ReadonlySet<string>, nowMs: number): void {
    const before = new Map(this.#known)
    for (const [path, one] of before) this.#known.set(path, { ...one, changed: undefined, sinceMs: undefined })
    for (const one of witnesses) {
      const { path, instance, errorReport: report, count = 1 } = one
      if (!report) continue
      const known = isAlike(report, before.get(path)?.report) ? before.get(path) : undefined
      const periods = report.periods.map(([fromAgoMs, toAgoMs, failed, all]): ErrorPeriod => {
        return { fromMs: nowMs - fromAgoMs, toMs: nowMs - toAgoMs, failed: failed * count, all: all * count }
      })
      const isChanged = one.isConcerned && hasChange(one)
      const isWell = one.says === 'well' && !one.isStandby && !excused.has(instance)
      const sinceMs = isWell ? (known?.sinceMs ?? nowMs) : undefined
      const earlier = isChanged && known ? [] : periods.filter(({ toMs }) => !isChanged || toMs <= one.reachedMs)
      // Skip the errors of a change that was taken back, or they would hide the same mistake in the next change.
      const without = earlier.filter(({ toMs, failed }) => failed === 0 || !this.#isOfTakenBack(toMs))
      this.#known.set(path, {
        instance,
        report,
        sinceMs,
        first: known?.first ?? without,
        without: without.length > 0 ? without : (known?.without ?? []),
        changed: sinceMs === undefined ? undefined : periods.filter(({ fromMs }) => fromMs >= sinceMs),
      })
    }
  }

  /** Undefined while no process that is well with the change reports errors. `step` is as in `Evidence`. */
  judge(step: number | undefined, nowMs: number): ErrorEvidence | undefined {
    const role = this.#role
    const judged = [...this.#known.values()].find(({ changed }) => changed)?.report
    if (!judged) return undefined
    const { kind } = judged
    const all = [...this.#known.values()].filter(({ report }) => isAlike(judged, report))
    const well = all.filter(({ changed }) => changed)
    const test = this.#test(kind, all, nowMs)
    const reason = `errors are ${textOf(test.changed, kind)} with the change, ${textOf(test.without, kind)} without it`
    const why = well.find(({ report }) => report.fault)?.report.fault
    const because = why ? ` · ${why}` : ''
    const summary = kind === 'counts' ? `${reason}${fewText(test)}${because}` : undefined
    const evidence = { ...test, role, summary }
    const doubt = (cause: VerdictFinding['cause'], what: string): VerdictFinding => ({
      cause,
      role,
      isDoubt: true,
      reason: `${what} · that may have another cause`,
    })
    if (test.is === 'raised') {
      const failuresOf = ({ changed = [] }: Known): number => sumOf(changed).failed
      const worst = well.reduce((a, b) => (failuresOf(b) > failuresOf(a) ? b : a))
      const others = all.map((one) => (one === worst ? { ...one, changed: undefined } : one))
      const isLone = step !== 1 && well.length > MANY && testErrors(kind, others, nowMs).is === 'fine'
      if (!isLone) return { ...evidence, fault: { cause: 'errors', role, reason } }
      return {
        ...evidence,
        lack: { ...doubt('lone-failure', `${worst.instance} fails: ${reason}`), doubted: [worst.instance] },
      }
    }
    const remains = rateOf(test.changed) < rateOf(test.without) ? ' · more remain than in a calm time' : ''
    if (test.is === 'high') return { ...evidence, lack: doubt('no-evidence', `${reason}${remains}`) }
    if (test.is === 'suspect') return { ...evidence, lack: { cause: 'counting', role, reason } }
    const awaited = well.filter(({ changed = [] }) => kind === 'counts' && changed.length < PERIODS_MIN)
    const names = briefList(awaited.map(({ instance }) => instance))
    return {
      ...evidence,
      lack: awaited[0] && { cause: 'counting', role, reason: `counts the requests of ${names}${because}` },
    }
  }

  /** A doubt ends only after enough new requests, so a pause in the traffic does not end it. */
  #test(kind: ErrorReport['kind'], all: readonly Known[], nowMs: number): ErrorTest {
    const own = testErrors(kind, all, nowMs)
    const inherited = own.is === 'fine' && own.without.all === 0 ? this.#inherited : undefined
    const test: ErrorTest =
      inherited && isHigher(own.changed, inherited.calm) ? { ...inherited, is: 'high', changed: own.changed } : own
    // A remembered rise does not blame the change, because an operator may have skipped its process since.
    const is = test.is === 'raised' ? 'high' : test.is
    if (kind === 'counts' && is !== 'fine') this.#doubt = { test: { ...test, is }, atMs: nowMs }
    else if (this.#doubt) {
      const { test: doubted, atMs } = this.#doubt
      const since = sumOf(all.flatMap(({ changed = [] }) => changed.filter(({ toMs }) => toMs > atMs)))
      const needed = Math.min(Math.max(doubted.changed.all, limits.errorFailuresMin), limits.errorRequestsMin)
      if (since.all < needed) return doubted
      this.#doubt = undefined
    }
    return test
  }
}

const isAlike = (a: ErrorReport, b: ErrorReport | undefined): boolean =>
  a.kind === b?.kind && a.selectors === b.selectors

function fewText({ changed, without }: ErrorTest): string {
  if (changed.all < limits.errorRequestsMin) return ' · too few requests to judge'
  return without.all < limits.errorRequestsMin ? ' · too few requests without it to compare' : ''
}

function textOf(counts: RequestCounts, kind: ErrorReport['kind']): string {
  const percent = counts.all > 0 ? `${Number((rateOf(counts) * 100).toFixed(2))} %` : 'unknown'
  return kind === 'counts' ? `${percent} (${Math.round(counts.failed)} of ${Math.round(counts.all)})` : percent
}
