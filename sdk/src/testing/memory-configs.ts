import {
  type Ack__Output,
  type AckState,
  type ConfigChange,
  exactJson,
  type HeldConfig__Output,
  parseExact,
  type Subscribe__Output,
  type SubscribeFailure,
  toSafe,
} from '@keeper/proto/wire'
import { invalidArgument, shown } from '../arguments.js'
import { hashOf } from '../core/values.js'
import { KeeperClientError, messageOf } from '../errors.js'
import type { DirectoryConfigs } from './directory.js'
import type { Peer } from './memory-transport.js'
import { checkConfigName } from './names.js'
import type { Process, Processes } from './processes.js'
import { statusOf } from './refusals.js'
import { checkOwnConfig, ROLES_PREFIX, type RoleFile } from './role-files.js'

/** What a process reported about a revision of a config. */
export interface TestAck {
  readonly instance: string
  readonly config: string
  readonly revision: number
  readonly state: 'received' | 'applied' | 'rejected' | 'failed'
  readonly reason: string
}

/** The configs of one stream. */
interface Subscriber {
  readonly process: Process
  readonly peer: Peer
  readonly subscribed: Set<string>
  /** Revision of the push that brought each config last. */
  readonly sent: Map<string, number>
  /** Configs whose last push has no final ack yet. */
  readonly unacked: Set<string>
  /** The newest final state of each config. */
  readonly finals: Map<string, TestAck>
}

type Config = ConfigChange & { readonly name: string; readonly revision: number }

/** The response to subscriptions. The pushes follow it. */
interface Subscribed {
  readonly refused: SubscribeFailure[]
  readonly absent: string[]
  readonly current: string[]
  /** How many configs the following push brings. */
  readonly pending: number
}

export class MemoryConfigs {
  readonly acks: TestAck[] = []
  /** By config name: the error code with which subscriptions are refused. */
  readonly refused = new Map<string, string>()
  revision = 0
  readonly #processes: Processes
  readonly #configs = new Map<string, Config>()
  /** By the path of a process: what the config directory holds for it, as revision 1. Published values take precedence. */
  readonly #files = new Map<string, DirectoryConfigs>()
  #roleFiles = new Map<string, unknown>()
  readonly #subscribers = new Map<Process, Subscriber>()

  constructor(processes: Processes) {
    this.#processes = processes
  }

  /** Takes what the directory holds for a process that is about to join. */
  load(path: string, files: DirectoryConfigs): void {
    this.#files.set(path, files)
    this.#roleFiles = new Map(files.own)
  }

  roleFile(role: string): RoleFile {
    const name = `${ROLES_PREFIX}${role}`
    const published = this.#configs.get(name)
    return (published ? JSON.parse(String(published.value ?? '{}')) : this.#roleFiles.get(name)) ?? {}
  }

  /** Publishes one change set and gives its revision; undefined removes a config. */
  publish(values: Readonly<Record<string, unknown>>): number {
    for (const [name, value] of Object.entries(values)) {
      checkConfigName(name)
      if (value !== undefined) checkOwnConfig(name, value)
    }
    const revision = this.revision + 1
    const changes = Object.entries(values).map(([name, value]) => configOf(name, value, revision))
    const changed = changes.filter(({ name, hash, removed }) => {
      const before = this.#configs.get(name)
      // The removal of an unpublished config counts as a change if a directory may have supplied that config.
      return before ? before.hash !== hash : !removed || this.#files.size > 0
    })
    this.revision = revision
    for (const change of changes) this.#configs.set(change.name, change)
    for (const subscriber of this.#connected()) this.#push(subscriber, changes)
    if (changed.length > 0) this.#emit('config.published', changed.map(({ name }) => name).sort())
    this.#processes.changed()
    return revision
  }

  /** Resolves with the final state of every process that is connected now and wants any of `names`. */
  async settled(names: readonly string[], revision: number): Promise<TestAck[]> {
    const asked = this.#connected().flatMap((subscriber) =>
      names.filter((name) => subscriber.subscribed.has(name)).map((name) => ({ subscriber, name })),
    )
    const finalOf = ({ subscriber, name }: (typeof asked)[number]): TestAck | undefined => {
      const ack = subscriber.finals.get(name)
      return ack && ack.revision >= revision ? ack : undefined
    }
    const isOpen = (one: (typeof asked)[number]): boolean =>
      isConnected(one.subscriber) && one.subscriber.subscribed.has(one.name) && !finalOf(one)
    await this.#processes.until(() => !asked.some(isOpen))
    return asked.flatMap((one) => finalOf(one) ?? [])
  }

  /** Resolves when every connected process has reported the final state of all that it was sent. */
  async quiet(): Promise<void> {
    await this.#processes.until(() => this.#connected().every(({ unacked }) => unacked.size === 0))
  }

  /** A process has a new stream. */
  attach(process: Process, peer: Peer): void {
    const record = { subscribed: new Set<string>(), unacked: new Set<string>(), sent: new Map(), finals: new Map() }
    this.#subscribers.set(process, { process, peer, ...record })
  }

  /** Calls `answer`, then pushes what the process lacks. */
  subscribe(
    process: Process,
    { names, cancel, held }: Pick<Subscribe__Output, 'names' | 'cancel' | 'held'>,
    answer: (subscribed: Subscribed) => void,
  ): void {
    const subscriber = this.#subscribers.get(process)
    if (!subscriber) return
    for (const name of cancel) {
      subscriber.subscribed.delete(name)
      subscriber.unacked.delete(name)
    }
    const refused: SubscribeFailure[] = []
    const [absent, current, lacking]: [string[], string[], Config[]] = [[], [], []]
    for (const name of names) {
      try {
        const config = this.#configFor(process, name)
        subscriber.subscribed.add(name)
        if (!config || config.removed) absent.push(name)
        else if (holds(held, config)) current.push(name)
        else lacking.push(config)
      } catch (error) {
        refused.push({ name, status: statusOf(error) })
      }
    }
    answer({ refused, absent, current, pending: lacking.length })
    this.#push(subscriber, lacking)
  }

  /** Records an ack for each config whose newest push it answers. The ack lists the configs whose state differs. */
  onAck(process: Process, ack: Ack__Output): void {
    const subscriber = this.#subscribers.get(process)
    if (!subscriber) return
    const { instance } = process.identity
    const revision = toSafe(ack.revision)
    const named = new Map(ack.configs.map((held) => [held.name, held.state]))
    for (const config of subscriber.subscribed) {
      if (!named.has(config) && subscriber.sent.get(config) !== revision) continue
      const state = states[named.get(config) ?? ack.state]
      if (!state) continue
      const record = { instance, config, revision, state, reason: ack.reason }
      this.acks.push(record)
      if (state === 'received') continue
      subscriber.unacked.delete(config)
      subscriber.finals.set(config, record)
      if (state === 'rejected') this.#emit('config.refused', [config], { instance })
    }
  }

  #configFor({ path, identity }: Process, name: string): Config | undefined {
    checkConfigName(name)
    const files = this.#files.get(path)
    const isForOthers = name.startsWith(ROLES_PREFIX) || files?.refused.includes(name)
    const code = this.refused.get(name) ?? (isForOthers ? 'E_NOT_IN_AUDIENCE' : undefined)
    if (code) throw new KeeperClientError(code, `${name} is not for ${identity.instance}`)
    const inFile = files?.values.find(([one]) => one === name)
    return this.#configs.get(name) ?? (inFile && configOf(name, inFile[1], 1))
  }

  #connected(): Subscriber[] {
    return [...this.#subscribers.values()].filter(isConnected)
  }

  #push(subscriber: Subscriber, all: readonly Config[]): void {
    const changes = all.filter(({ name }) => subscriber.subscribed.has(name))
    const revision = Math.max(...changes.map((change) => change.revision))
    if (changes.length === 0) return
    for (const { name } of changes) {
      subscriber.sent.set(name, revision)
      subscriber.unacked.add(name)
    }
    subscriber.peer.send({ push: { storeEpoch: 1, revision, changes } })
  }

  /** Emits an event. All refusals of one change share a subject, so that a role gets few events for it. */
  #emit(kind: string, configs: readonly string[], more: { readonly instance?: string } = {}): void {
    const { revision } = this
    this.#processes.emit(`${kind}/${revision}/${configs[0]}`, { kind, configs, revision, labels: {}, ...more })
  }
}

const isConnected = ({ process, peer }: Subscriber): boolean => process.peer === peer

const holds = (held: readonly HeldConfig__Output[], { name, hash }: Config): boolean =>
  held.some((one) => one.name === name && one.hash === hash)

function configOf(name: string, value: unknown, revision: number): Config {
  if (value === undefined) return { name, revision, removed: true }
  const bytes = Buffer.from(exactJson(parseExact(jsonOf(name, value), withSortedKeys)))
  return { name, revision, hash: hashOf(bytes), value: bytes }
}

/** A keeper sends canonical JSON. */
const withSortedKeys = (_key: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value

function jsonOf(name: string, value: unknown): string {
  try {
    const text: string | undefined = exactJson(value)
    if (text !== undefined) return text
  } catch (cause) {
    throw new KeeperClientError('E_INVALID_ARGUMENT', `${name}: no JSON: ${messageOf(cause)}`, {}, { cause })
  }
  throw invalidArgument(`${name}: ${shown(value)} is no JSON`)
}

const states: Partial<Record<AckState, TestAck['state']>> = {
  ACK_STATE_RECEIVED: 'received',
  ACK_STATE_APPLIED: 'applied',
  ACK_STATE_REJECTED: 'rejected',
  ACK_STATE_FAILED: 'failed',
}
