import type { Invocation } from './agent-host.js'
import { RoomConfigs } from './room.js'
import type { Service } from './service.js'

/** One process that an agent started as `[room, PROGRAM]`. A program whose name ends in `-crashes` exits before it is up. */
export class DeployedRoom extends RoomConfigs {
  readonly service: Service
  readonly program: string
  readonly #invocation: Invocation
  isActive = false

  constructor(service: Service, invocation: Invocation) {
    super('room', service.name)
    this.service = service
    this.program = invocation.command[1] ?? ''
    this.#invocation = invocation
  }

  /** Joins by its environment, and leaves on SIGTERM. `onNote` serves the command `note`. */
  async run(onNote: (about: string) => unknown = () => {}): Promise<void> {
    const { service } = this
    const { env, terminated } = this.#invocation
    const { random } = service.computer.fleet.keepers
    void terminated.then(() => service.keeper?.leave()).then(() => service.exit(0))
    service.note(`boots ${this.program}`)
    await service.sleep(20 + random.below(200))
    if (this.program.endsWith('-crashes')) return service.exit(1)
    try {
      const keeper = await service.join({}, env)
      await this.follow(service, keeper)
      keeper.onCommand('note', onNote)
      keeper.run({
        start: () => {
          this.isActive = true
        },
        drain: () => service.sleep(random.below(100)),
        stop: () => {
          this.isActive = false
        },
      })
    } catch (error) {
      service.note(`cannot start: ${error}`)
      service.exit(1)
    }
  }
}
