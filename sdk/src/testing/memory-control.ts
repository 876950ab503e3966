import type { Assignment, Call__Output, ClientFrame__Output, Peer as PeerView } from '@keeper/proto/wire'
import { wrong } from '../arguments.js'
import type { Answer, Instance, Labels, LifeState } from '../control/types.js'
import { KeeperClientError, messageOf } from '../errors.js'
import type { Peer } from './memory-transport.js'

/** An instance that a test makes up: what it does not say has a default, and it is active. */
export type TestInstance = Pick<Instance, 'name'> & Partial<Omit<Instance, 'role'>>

/** What a test answers to a command: answers, or a function that makes them of the arguments. */
export type Reply = readonly Answer[] | ((args: unknown, to: string | Labels) => readonly Answer[])

interface Process {
  readonly peer: Peer
  readonly followed: Set<string>
  state: LifeState
  reason: string
}

interface LockHolder {
  readonly instance: string
  readonly epoch: number
}

/** The part of a keeper in memory that a process meets by `run`, `discover`, `command` and `lock`. */
export class MemoryControl {
  readonly #processes = new Map<string, Process>()
  readonly #assignments = new Map<string, Assignment>()
  readonly #peers = new Map<string, readonly TestInstance[]>()
  readonly #replies = new Map<string, Reply>()
  readonly #locks = new Map<string, LockHolder>()
  readonly #waiting = new Set<() => void>()
  #epochs = 0

  attach(instance: string, peer: Peer): void {
    this.#processes.set(instance, { peer, followed: new Set(), state: 'joined', reason: '' })
  }

  /** Its stream ended; its locks stay, for it may come back. */
  detach(instance: string, peer: Peer): void {
    if (this.#processes.get(instance)?.peer === peer) this.#processes.delete(instance)
    this.#wake()
  }

  /** The process left: others may have its locks. */
  left(instance: string): void {
    this.#assignments.delete(instance)
    for (const [name, holder] of this.#locks) if (holder.instance === instance) this.#locks.delete(name)
    this.#wake()
  }

  onFrame(instance: string, { life, discover, calls }: ClientFrame__Output): void {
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
    for (const call of calls?.calls ?? []) void this.#answer(instance, process, call)
  }

  /** What the keepers want of the process from now on. */
  assign(instance: string, assignment: Assignment): void {
    this.#assignments.set(instance, assignment)
    const process = this.#processes.get(instance)
    if (process) process.reason = ''
    process?.peer.send({ assignment })
  }

  nextEpoch(): number {
    return ++this.#epochs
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
      await new Promise<void>((resolve) => this.#waiting.add(resolve))
    }
  }

  peers(role: string, list: readonly TestInstance[]): void {
    this.#peers.set(role, list)
    for (const process of this.#processes.values()) if (process.followed.has(role)) this.#tellPeers(process, role)
  }

  reply(command: string, reply: Reply): void {
    this.#replies.set(command, reply)
  }

  #tellPeers({ peer }: Process, role: string): void {
    const list = this.#peers.get(role) ?? []
    const slots = Math.max(0, ...list.map(({ slot }) => (slot ? slot.number + 1 : 0)))
    peer.send({ presence: { role, whole: true, peers: list.map(peerView), slots: slots + 1 } })
  }

  async #answer(instance: string, { peer }: Process, { id, method, body, cancel }: Call__Output): Promise<void> {
    if (cancel) return
    try {
      const value = await this.#call(instance, method, JSON.parse(body.toString()))
      if (method === 'command.run')
        peer.send({
          results: { results: [{ id, more: true, value: Buffer.from(JSON.stringify({ part: 0, answers: value })) }] },
        })
      peer.send({ results: { results: [{ id, value: Buffer.from(JSON.stringify(value) ?? '') }] } })
    } catch (error) {
      const code = error instanceof KeeperClientError ? error.code : 'E_INVALID_ARGUMENT'
      peer.send({ results: { results: [{ id, error: { code, message: messageOf(error) } }] } })
    }
  }

  async #call(instance: string, method: string, body: Record<string, unknown>): Promise<unknown> {
    const name = String(body.name)
    if (method === 'command.run') {
      const reply = this.#replies.get(name) ?? []
      return typeof reply === 'function' ? reply(body.args, body.to as string | Labels) : reply
    }
    if (method === 'lock.acquire') {
      while (this.#locks.has(name)) await new Promise<void>((resolve) => this.#waiting.add(resolve))
      const holder = { instance, epoch: this.nextEpoch() }
      this.#locks.set(name, holder)
      return holder
    }
    if (method === 'lock.release' && this.#locks.get(name)?.instance === instance) {
      this.#locks.delete(name)
      this.#wake()
    }
    return undefined
  }

  #wake(): void {
    const waiting = [...this.#waiting]
    this.#waiting.clear()
    for (const wake of waiting) wake()
  }
}

const ALL_FIELDS = 4

function peerView(instance: TestInstance, at: number): PeerView {
  const { name, state = 'active', labels = {}, addresses = {}, load = 0, slot } = instance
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
