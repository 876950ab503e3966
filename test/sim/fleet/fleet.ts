import { CLUSTER_VERSION } from '../../../keeper/src/base/cluster-versions.js'
import { decodeText } from '../../../keeper/src/base/codec.js'
import { Listeners } from '../../../keeper/src/base/listeners.js'
import { readMembers } from '../../../keeper/src/features/members/records.js'
import { readRecord, readRecords } from '../../../keeper/src/model/read.js'
import { DEFAULT_NAMESPACE, type RecordKind, type RecordTypes, recordPath } from '../../../keeper/src/model/records.js'
import type { Rollout } from '../../../keeper/src/model/rollout/record.js'
import { readRollouts } from '../../../keeper/src/model/rollout/record.js'
import type { AppliedEntry, Event, StoreReader } from '../../../keeper/src/store/types.js'
import { calmPlan, Keepers, type KeepersOptions } from '../keepers.js'
import type { SimProcess } from '../process.js'
import { Supervisor } from '../supervisor.js'
import type { MemberPlan } from '../swarm.js'
import { Violation } from '../trace.js'
import type { Owner } from '../virtual-time.js'
import type { Computer } from './computer.js'
import { endpointOf, MEMBERS, SimKeeper } from './keeper.js'
import { Operator } from './operator.js'
import type { Service } from './service.js'
import { withVirtualGlobals } from './virtual-globals.js'

export interface FleetOptions extends Pick<KeepersOptions, 'members' | 'time' | 'clusterId'> {
  readonly seed: number
  readonly plan?: MemberPlan
  /** Of the sessions of agents and their programs. Default: 3 s. */
  readonly ttlMs?: number
  /** Gets every line of the trace. */
  readonly print?: (line: string) => void
}

/** A committed change of a system record. */
export interface Change extends Event {
  readonly kind: string
  readonly path: string
}

/** Three keepers with all their features, and the computers of their clients, in virtual time. */
export class Fleet {
  readonly keepers: Keepers
  readonly supervisor: Supervisor
  readonly operator = new Operator(this, 'ops')
  readonly computers: Computer[] = []
  readonly endpoints: readonly string[]
  readonly ttlMs: number
  /** Called when the first member has applied an entry, before any client can hear of it. */
  readonly onEntry = new Listeners<[changes: readonly Change[], entry: AppliedEntry, by: SimProcess]>()
  /** Sees all bytes that a keeper sends to a process, or to an operator. */
  onDelivery: (to: Service | undefined, bytes: Uint8Array) => void = () => {}
  /** Of the member that is furthest. */
  declare store: StoreReader
  snapshotsInstalled = 0
  readonly #running = new WeakMap<Owner, SimKeeper>()

  constructor({ ttlMs = 3_000, plan = calmPlan, ...options }: FleetOptions) {
    this.ttlMs = ttlMs
    this.keepers = new Keepers({
      members: MEMBERS,
      ...options,
      plan,
      openFeatures: (booted) => {
        const keeper = new SimKeeper(this.keepers, booted)
        this.#running.set(booted.owner, keeper)
        booted.member.onReplaced(() => this.snapshotsInstalled++)
        return keeper
      },
      streamsLost: (process) => {
        for (const computer of this.computers) computer.reset(process)
      },
      firstApplied: (process, { store }, entry) => {
        this.store = store
        this.onEntry.call(this.#changesOf(entry), entry, process)
      },
    })
    this.endpoints = this.keepers.processes.map(endpointOf)
    this.supervisor = new Supervisor(this.keepers)
  }

  get leader(): SimProcess | undefined {
    return this.keepers.processes.find(({ member }) => member?.status().role === 'leader')
  }

  /** Newest first. */
  get rollouts(): Rollout[] {
    return readRollouts(this.store, DEFAULT_NAMESPACE)
  }

  record<Kind extends RecordKind>(kind: Kind, path: string): RecordTypes[Kind] | undefined {
    return readRecord(this.store, DEFAULT_NAMESPACE, kind, path)?.record
  }

  records<Kind extends RecordKind>(kind: Kind, ...path: string[]): ReturnType<typeof readRecords<Kind>> {
    return readRecords(this.store, DEFAULT_NAMESPACE, kind, ...path)
  }

  /** The newest value of a config without overlays. */
  config<Value>(name: string): Value | undefined {
    const bytes = this.store.blob(this.record('config', name)?.variants[0]?.hash ?? '')
    return bytes && JSON.parse(decodeText(bytes))
  }

  /** `keeper` is undefined while none listens there. */
  keeperAt(endpoint: string): { process: SimProcess | undefined; keeper: SimKeeper | undefined } {
    const process = this.keepers.processes.find((one) => endpointOf(one) === endpoint)
    return { process, keeper: process?.owner && this.#running.get(process.owner) }
  }

  /** Ends the world with a violation. */
  fail(checker: string, message: string): void {
    this.keepers.fail(new Violation(checker, message))
  }

  /** Starts the keepers, and later those that end. Resolves when they serve. */
  async start(): Promise<void> {
    for (const process of this.keepers.processes) process.start()
    void this.supervisor.run()
    await this.settle(() => this.store?.clusterVersion() !== CLUSTER_VERSION && 'the cluster has not formed')
    const announced = (): number => (this.store ? readMembers(this.store).length : 0)
    await this.settle(() => announced() < this.keepers.processes.length && 'not all keepers have announced themselves')
  }

  /** Lets time pass until `holds`, which is asked after each event. Throws the first violation. */
  async until(what: string, holds: () => unknown, withinMs = 120_000): Promise<void> {
    await this.#run(withinMs, holds)
    if (!holds()) throw new Violation('liveness', `${what} did not come within ${withinMs} ms`)
  }

  /** Lets time pass until `unfinished` names nothing. It is asked five times a second. */
  async settle(unfinished: () => string | false | undefined, withinMs = 120_000, checker = 'liveness'): Promise<void> {
    const end = this.keepers.time.now + withinMs
    for (let left = unfinished(); left; left = unfinished()) {
      if (this.keepers.time.now >= end) throw new Violation(checker, `after ${withinMs} ms, ${left}`)
      await this.pass(200)
    }
  }

  pass(ms: number): Promise<void> {
    return this.#run(ms, () => false)
  }

  /** Lets time pass until `work` has ended. */
  async awaited<Result>(work: Promise<Result>, withinMs?: number): Promise<Result> {
    let isOver = false
    void Promise.allSettled([work]).then(() => {
      isOver = true
    })
    await this.until('an answer', () => isOver, withinMs)
    return await work
  }

  async #run(forMs: number, isDone: () => unknown): Promise<void> {
    const { keepers } = this
    const { time } = keepers
    await withVirtualGlobals(time, () => time.run(time.now + forMs, () => Boolean(keepers.failure ?? isDone())))
    if (keepers.failure) throw keepers.failure
  }

  #changesOf({ events }: AppliedEntry): Change[] {
    const changes = events
      .filter(({ keyspace }) => keyspace === 'system')
      .map((event) => ({ ...event, ...recordPath(event.kv.key) }))
    for (const { type, kind, path, kv } of changes)
      this.keepers.trace.note(`${type} ${kind}/${path} ${decodeText(kv.value.subarray(0, 500))}`)
    return changes
  }
}
