import { once } from 'node:events'
import type {
  Assignment,
  Call__Output,
  ClientFrame__Output,
  CommandAck__Output,
  Peer as PeerView,
  Result,
} from '@keeper/proto/wire'
import { wrong } from '../arguments.js'
import type { Answer, Instance, Labels, LifeState } from '../control/types.js'
import { KeeperClientError, messageOf } from '../errors.js'
import type { MemoryKv } from './memory-kv.js'
import type { Peer } from './memory-transport.js'

/** An instance that a test makes up: what it does not say has a default, and it is active. */
export type TestInstance = Pick<Instance, 'name'> & Partial<Omit<Instance, 'role'>>

/** What a test answers to a command: answers, or a function that makes them of the arguments. */
export type Reply = readonly Answer[] | ((args: unknown, to: string | Labels) => readonly Answer[])

interface Process {
  readonly peer: Peer
  readonly role: string
  readonly followed: Set<string>
  readonly calls: Map<string, AbortController>
  serving?: OpenCall
  state: LifeState
  reason: string
}

/** A call of a process that is not answered yet. */
interface OpenCall {
  readonly instance: string
  readonly body: Readonly<Record<string, unknown>>
  /** Aborts when the process cancels it, or its stream ends. */
  readonly signal: AbortSignal
  send(part: Uint8Array): void
}

/** What a process says in `handlers.serve`. */
export interface Served {
  readonly strategies: readonly string[]
  readonly events: readonly { readonly kind: string; readonly role?: string }[]
  readonly schedules: readonly { readonly cron: string; readonly timeZone: string }[]
}

interface LockHolder {
  readonly instance: string
  readonly epoch: number
}

/** The part of a keeper in memory that a process meets by `run`, `discover`, commands, locks, watches and handlers. */
export class MemoryControl {
  readonly #processes = new Map<string, Process>()
  readonly #assignments = new Map<string, Assignment>()
  readonly #peers = new Map<string, { readonly list: readonly TestInstance[]; readonly slots: number }>()
  readonly #replies = new Map<string, Reply>()
  readonly #locks = new Map<string, LockHolder>()
  readonly #waiting = new Set<() => void>()
  /** Answers of processes to the questions of a test, by the question's id. */
  readonly #answers = new Map<string, unknown>()
  readonly #kv: MemoryKv
  #epochs = 0
  #ids = 0

  constructor(kv: MemoryKv) {
    this.#kv = kv
  }

  attach(instance: string, role: string, peer: Peer): void {
    this.#processes.set(instance, { peer, role, followed: new Set(), calls: new Map(), state: 'joined', reason: '' })
  }

  /** Its stream ended; its locks stay, for it may come back. */
  detach(instance: string, peer: Peer): void {
    const process = this.#processes.get(instance)
    if (process?.peer !== peer) return
    for (const call of process.calls.values()) call.abort()
    this.#processes.delete(instance)
    this.#wake()
  }

  /** The process left: others may have its locks. */
  left(instance: string): void {
    this.#assignments.delete(instance)
    for (const [name, holder] of this.#locks) if (holder.instance === instance) this.#locks.delete(name)
    this.#wake()
  }

  onFrame(instance: string, { life, discover, calls, commandAcks }: ClientFrame__Output): void {
    const process = this.#processes.get(instance)
    if (!process) return
    if (life) {
      process.state = String(life.state).replace('LIFE_STATE_', '').toLowerCase() as LifeState
      process.reason = life.reason
      if (!this.#assignments.has(instance)) this.assign(instance, {})
      this.#wake()
    }
    if (discover) {
      process.followed.add(discover.role)
      this.#tellPeers(process, discover.role)
    }
    for (const ack of commandAcks?.acks ?? []) if (ack.state !== 'ACK_STATE_RECEIVED') this.#answered(ack.id, ack)
    for (const call of calls?.calls ?? []) void this.#answer(instance, process, call)
  }

  /** What the keepers want of the process from now on. */
  assign(instance: string, assignment: Assignment): void {
    this.#assignments.set(instance, assignment)
    const process = this.#processes.get(instance)
    if (process) process.reason = ''
    process?.peer.send({ assignment })
  }

  /** The given epoch, or one that is greater than all before. */
  nextEpoch(given = this.#epochs + 1): number {
    this.#epochs = Math.max(this.#epochs, given)
    return given
  }

  assignmentOf(instance: string): Assignment {
    return this.#assignments.get(instance) ?? {}
  }

  /** Resolves when the process is in one of these states. Rejects with the reason when its `start` failed meanwhile. */
  async reaches(instance: string, ...states: readonly LifeState[]): Promise<void> {
    for (;;) {
      const process = this.#processes.get(instance)
      if (!process) throw new KeeperClientError('E_STOPPED', `${instance} has left`)
      if (process.state === 'joined') throw wrong(`${instance} has not called run`)
      if (process.reason !== '') throw new KeeperClientError('E_STOPPED', `start failed: ${process.reason}`)
      if (states.includes(process.state)) return
      await this.#changed()
    }
  }

  peers(
    role: string,
    list: readonly TestInstance[],
    slots = Math.max(0, ...list.map(({ slot }) => (slot ? slot.number + 1 : 0))),
  ): void {
    this.#peers.set(role, { list, slots })
    for (const process of this.#processes.values()) if (process.followed.has(role)) this.#tellPeers(process, role)
  }

  reply(command: string, reply: Reply): void {
    this.#replies.set(command, reply)
  }

  /** Sends a command to a process, and resolves with its answer. */
  async command(instance: string, kind: string, args: unknown): Promise<Answer> {
    const process = this.#processes.get(instance)
    if (process?.state === 'joined') throw wrong(`${instance} has not called run`)
    const { state, reason, result } = await this.#ask<CommandAck__Output>(instance, (id) =>
      process?.peer.send({ commands: { commands: [{ id, kind, payload: jsonOf(args) }] } }),
    )
    if (state !== 'ACK_STATE_APPLIED')
      return { instance, state: state === 'ACK_STATE_FAILED' ? 'failed' : 'refused', reason }
    return { instance, state: 'done', ...(result.length > 0 && { result: JSON.parse(result.toString()) }) }
  }

  /** Gives an event to the first process of each role that `eventFor` has one for. Rejects with the reason of a handler. */
  async handle(what: string, eventFor: (served: Served) => object | undefined): Promise<void> {
    const roles = new Set<string>()
    for (const [instance, { role, serving }] of this.#processes) {
      const given = serving && !roles.has(role) && eventFor(servedBy(serving))
      if (!given) continue
      roles.add(role)
      const { reason } = await this.#ask<{ reason?: string }>(instance, (task) =>
        serving.send(jsonOf({ task, attempt: 1, event: { id: `test:${task}`, labels: {}, ...given } })),
      )
      if (reason !== undefined) throw new KeeperClientError('E_REJECTED', `the handler of ${what} failed: ${reason}`)
    }
    if (roles.size === 0) throw new KeeperClientError('E_NOT_FOUND', `no process handles ${what}`)
  }

  #tellPeers({ peer }: Process, role: string): void {
    const { list = [], slots = 0 } = this.#peers.get(role) ?? {}
    peer.send({ presence: { role, whole: true, peers: list.map(peerView), slots: slots + 1 } })
  }

  async #answer(instance: string, { peer, calls }: Process, { id, method, body, cancel }: Call__Output): Promise<void> {
    if (cancel) return calls.get(id)?.abort()
    const controller = new AbortController()
    calls.set(id, controller)
    const tell = (result: Result) => peer.send({ results: { results: [{ id, ...result }] } })
    const send = (part: Uint8Array) => tell({ value: Buffer.from(part), more: true })
    try {
      const call = { instance, body: JSON.parse(body.toString()), signal: controller.signal, send }
      tell({ value: jsonOf(await this.#methods[method]?.(call)) })
    } catch (error) {
      tell({
        error: {
          code: error instanceof KeeperClientError ? error.code : 'E_INVALID_ARGUMENT',
          message: messageOf(error),
        },
      })
    } finally {
      calls.delete(id)
    }
  }

  readonly #methods: Readonly<Record<string, (call: OpenCall) => unknown>> = {
    'command.run': ({ body, send }) => {
      const reply = this.#replies.get(String(body.name)) ?? []
      send(
        jsonOf({
          part: 0,
          answers: typeof reply === 'function' ? reply(body.args, body.to as string | Labels) : reply,
        }),
      )
    },
    'lock.acquire': async ({ instance, body, signal }) => {
      while (this.#locks.has(String(body.name))) await this.#changed()
      signal.throwIfAborted()
      const holder = { instance, epoch: this.nextEpoch() }
      this.#locks.set(String(body.name), holder)
      return holder
    },
    'lock.release': ({ instance, body }) => {
      if (this.#locks.get(String(body.name))?.instance === instance) this.#locks.delete(String(body.name))
      this.#wake()
    },
    'kv.watch': ({ body, signal, send }) => once(signal, 'abort').then(this.#kv.watch(body, send)),
    'handlers.serve': async (call) => {
      const process = this.#processes.get(call.instance)
      if (process) process.serving = call
      await once(call.signal, 'abort')
    },
    'handlers.done': ({ body }) => this.#answered(String(body.task), body),
    'strategy.answer': ({ body }) => this.#answered(String(body.id), body),
    'discover.ask': ({ body }) => this.#choose(body),
  }

  async #choose(question: OpenCall['body']): Promise<Instance[]> {
    const [role, strategy] = [String(question.role), String(question.strategy)]
    const serving = [...this.#processes.values()]
      .flatMap((one) => one.serving ?? [])
      .find((call) => servedBy(call).strategies.includes(strategy))
    if (!serving) throw new KeeperClientError('E_NOT_FOUND', `no process serves the strategy ${strategy}`)
    const { names, reason } = await this.#ask<{ names?: string[]; reason?: string }>(serving.instance, (ask) =>
      serving.send(jsonOf({ ask, question })),
    )
    if (!names) throw new KeeperClientError('E_STRATEGY', `strategy ${strategy}: ${reason}`)
    const list = this.#peers.get(role)?.list
    return names
      .slice(0, Number(question.count))
      .map((name) => ({ ...defaults, role, name, ...list?.find((one) => one.name === name) }))
  }

  /** Sends a question under a new id, and waits for the process' answer. */
  async #ask<Told>(instance: string, send: (id: string) => void): Promise<Told> {
    const id = String(++this.#ids)
    send(id)
    while (!this.#answers.has(id)) {
      if (!this.#processes.has(instance)) throw new KeeperClientError('E_CONNECTION', `${instance} is not connected`)
      await this.#changed()
    }
    return this.#answers.get(id) as Told
  }

  #answered(id: string, answer: unknown): void {
    this.#answers.set(id, answer)
    this.#wake()
  }

  #changed(): Promise<void> {
    return new Promise((resolve) => this.#waiting.add(resolve))
  }

  #wake(): void {
    const waiting = [...this.#waiting]
    this.#waiting.clear()
    for (const wake of waiting) wake()
  }
}

const ALL_FIELDS = 4
const defaults = { state: 'active', labels: {}, addresses: {}, load: 0 } as const

const jsonOf = (value: unknown): Buffer => Buffer.from(JSON.stringify(value) ?? '')
const servedBy = ({ body }: OpenCall): Served => body as unknown as Served

function peerView(instance: TestInstance, at: number): PeerView {
  const { name, state, labels, addresses, load, slot } = { ...defaults, ...instance }
  return {
    number: at + 1,
    name,
    labels: { ...labels },
    addresses: { ...addresses },
    state: `LIFE_STATE_${state.toUpperCase() as Uppercase<LifeState>}`,
    load: 1 + Math.round(load * 20),
    slot: slot?.number ?? 0,
    epoch: slot?.epoch ?? 0,
    fields: ALL_FIELDS,
  }
}
