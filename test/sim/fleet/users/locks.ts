import type { Keeper } from '../../../../sdk/src/keeper.js'
import type { Service } from '../service.js'
import type { Stage } from './users.js'

/** Processes that compete for one lock. After the harm each of them must get it once more. */
export class LockUsers {
  readonly #stage: Stage
  readonly #waiting = new Set<Service>()

  constructor(stage: Stage) {
    this.#stage = stage
  }

  /** Does nothing for a process that competes already. */
  async use(service: Service, keeper: Keeper): Promise<void> {
    const stage = this.#stage
    const { random, holds, fleet } = stage
    if (this.#waiting.has(service)) return
    this.#waiting.add(service)
    for (let isLast = false; !isLast;) {
      await service.sleep(stage.isHarmed ? random.below(500) : 10)
      const lock = await keeper.lock('jobs').catch((error: Error) => service.note(`gets no lock: ${error.message}`))
      if (!lock) await service.sleep(500)
      else {
        isLast = !stage.isHarmed
        holds.began('lock jobs', service, lock)
        // A long hold outlives the session of a process that is cut off.
        const until = fleet.keepers.time.now + random.below(random.unit() < 0.4 ? 3 * fleet.ttlMs : 500)
        while (stage.isHarmed && !lock.signal.aborted && fleet.keepers.time.now < until) await service.sleep(200)
        await lock.release()
      }
    }
    this.#waiting.delete(service)
  }

  unfinished(): string | undefined {
    const waiting = [...this.#waiting].filter(({ isAlive }) => isAlive)
    return waiting.length > 0 ? `${waiting} did not get the lock` : undefined
  }
}
