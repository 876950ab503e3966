/** The SDK of a release follows keepers that have lost their history, and its last good values start the new SDK. */

import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Keeper, silentLogger } from '@keeper/sdk'
import { expect, onTestFinished, test } from 'vitest'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'
import { describeReleases, eventually, longTtlMs, outputOf } from './site.js'

async function openKeeper() {
  const home = await mkdtemp(join(tmpdir(), 'keeper-origin-'))
  const [dataDir, endpoint] = [join(home, 'data'), await freeAddress()]
  let keeper = await KeeperProcess.start({ dataDir, listenClient: endpoint })
  const joined = []
  onTestFinished(async () => {
    for (const one of joined) await one.leave()
    await keeper.kill('SIGKILL')
    await rm(home, { recursive: true })
  })
  const env: Record<string, string> = { KEEPER_ENDPOINTS: endpoint }
  const run = async (...args) => outputOf(await keeperCommand(args, env)).trim()
  return {
    home,
    dataDir,
    env,
    run,
    publish: async (files) => run('apply', await writeTree(join(home, 'config'), files)),
    async join(sdk, options = {}) {
      const identity = { cluster: 'shop', role: 'till', instance: 'till-1', stateDir: join(home, 'state') }
      const quiet = { ttlMs: longTtlMs, profiling: false, logger: silentLogger }
      joined.push(await sdk.join({ ...identity, ...quiet, endpoints: [endpoint], ...options }))
      return joined.at(-1)
    },
    async whileDown(act) {
      await keeper.kill('SIGKILL')
      await act()
      keeper = await KeeperProcess.start({ dataDir, listenClient: endpoint })
    },
  }
}

describeReleases((_release, built) => {
  test('its SDK follows after a rollback, a restore and a rebuild, and its file starts the new SDK', async () => {
    const { home, dataDir, run, publish, join: joinAs, whileDown } = await openKeeper()
    const [copy, snapshot] = [join(home, 'copy'), join(home, 'saved')]
    const replaceData = (fill) => whileDown(() => rm(dataDir, { recursive: true }).then(fill))
    await publish({ 'shop/till.yaml': 'limit: 0' })
    await run('snapshot', 'save', '--out', snapshot)
    await whileDown(() => cp(dataDir, copy, { recursive: true }))
    const keeper = await joinAs(built().sdk)
    const till = await keeper.config('shop/till')
    async function follows(limit) {
      await publish({ 'shop/till.yaml': `limit: ${limit}` })
      await expect.poll(() => till.value, eventually).toEqual({ limit })
    }
    for (let limit = 1; limit <= 10; limit++) await follows(limit)
    await replaceData(() => cp(copy, dataDir, { recursive: true }))
    await follows(11)
    await replaceData(() => run('snapshot', 'restore', snapshot, '--data-dir', dataDir))
    await follows(12)
    await replaceData(() => {})
    await follows(13)
    await keeper.leave()

    await whileDown(async () => {
      const alone = await joinAs(Keeper, { labels: { pod: 'new' } })
      expect((await alone.config('shop/till')).value).toEqual({ limit: 13 })
    })
  })
})

describeReleases((_release, built) => {
  test('its SDK keeps its session when a token is revoked that its file no longer has', async () => {
    const { home, dataDir, env, run, publish, join: joinAs } = await openKeeper()
    env.KEEPER_TOKEN = await run('access', 'init', '--data-dir', dataDir)
    await run('token', 'create', 'admin')
    await publish({
      '_keeper/access.yaml': `[{ who: 'token:admin', may: [all] }, { who: 'token:till-*', may: [join], as: shop/till }]`,
      '_keeper/roles/shop/till.yaml': 'slots: 1',
    })
    const tokenFile = join(home, 'token')
    await writeFile(tokenFile, await run('token', 'create', 'till-old'))
    const keeper = await joinAs(built().sdk, { tokenFile })
    const seen = []
    keeper.run({ start: () => void seen.push('start'), stop: () => void seen.push('stop') })
    await expect.poll(() => seen, eventually).toEqual(['start'])
    const back = []
    keeper.onConnection(({ state }) => back.push(state))
    await writeFile(tokenFile, await run('token', 'create', 'till-new'))
    await run('token', 'revoke', 'till-old')
    await expect.poll(() => back.slice(-2), eventually).toEqual(['away', 'live'])
    await keeper.kv.get('k').catch(() => {})
    expect(seen).toEqual(['start'])
  })
})
