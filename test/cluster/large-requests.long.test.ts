import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Keeper, silentLogger } from '@keeper/sdk'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess, PATIENCE_MS } from '../harness/keeper-process.js'

let folder: string
let server: KeeperProcess
let keeper: Keeper
/** How often the connection was lost. */
let lost = 0

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-large-'))
  server = await KeeperProcess.start({ dataDir: join(folder, 'data') })
  keeper = await Keeper.join({
    cluster: 'push',
    role: 'room',
    instance: 'room-1',
    endpoints: [server.endpoint],
    stateDir: false,
    logger: silentLogger,
    // The SDK leaves a keeper that is silent for a share of the TTL.
    ttlMs: PATIENCE_MS,
  })
  keeper.onConnection(({ state }) => {
    if (state === 'away') lost++
  })
})

afterAll(async () => {
  await keeper.leave()
  await server.kill('SIGTERM')
  await rm(folder, { recursive: true, force: true })
})

const times = <T>(count: number, call: (index: number) => Promise<T>): Promise<T[]> =>
  Promise.all(Array.from({ length: count }, (_, index) => call(index)))

test('megabytes of puts in one turn are stored in the order in which they were asked for', async () => {
  const small = keeper.kv.put('order', 'first')
  const puts = await times(200, (index) => keeper.kv.put(`files/${index}`, Buffer.alloc(50_000, index)))
  const revisions = [await small, ...puts].map(({ revision }) => revision)
  expect(revisions).toEqual([...revisions].sort((a, b) => a - b))
  expect((await keeper.kv.get('files/199'))?.value).toEqual(Buffer.alloc(50_000, 199))
  expect(lost).toBe(0)
})

test('megabytes of answers in one turn arrive, of now and of the past', async () => {
  const { revision } = await keeper.kv.put('page', Buffer.alloc(1_000_000, 7))
  await keeper.kv.put('page', 'small')
  const past = await times(30, () => keeper.kv.get('page', { revision }))
  expect(past.map((entry) => entry?.value.length)).toEqual(Array(30).fill(1_000_000))
  await keeper.kv.put('page', Buffer.alloc(1_000_000, 7))
  const present = await times(30, (index) => keeper.kv.get('page', { serializable: index % 2 === 0 }))
  expect(present.map((entry) => entry?.value.length)).toEqual(Array(30).fill(1_000_000))
  expect(lost).toBe(0)
})

test('a value over the limit is E_TOO_LARGE at once, and the calls beside it are answered', async () => {
  const beside = keeper.kv.put('beside', 'x')
  const tooLarge = { code: 'E_TOO_LARGE' }
  await expect(keeper.kv.put('large', Buffer.alloc(2_000_000))).rejects.toMatchObject(tooLarge)
  await expect(keeper.kv.put('large', Buffer.alloc(5_000_000))).rejects.toMatchObject(tooLarge)
  expect((await beside).revision).toBeGreaterThan(0)
  expect(lost).toBe(0)
})

test('a transaction whose answer would fit in no frame is refused, and changes nothing', async () => {
  await keeper.kv.put('page', Buffer.alloc(1_000_000, 7))
  const reads = Array.from({ length: 10 }, () => ({ range: 'page' }))
  const txn = keeper.kv.txn({ success: [{ put: 'done', value: 'yes' }, ...reads] })
  await expect(txn).rejects.toMatchObject({ code: 'E_TOO_LARGE' })
  expect(await keeper.kv.get('done')).toBeUndefined()
  expect(lost).toBe(0)
})

test('a range of more keys than one answer holds comes whole, by the SDK and the command line', async () => {
  const keysOf = (from: number) => Array.from({ length: 1_000 }, (_, index) => `many/${10_000 + from + index}`)
  for (let from = 0; from < 12_000; from += 1_000)
    await keeper.kv.txn({ success: keysOf(from).map((key) => ({ put: key, value: 'x'.repeat(400) })) })
  const { entries, more, count } = await keeper.kv.range({ prefix: 'many/' })
  expect([entries.length, new Set(entries.map(({ keyText }) => keyText)).size, more, count]).toEqual([
    12_000,
    12_000,
    false,
    12_000,
  ])
  const part = await keeper.kv.range({ prefix: 'many/' }, { limit: 11_000 })
  expect([part.entries.length, part.more]).toEqual([11_000, true])
  const env = { KEEPER_ENDPOINTS: server.endpoint }
  const all = await keeperCommand(['kv', 'get', 'many/', '--prefix'], env)
  expect([all.code, all.stdout.trim().split('\n').length]).toEqual([0, 12_000])
})

test('a watch is told once of each key of a large delete, beside writes, a compaction and a snapshot', async () => {
  const keys = Array.from({ length: 12_000 }, (_, index) => `gone/${10_000 + index}`)
  let revision = 0
  for (let from = 0; from < keys.length; from += 1_000) {
    const some = keys.slice(from, from + 1_000)
    ;({ revision } = await keeper.kv.txn({ success: some.map((key) => ({ put: key, value: 'x'.repeat(100) })) }))
  }
  const told: string[] = []
  const watching = (async () => {
    for await (const { type, key } of keeper.kv.watch({ prefix: 'gone/' }, { fromRevision: revision + 1 })) {
      told.push(`${type} ${Buffer.from(key)}`)
      if (told.length === keys.length) return
    }
  })()
  const client = new KeeperClient([server.endpoint], { deadlineMs: PATIENCE_MS })
  const env = { KEEPER_ENDPOINTS: server.endpoint }
  const [{ deleted, revision: last }, , , saved] = await Promise.all([
    keeper.kv.delete({ prefix: 'gone/' }, { timeoutMs: PATIENCE_MS }),
    times(200, (index) => keeper.kv.put(`beside/${index}`, 'x', { timeoutMs: PATIENCE_MS })),
    client.call('kv', 'Compact', { revision }),
    keeperCommand(['snapshot', 'save', join(folder, 'during.snapshot')], env),
    watching,
  ])
  client.close()
  expect([deleted, saved.code]).toEqual([keys.length, 0])
  expect(told).toEqual(keys.map((key) => `delete ${key}`))
  expect((await keeper.kv.range({ prefix: 'gone/' }, { revision: last })).count).toBe(0)
  expect((await keeper.kv.range({ prefix: 'gone/' }, { revision })).count).toBe(keys.length)
  expect(lost).toBe(0)
})

test('a delete of 100,000 keys gives their previous values, reaches an open watch whole, and spares a later put', async () => {
  const { kv } = keeper
  const keys = Array.from({ length: 100_000 }, (_, index) => `all/${100_000 + index}`)
  let before = 0
  for (let from = 0; from < keys.length; from += 2_000)
    before = (await kv.txn({ success: keys.slice(from, from + 2_000).map((key) => ({ put: key, value: 'x' })) }))
      .revision
  const watch = kv.watch({ prefix: 'all/' }, { fromRevision: before })
  await watch.next()
  const [gone, later] = await Promise.all([
    kv.delete({ prefix: 'all/' }, { previous: true, timeoutMs: PATIENCE_MS }),
    kv.put('all/later', 'stays', { timeoutMs: PATIENCE_MS }),
  ])
  expect([gone.revision, gone.previous.length, later.revision]).toEqual([before + 1, keys.length, before + 2])
  const deleted = []
  for await (const { key, revision } of watch) {
    if (revision === later.revision) break
    if (revision === gone.revision) deleted.push(`${Buffer.from(key)}`)
  }
  expect(deleted).toEqual(keys)
  expect((await kv.range({ prefix: 'all/' })).entries.map(({ text }) => text)).toEqual(['stays'])
})
