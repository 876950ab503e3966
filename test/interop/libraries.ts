/**
 * One check for kazoo, Curator and go-zookeeper. A small program for each library answers these requests:
 *
 *   version, session         the library's version, the session's id
 *   lock PATH, unlock PATH   `ok`, once the library's lock recipe has done it
 *   append VALUE             the path of a new sequential node, or `unknown` after a connection loss
 *   watch PATH               the node's value; sets a watch
 *   changed PATH             the node's value, once that watch has fired
 */

import assert from 'node:assert/strict'
import { join } from 'node:path'
import { create, get, set } from '../zookeeper/client.js'
import type { Argv, Program } from './program.js'
import { goClient, javaWith, pythonWith, source } from './set-up.js'
import type { Scenario, Site } from './site.js'

const sessionTimeoutMs = 15_000

export const kazoo: Scenario = async () => {
  const python = join(await pythonWith('kazoo'), 'bin/python')
  return async (site) => {
    const version = await surviveKill(site, [python, source('python/kazoo_client.py')])
    assert.deepEqual(await recipes(site, [python, source('python/kazoo_recipes.py')]), [
      'watch one two',
      'transaction BadVersionError None',
      'acl secret',
      'queue a b',
      'lock True False',
      'lock after its holder left True',
    ])
    return version
  }
}

export const curator: Scenario = async () => {
  const java = await javaWith('curator', 'CuratorClient', 'CuratorRecipes')
  return async (site) => {
    const version = await surviveKill(site, [...java, 'CuratorClient'])
    assert.deepEqual(await recipes(site, [...java, 'CuratorRecipes']), [
      'cache one two',
      'multiRead two -101 [config]',
      'counter 1 2',
      'held lock false',
      'leader first',
      'leader second',
      'free lock true',
    ])
    return version
  }
}

export const goZookeeper: Scenario = async () => {
  const client = await goClient()
  return async (site) => {
    const version = await surviveKill(site, [client])
    // `mode ADDRESS` gives what the library's parser reads from `srvr`.
    const monitor = site.start('monitor', [client, site.addresses.join(), String(sessionTimeoutMs)])
    assert.match(await monitor.ask(`mode ${site.addresses[0]}`), /^(?:leader|follower)$/)
    return version
  }
}

/** The recipes use one keeper, because their sessions read each other's writes without `sync`. */
const recipes = (site: Site, argv: Argv): Promise<string[]> =>
  site.start('recipes', [...argv, site.addresses[0] as string]).output()

/** Two clients compete for the lock /busy and write under it. The first also holds /held, for which a third waits. */
async function surviveKill(site: Site, argv: Argv): Promise<string> {
  await site.startKeepers()
  await site.withClient((client) =>
    Promise.all(['/config', '/log', '/held', '/busy'].map((path) => client.must(create(path, 'old')))),
  )
  const connect = async (name: string): Promise<Program> => {
    const client = site.start(name, [...argv, site.addresses.join(), String(sessionTimeoutMs)])
    assert.equal(await client.ask('watch /config'), 'old')
    return client
  }
  const holder = await connect('holder')
  await site.leadAtClient()
  const [rival, waiter] = await Promise.all([connect('rival'), connect('waiter')])
  const askAll = (request: string): Promise<string[]> =>
    Promise.all([holder, rival, waiter].map((client) => client.ask(request)))

  const [held, busy] = [checkedLock('/held'), checkedLock('/busy')]
  await held.take(holder)
  const sessions = await askAll('session')
  const written: [path: string, value: string][] = []
  const writeAs = (client: Program) => async (): Promise<void> => {
    await busy.take(client)
    const value = `${client.name}-${written.length}`
    const path = await client.ask(`append ${value}`)
    if (path !== 'unknown') written.push([path, value])
    await busy.release(client)
  }
  const waited = held.take(waiter)
  // Its failure is thrown below.
  waited.catch(() => {})
  await site.killLeaderDuring([writeAs(holder), writeAs(rival)], sessionTimeoutMs)
  await held.release(holder)
  await waited

  await site.withClient((client) => client.must(set('/config', 'new')))
  assert.deepEqual(await askAll('changed /config'), ['new', 'new', 'new'])
  assert.deepEqual(await askAll('session'), sessions, 'a client lost its session')
  const paths = written.map(([path]) => path)
  assert.deepEqual(paths, [...new Set(paths)].sort(), 'a sequence number went back')
  for (const address of site.addresses)
    await site.withClient(async (client) => {
      for (const [path, value] of written) {
        const { code, body } = await client.ask(get(path))
        assert(code === 0 && body.text() === value, `the acknowledged write ${path} is lost at ${address}`)
      }
    }, address)
  console.log(`  ${written.length} writes are on each keeper; locks, sessions and watches survived`)
  return holder.ask('version')
}

/** A lock whose `take` fails if a client gets it before the last holder was told to release it. */
function checkedLock(path: string): Record<'take' | 'release', (client: Program) => Promise<void>> {
  let holder: string | undefined
  return {
    async take(client) {
      assert.equal(await client.ask(`lock ${path}`), 'ok')
      assert(!holder, `${client.name} got the lock ${path} while ${holder} had it`)
      holder = client.name
    },
    async release(client) {
      holder = undefined
      assert.equal(await client.ask(`unlock ${path}`), 'ok')
    },
  }
}
