/** One keeper ails while services work. They must not notice, and the list of problems must name the keeper. */

import type { ProblemView__Output } from '@keeper/proto'
import { tokenHash } from '../../../keeper/src/model/records/access.js'
import { AgentHost } from '../fleet/agent-host.js'
import { DeployedRoom } from '../fleet/deployed-room.js'
import { endpointOf } from '../fleet/keeper.js'
import { Operator } from '../fleet/operator.js'
import { version } from '../fleet/room.js'
import { Scene } from '../fleet/scenarios/scene.js'
import { endAsyncContexts } from '../fleet/virtual-globals.js'
import { calmPlan } from '../keepers.js'
import type { SimProcess } from '../process.js'
import { pick } from '../swarm.js'
import { type Ailment, ailments, type Case, cases } from './ailments.js'
import { Bystanders, CHANGE_MS, SLOTS, sharedFiles } from './bystanders.js'

/** The defaults of keepers and SDK. */
const defaults = { plan: { ...calmPlan, tickMs: 50, electionTimeoutTicks: 12 }, ttlMs: 15_000 }
const AILS_MS = 30_000
const NAMED_MS = 15_000
/** The checks go on for this time after the cure. */
const AFTER_MS = 15_000
/** If all keepers are slow, only this is asked of a change. */
const SLOW_CHANGE_MS = 60_000
const ROOMS = 3
const roomFiles = (n: number) => version(n, `rollout: { watch: 2s }\ndeploy: { count: ${ROOMS}, command: [room, v1] }`)

export interface AilingResult {
  readonly figures: Readonly<Record<string, number>>
  readonly failure: Error | undefined
  readonly digest: string
}

/** The seeds take the cases in turn. */
export const caseOf = (seed: number): Case => cases[(seed - 1) % cases.length] as Case

export class AilingWorld {
  readonly #scene: Scene
  readonly #case: Case
  readonly #ailment: Ailment
  readonly #bystanders: Bystanders
  readonly #rooms: DeployedRoom[] = []
  readonly #figures = { 'longest change ms': 0, 'named ms': 0, 'vacant slot ms': 0, drains: 0, elections: 0 }
  #version = 1
  #isOver = false

  constructor(options: { seed: number; print?: (line: string) => void }) {
    this.#scene = new Scene({ ...defaults, ...options })
    this.#case = caseOf(options.seed)
    this.#ailment = ailments[this.#case.ailment]
    this.#bystanders = new Bystanders(this.#scene, { areGatesHealthy: !this.#ailment.hitsGates })
  }

  async run(): Promise<AilingResult> {
    const { keepers } = this.#scene
    await this.#live().catch((error) => keepers.fail(error))
    endAsyncContexts()
    return { figures: this.#figures, failure: keepers.failure, digest: keepers.trace.digest() }
  }

  get #now(): number {
    return this.#scene.keepers.time.now
  }

  async #live(): Promise<void> {
    const scene = this.#scene
    const { keepers } = scene
    await this.#setUp()
    await scene.pass(keepers.random.below(5_000))
    const { leader } = scene
    const victims = keepers.processes.filter((one) => (one === leader) === (this.#case.victim === 'leader'))
    const victim = pick(keepers.random, victims)
    const electionsBefore = keepers.raft.elections
    // A rollout is under way when the ailment begins.
    await scene.apply(roomFiles(2))
    keepers.trace.note(`AILMENT ${this.#case.ailment} of ${victim.name}`)
    const cure = this.#ailment.begin(scene, victim)
    const withGates = this.#ailment.hitsGates ? [] : [this.#publish(), this.#drain()]
    const work = Promise.all([...withGates, this.#failOver(), this.#expectNamed(victim)])
    work.catch((error) => keepers.fail(error))
    await scene.pass(AILS_MS)
    const hasKeptLead = scene.leader === victim
    keepers.trace.note('CURE')
    cure()
    await scene.pass(AFTER_MS)
    this.#isOver = true
    await scene.awaited(work)
    this.#figures.elections = keepers.raft.elections - electionsBefore
    this.#checkLead(hasKeptLead)
    await this.#expectAllWell()
  }

  async #setUp(): Promise<void> {
    const scene = this.#scene
    await scene.start()
    await scene.apply(roomFiles(1))
    await scene.apply(sharedFiles(1), { source: 'chat' })
    await scene.ask('access', 'CreateToken', { name: 'ops', hash: tokenHash('ops') })
    for (let at = 0; at < ROOMS; at++)
      new AgentHost(
        scene,
        `h${at}`,
        (service, invocation) => {
          const room = new DeployedRoom(service, invocation)
          if (this.#rooms.push(room) > ROOMS) scene.fail('bystanders', `${service} is restarted`)
          return room.run()
        },
        'ops',
      ).startAgent()
    await this.#bystanders.start()
    await scene.until('all rooms', () => this.#rooms.filter(({ isServing }) => isServing).length === ROOMS)
  }

  /** Waits for `holds`, and returns how long that took. */
  async #within(ms: number, holds: () => boolean, what: () => string): Promise<number> {
    const began = this.#now
    const limitMs = this.#ailment.hitsAll ? SLOW_CHANGE_MS : ms
    while (!holds()) {
      if (this.#now - began > limitMs) this.#scene.fail('bystanders', `after ${limitMs} ms, ${what()}`)
      await this.#scene.keepers.time.sleep(50)
    }
    return Math.round(this.#now - began)
  }

  async #repeat(step: () => Promise<void>): Promise<void> {
    const { time, random } = this.#scene.keepers
    for (; !this.#isOver; await time.sleep(500 + random.below(2_000))) await step()
  }

  #publish(): Promise<void> {
    const scene = this.#scene
    return this.#repeat(async () => {
      const n = ++this.#version
      const applied = scene.operator.apply(sharedFiles(n), { source: 'chat' })
      applied.catch((error) => scene.keepers.fail(error))
      const isStored = (): boolean => scene.config<{ n: number }>('chat/common')?.n === n
      // The operator asks keepers at random, so its own luck does not count as the time of the change.
      await this.#within(2 * CHANGE_MS, isStored, () => `version ${n} is not published`)
      const late = () => this.#bystanders.all.find(({ service, version }) => service.isAlive && version < n)
      const ms = await this.#within(
        CHANGE_MS,
        () => !late(),
        () => `${late()?.service} lacks version ${n}`,
      )
      this.#figures['longest change ms'] = Math.max(this.#figures['longest change ms'], ms)
      await applied
    })
  }

  /** Stops and starts one gate after the other. */
  #drain(): Promise<void> {
    const { operator, keepers } = this.#scene
    return this.#repeat(async () => {
      const gate = pick(keepers.random, this.#bystanders.of('gate'))
      const target = `chat/gate/${gate.service.name}`
      gate.mayStop = true
      await operator.call('operations', 'SetStopped', { target, stopped: true })
      await this.#within(
        AILS_MS,
        () => gate.activeSince === undefined,
        () => `${target} has not drained`,
      )
      this.#figures.drains++
      await operator.call('operations', 'SetStopped', { target, stopped: false })
      await this.#within(
        AILS_MS,
        () => gate.activeSince !== undefined,
        () => `${target} has not started`,
      )
      gate.mayStop = false
    })
  }

  /** A holder leaves, and a standby must take its slot. */
  async #failOver(): Promise<void> {
    const { time, random } = this.#scene.keepers
    const holder = pick(random, this.#bystanders.active('shard'))
    await time.sleep(random.below(3_000))
    holder.mayStop = true
    await holder.service.keeper?.leave()
    holder.service.exit(0)
    const areHeld = (): boolean => this.#bystanders.active('shard').length === SLOTS
    // A leave that is lost with its keeper costs a TTL, and so does a standby that hears of its slot too late.
    this.#figures['vacant slot ms'] = await this.#within(AILS_MS, areHeld, () => 'a slot is vacant')
  }

  async #expectNamed(victim: SimProcess): Promise<void> {
    const scene = this.#scene
    const { named, hitsAll } = this.#ailment
    if (!named) return
    const began = this.#now
    const isIt = ({ kind, subject }: ProblemView__Output): boolean =>
      named.some((one) => one === kind) && (hitsAll === true || subject === victim.name)
    // As `keeper status` does, it asks a keeper that has a leader and no trouble.
    const onCall = new Operator(scene, 'on-call')
    onCall.endpoints = scene.endpoints.filter((endpoint) => endpoint !== endpointOf(victim))
    for (; this.#now - began < AILS_MS; await scene.keepers.time.sleep(500)) {
      const [list] = await onCall.call('problems', 'List', {})
      const [first] = list?.problems ?? []
      const other = hitsAll ? undefined : list?.problems.find(({ subject }) => subject !== victim.name)
      if (other) scene.fail('bystanders', `the problem ${other.kind} blames ${other.subject}: ${other.reason}`)
      const isNamed = first !== undefined && isIt(first)
      if (isNamed) this.#figures['named ms'] ||= Math.round(this.#now - began)
      else if (this.#now - began < AILS_MS && (first || this.#now - began > NAMED_MS))
        scene.fail('bystanders', `the first problem is ${first ? `${first.kind} ${first.subject}` : 'missing'}`)
    }
  }

  #checkLead(hasKeptLead: boolean): void {
    const handsOver = this.#case.victim === 'leader' && this.#ailment.costsTheLead === true
    const { elections } = this.#figures
    if (handsOver && hasKeptLead) this.#scene.fail('bystanders', 'the ailing keeper still leads')
    if (elections > Number(handsOver)) this.#scene.fail('bystanders', `${elections} elections have taken place`)
  }

  async #expectAllWell(): Promise<void> {
    const scene = this.#scene
    await scene.settle(() => this.#bystanders.unfinished(this.#version), CHANGE_MS, 'bystanders')
    const outcome = await scene.rolloutsEnded()
    if (!this.#rooms.every(({ value, isServing }) => value?.own === 2 && isServing))
      scene.fail('bystanders', `a good rollout has ended as: ${outcome}`)
    const open = (): string =>
      scene
        .records('problem')
        .flatMap(({ path, record }) => (record.endedMs ? [] : path))
        .join()
    await scene.settle(() => open() && `these problems stay: ${open()}`, AILS_MS, 'bystanders')
  }
}
