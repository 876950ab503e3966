import type { ProblemView__Output } from '@keeper/proto'
import { limits } from '../../../../keeper/src/base/limits.js'
import type { ProblemRecord } from '../../../../keeper/src/model/records/problem.js'
import { decodeRecord } from '../../../../keeper/src/model/records.js'
import type { Fleet } from '../fleet.js'

/** A problem is listed so soon after it begins. */
const OPENS_MS = 30_000
/** A bad change that stays is a problem until its rooms have outlived their last runs, and been well for long enough to outweigh their exits. */
const CLOSES_MS = limits.crashLoopRecoveredMs + limits.rolloutRecoveryMs

type Named = Pick<ProblemView__Output, 'kind' | 'subject'>

/** A fault that lasts until its cure. */
export interface Ailment {
  /** Is this its problem? */
  isIt(problem: Named): boolean
  cure(): void
}

/** The list of problems is empty exactly when all is well. The world says when that is. */
export class ProblemChecker {
  readonly #fleet: Fleet
  readonly #isTrue: (problem: Named) => boolean
  /** What goes on, while no problem may open. */
  #harmless: string | undefined
  /** The revisions that were bad when that began. */
  #badBefore: ReadonlySet<number> = new Set()
  named = 0

  /** `isTrue` accepts the problems about those that the harm has taken away for good. */
  constructor(fleet: Fleet, isTrue: (problem: Named) => boolean) {
    this.#fleet = fleet
    this.#isTrue = isTrue
    fleet.onEntry.add((changes) => {
      for (const { kind, type, kv } of changes) {
        const problem = this.#harmless && kind === 'problem' && type === 'put' && decodeRecord('problem', kv.value)
        if (problem && problem.endedMs === undefined && !isTrue(problem) && !this.#isOfEarlierHarm(problem))
          fleet.fail('problems', `${this.#harmless} opens ${textOf([problem])}: ${problem.reason}`)
      }
    })
  }

  /** A change that the harm has made bad gets its problem only when the problems of its processes end. */
  #isOfEarlierHarm({ kind, rollout }: ProblemRecord): boolean {
    return kind === 'bad-change' && this.#badBefore.has(Number(rollout))
  }

  /** The world has settled. A problem of the harm may still open, because a condition must last for some time. */
  async expectNone(): Promise<void> {
    await this.#fleet.pass(limits.problemUnknownMs + 2 * limits.problemCheckMs)
    await this.#expect(CLOSES_MS, (all) => all.length === 0, 'all is well')
  }

  /** The ailment has just begun. */
  async expectNamed(what: string, { isIt }: Ailment): Promise<void> {
    await this.#fleet.pass(OPENS_MS)
    await this.#expect(0, (all) => all.some(isIt), what)
    this.named++
  }

  async expectNoneDuring(what: string, work: () => Promise<void>): Promise<void> {
    const bad = this.#fleet.records('verdict').filter(({ record }) => record.result?.is === 'bad')
    this.#badBefore = new Set(bad.map(({ path }) => Number(path)))
    this.#harmless = what
    await work()
    this.#harmless = undefined
  }

  async #expect(withinMs: number, holds: (all: readonly Named[]) => boolean, truth: string): Promise<void> {
    const fleet = this.#fleet
    for (const end = fleet.keepers.time.now + withinMs; ; await fleet.pass(1_000)) {
      const [list] = await fleet.awaited(fleet.operator.call('problems', 'List', {}))
      const all = list?.problems.filter((problem) => !this.#isTrue(problem)) ?? []
      if (holds(all)) return
      if (fleet.keepers.time.now >= end) fleet.fail('problems', `${truth}, and the list is [${textOf(all)}]`)
    }
  }
}

const textOf = (all: readonly Named[]): string => all.map(({ kind, subject }) => `${kind} ${subject}`).join(', ')
