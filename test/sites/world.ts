import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Keeper, silentLogger } from '@keeper/sdk'
import { stringify } from 'yaml'
import { addSealingKey } from '../../keeper/src/cli/input/sealing-keys.js'
import { joinCalmly } from '../harness/calm-process.js'
import { TestAuthority } from '../harness/certificates.js'
import { type Ended, keeperCommand } from '../harness/command-line.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { until } from '../harness/keeper-process.js'
import { Links, type Shape } from '../harness/links.js'
import { RunningCommand } from '../harness/running-command.js'
import { writeTree } from '../harness/tree.js'

export interface SiteOptions {
  readonly members?: number
  /** The command of another release. */
  readonly program?: string
}

type Room = Record<string, unknown>

const access = `
- { who: 'token:ops*', may: [all] }
- { who: 'token:ci', may: [read, publish] }
- { who: 'token:pipeline', may: [read, publish, deploy, undo] }
- { who: 'token:review', may: [read] }
- { who: 'token:room', may: [join], as: push/room }
- { who: 'token:room', may: [join], as: push/gate }
`

/** One keeper cluster with TLS and an access file. The command line reaches it through proxies. */
export class TestSite {
  readonly name: string
  readonly cluster: KeeperCluster
  /** Those of the proxies. */
  readonly endpoints: readonly string[]
  readonly tokens: Record<string, string> = {}
  /** The variables that lead a command straight to this site. */
  readonly env: Record<string, string>
  /** The values of push/room that its processes have. */
  readonly rooms: { readonly value: Room }[] = []
  readonly processes: Keeper[] = []
  /** The command line of `command`, if it is that of another release. */
  program: string | undefined

  constructor(name: string, cluster: KeeperCluster, endpoints: readonly string[], ca: string) {
    this.name = name
    this.cluster = cluster
    this.endpoints = endpoints
    this.env = { KEEPER_ENDPOINTS: cluster.endpoints.join(), KEEPER_CACERT: ca }
  }

  /** Rejects unless the command succeeds. */
  async command(...args: string[]): Promise<string> {
    const env = { ...this.env, KEEPER_TOKEN: this.tokens.ops ?? '' }
    const { code, stdout, stderr } = await keeperCommand(args, env, this.program)
    if (code !== 0) throw new Error(`keeper ${args.join(' ')} at ${this.name}: ${stdout}${stderr}`)
    return stdout.trim()
  }

  async leader(): Promise<string> {
    return JSON.parse(await this.command('status', '--output', 'json')).leader
  }

  async live(): Promise<number> {
    return Number(await this.command('get', 'push/room#/max'))
  }

  /** The change sets of the source `config`, of secrets, and the undos. Newest first. */
  async changeSets(): Promise<{ id: string; action: string; revision: number; undone: boolean }[]> {
    const lines = (await this.command('history', '--changesets', '--limit', '1000', '--output', 'json')).split('\n')
    return lines.map((line) => JSON.parse(line)).filter(({ source }) => !source.startsWith('access'))
  }

  async joinAs(role: 'room' | 'gate', instance: string): Promise<Keeper> {
    const joined = await joinCalmly({
      cluster: 'push',
      role,
      instance,
      endpoints: [...this.cluster.endpoints],
      tls: { ca: this.env.KEEPER_CACERT as string },
      token: this.tokens.room as string,
      logger: silentLogger,
    })
    this.processes.push(joined)
    return joined
  }

  /** Joins a process of push/room. By default it refuses a value whose `refusedAt` names this site. */
  async join(instance: string, refuses = (value: Room): boolean => value.refusedAt === this.name): Promise<Keeper> {
    const joined = await this.joinAs('room', instance)
    const validate = (value: Room): void => {
      if (refuses(value)) throw new Error('not enough memory')
    }
    this.rooms.push((await joined.config('push/room', { validate })) as TestSite['rooms'][number])
    return joined
  }
}

/** Several sites with one CA, so that TLS does not tell them apart, and a repository with their file. */
export class World {
  readonly folder: string
  readonly dir: string
  readonly file: string
  readonly sites: TestSite[] = []
  readonly links = new Links()
  readonly ca: TestAuthority
  readonly #running: RunningCommand[] = []

  private constructor(folder: string) {
    this.folder = folder
    this.dir = join(folder, 'config')
    this.file = join(folder, 'keeper-sites.yaml')
    this.ca = new TestAuthority(folder, 'ca')
  }

  static async begin(sites: Readonly<Record<string, SiteOptions>>, rest: object = {}): Promise<World> {
    const world = new World(await mkdtemp(join(tmpdir(), 'keeper-sites-')))
    await addSealingKey(join(world.folder, 'secret.key'))
    await writeTree(join(world.folder, 'access'), { '_keeper/access.yaml': access })
    const { cert, key } = world.ca.sign('keeper', '127.0.0.1', 365)
    const options = ['--cert-file', cert, '--key-file', key, '--secret-key-file', join(world.folder, 'secret.key')]
    const opened = Object.entries(sites).map(([name, one]) => world.#open(name, one, options))
    world.sites.push(...(await Promise.all(opened)))
    await world.writeSites({}, rest)
    return world
  }

  async #open(name: string, { members = 1, program }: SiteOptions, options: readonly string[]): Promise<TestSite> {
    const extra = [...options, '--label', `site=${name}`]
    const { ca } = this.ca
    const cluster = await KeeperCluster.begin(join(this.folder, name), members, extra, { program, tls: { ca } })
    const endpoints = await Promise.all(cluster.endpoints.map((endpoint) => this.links.before(name, endpoint)))
    const site = new TestSite(name, cluster, endpoints, ca)
    site.program = program
    for (const who of ['ci', 'room', 'ops']) site.tokens[who] = await site.command('token', 'create', who)
    for (const who of ['ci', 'ops']) await writeFile(join(this.folder, `${name}.${who}`), site.tokens[who] as string)
    await site.command('apply', join(this.folder, 'access'), '--source', 'access')
    return site
  }

  site(name: string): TestSite {
    return this.sites.find((site) => site.name === name) as TestSite
  }

  /** Writes the file. `changed` replaces keys of some sites. */
  async writeSites(changed: Readonly<Record<string, object>>, rest: object = {}): Promise<void> {
    const own = this.sites.map(({ name, endpoints }) => [
      name,
      { endpoints, cacert: 'ca.pem', tokenFile: `${name}.ops`, ...changed[name] },
    ])
    await writeFile(this.file, stringify({ sites: Object.fromEntries(own), watch: '0s', ...rest }))
  }

  /** How the command line and a site hear each other. */
  shape(name: string, shape: Shape): void {
    this.links.shapeAround(name, [''], shape)
  }

  async write(room: object, more: Readonly<Record<string, string>> = {}): Promise<void> {
    await writeTree(this.dir, { 'push/room.yaml': stringify({ refusedAt: '', ...room }), ...more })
  }

  run(...args: string[]): Promise<Ended> {
    return keeperCommand(args, {
      KEEPER_SITES: this.file,
      ...(args.includes('exec') && { KEEPER_STATE_DIR: this.folder }),
    })
  }

  /** Runs a command in a process of its own. */
  start(...args: string[]): RunningCommand {
    const command = new RunningCommand(args, { KEEPER_SITES: this.file, KEEPER_STATE_DIR: this.folder })
    this.#running.push(command)
    return command
  }

  get applyAll(): string[] {
    return ['apply', this.dir, '--source', 'config', '--site', 'all']
  }

  /** Publishes these values everywhere. Rejects unless that succeeds. */
  async publish(room: object, ...args: string[]): Promise<string> {
    await this.write(room)
    const { code, stdout, stderr } = await this.run(...this.applyAll, '--watch', '0s', ...args)
    if (code !== 0) throw new Error(`apply ended with ${code}: ${stdout}${stderr}`)
    return stdout
  }

  /** Gives each site processes. */
  async populate(each: number): Promise<void> {
    const joins = this.sites.flatMap((site) => Array.from({ length: each }, (_, at) => site.join(`room-${at}`)))
    await Promise.all(joins)
  }

  /** The live `max` of each site. */
  live(): Promise<number[]> {
    return Promise.all(this.sites.map((site) => site.live()))
  }

  /** Waits until every site and every process has this `max`. */
  async allHave(max: number): Promise<void> {
    const inProcesses = () => this.sites.flatMap(({ rooms }) => rooms.map(({ value }) => value.max))
    await until(`max ${max} everywhere`, async () =>
      [...(await this.live()), ...inProcesses()].every((one) => one === max),
    )
  }

  async end(): Promise<void> {
    await Promise.all(this.#running.map((command) => command.kill()))
    this.links.end()
    await Promise.all(this.sites.flatMap(({ processes }) => processes.map((one) => one.leave())))
    await Promise.all(this.sites.map(({ cluster }) => cluster.end()))
    await rm(this.folder, { recursive: true, force: true })
  }
}

/** The values of `--output json`. */
export const jsonLines = ({ stdout }: Pick<Ended, 'stdout'>): Record<string, unknown>[] =>
  stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
