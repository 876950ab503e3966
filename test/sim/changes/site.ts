import type { RolloutView__Output } from '@keeper/proto'
import type { VerdictRecord } from '../../../keeper/src/model/records/verdict.js'
import type { AgentHost } from '../fleet/agent-host.js'
import type { Fleet } from '../fleet/fleet.js'
import { ROLE_FILE } from '../fleet/room.js'
import { pick } from '../swarm.js'
import { CONFIG, filesOf, NEW, OLD, SECRET, SOURCE, type Values } from './files.js'
import { startHosts, zoneOf } from './hosts.js'
import { type Fate, Program } from './program.js'
import { type Ailment, isBad, type Scene, ways } from './scene.js'

/** The fields of a rollout that say nothing in a trace, or change all the time. */
const untraced = /^(?:role|changeSet|author|reason|names|stateBy|errors.*|.*Ms)$/

/** A program may start with a value that was live so recently, because its file or its request was on its way. */
const STALE_MS = 15_000

/** One cluster with its role, and the truth about its programs. The sets hold names of instances. */
export class Site implements Fate {
  readonly name: string
  readonly fleet: Fleet
  readonly scene: Scene
  hosts: readonly AgentHost[] = []
  /** They were well when the change was made. */
  readonly healthy = new Set<string>()
  /** They are sick with and without the change. */
  #needy: readonly string[] = []
  readonly sick = new Set<string>()
  /** An incident has hit them, and not the others. */
  readonly struck = new Set<string>()
  /** They have run or refused the change. */
  readonly tried = new Set<string>()
  /** The change has done them harm. */
  readonly harmed = new Set<string>()
  /** Set while the database is down. Programs that would not be restarted wait for it, and have no ailment. */
  outage: { readonly ailment: Ailment | undefined } | undefined
  /** The database was down while the change was in its last step here, or past it. */
  hasFailedInLastStep = false
  /** As of the last look, oldest first. */
  rollouts: readonly RolloutView__Output[] = []
  /** The step of a rollout that has brought each of the `tried` the change. */
  readonly steps = new Map<string, number>()
  /** The records of the verdicts since the scene began, as of the last look. The oldest first. */
  verdicts: readonly VerdictRecord[] = []
  /** True if the change was live at the last look. */
  isLive = false
  /** The programs that started with values that were not live, though keepers answered and nothing was refused. */
  readonly staleStarts: string[] = []
  failsStarts = false
  /** When a look last found the live values changed, or a rollout running. */
  #unsteadyAt = 0
  #firstOrigin: string | undefined
  /** The newest process of each name. */
  readonly #programs = new Map<string, Program>()
  /** Does the change harm or cure it? */
  #isConcerned: (program: Program) => boolean = () => false
  #firstRevision = 0
  #traced = ''

  constructor(name: string, fleet: Fleet, scene: Scene) {
    this.name = name
    this.fleet = fleet
    this.scene = scene
  }

  /** Without those that are sick anyway, and those of a lost host. */
  get programs(): Program[] {
    return [...this.#programs.values()].filter(
      ({ name, service }) => !this.sick.has(name) && !service.computer.isCutOff,
    )
  }

  get running(): Program[] {
    return this.programs.filter(({ service, hasChange }) => service.isAlive && hasChange !== undefined)
  }

  /** How many programs run when all is well. A standby without the SDK runs none. */
  get size(): number {
    const { way, count, slots = count } = this.scene
    return ways[way].hasSdk ? count : slots
  }

  get isRollingOut(): boolean {
    return this.rollouts.some(({ state }) => state !== 'done' && state !== 'reverted')
  }

  get isWatching(): boolean {
    return this.isRollingOut || this.verdicts.some(({ result }) => !result)
  }

  note(line: string): void {
    this.fleet.keepers.trace.note(`[world] ${line}`)
  }

  async start(): Promise<void> {
    const { fleet, scene } = this
    fleet.supervisor.lookEveryMs = 1_000
    await fleet.start()
    await fleet.awaited(fleet.operator.call('secrets', 'Put', { name: SECRET, value: Buffer.from(OLD) }))
    const { revision } = await fleet.awaited(fleet.operator.apply(filesOf(scene, OLD), { source: SOURCE }))
    this.#firstRevision = Number(revision)
    this.#firstOrigin = fleet.record('secret', SECRET)?.origin
    this.hosts = startHosts(fleet, scene, (service, version) => {
      const program = new Program(service, this, version)
      this.#programs.set(program.name, program)
      return program
    })
  }

  /** Chooses the sick, and those that the change will harm or cure. */
  cast(): void {
    const { truth, sick, cured } = this.scene
    if (sick?.sites.includes(this.name)) for (const name of this.#some(sick.count)) this.sick.add(name)
    const zone = zoneOf(pick(this.fleet.keepers.random, this.running).service.computer)
    const names = this.#some(Math.ceil(this.size * (truth === 'cure' ? cured : 0.1)))
    if (truth === 'bad-for-all' || (truth === 'cure' && cured === 1)) this.#isConcerned = () => true
    else if (truth === 'bad-for-a-zone') this.#isConcerned = ({ service }) => zoneOf(service.computer) === zone
    else if (truth !== 'good') this.#isConcerned = ({ name }) => names.includes(name)
    const concerned = this.running.filter(this.#isConcerned).map(({ name }) => name)
    this.#needy = concerned
    this.note(`sick anyway: [${[...this.sick]}] · the change ${truth === 'cure' ? 'cures' : 'harms'}: [${concerned}]`)
    this.review()
  }

  /** True if every program that needed the cure is well with it. */
  get isCured(): boolean {
    return this.#needy.every(
      (name) => this.struck.has(name) || this.running.some((one) => one.name === name && one.hasChange && one.isWell),
    )
  }

  review(): void {
    for (const program of this.#programs.values()) program.review()
  }

  ailmentOf(program: Program, hasChange: boolean): Ailment | undefined {
    const { scene } = this
    if (this.sick.has(program.name)) return scene.sick?.ailment
    return this.#isConcerned(program) && hasChange === isBad(scene) ? scene.ailment : this.outage?.ailment
  }

  reached({ name }: Program): void {
    const turns = this.fleet.rollouts.find(({ record }) => !record.ended)?.record.roles[0]?.turns
    if (turns && !this.tried.has(name))
      this.steps.set(
        name,
        turns.findIndex((names) => names.includes(name)),
      )
    this.tried.add(name)
  }

  started({ name, service }: Program, values: Values): void {
    const { what, ailment } = this.scene
    const isSteady = this.fleet.keepers.time.now - this.#unsteadyAt > STALE_MS && this.fleet.leader
    if (what === 'program' || !isSteady || service.computer.isCutOff || this.#readIsLive() !== this.isLive) return
    const isExcused = ailment.kind === 'refuses' || this.isRollingOut
    if ((values[what] === NEW) !== this.isLive && !isExcused) this.staleStarts.push(name)
  }

  #readIsLive(): boolean {
    const { fleet, scene } = this
    if (scene.what === 'secret') return fleet.record('secret', SECRET)?.origin !== this.#firstOrigin
    return JSON.stringify(fleet.config(scene.what === 'config' ? CONFIG : ROLE_FILE.replace('.yaml', ''))).includes(NEW)
  }

  suffers({ name }: Program, ailment: Ailment): void {
    if (isBad(this.scene) && ailment === this.scene.ailment) this.harmed.add(name)
  }

  /** Asks for the rollouts, as `keeper rollout` does. */
  async look(): Promise<void> {
    const [list] = await this.fleet.operator.call('rollouts', 'List', {})
    this.rollouts = (list?.rollouts ?? [])
      .filter(({ revision }) => Number(revision) > this.#firstRevision)
      .sort((a, b) => Number(a.revision) - Number(b.revision))
    this.#readVerdicts()
    const [first] = this.rollouts
    if (
      this.outage &&
      this.isWatching &&
      this.tried.size > 0 &&
      (!first || first.state === 'done' || first.step >= first.steps)
    )
      this.hasFailedInLastStep = true
    const text = JSON.stringify(this.rollouts, (key, value) =>
      untraced.test(key) || !value || value.length === 0 ? undefined : value,
    )
    if (text && text !== this.#traced) this.note(`rollout ${text.slice(2, -2).replace(/(,?)"(\w+)":/g, '$1 $2 ')}`)
    this.#traced = text
  }

  #readVerdicts(): void {
    const { fleet } = this
    const before = JSON.stringify(this.verdicts)
    this.verdicts = fleet
      .records('verdict')
      .flatMap(({ path, record }) => (Number(path) > this.#firstRevision ? record : []))
    const said = this.verdicts.map(({ result, end }) =>
      [result?.is ?? 'pending', result?.reason, end?.as].filter(Boolean),
    )
    if (JSON.stringify(this.verdicts) !== before) this.note(`verdicts ${said.join(' | ')}`)
    const isLive = this.#readIsLive()
    if (isLive !== this.isLive || this.isRollingOut) this.#unsteadyAt = fleet.keepers.time.now
    this.isLive = isLive
  }

  /** Keepers that come back, or are restored, have not answered for a while. */
  unsettle(forMs: number): void {
    this.#unsteadyAt = this.fleet.keepers.time.now + forMs
  }

  #some(count: number): string[] {
    const names = this.running.map(({ name }) => name)
    return names.slice(0, count).flatMap(() => names.splice(this.fleet.keepers.random.below(names.length), 1))
  }
}
