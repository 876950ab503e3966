import type { Slot } from '../../../../sdk/src/control/types.js'
import type { Keeper } from '../../../../sdk/src/keeper.js'
import type { Service } from '../service.js'
import { LockUsers } from './locks.js'
import { Units } from './units.js'
import { type Acts, byChance, type Stage, type Users } from './users.js'

export const REGISTERS = 'chat/register'
const START_MS = 1_000
/** The longest that a `stop` takes. */
const STOP_MS = 200

interface Life {
  /** Starts that resolved, less the calls of `stop`. */
  unstopped: number
  starting: number
  slot?: Slot
  /** From a start that resolved in time until its `stop` has ended, or the signal of that `stop` aborts. */
  isWorking: () => boolean
}

/** Processes that hold slots, and compete for a lock. Some of their starts fail, or end after their time limit. */
export class Registers implements Users {
  readonly acts: Acts
  readonly #stage: Stage
  readonly #units: Units
  readonly #locks: LockUsers
  readonly #lives = new Map<Service, Life>()

  constructor(stage: Stage) {
    this.#stage = stage
    this.#locks = new LockUsers(stage)
    this.#units = new Units(stage, REGISTERS, 3, (service, keeper) => this.#live(service, keeper))
    this.acts = {
      ...this.#units.acts,
      'the number of slots changes': () => this.#resize(1 + stage.random.below(3)),
    }
  }

  /** `slot:name` of each slot that is held. */
  get holders(): string[] {
    return this.#held()
      .map(({ service, slot }) => `${slot.number}:${service.name}`)
      .sort()
  }

  async start(): Promise<void> {
    await this.#resize(2)
    this.#units.start()
  }

  harmBegins(): void {
    for (const service of this.#units.living) if (service.keeper) void this.#locks.use(service, service.keeper)
  }

  killHolder(): void {
    this.#held()[0]?.service.exit()
  }

  unfinished(): string | undefined {
    const slots = this.#stage.fleet.config<{ slots: number }>(`_keeper/roles/${REGISTERS}`)?.slots
    const held = this.#held()
    if (held.length !== slots || held.some(({ slot }) => slot.number >= slots || slot.of !== slots))
      return `of ${slots} slots, [${held.map(({ slot }) => `${slot.number} of ${slot.of}`)}] are held`
    for (const [service, { starting, unstopped }] of this.#lives) {
      const expected = Number(held.some((one) => one.service === service))
      if (service.isAlive && (starting > 0 || unstopped !== expected))
        return `${service} has ${starting + unstopped} starts without a stop, and ${expected} slots`
    }
    return this.#units.unfinished() ?? this.#locks.unfinished()
  }

  unfinishedOnLowDisk(): string | undefined {
    return this.unfinished()
  }

  #held(): { service: Service; slot: Slot }[] {
    return [...this.#lives].flatMap(([service, { slot }]) =>
      service.isAlive && slot && !slot.signal.aborted ? [{ service, slot }] : [],
    )
  }

  /** A holder that is paused cannot stop in time. */
  #expectAlone(service: Service, { number, signal }: Slot): void {
    const { fleet } = this.#stage
    for (const [other, { slot, isWorking }] of this.#lives) {
      const isRunning = other.isAlive && other.owner.pausedUntil < fleet.keepers.time.now - STOP_MS
      if (isRunning && slot?.number === number && isWorking() && !signal.aborted)
        fleet.fail('one holder', `${service} starts with slot ${number} before ${other} has stopped`)
    }
  }

  #resize(slots: number): Promise<unknown> {
    const files = { [`_keeper/roles/${REGISTERS}.json`]: JSON.stringify({ slots, start: START_MS }) }
    return this.#stage.fleet.operator.apply(files, { source: 'chat' })
  }

  async #live(service: Service, keeper: Keeper): Promise<void> {
    const stage = this.#stage
    const { random, holds, fleet } = stage
    const life: Life = { unstopped: 0, starting: 0, isWorking: () => false }
    this.#lives.set(service, life)
    const expectAlone = (slot: Slot): void => this.#expectAlone(service, slot)
    keeper.run({
      needsSlot: true,
      async start({ slot }) {
        if (life.unstopped > 0) fleet.fail('lifecycle', `${service} starts again without a stop`)
        holds.began(`slot ${slot.number}`, service, slot)
        expectAlone(slot)
        life.slot = slot
        life.starting++
        await service.sleep(byChance(stage, 0.15) ? START_MS + random.below(5_000) : random.below(100))
        life.starting--
        if (byChance(stage, 0.1)) throw new Error('this start fails')
        service.note('has started')
        life.unstopped++
        if (!slot.signal.aborted) life.isWorking = () => true
      },
      drain: () => service.sleep(random.below(200)),
      async stop({ signal }) {
        service.note('stops')
        if (--life.unstopped < 0) fleet.fail('lifecycle', `${service} got a stop without a start`)
        if (life.isWorking()) life.isWorking = () => !signal.aborted
        await service.sleep(random.below(STOP_MS))
        life.isWorking = () => false
      },
    })
    await this.#locks.use(service, keeper)
  }
}
