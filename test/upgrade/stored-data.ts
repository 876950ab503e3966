/** Stores every kind of data with a released keeper, and reads all of it from a running keeper. */

import { expect } from 'vitest'
import { everything } from '../../keeper/src/model/read.js'
import type { Keyspace } from '../../keeper/src/store/types.js'
import type { RunningKeeper } from '../../keeper/src/types.js'
import { writeTree } from '../harness/tree.js'
import { create, createTtl, Flag, get, set } from '../zookeeper/client.js'
import { newClient } from '../zookeeper/servers.js'
import { eventually, listWith, type Site } from './site.js'

/** No session or lease expires during a test. */
const ttlMs = 300_000
export const leaseId = 4711n

/** Stores configs with history, a secret, a hold, a parked change set, sessions, keys and a lease. */
export async function storeConfigsAndKeys(site: Site): Promise<void> {
  await site.putSecret('redis', 'hunter2')
  for (const limit of [1, 2])
    await site.publish({
      'shop/till.yaml': `limit: ${limit}\npassword: \${secret:redis}`,
      'shop/till@zone=bj.yaml': 'limit: 100',
      'shop/common.json': JSON.stringify(listWith(`list ${limit}`)),
      'shop/held.toml': `limit = ${limit}`,
    })
  await site.run('rollback shop/held --to ~1')
  await writeTree(site.path('config'), { 'shop/held.toml': 'limit = 1' })
  const other = await writeTree(site.path('other'), { 'other/app.json': '{"a": 1}' })
  await site.run('apply', other)
  await site.run('apply --namespace staging', other)
  const [stays, leaves] = [await site.join('app-1', { cluster: 'other', ttlMs }), await site.join('till-9')]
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
  await kv.grantLease(ttlMs / 1000, { id: leaseId })
  await kv.put('leased', 'held', { lease: leaseId })
}

/** Stores the records of control, agents, rollouts and access, and ZooKeeper nodes of each kind. */
export async function storeControlAndTree(site: Site): Promise<void> {
  await site.publish({ '_keeper/roles/shop/till.yaml': 'slots: 1' })
  const till = await site.join('till-1', { ttlMs })
  // A handler that never ends leaves its event in the store.
  till.onEvent({ kind: 'instance.active', role: 'shop/web' }, () => new Promise(() => {}))
  till.onCommand('count', () => 7)
  till.run({ needsSlot: true })
  await till.lock('ledger')
  await site.run('cmd till-1 count')
  await site.startAgent({ KEEPER_TTL_MS: String(ttlMs) })
  await site.deploy(2, '1h')
  await expect.poll(() => site.run('ps shop/web'), eventually).toMatch(/active .*web-2/)
  for (const words of ['stop app-1', 'token create ci', 'profile off', 'control pause']) await site.run(words)

  const client = await newClient(site.deployment.cluster.process('n1'))
  for (const request of [
    create('/app', null),
    create('/app/plain', 'first'),
    set('/app/plain', 'second'),
    create('/app/queue-', 'job', Flag.sequential),
    create('/app/live', 'owner', Flag.ephemeral),
    create('/app/box', '', Flag.container),
    createTtl('/app/ttl', ttlMs),
    create('/app/private', '', 0, [{ permissions: 31, scheme: 'digest', id: 'user:hash' }]),
  ])
    await client.must(request)
}

/** Each key of a keyspace with its value, revisions and lease. */
export function keysOf({ member }: RunningKeeper, keyspace: Keyspace): Record<string, object> {
  const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1')
  const { kvs } = member.store.range(keyspace, { ...everything, key: Uint8Array.of(0), rangeEnd: Uint8Array.of(255) })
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
