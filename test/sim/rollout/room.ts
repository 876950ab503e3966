import { clientFrame, serverFrame } from '@keeper/proto'
import { allRights } from '../../../keeper/src/session/rights.js'
import { noStore } from '../../../sdk/src/edge/last-good-store.js'
import { KeeperClientError } from '../../../sdk/src/errors.js'
import { join } from '../../../sdk/src/join.js'
import { Keeper } from '../../../sdk/src/keeper.js'
import { silentLogger } from '../../../sdk/src/logger.js'
import { resolveOptions } from '../../../sdk/src/options.js'
import type { Runtime } from '../../../sdk/src/runtime.js'
import type { ClientStream, StreamEvents } from '../../../sdk/src/transport.js'
import { Pipe } from '../pipe.js'
import type { SimProcess } from '../process.js'
import type { Owner } from '../virtual-time.js'
import type { Fleet } from './fleet.js'

interface Value {
  readonly n: number
  readonly refusedBy?: readonly string[]
}

/** A process with the real SDK that wants `push/ROLE` and `push/common`. It refuses a value that names it. */
export class Room {
  readonly role: string
  readonly name: string
  readonly zone: string
  /** The `n` of both configs; undefined while it does not run. */
  value: { readonly own: number; readonly common: number } | undefined
  /** Each `n` of its own config that it ran with, in all its lives. */
  readonly seen: number[] = []
  refusedAt: number | undefined
  /** Its packets vanish. */
  isCutOff = false
  /** Called with its first values and at each change. The process has applied them when the result resolves. */
  onValue: (own: number, common: number) => unknown = () => {}
  readonly #fleet: Pick<Fleet, 'keepers' | 'equip'>
  #life: Owner = { dead: true, pausedUntil: 0 }
  /** How to break each open stream, and the keeper that it leads to. */
  readonly #streams = new Map<() => void, SimProcess>()

  constructor(fleet: Pick<Fleet, 'keepers' | 'equip'>, role: string, number: number) {
    this.#fleet = fleet
    this.role = role
    this.name = `${role}-${number}`
    this.zone = number % 3 === 0 ? 'bj' : 'sh'
  }

  get isRunning(): boolean {
    return !this.#life.dead
  }

  /** Kills the process that runs, and starts another. */
  start(labels: Readonly<Record<string, string>> = {}): void {
    this.kill()
    const life = { dead: false, pausedUntil: 0 }
    this.#life = life
    // A process that gets no first value exits, and its supervisor starts it again.
    this.#live(life, labels).catch(() => this.#fleet.keepers.time.after(1_000, () => this.start(labels), life))
  }

  kill(): void {
    this.#life.dead = true
    this.value = undefined
    this.lost()
  }

  /** Its streams break: those to one keeper, or all. */
  lost(process?: SimProcess): void {
    for (const [close, to] of this.#streams) if (to === (process ?? to)) close()
  }

  async #live(life: Owner, labels: Readonly<Record<string, string>>): Promise<void> {
    const { processes, time } = this.#fleet.keepers
    const endpoints = processes.map(({ name }) => `${name}:1`)
    const who = { cluster: 'push', role: this.role, instance: this.name, labels: { zone: this.zone, ...labels } }
    const options = resolveOptions({ ...who, endpoints, logger: silentLogger }, {})
    const transport = { open: (endpoint: string, events: StreamEvents) => this.#open(life, endpoint, events) }
    const keeper = new Keeper(await join(options, { runtime: this.#runtime(life), transport, store: noStore }))
    const validate = ({ refusedBy }: Value) => {
      if (!refusedBy?.includes(this.name)) return
      this.refusedAt ??= time.now
      throw new Error('not here')
    }
    const [own, common] = await Promise.all([
      keeper.config<Value>(`push/${this.role}`, { validate }),
      keeper.config<Value>('push/common'),
    ])
    const note = async () => {
      this.value = { own: own.value.n, common: common.value.n }
      if (this.seen.at(-1) !== own.value.n) this.seen.push(own.value.n)
      await this.onValue(own.value.n, common.value.n)
    }
    own.onUpdate(note)
    common.onUpdate(note)
    await note()
  }

  #runtime(life: Owner): Runtime {
    const { time, random } = this.#fleet.keepers
    const setTimer = (ms: number, fire: () => void) => time.after(Math.max(1, ms), fire, life)
    return {
      monotonicMs: () => time.now,
      wallMs: () => 1_700_000_000_000 + Math.floor(time.now),
      setTimer,
      setDeadline: setTimer,
      defer: (run) => void time.after(0, run, life),
      unit: () => random.unit(),
      randomBytes: (count) => random.bytes(count),
      takeLagMs: () => 0,
    }
  }

  #open(life: Owner, endpoint: string, events: StreamEvents): ClientStream {
    const { time, random, processes } = this.#fleet.keepers
    const process = processes.find(({ name }) => endpoint === `${name}:1`) as SimProcess
    const { owner } = process
    let isCancelled = false
    const close = () => {
      if (!this.#streams.delete(close)) return
      pipe.break()
      if (!this.isCutOff) time.after(1, () => attached?.onClosed(), owner)
      time.after(1, () => isCancelled || events.onClosed(new KeeperClientError('E_CONNECTION', 'reset')), life)
    }
    // A stream that lost a packet carries no later one.
    const carry = (deliver: () => void) => (this.isCutOff ? pipe.break() : deliver())
    const arrive = (bytes: Uint8Array) => carry(() => events.onFrame(serverFrame.decode(bytes)))
    const pipe: Pipe = new Pipe({ time, random, arrive, closed: close })
    this.#fleet.equip(process)
    const attached = this.isCutOff ? undefined : process.hub?.attach(pipe, allRights)
    this.#streams.set(close, process)
    if (!attached) close()
    return {
      send(frame) {
        const bytes = clientFrame.encode(frame)
        pipe.back(() => carry(() => attached?.onFrame(bytes)), owner)
      },
      end: () => pipe.back(close, owner),
      cancel() {
        isCancelled = true
        close()
      },
    }
  }
}
