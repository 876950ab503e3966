import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { MembersResponse__Output } from '@keeper/proto'
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from 'vitest'
import type { KeeperClient } from '../../keeper/src/client/client.js'
import { recoverQuorum, restoreSnapshot } from '../../keeper/src/main.js'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { asking, putAt, statusAt, valueAt } from '../harness/asking.js'
import { keeperCommand } from '../harness/command-line.js'
import { epochOfNow, KeeperCluster } from '../harness/keeper-cluster.js'
import { KeeperProcess, longElections } from '../harness/keeper-process.js'

/** Clusters out of what is left of others: several members' snapshots, survivors and joining members. */

let folder: string
let cluster: KeeperCluster
const others: KeeperProcess[] = []
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-rebuilt-'))
  cluster = await KeeperCluster.begin(folder)
})
afterEach(() => Promise.all(others.splice(0).map((process) => process.kill('SIGKILL'))))
afterAll(async () => {
  await cluster.end()
  await rm(folder, { recursive: true })
})

const at = (name: string) => join(folder, name)
const run = async (endpoints: readonly string[], ...args: string[]) => {
  const { code, stdout, stderr } = await keeperCommand([...args, '--endpoints', endpoints.join(',')])
  expect(code, stderr).toBe(0)
  return stdout.trim()
}
const rolesAt = async ({ endpoint }: KeeperProcess) => {
  const list = (client: KeeperClient) => client.call<MembersResponse__Output>('members', 'List', {})
  return (await asking(endpoint, list)).members.map(({ role }) => role)
}

/** The timeout of `cluster`. A keeper gets it from the harness only if its options name its peers. */
const elections = longElections

async function start(name: string, dataDir: string, listenPeer: string, ...more: string[]): Promise<KeeperProcess> {
  const extra = ['--name', name, ...elections, ...more]
  const process = await KeeperProcess.start({ dataDir: at(dataDir), listenPeer, extra })
  others.push(process)
  return process
}

test('a snapshot restored to three folders is one cluster of a later epoch, which goes on and comes back', async () => {
  const epoch = epochOfNow()
  await putAt(cluster.endpoints[0] as string, 'a', '1')
  await run(cluster.endpoints, 'snapshot', 'save', at('file'))
  const founders = await Promise.all(['n1', 'n2', 'n3'].map(async (name) => ({ name, peer: await freeAddress() })))
  for (const { name } of founders)
    await restoreSnapshot({ file: at('file'), dataDir: at(`new-${name}`), name, founders, epoch })
  const startAll = () => Promise.all(founders.map(({ name, peer }) => start(name, `new-${name}`, peer)))
  const fresh = await startAll()
  for (const { endpoint } of fresh) expect(await valueAt(endpoint, 'a')).toBe('1')
  for (const [index, { endpoint }] of fresh.entries()) await putAt(endpoint, `b${index}`, '2')
  const said = await Promise.all(fresh.map(({ endpoint }) => statusAt(endpoint)))
  expect(new Set(said.map(({ clusterId, storeEpoch }) => `${clusterId} ${storeEpoch}`)).size).toBe(1)
  expect(Number(said[0]?.storeEpoch)).toBe(epoch)
  await Promise.all(fresh.map((keeper) => keeper.kill('SIGKILL')))
  for (const { endpoint } of await startAll()) expect(await valueAt(endpoint, 'b2')).toBe('2')
})

test('one of three survives: it goes on alone, takes new members in, and the old ones are of another cluster', async () => {
  await putAt(cluster.endpoints[0] as string, 'a', '1')
  // until all have it
  for (const endpoint of cluster.endpoints) expect(await valueAt(endpoint, 'a')).toBe('1')
  await cluster.end()
  await recoverQuorum(cluster.dataDirOf('n2'), at('alone'))
  const peer = await freeAddress()
  const alone = await start('n2', 'alone', peer)
  expect(await valueAt(alone.endpoint, 'a')).toBe('1')
  expect(await rolesAt(alone)).toEqual(['leader'])
  for (const name of ['n1', 'n3']) {
    const listens = await freeAddress()
    await run([alone.endpoint], 'member', 'add', `${name}=${listens}`)
    await start(name, `again-${name}`, listens, '--join', peer)
    await expect
      .poll(async () => (await rolesAt(alone)).filter((role) => role !== 'learner').length)
      .toBe(name === 'n1' ? 2 : 3)
  }
  await putAt(alone.endpoint, 'b', '2')
  await alone.kill('SIGKILL')
  for (const { endpoint } of others.slice(1)) expect(await valueAt(endpoint, 'b')).toBe('2')
  const listens = ['client', 'peer', 'http'].flatMap((port) => [`--listen-${port}`, '127.0.0.1:0'])
  const old = ['serve', '--name', 'n1', '--data-dir', at('mixed'), '--initial-cluster']
  const mixed = await keeperCommand([...old, `n1=${cluster.peerOf('n1')},n2=${others[1]?.ready.peer}`, ...listens])
  expect([mixed.code, mixed.stderr]).toEqual([1, expect.stringMatching(/E_MEMBER_|E_CLUSTER_/)])
})

test('a joining member that is killed before it has flushed anything comes back by itself, although it knew the founders only', async () => {
  const founders = await KeeperCluster.begin(at('founders'))
  onTestFinished(() => founders.end())
  const by = founders.peerOf('n1')
  const [peer, peer5] = [await freeAddress(), await freeAddress()]
  await run(founders.endpoints, 'member', 'add', `n4=${peer}`)
  const fourth = await start('n4', 'n4', peer, '--join', by)
  await fourth.kill('SIGKILL')
  // the others change meanwhile
  await run(founders.endpoints, 'member', 'add', `n5=${peer5}`)
  await start('n5', 'n5', peer5, '--join', by)
  const again = await start('n4', 'n4', peer)
  await expect.poll(async () => (await rolesAt(again)).filter((role) => role === 'follower').length).toBe(4)
  await putAt(again.endpoint, 'k', 'v')
})
