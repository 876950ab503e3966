/** Runs a command at several sites at once. */

import { asKeeperError, ExitCode, type KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { isKeeperFailure } from '../../client/retry.js'
import type { SiteChoice } from '../../client/sites/choice.js'
import type { Site } from '../../client/sites/file.js'
import { type SiteClient, Sites } from '../../client/sites/sites.js'
import { withOutput } from '../output/events.js'
import type { Output } from '../output/output.js'
import type { Context } from '../types.js'
import { siteOption } from './choosing.js'
import { type Layout, Merger } from './merging.js'
import { Recording } from './recording.js'

/** The context of a command at a site that has answered. */
export type SiteContext = SiteClient & Context

/** A silent site is neither a failure nor a success. */
export const exitCodeAtSite = (error: KeeperError): number =>
  isKeeperFailure(error) ? ExitCode.timedOut : error.kind.exit

export const worstOf = (codes: readonly number[]): number => Math.max(ExitCode.done, ...codes)

export class Several extends Sites {
  readonly output: Output

  constructor(choice: SiteChoice, around: Omit<Context, 'client'>, whole?: Several) {
    super(choice, around, whole)
    this.output = around.output
  }

  /** The same command at fewer sites. Closing this object also closes the connections of the result. */
  among(sites: readonly Site[]): Several {
    return new Several({ ...this.choice, sites }, this, this)
  }

  /** As `open`, for a command that prints to `output`. */
  async connect(site: Site, output: Output = this.output): Promise<SiteContext> {
    return withOutput(await this.open(site), { ...output, siteOption: siteOption(site) + output.siteOption })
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
      codes.push((await body(withOutput(context, output))) ?? ExitCode.done)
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
