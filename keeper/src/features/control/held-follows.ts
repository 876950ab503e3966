import type { Discover__Output } from '@keeper/proto'
import type { Clock } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import { isJustRestored } from '../../model/restored.js'
import type { Controller, Reconciler, Scope } from '../../runtime/controller.js'
import type { Actor } from '../../runtime/transact.js'
import type { Session } from '../../session/stream/session.js'
import type { StoreReader } from '../../store/types.js'
import type { PresenceFeed } from './presence.js'

/** `renewed`: the follower has the list from before the restore. `first`: its program waits for a list, with a timeout. */
type FollowKind = 'renewed' | 'first'

interface HeldFollow {
  readonly kind: FollowKind
  /** The newest request, which replaces all earlier ones. */
  readonly request: Discover__Output
}

/**
 * Passes the requests to follow a role on to the feed. Just after a restore it holds them back, so that each follower
 * keeps its old list. A first request is held for a shorter time, because the caller's `discover` would time out.
 */
export class HeldFollows implements Controller {
  readonly name = 'discovery-holds'
  readonly runsOn = 'every-member'
  readonly watches = ['restored'] as const
  readonly #clock: Clock
  readonly #store: StoreReader
  readonly #presence: PresenceFeed
  /** By follower and role. */
  readonly #held = new Map<Session, Map<string, HeldFollow>>()
  /** The sessions of processes that had a session before. */
  readonly #returned = new WeakSet<Session>()
  /** When first lists are due. It counts from this member's first session, because no session opens without a leader. */
  #firstListsAt: number | undefined
  #wake = (): void => {}

  constructor({ member, clock }: Actor, presence: PresenceFeed) {
    this.#clock = clock
    this.#store = member.store
    this.#presence = presence
  }

  open({ wake }: Scope): Reconciler {
    this.#wake = wake
    return {
      changed: () => {
        // This runs inside apply, so that a drain that has waited for the same entry finds all followers in the feed.
        this.#releaseDue()
        return false
      },
      reconcile: () => {
        const leftMs = this.#firstListsLeftMs()
        this.#releaseDue()
        return leftMs > 0 ? Math.ceil(leftMs) : undefined
      },
    }
  }

  opened(session: Session, hadSession: boolean): void {
    if (!isJustRestored(this.#store)) return
    if (hadSession) this.#returned.add(session)
    if (this.#firstListsAt !== undefined) return
    this.#firstListsAt = this.#clock.monotonic() + limits.restoredFirstListMs
    this.#wake()
  }

  /** Throws as `PresenceFeed.checkFollow`. */
  follow(session: Session, request: Discover__Output): void {
    const held = this.#held.get(session) ?? new Map<string, HeldFollow>()
    this.#presence.checkFollow(session, request, [...held.keys()])
    const kind = held.get(request.role)?.kind ?? this.#kindOfNext(session)
    held.delete(request.role)
    if (request.cancel || !this.#holds(kind)) this.#presence.follow(session, request)
    else this.#held.set(session, held.set(request.role, { kind, request }))
  }

  /** Call it when the session's stream has ended. The process repeats its requests on the next one. */
  forget(session: Session): void {
    this.#held.delete(session)
  }

  /** An SDK renews its subscriptions as soon as it is welcomed. A later request comes from a call of `discover`. */
  #kindOfNext(session: Session): FollowKind {
    const isAtWelcome = this.#clock.monotonic() - session.attachedAt < limits.followsRenewedMs
    return isAtWelcome && this.#returned.has(session) ? 'renewed' : 'first'
  }

  #holds(kind: FollowKind): boolean {
    return isJustRestored(this.#store) && (kind === 'renewed' || this.#firstListsLeftMs() > 0)
  }

  #firstListsLeftMs(): number {
    return this.#firstListsAt === undefined ? 0 : this.#firstListsAt - this.#clock.monotonic()
  }

  #releaseDue(): void {
    for (const [session, held] of this.#held) {
      for (const [role, { kind, request }] of held) {
        if (this.#holds(kind)) continue
        held.delete(role)
        this.#presence.follow(session, request)
      }
      if (held.size === 0) this.#held.delete(session)
    }
  }
}
