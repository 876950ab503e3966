/** What the upgrade tests share: a suite for each release, and keepers with the clients of that release. */

import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type JoinOptions, type Keeper, silentLogger } from '@keeper/sdk'
import { afterAll, beforeAll, describe, expect, onTestFinished } from 'vitest'
import { type Ended, keeperCommand } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { type BuiltRelease, buildRelease, isInClone, type Release, releases } from '../harness/older-keeper.js'
import { isShortRun } from '../harness/system.js'
import { writeTree } from '../harness/tree.js'
import { listenFlags } from '../zookeeper/servers.js'

export const eventually = { timeout: 30_000 }

/** A short run takes only the newest release, unless a suite names its own. */
const usual = isShortRun ? releases.slice(-1) : releases

/** Declares the tests of `suite` once for each release. Only tests may call `built`. */
export function describeReleases(suite: (release: Release, built: () => BuiltRelease) => void, which = usual): void {
  for (const release of which)
    describe.runIf(process.platform === 'linux' && isInClone(release))(release.version, { timeout: 180_000 }, () => {
      let folder: string
      let built: BuiltRelease
      beforeAll(async () => {
        folder = await mkdtemp(join(tmpdir(), 'keeper-release-'))
        built = await buildRelease(release, folder)
        outputOf(await keeperCommand(['secret', 'keygen', keyFileOf(built)], {}, built.program))
      }, 60_000)
      afterAll(() => rm(folder, { recursive: true, force: true }))
      suite(release, () => built)
    })
}

export const keyFileOf = ({ folder }: BuiltRelease): string => join(folder, 'secret.key')

/** The output of a command that must have succeeded. */
export function outputOf({ code, stdout, stderr }: Ended): string {
  expect(code, stdout + stderr).toBe(0)
  return stdout
}

/** A list of about 1 MB, which keepers store in pieces. `word` is its item 30,000. */
export const listWith = (word: string): string[] =>
  Array.from({ length: 60_000 }, (_, at) => (at === 30_000 ? word : `user-${at}`))

const service = `import { Keeper } from '@keeper/sdk'
const keeper = await Keeper.join()
keeper.run({ start: () => console.log('serving') })`

/** Keepers that are used through the command line, SDK and agent of a release. All end with the test. */
export class Site {
  readonly release: BuiltRelease
  readonly deployment: Deployment
  readonly #joined: Keeper[] = []

  private constructor(release: BuiltRelease, deployment: Deployment) {
    this.release = release
    this.deployment = deployment
  }

  static async begin(
    release: BuiltRelease,
    members: number,
    keepers: 'released' | 'new',
    flags: readonly string[] = [],
  ): Promise<Site> {
    const deployment = await Deployment.begin(members, {
      clients: release.folder,
      extra: ['--secret-key-file', keyFileOf(release), ...(release.isConfigOnly ? [] : listenFlags), ...flags],
      ...(keepers === 'released' && { keepers: release.program }),
    })
    const site = new Site(release, deployment)
    onTestFinished(() => site.leave().finally(() => deployment.end()))
    return site
  }

  path(name: string): string {
    return join(this.deployment.folder, name)
  }

  /** Runs a command that must succeed. `words` is split at spaces, `more` is not. */
  async run(words: string, ...more: string[]): Promise<string> {
    return outputOf(await this.deployment.keeper(...words.split(' '), ...more))
  }

  /** Writes files into the config directory and applies it. */
  async publish(files: Readonly<Record<string, string>>, ...flags: string[]): Promise<string> {
    return this.run('apply', await writeTree(this.path('config'), files), ...flags)
  }

  async putSecret(name: string, value: string): Promise<void> {
    await writeTree(this.deployment.folder, { secret: value })
    await this.run(`secret put ${name} --from-file`, this.path('secret'))
  }

  /** Joins the cluster `shop`. The role of `till-1` is `till`. */
  async join(instance: string, options: JoinOptions = {}): Promise<Keeper> {
    const { endpoints } = this.deployment.cluster
    const names = { cluster: 'shop', role: instance.replace(/-\d+$/, ''), instance }
    const keeper = await this.release.sdk.join({
      ...names,
      endpoints,
      stateDir: false,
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
  async startAgent(env: Record<string, string> = {}): Promise<void> {
    await this.deployment.startAgent('h1', [], env)
    await this.deploy(1, '100ms')
    await this.deployment.until('shop/web')
  }

  /** Ends all processes of `join`. */
  async leave(): Promise<void> {
    await Promise.all(this.#joined.splice(0).map((keeper) => keeper.leave()))
  }
}
