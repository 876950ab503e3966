import type { Service } from '../fleet/service.js'
import { CONFIG, NEW, renderedFileOf, type Values } from './files.js'
import type { Ailment } from './scene.js'
import { systemOf } from './stand-ins/present.js'

/** What decides how a program fares, and learns of it. */
export interface Fate {
  ailmentOf(program: Program, hasChange: boolean): Ailment | undefined
  /** The program runs the change, or refuses it. */
  reached(program: Program): void
  /** The program starts with these values. */
  started(program: Program, values: Values): void
  /** True while a program that reads a file cannot start, because it connects to its database first. */
  readonly failsStarts: boolean
  suffers(program: Program, ailment: Ailment): void
}

/** One process of the role. It is the only source of the truth. */
export class Program {
  readonly service: Service
  readonly #fate: Fate
  readonly #version: string
  /** Undefined until it has its first values. */
  hasChange: boolean | undefined
  #ailment: Ailment | undefined
  #cancelOnset = (): void => {}
  #status = 200

  constructor(service: Service, fate: Fate, version: string) {
    this.service = service
    this.#fate = fate
    this.#version = version
  }

  get name(): string {
    return this.service.name
  }

  get isWell(): boolean {
    return this.service.isAlive && !this.service.hangs && this.hasChange !== undefined && !this.#ailment
  }

  async runWithSdk(env: NodeJS.ProcessEnv): Promise<void> {
    const { service } = this
    await this.#boot()
    try {
      const keeper = await service.join({}, env)
      const config = await keeper.config<Values>(CONFIG, { validate: (values) => this.#validate(values) })
      // A process that dies or hangs in its callback never returns from it.
      const take = (): Promise<void> => {
        this.#take(config.value)
        return service.sleep(1)
      }
      config.onUpdate(take)
      await take()
      keeper.run({ start() {}, stop() {} })
    } catch (error) {
      service.note(`cannot start: ${error}`)
      service.exit(1)
    }
  }

  async runWithFile(port: number): Promise<void> {
    const { service } = this
    const { files, listeners } = systemOf(service.computer)
    const read = (): void => this.#take(JSON.parse(files.get(renderedFileOf(this.name)) ?? ''))
    service.onHangUp = read
    await this.#boot()
    read()
    if (this.#fate.failsStarts) service.exit(1)
    else listeners.set(port, { service, status: () => this.#status })
  }

  /** Begins or ends an ailment, after its values or its surroundings have changed. */
  review(): void {
    if (this.hasChange === undefined || !this.service.isAlive) return
    const ailment = this.#fate.ailmentOf(this, this.hasChange)
    if (ailment === this.#ailment) return
    this.#ailment = ailment
    this.#cancelOnset()
    if (this.#status !== 200) this.service.note('answers 200')
    this.#status = 200
    if (ailment) this.#cancelOnset = this.service.clock.setTimer(ailment.afterMs, () => this.#suffer(ailment))
  }

  #boot(): Promise<void> {
    return this.service.sleep(50 + this.service.computer.fleet.keepers.random.below(400))
  }

  #isChanged({ config, secret }: Values): boolean {
    return [config, secret, this.#version].includes(NEW)
  }

  #validate(values: Values): void {
    const ailment = this.#fate.ailmentOf(this, this.#isChanged(values))
    if (ailment?.kind !== 'refuses') return
    this.service.note('refuses the change')
    this.#fate.reached(this)
    this.#fate.suffers(this, ailment)
    throw new Error('this value does not work')
  }

  #take(values: Values): void {
    const verb = this.hasChange === undefined ? 'starts' : 'runs'
    if (verb === 'starts') this.#fate.started(this, values)
    this.hasChange = this.#isChanged(values)
    this.service.note(`${verb} ${this.hasChange ? 'WITH' : 'without'} the change`)
    if (this.hasChange) this.#fate.reached(this)
    this.review()
  }

  #suffer(ailment: Ailment): void {
    this.#fate.suffers(this, ailment)
    if (ailment.kind === 'hangs') this.service.hang()
    else if (ailment.kind === 'answers-503') {
      this.service.note('answers 503')
      this.#status = 503
    } else this.service.exit(1)
  }
}
