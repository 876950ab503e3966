import { type ClientFrame, clientFrame, serverFrame } from '@keeper/proto/wire'
import type { Clock } from '../../../keeper/src/base/clock.js'
import { statusBytes } from '../../../keeper/src/session/grpc/wire-status.js'
import { noStore } from '../../../sdk/src/edge/last-good-store.js'
import { KeeperClientError } from '../../../sdk/src/errors.js'
import { join } from '../../../sdk/src/join.js'
import { Keeper } from '../../../sdk/src/keeper.js'
import { silentLogger } from '../../../sdk/src/logger.js'
import { type JoinOptions, resolveOptions } from '../../../sdk/src/options.js'
import type { Runtime } from '../../../sdk/src/runtime.js'
import type { Usage } from '../../../sdk/src/telemetry/sampler.js'
import type { ClientStream, StreamEvents, Transport } from '../../../sdk/src/transport.js'
import type { Owner } from '../virtual-time.js'
import type { Computer } from './computer.js'
import { clientError } from './keeper.js'

/** No world lasts so many virtual milliseconds. */
const NEVER = 1e12

const services = new WeakMap<Owner, Service>()

export const serviceOf = (owner: Owner | undefined): Service | undefined => owner && services.get(owner)

/** A process on a computer. It may join the keepers with the real SDK. */
export class Service {
  readonly owner: Owner = { dead: false, pausedUntil: 0 }
  readonly computer: Computer
  readonly name: string
  readonly pid: number
  readonly clock: Clock
  /** `cluster/role` as which it has asked to join. */
  role = ''
  /** Set once it has joined. */
  keeper: Keeper | undefined
  /** Without a code it was killed. */
  onExit: (code: number | null) => void = () => {}
  /** Without it, SIGHUP ends the process as SIGTERM does. */
  onHangUp: (() => void) | undefined
  /** Lets a test watch or change what passes between the SDK and the network. */
  wrapTransport: (transport: Transport) => Transport = (transport) => transport

  /** With it, the process sends samples. */
  takeUsage: (() => Usage) | undefined

  constructor(computer: Computer, name: string) {
    this.computer = computer
    this.name = name
    this.pid = computer.nextPid()
    this.clock = computer.clock.for(this.owner)
    computer.processes.set(this.pid, this)
    services.set(this.owner, this)
  }

  get isAlive(): boolean {
    return !this.owner.dead
  }

  note(line: string): void {
    this.computer.fleet.keepers.trace.note(`${this} ${line}`)
  }

  toString(): string {
    return `${this.name}[${this.computer.name}:${this.pid}]`
  }

  /** Never resolves once the process is dead. */
  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.clock.setTimer(ms, resolve))
  }

  /** Runs the program of the process. An exception that it lets through is a failure of the world. */
  run(program: (service: Service) => Promise<unknown>): this {
    program(this).catch((error) => this.isAlive && this.computer.fleet.keepers.fail(error))
    return this
  }

  exit(code: number | null = null): void {
    if (this.owner.dead) return
    this.note(code === null ? 'is killed' : `exits with ${code}`)
    this.owner.dead = true
    this.computer.processes.delete(this.pid)
    this.computer.reset(this.owner)
    this.onExit(code)
  }

  /** As on SIGSTOP. A pause is never cut short, because its events would come out of order. */
  pause(forMs: number): void {
    const { now } = this.computer.fleet.keepers.time
    // A pause that grew would deliver the frames of its first part after the later ones.
    if (this.owner.pausedUntil >= now) return
    this.note(`pauses for ${forMs} ms`)
    this.owner.pausedUntil = now + forMs
  }

  /** As in an endless loop: only SIGKILL ends it. */
  hang(): void {
    this.note('hangs')
    this.owner.pausedUntil = NEVER
  }

  get hangs(): boolean {
    return this.isAlive && this.owner.pausedUntil === NEVER
  }

  /** As `Keeper.join`, with `env` as the environment. It keeps no last good values. */
  async join(given: JoinOptions, env: NodeJS.ProcessEnv = {}): Promise<Keeper> {
    const { endpoints } = this.computer.fleet
    const options = resolveOptions({ endpoints, logger: silentLogger, ...given }, env)
    this.role = `${options.cluster}/${options.role}`
    const open = (endpoint: string, events: StreamEvents): ClientStream =>
      this.#open(endpoint, options.token.token, events)
    const transport = this.wrapTransport({ open })
    this.keeper = new Keeper(
      await join(options, {
        runtime: this.#runtime(),
        transport,
        store: noStore,
        ...(this.takeUsage && { takeUsage: this.takeUsage }),
      }),
    )
    return this.keeper
  }

  #runtime(): Runtime {
    const { random } = this.computer.fleet.keepers
    const { monotonic, wall, setTimer } = this.clock
    return {
      monotonicMs: monotonic,
      wallMs: wall,
      setTimer,
      setDeadline: setTimer,
      defer: (run) => void setTimer(0, run),
      unit: () => random.unit(),
      randomBytes: (count) => random.bytes(count),
      takeLagMs: () => 0,
    }
  }

  #open(endpoint: string, token: string | undefined, events: StreamEvents): ClientStream {
    const line = this.computer.connect({
      endpoint,
      owner: this.owner,
      accept: (keeper, pipe) => keeper.attach(pipe, token),
      onConnected: () => events.onConnected?.(),
      onReached: () => events.onReached?.(),
      onBytes: (bytes) => {
        this.computer.fleet.onDelivery(this, bytes)
        events.onFrame(serverFrame.decode(bytes))
      },
      onClosed: (why) =>
        events.onClosed(
          why === 'reset' ? new KeeperClientError('E_CONNECTION', why) : why && clientError(statusBytes(why)),
        ),
    })
    return { ...line, send: (frame) => line.send(clientFrame.encode(this.#fromHere(frame))) }
  }

  /** The SDK names the real machine, pid and version of Node in its hello. */
  #fromHere(frame: ClientFrame): ClientFrame {
    if (!frame.hello) return frame
    const identity = { ...frame.hello.identity, host: this.computer.name, pid: this.pid }
    return { hello: { ...frame.hello, identity, sdk: frame.hello.sdk?.includes(' +program') ? 'sim +program' : 'sim' } }
  }
}
