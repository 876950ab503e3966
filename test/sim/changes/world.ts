import { ExitCode } from '../../../keeper/src/base/errors.js'
import { limits } from '../../../keeper/src/base/limits.js'
import { defaultCompaction } from '../../../keeper/src/node/flush/compactor.js'
import { defaultFlushPolicy } from '../../../keeper/src/node/flush/flusher.js'
import { Computer } from '../fleet/computer.js'
import { Fleet } from '../fleet/fleet.js'
import { calmPlan } from '../keepers.js'
import { type MemberPlan, pick } from '../swarm.js'
import { Violation } from '../trace.js'
import { VirtualTime } from '../virtual-time.js'
import { CommandLine, SITES_FILE } from './command-line.js'
import { filesOf, NEW, SECRET, SOURCE } from './files.js'
import { incidents, lateOutage } from './incidents.js'
import { hasArrived, type Judgement, judge, outcomeOf } from './judge.js'
import { type Incident, isBad, type Scene, sceneOf } from './scene.js'
import { Site } from './site.js'
import { inWorld } from './stand-ins/globals.js'
import { systemOf } from './stand-ins/present.js'

export interface Result extends Judgement {
  readonly scene: Scene
  /** False if the change was over before its incident. */
  readonly hadIncident: boolean
  readonly virtualMs: number
  readonly staleStarts: readonly string[]
  readonly digest: string
}

const plan: MemberPlan = {
  ...calmPlan,
  flush: defaultFlushPolicy,
  compaction: defaultCompaction,
  walBytesMax: 2 ** 20,
  tickMs: 100,
}
/** A single keeper has no election, and needs few ticks. */
const alone = { members: 1, plan: { ...plan, tickMs: 500 } }

const LOOK_MS = 2_000
/** The programs have been well for so long when the scene begins. */
const STEADY_MS = 12_000
/** A sickness has lasted so long before the change. After the longest, an agent has its longest backoff. */
const SICK_MS = [20_000, 20_000, 20_000, 35_000, 70_000]
/** A change has halted when it has not moved for this time and two watches. It exceeds a backoff and a recovery together. */
const STILL_MS = 150_000
/** When Keeper is done with a change, the programs have this time to follow. */
const FOLLOW_MS = 90_000
const [DIRECTORY, SECRET_FILE] = ['/repo/config', '/secret']

/** One change, from a settled fleet to its outcome. It runs only in a bundle with the stand-ins. */
export class ChangeWorld {
  readonly #scene: Scene
  readonly #time = new VirtualTime()
  readonly #sites: readonly Site[]
  readonly #first: Site
  readonly #triesAgain: boolean
  #desk!: Computer
  #command!: CommandLine
  #second: CommandLine | undefined
  #hadIncident = false

  /** `print` gets every line of the traces of all sites. */
  constructor(seed: number, print: (line: string) => void = () => {}, { again = false, basic = false } = {}) {
    const scene = sceneOf(seed, basic)
    const { incident, waves } = scene
    this.#scene = scene
    this.#triesAgain = again
    this.#sites = waves.flat().map((name, at) => {
      const losesKeepers = incident?.site === name && ['election', 'restore'].includes(incident.kind)
      const fleet = new Fleet({
        seed: -(seed * 4 + at),
        time: this.#time,
        clusterId: name,
        ...(losesKeepers || again ? { plan } : alone),
        ttlMs: limits.sessionTtlMs,
        print: (line) => print(`${name}${line}`),
      })
      return new Site(name, fleet, scene)
    })
    this.#first = this.#sites[0] as Site
  }

  /** Rejects if the world itself breaks, as when a keeper logs an error. */
  async run(): Promise<Result> {
    const [scene, sites] = [this.#scene, this.#sites]
    let judgement!: Judgement
    await inWorld(this.#time, new Map(sites.map(({ name, fleet }) => [name, fleet])), async () => {
      await this.#prepare()
      this.#command = this.#makeChange()
      if (scene.secondAfterMs) this.#time.after(scene.secondAfterMs, () => this.#makeSecondChange())
      if (scene.incident) await this.#meet(scene.incident)
      await this.#follow(() => false)
      if (this.#triesAgain) await this.#tryAgain()
      await this.#aftermath()
      judgement = judge(scene, sites, this.#command)
      if (scene.hasLateOutage && scene.isRestarted && judgement.outcome === 'done')
        judgement = await this.#outlast(judgement)
    })
    return {
      ...judgement,
      staleStarts: sites.flatMap(({ staleStarts }) => staleStarts),
      scene,
      hadIncident: this.#hadIncident,
      virtualMs: this.#time.now,
      digest: sites.map(({ fleet }) => fleet.keepers.trace.digest().slice(0, 16)).join('-'),
    }
  }

  get #isOver(): boolean {
    const isSecondOver = !this.#scene.secondAfterMs || this.#second?.service.isAlive === false
    return !this.#command.service.isAlive && isSecondOver && !this.#sites.some(({ isWatching }) => isWatching)
  }

  async #prepare(): Promise<void> {
    const [scene, sites, { fleet }] = [this.#scene, this.#sites, this.#first]
    for (const site of sites) await site.start()
    for (const site of sites) await site.fleet.settle(() => site.running.length < site.size && 'not all programs run')
    await fleet.pass(STEADY_MS)
    for (const site of sites) site.cast()
    if (scene.sick || scene.truth === 'cure') await fleet.pass(pick(fleet.keepers.random, SICK_MS))
    // The change comes at any moment between two heartbeats or probes.
    await fleet.pass(fleet.keepers.random.below(limits.heartbeatIntervalMs))
    for (const site of sites) for (const { name, isWell } of site.programs) if (isWell) site.healthy.add(name)
    this.#desk = new Computer(fleet, 'desk')
    const { files } = systemOf(this.#desk)
    const entries = sites.map(({ name, fleet }) => [
      name,
      { endpoints: fleet.endpoints.map((one) => `${name}.${one}`) },
    ])
    files.set(
      SITES_FILE,
      JSON.stringify({ sites: Object.fromEntries(entries), waves: scene.waves, watch: `${scene.watchMs}ms` }),
    )
    files.set(SECRET_FILE, NEW)
    for (const [path, text] of Object.entries(filesOf(scene, NEW))) files.set(`${DIRECTORY}/${path}`, text)
  }

  #keeper(line: string): CommandLine {
    return new CommandLine(this.#desk, line.split(' '))
  }

  #makeChange(): CommandLine {
    const { what, isInWaves } = this.#scene
    const rotate = `secret rotate ${SECRET} --from-file ${SECRET_FILE} --rollout`
    const where = isInWaves ? '--site all' : `--site ${this.#first.name} --wait`
    return this.#keeper(`${what === 'secret' ? rotate : `apply ${DIRECTORY} --source ${SOURCE}`} ${where}`)
  }

  /** A colleague's next commit has the first change too. */
  #makeSecondChange(): void {
    const { files } = systemOf(this.#desk)
    for (const [path, text] of Object.entries(filesOf(this.#scene, NEW, 'second')))
      files.set(`${DIRECTORY}/${path}`, text)
    this.#second = this.#keeper(`apply ${DIRECTORY} --source ${SOURCE} --site ${this.#first.name}`)
  }

  /** A change that is done must stay through an outage, in the keepers and in every program. */
  async #outlast(judgement: Judgement): Promise<Judgement> {
    const site = this.#first
    await lateOutage(site, (ms) => this.#pass(ms))
    for (const end = this.#time.now + FOLLOW_MS; !hasArrived(site) && this.#time.now < end;) await this.#pass(LOOK_MS)
    const isLost = !site.isLive || site.running.some(({ hasChange }) => !hasChange)
    return isLost && !judgement.miss
      ? { ...judgement, miss: 'done, and an outage brought the old values back' }
      : judgement
  }

  async #meet({ kind, site: name, afterMs }: Incident): Promise<void> {
    const site = this.#sites.find((one) => one.name === name) as Site
    const hasCome = (): boolean => site === this.#first || site.tried.size > 0
    await this.#follow(hasCome)
    await this.#pass(afterMs)
    if (!hasCome() || this.#isOver) return
    this.#hadIncident = true
    site.note(`INCIDENT ${kind}`)
    await incidents[kind](site, (ms) => this.#pass(ms))
    if (kind === 'restore') await this.#recover(site)
  }

  /** The operator ends the pause of a restore, and repeats the command, unless its verdict already decides the outcome. */
  async #recover({ name, fleet }: Site): Promise<void> {
    const resume = this.#keeper(`control resume --site ${name}`)
    await fleet.until('the end of the pause', () => !resume.service.isAlive)
    if (resume.exitCode !== ExitCode.done) throw new Violation('restore', resume.lines.join(' '))
    await this.#follow(() => !this.#command.service.isAlive)
    const { exitCode } = this.#command
    if (exitCode === undefined || exitCode === ExitCode.rejected || (exitCode === ExitCode.done && isBad(this.#scene)))
      return
    this.#command = this.#makeChange()
  }

  /** After a halt or a failure, all keepers restart and lose their memory. The operator then repeats the command. */
  async #tryAgain(): Promise<void> {
    const outcome = outcomeOf(this.#scene, this.#sites, this.#command)
    if (outcome === 'done' || outcome === 'back') return
    this.#first.note('AGAIN, after a restart of all keepers')
    this.#command.service.exit()
    const keepers = this.#sites.flatMap(({ fleet }) => fleet.keepers.processes)
    for (const one of keepers) one.crash('kill')
    for (const one of keepers) one.start()
    await this.#first.fleet.pass(STEADY_MS)
    this.#command = this.#makeChange()
    await this.#follow(() => false)
  }

  /** Lets time pass until `isDone`, or the change is over, or it has halted. */
  async #follow(isDone: () => boolean): Promise<void> {
    const seen = new Set<string>()
    for (let end = Number.POSITIVE_INFINITY; this.#time.now < end && !isDone() && !this.#isOver;) {
      await this.#pass(LOOK_MS)
      const rollouts = this.#sites.flatMap((site) => site.rollouts)
      const stage = `${this.#sites.map(({ tried }) => tried.size)} ${rollouts.map(({ state, step }) => state + step)} ${this.#sites.map(({ verdicts }) => verdicts.length)}`
      const watchMs = Math.max(this.#scene.watchMs, ...rollouts.map((one) => one.watchMs))
      if (!seen.has(stage)) end = this.#time.now + STILL_MS + 2 * watchMs
      seen.add(stage)
    }
  }

  /** A late flaw may still show, and a process that waits for its restart may still get the change. */
  async #aftermath(): Promise<void> {
    const [scene, sites] = [this.#scene, this.#sites]
    const isKnown = (): boolean =>
      isBad(scene)
        ? sites.some(({ harmed }) => harmed.size > 0)
        : sites.every(hasArrived) || outcomeOf(scene, sites, this.#command) === 'back'
    for (const end = this.#time.now + FOLLOW_MS; this.#isOver && !isKnown() && this.#time.now < end;)
      await this.#pass(LOOK_MS)
  }

  async #pass(ms: number): Promise<void> {
    for (const end = this.#time.now + ms; this.#time.now < end;) {
      await this.#first.fleet.pass(Math.min(LOOK_MS, end - this.#time.now))
      for (const site of this.#sites) await site.fleet.awaited(site.look())
    }
  }
}
