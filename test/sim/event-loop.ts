import type { Clock } from '../../keeper/src/base/clock.js'
import type { Costs } from './costs.js'
import { MachineClock } from './machine-clock.js'
import type { Owner, VirtualTime } from './virtual-time.js'

/** The phases of one turn, in their order. */
const phases = ['timers', 'input', 'accept', 'immediates'] as const
export type Phase = (typeof phases)[number]

/**
 * The single thread of one process, as Node runs it. Callbacks run one after another, and each keeps the loop busy for the time that
 * it spends. A phase runs the callbacks that wait when it begins, but a turn accepts only one connection.
 */
export class EventLoop {
  readonly #time: VirtualTime
  readonly #owner: Owner
  readonly #costs: Costs
  readonly #waiting: Record<Phase, (() => void)[]> = { timers: [], input: [], accept: [], immediates: [] }
  /** Gives the callbacks in their order. Undefined while the loop sleeps. */
  #turns: Iterator<() => void> | undefined
  /** All time that it has spent. */
  busyMs = 0

  constructor(time: VirtualTime, owner: Owner, costs: Costs) {
    this.#time = time
    this.#owner = owner
    this.#costs = costs
  }

  /** The callback is due, and waits for its phase. */
  add(phase: Phase, callback: () => void): void {
    this.#waiting[phase].push(callback)
    if (this.#turns) return
    this.#turns = this.#callbacks()
    this.#step()
  }

  /** The running callback does this work `count` times. */
  spend(work: keyof Costs, count = 1): void {
    const ms = this.#costs[work] * count
    this.busyMs += ms
    this.#time.spend(ms)
  }

  *#callbacks(): Generator<() => void> {
    while (phases.some((phase) => this.#waiting[phase].length > 0))
      for (const phase of phases) yield* this.#waiting[phase].splice(0, phase === 'accept' ? 1 : Infinity)
  }

  readonly #step = (): void => {
    const { dead, pausedUntil } = this.#owner
    if (dead) return
    if (pausedUntil > this.#time.now) return void this.#time.after(pausedUntil - this.#time.now, this.#step)
    const next = this.#turns?.next()
    if (next && !next.done) this.#time.work(this.#owner, next.value, this.#step)
    else this.#turns = undefined
  }
}

/** The clock of a disk, which outlives its processes. One with an event loop learns in its `input` phase that a write is done. */
export function diskClock(time: VirtualTime, user: () => Owner | undefined): Clock {
  const clock = new MachineClock(time).for({ dead: false, pausedUntil: 0 })
  return {
    ...clock,
    setTimer: (delayMs, fire) => (user()?.loop ? time.after(delayMs, fire, user()) : clock.setTimer(delayMs, fire)),
  }
}
