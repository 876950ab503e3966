import { Listeners } from '../../../keeper/src/base/listeners.js'
import type { Invocation } from './agent-host.js'
import { RoomConfigs } from './room.js'
import type { Service } from './service.js'

/** `crashes` exits before it joins, `sleeps` never joins, and the `start` of `idles` never ends. `hangs` and `dies` do so some time after they are up. */
export const flaws = ['crashes', 'sleeps', 'idles', 'hangs', 'dies'] as const
export type Flaw = (typeof flaws)[number]

/** A program says its flaw in its name: `p7-crashes`, or `p7-hangs-300` for 300 ms. */
export function flawOf(program: string): { readonly flaw: Flaw | undefined; readonly afterMs: number } {
  const [, word, afterMs = 0] = program.split('-')
  return { flaw: flaws.find((flaw) => flaw === word), afterMs: Number(afterMs) }
}

/** One process that an agent started as `[room, PROGRAM]`. */
export class DeployedRoom extends RoomConfigs {
  readonly service: Service
  readonly program: string
  readonly #invocation: Invocation
  isActive = false
  /** It has got SIGTERM. */
  isLeaving = false
  readonly onActive = new Listeners<[]>()
  /** Called when the flaw of its program shows. */
  onFlaw: (flaw: Flaw) => void = () => {}

  constructor(service: Service, invocation: Invocation) {
    super('room', service.name)
    this.service = service
    this.program = invocation.command[1] ?? ''
    this.#invocation = invocation
  }

  get path(): string {
    return `push/room/${this.name}`
  }

  /** Of the order that started it. */
  get generation(): number {
    return this.#invocation.generation
  }

  get isServing(): boolean {
    return this.isActive && !this.isLeaving && this.service.isAlive && !this.service.hangs
  }

  /** Joins by its environment, and leaves on SIGTERM. `onNote` serves the command `note`. */
  async run(onNote: (about: string) => unknown = () => {}): Promise<void> {
    const { service } = this
    const { env, terminated } = this.#invocation
    const { random } = service.computer.fleet.keepers
    const { flaw, afterMs } = flawOf(this.program)
    void terminated.then(async () => {
      this.isLeaving = true
      await service.keeper?.leave()
      service.exit(0)
    })
    service.note(`boots ${this.program}`)
    await service.sleep(20 + random.below(200))
    if (flaw === 'crashes' || flaw === 'sleeps') return this.#fail(flaw)
    try {
      const keeper = await service.join({}, env)
      await this.follow(service, keeper)
      keeper.onCommand('note', onNote)
      keeper.run({
        start: async () => {
          if (flaw === 'idles') await new Promise(() => this.#fail(flaw))
          this.isActive = true
          this.onActive.call()
          if (flaw) service.clock.setTimer(afterMs, () => this.#fail(flaw))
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

  #fail(flaw: Flaw): void {
    if (this.isLeaving) return
    this.onFlaw(flaw)
    if (flaw === 'hangs') this.service.hang()
    else if (flaw === 'crashes' || flaw === 'dies') this.service.exit(1)
  }
}
