/**
 * Background work of features. An author writes `reconcile`; this file owns leadership, batching, backoff and shutdown.
 */

import { ChangeFlag } from '../base/change-flag.js'
import { delay, untilNext } from '../base/clock.js'
import { asKeeperError, KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import type { Logger } from '../base/logger.js'
import type { RecordKind } from '../model/records.js'
import { DEFAULT_NAMESPACE } from '../model/records.js'
import type { TreeEvent } from '../store/tree/types.js'
import type { Compare } from '../store/types.js'
import { MemberCall } from './member-call.js'
import type { RecordChange } from './record-watch.js'
import { watchRecords } from './record-watch.js'
import type { Actor, Tx } from './transact.js'
import { bySystem, transact } from './transact.js'

/** One run of a controller. It ends with the term, when a snapshot replaces the store, or when the keeper stops. */
export interface Scope {
  readonly signal: AbortSignal
  /** Undefined for a controller that runs on every member. */
  readonly term: number | undefined
  /** Runs a transaction that commits only in this term. It skips the initial linearizable read. */
  transact<Result>(plan: (tx: Tx) => Result, namespace?: string): Promise<Result>
  /** Schedules a round, which is one call of `reconcile`. */
  wake(): void
  /** The wait for a round that is due every `periodMs`, so that it shares its wake-up with others. */
  untilNext(periodMs: number): number
}

/** The condition for a write that a controller makes without `transact`. */
export const termCondition = ({ term = 0 }: Scope): Compare[] => [{ target: 'term', term }]

export interface Reconciler {
  /** Called inside apply for each change of a watched record. A round follows, unless it returns false. */
  changed?(change: RecordChange): boolean
  /** As `changed`, for each event of ZooKeeper's tree. */
  treeChanged?(event: TreeEvent): boolean
  /**
   * Runs one round. The first follows `open`, and rounds never overlap. It may return the milliseconds until the next
   * round is due. A round that throws is retried after a backoff.
   */
  reconcile?(): Promise<number | undefined> | number | undefined
}

export interface Controller {
  /** For the log, the metrics and `keeper status`. */
  readonly name: string
  /** On the leader, a scope opens after a linearizable read, so it sees all that earlier leaders wrote. */
  readonly runsOn: 'leader' | 'every-member'
  /** Kinds of records of the default namespace. */
  readonly watches?: readonly RecordKind[]
  /** Time for which a round waits for further changes. */
  readonly batchMs?: number
  /** Called for each scope. State that is created here cannot outlive a term or a snapshot. */
  open(scope: Scope): Reconciler
}

/** A controller on the leader that exposes its current reconciler to other code. */
export class Leading<Current extends Reconciler> implements Controller {
  readonly name: string
  readonly runsOn = 'leader'
  readonly watches: readonly RecordKind[]
  /** Undefined while no scope is open. */
  current: Current | undefined
  readonly #open: (scope: Scope) => Current

  constructor(name: string, watches: readonly RecordKind[], open: (scope: Scope) => Current) {
    this.name = name
    this.watches = watches
    this.#open = open
  }

  open(scope: Scope): Current {
    scope.signal.addEventListener('abort', () => {
      this.current = undefined
    })
    this.current = this.#open(scope)
    return this.current
  }
}

/** A controller on every member that does `work` at once, and then every `ms`. */
export const every = (name: string, ms: number, work: () => Promise<void> | void): Controller => ({
  name,
  runsOn: 'every-member',
  open: (scope) => ({
    async reconcile() {
      await work()
      return scope.untilNext(ms)
    },
  }),
})

/** Waits for all parts of a round, and then throws the first failure: one failing part must not hold up the others. */
export async function allSettled<Result>(parts: readonly Promise<Result>[]): Promise<Result[]> {
  await Promise.allSettled(parts)
  return await Promise.all(parts)
}

export interface ControllersOptions extends Actor {
  readonly logger: Logger
}

export class Controllers {
  /** Failed rounds since the start, by the name of the controller. */
  readonly failures = new Map<string, number>()
  readonly #options: ControllersOptions
  /** The controllers that keep failing, each with a warning for operators. */
  readonly #failing = new Map<string, string>()
  readonly #call: MemberCall<void, string[]>
  /** Resolves when the last controller that waits to open on the leader has its turn. */
  #lastTurn: Promise<void> = Promise.resolve()
  #yieldedAt = Number.NEGATIVE_INFINITY

  constructor(options: ControllersOptions) {
    this.#options = options
    this.#call = new MemberCall(options.member, 'controllers.failing', () => this.failingHere())
  }

  /** Starts a controller. Returns a function that stops it and resolves when the round in flight has ended. */
  run(controller: Controller): () => Promise<void> {
    const { member } = this.#options
    const runsOnLeader = controller.runsOn === 'leader'
    let current = new AbortController()
    let running: Promise<unknown> = Promise.resolve()
    const reopen = (isOpen: boolean, term: number): void => {
      current.abort(new KeeperError('E_STOPPED', `the scope of ${controller.name} is over`))
      current = new AbortController()
      if (!isOpen) return
      const loop = this.#loop(controller, runsOnLeader ? term : undefined, current.signal)
      running = Promise.all([running, loop]).then(() => {})
    }
    const open = (): void => {
      const { role, term } = member.status()
      reopen(!runsOnLeader || role === 'leader', term)
    }
    const stops = [member.onReplaced(open), ...(runsOnLeader ? [member.onLeadership(reopen)] : [])]
    this.failures.set(controller.name, this.failures.get(controller.name) ?? 0)
    open()
    return async () => {
      for (const stop of stops) stop()
      reopen(false, 0)
      await running
    }
  }

  failingHere(): string[] {
    // A member that refuses writes fails every controller. Its trouble is reported instead.
    return this.#options.member.status().trouble?.clients === 'refused' ? [] : [...this.#failing.values()]
  }

  /** A line for each controller that keeps failing, here or at the leader. */
  async warnings(): Promise<string[]> {
    const ofLeader = await this.#call.leader(undefined, limits.statusAskMs).catch(() => [])
    return [...new Set([...this.failingHere(), ...ofLeader])]
  }

  async #loop(controller: Controller, term: number | undefined, signal: AbortSignal): Promise<void> {
    const { member, clock } = this.#options
    const { name, batchMs } = controller
    const changes = new ChangeFlag(signal)
    const scope: Scope = {
      signal,
      term,
      wake: () => changes.note(),
      untilNext: (periodMs) => untilNext(clock, periodMs),
      transact: (plan, namespace = DEFAULT_NAMESPACE) =>
        transact(this.#options, { ...bySystem, namespace, term, skipsBarrier: true }, plan),
    }
    let reconciler: Reconciler | undefined
    // After a failure, the linearizable read also settles a write whose outcome is unknown.
    for (let failures = 0; !signal.aborted;) {
      try {
        if (term !== undefined && (!reconciler || failures > 0)) await member.linearizableRead({ signal })
        if (term !== undefined && !reconciler) await this.#turnToOpen(signal)
        signal.throwIfAborted()
        reconciler ??= this.#open(controller, scope)
        const againInMs = await reconciler.reconcile?.()
        failures = 0
        this.#failing.delete(name)
        await changes.waitAtMost(clock, againInMs)
        if (batchMs) await this.#gather(changes, batchMs, signal)
      } catch (thrown) {
        if (signal.aborted) break
        this.#failed(name, thrown, ++failures)
        // Without a leader every write fails at once, and the next leader should not wait for a long backoff.
        const doublings = member.status().leader === 0 ? 0 : failures - 1
        const backoffMs = Math.min(limits.controllerRetryFirstMs * 2 ** doublings, limits.controllerRetryMsMax)
        await delay(clock, backoffMs, signal).catch(() => {})
      }
    }
    this.#failing.delete(name)
  }

  /** A new leader opens its controllers one after the other, and lets writes pass between them. */
  #turnToOpen(signal: AbortSignal): Promise<void> {
    const { clock } = this.#options
    const askedAt = clock.monotonic()
    this.#lastTurn = this.#lastTurn.then(async () => {
      if (clock.monotonic() - Math.max(askedAt, this.#yieldedAt) < limits.controllerOpeningMs) return
      await delay(clock, 0, signal).catch(() => {})
      this.#yieldedAt = clock.monotonic()
    })
    return this.#lastTurn
  }

  /** Waits `batchMs`, then clears the change flag, because the next round covers those changes too. */
  async #gather(changes: ChangeFlag, batchMs: number, signal: AbortSignal): Promise<void> {
    await delay(this.#options.clock, batchMs, signal)
    changes.note()
    await changes.wait()
  }

  #open(controller: Controller, scope: Scope): Reconciler {
    const reconciler = controller.open(scope)
    const { member } = this.#options
    const wakeIf = (needsRound: () => boolean | undefined): void => {
      try {
        if (needsRound() !== false) scope.wake()
      } catch (thrown) {
        // A failing controller must not interrupt the apply.
        this.#failed(controller.name, thrown, 1)
        scope.wake()
      }
    }
    const unwatches = [
      controller.watches &&
        watchRecords(member, DEFAULT_NAMESPACE, controller.watches, (change) =>
          // An empty kind means that a snapshot replaced the store. The scope then reopens, so no round is needed.
          wakeIf(() => change.kind !== '' && reconciler.changed?.(change)),
        ),
      reconciler.treeChanged &&
        member.onApplied(({ treeEvents = [] }) => {
          for (const event of treeEvents) wakeIf(() => reconciler.treeChanged?.(event))
        }),
    ]
    for (const unwatch of unwatches) if (unwatch) scope.signal.addEventListener('abort', unwatch, { once: true })
    return reconciler
  }

  #failed(name: string, thrown: unknown, inRow: number): void {
    const { member, logger } = this.#options
    const err = asKeeperError(thrown)
    const { leader, identity } = member.status()
    this.failures.set(name, (this.failures.get(name) ?? 0) + 1)
    // Show a permanent error at once, and a retryable one only after several failures in a row.
    // A missing leader is reported elsewhere, and is not the controller's fault.
    const isShown = !err.kind.retry || (leader !== 0 && inRow >= limits.controllerFailuresShown)
    const line = `the controller "${name}" of ${identity.memberName} keeps failing with ${err.code}: see that keeper’s log`
    const level = isShown && this.#failing.get(name) !== line ? 'warn' : 'debug'
    logger[level]({ err, controller: name }, `the controller "${name}" failed, and runs again soon`)
    if (isShown) this.#failing.set(name, line)
  }
}
