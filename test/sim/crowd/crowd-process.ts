import type { JoinOptions } from '../../../sdk/src/options.js'
import type { Transport } from '../../../sdk/src/transport.js'
import { Computer } from '../fleet/computer.js'
import type { Fleet } from '../fleet/fleet.js'
import { Service } from '../fleet/service.js'
import { asReleased, releasedOptions } from './released-sdk.js'

export const CONFIG = 'push/room'
export type Sdk = 'current' | 'released'

export interface ProcessOptions {
  /** Default: `current`. */
  readonly sdk?: Sdk
  readonly ttlMs?: number
}

/** The wait of a supervisor before it starts a process that could not join. */
const RESTART_MS = 1_000

/** One of a crowd, on a computer of its own. It joins, reads a config and calls `run`. */
export class CrowdProcess {
  readonly #computer: Computer
  readonly #isReleased: boolean
  readonly #joinOptions: Partial<JoinOptions>
  #service: Service | undefined
  /** The keepers have called its `start`. */
  #hasStarted = false
  /** Those that got as far as a keeper's kernel. */
  hellos = 0
  failedJoins = 0
  lostSessions = 0

  constructor(fleet: Fleet, name: string, { sdk, ...given }: ProcessOptions) {
    this.#computer = new Computer(fleet, name)
    this.#isReleased = sdk === 'released'
    this.#joinOptions = { ...given, ...(this.#isReleased && releasedOptions) }
  }

  /** The keeper at which it is live. Undefined until it has started, and while it is away. */
  get endpoint(): string | undefined {
    const status = this.#hasStarted ? this.#service?.keeper?.status : undefined
    return status?.state === 'live' ? status.endpoint : undefined
  }

  start(): void {
    const service = new Service(this.#computer, this.#computer.name)
    service.wrapTransport = (transport) =>
      this.#isReleased ? asReleased(this.#counting(transport), service) : this.#counting(transport)
    this.#service = service
    this.#join(service).catch((error: Error) => {
      this.failedJoins++
      service.note(`could not join: ${error.message}`)
      service.exit(1)
      this.#computer.fleet.keepers.time.after(RESTART_MS, () => this.start())
    })
  }

  async #join(service: Service): Promise<void> {
    const identity = { cluster: 'push', role: 'room', instance: service.name }
    const keeper = await service.join({ ...identity, ...this.#joinOptions })
    await keeper.config(CONFIG)
    keeper.run({
      start: () => {
        this.#hasStarted = true
      },
    })
  }

  #counting(transport: Transport): Transport {
    let wasWelcomed = false
    return {
      open: (endpoint, events) => {
        let [isConnected, hasHello] = [false, false]
        const stream = transport.open(endpoint, {
          ...events,
          onConnected: () => {
            isConnected = true
            if (hasHello) this.hellos++
            events.onConnected?.()
          },
          onFrame: (frame) => {
            if (frame.welcome && wasWelcomed && !frame.welcome.resumed) this.lostSessions++
            wasWelcomed ||= Boolean(frame.welcome)
            events.onFrame(frame)
          },
        })
        return {
          ...stream,
          send: (frame) => {
            hasHello ||= Boolean(frame.hello)
            if (frame.hello && isConnected) this.hellos++
            stream.send(frame)
          },
        }
      },
    }
  }
}
