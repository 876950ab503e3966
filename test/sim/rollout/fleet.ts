import { silentLogger } from '../../../keeper/src/base/logger.js'
import { Publisher } from '../../../keeper/src/features/config/publish/publisher.js'
import { compiled, type Files } from '../../../keeper/src/features/config/testing/shop.js'
import type { PublishRequest, PublishResult } from '../../../keeper/src/features/config/types.js'
import { rolloutFeature } from '../../../keeper/src/features/rollout/feature.js'
import type { Deployments } from '../../../keeper/src/features/rollout/types.js'
import type { ClientRequest } from '../../../keeper/src/model/records/request.js'
import { type Rollout, readRollouts, rolloutsSince } from '../../../keeper/src/model/records/rollout.js'
import type { Member } from '../../../keeper/src/node/types.js'
import type { StoreReader } from '../../../keeper/src/store/types.js'
import { insist } from '../asking.js'
import { Keepers, type KeepersOptions } from '../keepers.js'
import type { SimProcess } from '../process.js'
import { Violation } from '../trace.js'
import { Room } from './room.js'

export const by = { author: 'ops', reason: '' }

/** Keepers with publisher and rollouts, and processes with the real SDK, in virtual time. */
export class Fleet {
  readonly keepers: Keepers
  readonly rooms: Room[] = []
  /** Stands in for the scheduler and its agents. */
  readonly deployments: Deployments = { processes: () => [], fetching: () => ({ missing: [] }), brake: () => undefined }
  /** Stands in for `keeper.errors`. */
  errorsOf: (instance: string) => number | undefined = () => undefined
  /** Called at each new state of a rollout, before any process can hear of it. */
  onRollout: (rollout: Rollout) => void = () => {}
  /** Of the member that is furthest. */
  declare store: StoreReader
  readonly #publishers = new WeakMap<Member, Publisher>()
  #requests = 0
  #toldRevision = 0

  constructor(options: Pick<KeepersOptions, 'seed'>) {
    this.keepers = new Keepers({
      ...options,
      streamsLost: (process) => {
        for (const room of this.rooms) room.lost(process)
      },
      firstApplied: (_process, { store }) => {
        this.store = store
        for (const rollout of this.rollouts.reverse())
          if (rollout.modRevision > this.#toldRevision) this.onRollout(rollout)
        this.#toldRevision = store.revision('system')
      },
    })
  }

  /** Newest first. */
  get rollouts(): Rollout[] {
    return readRollouts(this.store, 'default')
  }

  /** Starts the keepers, and each second those that died. Publishes `files`. */
  async start(files: Files): Promise<void> {
    const supervise = () => {
      for (const process of this.keepers.processes) {
        process.start()
        this.equip(process)
      }
      this.keepers.time.after(1_000, supervise)
    }
    supervise()
    await this.until('a cluster', () => this.store?.clusterVersion() >= rolloutsSince)
    await this.apply(files)
  }

  /** Makes room-0 and so on; they do not run yet. */
  add(count: number, role = 'room'): Room[] {
    const first = this.rooms.filter((room) => room.role === role).length
    const rooms = Array.from({ length: count }, (_, at) => new Room(this, role, first + at))
    this.rooms.push(...rooms)
    return rooms
  }

  async join(count: number, role = 'room'): Promise<Room[]> {
    const rooms = this.add(count, role)
    for (const room of rooms) room.start()
    await this.until('the first values', () => rooms.every(({ value }) => value))
    return rooms
  }

  apply(files: Files, more: Partial<PublishRequest> = {}): Promise<PublishResult> {
    const output = compiled(files)
    return this.ask((publisher, request) =>
      publisher.publish({ source: 'git', action: 'apply', output, request, ...by, ...more }),
    )
  }

  /** Asks one keeper after the other, as the command line does, while time passes. */
  async ask<Answer>(ask: (publisher: Publisher, request: ClientRequest) => Promise<Answer>): Promise<Answer> {
    const { time, random, trace, processes } = this.keepers
    const request = { id: `request-${++this.#requests}`, method: 'sim' }
    let isOver = false
    const answer = insist({ time, random, trace, processes, number: 0, over: () => false }, (member) => {
      for (const process of processes) this.equip(process)
      return ask(this.#publishers.get(member) as Publisher, request)
    })
    void Promise.allSettled([answer]).then(() => {
      isOver = true
    })
    await this.until('an answer', () => isOver)
    return answer
  }

  /** Lets time pass until `holds`. Throws the first violation. */
  async until(what: string, holds: () => unknown, withinMs = 120_000): Promise<void> {
    const { keepers } = this
    await keepers.time.run(keepers.time.now + withinMs, () => Boolean(keepers.failure ?? holds()))
    if (keepers.failure) throw keepers.failure
    if (!holds()) throw new Violation('liveness', `${what} did not come within ${withinMs} ms`)
  }

  pass(ms: number): Promise<void> {
    const end = this.keepers.time.now + ms
    return this.until('the time', () => this.keepers.time.now >= end, ms)
  }

  /** Gives a keeper that has started its features, once. */
  equip({ member, hub, owner, clock: machine }: SimProcess): void {
    if (!member || !hub || !owner || this.#publishers.has(member)) return
    const platform = { member, clock: machine.for(owner), random: this.keepers.random, logger: silentLogger }
    const publisher = new Publisher(platform)
    this.#publishers.set(member, publisher)
    const feature = rolloutFeature(platform, {
      configs: {
        revert: publisher.revert.bind(publisher),
        resume: publisher.resume.bind(publisher),
        readerRows: () => [],
      },
      configsOf: (session) => hub.configsOf(session),
      errorsOf: ({ identity }) => this.errorsOf(identity.instance),
      deployments: this.deployments,
    })
    if (feature.sessions) hub.add(feature.sessions)
    feature.start?.()
  }
}
