import { limits } from '../../../keeper/src/base/limits.js'
import { Archivist, restore } from '../archivist.js'
import { Nemesis } from '../nemesis.js'
import { pick } from '../swarm.js'
import { CommandChecker } from './checkers/commands.js'
import { HoldChecker } from './checkers/holds.js'
import { ProblemChecker } from './checkers/problems.js'
import { SizeChecker, withoutSpareRecords } from './checkers/size.js'
import { Fleet } from './fleet.js'
import { MEMBERS } from './keeper.js'
import { type FleetPlan, fleetPlanOf } from './plan.js'
import { Access } from './users/access.js'
import { Janitor } from './users/janitor.js'
import { AMPLE_DISK_BYTES, keeperAilments, keeperHarm, killBetweenWrites, LOW_DISK_BYTES } from './users/keeper-harm.js'
import { Registers } from './users/registers.js'
import type { ReleaseKind } from './users/releases.js'
import { PASSING_HOST, Rooms } from './users/rooms.js'
import { type Acts, type Stage, type Users, unlessRefused } from './users/users.js'
import { Workers } from './users/workers.js'
import { ZooKeeperUsers } from './users/zookeeper.js'
import { endAsyncContexts } from './virtual-globals.js'

export interface FleetWorldOptions {
  readonly seed: number
  /** Overrides parts of the seed's plan. */
  readonly plan?: Partial<FleetPlan>
  /** Gets every line of the trace. */
  readonly print?: (line: string) => void
}

export interface FleetResult {
  readonly digest: string
  /** How much happened, by its name in a report. */
  readonly counts: Readonly<Record<string, number>>
  readonly failure: Error | undefined
  readonly tail: readonly string[]
}

/** Virtual time in which everything must settle after the harm. An agent's longest backoff is 60 s, and a rollout waits after an outage. */
const SETTLE_MS = 90_000 + limits.rolloutRecoveryMs
/** The leader sweeps all kinds once a minute, and a record may wait for the sweep of another one. */
const SWEEP_MS = 200_000
/** The wall clocks of the keepers differ by at most this. */
const SKEW_MS = 1_500

/** All features together: the users start, harm comes, harm ends, and everything must settle. */
export class FleetWorld {
  readonly #plan: FleetPlan
  readonly #fleet: Fleet
  readonly #stage: Stage
  readonly #commands: CommandChecker
  readonly #problems: ProblemChecker
  readonly #access: Access
  readonly #registers: Registers
  readonly #rooms: Rooms
  readonly #janitor: Janitor
  readonly #workers: Workers
  readonly #zooKeeper: ZooKeeperUsers
  /** All but `#access`, which starts before them. */
  readonly #users: readonly Users[]
  readonly #acts: readonly (readonly [string, Acts[string]])[]
  /** The acts that have not ended, each in a box of its own. */
  readonly #open = new Set<{ readonly what: string }>()
  #actCount = 0

  constructor({ seed, plan, print = () => {} }: FleetWorldOptions) {
    this.#plan = { ...fleetPlanOf(seed), ...plan }
    const fleet = new Fleet({ seed, print, plan: this.#plan.member })
    const { random } = fleet.keepers
    const { restartAfter } = this.#plan
    const stage: Stage = { fleet, random, holds: new HoldChecker(fleet), restartAfter, isHarmed: false }
    this.#fleet = fleet
    this.#stage = stage
    this.#commands = new CommandChecker(fleet)
    // Visitors, the guest whose token is revoked and the passing host never come back.
    this.#problems = new ProblemChecker(fleet, ({ kind, subject }) => {
      if (kind === 'refused') return subject === 'web/former' || subject === 'token:former'
      if (kind === 'crowded') return this.#rooms.areCrowded
      return kind === 'lost' ? subject.startsWith('web/') : kind === 'host-silent' && subject === PASSING_HOST
    })
    this.#access = new Access(stage)
    this.#registers = new Registers(stage)
    this.#rooms = new Rooms(stage, this.#commands)
    this.#workers = new Workers(stage, this.#commands, this.#registers)
    this.#zooKeeper = new ZooKeeperUsers(stage)
    this.#janitor = new Janitor(stage, this.#rooms)
    this.#users = [this.#janitor, this.#registers, this.#rooms, this.#workers, this.#zooKeeper]
    const all = [keeperHarm(stage), ...[this.#access, ...this.#users].map(({ acts }) => acts)].flatMap(Object.entries)
    this.#acts = [pick(random, all), ...all.filter(() => random.unit() < this.#plan.actShare)]
    killBetweenWrites(stage, this.#plan.killShare)
  }

  async run(): Promise<FleetResult> {
    const { keepers } = this.#fleet
    const lived = this.#plan.sweeps ? withoutSpareRecords(() => this.#live()) : this.#live()
    await lived.catch((error) => keepers.fail(error))
    endAsyncContexts()
    const counts = {
      'virtual seconds': keepers.time.now / 1_000,
      acts: this.#actCount,
      elections: keepers.raft.elections,
      'snapshots installed': this.#fleet.snapshotsInstalled,
      restores: Number(keepers.storeEpoch > 1),
      holds: this.#stage.holds.count,
      commands: this.#commands.count,
      events: this.#workers.handled,
      rollouts: this.#rooms.releases.steps.ended,
      'problems named': this.#problems.named,
      refusals: this.#access.refusals,
      'ZooKeeper nodes': this.#zooKeeper.created,
    }
    return { digest: keepers.trace.digest(), counts, failure: keepers.failure, tail: keepers.trace.tail(120) }
  }

  async #live(): Promise<void> {
    const fleet = this.#fleet
    const { harmMs, restores, endsOnLowDisk, ails, lastRelease, sweeps } = this.#plan
    for (const { clock } of fleet.keepers.processes) clock.jumpWall(this.#stage.random.below(SKEW_MS))
    await fleet.start()
    await fleet.awaited(this.#access.start())
    await fleet.awaited(Promise.all(this.#users.map((users) => users.start())))
    await this.#settle()
    const size = new SizeChecker(fleet)
    if (restores) await this.#harmAndRestore()
    await this.#harm(restores ? harmMs / 2 : harmMs)
    if (endsOnLowDisk) await this.#settleOnLowDisk()
    await this.#settle()
    await fleet.awaited(this.#rooms.expectCommandDone())
    await this.#problems.expectNone()
    if (lastRelease) await this.#release(lastRelease)
    // Without spare records, a silent host is forgotten before the list can name it.
    if (ails && !sweeps) await this.#ail()
    if (sweeps) await fleet.settle(() => size.unfinished(), SWEEP_MS, 'steady size')
  }

  async #release(kind: ReleaseKind): Promise<void> {
    const release = async (): Promise<void> => {
      const expectOutcome = await this.#fleet.awaited(this.#rooms.releases.publishLast(kind))
      await this.#settle()
      expectOutcome()
      await this.#problems.expectNone()
    }
    await (kind.startsWith('good') ? this.#problems.expectNoneDuring(`a ${kind}`, release) : release())
  }

  /** One fault lasts until the list of problems has named it. */
  async #ail(): Promise<void> {
    const { keepers } = this.#fleet
    const all = [keeperAilments(this.#stage), ...this.#users.map(({ ailments = {} }) => ailments)]
    const [what, begin] = pick(keepers.random, all.flatMap(Object.entries))
    keepers.trace.note(`AILMENT ${what}`)
    this.#janitor.isAway = true
    const ailment = begin()
    await this.#problems.expectNamed(what, ailment)
    ailment.cure()
    this.#janitor.isAway = false
    await this.#settle()
    await this.#problems.expectNone()
  }

  /** Resolves when all harm has ended. */
  async #harm(forMs: number): Promise<void> {
    const fleet = this.#fleet
    const { time, random, trace, network, processes, encounters } = fleet.keepers
    const scene = { time, random, trace, network, processes, encounters, sessions: [], mayDamage: () => false }
    const nemesis = new Nemesis(scene, this.#plan)
    nemesis.run().catch((error) => fleet.keepers.fail(error))
    this.#stage.isHarmed = true
    for (const users of this.#users) users.harmBegins?.()
    fleet.supervisor.downMsMax = 1_500
    for (const end = time.now + forMs; time.now < end; await fleet.pass(random.below(2 * this.#plan.actMs))) this.#act()
    this.#stage.isHarmed = false
    // The nemesis would cut a pause short.
    await fleet.pass(Math.max(0, ...processes.map(({ pausedUntil }) => pausedUntil - time.now)) + 1)
    nemesis.heal()
    fleet.supervisor.downMsMax = 0
  }

  #act(): void {
    const { keepers } = this.#fleet
    const [what, act] = pick(keepers.random, this.#acts)
    const open = { what }
    keepers.trace.note(`ACT ${what}`)
    this.#actCount++
    this.#open.add(open)
    unlessRefused(Promise.resolve(act()), 'E_NOT_FOUND').then(
      () => this.#open.delete(open),
      (error) => keepers.fail(error),
    )
  }

  /** The keepers stay down for longer than a TTL, because the restored ones do not know the newest holders. */
  async #harmAndRestore(): Promise<void> {
    const fleet = this.#fleet
    const { keepers } = fleet
    const { random } = keepers
    let isOver = false
    const acknowledged = (): { userRevision: number; systemRevision: number } => ({
      userRevision: 0,
      systemRevision: 0,
    })
    const archivist = new Archivist({ keepers, random, everyMs: 1_000, acknowledged, over: () => isOver })
    archivist.run().catch((error) => keepers.fail(error))
    await this.#harm(this.#plan.harmMs)
    await fleet.until('a saved snapshot', () => archivist.saved.length > 0)
    isOver = true
    for (const process of keepers.processes) process.depart()
    await fleet.pass(fleet.ttlMs + SKEW_MS)
    for (const users of this.#users) users.restoring?.()
    const restoredAt = keepers.time.now
    // The first entry of the new keepers shows what the snapshot has.
    const stop = fleet.onEntry.add(() => {
      stop()
      this.#rooms.restored(() => this.#janitor.resumedAt >= restoredAt)
    })
    await restore(keepers, pick(random, archivist.saved), MEMBERS)
    await fleet.settle(() => keepers.unwell())
    // Further harm would end the rooms before the keepers have heard from every agent.
    if (random.unit() < 0.7) await fleet.pass(limits.claimMs + 5_000)
  }

  async #settleOnLowDisk(): Promise<void> {
    const fleet = this.#fleet
    const { processes } = fleet.keepers
    await fleet.settle(() => [...this.#open].some(({ what }) => what.includes('disk')) && 'a disk is low')
    // A follower with a low disk could not take a snapshot.
    await fleet.settle(() => fleet.keepers.unwell())
    for (const process of processes) process.leaveSpace(LOW_DISK_BYTES)
    await fleet.pass(1_500)
    fleet.keepers.trace.note('a holder is killed on the low disk')
    this.#registers.killHolder()
    await fleet.settle(() => this.#first((users) => users.unfinishedOnLowDisk?.()), SETTLE_MS, 'low disk')
    for (const process of processes) process.leaveSpace(AMPLE_DISK_BYTES)
    await fleet.pass(1_500)
  }

  #settle(): Promise<void> {
    const unfinished = (): string | undefined => {
      const [open] = this.#open
      const harmed = this.#fleet.computers.find(({ isHarmed }) => isHarmed)
      if (harmed) return `${harmed.name} is paused, or uses a connection that was cut`
      return open
        ? `"${open.what}" has not ended`
        : (this.#fleet.keepers.unwell() ?? this.#first((users) => users.unfinished()))
    }
    return this.#fleet.settle(unfinished, SETTLE_MS)
  }

  #first(ask: (users: Users) => string | undefined): string | undefined {
    for (const users of [this.#access, ...this.#users]) {
      const answer = ask(users)
      if (answer) return answer
    }
    return undefined
  }
}
