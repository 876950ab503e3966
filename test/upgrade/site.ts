/** What the upgrade tests share: a suite for each release, and keepers with the clients of that release. */

import { join } from 'node:path'
import { type JoinOptions, type Keeper, silentLogger } from '@keeper/sdk'
import { beforeAll, describe, expect, onTestFinished, vi } from 'vitest'
import { type Ended, keeperCommand } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { type BuiltRelease, buildRelease, isInClone, newestRelease, type Release } from '../harness/older-keeper.js'
import { isLinux } from '../harness/system.js'
import { writeTree } from '../harness/tree.js'
import { listenFlags } from '../zookeeper/servers.js'

export const eventually = { timeout: 30_000, interval: 100 }

/** No session or lease with this TTL expires during a test. */
export const longTtlMs = 300_000

/** Declares the tests of `suite` once for each release of `which`. Only tests and hooks may call `built`. */
export function describeReleases(
  suite: (release: Release, built: () => BuiltRelease) => void,
  which: readonly Release[] = [newestRelease],
): void {
  for (const release of which)
    describe.runIf(isLinux && isInClone(release))(release.version, { timeout: 180_000 }, () => {
      let built: BuiltRelease
      beforeAll(async () => {
        built = await buildRelease(release)
      })
      suite(release, () => built)
    })
}

/** Writes a key for secrets into `folder`, and gives its path. `program` names the command line of a release. */
export async function newKeyFile(folder: string, program?: string): Promise<string> {
  const file = join(folder, 'secret.key')
  outputOf(await keeperCommand(['secret', 'keygen', file], {}, program))
  return file
}

/** The output of a command that must have succeeded. */
export function outputOf({ code, stdout, stderr }: Ended): string {
  expect(code, stdout + stderr).toBe(0)
  return stdout
}

const users = Array.from({ length: 200 }, (_, row) =>
  Array.from({ length: 400 }, (_, at) => `user-${row}-${at}`).join(),
)

/** A list of about 1 MB, which keepers store in pieces. `word` is its item 100. Few long items compile faster. */
export const listWith = (word: string): string[] => users.with(100, word)

const service = `import { Keeper } from '@keeper/sdk'
const keeper = await Keeper.join()
keeper.run({ start: () => console.log('serving') })`

/** Keepers that are used through the command line, SDK and agent of a release. */
export class Site {
  readonly release: BuiltRelease
  readonly deployment: Deployment
  readonly #joined: Keeper[] = []

  private constructor(release: BuiltRelease, deployment: Deployment) {
    this.release = release
    this.deployment = deployment
  }

  /** Starts keepers that several tests share. The caller ends them. */
  static async open(
    release: BuiltRelease,
    members: number,
    keepers: 'released' | 'new',
    flags: readonly string[] = [],
  ): Promise<Site> {
    const deployment = await Deployment.begin(members, {
      clients: release.folder,
      extra: [...(release.isConfigOnly ? [] : listenFlags), ...flags],
      ...(keepers === 'released' && { keepers: release.program }),
    })
    return new Site(release, deployment)
  }

  /** Starts keepers that end with the test. */
  static async begin(...args: Parameters<typeof Site.open>): Promise<Site> {
    const site = await Site.open(...args)
    onTestFinished(() => site.end())
    return site
  }

  path(name: string): string {
    return join(this.deployment.folder, name)
  }

  /** Runs a command of the release that must succeed. `words` is split at spaces, `more` is not. */
  async run(words: string, ...more: string[]): Promise<string> {
    return outputOf(await this.deployment.keeper(...words.split(' '), ...more))
  }

  /** As `run`, with the command line of this tree, which costs less. It refuses the keepers of an older release. */
  async runNew(words: string, ...more: string[]): Promise<string> {
    return outputOf(await keeperCommand([...words.split(' '), ...more], this.deployment.env))
  }

  /** As `run`, for steps whose client does not matter. */
  runAny(words: string, ...more: string[]): Promise<string> {
    return this.release.commit === newestRelease.commit ? this.runNew(words, ...more) : this.run(words, ...more)
  }

  /** Writes files into the config directory, and applies it. */
  async publish(files: Readonly<Record<string, string>>, ...flags: string[]): Promise<string> {
    return this.runAny('apply', await writeTree(this.path('config'), files), ...flags)
  }

  async putSecret(name: string, value: string): Promise<void> {
    await writeTree(this.deployment.folder, { secret: value })
    await this.runAny(`secret put ${name} --from-file`, this.path('secret'))
  }

  /** Joins the cluster `shop`. The role of `till-1` is `till`. */
  async join(instance: string, options: JoinOptions = {}): Promise<Keeper> {
    const { endpoints } = this.deployment.cluster
    const names = { cluster: 'shop', role: instance.replace(/-\d+$/, ''), instance }
    const keeper = await this.release.sdk.join({
      ...names,
      endpoints,
      stateDir: false,
      ttlMs: longTtlMs,
      // See test/no-own-profiles.ts.
      profiling: false,
      logger: silentLogger,
      ...options,
    })
    this.#joined.push(keeper)
    return keeper
  }

  /** Publishes a version of the role `shop/web`, whose process embeds the SDK. */
  async deploy(version: number, watch: string, ...flags: string[]): Promise<void> {
    const from = `web-${version}.mjs`
    await writeTree(this.path('srv'), { [from]: service })
    const web = { rollout: { watch }, deploy: { artefact: { from }, command: ['node', from] } }
    outputOf(await this.deployment.apply({ web }, ...flags))
  }

  /** Starts the agent `h1`, and waits until it runs `web-0`. */
  async startAgent(): Promise<void> {
    await this.deployment.startAgent('h1', [], { KEEPER_TTL_MS: String(longTtlMs) })
    await this.deploy(1, '100ms')
    await this.deployment.until('shop/web')
  }

  /** Stops a keeper, and starts that of this tree on its data. */
  async restartAsNew(name: string, signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    await this.deployment.cluster.kill(name, signal)
    await this.deployment.cluster.start(name, { program: undefined })
  }

  /** Ends all processes of `join`. */
  async leave(): Promise<void> {
    await Promise.all(this.#joined.splice(0).map((keeper) => keeper.leave()))
  }

  async end(): Promise<void> {
    await this.leave().finally(() => this.deployment.end())
  }
}

/** Waits until all keepers have applied the same entries, and checks that they have the same state then. */
export async function expectEqualStates(site: Site): Promise<void> {
  const statusAt = async (endpoint: string): Promise<{ appliedIndex: number; stateHash: string }> =>
    JSON.parse(await site.runNew('status --output json --endpoints', endpoint))
  const states = await vi.waitFor(async () => {
    const all = await Promise.all(site.deployment.cluster.endpoints.map(statusAt))
    expect(new Set(all.map(({ appliedIndex }) => appliedIndex)).size).toBe(1)
    return all
  }, eventually)
  const [first] = states
  expect(first?.stateHash).toMatch(/^[\da-f]{16}$/)
  expect(states.map(({ stateHash }) => stateHash)).toEqual(states.map(() => first?.stateHash))
}
