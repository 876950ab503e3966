/** The lines of the bridge, at one keeper. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { Keeper } from '@keeper/sdk'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import { Op } from '../../keeper/src/features/zookeeper/wire.js'
import { Code, Permission } from '../../keeper/src/store/tree/types.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { hasPrometheus, startPrometheus } from '../harness/prometheus.js'
import { writeTree } from '../harness/tree.js'
import { create, Flag, get, multi, remove, set, type ZkClient } from './client.js'
import { briefJvmFlags, curatorJars, listenFlags, newClient, newKeeper, portOf } from './servers.js'

const folder = mkdtempSync(join(tmpdir(), 'keeper-bridge-'))
let server: KeeperProcess
let zk: ZkClient

beforeAll(async () => {
  const key = join(folder, 'secret.key')
  await keeperCommand(['secret', 'keygen', key])
  const extra = [...listenFlags, '--secret-key-file', key, '--listen-http', '127.0.0.1:0']
  server = await KeeperProcess.start({ dataDir: join(folder, 'data'), extra })
})
beforeEach(async () => {
  zk = await newClient(server)
})
afterAll(async () => {
  await server.kill('SIGKILL')
  rmSync(folder, { recursive: true, force: true })
})

let token = ''
async function run(code: number, ...args: string[]) {
  const ended = await keeperCommand(args, { KEEPER_ENDPOINTS: server.endpoint, ...(token && { KEEPER_TOKEN: token }) })
  expect(ended.code, ended.stdout + ended.stderr).toBe(code)
  return ended.stdout + ended.stderr
}
const apply = async (source: string, files: Record<string, string>, code = 0, ...args: string[]) =>
  run(code, 'apply', await writeTree(join(folder, source), files), '--source', source, ...args)
const fileOf = (...lines: string[]) => ({ '_keeper/zookeeper.yaml': lines.map((line) => `- { ${line} }\n`).join('') })
const bridge = (...lines: string[]) => apply('bridge', fileOf(...lines))
const textAt = (path: string) => zk.ask(get(path)).then(({ code, body }) => code || body.text())

async function running(path: string, tcp?: string, drain = async () => {}) {
  const [cluster = '', role = '', instance = ''] = path.split('/')
  const options = { cluster, role, instance, addresses: tcp ? { tcp } : {}, endpoints: [server.endpoint] }
  const keeper = await Keeper.join({ ...options, stateDir: false })
  onTestFinished(() => keeper.leave())
  keeper.run({ start() {}, drain })
  return keeper
}

test('a node has its config in the format of its line, for the readers of its parent', async () => {
  await apply('a', { 'a/room.yaml': 'db: { host: one }', 'a/room@zone=bj.yaml': 'db: { host: bj }' })
  await zk.must(create('/private'))
  const said = await bridge(
    'config: a/room, to: /a/json, format: json',
    'config: a/room, to: /a/bj, format: properties, labels: { zone: bj }',
    'config: a/room, to: /a/own, format: json, readers: ["sasl:room"]',
    'config: "a/room#/db/host", to: /private/a/host, format: text',
  )
  expect(said).toContain('/a/json gets a/room without its overlays')
  const texts = () => Promise.all(['/a/json', '/a/bj', '/a/own', '/private/a/host'].map(textAt))
  await expect.poll(texts).toEqual(['{"db":{"host":"one"}}', 'db.host=bj\n', Code.noAuth, 'one'])
  expect(await zk.codes(set('/a/json', ''), remove('/a/json'))).toEqual([Code.noAuth, Code.noAuth])
  const acl = [{ scheme: 'ip', id: '192.0.2.1', permissions: Permission.all }]
  await zk.must([Op.setAcl, (to) => to.text('/private').acl(acl).int(-1)])
  await expect.poll(() => textAt('/private/a/host')).toBe(Code.noAuth)
})

test('a node gets the value of a rollout that is done, and never that of a canary', async () => {
  await apply('b', { 'b/room.yaml': 'n: 1', '_keeper/roles/b/room.yaml': 'rollout: { steps: [1], watch: 1h }' })
  await bridge('config: b/room, to: /b/config, format: json', 'from: /b/all, role: b/room, format: address')
  await expect.poll(() => textAt('/b/config')).toBe('{"n":1}')
  await zk.codes(create('/b/all'), create('/b/all/old:1', '', Flag.ephemeral), get('/b/config', true))
  const rooms = await Promise.all(
    [1, 2].map(async (n) => (await running(`b/room/r${n}`)).config<{ n: number }>('b/room')),
  )
  const canary = async (n: number, ...args: string[]) => {
    const said = await apply('b', { 'b/room.yaml': `n: ${n}` }, 0, '--output', 'json', ...args)
    await expect.poll(() => rooms.map(({ value }) => value.n).sort()).toEqual([1, n])
    return `r${/"revision":"?(\d+)/.exec(said)?.[1]}`
  }
  await run(0, 'undo', await canary(2), '--reason', 'bad')
  const second = await canary(3, '--release', 'b/room')
  expect([await textAt('/b/config'), zk.events]).toEqual(['{"n":1}', []])
  await run(0, 'approve', second, '--reason', 'good', '--wait', '100%')
  expect([await textAt('/b/config'), zk.events]).toEqual(['{"n":3}', ['3 /b/config']])
})

test('each fault is reported and stops nothing else, and a removed line spares foreign nodes', async () => {
  await apply('c', { 'c/large.yaml': 'a: small', 'c/db.yaml': 'a: open', 'c/fine.yaml': 'a: 1' })
  await zk.codes(create('/c'), create('/c/taken', 'mine'), create('/c/all'), create('/c/all/notes'))
  await zk.codes(create('/c/all/bad', '{', Flag.ephemeral), create('/c/all/good', 'old:1', Flag.ephemeral))
  const [caller] = await Promise.all([running('c/room/r1', 'new:1'), running('c/gate/g1')])
  const said = await bridge(
    ...['large', 'db', 'missing'].map((name) => `config: c/${name}, to: /c/${name}, format: yaml`),
    'config: c/fine, to: /c/taken, format: json',
    'role: c/gate, to: /c/gates, format: address',
    ...['to', 'from'].map((way) => `role: c/room, ${way}: /c/all, format: address`),
  )
  const foreseen = ['there is no config c/missing', '/c/taken exists', 'g1 has no host:port', 'child bad is left out']
  for (const words of foreseen) expect(said).toContain(words)
  expect(said).toContain('nodes that are no instances (/c/all/bad, /c/all/notes)')
  const bad = { 'c/large.yaml': `a: ${'x'.repeat(2 ** 20)}`, 'c/db.yaml': 'a: ${secret:db}' }
  await run(0, 'secret', 'put', 'db', '--from-file', join(folder, 'c/c/fine.yaml'))
  for (const attempt of ['changed', 'unchanged'])
    expect(await apply('c', bad, 5, '--wait', '100%'), attempt).toContain('clients lack c/large at /c/large')
  const status = async () => {
    const { stdout } = await keeperCommand(['status'], { KEEPER_ENDPOINTS: server.endpoint })
    return [...foreseen, 'c/db has a secret', 'and a node takes'].filter(
      (words) => !stdout.replace(/\s+/g, ' ').includes(words),
    )
  }
  await expect.poll(status).toEqual([])
  expect(await Promise.all(['/c/large', '/c/db', '/c/taken'].map(textAt))).toEqual(['a: small\n', 'a: open\n', 'mine'])
  expect(await zk.names('/c/all')).toEqual(['bad', 'good', 'new:1', 'notes'])
  const rooms = await caller.discover('c/room')
  expect(rooms.all.map(({ name }) => name)).toEqual(['r1', 'zk-old:1'])
  expect(await run(0, 'ps', 'via=zookeeper')).toMatch(/zk-old:1 +c\/room +active.*ZooKeeper node \/c\/all\/good/)
  expect(await run(0, 'discover', 'c/room')).toContain('tcp=old:1')
  expect(await caller.command('c/room', 'any', {})).toMatchObject([{ instance: 'r1' }])
  await zk.must(remove('/c/taken'))
  await expect.poll(() => textAt('/c/taken')).toBe('{"a":1}')

  expect(await bridge('config: c/fine, to: /c/taken, format: json')).toContain('deletes what it wrote below /c/all')
  await expect.poll(() => zk.names('/c')).toEqual(['all', 'taken'])
  expect([await zk.names('/c/all'), rooms.all.length]).toEqual([['bad', 'good', 'notes'], 1])
})

test('a standby has no child, and a holder loses its child before it drains', async () => {
  const files = { '_keeper/roles/d/room.yaml': 'slots: 1', ...fileOf('role: d/room, to: /d, format: address') }
  await apply('bridge', files)
  let atDrain: unknown
  const holder = await running('d/room/r1', 'h:1', async () => {
    atDrain = await zk.names('/d')
  })
  await expect.poll(() => zk.names('/d')).toEqual(['h:1'])
  await running('d/room/r2', 'h:2')
  await holder.leave()
  expect(atDrain).toEqual([])
  await expect.poll(() => zk.names('/d')).toEqual(['h:2'])
})

test('a long poll and the SDK follow 3,000 children', async () => {
  await bridge('from: /e, role: e/room, format: address')
  const rooms = await (await running('e/gate/g1')).discover('e/room')
  const url = `http://${(server.ready as { http?: string }).http}/v1/discover/e/room?count=1`
  const headers = { 'if-none-match': (await fetch(url)).headers.get('etag') ?? '' }
  const poll = fetch(`${url}&wait=30s`, { headers })
  await expect.poll(() => fetch(url, { headers }).then(({ status }) => status)).toBe(304)
  await zk.must(
    multi(create('/e'), ...Array.from({ length: 3_000 }, (_, n) => create(`/e/h${n}:1`, '', Flag.ephemeral))),
  )
  expect(await (await poll).json()).toMatchObject([{ name: 'zk-h0:1', labels: { via: 'zookeeper' } }])
  await expect.poll(() => rooms.all.length).toBe(3_000)
  await zk.must([Op.closeSession])
  await expect.poll(() => rooms.all.length).toBe(0)
})

const springInstance = (port: number, status: string) =>
  JSON.stringify({ address: 'h', port, sslPort: port + 400, payload: { metadata: { instance_status: status } } })

test('a status that Spring sets in place takes an address from the callers of both sides, and gives it back', async () => {
  await zk.codes(create('/s'), create('/s/old', springInstance(1, 'OUT_OF_SERVICE'), Flag.ephemeral))
  await zk.must(create('/s/both', springInstance(2, 'UP'), Flag.ephemeral))
  await bridge('from: /s, role: s/room, format: curator', 'role: s/room, to: /s, format: curator')
  const rooms = await (await running('s/gate/g1')).discover('s/room')
  const found = () => rooms.all.map(({ addresses }) => addresses.ssl).sort()
  await expect.poll(found).toEqual(['h:402'])
  await zk.must(set('/s/old', springInstance(1, 'UP')))
  await expect.poll(found).toEqual(['h:401', 'h:402'])
  await zk.must(set('/s/both', springInstance(2, 'OUT_OF_SERVICE')))
  await expect.poll(found).toEqual(['h:401'])
  // The child of the later process shows that the bridge has planned the address of the earlier one.
  await running('s/room/r2', 'h:2')
  await running('s/room/r3', 'h:3')
  const ports = async () => {
    const texts = await Promise.all((await zk.names('/s')).map((name) => textAt(`/s/${name}`)))
    return texts.map((text) => JSON.parse(String(text)).port).sort()
  }
  await expect.poll(ports).toEqual([1, 2, 3])
})

test('a line for the address ssl gives the sslPort of a Curator instance', async () => {
  await zk.codes(create('/t'), create('/t/old', springInstance(1, 'UP'), Flag.ephemeral))
  await bridge('from: /t, role: t/room, format: curator, address: ssl')
  const rooms = await (await running('t/gate/g1')).discover('t/room')
  await expect.poll(() => rooms.all.map(({ addresses }) => addresses)).toEqual([{ ssl: 'h:401' }])
})

test('a vector weighs and drops the members of its ServerSet, and follows a change in place', async () => {
  const member = (port: number) =>
    JSON.stringify({ serviceEndpoint: { host: 'h', port }, status: 'ALIVE', shard: port })
  const vector = (weights: Record<string, number>) =>
    JSON.stringify({ vector: Object.entries(weights).map(([select, weight]) => ({ select, weight })) })
  await zk.codes(create('/v'), ...[1, 2, 3].map((n) => create(`/v/member_${n}`, member(n), Flag.ephemeral)))
  await zk.must(create('/v/vector_0', vector({ 'inet=H:1': -1, 'member=member_2': 0.5, 'shard=2': 0.5 })))
  await bridge('from: /v, role: v/room, format: serverset')
  const rooms = await (await running('v/gate/g1')).discover('v/room')
  const weights = () => Object.fromEntries(rooms.all.map(({ name, weight = 100 }) => [name, weight]))
  await expect.poll(weights).toEqual({ 'zk-h:2': 25, 'zk-h:3': 100 })
  await zk.must(set('/v/vector_0', vector({ 'shard=3': 0 })))
  await expect.poll(weights).toEqual({ 'zk-h:1': 100, 'zk-h:2': 100, 'zk-h:3': 0 })
  expect(await run(0, 'discover', 'v/room')).not.toContain('h:3')
  await zk.must(remove('/v/vector_0'))
  await expect.poll(weights).toEqual({ 'zk-h:1': 100, 'zk-h:2': 100, 'zk-h:3': 100 })
})

test('an import keeps the nodes of the bridge, and they take the readers of an imported parent', async () => {
  const source = await newKeeper(join(folder, 'source'))
  const acl = [{ scheme: 'ip', id: '127.0.0.1', permissions: Permission.all }]
  await (await newClient(source)).codes(create('/m', '', 0, acl), create('/m/config', 'old'), create('/m/other'))
  const files = { 'm/room.yaml': 'a: 1', ...fileOf('config: m/room, to: /m/config, format: json') }
  await apply('bridge', files, 0, '--wait', '100%')
  await run(0, 'import', 'zookeeper', `${portOf(source)}/m`, '--tree', '--replace')
  expect([await zk.names('/m'), await textAt('/m/config')]).toEqual([['config', 'other'], '{"a":1}'])
  const readers = async () => (await zk.must([Op.getAcl, (to) => to.text('/m/config')])).acl()
  await expect.poll(readers).toEqual([{ ...acl[0], permissions: Permission.read }])
})

test.runIf(curatorJars.every(existsSync) && hasPrometheus)('Curator and Prometheus find a process', async () => {
  const gate = await running('f/gate/g1', server.endpoint)
  await bridge(
    'role: f/gate, to: /services/gate, format: curator, payload: { "@class": java.util.HashMap, zone: bj }',
    'from: /services/gate, role: f/gate, format: curator',
    'role: f/gate, to: /sets/gate, format: serverset',
  )
  await expect.poll(() => zk.names('/sets/gate')).toEqual(['member_0000000000'])
  const job = { job_name: 'gate', serverset_sd_configs: [{ servers: [portOf(server)], paths: ['/sets/gate'] }] }
  const settings = { 'prometheus.yml': JSON.stringify({ scrape_configs: [job] }) }
  const prometheus = await startPrometheus(await writeTree(join(folder, 'prometheus'), settings))
  onTestFinished(() => prometheus.end())
  const program = join(import.meta.dirname, 'clients/CuratorDiscovery.java')
  const java = spawn('java', [...briefJvmFlags, '-cp', curatorJars.join(':'), program, portOf(server)])
  onTestFinished(() => void java.kill('SIGKILL'))
  expect(await once(createInterface(java.stdout), 'line')).toEqual([`gate http://${server.endpoint} {zone=bj}`])
  expect((await gate.discover('f/gate')).all.map(({ name }) => name)).toEqual(['g1', 'zk-127.0.0.1:2'])
  await expect
    .poll(() => prometheus.ask('targets'))
    .toMatchObject({
      activeTargets: [{ labels: { instance: server.endpoint } }],
    })
})

test('only an administrator changes the file, and its removal waits for approval', async () => {
  const lines = fileOf('config: a/room, to: /g, format: json')
  await apply('bridge', lines)
  expect(await apply('bridge', lines, 2, '--namespace', 'other')).toContain('only in the namespace default')
  const [admin = '', team = ''] = await Promise.all(
    ['admin', 'team'].map(async (name) => (await run(0, 'token', 'create', name)).split('\n')[0]),
  )
  const access = '[{ who: "token:admin", may: [all] }, { who: "token:team", may: [read, publish, deploy, write] }]'
  await apply('bridge', { '_keeper/access.yaml': access })
  token = team
  const own = fileOf('config: a/room, to: /team, format: json')
  expect(await apply('team', own, 1, '--takeover')).toContain('lacks the permission all')
  token = admin
  rmSync(join(folder, 'bridge/_keeper/zookeeper.yaml'))
  expect(await apply('bridge', {}, 4)).toContain('the bridge deletes all its nodes')
})
