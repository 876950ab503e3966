/** The state of all sites for the first view. Each site is read by itself, so that a silent one delays no other. */

import { setTimeout as sleep } from 'node:timers/promises'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Site } from '../../client/sites/file.js'
import { within } from '../../client/sites/link.js'
import { overviewOf, readSite, type SiteReading, spreadOf } from '../../client/sites/overview.js'
import type { SitesOverview, Spread } from '../../client/sites/overview-types.js'
import type { Several, SiteContext } from '../sites/several.js'

export class SiteReadings {
  readonly #several: Several
  readonly #contexts = new Map<Site, SiteContext>()
  readonly #running = new Map<Site, Promise<void>>()
  readonly #readings = new Map<string, { readonly reading: SiteReading | KeeperError; readonly atMs: number }>()

  constructor(several: Several) {
    this.#several = several
  }

  async overview(): Promise<SitesOverview> {
    return overviewOf(this.#several.choice, await this.#fresh(limits.siteRefreshMs))
  }

  /** Where the change set that `site` knows as `target` stands at every site. Rejects with E_NOT_FOUND. */
  async spread(site: string, target: string): Promise<Spread> {
    // A read that is in flight may have begun before the change.
    await Promise.race([Promise.all(this.#running.values()), sleep(limits.siteRefreshMs)])
    const readings = await this.#fresh(limits.siteAnswerMs)
    const own = readings.get(site)
    const sets = own instanceof KeeperError ? undefined : own?.history?.sets
    const set = sets?.find(({ id, revision }) => target === id || target === `r${revision}`)
    if (set) return spreadOf(this.#several.choice, readings, set)
    throw new KeeperError(
      'E_NOT_FOUND',
      `${target} is not among the newest ${limits.siteChangeSetsMax} change sets of ${site}`,
    )
  }

  /** Asks all sites, and waits at most `waitMs`. A site whose last answer is old counts as not having answered. */
  async #fresh(waitMs: number): Promise<ReadonlyMap<string, SiteReading | KeeperError>> {
    await within(waitMs, Promise.all(this.#several.choice.sites.map((site) => this.#refresh(site)))).catch(() => {})
    const recent = [...this.#readings].filter(([, { atMs }]) => performance.now() - atMs < limits.siteUpstreamMs)
    return new Map(recent.map(([site, { reading }]) => [site, reading]))
  }

  #refresh(site: Site): Promise<void> {
    const running = this.#running.get(site) ?? this.#read(site).finally(() => this.#running.delete(site))
    this.#running.set(site, running)
    return running
  }

  async #read(site: Site): Promise<void> {
    const read = async (): Promise<SiteReading> => {
      const context = this.#contexts.get(site) ?? (await this.#several.connect(site))
      this.#contexts.set(site, context)
      return within(limits.siteAnswerMs, readSite(context))
    }
    const reading = await read().catch(asKeeperError)
    this.#readings.set(site.name, { reading, atMs: performance.now() })
    const context = this.#contexts.get(site)
    if (!context || !(reading instanceof KeeperError || !reading.history)) return
    // A new connection asks all keepers of the site again.
    this.#contexts.delete(site)
    this.#several.disconnect(context)
  }
}
