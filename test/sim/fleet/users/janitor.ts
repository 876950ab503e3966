import type { Rooms } from './rooms.js'
import { type Acts, type Stage, type Users, unlessRefused } from './users.js'

/**
 * An operator who takes back stops, drains, holds, pauses and bad versions, and restarts rooms that hang: now and then during
 * the harm, and all of them after it.
 */
export class Janitor implements Users {
  readonly acts: Acts
  readonly #stage: Stage
  readonly #rooms: Rooms
  /** It does nothing meanwhile. */
  isAway = false
  /** When it last had a `keeper control resume` in flight, by true time. */
  resumedAt = 0

  constructor(stage: Stage, rooms: Rooms) {
    this.#rooms = rooms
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
      if (this.isAway) continue
      await Promise.all([...this.#chores().values()].map((chore) => unlessRefused(chore(), 'E_NOT_FOUND', 'E_MOVED')))
      await this.#rooms.releases.cure()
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
    if (fleet.records('paused').length > 0) chores.set('keeper control resume', () => this.#resume())
    const changeSet = this.#rooms.releases.stuck
    if (changeSet) chores.set(`keeper undo ${changeSet}`, () => operator.call('changes', 'Undo', { changeSet }))
    for (const { path: target, generation } of this.#rooms.toRestart) {
      const placement = fleet.record('placement', target)
      if (placement?.generation === generation && !placement.restart)
        chores.set(`keeper restart ${target}`, () => operator.call('deploy', 'Restart', { target }))
    }
    return chores
  }

  async #resume(): Promise<void> {
    const { operator, keepers } = this.#stage.fleet
    this.resumedAt = Number.POSITIVE_INFINITY
    await operator.call('operations', 'SetPaused', { paused: false }).finally(() => {
      this.resumedAt = keepers.time.now
    })
  }
}
