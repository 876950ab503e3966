import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ApplyHeader, PublishResult__Output } from '@keeper/proto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { fetchPlan, sendEdit } from '../../client/applying.js'
import { KeeperClient, type ServiceName } from '../../client/client.js'
import { fetchFiles } from '../../client/live-files.js'
import { sendTree } from '../../client/send-tree.js'
import { storedName } from '../../client/stored-name.js'
import type { ClientContext } from '../../client/types.js'
import { tree } from '../../compiler/testing/tree.js'
import { startKeeper } from '../../main.js'
import { tokenHash } from '../../model/records/access.js'
import { baseOf } from '../config/editing.js'

type Files = Record<string, string>

const accessFile = `
- { who: 'token:admin', may: [all] }
- { who: 'token:push', may: [read, publish, undo, approve], on: [push/] }
- { who: 'token:billing', may: [read, publish, undo, approve], on: [billing/] }
- { who: 'token:chat', may: [read, publish], on: [chat/, talk/, mail/, news/, draft/] }
- { who: 'token:shop', may: [read, publish], on: [shop/] }
- { who: 'token:viewer', may: [read], on: [_shared/, push/] }
- { who: 'token:mail', may: [read, publish], on: [mail/, 'source:mail'] }
`
const denied = { code: 'E_PERMISSION' }
const anyPort = { host: '127.0.0.1', port: 0 }
const ref = (target: string): string => `\${ref:${target}}`
const team = (cluster: string, addr: string): Files => ({
  '_keeper/settings.yaml': `audiences: { ${cluster}/api: { cluster: ${cluster} } }`,
  '_shared/redis.yaml': `addr: ${addr}\npassword: of-${cluster}`,
  [`${cluster}/api.yaml`]: `redis: ${ref('_shared/redis#/addr')}`,
})

let dataDir: string
let keeper: Awaited<ReturnType<typeof startKeeper>>
const clients = new Map<string, KeeperClient>()

/** The text of each token here is its name. */
function as(token: string, namespace = 'default'): ClientContext {
  const client = clients.get(token) ?? new KeeperClient([keeper.addresses.client], { token })
  clients.set(token, client)
  return { client, namespace, signal: new AbortController().signal, notify: () => {} }
}

// biome-ignore lint/suspicious/noExplicitAny: the answers of many methods
const call = (token: string, service: ServiceName, method: string, request: object): Promise<any> =>
  as(token).client.call(service, method, request)

async function apply(token: string, source: string, files: Files, header: ApplyHeader = {}): Promise<string[]> {
  const context = as(token)
  const open = (id) => context.client.stream('configs', 'Apply', id)
  const [answer] = await sendTree(context, open, { source, ...header }, tree(files))
  expect(answer?.result?.status).toBeNull()
  return answer?.result?.deltas.map(({ name }) => name) ?? []
}

async function get(token: string, given: string): Promise<unknown> {
  return JSON.parse((await call(token, 'configs', 'Get', { name: await storedName(as(token), given) })).valueJson)
}

async function edit(token: string, given: string, text: string): Promise<PublishResult__Output> {
  const name = await storedName(as(token), given)
  const { path = '', revision = '' } = baseOf(name, await fetchFiles(as(token), [name])) ?? {}
  return sendEdit(as(token), { name, baseRevision: revision, reason: 'test' }, { path, bytes: Buffer.from(text) })
}

beforeAll(async () => {
  dataDir = mkdtempSync(join(tmpdir(), 'keeper-sources-'))
  keeper = await startKeeper({ name: 'n1', dataDir, listenClient: anyPort, listenPeer: anyPort, listenHttp: anyPort })
  await keeper.ready()
  for (const name of ['admin', 'push', 'billing', 'chat', 'shop', 'viewer', 'mail'])
    await call('admin', 'access', 'CreateToken', { name, hash: tokenHash(name) })
  await apply('admin', 'access', { '_keeper/access.yaml': accessFile })
  await apply('push', 'push', team('push', 'p'))
  await apply('billing', 'billing', { ...team('billing', 'b'), '_shared/db.yaml': 'host: of-billing' })
  // Two teams share this repository, as released.
  await apply('admin', 'repo', { ...team('shop', 's'), 'talk/api.yaml': 'n: 1' })
})

afterAll(async () => {
  for (const client of clients.values()) client.close()
  await keeper.close()
  rmSync(dataDir, { recursive: true, force: true })
})

test('a team works on the own files of its source with the permissions on its cluster', async () => {
  await apply('push', 'push', team('push', 'q'))
  expect((await edit('push', '_shared/redis', 'addr: r')).deltas).toHaveLength(2)
  expect(await get('push', 'push/api')).toEqual({ redis: 'r' })
  const name = await storedName(as('push'), '_shared/redis')
  expect((await call('push', 'configs', 'History', { name })).entries).toHaveLength(3)
  expect((await call('push', 'changes', 'Diff', { name, fromStepsBack: 1 })).kind).toBe('changed')
  const explained = await call('push', 'changes', 'Explain', { name: 'push/api' })
  expect(explained.values[0].refs[0].from).toMatchObject({ name, valueJson: '"r"' })
  await call('push', 'changes', 'Undo', { changeSet: name })
  expect(await get('push', 'push/api')).toEqual({ redis: 'q' })
  await call('push', 'configs', 'Rollback', { name, stepsBack: 3 })
  expect(await get('push', 'push/api')).toEqual({ redis: 'p' })
  expect((await edit('push', '_keeper/settings', 'audiences: { push/api: everyone }')).deltas).toHaveLength(2)
  const release = [name, await storedName(as('push'), '_keeper/settings'), 'push/api']
  await apply('push', 'push', team('push', 'p'), { release })
  const live = await fetchPlan(as('push'), { source: 'dir:/copy', againstLive: true }, tree(team('push', 'p')))
  expect([live.summary.ok, live.configs]).toEqual([true, []])
})

test('a team sees and changes no own file of another source', async () => {
  const lists = [
    (await call('push', 'configs', 'List', {})).configs,
    (await call('push', 'control', 'ChangeSets', { diff: true })).sets,
    (await fetchFiles(as('push'), [])).map(({ config }) => config),
  ]
  const events = []
  for await (const batch of await as('push').client.watch('control', 'Events', {})) events.push(batch)
  for (const text of [...lists, events].map((one) => JSON.stringify(one))) {
    expect(text).toContain('_shared/redis@push')
    expect(text).not.toMatch(/billing|shop/)
  }
  for (const name of [
    '_shared/db@billing',
    '_keeper/settings@billing',
    '_shared/redis',
    '_keeper/settings',
    '_shared/x@none',
  ]) {
    for (const method of ['Get', 'History', 'Rollback', 'Release'])
      await expect(call('push', 'configs', method, { name }), `${method} ${name}`).rejects.toMatchObject(denied)
    await expect(call('push', 'changes', 'Undo', { changeSet: name }), name).rejects.toHaveProperty('code')
  }
})

test('a reference to another source gets the error of one to nothing', async () => {
  for (const name of ['_shared/db', '_shared/none', '_shared/db@billing', 'billing/api']) {
    const { diagnostics } = await edit('push', 'push/api', `a: ${ref(name)}`)
    const message = `there is no config ${name} in this directory, and a reference reaches no other source`
    expect(diagnostics.map((one) => one.message)).toEqual([message])
  }
})

test('in a shared repository a team keeps its references, and adds none to what it may not read', async () => {
  await expect(get('shop', '_shared/redis')).rejects.toMatchObject(denied)
  expect((await edit('shop', 'shop/api', `redis: ${ref('_shared/redis#/addr')}\nn: 1`)).changed).toBe(true)
  const many = Array.from({ length: limits.diagnosticsMax }, () => `- ${ref('_shared/redis#/addr')}\n`).join('')
  expect((await edit('shop', 'shop/api', `all:\n${many}- ${ref('_shared/redis#/password')}`)).ok).toBe(false)
  for (const target of ['_shared/redis#/password', '_shared/redis', '_keeper/settings', 'talk/api']) {
    const { diagnostics } = await edit('shop', 'shop/api', `redis: ${ref(target)}`)
    expect(
      diagnostics.map(({ rule }) => rule),
      target,
    ).toEqual(['ref/missing'])
  }
})

test('a line on _shared/ covers the plain names only', async () => {
  expect(await get('viewer', '_shared/redis@repo')).toMatchObject({ addr: 's' })
  expect(await get('viewer', '_shared/redis')).toMatchObject({ addr: 'p' })
  for (const name of ['_shared/db@billing', '_keeper/settings@repo'])
    await expect(get('viewer', name)).rejects.toMatchObject(denied)
})

test('an administrator reaches the files of each source', async () => {
  expect([
    await get('admin', '_shared/redis'),
    await get('admin', '_shared/redis@billing'),
    await get('admin', '_shared/db'),
  ]).toMatchObject([{ addr: 's' }, { addr: 'b' }, { host: 'of-billing' }])
  const paths = async (source = '') => (await fetchFiles(as('admin'), [], source)).map(({ path }) => path)
  expect(await paths('billing')).toEqual([
    '_keeper/settings.yaml',
    '_shared/db.yaml',
    '_shared/redis.yaml',
    'billing/api.yaml',
  ])
  expect((await paths()).filter((path) => path.endsWith('redis.yaml'))).toEqual([
    '_shared/redis.yaml',
    '_sources/billing/_shared/redis.yaml',
    '_sources/push/_shared/redis.yaml',
  ])
})

test('a team neither joins nor squats on the source of another team', async () => {
  const lacks = (source: string): string => `lacks the permission publish on source:${source}`
  const own = { 'chat/api.yaml': 'n: 1' }
  await expect(apply('chat', 'push', own)).rejects.toThrow(lacks('push'))
  await expect(apply('chat', 'push', { '_shared/more.yaml': 'n: 1' })).rejects.toThrow(lacks('push'))
  await expect(apply('chat', 'push', own, { namespace: 'other' })).rejects.toThrow(lacks('push'))
  await expect(apply('chat', 'shop', own)).rejects.toThrow(lacks('shop'))
  await apply('chat', 'gone', team('news', 'n'))
  await apply('chat', 'gone', {})
  await expect(apply('push', 'gone', { '_shared/redis.yaml': 'n: 1' })).rejects.toThrow(lacks('gone'))
  expect(await apply('chat', 'gone', { '_shared/redis.yaml': 'n: 1' })).toEqual(['_shared/redis@gone'])
  await expect(get('push', '_shared/redis@gone')).rejects.toMatchObject(denied)
})

test('a source name that a team has given up opens nothing of its next user', async () => {
  await apply('chat', 'reused', { 'news/api.yaml': 'n: 1' })
  await apply('chat', 'reused', {})
  await apply('shop', 'reused', { '_shared/key.yaml': 'n: 1' })
  expect(await get('shop', '_shared/key')).toEqual({ n: 1 })
  await expect(get('chat', '_shared/key@reused')).rejects.toMatchObject(denied)
})

test('a team moves its source, with the own files', async () => {
  await apply('chat', 'dir:/a', team('draft', 'd'))
  await apply('chat', 'dir:/b', team('draft', 'e'), { takeover: true })
  expect(await get('chat', '_shared/redis@dir:/b')).toMatchObject({ addr: 'e' })
  await expect(get('chat', '_shared/redis')).rejects.toThrow('give one of _shared/redis@dir:%2Fb, _shared/redis@gone')
})

test('a source that a line names is only for those with that name', async () => {
  await expect(apply('chat', 'mail', team('mail', 'c'))).rejects.toThrow('publish on source:mail')
  await apply('mail', 'mail', team('mail', 'm'))
  expect(await get('mail', '_shared/redis')).toMatchObject({ addr: 'm' })
  await expect(get('chat', '_shared/redis@mail')).rejects.toMatchObject(denied)
  await expect(apply('chat', 'mine', team('mail', 'c'), { takeover: true })).rejects.toThrow('publish on source:mail')
  const answers = ['mail', 'push'].flatMap((who) =>
    ['source:mail', 'source:push'].map((name) =>
      call('admin', 'access', 'Check', { who: `token:${who}`, action: 'publish', name }),
    ),
  )
  expect((await Promise.all(answers)).map(({ allowed }) => allowed)).toEqual([true, false, false, true])
})
