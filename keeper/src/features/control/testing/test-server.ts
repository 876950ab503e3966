import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { Keeper } from '@keeper/sdk'
import { startKeeper } from '../../../main.js'
import { readRecord } from '../../../model/read.js'
import { DEFAULT_NAMESPACE, type RecordKind, type RecordTypes } from '../../../model/records.js'

/** A real keeper on free ports, and processes that join it by the SDK. */
export interface TestServer {
  readonly http: string
  readonly client: string
  /** Joins a process. `role` is `cluster/role`, or a bare role of the cluster `push`. */
  join(role: string, instance: string, options?: object): Promise<Keeper>
  /** Saves a file of the watched directory. */
  write(path: string, text: string): void
  /** Creates another config directory with only this file, and returns its path. */
  directoryWith(path: string, text: string): string
  /** A record of the keeper's store, for tests that wait until something is committed. */
  record<K extends RecordKind>(kind: K, path: string): RecordTypes[K] | undefined
  close(): Promise<void>
}

export async function startTestServer(files: Readonly<Record<string, string>> = {}): Promise<TestServer> {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-control-'))
  const loopback = { host: '127.0.0.1', port: 0 }
  const write = (path: string, text: string, directory = join(folder, 'config')) => {
    const file = join(directory, path)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, text)
  }
  mkdirSync(join(folder, 'config'))
  for (const [path, text] of Object.entries(files)) write(path, text)
  const server = await startKeeper({
    name: 'n1',
    dataDir: join(folder, 'data'),
    configDir: join(folder, 'config'),
    listenPeer: loopback,
    listenClient: loopback,
    listenHttp: loopback,
    // As the SDK's test kit, it leaves a refused value live.
    neverTakesBack: true,
  })
  await server.ready()
  await server.published()
  const joined: Keeper[] = []
  return {
    http: `http://${server.addresses.http}`,
    client: server.addresses.client,
    write,
    directoryWith(path, text) {
      const directory = mkdtempSync(join(folder, 'other-'))
      write(path, text, directory)
      return directory
    },
    record: (kind, path) => readRecord(server.member.store, DEFAULT_NAMESPACE, kind, path)?.record,
    async join(name, instance, options = {}) {
      const [cluster, role] = name.includes('/') ? name.split('/') : ['push', name]
      const endpoints = [server.addresses.client]
      // A keeper takes a first profile of each role. Its start would block this process, with the keeper, for seconds.
      const given = { cluster, role, instance, endpoints, stateDir: false, profiling: false, ...options }
      const keeper = await Keeper.join(given as object)
      joined.push(keeper)
      return keeper
    },
    async close() {
      await Promise.all(joined.map((keeper) => keeper.leave()))
      await server.close()
      rmSync(folder, { recursive: true, force: true })
    },
  }
}
