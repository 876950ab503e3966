import type { Keeper } from '../../../../sdk/src/keeper.js'
import { pick } from '../../swarm.js'
import { Computer } from '../computer.js'
import { Service } from '../service.js'
import { type Acts, type Stage, tokenOf } from './users.js'

export type UnitProgram = (service: Service, keeper: Keeper) => Promise<unknown>

/** Joins as a process of `cluster/role`, with the token of that role. */
export function joinAs({ fleet }: Stage, service: Service, path: string): Promise<Keeper> {
  const [cluster = '', role = ''] = path.split('/')
  const { ttlMs } = fleet
  return service.join({ cluster, role, instance: service.name, ttlMs, token: tokenOf(role), joinTimeoutMs: Infinity })
}

/** Resolves with undefined, and ends the process, when a namesake was faster. */
export const joinOrExit = (stage: Stage, service: Service, path: string): Promise<Keeper | undefined> =>
  joinAs(stage, service, path).catch((error: Error) => {
    service.note(`cannot join: ${error.message}`)
    service.exit(1)
    return undefined
  })

/** The processes of a role without agents. An init system starts a name again when its last process has ended. */
export class Units {
  readonly names: readonly string[]
  readonly #stage: Stage
  readonly #role: string
  readonly #program: UnitProgram
  readonly #living = new Set<Service>()

  constructor(stage: Stage, role: string, count: number, program: UnitProgram) {
    this.#stage = stage
    this.#role = role
    this.#program = program
    this.names = Array.from({ length: count }, (_, at) => `${role.split('/')[1]}-${at}`)
  }

  get living(): Service[] {
    return [...this.#living]
  }

  get acts(): Acts {
    const { fleet, random } = this.#stage
    const role = this.#role
    const anyName = (): string => pick(random, this.names)
    const any = (): Service | undefined => (this.#living.size > 0 ? pick(random, this.living) : undefined)
    const stop = (target: string): Promise<unknown> =>
      fleet.operator.call('operations', 'SetStopped', { target, stopped: true, atOnce: random.unit() < 0.3 })
    return {
      [`a process of ${role} is killed`]: () => any()?.exit(),
      [`a process of ${role} leaves`]: () => void this.#leave(any()),
      [`a process of ${role} pauses`]: () => any()?.pause(random.below(2 * fleet.ttlMs)),
      [`a process of ${role} is cut off`]: () => any()?.computer.cutOff(random.below(2 * fleet.ttlMs)),
      [`a namesake joins ${role}`]: () => void this.#start(anyName()),
      [`a process of ${role} is cut off, and a namesake comes and goes`]: () => {
        const first = any()
        first?.computer.cutOff(2 * fleet.ttlMs)
        const namesake = first && this.#start(first.name)
        namesake?.clock.setTimer(100 + random.below(300), () => void this.#leave(namesake))
      },
      [`keeper stop for ${role}`]: () => stop(random.unit() < 0.3 ? role : `${role}/${anyName()}`),
    }
  }

  start(): void {
    for (const name of this.names) this.#start(name)
  }

  /** Each name must end with one process, which has its session. */
  unfinished(): string | undefined {
    for (const name of this.names) {
      const states = this.living
        .filter((one) => one.name === name)
        .map(({ keeper }) => keeper?.status.state ?? 'joining')
      if (states.join() !== 'live') return `the processes of ${name} are [${states}]`
    }
    return undefined
  }

  async #leave(service: Service | undefined): Promise<void> {
    await service?.sleep(0)
    service?.note('leaves')
    await service?.keeper?.leave()
    service?.exit(0)
  }

  #start(name: string): Service {
    const { fleet, random } = this.#stage
    const service = new Service(new Computer(fleet, `m${fleet.computers.length}`), name)
    const restart = (): unknown => this.living.some((one) => one.name === name) || this.#start(name)
    this.#living.add(service)
    service.onExit = () => {
      this.#living.delete(service)
      fleet.keepers.time.after(random.below(1_500), restart)
    }
    return service.run(async () => {
      const keeper = await joinOrExit(this.#stage, service, this.#role)
      // A fenced process runs on for a while, so that its successor could meet it.
      keeper?.onConnection(({ state }) => {
        if (state === 'fenced') service.clock.setTimer(random.below(fleet.ttlMs), () => service.exit(1))
      })
      if (keeper) await this.#program(service, keeper)
    })
  }
}
