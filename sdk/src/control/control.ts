import type { ClientFrame, Result__Output, ServerFrame__Output } from '@keeper/proto/wire'
import { toSafe } from '@keeper/proto/wire'
import { checkObject, wrong } from '../arguments.js'
import { errorOfStatus, KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'
import type { Logger } from '../logger.js'
import type { CancelTimer, Runtime } from '../runtime.js'
import { Metrics } from '../telemetry/metrics.js'
import { type CaptureProfile, Profiler } from '../telemetry/profiler.js'
import { Sampler, type Usage } from '../telemetry/sampler.js'
import { Commands, checkedJson } from './commands.js'
import { Discovery } from './discovery.js'
import { Handlers } from './handlers.js'
import { Lifecycle } from './lifecycle.js'
import { Locks } from './lock.js'
import type { RememberedPeers } from './peer-list.js'
import { Shares } from './shares.js'
import type { Answer, CommandCallOptions, Labels } from './types.js'

/** Bit of `Welcome.serves`: the keeper knows the frames of this file. */
const SERVES_CONTROL = 1n
const SERVES_TELEMETRY = 2n

/** A call that fails for a change of leader is sent again. */
const passing = new Set([
  'E_UNAVAILABLE',
  'E_NOT_LEADER',
  'E_PROPOSAL_DROPPED',
  'E_UNCERTAIN',
  'E_STOPPED',
  'E_DISK',
  'E_HALTED',
])
const REPEAT_MS = 250

export interface ControlDeps {
  readonly runtime: Runtime
  readonly log: Logger
  /** Sends on the live stream; without one the frame is dropped. */
  send(frame: ClientFrame): void
  /** Until when the keepers surely take this process for alive, by `runtime.monotonicMs`. */
  aliveUntilMs(): number
  readonly takeUsage: (() => Usage | undefined) | undefined
  /** `isHolding` may give another answer. */
  holdingChanged(): void
  readonly captureProfile: CaptureProfile | undefined
  /** Lists of roles as an earlier run had them. */
  readonly remembered: ReadonlyMap<string, RememberedPeers>
  /** A list that should be remembered has changed. */
  listChanged(): void
}

interface PendingCall {
  readonly method: string
  readonly body: unknown
  readonly resolve: (value: unknown) => void
  /** Of a call that is answered more than once: the parts before the last. */
  readonly onPart?: (value: Buffer) => void
  readonly reject: (error: unknown) => void
  cancelRepeat?: CancelTimer
}

/** How a call ends early, and how it is answered in parts. */
export interface CallParts {
  readonly signal?: AbortSignal | undefined
  readonly onPart?: (value: Buffer) => void
}

/**
 * The part of a session that is neither configs nor keys: this process' life in its role, the commands that it serves,
 * the roles that it follows, and calls to the keepers. After each welcome it tells all of it again.
 */
export class Control {
  readonly lifecycle: Lifecycle
  readonly commands: Commands
  readonly locks: Locks
  readonly metrics: Metrics
  readonly shares: Shares
  readonly #sampler: Sampler
  readonly #profiler: Profiler
  readonly handlers: Handlers
  readonly discovery: Discovery
  readonly #deps: ControlDeps
  readonly #calls = new Map<number, PendingCall>()
  #ids = 0
  #serves = false
  #live = false
  /** Why no call can be answered any more. */
  #closed: KeeperClientError | undefined
  #telling = false
  #toldCommands = ''

  constructor(deps: ControlDeps) {
    this.#deps = deps
    const { runtime, log } = deps
    this.metrics = new Metrics(runtime, log)
    this.shares = new Shares(runtime, () => this.#tellLifeSoon())
    this.#sampler = new Sampler({
      runtime,
      metrics: { read: async () => ({ ...(await this.metrics.read()), ...this.shares.readings }) },
      takeUsage: deps.takeUsage,
      send: (frame) => deps.send(frame),
    })
    this.#profiler = new Profiler({
      capture: deps.captureProfile,
      sendPart: (part) => this.call('profile.part', part),
    })
    this.commands = new Commands({
      runtime,
      answer: (ack) => deps.send({ commandAcks: { acks: [ack] } }),
      changed: () => this.#tellLifeSoon(),
    })
    const call = (method: string, body: unknown, parts?: CallParts) => this.call(method, body, parts)
    const { remembered } = deps
    this.discovery = new Discovery({
      runtime,
      call,
      remembered,
      log,
      send: (frame) => deps.send(frame),
      listChanged: () => deps.listChanged(),
    })
    this.handlers = new Handlers({
      runtime,
      log,
      call,
      choosable: async (role) => {
        const list = await this.discovery.list(role)
        list.used(true)
        return [...list.choosable]
      },
    })
    this.locks = new Locks({
      runtime,
      aliveUntilMs: () => deps.aliveUntilMs(),
      holdingChanged: () => deps.holdingChanged(),
      call: (method, body, parts) => this.call(method, body, parts),
    })
    this.lifecycle = new Lifecycle({
      runtime,
      log,
      report: () => this.#tellLife(),
      hidden: () => this.#hidden(),
      aliveUntilMs: () => deps.aliveUntilMs(),
    })
  }

  /** Does this process hold, or wait for, what it must give up when no keeper confirms it in time? */
  get isHolding(): boolean {
    return this.locks.areUsed || this.lifecycle.takesSlots
  }

  /** A heartbeat goes out. */
  beat(): void {
    this.#sampler.beat()
  }

  /** A stream was welcomed. */
  welcomed(serves: string): void {
    this.#live = true
    if ((BigInt(serves) & SERVES_TELEMETRY) !== 0n) this.#sampler.start()
    this.#serves = (BigInt(serves) & SERVES_CONTROL) !== 0n
    if (!this.#serves) {
      this.lifecycle.startAlone()
      for (const id of [...this.#calls.keys()]) this.#settle(id)?.reject(tooOld())
      return
    }
    this.#toldCommands = ''
    this.#tellLife()
    this.discovery.welcomed()
    for (const [id, call] of this.#calls) this.#send(id, call)
  }

  away(): void {
    this.#live = false
    this.discovery.away()
    this.#profiler.stop()
    this.#sampler.stop()
  }

  receive(frame: ServerFrame__Output): void {
    if (frame.assignment) {
      this.lifecycle.assigned(frame.assignment)
      this.#deps.holdingChanged()
    }
    for (const command of frame.commands?.commands ?? [])
      if (command.kind === 'keeper:profile') void this.#profiler.receive(command)
      else this.commands.receive(command)
    for (const result of frame.results?.results ?? []) this.#result(result)
    if (frame.presence) this.discovery.receive(frame.presence)
  }

  /**
   * Asks the keepers, and again after a lost stream or a change of leader. So `method` must take a repeated call for the same
   * one. `body` may be a function that says what to ask for by then. Rejects with the keeper's error, E_UNSUPPORTED when the
   * keeper is too old, E_STOPPED.
   */
  call<Value>(method: string, body: unknown, { signal, onPart }: CallParts = {}): Promise<Value> {
    return new Promise<unknown>((resolve, reject) => {
      if (signal?.aborted) return reject(signal.reason)
      if (this.#closed) return reject(this.#closed)
      if (this.#live && !this.#serves) return reject(tooOld())
      // A keeper ends the stream at a frame that is too large, and the call would be sent again for ever.
      checkedJson(`the call ${method}`, bodyOf(body), limits.sentFrameBytes)
      const id = ++this.#ids
      const onAbort = () => {
        this.#settle(id)?.reject(signal?.reason)
        this.#deps.send({ calls: { calls: [{ id, cancel: true }] } })
      }
      signal?.addEventListener('abort', onAbort, { once: true })
      const settled = () => signal?.removeEventListener('abort', onAbort)
      const call: PendingCall = {
        method,
        body,
        resolve: (value) => {
          settled()
          resolve(value)
        },
        reject: (error) => {
          settled()
          reject(error)
        },
        ...(onPart && { onPart }),
      }
      this.#calls.set(id, call)
      if (this.#live) this.#send(id, call)
    }) as Promise<Value>
  }

  /** As `Keeper.command`. */
  async command<Result>(
    to: string | Labels,
    name: string,
    args: unknown,
    options: CommandCallOptions,
  ): Promise<readonly Answer<Result>[]> {
    checkObject('options', options)
    const { id = newId(this.#deps.runtime), atOnce, timeoutMs } = options
    if (typeof to !== 'string') checkObject('to', to)
    if (typeof name !== 'string' || name === '') throw wrong('command: its name is missing')
    for (const [option, value] of Object.entries({ atOnce, timeoutMs }))
      if (value !== undefined && !(Number.isInteger(value) && value > 0))
        throw wrong(`${option}: expected a whole number above 0, got ${String(value)}`)
    const call = newId(this.#deps.runtime)
    const handler = this.handlers.current
    checkedJson('args', args)
    // Answers come in numbered parts, because together they may exceed a frame. A repeated call sends them again.
    const parts: Answer<Result>[][] = []
    const onPart = (value: Buffer) => {
      const { part, answers } = JSON.parse(value.toString()) as { part: number; answers: Answer<Result>[] }
      parts.splice(part, Infinity, answers)
    }
    await this.call('command.run', { id: String(id), call, to, name, args, atOnce, timeoutMs, handler }, { onPart })
    return parts.flat()
  }

  /** The keepers confirmed that they take this process for alive: `aliveUntilMs` grew. */
  confirmed(): void {
    this.lifecycle.confirmed()
    this.locks.confirmed()
  }

  /** The keepers let this process' session end: what it held may have another holder. */
  sessionEnded(reason: string): void {
    this.locks.loseAll(reason)
  }

  /** The process left or was fenced: open and later calls reject with `error`. */
  close(error: KeeperClientError): void {
    this.#closed = error
    this.shares.stop()
    this.discovery.close()
    this.#sampler.stop()
    this.#profiler.stop()
    this.#live = false
    this.sessionEnded('this process left its keepers')
    for (const id of [...this.#calls.keys()]) this.#settle(id)?.reject(error)
  }

  #tellLifeSoon(): void {
    if (this.#telling) return
    this.#telling = true
    this.#deps.runtime.defer(() => {
      this.#telling = false
      this.#tellLife()
    })
  }

  #tellLife(): void {
    if (!this.#live || !this.#serves) return
    const { state, epoch, needsSlot, reason } = this.lifecycle.report
    const { served } = this.commands
    const text = JSON.stringify(served)
    const sameCommands = text === this.#toldCommands
    this.#toldCommands = text
    this.#deps.send({
      life: {
        state: `LIFE_STATE_${state.toUpperCase() as Uppercase<typeof state>}`,
        epoch,
        needsSlot,
        reason,
        load: this.shares.stepOf('load'),
        errors: this.shares.stepOf('errors'),
        ...(sameCommands ? { sameCommands } : { commands: served }),
      },
    })
  }

  /** Resolves when no process picks this one any more, or when that cannot be learned in time. */
  async #hidden(): Promise<void> {
    if (!this.#live || !this.#serves) return
    const { runtime } = this.#deps
    let cancel: CancelTimer = () => {}
    const patience = new Promise<void>((resolve) => {
      cancel = runtime.setTimer(limits.hiddenTimeoutMs, resolve)
    })
    await Promise.race([this.call('life.hidden', {}).catch(() => {}), patience]).finally(() => cancel())
  }

  #send(id: number, { method, body, cancelRepeat }: PendingCall): void {
    cancelRepeat?.()
    this.#deps.send({
      calls: { calls: [{ id, method, body: Buffer.from(JSON.stringify(bodyOf(body))) }] },
    })
  }

  #result({ id: wireId, error, value, more }: Result__Output): void {
    const id = toSafe(wireId)
    const call = this.#calls.get(id)
    if (!call) return
    if (more) call.onPart?.(value)
    else if (!error) this.#settle(id)?.resolve(value.length > 0 ? JSON.parse(value.toString()) : undefined)
    else if (!passing.has(error.code)) this.#settle(id)?.reject(errorOfStatus(error))
    else call.cancelRepeat = this.#deps.runtime.setTimer(REPEAT_MS, () => this.#live && this.#send(id, call))
  }

  #settle(id: number): PendingCall | undefined {
    const call = this.#calls.get(id)
    call?.cancelRepeat?.()
    this.#calls.delete(id)
    return call
  }
}

const bodyOf = (body: unknown): unknown => (typeof body === 'function' ? body() : body)

const newId = (runtime: Runtime): string => Buffer.from(runtime.randomBytes(12)).toString('hex')

const tooOld = () => new KeeperClientError('E_UNSUPPORTED', 'this keeper is older than the SDK: upgrade the keepers')
