/** Stores every kind of data with a released keeper, and reads all of it from a running keeper. */

import { spawn } from 'node:child_process'
import { expect } from 'vitest'
import { everything } from '../../keeper/src/model/read.js'
import { DEPLOYED_LABEL } from '../../keeper/src/model/records/deploy.js'
import type { Keyspace, KeyValue } from '../../keeper/src/store/types.js'
import type { RunningKeeper } from '../../keeper/src/types.js'
import { keeperCommand } from '../harness/command-line.js'
import { writeTree } from '../harness/tree.js'
import { create, createTtl, Flag, get, set } from '../zookeeper/client.js'
import { newClient } from '../zookeeper/servers.js'
import { eventually, listWith, longTtlMs, outputOf, type Site } from './site.js'

export const leaseId = 4711n

/** The cluster version from which a release stores these records. */
const since = {
  problems: 8,
  placing: 9,
  retiredSecrets: 10,
  moves: 11,
  silent: 13,
  backups: 13,
  restarts: 13,
  faults: 14,
  waves: 14,
} as const

/** Stores each kind of record that the release of the site has. */
export async function storeEverything(site: Site): Promise<void> {
  await storeConfigsAndKeys(site)
  if (!site.release.isConfigOnly) await storeLaterKinds(site)
  // The hold comes last, because an apply may end it.
  await site.runAny('rollback shop/held --to ~1')
}

async function storeLaterKinds(site: Site): Promise<void> {
  const { clusterVersion } = site.release
  await storeControl(site)
  if (clusterVersion >= since.placing) await storePlacingAndJobs(site)
  await storeTree(site)
  if (clusterVersion >= since.moves) await storeMove(site)
  if (clusterVersion >= since.silent) await storeSilence(site)
  if (clusterVersion >= since.backups) await site.runAny('snapshot save', site.path('backup'))
  if (clusterVersion >= since.restarts) await storeRestart(site)
  if (clusterVersion >= since.waves) await storeWave(site)
  if (clusterVersion >= since.faults)
    await Promise.all([storeDemotion, storeRefusal, storeRendering].map((store) => store(site)))
  await site.runAny('control pause')
  if (clusterVersion >= since.problems) await awaitProblem(site, 'paused')
}

/** Stores configs with history, a secret with a former value, a parked change set, sessions, keys and a lease. */
async function storeConfigsAndKeys(site: Site): Promise<void> {
  if (site.release.clusterVersion >= since.retiredSecrets) await site.putSecret('redis', 'former value')
  await site.putSecret('redis', 'hunter2')
  for (const limit of [1, 2])
    await site.publish({
      'shop/till.yaml': `limit: ${limit}\npassword: \${secret:redis}`,
      'shop/till@zone=bj.yaml': 'limit: 100',
      'shop/common.json': JSON.stringify(listWith(`list ${limit}`)),
      'shop/held.toml': `limit = ${limit}`,
    })
  const other = await writeTree(site.path('other'), { 'other/app.json': '{"a": 1}' })
  await site.runAny('apply', other)
  await site.runAny('apply --namespace staging', other)
  const [stays, leaves] = [await site.join('app-1', { cluster: 'other' }), await site.join('till-9')]
  await stays.config('other/app')
  await leaves.config('shop/till')
  await leaves.leave()
  const emptied = await writeTree(other, { 'other/app.json': '{}' })
  expect(await site.deployment.keeper('apply', emptied)).toMatchObject({ code: 4 })

  const { kv } = stays
  await kv.put('deleted', 'past')
  await kv.delete('deleted')
  await kv.put(Uint8Array.of(0, 255), Buffer.alloc(500_000, 'large'))
  await Promise.all(Array.from({ length: 200 }, (_, at) => kv.put(`many/${at % 100}`, String(at))))
  await kv.grantLease(longTtlMs / 1000, { id: leaseId })
  await kv.put('leased', 'held', { lease: leaseId })
}

/** Stores the records of control, agents, rollouts and access. */
async function storeControl(site: Site): Promise<void> {
  await site.publish({ '_keeper/roles/shop/till.yaml': 'slots: 1' })
  const till = await site.join('till-1')
  // A handler that never ends leaves its event in the store.
  till.onEvent({ kind: 'instance.active', role: 'shop/web' }, () => new Promise(() => {}))
  till.onCommand('count', () => 7)
  till.run({ needsSlot: true })
  await till.lock('ledger')
  await site.runAny('cmd till-1 count')
  await site.startAgent()
  await site.deploy(2, '1h')
  await site.deployment.until('shop/web', ({ up, version }) => up && version.includes('web-2'))
  for (const words of ['stop app-1', 'token create ci', 'profile off']) await site.runAny(words)
}

/** Stores the pin of a data folder, the run of a job, and a failed preflight, which stays while the agent is there. */
async function storePlacingAndJobs({ deployment }: Site): Promise<void> {
  const roles = {
    db: { deploy: { command: ['sleep', '600'], data: true } },
    bill: { deploy: { at: '0 0 29 2 *', command: ['true'] } },
    // With one host, only a role with data gets a preflight.
    typo: { deploy: { command: ['no-such-program'], data: true } },
  }
  outputOf(await deployment.apply(roles))
  await deployment.until('shop/db')
  await deployment.until('shop/typo', ({ reason }) => reason.includes('no-such-program'))
  await deployment.until('shop/bill', ({ state }) => state === 'scheduled')
  await deployment.client.call('deploy', 'Restart', { target: 'bill-0' })
  await expect
    .poll(() => deployment.client.call('deploy', 'Runs', {}), eventually)
    .toMatchObject({ runs: [{ result: 'succeeded' }] })
}

/** Moves a node into the tree with the calls of `keeper import zookeeper --tree`. */
async function storeMove({ deployment: { client } }: Site): Promise<void> {
  const move = { root: '/app/moved', run: 'first-run' }
  const node = {
    path: move.root,
    data: Buffer.from('imported'),
    acl: [{ permissions: 31, scheme: 'world', id: 'anyone' }],
  }
  await client.call('zookeeper', 'CloseSubtree', { ...move, purpose: 'move', source: 'zookeeper.example:2181' })
  await client.call('zookeeper', 'Import', { ...move, step: 1, nodes: [node] })
  await client.call('zookeeper', 'OpenSubtree', { ...move, nodes: 1 })
}

/** Stores the last state of an active process whose session has expired. */
async function storeSilence(site: Site): Promise<void> {
  const { deployment, release } = site
  const { endpoints } = deployment.cluster
  const options = { cluster: 'shop', role: 'mute', instance: 'mute-1', endpoints, stateDir: false, ttlMs: 3_000 }
  const code = `import('@keeper/sdk').then(async ({ Keeper }) => (await Keeper.join(${JSON.stringify(options)})).run({}))`
  const child = spawn(process.execPath, ['--eval', code], { cwd: release.folder, stdio: 'ignore' })
  const listed = (): Promise<string> => site.runAny('discover shop/mute')
  try {
    await expect.poll(listed, eventually).toContain('mute-1')
  } finally {
    child.kill('SIGKILL')
  }
  await expect.poll(listed, eventually).toContain('unknown')
}

/** Stores the request to restart a process for a start-only key. No agent runs that process, so the request stays. */
async function storeRestart(site: Site): Promise<void> {
  const schema = JSON.stringify({ properties: { buckets: { onChange: 'restart' } } })
  const publish = async (buckets: number): Promise<string> =>
    site.runAny(
      'apply',
      await writeTree(site.path('cache'), { 'cache/app.yaml': `buckets: ${buckets}`, 'cache/app.schema.json': schema }),
    )
  await publish(1)
  const cache = await site.join('app-2', { cluster: 'cache', labels: { [DEPLOYED_LABEL]: '1' } })
  await cache.config('cache/app')
  await publish(2)
  await expect.poll(() => site.runAny('ledger cache/app'), eventually).toContain('needs restart')
}

/** Stores the end of a change in waves, an approval ahead of its wave, and the role file for `storeDemotion`. */
async function storeWave(site: Site): Promise<void> {
  const { cluster, client } = site.deployment
  await writeTree(site.path('waves'), {
    'keeper-sites.yaml': JSON.stringify({ sites: { bj: { endpoints: cluster.endpoints } }, watch: '100ms' }),
    'config/waves/app.yaml': 'a: 1',
    'config/_keeper/roles/waves/frail.yaml': 'slots: 1',
  })
  const env = { KEEPER_SITES: site.path('waves/keeper-sites.yaml') }
  outputOf(await keeperCommand(['apply', site.path('waves/config'), '--source', 'waves', '--site', 'all'], env))
  await client.call('control', 'ApproveAhead', {
    id: '7c1d90e24b6a-1',
    filesDigest: 'f'.repeat(64),
    names: ['waves/app'],
  })
}

/** Stores that a process has lost its slot by ill health. */
async function storeDemotion(site: Site): Promise<void> {
  const started: string[] = []
  for (const name of ['frail-1', 'frail-2']) {
    const keeper = await site.join(name, { cluster: 'waves' })
    keeper.health(() => started[0] !== name || new Error('ill'))
    keeper.run({ needsSlot: true, start: () => void started.push(name) })
  }
  await expect.poll(() => started, { timeout: 60_000 }).toHaveLength(2)
}

/** Stores a value that a process has refused. */
async function storeRefusal(site: Site): Promise<void> {
  const publish = async (limit: number): Promise<string> =>
    site.runAny('apply', await writeTree(site.path('picky'), { 'picky/app.yaml': `limit: ${limit}` }))
  await publish(1)
  const picky = await site.join('app-3', { cluster: 'picky' })
  await picky.config('picky/app', { validate: ({ limit }) => void expect(limit).toBe(1) })
  await publish(2)
  await expect.poll(() => site.runAny('ledger picky/app'), eventually).toContain('rejected')
}

/** Stores the rendered files of a program with the SDK, and an instance that their list leaves out. */
async function storeRendering(site: Site): Promise<void> {
  const run = async (name: string, addresses: Record<string, string>) => (await site.join(name, { addresses })).run({})
  await run('api-1', { http: '127.0.0.1:1' })
  const list = '{{#instances shop/api}}\n{{addresses.http}}\n{{/instances}}\n'
  await writeTree(site.path('config'), { 'shop/lb.json': JSON.stringify({ list }), 'shop/page.json': '{"a": 1}' })
  const lb = { deploy: { command: ['sleep', '600'], signal: 'WINCH', render: { 'shop/lb#/list': 'list' } } }
  const page = {
    deploy: { artefact: { from: 'web-2.mjs' }, command: ['node', 'web-2.mjs'], render: { 'shop/page': 'page.json' } },
  }
  outputOf(await site.deployment.apply({ lb, page }))
  await Promise.all(['shop/lb', 'shop/page'].map((role) => site.deployment.until(role)))
  await run('api-2', {})
  await awaitProblem(site, 'unlisted')
}

/** Waits until the leader has stored a problem of this kind. */
async function awaitProblem({ deployment }: Site, kind: string): Promise<void> {
  const list = () => deployment.client.call('problems', 'List', {})
  await expect.poll(async () => (await list()).problems.map((problem) => problem.kind), eventually).toContain(kind)
}

/** Stores ZooKeeper nodes of each kind. */
async function storeTree(site: Site): Promise<void> {
  const client = await newClient(site.deployment.cluster.process('n1'))
  for (const request of [
    create('/app', null),
    create('/app/plain', 'first'),
    set('/app/plain', 'second'),
    create('/app/queue-', 'job', Flag.sequential),
    create('/app/live', 'owner', Flag.ephemeral),
    create('/app/box', '', Flag.container),
    createTtl('/app/ttl', longTtlMs),
    create('/app/private', '', 0, [{ permissions: 31, scheme: 'digest', id: 'user:hash' }]),
  ])
    await client.must(request)
}

const allKeys = { ...everything, key: Uint8Array.of(0), rangeEnd: Uint8Array.of(255) }

/** Each key of a keyspace with its value, revisions and lease. */
export const keysOf = ({ member }: RunningKeeper, keyspace: Keyspace): Record<string, object> =>
  byKey(member.store.range(keyspace, allKeys).kvs)

/** As `keysOf`, for the system keyspace at an earlier revision. */
export const systemKeysAt = async ({ member }: RunningKeeper, revision: number): Promise<Record<string, object>> =>
  byKey((await member.store.rangeAt('system', { ...allKeys, revision })).kvs)

function byKey(kvs: readonly KeyValue[]): Record<string, object> {
  const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1')
  return Object.fromEntries(
    kvs.map(({ key, value, createRevision, modRevision, version, lease }) => [
      text(key),
      { value: text(value), createRevision, modRevision, version, lease },
    ]),
  )
}

/** The data and stat of each node below `/app`, or the error code where its ACL forbids the read. */
export async function nodesOf({ addresses }: RunningKeeper): Promise<Record<string, unknown>> {
  if (addresses.zookeeper === undefined) return {}
  const client = await newClient(addresses.zookeeper)
  const statInts = 17
  const nodes: Record<string, unknown> = {}
  for (const name of await client.names('/app')) {
    const { code, body } = await client.ask(get(`/app/${name}`))
    nodes[name] = code || [String(body.buffer()), Array.from({ length: statInts }, () => body.int())]
  }
  return nodes
}
