import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, openSync, rmSync, symlinkSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'

const root = join(import.meta.dirname, '../../..')
const bin = join(root, 'keeper/bin/keeper.js')
const zones = { h1: 'bj', h2: 'sh' }

/** Below the ports that the kernel gives to connections and to listeners on port 0. */
const PORT_FIRST = 18_900

async function freeAddresses(count: number): Promise<string[]> {
  const addresses: string[] = []
  for (let port = PORT_FIRST; addresses.length < count; port++) {
    const probe = createServer().listen(port, '127.0.0.1')
    if (await once(probe, 'listening').catch(() => false)) addresses.push(`127.0.0.1:${port}`)
    await once(probe.close(), 'close')
  }
  return addresses
}

/** Three keepers and two agents on loopback, with all their files in one temporary folder. */
export class Machine {
  readonly folder: string = mkdtempSync(join(tmpdir(), 'keeper-deployment-'))
  endpoints: readonly string[] = []
  readonly #servers: { readonly child: ChildProcess; readonly closed: Promise<unknown> }[] = []

  async start(): Promise<void> {
    // A real artefact brings its own node_modules.
    symlinkSync(join(root, 'node_modules'), join(this.folder, 'node_modules'))
    mkdirSync(join(this.folder, 'releases'))
    const addresses = await freeAddresses(6)
    this.endpoints = addresses.splice(3)
    const cluster = addresses.map((peer, at) => `n${at + 1}=${peer}`).join(',')
    for (const [at, peer] of addresses.entries())
      this.#serve(
        `n${at + 1}`,
        `serve --initial-cluster ${cluster} --listen-peer ${peer} --listen-client ${this.endpoints[at]} --listen-http 127.0.0.1:0`,
      )
    for (const [name, zone] of Object.entries(zones))
      this.#serve(name, `agent --label zone=${zone} --allow-user ${userInfo().username} --allow-dir releases`)
  }

  /** Runs a command for the reader to see. Rejects when it ends with another exit code. */
  async show(command: string, expected = 0): Promise<void> {
    console.log(`\n$ keeper ${command}`)
    const [code] = await once(this.#keeper(command, { stdio: 'inherit' }), 'close')
    if (code !== expected) throw new Error(`keeper ${command} ended with ${code}, not ${expected}`)
  }

  /** What a command prints with `--output json`; nothing when it fails. */
  async rows<Row>(command: string): Promise<Row[]> {
    const { stdout } = this.#keeper(`${command} --output json`, { stdio: ['ignore', 'pipe', 'ignore'] })
    return (stdout ? await text(stdout) : '').split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line)]))
  }

  /** Processes outlive their agent, so each is stopped first. */
  async stop(): Promise<void> {
    for (const host of Object.keys(zones)) {
      const processes = await this.rows<{ path: string }>(`agent ps --data-dir ${host}`)
      await Promise.all(processes.map(({ path }) => this.rows(`agent stop ${path} --data-dir ${host}`)))
    }
    for (const { child } of this.#servers) child.kill('SIGKILL')
    await Promise.all(this.#servers.map(({ closed }) => closed))
    rmSync(this.folder, { recursive: true, force: true })
  }

  /** Detached, so that Ctrl-C reaches only the example. */
  #serve(name: string, command: string): void {
    const log = openSync(join(this.folder, `${name}.log`), 'a')
    const child = this.#keeper(`${command} --name ${name} --data-dir ${name}`, {
      stdio: ['ignore', log, log],
      detached: true,
    })
    this.#servers.push({ child, closed: once(child, 'close') })
  }

  #keeper(command: string, options: SpawnOptions): ChildProcess {
    const env = { PATH: process.env.PATH, KEEPER_ENDPOINTS: this.endpoints.join(',') }
    return spawn(process.execPath, [bin, ...command.split(' ')], { cwd: this.folder, env, ...options })
  }
}
