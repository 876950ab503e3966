import { mkdir, mkdtemp, rm, stat, utimes, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { fetchPlan, sendApply } from '../../../client/applying.js'
import { KeeperClient } from '../../../client/client.js'
import { readTree } from '../../../compiler/source/read-tree.js'
import { hashOfPart } from '../../../compiler/source/tree-parts.js'
import { tree } from '../../../compiler/testing/tree.js'
import { startKeeper } from '../../../main.js'
import { KnownParts } from './known-parts.js'

const anyPort = { host: '127.0.0.1', port: 0 }
const ports = { listenClient: anyPort, listenPeer: anyPort, listenHttp: anyPort }
const header = { source: 'team', author: 'ops' }
const files = Object.fromEntries(Array.from({ length: 300 }, (_, at) => [`push/c${at}.json`, `{"at":${at}}`]))

let folder: string
let keeper: Awaited<ReturnType<typeof startKeeper>>
let client: KeeperClient
/** The paths that the client has sent since the last `sentNow`. */
const sent: string[] = []
const sentNow = () => sent.splice(0)

async function start() {
  keeper = await startKeeper({ name: 'n1', dataDir: join(folder, 'data'), ...ports })
  await keeper.ready()
  client = new KeeperClient([keeper.addresses.client])
}

async function stop() {
  client.close()
  await keeper.close()
}

const context = {
  namespace: 'default',
  signal: new AbortController().signal,
  notify: () => {},
  client: {
    async stream(...args) {
      const stream = await client.stream(...args)
      const write = (request) => {
        if (request.file) sent.push(request.file.path)
        return stream.write(request)
      }
      return { ...stream, write }
    },
  },
}

const apply = async (given) =>
  (await sendApply(context, header, given)).deltas.map(({ name, kind }) => `${kind} ${name}`)

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-parts-'))
  sentNow()
  await start()
  expect(await apply(tree(files))).toHaveLength(300)
  expect(sentNow()).toHaveLength(300)
})
afterEach(async () => {
  await stop()
  await rm(folder, { recursive: true })
})

test('an edit, a new file and a removal travel with their neighbours only', async () => {
  const { 'push/c7.json': _, ...rest } = files
  const edited = tree({ ...rest, 'push/c100.json': '{"at":-1}', 'push/new.json': '{}' })
  const { configs } = await fetchPlan(context, header, edited)
  expect(configs.map(({ name }) => name).sort()).toEqual(['push/c100', 'push/c7', 'push/new'])
  expect(sentNow().length).toBeLessThan(100)
  expect((await apply(edited)).sort()).toEqual(['added push/new', 'changed push/c100', 'removed push/c7'])
  expect(sentNow()).toEqual([])
})

test('a keeper that has restarted asks for all files, and finds the same change', async () => {
  await stop()
  await start()
  expect(await apply(tree({ ...files, 'push/c100.json': '{"at":-1}' }))).toEqual(['changed push/c100'])
  expect(sentNow()).toHaveLength(300)
})

test('files that need not travel still replace what differs from them', async () => {
  await apply(tree({ ...files, 'push/c100.json': '{"at":-1}' }))
  await client.call('configs', 'Rollback', { name: 'push/c100', stepsBack: 1 })
  const again = () => sendApply(context, header, tree({ ...files, 'push/c100.json': '{"at":-1}' }))
  sentNow()
  expect(await again()).toMatchObject({ changed: false, differing: ['push/c100'] })
  await client.call('configs', 'Release', { name: 'push/c100' })
  expect(await again()).toMatchObject({ changed: true, deltas: [{ name: 'push/c100' }] })
  expect(sentNow()).toEqual([])
})

test('a file that changes with its size and time unchanged is published', async () => {
  const dir = await mkdtemp(join(folder, 'config-'))
  await mkdir(join(dir, 'own'))
  const path = join(dir, 'own/one.json')
  const withOwn = async () => ({ files: [...(await readTree(dir)).files, ...tree(files).files], problems: [] })
  await writeFile(path, '{"n":1}')
  await apply(await withOwn())
  const { atime, mtime } = await stat(path)
  await writeFile(path, '{"n":2}')
  await utimes(path, atime, mtime)
  expect(await apply(await withOwn())).toEqual(['changed own/one'])
})

test('a request that ends without the lacking files removes nothing', async () => {
  const stream = await client.stream('configs', 'Apply')
  await stream.write({ header })
  await stream.write({ parts: { hashes: [Buffer.alloc(32)] } })
  stream.end()
  await expect(Array.fromAsync(stream)).rejects.toMatchObject({ code: 'E_INVALID_ARGUMENT' })
  expect(await apply(tree(files))).toEqual([])
})

test('a principal does not find the parts of another', () => {
  const [parts, { files: part }] = [new KnownParts(), tree({ 'push/a.json': '{}' })]
  const first = parts.offer('token:push', [hashOfPart(part)])
  first.add(0, part[0])
  first.end()
  expect(parts.offer('token:push', [hashOfPart(part)])).toMatchObject({ known: part, lacking: [] })
  expect(parts.offer('token:shop', [hashOfPart(part)])).toMatchObject({ known: [], lacking: [0] })
})
