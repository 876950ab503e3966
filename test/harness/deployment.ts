import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync, readlinkSync } from 'node:fs'
import { chmod, mkdir, mkdtemp, realpath, rm, symlink } from 'node:fs/promises'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { PlacementView__Output } from '@keeper/proto'
import { otherPids, signal, statOf } from '../../agent/src/system/proc.js'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { type Ended, keeperCommand } from './command-line.js'
import { KeeperCluster } from './keeper-cluster.js'
import { PATIENCE_MS, until } from './keeper-process.js'
import { writeTree } from './tree.js'

const root = join(import.meta.dirname, '../..')

export interface DeploymentOptions {
  /** The `keeper` program of the keepers. Default: that of this tree. */
  readonly keepers?: string
  /** The built tree that has the command line, the agent and the SDK. Default: this one. */
  readonly clients?: string
  /** Options of `keeper serve`. */
  readonly extra?: readonly string[]
  /** The first `--allow-user` of each agent. Default: the user of the test. */
  readonly user?: string
}

/** Real keepers and agents in a temporary folder. Programs lie in `srv`, and their roles in the cluster `shop`. */
export class Deployment {
  readonly folder: string
  readonly cluster: KeeperCluster
  readonly client: KeeperClient
  readonly agents = new Map<string, ChildProcess>()
  /** What the agents have printed. */
  said = ''
  readonly #program: string
  readonly #user: string

  private constructor(folder: string, cluster: KeeperCluster, program: string, user: string) {
    this.#program = program
    this.#user = user
    this.folder = folder
    this.cluster = cluster
    this.client = new KeeperClient(cluster.endpoints, { deadlineMs: PATIENCE_MS, takesAnyRelease: true })
  }

  static async begin(members: number, options: DeploymentOptions = {}): Promise<Deployment> {
    const { keepers, clients = root, extra, user = userInfo().username } = options
    const folder = await realpath(await mkdtemp(join(tmpdir(), 'keeper-agents-')))
    await chmod(folder, 0o755)
    await mkdir(join(folder, 'srv'))
    await symlink(join(clients, 'node_modules'), join(folder, 'node_modules'))
    const cluster = await KeeperCluster.begin(folder, members, extra, { program: keepers })
    return new Deployment(folder, cluster, join(clients, 'keeper/bin/keeper.js'), user)
  }

  get env(): Record<string, string> {
    return { KEEPER_ENDPOINTS: this.cluster.endpoints.join(',') }
  }

  keeper(...args: string[]): Promise<Ended> {
    return keeperCommand(args, this.env, this.#program)
  }

  /** Resolves when the agent has its orders, or follows the saved ones. */
  async startAgent(
    name: string,
    extra: readonly string[] = [],
    env: Record<string, string> = {},
    program = this.#program,
  ): Promise<void> {
    const allowed = ['--allow-user', this.#user, '--allow-dir', join(this.folder, 'srv')]
    const args = ['agent', '--name', name, '--data-dir', join(this.folder, name), ...allowed, ...extra]
    const agent = spawn(process.execPath, [program, ...args], {
      env: { ...process.env, ...this.env, ...env },
    })
    this.agents.set(name, agent)
    let own = ''
    for (const stream of [agent.stdout, agent.stderr])
      stream.on('data', (chunk) => {
        own += chunk
        this.said += `${name}: ${chunk}`
      })
    await until(`agent ${name}`, () => /is ready|saved ones/.test(own) || agent.exitCode !== null, PATIENCE_MS)
    if (agent.exitCode !== null) throw new Error(own)
  }

  async killAgent(name: string, by: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const agent = this.agents.get(name)
    this.agents.delete(name)
    if (agent?.kill(by)) await once(agent, 'exit')
  }

  /** Writes role files, by the name of the role, and publishes all files. */
  async apply(roles: Readonly<Record<string, object>>, ...flags: string[]): Promise<Ended> {
    const files = Object.entries(roles).map(([role, value]) => [
      `_keeper/roles/shop/${role}.json`,
      JSON.stringify(value),
    ])
    return this.keeper('apply', await writeTree(join(this.folder, 'config'), Object.fromEntries(files)), ...flags)
  }

  async placements(target: string): Promise<PlacementView__Output[]> {
    return (await this.client.call('deploy', 'Placements', { target })).placements
  }

  /** Resolves with the names of a target once all are as wanted. */
  async until(
    target: string,
    isWanted: (one: PlacementView__Output) => boolean = ({ up }) => up,
  ): Promise<PlacementView__Output[]> {
    for (const deadline = performance.now() + PATIENCE_MS; ; await sleep(100)) {
      const all = await this.placements(target).catch(() => [])
      if (all.length > 0 && all.every(isWanted)) return all
      if (performance.now() > deadline)
        throw new Error(`timed out waiting for ${isWanted}: ${JSON.stringify(all)}\n${this.said}`)
    }
  }

  /** The living processes that these agents started, with their descendants. `part` is a name, or `/HOST/`. */
  pids(part = ''): number[] {
    const isOurs = (variable: string): boolean =>
      variable.startsWith(`KEEPER_PROCESS=${this.folder}/`) && variable.includes(part)
    return readdirSync('/proc')
      .map(Number)
      .filter((pid) => {
        try {
          return pid > 0 && readFileSync(`/proc/${pid}/environ`, 'utf8').split('\0').some(isOurs)
        } catch {
          return false
        }
      })
  }

  /** The relays of logs and the guards of slots. */
  scripts(kind: 'log' | 'guard' | '' = '', name = ''): number[] {
    return otherPids().filter((pid) => {
      try {
        const cwd = readlinkSync(`/proc/${pid}/cwd`)
        const isOurs = cwd.startsWith(`${this.folder}/`) && cwd.endsWith(name) && statOf(pid)?.session === pid
        return isOurs && readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes(`\0keeper-${kind}`)
      } catch {
        return false
      }
    })
  }

  /** Kills the agents, and then all that they have started. */
  async killAll(): Promise<void> {
    for (const name of [...this.agents.keys()]) await this.killAgent(name)
    await until('the end of all processes', () => this.pids().map((pid) => signal(pid, 'SIGKILL')).length === 0)
  }

  async end(): Promise<void> {
    await this.killAll()
    for (const pid of this.scripts()) signal(-pid, 'SIGKILL')
    this.client.close()
    await this.cluster.end()
    await rm(this.folder, { recursive: true, force: true, maxRetries: 5 })
  }
}
