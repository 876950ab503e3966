import { mkdtemp, realpath, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { addSealingKey } from '../../keeper/src/cli/input/sealing-keys.js'
import { keeperCommand, keeperProcess } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { type Clone, Origin } from '../harness/git.js'
import { RunningCommand } from '../harness/running-command.js'

export interface Said {
  readonly code: number | null
  readonly text: string
}

/** Sites with a keeper and an agent each, a git repository with their file, and its pipeline. */
export class Fleet {
  readonly folder: string
  readonly origin: Origin
  /** The operator's checkout. */
  readonly work: Clone
  readonly sites = new Map<string, Deployment>()
  /** Further keys of each site's entry. */
  readonly entries: Record<string, object> = {}
  readonly #running: RunningCommand[] = []

  private constructor(folder: string) {
    this.folder = folder
    this.origin = new Origin(folder)
    this.work = this.origin.clone('work')
  }

  static async begin(...names: string[]): Promise<Fleet> {
    const fleet = new Fleet(await realpath(await mkdtemp(join(tmpdir(), 'keeper-fleet-'))))
    await addSealingKey(join(fleet.folder, 'secret.key'))
    for (const name of names) await fleet.install(name)
    await fleet.writeSites()
    return fleet
  }

  async install(name: string): Promise<void> {
    const extra = ['--label', `site=${name}`, '--secret-key-file', join(this.folder, 'secret.key')]
    const site = await Deployment.begin(1, { extra })
    this.sites.set(name, site)
    await site.startAgent('h1', ['--label', `site=${name}`])
  }

  site(name: string): Deployment {
    return this.sites.get(name) as Deployment
  }

  /** Each site is a wave. */
  async writeSites(): Promise<void> {
    const own = [...this.sites].map(([name, { cluster }]) => [
      name,
      { endpoints: cluster.endpoints, ...this.entries[name] },
    ])
    const file = { source: 'config', sites: Object.fromEntries(own), waves: [...this.sites.keys()], watch: '0s' }
    await writeFile(join(this.work.folder, 'keeper-sites.yaml'), stringify(file))
  }

  #env({ folder }: Clone): Record<string, string> {
    return { KEEPER_SITES: join(folder, 'keeper-sites.yaml'), KEEPER_STATE_DIR: this.folder }
  }

  /** Runs a command in the operator's checkout. `editor` is a script for sed. */
  async run(args: readonly string[], editor = ''): Promise<Said> {
    const env = { ...this.#env(this.work), VISUAL: `sed -i -e "${editor}"` }
    const { code, stdout, stderr } = await keeperProcess(args, env, undefined, this.work.folder)
    return { code, text: stdout + stderr }
  }

  /** Commits the operator's checkout, and starts the pipeline in a new shallow clone. */
  push(): RunningCommand {
    this.work.commit().push()
    const runner = this.origin.clone(`runner-${this.#running.length}`, '--depth=1')
    const running = new RunningCommand(['apply', runner.config, '--site', 'all'], this.#env(runner))
    this.#running.push(running)
    return running
  }

  async pushed(): Promise<Said> {
    const running = this.push()
    return { code: await running.ended(), text: running.stdout + running.stderr }
  }

  async secret(verb: 'put' | 'rotate', name: string, value: string, site: string): Promise<Said> {
    const file = join(this.folder, 'value')
    await writeFile(file, value)
    return this.run(['secret', verb, name, '--from-file', file, '--site', site])
  }

  /** A live value at each site. */
  live(name: string): Promise<string[]> {
    return Promise.all(
      [...this.sites.values()].map(async ({ env }) => (await keeperCommand(['get', name], env)).stdout.trim()),
    )
  }

  /** How many processes of a role run at each site. */
  running(role: string): number[] {
    return [...this.sites.values()].map((site) => site.pids(role).length)
  }

  async end(): Promise<void> {
    await Promise.all(this.#running.map((command) => command.kill()))
    await Promise.all([...this.sites.values()].map((site) => site.end()))
    await rm(this.folder, { recursive: true, force: true })
  }
}
