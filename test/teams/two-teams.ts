import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ServiceName } from '@keeper/proto'
import { type JoinOptions, Keeper } from '@keeper/sdk'
import { type Logger, silentLogger } from '../../keeper/src/base/logger.js'
import { systemRandom } from '../../keeper/src/base/random.js'
import { newSealingKey, readSealingKeys } from '../../keeper/src/base/sealing.js'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { initFile, writeInitFile } from '../../keeper/src/features/access/init-file.js'
import { startKeeper } from '../../keeper/src/main.js'
import { type AccessLine, tokenHash } from '../../keeper/src/model/records/access.js'
import { until } from '../harness/keeper-process.js'

export type Files = Readonly<Record<string, string>>
// biome-ignore lint/suspicious/noExplicitAny: answers of any method
type Answer = any

const anyPort = { host: '127.0.0.1', port: 0 }

/** All rights on a team's own names. Its processes are of the role `main`. */
export const team = (name: string, more: readonly string[] = []): AccessLine[] => [
  {
    who: `token:${name}`,
    may: ['read', 'publish', 'deploy', 'undo', 'approve', 'command', 'write'],
    on: [`${name}/`, `kv:${name}/`, ...more],
  },
  { who: `token:${name}`, may: ['join'], as: `${name}/main` },
]

/** These tests take methods and requests from tables, so no type of a call fits them. */
interface TableClient {
  call(service: ServiceName, method: string, request: object): Promise<Answer>
  watch(service: ServiceName, method: string, request: object): Promise<AsyncIterable<Answer>>
  stream(
    service: ServiceName,
    method: string,
  ): Promise<AsyncIterable<Answer> & { write(message: object): Promise<void>; end(): void }>
}

/** A closed keeper in this process. The text of each token is its name. */
export async function openTeams(lines: readonly AccessLine[]) {
  const dataDir = mkdtempSync(join(tmpdir(), 'keeper-teams-'))
  const warnings: string[] = []
  const logger: Logger = { ...silentLogger, warn: (_fields, text) => warnings.push(text), child: () => logger }
  const sealingKeys = readSealingKeys(newSealingKey(systemRandom), systemRandom)
  const ports = { listenClient: anyPort, listenPeer: anyPort, listenHttp: anyPort }
  const keeper = await startKeeper({ name: 'n1', dataDir, closed: true, sealingKeys, logger, ...ports })
  const endpoints = [keeper.addresses.client]
  const clients = new Map<string, KeeperClient>()
  const processes: Keeper[] = []

  function client(token: string): TableClient {
    if (!clients.has(token)) clients.set(token, new KeeperClient(endpoints, { token }))
    return clients.get(token) as unknown as TableClient
  }
  const call = (token: string, service: ServiceName, method: string, request: object = {}): Promise<Answer> =>
    client(token).call(service, method, request)

  /** Sends a directory. Gives all answers. */
  async function send(token: string, [service, method]: [ServiceName, string], header: object, files: Files) {
    const stream = await client(token).stream(service, method)
    const pieces = Object.entries(files).map(([path, text]) => ({ path, bytes: Buffer.from(text), last: true }))
    for (const message of [{ header }, ...pieces.map((file) => ({ file }))]) void stream.write(message).catch(() => {})
    stream.end()
    const answers: Answer[] = []
    for await (const answer of stream) answers.push(answer)
    return answers
  }
  async function apply(token: string, files: Files, header: object = {}): Promise<Answer> {
    const [{ result }] = await send(token, ['configs', 'Apply'], { source: token, ...header }, files)
    if (!result.ok) throw new Error(JSON.stringify(result))
    return result
  }
  async function events(token: string, request: object = {}): Promise<Answer[]> {
    const all: Answer[] = []
    for await (const batch of await client(token).watch('control', 'Events', request)) all.push(...batch.events)
    return all
  }
  const named = new Set<string>()
  async function access(given: readonly AccessLine[], by = 'admin'): Promise<Answer> {
    const all = [{ who: 'token:admin', may: ['all'] }, ...given]
    for (const name of all.flatMap(({ who }) => /^token:(\w+)$/.exec(who)?.[1] ?? []))
      if (!named.has(name) && named.add(name)) await call(by, 'access', 'CreateToken', { name, hash: tokenHash(name) })
    return apply(by, { '_keeper/access.json': JSON.stringify(all) }, { source: 'access' })
  }
  async function joined(token: string, path: string, options: JoinOptions = {}): Promise<Keeper> {
    const [cluster = '', role = '', instance = ''] = path.split('/')
    const own = { cluster, role, instance, endpoints, token, stateDir: false, logger: silentLogger } as const
    processes.push(await Keeper.join({ ...own, ...options }))
    return processes.at(-1) as Keeper
  }
  const http = (token: string, path: string, signal: AbortSignal | null = null): Promise<Response> =>
    fetch(`http://${keeper.addresses.http}${path}`, { headers: { authorization: `Bearer ${token}` }, signal })
  async function close(): Promise<void> {
    await Promise.allSettled(processes.map((one) => one.leave()))
    for (const one of clients.values()) one.close()
    await keeper.close()
    rmSync(dataDir, { recursive: true, force: true })
  }

  await keeper.ready()
  writeInitFile(dataDir, tokenHash('init'))
  await until('the first token', async () => !existsSync(initFile(dataDir)))
  await access(lines, 'init')
  const secret = (token: string, name: string, text: string): Promise<Answer> =>
    call(token, 'secrets', 'Put', { name, value: Buffer.from(text) })
  return { keeper, dataDir, warnings, client, call, send, apply, events, access, secret, joined, http, close }
}

export type Teams = Awaited<ReturnType<typeof openTeams>>
