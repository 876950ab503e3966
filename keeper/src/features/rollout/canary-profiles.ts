/** Compares the profiles of a process with a change and one without it, once for each role of a rollout. */

import { limits } from '../../base/limits.js'
import type { CanaryProfiles, RoleRollout } from '../../model/records/rollout.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { type Rollout, readRollout } from '../../model/rollout/record.js'
import { writeProfiles } from '../../model/rollout/writes.js'
import type { Witness } from '../../model/verdict/types.js'
import { saying } from '../../model/verdict/verdict.js'
import type { Scope } from '../../runtime/controller.js'
import type { CanaryPair, CompareCanary } from '../telemetry/types.js'

/** The capture ends this long before the watch, because the next step may change the other process. */
const MARGIN_MS = 2_000

/** The first working process with the change, and the healthy one that gets it last. */
export function pairOf(all: readonly Witness[]): CanaryPair | undefined {
  const works = ({ process, isStandby, health }: Witness): boolean =>
    process.live !== undefined && !isStandby && health.state === 'healthy'
  const changed = saying(all, 'well').find(works)
  const unchanged = saying(all, 'without').findLast((one) => !one.isReached && works(one))
  return changed && unchanged && { changed: changed.process.path, unchanged: unchanged.process.path }
}

/** The state of one rollout in one leader's term. */
export class CanaryWatch {
  readonly #compare: CompareCanary
  readonly #scope: Pick<Scope, 'transact'>
  /** By role: the step of the last attempt, and why it failed. A failure stays out of the log. */
  readonly #attempts = new Map<string, { readonly step: number; failure?: CanaryProfiles; isOver?: true }>()

  constructor(compare: CompareCanary, scope: Pick<Scope, 'transact'>) {
    this.#compare = compare
    this.#scope = scope
  }

  failureOf(role: string): CanaryProfiles | undefined {
    return this.#attempts.get(role)?.failure
  }

  /** Starts the comparison if it is due. After a failure, the next step tries again. */
  advance({ record: { id } }: Rollout, part: RoleRollout, pair: CanaryPair | undefined, goodMs: number): void {
    const { role, step, watchMs, profiles } = part
    const last = this.#attempts.get(role)
    if (!pair || profiles || watchMs < limits.canaryWatchMsMin || (last && (!last.isOver || last.step === step))) return
    const seconds = Math.min(limits.backgroundProfileSeconds, Math.floor((watchMs - MARGIN_MS) / 1_000))
    // A process that has just started does other work, so the capture begins as late as a warm-up needs.
    if (goodMs < Math.min(limits.warmUpMs, watchMs - MARGIN_MS - seconds * 1_000)) return
    const attempt = { step }
    this.#attempts.set(role, attempt)
    void this.#compare(pair, seconds)
      .then((result) => (result.error ? Object.assign(attempt, { failure: result }) : this.#write(id, part, result)))
      // The term has ended, or the store refuses the write.
      .catch(() => {})
      .finally(() => Object.assign(attempt, { isOver: true }))
  }

  #write(id: string, { role, step }: RoleRollout, profiles: CanaryProfiles): Promise<unknown> {
    return this.#scope.transact((tx) => {
      const rollout = readRollout(tx.store, DEFAULT_NAMESPACE, id)
      const part = rollout?.part(role)
      // If the step ended meanwhile, both processes may have run the same, and equal profiles prove nothing.
      const isProof = profiles.name !== undefined || (part?.step === step && !rollout?.record.ended)
      if (rollout && part && isProof) writeProfiles(tx, rollout, { ...part, profiles }, tx.wallMs)
    })
  }
}
