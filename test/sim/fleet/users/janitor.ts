import type { Releases } from './releases.js'
import { type Acts, type Stage, type Users, unlessRefused } from './users.js'

/** An operator who takes back stops, drains, holds, pauses and bad versions: now and then during the harm, and all of them after it. */
export class Janitor implements Users {
  readonly acts: Acts
  readonly #stage: Stage
  readonly #releases: Releases

  constructor(stage: Stage, releases: Releases) {
    this.#releases = releases
    this.#stage = stage
    this.acts = { 'keeper control pause': () => stage.fleet.operator.call('operations', 'SetPaused', { paused: true }) }
  }

  async start(): Promise<void> {
    this.#run().catch((error) => this.#stage.fleet.keepers.fail(error))
  }

  unfinished(): string | undefined {
    const [left] = this.#chores().keys()
    return left && `${left} has no effect`
  }

  async #run(): Promise<void> {
    const { fleet, random } = this.#stage
    for (; ; await fleet.keepers.time.sleep(this.#stage.isHarmed ? random.below(3_000) : 300)) {
      await Promise.all([...this.#chores().values()].map((chore) => unlessRefused(chore(), 'E_NOT_FOUND')))
      await this.#releases.repair()
    }
  }

  /** By their command lines. */
  #chores(): Map<string, () => Promise<unknown>> {
    const { fleet } = this.#stage
    const { operator } = fleet
    const chores = new Map<string, () => Promise<unknown>>()
    for (const { path: target, record } of fleet.records('stopped'))
      if (!record.byAgent && !target.includes('visitor'))
        chores.set(`keeper start ${target}`, () => operator.call('operations', 'SetStopped', { target }))
    for (const { path: name, record } of fleet.records('host'))
      if (record.drained)
        chores.set(`keeper host resume ${name}`, () =>
          operator.call('deploy', 'ChangeHost', { name, action: 'resume' }),
        )
    for (const { path: name } of fleet.records('hold'))
      chores.set(`keeper release ${name}`, () => operator.call('configs', 'Release', { name }))
    if (fleet.record('paused', 'control'))
      chores.set('keeper control resume', () => operator.call('operations', 'SetPaused', { paused: false }))
    return chores
  }
}
