import { isDeepStrictEqual } from 'node:util'
import { reasonOf } from '../errors.js'
import type { Host } from '../host.js'
import { limits } from '../limits.js'
import { cautiousClock } from '../machine.js'
import { offerOf } from '../permissions/allow-list.js'
import { type Ability, type Fetched, features, type Inventory, type PreflightResult, type Report } from '../protocol.js'
import type { Link } from './link.js'

/** The current state of the host. A change must replace a report or a list of results, never alter it. */
export interface ReportSources {
  /** Nothing is sent before the first inventory has arrived. */
  inventory(): Inventory | undefined
  runs(): readonly Report[]
  fetched(): readonly Fetched[]
  preflights(): readonly PreflightResult[]
}

export class Reporter {
  readonly #host: Host
  readonly #link: Link
  readonly #sources: ReportSources
  readonly #nowMs: () => number
  /** What this host offers: features, users, folders and memory. */
  #ability: Ability | undefined
  /** The objects that the keepers have received on this stream. A changed report is a new object, so it is absent. */
  #reported = new WeakSet<object>()
  #reporting: Promise<void> = Promise.resolve()

  constructor(host: Host, link: Link, sources: ReportSources) {
    this.#host = host
    this.#link = link
    this.#sources = sources
    this.#nowMs = cautiousClock(host.machine)
  }

  /** Makes the next report send everything again. */
  onNewStream(): void {
    this.#reported = new WeakSet()
  }

  /** Sends reports one call at a time, so that an older report never overwrites a newer one. Never rejects. */
  report(): Promise<void> {
    this.#reporting = this.#reporting
      .then(() => this.#sendChanges())
      .catch((error: unknown) => this.#host.tell(`the keepers refuse a report: ${reasonOf(error)}`))
    return this.#reporting
  }

  /** Gives up when disconnected, because the next stream reports everything again. */
  async #sendChanges(): Promise<void> {
    await this.#readAbility()
    while (this.#sources.inventory()) {
      // A new stream may replace the set during the call, and has not received these objects.
      const reported = this.#reported
      const changed = this.#sources.runs().filter((one) => !reported.has(one))
      const runs = changed.slice(0, limits.reportsPerCall)
      const fetched = this.#sources.fetched()
      const updates = this.#placementUpdates()
      const all = [...runs, fetched, ...Object.values(updates)]
      if (all.every((one) => reported.has(one))) return
      const answer = await this.#link.ask('agent.report', { runs, fetched, trials: [], ...updates })
      if (!answer) return
      for (const one of all) reported.add(one)
    }
  }

  /** The ability and the preflight results, each if it has changed. */
  #placementUpdates(): { ability?: Ability; trials?: readonly PreflightResult[] } {
    const ability = this.#ability
    const trials = this.#sources.preflights()
    return {
      ...(ability && !this.#reported.has(ability) && { ability }),
      ...(!this.#reported.has(trials) && { trials }),
    }
  }

  /** Refreshes the host's capabilities, because an operator may copy a data folder here at any time. */
  async #readAbility(): Promise<void> {
    const { allowed, machine, data, exits } = this.#host
    const ability: Ability = {
      features,
      ...offerOf(allowed),
      exits: exits.paths(this.#nowMs()),
      memoryBytes: this.#ability?.memoryBytes ?? machine.memoryBytes(),
      data: (await data.list().catch(() => this.#ability?.data ?? [])).slice(0, limits.dataFoldersMax),
    }
    if (!isDeepStrictEqual(ability, this.#ability)) this.#ability = ability
  }
}
