import { limits } from '../../../../keeper/src/base/limits.js'
import type { PlacementRecord } from '../../../../keeper/src/model/records/deploy.js'
import { decodeRecord } from '../../../../keeper/src/model/records.js'
import type { DeployedRoom } from '../deployed-room.js'
import type { Change, Fleet } from '../fleet.js'

/** A plan may be in flight for so long, and does not know of a process that became healthy meanwhile. */
const PLAN_MS = 1_000

/** The scheduler takes no serving process away while `away` names are not yet up after the starts that it has ordered. */
export class AwayChecker {
  readonly #fleet: Fleet
  readonly #away: number
  readonly #living: () => readonly DeployedRoom[]
  /** Path → when its agent or its process last reported a change. */
  readonly #reportedAt = new Map<string, number>()
  /** Path → the generation that was ordered last, until a process of it has been up. */
  readonly #restarting = new Map<string, number>()
  /** `path generation` of all orders. Restored keepers take over those that the agents follow. */
  readonly #ordered = new Set<string>()

  constructor(fleet: Fleet, away: number, living: () => readonly DeployedRoom[]) {
    this.#fleet = fleet
    this.#away = away
    this.#living = living
    fleet.onEntry.add((changes) => {
      for (const change of changes) {
        if (change.kind === 'placement') this.#placed(change)
        if (change.kind === 'run' || change.kind === 'life') this.#reportedAt.set(change.path, fleet.keepers.time.now)
      }
    })
  }

  isUp(room: DeployedRoom): void {
    if (room.generation === this.#restarting.get(room.path)) this.#restarting.delete(room.path)
  }

  /** An order that has not reached its agent is lost with the keepers, and so is the place of a name that was moving. */
  restoring(): void {
    for (const { path, isServing } of this.#living()) if (isServing) this.#restarting.delete(path)
  }

  #placed({ type, path, kv, prevKv }: Change): void {
    if (type !== 'put') return
    const before = prevKv && decodeRecord('placement', prevKv.value)
    const { generation, why, wallMs } = decodeRecord('placement', kv.value)
    const isNew = !this.#ordered.has(`${path} ${generation}`)
    this.#ordered.add(`${path} ${generation}`)
    if (!isNew) {
      if (this.#restarting.has(path)) this.#restarting.set(path, generation)
      if (this.#serves(path, generation)) this.#restarting.delete(path)
      return
    }
    const missing = [...this.#restarting.keys()].filter((one) => one !== path)
    if (before?.host && this.#isKnownToServe(path, before, wallMs) && missing.length >= this.#away)
      this.#fleet.fail('away', `${path} is taken away (${why}) while ${missing} restarts`)
    this.#restarting.set(path, generation)
  }

  #serves(path: string, generation: number): boolean {
    return this.#living().some((room) => room.path === path && room.generation === generation && room.isServing)
  }

  /** Gets the placement before the order, and the time of the order. */
  #isKnownToServe(path: string, { generation, wasCrashing }: PlacementRecord, wallMs: number): boolean {
    const fleet = this.#fleet
    if (!this.#serves(path, generation) || fleet.keepers.time.now - (this.#reportedAt.get(path) ?? 0) < PLAN_MS)
      return false
    const [run, life] = [fleet.record('run', path), fleet.record('life', path)]
    // A room that has exited again and again counts as missing for some time after its start.
    if (fleet.record('placement', path)?.wasCrashing) return false
    if (wasCrashing && run && wallMs - run.sinceWallMs <= limits.crashLoopRecoveredMs) return false
    return run?.state === 'running' && life?.state === 'active' && !fleet.record('stopped', path)
  }
}
