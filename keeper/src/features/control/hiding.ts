/** `life.hidden`: the wait before a drain, until no caller picks the process any more. */

import { briefList } from '../../base/brief-list.js'
import { delay } from '../../base/clock.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { plainAddresses, type Registry } from '../../model/presence.js'
import { roleOf } from '../../model/process.js'
import { readMemberName, readRecords } from '../../model/read.js'
import { DEFAULT_NAMESPACE, decodeRecord } from '../../model/records.js'
import { isJustRestored } from '../../model/restored.js'
import type { Controller, Reconciler } from '../../runtime/controller.js'
import { MemberCall, otherMembers } from '../../runtime/member-call.js'
import { onEachChange } from '../../runtime/record-watch.js'
import type { Actor } from '../../runtime/transact.js'
import type { Session } from '../../session/stream/session.js'
import type { LifecycleTracker } from './lifecycle-tracker.js'
import type { PolledMembers } from './polled-members.js'
import type { PresenceFeed } from './presence.js'

interface HidingParts extends Actor {
  readonly lifecycles: LifecycleTracker
  readonly presence: PresenceFeed
  readonly registry: Registry
  readonly polled: PolledMembers
}

/**
 * A drain waits for each member until the member confirms that its callers have the change, or until they have left
 * it. For sessions, the log shows which member they use. A member that is cut off disconnects its other callers within
 * `limits.callersSentAwayMs`. A paused member cannot, so they stay until their own timeout, `limits.callersLeaveMs`.
 */
export class Hiding implements Controller {
  readonly name = 'sessions of members'
  readonly runsOn = 'every-member'
  readonly watches = ['session'] as const
  readonly #parts: HidingParts
  readonly #seen: MemberCall<number, boolean | undefined>
  readonly #users: MemberCall<string, string[]>
  /** By member: the number of sessions whose newest stream is or was there. A member without any has no entry. */
  readonly #sessionCounts = new Map<number, number>()

  constructor(parts: HidingParts) {
    const { member, presence } = parts
    this.#parts = parts
    // A member confirms once it has applied `revision` and has sent its pending discovery updates. It answers
    // whether any of its followers lists instances in a file.
    this.#seen = new MemberCall(member, 'control.seen', async (revision: number) => {
      if (member.store.revision('system') < revision) await member.linearizableRead()
      await presence.batches.sent()
      if (presence.hasMovingFollower(revision))
        throw new KeeperError('E_UNAVAILABLE', 'a caller is between two streams')
      return presence.hasUsers || undefined
    })
    this.#users = new MemberCall(member, 'control.users', (path: string) => presence.usersOf(path))
  }

  open(): Reconciler {
    this.#sessionCounts.clear()
    for (const { record } of readRecords(this.#parts.member.store, DEFAULT_NAMESPACE, 'session'))
      this.#count(record.member, 1)
    return {
      changed: ({ kv, prevKv }) => {
        if (prevKv) this.#count(decodeRecord('session', prevKv.value).member, -1)
        if (kv) this.#count(decodeRecord('session', kv.value).member, 1)
        return false
      },
    }
  }

  /**
   * Resolves when the state that the process has reported is committed, has reached all callers, and has taken it out
   * of all rendered files. Rejects with E_TIMEOUT after `limits.hiddenWaitMsMax`, and with the reason of `cancelled`.
   */
  async wait(session: Session, cancelled: AbortSignal): Promise<void> {
    const { member, clock } = this.#parts
    const late = new AbortController()
    const signal = AbortSignal.any([cancelled, late.signal])
    let missing = 'its state was not committed'
    const cancelTimer = clock.setTimer(limits.hiddenWaitMsMax, () => late.abort(unconfirmed(missing)))
    try {
      await this.#committed(session, signal)
      missing = 'the restored keepers did not send their lists'
      await this.#listsSent(signal)
      missing = 'the ZooKeeper bridge did not delete its node'
      await this.#unbridged(session, signal)
      missing = 'the keepers did not confirm its drain'
      let mayBeInFiles = false
      for await (const ids of this.#unconfirmedMembers(roleOf(session.path), signal, () => (mayBeInFiles = true))) {
        // The followers of a member that is late may move to one that has answered.
        mayBeInFiles = true
        const awaited = ids.map((id) => readMemberName(member.store, id)).sort()
        missing = `${awaited.join(', ')} did not confirm its drain`
        this.#parts.lifecycles.setAwaitedKeepers(session, awaited)
      }
      this.#parts.lifecycles.setAwaitedKeepers(session, [])
      // This delay also lets a follower that has just moved report the instances that it uses.
      await delay(clock, limits.hiddenGraceMs, cancelled)
      if (!mayBeInFiles) return
      for await (const users of this.#remainingUsers(session.path, signal))
        missing = `${briefList(users)} did not reload a file without it`
    } finally {
      cancelTimer()
      this.#parts.lifecycles.setAwaitedKeepers(session, [])
    }
  }

  /** Asks the members in rounds. After each it yields the programs that still have the process in a rendered file. */
  async *#remainingUsers(path: string, signal: AbortSignal): AsyncGenerator<readonly string[]> {
    const { member } = this.#parts
    // If a member does not answer, assume that its followers use the process, until they have moved.
    const ask = (id: number): Promise<string[]> =>
      this.#users.at(id, path, limits.hiddenAskMs).catch(() => [`the programs at ${readMemberName(member.store, id)}`])
    for (;;) {
      const left = (await Promise.all([...this.#sessionCounts.keys()].map(ask))).flat().sort()
      if (left.length === 0) return
      yield left
      await delay(this.#parts.clock, limits.hiddenAskPauseMs, signal)
    }
  }

  async #committed(session: Session, signal: AbortSignal): Promise<void> {
    const changes = onEachChange(this.#parts, {
      kinds: ['life'],
      concerns: ({ path }) => path === session.path,
      signal,
    })
    for await (const _ of changes) if (this.#parts.lifecycles.isStateStored(session)) return
  }

  /** After a restore, callers pick from their old lists for as long as the keepers withhold the new ones. */
  async #listsSent(signal: AbortSignal): Promise<void> {
    const changes = onEachChange(this.#parts, { kinds: ['restored'], concerns: () => true, signal })
    for await (const _ of changes) if (!isJustRestored(this.#parts.member.store)) return
  }

  /** Waits until the bridge has deleted the process's nodes, except those whose address an active process shares. */
  async #unbridged({ path, identity }: Session, signal: AbortSignal): Promise<void> {
    const { clock, presence, registry } = this.#parts
    const role = roleOf(path)
    const isExported = (address: string): boolean => registry.isExported(role, address)
    const isShared = (address: string): boolean =>
      presence.list(role).some((one) => one.state === 'active' && plainAddresses(one).includes(address))
    for (let left = plainAddresses(identity).filter(isExported); left.length > 0;) {
      await delay(clock, limits.hiddenAskPauseMs, signal)
      left = left.filter((address) => isExported(address) && !isShared(address))
    }
  }

  /** Asks the members in rounds. After each it yields those that have not confirmed, and may still have callers. */
  async *#unconfirmedMembers(
    role: string,
    signal: AbortSignal,
    hasUsers: () => void,
  ): AsyncGenerator<readonly number[]> {
    const { member, clock } = this.#parts
    const revision = member.store.revision('system')
    const beganAt = clock.monotonic()
    const confirmed = new Set<number>()
    const left = (): number[] => {
      const ids = [...this.#sessionCounts.keys(), ...this.#mayServeOthers(role, clock.monotonic() - beganAt)]
      return [...new Set(ids)].filter((id) => !confirmed.has(id))
    }
    const ask = async (id: number): Promise<void> => {
      if (await this.#seen.at(id, revision, limits.hiddenAskMs)) hasUsers()
      confirmed.add(id)
    }
    const reachable = otherMembers(member).flatMap(({ id, active }) => (active ? id : []))
    await Promise.allSettled([...new Set([...reachable, ...left()])].map(ask))
    while (left().length > 0) {
      yield left()
      await delay(clock, limits.hiddenAskPauseMs, signal)
      await Promise.allSettled(left().map(ask))
    }
  }

  /** The members that may have callers over HTTP or ZooKeeper's protocol, which no record names. */
  #mayServeOthers(role: string, waitedMs: number): number[] {
    const { member, registry, polled } = this.#parts
    // Two followers exchange messages only when they compare their clocks.
    const quietMs = member.status().role === 'leader' ? 0 : limits.clockCompareMs
    return member.memberList().flatMap(({ id, active, silentMs = Number.POSITIVE_INFINITY, trouble }) => {
      const hasSentAway = trouble?.clients === 'refused' || trouble?.kind === 'keeper-cut-off'
      const stayMs = registry.exportsRole(role) || polled.has(id) ? limits.callersLeaveMs : limits.callersSentAwayMs
      return !hasSentAway && Math.max(waitedMs, active ? 0 : silentMs - quietMs) < stayMs ? id : []
    })
  }

  #count(member: number, change: 1 | -1): void {
    const count = (this.#sessionCounts.get(member) ?? 0) + change
    if (count > 0) this.#sessionCounts.set(member, count)
    else this.#sessionCounts.delete(member)
  }
}

const unconfirmed = (missing: string): KeeperError =>
  new KeeperError('E_TIMEOUT', `${missing} within ${limits.hiddenWaitMsMax / 1_000} s: see \`keeper status\``)
