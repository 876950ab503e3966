/** Each member checks itself and notifies the leader of symptoms, so that the leader need not poll healthy members. */

import { limits } from '../../base/limits.js'
import type { Controller, Reconciler, Scope } from '../../runtime/controller.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { Actor } from '../../runtime/transact.js'

export class Notices implements Controller {
  readonly name = 'problem notices'
  readonly runsOn = 'every-member'
  /** Called on the leader when a member has something to report. */
  onNotice: () => void = () => {}
  readonly #actor: Actor
  readonly #hasSymptoms: () => boolean
  readonly #call: MemberCall<void, void>
  #askedAt = Number.NEGATIVE_INFINITY

  constructor(actor: Actor, hasSymptoms: () => boolean) {
    this.#actor = actor
    this.#hasSymptoms = hasSymptoms
    this.#call = new MemberCall(actor.member, 'problems.notice', () => this.onNotice())
  }

  /** Call it when the leader asks this member for its report. */
  asked(): void {
    this.#askedAt = this.#actor.clock.monotonic()
  }

  open(scope: Scope): Reconciler {
    return {
      reconcile: () => {
        const leftMs = this.#askedAt + limits.problemIdleCheckMs - this.#actor.clock.monotonic()
        if (leftMs > 0) return Math.ceil(leftMs)
        // The next round repeats a notice that is lost.
        if (this.#hasSymptoms()) this.#call.leader(undefined).catch(() => {})
        return scope.untilNext(limits.problemIdleCheckMs)
      },
    }
  }

  close(): void {
    this.#call.close()
  }
}
