/** The files of this example, with a Java program and a Python venv, through the usual work of ops. Each test builds on the last. */

import { execFile } from 'node:child_process'
import { createHash, randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync, statSync } from 'node:fs'
import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { get } from 'node:http'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { readStates } from '../../agent/src/state/state-file.js'
import { otherPids, statOf } from '../../agent/src/system/proc.js'
import { Tree } from '../../agent/src/system/tree.js'
import { Deployment } from '../../test/harness/deployment.js'
import { writeTree } from '../../test/harness/tree.js'

const MiB = 2 ** 20
const hosts = ['h1', 'h2']
/** Only root can start programs as another user. */
const user = userInfo().uid === 0 ? 'nobody' : userInfo().username
const download = randomBytes(32 * MiB)

const server = (command, from, http) =>
  JSON.stringify({
    deploy: { command: [...command, '{ports.http}'], artefact: { from }, ports: { http }, up: 'http/' },
  })
const others = {
  'config/_keeper/roles/shop/java.json': server(['java', '-jar', 'app.jar'], 'app.jar', '18860-18879'),
  'config/_keeper/roles/shop/python.json': server(
    ['venv/bin/python', '-m', 'http.server', '-b', '127.0.0.1'],
    'python',
    '18880-18899',
  ),
  'srv/python/index.html': 'python',
  'App.java': `class App { public static void main(String[] args) throws Exception {
    var address = new java.net.InetSocketAddress("127.0.0.1", Integer.parseInt(args[0]));
    var server = com.sun.net.httpserver.HttpServer.create(address, 0);
    server.createContext("/", one -> { one.sendResponseHeaders(200, 0); one.getResponseBody().write("java".getBytes()); one.close(); });
    server.start(); } }`,
}

let keys: string
let site: Deployment
let password = 'first-password'
/** The roles that run no server. */
const idle = new Set(['shop/report'])
/** The session of each process that a test has seen. */
const sessions = new Set<number>()

const run = async (command, args, env = {}) =>
  (await promisify(execFile)(command, args, { cwd: site.folder, env: { ...process.env, ...env } })).stdout.trim()

async function keeper(...args) {
  const { code, stdout, stderr } = await site.keeper(...args)
  expect(code, `${stdout}${stderr}${site.said}`).toBe(0)
  return stdout
}

async function storePassword(verb) {
  await writeFile(join(keys, 'password'), password)
  await keeper('secret', verb, 'shop/redis-password', '--from-file', join(keys, 'password'))
}

async function edit(file, from, to) {
  const path = join(site.folder, 'config', file)
  expect(readFileSync(path, 'utf8')).toContain(from)
  await writeFile(path, readFileSync(path, 'utf8').replace(from, to))
}

/** Waits until all servers of a target are up and meet a condition. */
async function servers(target = '', isWanted = (_one) => true) {
  const all = await site.until(target, (one) => idle.has(one.role) || (one.up && isWanted(one)))
  const found = all.filter(({ role }) => !idle.has(role))
  for (const { pid } of found) sessions.add(statOf(pid)?.session ?? pid)
  return found
}

/** By session, because nginx and Redis overwrite the environment that `site.pids` reads. */
const allPids = () => otherPids().filter((pid) => sessions.has(statOf(pid)?.session ?? -1))
const pidsOf = (all) => Object.fromEntries(all.map(({ name, pid }) => [name, pid]))
const portOf = ({ addresses }) => Object.values<string>(addresses)[0]?.split(':').at(-1)
const urlOf = (one, path = '') => `http://127.0.0.1:${portOf(one)}/${path}`
const sumOf = (bytes) => createHash('sha256').update(bytes).digest('hex')

async function pages(role, path = '') {
  const page = async (one) => (await fetch(urlOf(one, path), { headers: { connection: 'close' } })).text()
  return Promise.all((await servers(`shop/${role}`)).map(page))
}

async function redis(...words) {
  const [cache] = await servers('shop/cache')
  return run('redis-cli', ['-p', portOf(cache), ...words], { REDISCLI_AUTH: password }).catch(String)
}

async function expectAnswers(version) {
  expect(await pages('edge', 'version.txt')).toEqual([`${version}\n`, `${version}\n`])
  expect((await pages('api')).map((text) => JSON.parse(text).version)).toEqual([version, version])
  expect([await pages('java'), await pages('python'), await redis('ping')]).toEqual([['java'], ['python'], 'PONG'])
}

beforeAll(async () => {
  keys = await mkdtemp(join(tmpdir(), 'keeper-key-'))
  await writeFile(join(keys, 'key'), randomBytes(32).toString('base64'), { mode: 0o600 })
  site = await Deployment.begin(1, { user, extra: ['--secret-key-file', join(keys, 'key')] })
  for (const folder of ['config', 'programs'])
    await cp(join(import.meta.dirname, folder), join(site.folder, folder), { recursive: true })
  // postgres.long.test.ts runs this role.
  for (const file of ['_keeper/roles/shop/db.yaml', 'shop/db.yaml']) await rm(join(site.folder, 'config', file))
  await writeTree(site.folder, others)
  const builds = [
    'programs/pack.sh srv 1.0.0',
    'javac App.java && jar --create --file srv/app.jar --main-class App App.class',
    '/usr/bin/python3 -m venv --copies --without-pip srv/python/venv',
  ]
  await Promise.all([
    ...builds.map((script) => run('sh', ['-c', script])),
    ...hosts.map((host) => site.startAgent(host)),
    storePassword('put'),
  ])
})

afterAll(async () => {
  for (const host of hosts) {
    await site.killAgent(host)
    for (const { started } of readStates(join(site.folder, host), () => {}))
      if (started) await new Tree(started.id, started.launch.marker).end()
  }
  await site.end()
  await rm(keys, { recursive: true })
  expect(allPids()).toEqual([])
})

test('nginx, HAProxy, Redis, npm start, Java and a venv answer as a user without rights', async () => {
  await Promise.all([
    keeper('check', join(import.meta.dirname, 'config')),
    keeper('apply', join(site.folder, 'config')),
  ])
  expect(await servers()).toHaveLength(8)
  await expectAnswers('1.0.0')
  const owners = new Set(allPids().map((pid) => statSync(`/proc/${pid}`).uid))
  expect([...owners]).toEqual([Number(await run('id', ['-u', user]))])
  await expect.poll(() => pages('lb')).toEqual([expect.stringContaining('"version":"1.0.0"')])
})

describe.concurrent('side by side', () => {
  test('the job runs, and has a record and a log', async ({ expect }) => {
    await keeper('restart', 'shop/report')
    await expect.poll(() => keeper('runs', 'shop/report')).toContain('succeeded')
    expect(await keeper('logs', 'report-0')).toContain('sold out: cup')
  })

  test('Redis saves 200 MiB under a limit of 300, and keeps every key across a rotated password', async ({
    expect,
  }) => {
    const [before] = await servers('shop/cache')
    const digest = "local sum = '' for i = 1, 3300 do sum = redis.sha1hex(sum .. redis.call('get', i)) end return sum"
    await redis('eval', "for i = 1, 3300 do redis.call('set', i, string.rep(redis.sha1hex(i), 1600)) end", '0')
    const sum = await redis('eval', digest, '0')
    expect(sum).toMatch(/^[\da-f]{40}$/)
    expect(Number(/used_memory_rss:(\d+)/.exec(await redis('info', 'memory'))?.[1])).toBeGreaterThan(200 * MiB)

    // The save lasts 3 s, so that the agent measures the fork. No save at the stop may hide a failed one.
    expect(await redis('config', 'set', 'rdb-key-save-delay', '1000', 'save', '')).toBe('OK')
    expect(await redis('bgsave')).toBe('Background saving started')
    await expect.poll(() => redis('info', 'persistence')).toContain('rdb_changes_since_last_save:0')
    expect(await servers('shop/cache')).toMatchObject([{ pid: before.pid, restarts: 0 }])
    await keeper('restart', 'shop/cache')
    await servers('shop/cache', ({ pid }) => pid !== before.pid)
    await expect.poll(() => redis('eval', digest, '0')).toBe(sum)

    expect(await redis('set', 'unsaved', 'kept')).toBe('OK')
    const former = password
    password = 'second-password'
    await storePassword('rotate')
    await expect.poll(() => redis('get', 'unsaved')).toBe('kept')
    expect(await redis('eval', digest, '0')).toBe(sum)
    expect(await redis('auth', former)).toContain('WRONGPASS')
  })

  test('a new version reaches nginx and the service, whose old server gets SIGTERM behind npm', async ({ expect }) => {
    await writeFile(join(site.folder, 'programs/site/public/large.bin'), download)
    await run('programs/pack.sh', ['srv', '1.1.0'])
    for (const role of ['edge', 'api']) await edit(`_keeper/roles/shop/${role}.yaml`, '1.0.0', '1.1.0')
    await keeper('apply', join(site.folder, 'config'), '--wait', '100%')
    expect(await pages('edge', 'version.txt')).toEqual(['1.1.0\n', '1.1.0\n'])
    for (const page of await pages('api')) expect(page).toContain('"version":"1.1.0"')
    await expect.poll(() => pages('lb')).toEqual([expect.stringContaining('"version":"1.1.0"')])
    expect(await keeper('logs', 'api-0')).toMatch(/got SIGTERM.*answered all requests/s)
  })
})

test('nginx refuses a broken config, and serves the old one', async () => {
  const before = pidsOf(await servers())
  await edit('shop/edge.yaml', 'root public;', 'rot public;')
  const { code, stdout, stderr } = await site.keeper('apply', join(site.folder, 'config'), '--wait', '100%')
  expect([code, stdout + stderr]).toEqual([5, expect.stringContaining('unknown directive "rot"')])
  await expectAnswers('1.1.0')
  expect(pidsOf(await servers())).toEqual(before)
})

test('a slow download from nginx arrives whole across keeper restart', async () => {
  const [edge] = await servers('edge-0')
  const [response] = await once(get(urlOf(edge, 'large.bin'), { agent: false }), 'response')
  const restart = keeper('restart', 'edge-0')
  // Nothing is read before nginx has its signal, and the file is larger than the buffers of the sockets.
  await expect.poll(() => fetch(urlOf(edge)).then(Boolean, () => false)).toBe(false)
  expect(await keeper('ps', 'edge-0')).toContain('stopping')
  expect(sumOf(Buffer.concat(await response.toArray()))).toBe(sumOf(download))
  await restart
  await servers('edge-0', ({ pid }) => pid !== edge.pid)
})

test('a restart of the agents changes no pid and sends no signal', async () => {
  // The processes of an agent leave discovery while it is down, so HAProxy would reload.
  await keeper('stop', 'shop/lb')
  await site.until('shop/lb', ({ pid }) => pid === 0)
  idle.add('shop/lb')
  const before = await servers()
  const signals = () =>
    hosts.map((host) => run('sh', ['-c', `cat ${host}/processes/*/log | grep -E 'SIG[A-Z]+' || true`]))
  const [pids, lines] = [allPids(), await Promise.all(signals())]
  await Promise.all([site.killAgent('h1', 'SIGTERM'), site.killAgent('h2', 'SIGKILL')])
  await expect(fetch(urlOf(before.find(({ name }) => name === 'edge-0')))).resolves.toMatchObject({ status: 200 })
  await Promise.all(hosts.map((host) => site.startAgent(host)))
  await expect.poll(() => keeper('ledger', 'shop/edge')).toMatch(/(?:applied.*){2}/s)
  await expectAnswers('1.1.0')
  expect(pidsOf(await servers())).toEqual(pidsOf(before))
  expect([allPids(), await Promise.all(signals())]).toEqual([pids, lines])
})

test('a drain moves all but Redis, and says that its data holds it', async () => {
  const [cache] = await servers('shop/cache')
  const { code, stdout, stderr } = await site.keeper('host', 'drain', cache.host)
  expect(code).not.toBe(0)
  expect(stdout + stderr).toContain('has the data of cache-0')
  expect(await keeper('ps', 'cache-0')).toContain(`it cannot leave ${cache.host}: its data is there`)
  await servers()
  const left = (await site.placements('')).filter(({ host, role }) => host === cache.host && role !== 'shop/lb')
  expect(pidsOf(left)).toEqual({ 'cache-0': cache.pid })
  await expectAnswers('1.1.0')
  expect(await redis('dbsize')).toBe('3301')
})

test('keeper ps names a missing interpreter', async () => {
  await writeTree(site.folder, { 'srv/old.py': '#!/usr/bin/python1.5\n' })
  await site.apply({ old: { deploy: { command: ['./old.py'], artefact: { from: 'old.py' } } } })
  await expect.poll(() => keeper('ps', 'shop/old')).toMatch(/interpreter.*\/usr\/bin\/python1\.5/)
})
