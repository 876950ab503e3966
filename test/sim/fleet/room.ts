import type { Keeper } from '../../../sdk/src/keeper.js'
import { Computer } from './computer.js'
import type { Fleet } from './fleet.js'
import type { Files } from './operator.js'
import { Service } from './service.js'

export const ROLE_FILE = '_keeper/roles/push/room.yaml'

export interface RoomConfig {
  readonly n: number
  /** Names of rooms, or `all`. */
  readonly refusedBy?: readonly string[]
  readonly password?: string
}

/** Version `n` of both configs of the rooms. */
export const version = (n: number, roleFile: string, more: Partial<RoomConfig> = {}): Files => ({
  ...(roleFile && { [ROLE_FILE]: roleFile }),
  'push/room.json': JSON.stringify({ n, ...more }),
  'push/common.json': JSON.stringify({ n }),
})

/** What a process does with `push/ROLE` and `push/common`. It refuses a value that names it. */
export class RoomConfigs {
  readonly role: string
  readonly name: string
  /** The `n` of both configs; undefined until it has them. */
  value: { readonly own: number; readonly common: number } | undefined
  /** Each `n` of its own config that it ran with. */
  readonly seen: number[] = []
  password: string | undefined
  refusedAt: number | undefined
  onRefusal: (n: number) => void = () => {}
  /** Called with its first values and at each change. The process has applied them when the result resolves. */
  onValue: (own: number, common: number) => unknown = () => {}

  constructor(role: string, name: string) {
    this.role = role
    this.name = name
  }

  /** Rejects when the process gets no first value that it takes. */
  async follow(service: Service, keeper: Keeper): Promise<void> {
    const validate = ({ n, refusedBy = [] }: RoomConfig): void => {
      if (!refusedBy.includes(this.name) && !refusedBy.includes('all')) return
      this.refusedAt ??= service.computer.fleet.keepers.time.now
      this.onRefusal(n)
      throw new Error('not here')
    }
    const [own, common] = await Promise.all([
      keeper.config<RoomConfig>(`push/${this.role}`, { validate }),
      keeper.config<RoomConfig>('push/common'),
    ])
    const take = async (): Promise<void> => {
      const { n, password } = own.value
      service.note(`has version ${n}`)
      this.value = { own: n, common: common.value.n }
      this.password = password
      if (this.seen.at(-1) !== n) this.seen.push(n)
      await this.onValue(n, common.value.n)
    }
    own.onUpdate(take)
    common.onUpdate(take)
    await take()
  }
}

/** A room without an agent, on a computer of its own. `seen` spans all its processes. */
export class Room extends RoomConfigs {
  readonly zone: string
  readonly computer: Computer
  /** What it reports as `keeper.errors`. */
  errors: (() => number) | undefined
  /** With it, the room sends samples. */
  usage: Service['takeUsage']
  token: string | undefined
  /** It joins as `keeper exec` does. */
  isSupervisor = false
  onJoin: (keeper: Keeper) => unknown = () => {}
  #service: Service | undefined

  constructor(fleet: Fleet, number: number, role = 'room') {
    super(role, `${role}-${number}`)
    this.zone = number % 3 === 0 ? 'bj' : 'sh'
    this.computer = new Computer(fleet, this.name)
  }

  get isRunning(): boolean {
    return this.#service?.isAlive ?? false
  }

  /** Kills the process that runs, and starts another. */
  start(): void {
    this.kill()
    this.#service = new Service(this.computer, this.name).run((service) =>
      // A process that gets no first value exits, and its supervisor starts it again.
      this.#live(service).catch(() => service.sleep(1_000).then(() => this.start())),
    )
  }

  kill(): void {
    this.#service?.exit()
    this.value = undefined
  }

  async #live(service: Service): Promise<void> {
    service.takeUsage = this.usage
    const keeper = await service.join({
      cluster: 'push',
      role: this.role,
      instance: this.name,
      labels: { zone: this.zone },
      ...(this.isSupervisor && { program: { usage: () => undefined } }),
      ...(this.token && { token: this.token }),
    })
    if (this.errors) keeper.errors(this.errors)
    await this.onJoin(keeper)
    await this.follow(service, keeper)
  }
}
