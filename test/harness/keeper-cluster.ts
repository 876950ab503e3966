import { join } from 'node:path'
import type { TlsFiles } from '@keeper/proto'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { KeeperProcess, until } from './keeper-process.js'
import type { Links } from './links.js'
import type { Namespaces } from './namespaces.js'

interface MemberPlace {
  readonly name: string
  /** Its number among the hosts, from 1. */
  readonly host: number
  readonly dataDir: string
  /** Where the others reach it, and where it listens. */
  readonly peer: string
  readonly listenPeer: string
  readonly client: string
}

/** An epoch for the members of one restore, as the manual makes it. */
export const epochOfNow = (): number => Math.floor(Date.now() / 1_000) * 10_000

/** Where the keepers live. */
export interface Surroundings {
  /** Each on a host of its own, instead of all on loopback. */
  readonly hosts?: Namespaces
  /** What they say to each other passes here; on loopback only. */
  readonly links?: Links
  readonly nodeFlags?: readonly string[]
  /** A directory that each of them watches. */
  readonly configDirOf?: (name: string) => string
  /** Options of one of them alone. */
  readonly extraOf?: (name: string) => readonly string[]
  /** Of other keepers than those of this tree. */
  readonly program?: string | undefined
  /** Files with which clients come, where the keepers speak TLS. */
  readonly tls?: TlsFiles
}

/** Real keepers that form one cluster, each in a process of its own; each comes back at its old addresses. */
export class KeeperCluster {
  readonly #places: readonly MemberPlace[]
  readonly #extra: readonly string[]
  readonly #surroundings: Surroundings
  readonly #running = new Map<string, KeeperProcess>()

  private constructor(places: readonly MemberPlace[], extra: readonly string[], surroundings: Surroundings) {
    this.#places = places
    this.#extra = extra
    this.#surroundings = surroundings
  }

  /** Starts `members` keepers below `folder`; resolves when each is ready. */
  static async begin(
    folder: string,
    members = 3,
    extra: readonly string[] = [],
    surroundings: Surroundings = {},
  ): Promise<KeeperCluster> {
    const places: MemberPlace[] = []
    const { hosts, links } = surroundings
    for (let host = 1; host <= members; host++) {
      const [peer, client] = hosts
        ? [`${hosts.address(host)}:7401`, `${hosts.address(host)}:7400`]
        : [await freeAddress(), await freeAddress()]
      const name = `n${host}`
      const reached = links ? await links.before(name, peer) : peer
      places.push({ name, host, dataDir: join(folder, name), peer: reached, listenPeer: peer, client })
    }
    const cluster = new KeeperCluster(places, hosts ? ['--insecure', ...extra] : extra, surroundings)
    await Promise.all(cluster.names.map((name) => cluster.start(name)))
    return cluster
  }

  get names(): readonly string[] {
    return this.#places.map(({ name }) => name)
  }

  /** Client addresses, running or not. */
  get endpoints(): readonly string[] {
    return this.#places.map(({ client }) => client)
  }

  /** Client addresses of those that run. */
  get running(): readonly string[] {
    return [...this.#running.values()].map((process) => process.endpoint)
  }

  process(name: string): KeeperProcess {
    const process = this.#running.get(name)
    if (!process) throw new Error(`${name} does not run`)
    return process
  }

  nameAt(endpoint: string): string {
    return this.#places.find(({ client }) => client === endpoint)?.name ?? ''
  }

  hostOf(name: string): number {
    return this.#place(name).host
  }

  peerOf(name: string): string {
    return this.#place(name).peer
  }

  /** As --initial-cluster takes them. */
  get founders(): string {
    return this.#places.map(({ name, peer }) => `${name}=${peer}`).join(',')
  }

  dataDirOf(name: string): string {
    return this.#place(name).dataDir
  }

  /** The name of the one that leads, as another one says too. */
  async leader(): Promise<string> {
    return await until('a leader', async () => {
      const said = await Promise.all([...this.#running].map(([, process]) => leaderBy(process, this.#surroundings.tls)))
      const found = said.find((name) => name && said.filter((one) => one === name).length * 2 > this.#places.length)
      return this.#running.has(found ?? '') && found
    })
  }

  async follower(): Promise<string> {
    const leader = await this.leader()
    return [...this.#running.keys()].find((name) => name !== leader) as string
  }

  /** `wrap`: what its command line is put behind. */
  async start(
    name: string,
    options: { readonly wrap?: readonly string[]; readonly program?: string | undefined } = {},
  ): Promise<void> {
    const place = this.#place(name)
    const { dataDir, listenPeer, client: listenClient } = place
    const { hosts, nodeFlags = [], configDirOf, extraOf } = this.#surroundings
    const configDir = configDirOf?.(name)
    const { wrap = [], program } = { program: this.#surroundings.program, ...options }
    const extra = ['--name', name, '--initial-cluster', this.founders, ...this.#extra, ...(extraOf?.(name) ?? [])]
    this.#running.set(
      name,
      await KeeperProcess.start({
        ...(configDir !== undefined && { configDir }),
        dataDir,
        listenPeer,
        listenClient,
        extra,
        nodeFlags,
        program,
        wrap: [...(hosts?.on(place.host) ?? []), ...wrap],
      }),
    )
  }

  async kill(name: string, signal: NodeJS.Signals): Promise<number | null> {
    const process = this.process(name)
    this.#running.delete(name)
    return process.kill(signal)
  }

  async end(): Promise<void> {
    await Promise.all([...this.#running.keys()].map((name) => this.kill(name, 'SIGKILL')))
  }

  #place(name: string): MemberPlace {
    const place = this.#places.find((one) => one.name === name)
    if (!place) throw new Error(`no place ${name}`)
    return place
  }
}

/** The leader's name as one keeper has it; undefined when it does not say. */
async function leaderBy(process: KeeperProcess, tls?: TlsFiles): Promise<string | undefined> {
  const client = new KeeperClient([process.endpoint], { deadlineMs: 1_000, tls, takesAnyRelease: true })
  try {
    const status = await client.call('cluster', 'Status', {})
    return status.leader || undefined
  } catch {
    return undefined
  } finally {
    client.close()
  }
}
