import { decodeRecord } from '../../../../keeper/src/model/records.js'
import type { Change, Fleet } from '../fleet.js'

/** A plan may be in flight for so long, and does not know of a process that became healthy meanwhile. */
const PLAN_MS = 1_000

/** The scheduler takes no healthy process away while `away` names wait for the start that it has ordered. */
export class AwayChecker {
  readonly #fleet: Fleet
  readonly #away: number
  /** Path → when its agent or its process last reported a change. */
  readonly #reportedAt = new Map<string, number>()
  readonly #stop: () => void
  /** Path → the generation that was ordered, until an agent has started a process of it. */
  readonly #restarting = new Map<string, number>()

  constructor(fleet: Fleet, away: number) {
    this.#fleet = fleet
    this.#away = away
    this.#stop = fleet.onEntry.add((changes) => {
      for (const change of changes) {
        if (change.kind === 'placement') this.#placed(change)
        if (change.kind === 'run' || change.kind === 'life') this.#reportedAt.set(change.path, fleet.keepers.time.now)
      }
    })
  }

  started(path: string, generation: number): void {
    if (generation >= (this.#restarting.get(path) ?? 0)) this.#restarting.delete(path)
  }

  /** Restored keepers take sessions for alive whose processes are gone, so they may count too few as missing. */
  end(): void {
    this.#stop()
  }

  #placed({ type, path, kv, prevKv }: Change): void {
    if (type !== 'put' || !prevKv) return
    const [before, { generation, why }] = [decodeRecord('placement', prevKv.value), decodeRecord('placement', kv.value)]
    if (generation === before.generation) return
    // A name whose old process has come back on another host is not missing.
    const missing = [...this.#restarting.keys()].filter(
      (one) => !this.#fleet.record('run', one)?.reason.includes('has the name'),
    )
    if (before.host !== '' && this.#isHealthy(path, before.generation) && missing.length >= this.#away)
      this.#fleet.fail('away', `${path} is taken away (${why}) while ${missing} restarts`)
    this.#restarting.set(path, generation)
  }

  #isHealthy(path: string, generation: number): boolean {
    if (this.#fleet.keepers.time.now - (this.#reportedAt.get(path) ?? 0) < PLAN_MS) return false
    const [run, life] = [this.#fleet.record('run', path), this.#fleet.record('life', path)]
    const isStopped = [path, path.split('/', 2).join('/')].some((one) => this.#fleet.record('stopped', one))
    return run?.generation === generation && run.state === 'running' && life?.state === 'active' && !isStopped
  }
}
