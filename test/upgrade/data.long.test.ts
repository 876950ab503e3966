/** This tree finds in the data folders and snapshots of a release all that the release itself finds there. */

import { cp } from 'node:fs/promises'
import { Keeper } from '@keeper/sdk'
import { expect, test } from 'vitest'
import { loadSealingKeys } from '../../keeper/src/cli/input/sealing-keys.js'
import { startKeeper } from '../../keeper/src/main.js'
import type { RunningKeeper } from '../../keeper/src/types.js'
import { putAt, valueAt } from '../harness/asking.js'
import { keeperCommand } from '../harness/command-line.js'
import { recordKindsOf, releases } from '../harness/older-keeper.js'
import { writeTree } from '../harness/tree.js'
import { newFolder } from '../zookeeper/servers.js'
import { describeReleases, listWith, newKeyFile, outputOf, Site } from './site.js'
import { keysOf, leaseId, nodesOf, storeEverything, systemKeysAt } from './stored-data.js'

type Contents = Record<'system' | 'user' | 'nodes', Record<string, unknown>>

/** What a release has stored. */
interface Stored {
  readonly site: Site
  readonly keyFile: string
  /** The revision of its snapshot. */
  readonly systemRevision: number
}

const kindOf = (key: string): string => key.split('/')[2] ?? ''

/** A start changes these: the member's addresses, the short lease of a publisher, and two cursors. */
const changing = new Set(['member', 'seat', 'timeline', 'handlers'])

/** A leader rewrites these as soon as it misses the agent. So the test reads them at the revision of the snapshot. */
const followingAgent = new Set(['host', 'trial', 'problem'])

async function systemOf(keeper: RunningKeeper, systemRevision: number): Promise<Contents['system']> {
  const current = Object.entries(keysOf(keeper, 'system'))
  const earlier = Object.entries(await systemKeysAt(keeper, systemRevision))
  return Object.fromEntries([
    ...current.filter(([key]) => !followingAgent.has(kindOf(key))),
    ...earlier.filter(([key]) => followingAgent.has(kindOf(key))),
  ])
}

/** Opens a data folder with a keeper in this process, so that the test can read its whole store. */
async function open(
  { site, keyFile, systemRevision }: Stored,
  start: typeof startKeeper,
  name: string,
  check?: typeof expectToServe,
): Promise<Contents> {
  const address = { host: '127.0.0.1', port: 0 }
  const keeper = await start({
    name: 'n1',
    dataDir: site.path(name),
    listenPeer: address,
    listenClient: address,
    listenHttp: address,
    sealingKeys: await loadSealingKeys(keyFile, {}),
    ...(!site.release.isConfigOnly && { zookeeper: { listen: address } }),
  })
  try {
    await keeper.ready()
    const user = keysOf(keeper, 'user')
    const contents = { user, system: await systemOf(keeper, systemRevision), nodes: await nodesOf(keeper) }
    await check?.(keeper)
    return contents
  } finally {
    await keeper.close()
  }
}

/** Checks the data that is not a current key: large values, sealed secrets, history and leases. */
async function expectToServe({ addresses }: RunningKeeper): Promise<void> {
  const names = { cluster: 'shop', role: 'till', instance: 'reader', labels: { zone: 'bj' } }
  const reader = await Keeper.join({ ...names, endpoints: [addresses.client], stateDir: false })
  try {
    expect((await reader.config('shop/till')).value).toEqual({ limit: 100, password: 'hunter2' })
    expect((await reader.config('shop/common')).value).toEqual(listWith('list 2'))
    const first = await reader.kv.get('many/0')
    expect((await reader.kv.get('many/0', { revision: first?.createRevision }))?.text).toBe('0')
    expect(await reader.kv.keepLeaseAlive(leaseId)).toMatchObject({ ttlSeconds: 300 })
    const earlier = await keeperCommand(['get', 'shop/common', '--revision', '~1', '--endpoints', addresses.client])
    expect(JSON.parse(outputOf(earlier))).toEqual(listWith('list 1'))
  } finally {
    await reader.leave()
  }
}

/** The leader adds a field to each slot of an older release: the number of slots that it was given for. */
function keptOf(key, stored) {
  if (kindOf(key) !== 'slot') return stored
  const value = expect.toBeOneOf([stored.value, JSON.stringify({ ...JSON.parse(stored.value), of: 1 })])
  return { ...stored, value, modRevision: expect.any(Number), version: expect.any(Number) }
}

const signals = ['SIGKILL', 'SIGTERM']

describeReleases((release, built) => {
  test.each(signals)('a folder opens whose keeper got %s at its start', async (signal) => {
    const site = await Site.begin(built(), 1, 'released')
    const [endpoint] = site.deployment.cluster.endpoints
    await site.restartAsNew('n1', signal)
    await putAt(endpoint, 'colour', 'red')
    await site.restartAsNew('n1', 'SIGKILL')
    expect(await valueAt(endpoint, 'colour')).toBe('red')
  })

  test('every kind of data is whole after a crash, a clean stop and a restore', async () => {
    const watched = await writeTree(await newFolder(), { 'watched/app.yaml': 'a: 1' })
    const keyFile = await newKeyFile(await newFolder(), built().program)
    const site = await Site.begin(built(), 1, 'released', ['--config-dir', watched, '--secret-key-file', keyFile])
    await storeEverything(site)
    const { systemRevision } = JSON.parse(await site.run('snapshot save --output json', site.path('snapshot')))
    const data = { site, keyFile, systemRevision }
    await site.deployment.cluster.kill('n1', 'SIGKILL')
    await cp(site.path('n1'), site.path('crashed'), { recursive: true })
    await cp(site.path('n1'), site.path('stopped'), { recursive: true })

    const expectWhole = async (name: string, { system, ...rest }: Contents): Promise<void> => {
      const stored = Object.entries(system).filter(
        ([key, { modRevision }]) => modRevision <= systemRevision && !changing.has(kindOf(key)),
      )
      expect(stored.map(([key]) => key)).toContain('/default/config/shop/till')
      const kept = Object.fromEntries(stored.map(([key, one]) => [key, keptOf(key, one)]))
      const wanted = { system: expect.objectContaining(kept), ...rest }
      expect(await open(data, startKeeper, name), name).toEqual(wanted)
      expect(await open(data, startKeeper, name, expectToServe), `${name}, opened again`).toEqual(wanted)
    }
    const contents = await open(data, built().startKeeper, 'stopped')
    expect(Object.keys(contents.user)).toHaveLength(102)
    await expectWhole('crashed', contents)
    await expectWhole('stopped', contents)

    const restore = ['restore', site.path('snapshot'), '--data-dir']
    await site.run('snapshot', ...restore, site.path('restored by the release'))
    outputOf(await keeperCommand(['snapshot', ...restore, site.path('restored'), '--allow-unreadable-secrets']))
    const restored = await open(data, built().startKeeper, 'restored by the release')
    await expectWhole('restored', restored)

    const kinds = new Set([...Object.keys({ ...contents.system, ...restored.system }).map(kindOf), ...changing])
    expect(kinds, 'store each kind of record in stored-data.ts').toEqual(
      new Set([...recordKindsOf(release), ...changing]),
    )
  })
}, releases)
