import assert from 'node:assert/strict'
import type { SpawnOptionsWithoutStdio } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { hexOf } from '../../keeper/src/features/zookeeper/wire.js'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { asking } from '../harness/asking.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { until } from '../harness/keeper-process.js'
import { askWord, exists, get, sync, ZkClient } from '../zookeeper/client.js'
import { type Argv, hangsAfterMs, Program } from './program.js'

/** Installs a program, and gives its check. The check throws on a fault, and otherwise gives the versions that ran. */
export type Scenario = () => Promise<(site: Site) => Promise<string>>

/** Three keepers with ZooKeeper ports, and the programs that use them. */
export class Site {
  readonly folder: string
  readonly #isQuick: boolean
  readonly #ports = new Map<string, string>()
  readonly #programs: Program[] = []
  readonly #cleanUps: (() => Promise<unknown>)[] = []
  readonly #ended = new AbortController()
  #cluster!: KeeperCluster

  constructor(folder: string, isQuick: boolean) {
    this.folder = folder
    this.#isQuick = isQuick
  }

  get addresses(): string[] {
    return [...this.#ports.values()]
  }

  async startKeepers(...flags: string[]): Promise<void> {
    for (const name of ['n1', 'n2', 'n3']) this.#ports.set(name, await freeAddress())
    const extraOf = (name: string): string[] => ['--listen-zookeeper', this.#ports.get(name) as string]
    this.#cluster = await KeeperCluster.begin(this.folder, 3, flags, { extraOf })
    this.atEnd(() => this.#cluster.end())
    for (const address of this.addresses) await this.withClient(async () => {}, address)
  }

  start(name: string, argv: Argv, options: SpawnOptionsWithoutStdio = {}): Program {
    this.#ended.signal.throwIfAborted()
    const program = new Program(name, argv, { cwd: this.folder, ...options })
    this.#programs.push(program)
    return program
  }

  /** Gives `use` an anonymous session that has seen all acknowledged writes. */
  async withClient<T>(use: (client: ZkClient) => Promise<T>, address = this.addresses[0] as string): Promise<T> {
    const client = await this.#until(`a session at ${address}`, () => ZkClient.connect(address).catch(() => undefined))
    try {
      await client.must(sync)
      return await use(client)
    } finally {
      client.socket.destroy()
    }
  }

  /** The data and stat of nodes. They differ once a node is written or made again. */
  nodes(...paths: string[]): Promise<unknown[]> {
    return this.withClient(async (client) => {
      const bodies = await Promise.all(paths.map((path) => client.must(get(path))))
      return bodies.map((body, at) => ({ path: paths[at], data: body.text(), stat: body.stat() }))
    })
  }

  /** Makes the keeper of the only connected client the leader, so that the kill also breaks that client's connection. */
  leadAtClient(): Promise<void> {
    return this.#leadAt(async (name) => (await this.#connectionsAt(name)) > 0)
  }

  /** The same for a program with several sessions. It chooses the session that owns the ephemeral node `path`. */
  async leadAtOwner(path: string, sessionTimeoutMs: number): Promise<void> {
    const { owner } = await this.withClient(async (client) => (await client.must(exists(path))).stat())
    await this.#leadAt(async (name) => {
      const connections = await askWord(this.#ports.get(name) as string, 'cons')
      const [, granted] = new RegExp(`sid=${hexOf(owner)},.*,to=(\\d+)`).exec(connections) ?? []
      if (granted) assert.equal(Number(granted), sessionTimeoutMs, `the owner of ${path} has another session timeout`)
      return granted !== undefined
    })
  }

  /**
   * Repeats each of `steps` in a loop of its own, and kills the leader meanwhile. Each step must finish five times
   * before the kill, and five times after it. A quick run leaves the killed keeper down.
   */
  async killLeaderDuring(steps: readonly (() => Promise<void>)[], sessionTimeoutMs: number): Promise<void> {
    const loops = steps.map((step) => ({ step, count: 0 }))
    let isWorking = true
    const work = Promise.all(
      loops.map(async (loop) => {
        for (; isWorking; loop.count++) await loop.step()
      }),
    )
    const progress = (when: string): Promise<unknown> => {
      for (const loop of loops) loop.count = 0
      return Promise.race([work, this.#until(`progress ${when}`, () => loops.every(({ count }) => count >= 5))])
    }
    try {
      await progress('before the kill')
      const leader = await this.#cluster.leader()
      console.log(`  killing the leader ${leader}; its client connections: ${await this.#connectionsAt(leader)}`)
      await this.#cluster.kill(leader, 'SIGKILL')
      await progress('after the kill')
      if (!this.#isQuick) {
        console.log(`  working on past the session timeout of ${sessionTimeoutMs / 1_000} s`)
        await Promise.race([work, sleep(sessionTimeoutMs + 3_000, undefined, { signal: this.#ended.signal })])
      }
      isWorking = false
      await work
      if (this.#isQuick) this.#ports.delete(leader)
      else await this.#cluster.start(leader)
    } finally {
      isWorking = false
    }
  }

  /** The last lines that each program and each running keeper has logged. */
  logs(): string {
    const keepers = (this.#cluster?.running ?? [])
      .map((endpoint) => this.#cluster.nameAt(endpoint))
      .map((name) => ({ name, log: this.#cluster.process(name).errorOutput }))
    return [...keepers, ...this.#programs]
      .map(({ name, log }) => [`--- ${name}`, ...log.trim().split('\n').slice(-25)].join('\n'))
      .join('\n')
  }

  /** `cleanUp` runs after the programs have ended. */
  atEnd(cleanUp: () => Promise<unknown>): void {
    this.#cleanUps.push(cleanUp)
  }

  /** Kills the programs and fails all waits, so that a running check ends. */
  async interrupt(): Promise<void> {
    this.#ended.abort()
    await Promise.all(this.#programs.map((program) => program.kill()))
  }

  async end(): Promise<void> {
    await this.interrupt()
    await Promise.all(this.#cleanUps.map((cleanUp) => cleanUp()))
  }

  #until<T>(what: string, condition: Parameters<typeof until<T>>[1]): Promise<T> {
    const unlessEnded = (): ReturnType<typeof condition> => {
      this.#ended.signal.throwIfAborted()
      return condition()
    }
    return until(what, unlessEnded, hangsAfterMs, 50)
  }

  async #leadAt(hasClient: (name: string) => Promise<boolean>): Promise<void> {
    const cluster = this.#cluster
    await this.#until('the leadership of the keeper that has the client', async () => {
      const answers = await Promise.all(cluster.names.map(hasClient))
      const [to, ...others] = cluster.names.filter((_, at) => answers[at])
      if (!to || others.length > 0) return false
      if (to === (await cluster.leader())) return true
      await asking(cluster.process(to).endpoint, (client) => client.call('members', 'TransferLeadership', { to }))
      return false
    })
  }

  async #connectionsAt(name: string): Promise<number> {
    const metrics = await (await fetch(`http://${this.#cluster.process(name).ready.http}/metrics`)).text()
    const [, count] = /^keeper_zookeeper_connections\S* (\d+)/m.exec(metrics) ?? []
    assert(count, `${name} does not report its connections`)
    return Number(count)
  }
}
