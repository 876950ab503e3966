import { readFileSync } from 'node:fs'
import { get as getPlain, type IncomingMessage } from 'node:http'
import { get as getSecure } from 'node:https'
import { text } from 'node:stream/consumers'
import { TestAuthority } from '../../harness/certificates.js'
import { cpuSeconds, peakBytes, residentBytes, until } from '../../harness/keeper-process.js'
import type { ClientKind } from '../clients/client.js'
import type { Build } from './release.js'
import { ServerProcess } from './scratch.js'

/** What a member says of itself. */
export interface Standing {
  readonly leader: boolean
  /** Rises with each election. */
  readonly term: number
}

/** Certificate and key of a server, and the authority that signed them: files. */
export interface ServerTls {
  readonly cert: string
  readonly key: string
  readonly ca: string
}

/** Makes the files in `folder`, for 127.0.0.1. */
export function serverTls(folder: string): ServerTls {
  const authority = new TestAuthority(folder, 'bench')
  return { ...authority.sign('server'), ca: authority.ca }
}

export type SubjectName = ClientKind | 'release' | 'floor'

/** How a cluster of one kind is started and asked; everything else is the same for all. */
export interface Blueprint {
  readonly name: SubjectName
  /** The protocol that it speaks. */
  readonly kind: ClientKind
  /** Of a release: it has the SDK that belongs to these keepers. */
  readonly build?: Build | undefined
  /** With its version, for people. */
  readonly title: string
  readonly size: number
  readonly endpoints: readonly string[]
  /** With TLS on the endpoints: the file with the servers' authority. */
  readonly ca?: string | undefined
  launch(at: number): { readonly argv: readonly string[]; readonly env?: Readonly<Record<string, string>> }
  /** Undefined while the member does not serve. */
  probe(at: number): Promise<Standing | undefined>
  /** Forgets old versions, where the subject has any. */
  compact?(): Promise<void>
}

const startTimeoutMs = 60_000

/** Members as real processes, with fsync, on ports of their own. */
export class Cluster {
  readonly blueprint: Blueprint
  readonly #members: ServerProcess[]

  private constructor(blueprint: Blueprint, members: ServerProcess[]) {
    this.blueprint = blueprint
    this.#members = members
  }

  /** Resolves when all members serve and one leads. */
  static async start(blueprint: Blueprint): Promise<Cluster> {
    const members = Array.from({ length: blueprint.size }, (_, at) => run(blueprint, at))
    const cluster = new Cluster(blueprint, members)
    try {
      await cluster.settled()
      return cluster
    } catch (error) {
      await cluster.stop('SIGKILL')
      throw error
    }
  }

  get pids(): number[] {
    return this.#members.filter((member) => !member.ended).map((member) => member.pid)
  }

  /** The number of the leader, once every member serves. */
  async settled(): Promise<number> {
    return until(
      `${this.blueprint.title}: all members to serve and one to lead`,
      async () => {
        const dead = this.#members.find((member) => member.ended)
        if (dead) throw new Error(`a member of ${this.blueprint.title} ended: ${dead.said}`)
        const standings = await this.standings()
        const leaders = standings.flatMap((one, at) => (one?.leader ? [at] : []))
        return standings.every(Boolean) && leaders.length === 1 ? { leader: leaders[0] as number } : undefined
      },
      startTimeoutMs,
    ).then(({ leader }) => leader)
  }

  standings(): Promise<(Standing | undefined)[]> {
    return Promise.all(this.#members.map((_, at) => this.blueprint.probe(at)))
  }

  /** The highest term that any member knows. */
  async term(): Promise<number> {
    return Math.max(...(await this.standings()).map((one) => one?.term ?? 0))
  }

  signal(at: number, signal: NodeJS.Signals): void {
    this.#members[at]?.signal(signal)
  }

  /** Resolves when the member is gone. */
  async end(at: number, signal: NodeJS.Signals): Promise<void> {
    await this.#members[at]?.end(signal)
  }

  /** Starts a member that ended on the folder that it had. */
  restart(at: number): void {
    if (this.#members[at]?.ended) this.#members[at] = run(this.blueprint, at)
  }

  async cpuSeconds(): Promise<number> {
    return sum(await Promise.all(this.pids.map(cpuSeconds)))
  }

  async residentBytes(): Promise<number> {
    return sum(await Promise.all(this.pids.map(residentBytes)))
  }

  /** The sum of each member's peak. */
  async peakBytes(): Promise<number> {
    return sum(await Promise.all(this.pids.map(peakBytes)))
  }

  /** With SIGTERM they may say goodbye, and write their profiles. */
  async stop(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    await Promise.all(
      this.#members.map((member) => {
        member.signal('SIGCONT')
        return member.end(signal)
      }),
    )
  }
}

function run(blueprint: Blueprint, at: number): ServerProcess {
  const { argv, env } = blueprint.launch(at)
  return new ServerProcess(argv, env)
}

export const sum = (values: readonly number[]): number => values.reduce((all, one) => all + one, 0)

const probeTimeoutMs = 1_000

/** A page of a server, over TLS with `ca`. Undefined unless it comes in time and with status 200. */
export async function readPage(address: string, path: string, ca?: string): Promise<string | undefined> {
  const options = { agent: false, signal: AbortSignal.timeout(probeTimeoutMs) }
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const request =
        ca === undefined
          ? getPlain(`http://${address}${path}`, options, resolve)
          : getSecure(`https://${address}${path}`, { ...options, ca: readFileSync(ca) }, resolve)
      request.on('error', reject)
    })
    const page = await text(response)
    return response.statusCode === 200 ? page : undefined
  } catch {
    return undefined
  }
}

/** The samples of a Prometheus page without labels; undefined when nobody answers in time. */
export async function readMetrics(address: string, ca?: string): Promise<Map<string, number> | undefined> {
  const page = await readPage(address, '/metrics', ca)
  return page === undefined
    ? undefined
    : new Map(
        page
          .split('\n')
          .filter((line) => line !== '' && !line.startsWith('#'))
          .map((line) => line.split(' ') as [string, string])
          .map(([name, value]) => [name, Number(value)]),
      )
}
