/** Clients without a token or a certificate, at three keepers that get an access file. The tests run in order. */

import { execFile, spawnSync } from 'node:child_process'
import { createHash, randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { limits } from '../../keeper/src/base/limits.js'
import { Code } from '../../keeper/src/store/tree/types.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { until } from '../harness/keeper-process.js'
import { askWord, auth, create, exists, Flag, get, multiRead, ping, set, sync } from './client.js'
import { briefJvmFlags, listenFlags, newClient, portOf } from './servers.js'

const { noAuth, noNode } = Code
/** A busy machine does not miss it, and it ends well before the 40 s of the other sessions. */
const expiringSessionMs = 10_000
const hash = createHash('sha1').update('app:secret').digest('base64')
const line = (who: string, ...paths: string[]) => ({
  who,
  may: ['read', 'write'],
  on: paths.map((path) => `zk:${path}`),
})
const lines = [
  line(`digest:app:${hash}`, '/app'),
  line('digest:solr', '/solr'),
  line('sasl:*', '/kafka', '/kazoo'),
  line('ip:127.0.0.0/8', '/near', '/zookeeper'),
  line('ip:10.0.0.0/8', '/'),
  line('anonymous', '/public'),
]

let folder: string
let cluster: KeeperCluster
let token: string
const at = (name: string) => portOf(cluster.process(name))
const run = (...args: string[]) =>
  keeperCommand(args, { KEEPER_ENDPOINTS: cluster.running.join(), ...(token && { KEEPER_TOKEN: token }) })

async function access(verb: 'plan' | 'apply', given: object[]): Promise<string> {
  await writeFile(
    join(folder, 'access/_keeper/access.yaml'),
    JSON.stringify([{ who: 'token:admin', may: ['all'] }, ...given]),
  )
  const { code, stdout, stderr } = await run(verb, join(folder, 'access'))
  if (verb === 'apply') expect(code, stdout + stderr).toBe(0)
  return stdout + stderr
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-zookeeper-'))
  await mkdir(join(folder, 'access/_keeper'), { recursive: true })
  const jaas = join(folder, 'jaas.conf')
  await writeFile(jaas, 'Server { DigestLoginModule required user_kafka="sécret" user_solr="other" user_root="top"; };')
  const users = ['--zookeeper-jaas-file', jaas, '--zookeeper-super-user', 'root']
  cluster = await KeeperCluster.begin(folder, 3, [
    ...listenFlags,
    ...users,
    '--zookeeper-max-request',
    String(limits.zkRequestBytesMax),
  ])
  token = (await run('token', 'create', 'admin')).stdout.trim()
})
afterAll(async () => {
  await cluster?.end()
  await rm(folder, { recursive: true })
})

test('plan and apply of the first file name the clients of all members that lose what they use', async () => {
  const [holder, writer, reader] = [await newClient(at('n1')), await newClient(at('n2')), await newClient(at('n3'))]
  const kept = await newClient(at('n3'))
  await holder.must(create('/held', '', Flag.ephemeral))
  await writer.codes(auth('digest', 'app:secret'), create('/other'))
  await reader.codes(sync, get('/other'))
  await kept.codes(auth('digest', 'app:secret'), create('/app'), create('/app/last'))
  await newClient(at('n2'))
  const narrow = await access('plan', [line('digest:app', '/app'), line(`digest:app:${hash}`, '/app/last')])
  expect(narrow).toMatch(/loses write on zk:\/app$/m)
  expect(narrow).toContain('digest:app admits nobody at n2')
  expect(narrow).toContain('loses all access')
  for (const verb of ['plan', 'apply'] as const) {
    const named = (await access(verb, lines)).replace(/session 0x\w+, /g, '').match(/(?<=ZooKeeper client ).*/g)
    expect(named?.sort()).toEqual([
      expect.stringContaining('ip:127.0.0.1 + digest:app at n2, loses write on zk:/other'),
      expect.stringContaining('ip:127.0.0.1 at n1, loses its session and its ephemeral node /held'),
      expect.stringContaining('ip:127.0.0.1 at n3, loses read on zk:/other'),
    ])
  }
})

test('a client has the rights of all its identities, and a digest needs its password', async () => {
  const zk = await newClient(at('n1'))
  await zk.codes(sync, auth('digest', 'app:wrong'), auth('digest', `app:${hash}`), auth('digest', 'solr'))
  expect(await zk.codes(create('/public'), create('/near'), get('/app'), create('/solr'))).toEqual([
    0,
    0,
    noAuth,
    noAuth,
  ])
  const results = await zk.must(multiRead(get('/app')))
  expect([results.int(), results.boolean(), results.int()]).toEqual([-1, false, noAuth])
  await zk.codes(auth('digest', 'app:secret'), auth('digest', 'solr:other'))
  expect(await zk.codes(get('/app'), create('/solr'), get('/public'), get('/kafka'))).toEqual([0, 0, 0, noAuth])
  expect(await zk.codes(get('/keeper/feature_flags'), exists('/keeper/api_version'))).toEqual([noNode, noNode])
  await expect.poll(() => cluster.process('n1').errorOutput).toContain('read on zk:/kafka: check its password')
  expect(cluster.process('n1').errorOutput).not.toContain(hash)
  expect((await run('access', 'check', 'ip:127.0.0.9', 'write', 'zk:/near')).stdout).toContain('yes')
  expect((await keeperCommand(['ps', '--endpoints', cluster.running.join()])).stderr).toContain('asks for a token')
})

const printed = async (program: string, ...args: string[]) =>
  (
    await promisify(execFile)(program, [...args, at('n2')], {
      cwd: join(import.meta.dirname, 'clients'),
      timeout: 80_000,
    })
  ).stdout.trim()
const jar = '/usr/share/java/zookeeper.jar'
const python = '/usr/bin/python3'

test.runIf(existsSync(jar))('Java’s client logs in with SASL, and gets AuthFailed for a wrong password', async () => {
  expect(
    (await printed('java', ...briefJvmFlags, '-cp', `${jar}:/usr/share/java/slf4j-api.jar`, 'SaslLogin.java')).split(
      '\n',
    ),
  ).toEqual([
    ...['kafka SaslAuthenticated', "'sasl,'kafka", 'one'],
    ...['solr SaslAuthenticated', String(noAuth)],
    ...['root SaslAuthenticated', 'one'],
    'kafka AuthFailed',
  ])
  await expect.poll(() => cluster.process('n2').errorOutput).toContain('a SASL login failed: the password of')
})

test.runIf(spawnSync(python, ['-c', 'import kazoo, puresasl']).status === 0)('kazoo logs in with SASL', async () => {
  expect(await printed(python, 'kazoo_sasl.py')).toBe('sasl kafka')
})

test('a holder that loses its right is told "expired" before its lock is free, and another holder keeps its own', async () => {
  const [login, otherLogin] = [auth('digest', 'app:secret'), auth('digest', 'solr:other')]
  let [holder, other] = [await newClient(at('n1')), await newClient(at('n1'))]
  await holder.codes(login, create('/app/lock', '', Flag.ephemeral))
  await other.codes(otherLogin, create('/solr/lock', '', Flag.ephemeral))
  const admin = await newClient(at('n3'))
  await admin.must(auth('keeper', token))
  const brief = await newClient(at('n1'), { timeoutMs: expiringSessionMs })
  expect(await brief.codes(login, create('/app/brief', '', Flag.ephemeral))).toEqual([0, 0])
  const isCut = (zk: typeof holder) =>
    until('the end', () =>
      zk.ask(ping).then(
        () => undefined,
        () => true,
      ),
    )
  await Promise.all([access('apply', lines.slice(1)), isCut(holder), isCut(brief)])
  other = await newClient(at('n2'), other)
  expect(await other.codes(ping, otherLogin)).toEqual([0, 0])
  holder = await newClient(at('n2'), holder)
  await holder.must(login)
  await isCut(holder)
  for (const name of ['n1', 'n2']) expect((await newClient(at(name), holder)).session).toBe(0n)
  expect(await admin.codes(sync, exists('/app/lock'))).toEqual([0, 0])
  await expect.poll(() => admin.codes(exists('/app/brief'))).toEqual([noNode])
  expect(await other.codes(get('/solr/lock'))).toEqual([0])
})

test('mntr and plan tell of a member that is down, and it gets the largest request when it is back', async () => {
  const figures = () => Promise.all(cluster.running.map((endpoint) => askWord(at(cluster.nameAt(endpoint)), 'mntr')))
  const followers = async () => /zk_followers\t(\d)\nzk_synced_followers\t(\d)/.exec((await figures()).join())?.slice(1)
  const follower = async () =>
    cluster.nameAt(cluster.running[(await figures()).findIndex((one) => one.includes('\tfollower'))] ?? '')
  await expect.poll(followers).toEqual(['2', '2'])
  const down = await follower()
  await cluster.kill(down, 'SIGKILL')
  await expect.poll(followers).toEqual(['1', '1'])
  const zk = await newClient(at(await follower()))
  expect(await access('plan', lines)).toContain(`${down} did not answer`)
  const data = randomBytes(limits.zkRequestBytesMax - 20 - '/public'.length)
  await zk.must(set('/public', data))
  await expect(zk.ask(set('/public', Buffer.alloc(data.length + 1)))).rejects.toThrow('connection lost')
  await cluster.start(down)
  for (const name of cluster.names) {
    const reader = await newClient(at(name), { zxid: zk.zxid })
    expect((await reader.must(get('/public'))).buffer()?.equals(data)).toBe(true)
  }
})
