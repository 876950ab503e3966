import { type ChildProcess, execFile, type SpawnOptions, spawn } from 'node:child_process'
import { once } from 'node:events'
import * as fs from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { build } from 'esbuild'

const example = join(import.meta.dirname, '../..')
const bin = join(example, '../../keeper/bin/keeper.js')

/** The servers of each zone. Only bj has a majority of the keepers. */
const zones = { bj: ['n1', 'n2', 'host-bj'], sh: ['n3', 'host-sh'] }

/** Silence after which the keepers count a process as lost. */
const TTL_MS = 6_000

/** With Go, each zone has a room of each kind. A new version swaps the kinds, so both get to be the first step of a rollout. */
const goRooms = [
  ['room-0', 'room-3'],
  ['room-1', 'room-2'],
]

/** Runs the Go program if the artefact has one with the name of this room. */
const EITHER_ROOM = `[sh, -c, 'test -e "$KEEPER_INSTANCE" && exec "./$KEEPER_INSTANCE"; exec node room.mjs']`

interface Member {
  readonly name: string
  readonly peer: string
  readonly client: string
  readonly http: string
}

/** The kernel gives no port this low to a connection or a listener on port 0, so none is lost while a keeper is down. */
const KEEPER_PORT_FIRST = 21_900

async function newMembers(): Promise<Member[]> {
  const ports: number[] = []
  for (let port = KEEPER_PORT_FIRST; ports.length < 9; port++) {
    const probe = createServer().listen(port, '127.0.0.1')
    if (await once(probe, 'listening').catch(() => false)) ports.push(port)
    await once(probe.close(), 'close')
  }
  const next = (): string => `127.0.0.1:${ports.pop()}`
  return ['n1', 'n2', 'n3'].map((name) => ({ name, peer: next(), client: next(), http: next() }))
}

/** Three keepers and two agents on loopback, with their files in one temporary folder. The agents start all the rest. */
export class Cluster {
  readonly folder: string = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'push-cluster-')))
  members: readonly Member[] = []
  readonly #servers = new Map<string, ChildProcess>()
  readonly #commands = new Set<ChildProcess>()

  readonly #withGo: boolean
  #releases = 0

  constructor(withGo: boolean) {
    this.#withGo = withGo
  }

  get endpoints(): string[] {
    return this.members.map(({ client }) => client)
  }

  async start(): Promise<void> {
    fs.cpSync(join(example, 'config'), this.path('config'), { recursive: true })
    const role = this.path('config/_keeper/roles/push/room.yaml')
    if (this.#withGo)
      fs.writeFileSync(
        role,
        fs.readFileSync(role, 'utf8').replace('[node, room.mjs]', () => EITHER_ROOM),
      )
    fs.mkdirSync(this.path('redis'))
    await this.release('push-1.0')
    this.members = await newMembers()
    for (const member of this.members) this.startKeeper(member)
    for (const zone of Object.keys(zones))
      this.#serve(`host-${zone}`, `agent --label zone=${zone} --allow-user ${userInfo().username} --allow-dir releases`)
  }

  startKeeper({ name, peer, client, http }: Member): void {
    const all = this.members.map((member) => `${member.name}=${member.peer}`).join(',')
    this.#serve(
      name,
      `serve --initial-cluster ${all} --listen-peer ${peer} --listen-client ${client} --listen-http ${http}`,
    )
  }

  /** Builds an artefact from the current source: one file for each service, with its dependencies. */
  async release(version: string): Promise<void> {
    const outdir = this.path(`releases/${version}`)
    await build({
      entryPoints: [join(example, 'src/services/*.ts')],
      outdir,
      outExtension: { '.js': '.mjs' },
      bundle: true,
      platform: 'node',
      format: 'esm',
      sourcemap: true,
      // An agent runs a copy of the folder, and profiles shall still name the source files.
      sourceRoot: outdir,
      sourcesContent: false,
      // ioredis is CommonJS, and requires Node's modules.
      banner: { js: "const require = process.getBuiltinModule('module').createRequire(import.meta.url)" },
    })
    if (!this.#withGo) return
    for (const room of goRooms[this.#releases++ % goRooms.length] ?? [])
      await promisify(execFile)('go', ['build', '-o', join(outdir, room), './room'], { cwd: join(example, 'go') })
  }

  path(file: string): string {
    return join(this.folder, file)
  }

  /** Runs a command for the reader to see, and gives its output. Rejects when it ends with another exit code. */
  async show(command: string, expected = 0): Promise<string> {
    console.log(`$ keeper ${command}`)
    const { code, output } = await this.#run(command, (text) => process.stdout.write(text))
    if (code !== expected) throw new Error(`keeper ${command} ended with ${code}, not ${expected}`)
    return output
  }

  /** What a command prints with `--output json`; nothing when it fails. */
  async rows<Row>(command: string): Promise<Row[]> {
    const { code, output } = await this.#run(`${command} --output json`, () => {})
    return output.split('\n').flatMap((line) => (code === 0 && line.startsWith('{') ? [JSON.parse(line)] : []))
  }

  /** Signals a keeper, or an agent and its processes. */
  signal(server: string, signal: NodeJS.Signals): void {
    this.#servers.get(server)?.kill(signal)
    // Processes outlive their agent. Their standard output is a log file in its folder.
    for (const pid of fs.readdirSync('/proc').map(Number).filter(Boolean)) {
      try {
        if (fs.readlinkSync(`/proc/${pid}/fd/1`).startsWith(this.path(`${server}/`))) process.kill(pid, signal)
      } catch {
        // It has ended, or belongs to another user.
      }
    }
  }

  signalZone(zone: keyof typeof zones, signal: NodeJS.Signals): void {
    for (const server of zones[zone]) this.signal(server, signal)
  }

  /** Synchronous, so that it can run while this process exits. */
  stop(keepsFiles: boolean): void {
    for (const child of [...this.#commands, ...this.#servers.values()]) child.kill('SIGKILL')
    for (const server of this.#servers.keys()) this.signal(server, 'SIGKILL')
    if (!keepsFiles) fs.rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 })
  }

  async #run(command: string, print: (text: string) => void): Promise<{ code: number; output: string }> {
    const child = this.#keeper(command, { stdio: ['ignore', 'pipe', 'pipe'] })
    this.#commands.add(child)
    let output = ''
    for (const stream of [child.stdout, child.stderr])
      stream?.setEncoding('utf8').on('data', (text: string) => {
        output += text
        print(text)
      })
    const [code] = await once(child, 'close')
    this.#commands.delete(child)
    return { code, output }
  }

  #serve(name: string, command: string): void {
    const log = fs.openSync(this.path(`${name}.log`), 'a')
    this.#servers.set(
      name,
      this.#keeper(`${command} --name ${name} --data-dir ${name}`, { stdio: ['ignore', log, log] }),
    )
    fs.closeSync(log)
  }

  /** Detached, so that Ctrl-C reaches only the example. */
  #keeper(command: string, options: SpawnOptions): ChildProcess {
    const env = { PATH: process.env.PATH, KEEPER_ENDPOINTS: this.endpoints.join(','), KEEPER_TTL_MS: `${TTL_MS}` }
    return spawn(process.execPath, [bin, ...command.split(' ')], { cwd: this.folder, env, detached: true, ...options })
  }
}
