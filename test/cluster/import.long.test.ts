import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readdir, readFile, rm, stat } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { ZooKeeperClient } from '../bench/clients/zookeeper.js'
import type { Blueprint } from '../bench/subjects/cluster.js'
import { etcdBlueprint, etcdVersion } from '../bench/subjects/etcd.js'
import { zooKeeperVersion } from '../bench/subjects/zookeeper.js'
import { argumentsOf, blocksFor } from '../docs/tested-blocks.js'
import { keeperCommand } from '../harness/command-line.js'
import { until } from '../harness/keeper-process.js'
import { briefZooKeeper } from '../zookeeper/servers.js'

let folder: string
const running: ChildProcess[] = []

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-import-'))
})

afterAll(async () => {
  for (const child of running) {
    child.kill('SIGKILL')
    if (child.exitCode === null && child.signalCode === null) await once(child, 'exit')
  }
  await rm(folder, { recursive: true, force: true })
})

/** Starts one server; resolves with its address when it serves. */
async function start(blueprint: Blueprint): Promise<string> {
  const [command = '', ...args] = blueprint.launch(0).argv
  const child = spawn(command, args, { stdio: ['ignore', 'ignore', 'inherit'], cwd: folder })
  running.push(child)
  const end = () => child.exitCode ?? child.signalCode ?? undefined
  await until(blueprint.title, () => end() ?? blueprint.probe(0).catch(() => undefined))
  expect(end(), `the end of ${blueprint.title}`).toBeUndefined()
  return blueprint.endpoints[0] as string
}

const imported = (out: string, ...args: string[]) => resultOf(out, ['import', ...args, '--out', join(folder, out)])

/** Runs the guide's command that has the address `shown`, with the address `own`. */
function importedByGuide(out: string, shown: string, own: string) {
  const blocks = blocksFor('docs/moving-in/import.md', import.meta.filename)
  const commands = argumentsOf(blocks, { [shown]: own, config: join(folder, out) })
  return resultOf(
    out,
    commands.find((args) => args.includes(own)),
  )
}

async function resultOf(out: string, args: string[]) {
  const ended = await keeperCommand(args)
  const names = await readdir(join(folder, out), { recursive: true, withFileTypes: true }).catch(() => [])
  const files = names
    .filter((one) => one.isFile())
    .map((one) => join(one.parentPath, one.name).slice(folder.length + out.length + 2))
  return { ...ended, files: files.sort() }
}

const text = (file: string) => readFile(join(folder, file), 'utf8')

describe.skipIf(!zooKeeperVersion())('a real ZooKeeper (skipped where there is none)', () => {
  let endpoint: string

  beforeAll(async () => {
    endpoint = await start(await briefZooKeeper(folder, 1))
    const client = new ZooKeeperClient([endpoint])
    await client.opened()
    const nodes: Record<string, string | Buffer> = {
      '/push': '',
      '/push/room': '{"maxConnections": 1000}',
      '/push/room/timeouts': 'idle: 30s\nread: 5s\n',
      '/push/register': '',
      '/push/register/redis': '10.0.0.1:6379',
      '/push/register/shards': '16',
      '/push/blob': Buffer.of(0xac, 0xed, 0x00, 0x05),
      '/push/register/empty': '',
      '/push/register/jdbc': 'jdbc:mysql://db/a?b=c',
      '/push/a@b': '{}',
    }
    for (const [path, value] of Object.entries(nodes)) await client.create(path, Buffer.from(value))
    await Promise.all(
      Array.from({ length: 500 }, (_, at) => client.create(`/push/register/list-${at}`, Buffer.from('x'))),
    )
    client.close()
  })

  test('becomes a directory that compiles, with what cannot be a config listed', async () => {
    const { code, stdout, stderr, files } = await importedByGuide('zk', 'zk1:2181,zk2:2181/push', `${endpoint}/push`)
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
    expect(files).toEqual(['_import/skipped.jsonl', 'push/register.yaml', 'push/room.json', 'push/room/timeouts.yaml'])
    expect(await text('zk/push/register.yaml')).toContain('redis: 10.0.0.1:6379\nshards: 16\n')
    expect(await text('zk/push/register.yaml')).toContain('empty: ""\njdbc: jdbc:mysql://db/a?b=c\n')
    expect((await stat(join(folder, 'zk/push/register.yaml'))).mode & 0o777).toBe(0o600)
    expect(stdout).toContain('push/blob: binary, or not UTF-8')
    expect(stdout).toContain('push/a@b: a name with @')
    expect(stdout).toContain('ok · 3 configs')
    expect((await keeperCommand(['check', join(folder, 'zk')])).code).toBe(0)
  })

  test('with a slash behind the path gives what lies in it', async () => {
    const { files } = await imported('zk-content', 'zookeeper', `${endpoint}/push/`, '--cluster', 'push')
    expect(files).toContain('room/timeouts.yaml')
    expect(files).toContain('push/room.json')
  })

  test('without such a path, or out of reach, is a typed error', async () => {
    expect(await imported('none', 'zookeeper', `${endpoint}/none`)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('E_NOT_FOUND'),
    })
    expect(await imported('zk', 'zookeeper', endpoint)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('E_DATA_EXISTS'),
    })
    expect(await imported('away', 'zookeeper', await freeAddress())).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('E_CONNECTION'),
    })
  })
})

describe.skipIf(!etcdVersion())('a real etcd (skipped where there is none)', () => {
  let endpoint: string

  beforeAll(async () => {
    endpoint = await start(await etcdBlueprint(folder, 1))
    const post = (path: string, body: object) =>
      fetch(`http://${endpoint}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) }).then((one) => one.text())
    const put = (key: string, value: string, lease = 0) => post('kv/put', { key: btoa(key), value: btoa(value), lease })
    await put('/push/room', '{"max": 1}')
    await put('/push/room-2', '{"max": 2}')
    await put('/push/room/limits', 'a: 1\nb: 2\n')
    await put('/pushed/x', '{"no": 1}')
    await put('/push//odd', '1')
    for (let at = 0; at < 20; at++) await put(`/push/flags/f${at}`, String(at))
    await post('lease/grant', { TTL: 600, ID: 7 })
    await put('/push/live', '{}', 7)
  })

  test('becomes a directory that compiles, page by page', async () => {
    const { code, stdout, files } = await importedByGuide('etcd', 'http://etcd1:2379/push', `http://${endpoint}/push`)
    expect(code).toBe(0)
    expect(files).toEqual([
      '_import/skipped.jsonl',
      'push/flags.yaml',
      'push/room-2.json',
      'push/room.json',
      'push/room/limits.yaml',
    ])
    expect(await text('etcd/push/flags.yaml')).toContain('f0: 0\nf1: 1\nf10: 10\n')
    expect(stdout).toContain('/push/live: bound to a lease')
    expect(stdout).toContain('/push//odd: a name with empty parts')
  })

  test('without such a prefix, or out of reach, is a typed error', async () => {
    expect(await imported('none', 'etcd', `${endpoint}/none`)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('E_NOT_FOUND'),
    })
    expect(await imported('away', 'etcd', await freeAddress())).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('E_CONNECTION'),
    })
  })

  test('that wants a login says so, and lets in a user who may read only the prefix', async () => {
    for (const [path, body] of [
      ['user/add', { name: 'root', password: 'r' }],
      ['user/grant', { user: 'root', role: 'root' }],
      ['user/add', { name: 'ops', password: 'a:b' }],
      ['role/add', { name: 'push' }],
      ['role/grant', { name: 'push', perm: { key: btoa('/push/'), range_end: btoa('/push0') } }],
      ['user/grant', { user: 'ops', role: 'push' }],
      ['enable', {}],
    ]) {
      const answer = await fetch(`http://${endpoint}/v3/auth/${path}`, { method: 'POST', body: JSON.stringify(body) })
      expect(answer.ok, await answer.text()).toBe(true)
    }
    expect((await imported('shut', 'etcd', `${endpoint}/push`)).stderr).toMatch(/--user.*E_PERMISSION/)
    expect((await imported('login', 'etcd', `${endpoint}/push`, '--user', 'ops:a:b')).stdout).toContain(
      'ok · 4 configs',
    )
  })
})
