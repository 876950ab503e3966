/** Two SolrCloud nodes under a chroot. The death of a keeper must cause no election, and that of a node must. */

import assert from 'node:assert/strict'
import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import { get } from '../zookeeper/client.js'
import { type Argv, hangsAfterMs, type Program } from './program.js'
import { confined, javaWith, source } from './set-up.js'
import type { Scenario, Site } from './site.js'

const sessionTimeoutMs = 30_000
/** A create that the kill has broken waits 45 s for its replicas. Others take about a second. */
const createTimeoutMs = 20_000
/** More documents than a run can index. */
const rowsMax = 1_000_000
const chroot = '/solr'
const configSet = 'ids'
const overseer = `${chroot}/overseer_elect/leader`
const shardLeader = `${chroot}/collections/orders/leaders/shard1/leader`

interface SolrNode {
  readonly program: Program
  /** Its name in `live_nodes`. */
  readonly name: string
  readonly url: string
}

export const solr: Scenario = async () => {
  const java = await javaWith('solr', 'SolrNode')
  return async (site) => {
    await site.startKeepers()
    return surviveKill(site, [...(await confined(java, site.folder)), `-Dsolr.install.dir=${site.folder}`])
  }
}

async function surviveKill(site: Site, java: Argv): Promise<string> {
  const zkHost = `${site.addresses.join()}${chroot}`
  const zkTool = (...args: string[]): Promise<unknown> =>
    site.start('solr zk', [...java, 'org.apache.solr.cli.SolrCLI', 'zk', ...args]).output()
  await zkTool('mkroot', chroot, '--zk-host', site.addresses.join())
  await zkTool('upconfig', '--conf-name', configSet, '--conf-dir', source('solr/conf'), '--zk-host', zkHost)

  // No other node runs yet, so the first becomes the overseer and the shard's leader.
  const first = await startNode(site, java, zkHost, 'first')
  await createCollection(first, 'orders')
  const second = await startNode(site, java, zkHost, 'second')
  const replica = `collection=orders&shard=shard1&node=${second.name}&waitForFinalState=true`
  await call(second, `admin/collections?action=ADDREPLICA&${replica}`)
  const liveNodes = [first, second].map(({ name }) => `${chroot}/live_nodes/${name}`)
  const registration = (): Promise<unknown> => site.nodes(...liveNodes, overseer, shardLeader)
  const namesIn = (path: string): Promise<string[]> => site.withClient((client) => client.names(`${chroot}/${path}`))
  const before = await registration()
  assert(await holdsBothRoles(site, first))
  await site.leadAtOwner(overseer, sessionTimeoutMs)

  const collections = ['orders']
  const ids: string[] = []
  let attempts = 0
  let broken: string | undefined
  const makeCollection = async (): Promise<void> => {
    const collection = `collection-${attempts++}`
    try {
      await createCollection(second, collection, createTimeoutMs)
    } catch (error) {
      // The kill may lose the reply to a write, which Solr then repeats. A repeated delete fails the create in flight.
      // A repeated message to the overseer adds a second replica that never starts.
      if (broken || !first.program.log.includes('zkClient has disconnected')) throw error
      console.log(`  the kill broke the create of ${collection}`)
      broken = collection
      return
    }
    collections.push(collection)
    await indexAndFind(second, collection, 'first')
  }
  const index = async (): Promise<void> => {
    const id = `document-${ids.length}`
    await indexAndFind(second, 'orders', id)
    ids.push(id)
  }
  await site.killLeaderDuring([makeCollection, index], sessionTimeoutMs)
  assert.deepEqual(await registration(), before, 'a node lost its session, or Solr had an election')
  const stored = (await namesIn('collections')).filter((name) => name !== broken)
  assert.deepEqual(stored, collections.sort())
  for (const node of [first, second]) assert.deepEqual(await idsInReplica(node), ids.toSorted())
  console.log(`  ${collections.length} collections survived, and ${ids.length} documents are in both replicas`)

  await first.program.kill()
  await second.program.until('its election', () => holdsBothRoles(site, second))
  assert.deepEqual(await namesIn('live_nodes'), [second.name])
  await index()
  assert.deepEqual(await idsInReplica(second), ids.toSorted())
  await createCollection(second, 'afterwards')
  await indexAndFind(second, 'afterwards', 'first')
  console.log('  the second node replaced the killed one with all documents; a new collection works')

  const { lucene } = await call<{ lucene: Record<string, string> }>(second, 'admin/info/system')
  const [, client] = /zookeeper\.version=([\d.]+)/.exec(second.program.log) ?? []
  return `Solr ${lucene['solr-spec-version']}, ZooKeeper client ${client}`
}

async function startNode(site: Site, java: Argv, zkHost: string, name: string): Promise<SolrNode> {
  console.log(`  starting the ${name} node`)
  const home = join(site.folder, name)
  await cp(source('solr/solr.xml'), join(home, 'solr.xml'))
  const port = await freePort()
  const properties = { 'solr.solr.home': home, port, zkHost, zkClientTimeout: sessionTimeoutMs }
  const flags = Object.entries(properties).map(([property, value]) => `-D${property}=${value}`)
  const program = site.start(name, [...java, ...flags, 'SolrNode'])
  const node = { program, name: `127.0.0.1:${port}_solr`, url: `http://127.0.0.1:${port}/solr` }
  await program.until('its start', () => call(node, 'admin/info/health').catch(() => undefined))
  return node
}

/** Whether the keepers name `node` as the overseer and as the leader of the shard. */
function holdsBothRoles(site: Site, node: SolrNode): Promise<boolean> {
  return site.withClient(async (client) => {
    const replies = await Promise.all([overseer, shardLeader].map((path) => client.ask(get(path))))
    return replies.every(({ code, body }) => code === 0 && body.text().includes(node.name))
  })
}

/** Gives Solr's answer, and throws if it is an error. */
async function call<T = object>({ url }: SolrNode, path: string, request: RequestInit = {}): Promise<T> {
  const response = await fetch(`${url}/${path}`, { signal: AbortSignal.timeout(hangsAfterMs), ...request })
  const answer = await response.text()
  assert(response.ok, `${path}: ${response.status} ${answer}`)
  return JSON.parse(answer)
}

const createCollection = (node: SolrNode, name: string, timeoutMs = hangsAfterMs): Promise<unknown> =>
  call(node, `admin/collections?action=CREATE&name=${name}&numShards=1&collection.configName=${configSet}`, {
    signal: AbortSignal.timeout(timeoutMs),
  })

async function search(node: SolrNode, collection: string, query: string): Promise<string[]> {
  const { response } = await call<{ response: { docs: { id: string }[] } }>(node, `${collection}/select?${query}`)
  return response.docs.map(({ id }) => id).sort()
}

/** Asks only the node's own replica of `orders`. */
const idsInReplica = (node: SolrNode): Promise<string[]> =>
  search(node, 'orders', `q=*:*&rows=${rowsMax}&distrib=false`)

async function indexAndFind(node: SolrNode, collection: string, id: string): Promise<void> {
  await call(node, `${collection}/update?softCommit=true`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify([{ id }]),
  })
  assert.deepEqual(await search(node, collection, `q=id:${id}`), [id])
}
