import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Keeper } from '@keeper/sdk'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { buildKeeper, olderCommit } from '../harness/older-keeper.js'
import { Counting } from './counting.js'

/**
 * An upgrade from the released keeper: its data folders open whole, and keepers of a cluster are replaced one after the
 * other under load. A new keeper reads the old formats, and writes a new one only once the cluster's version allows it
 * (keeper/src/store/commands/cluster-version.ts).
 */

const older = olderCommit()
const missing = 'missing' in older ? older.missing : undefined

let programs: string
let program: string
beforeAll(async () => {
  if ('missing' in older) return
  programs = await mkdtemp(join(tmpdir(), 'keeper-older-'))
  program = await buildKeeper(older.commit, programs)
}, 60_000)
afterAll(async () => {
  if (programs) await rm(programs, { recursive: true, force: true })
})

let folder: string
let cluster: KeeperCluster | undefined
let counting: Counting | undefined
let alone: KeeperProcess | undefined
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-upgrade-'))
})
afterEach(async () => {
  await counting?.end()
  await cluster?.end()
  await alone?.kill('SIGKILL')
  counting = cluster = alone = undefined
  await rm(folder, { recursive: true, force: true })
}, 30_000)

const endpoints = () => cluster?.running ?? [alone?.endpoint ?? '']
const run = async (...args: string[]) => {
  const ended = await keeperCommand([...args, '--endpoints', endpoints().join(',')])
  expect(ended.code, ended.stderr).toBe(0)
  return ended.stdout
}
/** A value of a megabyte, of which one word changes: keepers of today keep it in pieces, once all know them. */
async function publishList(word: string): Promise<void> {
  await mkdir(join(folder, 'config/push'), { recursive: true })
  const list = Array.from({ length: 60_000 }, (_, at) => (at === 30_000 ? word : `user-${at}`))
  await writeFile(join(folder, 'config/push/list.json'), JSON.stringify(list))
  await run('apply', join(folder, 'config'))
  for (const endpoint of endpoints()) {
    const { stdout } = await keeperCommand(['get', 'push/list', '--endpoints', endpoint])
    expect(JSON.parse(stdout)).toEqual(list)
  }
}
const leads = (name: string) =>
  vi.waitFor(
    async () => {
      await run('leader', 'transfer', name)
      expect(await cluster?.leader()).toBe(name)
    },
    { timeout: 15_000 },
  )

describe.skipIf(missing)(`an upgrade${missing ? ` (${missing})` : ''}`, () => {
  test.each(['SIGKILL', 'SIGTERM'] as const)(
    'opens a folder whose keeper got %s at its start',
    async (signal) => {
      const dataDir = join(folder, 'data')
      alone = await KeeperProcess.start({ dataDir, program })
      await alone.kill(signal)
      for (const value of ['first', 'second']) {
        alone = await KeeperProcess.start({ dataDir })
        await run('kv', 'put', 'k', value)
        expect(await run('kv', 'get', 'k')).toBe(`${value}\n`)
        await alone.kill('SIGKILL')
      }
      alone = await KeeperProcess.start({ dataDir })
      expect(await run('kv', 'get', 'k')).toBe('second\n')
    },
    60_000,
  )

  test.each(['SIGKILL', 'SIGTERM'] as const)(
    'opens a folder with all kinds of data after %s',
    async (signal) => {
      const [dataDir, config, key] = ['data', 'config', 'secret.key'].map((name) => join(folder, name)) as [
        string,
        string,
        string,
      ]
      await keeperCommand(['secret', 'keygen', key])
      const extra = ['--secret-key-file', key]
      alone = await KeeperProcess.start({ dataDir, program, extra })
      await writeFile(join(folder, 'password'), 'hunter2')
      await run('secret', 'put', 'redis/password', '--from-file', join(folder, 'password'))
      await mkdir(join(config, 'push'), { recursive: true })
      for (const limit of [1, 2, 3]) {
        const room = `limit: ${limit}\nredis: redis://:\${secret:redis/password}@10.0.0.5\n`
        await writeFile(join(config, 'push/room.yaml'), room)
        await run('apply', config)
        await run('kv', 'put', 'count', `${limit}`)
      }
      await publishList('older')
      const known = ['get push/room', 'get push/room --revision ~2', 'history push/room', 'kv get count']
      const told = () => Promise.all(known.map((words) => run(...words.split(' '))))
      const before = await told()
      await alone.kill(signal)
      for (let start = 0; start < 2; start++) {
        alone = await KeeperProcess.start({ dataDir, extra })
        expect(await told()).toEqual(before)
        const list = JSON.parse(await run('get', 'push/list'))
        expect([list.length, list[30_000]]).toEqual([60_000, 'older'])
        await alone.kill('SIGKILL')
      }
      alone = await KeeperProcess.start({ dataDir, extra })
      const names = { cluster: 'push', role: 'room', instance: 'room-1' }
      const joined = await Keeper.join({ ...names, endpoints: [alone.endpoint], stateDir: false })
      try {
        const room = await joined.config<{ limit: number; redis: string }>('push/room')
        expect(room.value).toEqual({ limit: 3, redis: 'redis://:hunter2@10.0.0.5' })
      } finally {
        await joined.leave()
      }
    },
    120_000,
  )

  test('replaces the keepers of a cluster without one failed call', async () => {
    cluster = await KeeperCluster.begin(folder, 3, [], { program })
    counting = await Counting.start(cluster.endpoints, 4)
    counting.pauseMs = 50
    await run('kv', 'put', 'from', 'older')
    await publishList('older')
    for (const [at, name] of cluster.names.entries()) {
      await counting.allGoOn()
      await cluster.kill(name, 'SIGTERM')
      await cluster.start(name, { program: undefined })
      await counting.allGoOn()
      // one of today leads those from before, and one from before leads one of today
      await leads(name)
      await counting.allGoOn()
      await publishList(name)
      const next = cluster.names[at + 1]
      if (next) await leads(next)
    }
    // and what was written by then is read again
    const name = await cluster.leader()
    await cluster.kill(name, 'SIGKILL')
    await cluster.start(name, { program: undefined })
    await counting.allGoOn()
    expect(await run('kv', 'get', 'from')).toBe('older\n')
    await publishList('of today')
    const words = ['~1', '~2', '~3', '~4'].map((back) =>
      run('get', 'push/list', '--revision', back, '--path', '/30000'),
    )
    expect(await Promise.all(words)).toEqual([...[...cluster.names].reverse(), 'older'].map((word) => `"${word}"\n`))
    expect(counting.wrong).toEqual([])
  }, 120_000)
})
