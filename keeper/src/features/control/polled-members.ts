/** Which members hold long polls of discovery. Such callers have no session, so the log does not show them. */

import type { Clock } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import { type CallingMember, MemberCall } from '../../runtime/member-call.js'

interface Notice {
  readonly from: number
  readonly forMs: number
}

export class PolledMembers {
  readonly #member: CallingMember
  readonly #clock: Pick<Clock, 'monotonic'>
  readonly #notice: MemberCall<Notice, void>
  /** By member, this one included: the monotonic time at which its last notice ends. */
  readonly #untilAt = new Map<number, number>()

  constructor(member: CallingMember, clock: Pick<Clock, 'monotonic'>) {
    this.#member = member
    this.#clock = clock
    this.#notice = new MemberCall(member, 'control.polled', ({ from, forMs }) => {
      this.#untilAt.set(from, clock.monotonic() + forMs)
    })
  }

  /** True if callers may wait at this member, or may have waited there when it fell silent. */
  has(id: number): boolean {
    return this.#leftMs(id) > 0
  }

  /** Tells all members that a long poll begins here, unless an earlier notice covers it. */
  note(waitMs: number): void {
    const from = this.#member.status().identity.memberId
    const neededMs = waitMs + limits.callersLeaveMs
    if (this.#leftMs(from) < neededMs) void this.#notice.all({ from, forMs: neededMs + limits.pollNoticeMs })
  }

  #leftMs(id: number): number {
    return (this.#untilAt.get(id) ?? Number.NEGATIVE_INFINITY) - this.#clock.monotonic()
  }
}
