/** Runs a command at several sites at once. */

import { setMaxListeners } from 'node:events'
import { asKeeperError, ExitCode, type KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { KeeperClient } from '../client/client.js'
import type { Connection } from '../client/connection.js'
import { isKeeperFailure } from '../client/retry.js'
import type { Context } from '../client/types.js'
import type { Output } from '../output/output.js'
import { type Choice, isInService } from './choice.js'
import type { Site } from './file.js'
import { type Claims, reach, siteConnection, siteOption } from './link.js'
import { type Layout, Merger } from './merging.js'
import { ALL_SITES } from './overview-types.js'
import { Recording } from './recording.js'

/** The context of a command at a site that has answered. */
export interface SiteContext extends Context {
  readonly site: Site
  readonly client: KeeperClient
  readonly connection: Connection
}

/** A silent site is neither a failure nor a success. */
export const exitCodeAtSite = (error: KeeperError): number =>
  isKeeperFailure(error) ? ExitCode.timedOut : error.kind.exit

/** The exit code of several sites is the highest. */
export const worstOf = (codes: readonly number[]): number => Math.max(ExitCode.done, ...codes)

export class Several {
  readonly choice: Choice
  readonly output: Output
  readonly namespace: string
  readonly signal: AbortSignal
  readonly #claims: Claims
  readonly #clients: Set<KeeperClient>

  constructor(choice: Choice, { output, namespace, signal }: Omit<Context, 'client'>, whole?: Several) {
    this.#claims = whole ? whole.#claims : new Map()
    this.#clients = whole ? whole.#clients : new Set()
    this.choice = choice
    this.output = output
    this.namespace = namespace
    this.signal = signal
    // Each site has streams of its own that listen.
    setMaxListeners(0, signal)
  }

  /** Names sites as `--site` takes them. */
  nameOf(names: readonly string[] = this.choice.sites.map(({ name }) => name)): string {
    const isAll = this.choice.file.sites.every((site) => names.includes(site.name) === isInService(site))
    return names.length > 1 && isAll ? ALL_SITES : names.join()
  }

  /** The same command at fewer sites. Its connections close with these. */
  among(sites: readonly Site[]): Several {
    return new Several({ ...this.choice, sites }, this, this)
  }

  /** Asks all sites at once, and waits for each answer or error. */
  async askEach<Answer>(ask: (context: SiteContext) => Promise<Answer>): Promise<Map<Site, Answer | KeeperError>> {
    const askAt = async (site: Site) => [site, await this.connect(site).then(ask).catch(asKeeperError)] as const
    return new Map(await Promise.all(this.choice.sites.map(askAt)))
  }

  /** Opens a new connection. Rejects unless a keeper of the site's own cluster answers in time. */
  async connect(site: Site, output: Output = this.output): Promise<SiteContext> {
    const connection = siteConnection(site, this.choice, this.#claims)
    const client = new KeeperClient(connection.endpoints, connection)
    this.#clients.add(client)
    await reach(client, connection).catch((thrown) => {
      this.disconnect({ client })
      throw thrown
    })
    const { namespace, signal } = this
    return {
      site,
      client,
      connection,
      namespace,
      signal,
      output: { ...output, siteOption: siteOption(site) + output.siteOption },
    }
  }

  disconnect({ client }: Pick<SiteContext, 'client'>): void {
    this.#clients.delete(client)
    client.close()
  }

  close(): void {
    for (const client of this.#clients) this.disconnect({ client })
  }

  /** Runs `body` at each site, and prints their outputs as one. Returns the worst exit code. */
  async runAtEach(
    body: (context: SiteContext) => Promise<number | undefined>,
    layout: Layout,
    connect?: Batches['connect'],
  ): Promise<number> {
    const { sites } = this.choice
    const recordings = new Map(sites.map((site) => [site, new Recording(site.name, this.output)]))
    const merger = new Merger(
      this.output,
      layout,
      sites.map(({ name }) => name),
      (names) => this.nameOf(names),
    )
    const codes: number[] = []
    const run = async (context: SiteContext): Promise<void> => {
      const output = { ...recordings.get(context.site)?.output, siteOption: context.output.siteOption } as Output
      codes.push((await body({ ...context, output })) ?? ExitCode.done)
    }
    const fail = (site: Site, error: KeeperError): void => {
      recordings.get(site)?.fail(error)
      codes.push(exitCodeAtSite(error))
    }
    await this.inBatches({ connect, run, fail, print: () => merger.print([...recordings.values()]) })
    return worstOf(codes)
  }

  /**
   * Runs something at each site, and calls `print` at the end. A site that has not answered yet holds the others' output
   * back only for a moment. A command that goes on, such as `events --follow`, prints at intervals.
   */
  async inBatches({ connect = (site) => this.connect(site), run, fail, print }: Batches): Promise<void> {
    let working = 0
    let waitedMs = 0
    const timer = setInterval(() => {
      waitedMs += limits.siteBatchMs
      if (working === 0 || waitedMs >= limits.siteAnswerMs) print()
    }, limits.siteBatchMs)
    const runAt = async (site: Site): Promise<void> => {
      const context = await connect(site)
      working++
      await run(context).finally(() => working--)
    }
    await Promise.all(this.choice.sites.map((site) => runAt(site).catch((thrown) => fail(site, asKeeperError(thrown)))))
    clearInterval(timer)
    print()
  }
}

interface Batches {
  /** Default: a new connection. */
  readonly connect?: ((site: Site) => Promise<SiteContext>) | undefined
  readonly run: (context: SiteContext) => Promise<void>
  readonly fail: (site: Site, error: KeeperError) => void
  /** Prints what has come since its last call. */
  readonly print: () => void
}
