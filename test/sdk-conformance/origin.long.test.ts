/** Where values come from: other keepers, other labels, and keepers whose history went back. All SDKs play together. */

import { cp, mkdtemp, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'vitest'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { eventually, folder, pairsOfSdks, play } from './declare.js'

/** Runs a case with a keeper of its own, whose data it may replace. `all` acts once for each SDK. */
function scenario(title, body) {
  test(title, { timeout: 180_000 }, async (context) => {
    const home = await mkdtemp(join(folder(), 'keeper-'))
    const [dataDir, endpoint] = [join(home, 'data'), await freeAddress()]
    let running = await KeeperProcess.start({ dataDir, listenClient: endpoint })
    context.onTestFinished(() => running.kill('SIGKILL'))
    const keeper = {
      home,
      dataDir,
      endpoint,
      async whileDown(act) {
        await running.kill('SIGKILL')
        await act()
        running = await KeeperProcess.start({ dataDir, listenClient: endpoint })
      },
      erase: () => rm(dataDir, { recursive: true }),
      run: async (...args) => (await keeperCommand(args, { KEEPER_ENDPOINTS: endpoint })).stdout,
    }
    await play(context, [endpoint], pairsOfSdks[0], ({ scene, sdk, other, expect }) => {
      const start = (env = {}) => Promise.all([sdk, other].map((one) => scene.join(one, `room/${one.name}`, env)))
      const ask = (drivers, op, config, more = {}) =>
        Promise.all(drivers.map((one) => one.ask(op, { name: scene.name(config), ...more }).catch(({ code }) => code)))
      const stop = (drivers) => Promise.all(drivers.map((one) => one.kill('SIGTERM')))
      const run = (n, more = {}) => [0, 1].map(() => ({ value: { n }, ...more }))
      const rows = async (config) => (await scene.client.call('configs', 'Ledger', { name: scene.name(config) })).rows
      const applied = (config) =>
        expect.poll(() => rows(config), eventually).toMatchObject([{ current: true }, { current: true }])
      const connected = (drivers) =>
        expect.poll(() => Promise.all(drivers.map((one) => one.ask('status'))), eventually).toEqual(['live', 'live'])
      return body({ scene, expect, keeper, sdks: [sdk, other], start, ask, stop, run, applied, connected })
    })
  })
}

const briefly = { timeoutMs: 300 }
const lastGood = { from: 'last-good' }

scenario('last good values are for their keeper cluster', async (given) => {
  const { scene, expect, keeper, sdks, start, ask, stop, run } = given
  await scene.publish({ room: { n: 1 } })
  const gate = await scene.run(sdks[0], 'gate/g')
  const peers = (drivers) => Promise.all(drivers.map((one) => one.ask('list', { role: scene.name('gate') })))
  const first = await start()
  await ask(first, 'watch', 'room')
  expect(await peers(first)).toMatchObject([[{ name: 'g' }], [{ name: 'g' }]])
  await stop(first)
  await gate.kill()

  const elsewhere = await freeAddress()
  await keeper.whileDown(async () => {
    for (const sdk of sdks) {
      const joining = scene.join(sdk, `room/${sdk.name}`, {
        KEEPER_ENDPOINTS: elsewhere,
        KEEPER_JOIN_TIMEOUT_MS: '300',
      })
      await expect(joining).rejects.toMatchObject({ code: 'E_CONNECTION' })
    }
    const withAddedKeeper = await start({ KEEPER_ENDPOINTS: `${elsewhere},${keeper.endpoint}` })
    expect(await ask(withAddedKeeper, 'watch', 'room')).toMatchObject(run(1, lastGood))
    await stop(withAddedKeeper)
    await keeper.erase()
  })

  const atNewKeepers = await start()
  expect(await ask(atNewKeepers, 'watch', 'room', { timeoutMs: 2_000 })).toEqual(['E_NOT_FOUND', 'E_NOT_FOUND'])
  await stop(atNewKeepers)
  await keeper.whileDown(async () => {
    const alone = await start()
    expect(await ask(alone, 'watch', 'room', briefly)).toEqual(['E_TIMEOUT', 'E_TIMEOUT'])
    // Without a list, the Node SDK waits for a keeper.
    expect(await peers(alone.slice(1))).toEqual([[]])
  })
})

scenario(
  'last good values are for the labels that select them',
  async ({ scene, expect, keeper, start, ask, stop, run }) => {
    await scene.publish({ room: { n: 1 }, common: { n: 2 } })
    const first = await start({ KEEPER_LABELS: 'zone=sh,pod=1' })
    await ask(first, 'watch', 'room')
    await ask(first, 'watch', 'common')
    // The overlay changes no value of these processes. The next update proves that they have heard of it.
    await scene.publish({ 'room@zone=bj': { n: 7 } })
    await scene.publish({ common: { n: 3 } })
    await expect.poll(() => ask(first, 'read', 'common'), eventually).toMatchObject(run(3))
    await stop(first)

    await keeper.whileDown(async () => {
      const sameValue = await start({ KEEPER_LABELS: 'zone=gz,pod=2' })
      expect(await ask(sameValue, 'watch', 'room')).toMatchObject(run(1, lastGood))
      await stop(sameValue)
      const otherValue = await start({ KEEPER_LABELS: 'zone=bj,pod=3' })
      expect(await ask(otherValue, 'watch', 'room', briefly)).toEqual(['E_TIMEOUT', 'E_TIMEOUT'])
      expect(await ask(otherValue, 'watch', 'common')).toMatchObject(run(3, lastGood))
    })
  },
)

scenario('after a rollback, processes keep their values and follow the next publish', async (given) => {
  const { scene, expect, keeper, start, ask, stop, run, applied, connected } = given
  const copy = join(keeper.home, 'copy')
  await scene.publish({ room: { n: 1 } })
  const former = await start()
  await keeper.whileDown(() => cp(keeper.dataDir, copy, { recursive: true }))
  // The copy has sessions of these names, which must not fence their successors.
  await stop(former)
  const rooms = await start()
  await ask(rooms, 'watch', 'room')
  for (let n = 2; n <= 20; n++) await scene.publish({ room: { n } })
  await expect.poll(() => ask(rooms, 'read', 'room'), eventually).toMatchObject(run(20))
  expect(await keeper.run('status')).not.toContain('lost changes')

  await keeper.whileDown(() => keeper.erase().then(() => cp(copy, keeper.dataDir, { recursive: true })))
  await connected(rooms)
  await expect.poll(() => keeper.run('status'), eventually).toMatch(/The keepers have lost changes.*runs r\d+ of/s)
  expect(await ask(rooms, 'read', 'room')).toMatchObject(run(20))
  expect(await keeper.run('ps')).not.toContain('has not applied')
  for (const n of [21, 22]) {
    await scene.publish({ room: { n } })
    await expect.poll(() => ask(rooms, 'read', 'room'), eventually).toMatchObject(run(n))
  }
  await applied('room')
  await expect.poll(() => keeper.run('status'), eventually).not.toContain('lost changes')
})

scenario(
  'last good values outlive a restore, and processes follow the keepers that replace restored ones',
  async (given) => {
    const { scene, expect, keeper, start, ask, stop, run, connected } = given
    const snapshot = join(keeper.home, 'saved')
    await scene.publish({ room: { n: 1 } })
    await keeper.run('snapshot', 'save', '--out', snapshot)
    await scene.publish({ common: { n: 2 } })
    const first = await start()
    await ask(first, 'watch', 'common')
    await stop(first)

    await keeper.whileDown(() =>
      keeper.erase().then(() => keeper.run('snapshot', 'restore', snapshot, '--data-dir', keeper.dataDir)),
    )
    const rooms = await start()
    expect(await ask(rooms, 'watch', 'common')).toMatchObject(run(2, { removed: true }))
    expect(await ask(rooms, 'watch', 'room')).toMatchObject(run(1))
    await keeper.whileDown(keeper.erase)
    await connected(rooms)
    // After a further reconnect, no hello names the values of the restored keepers.
    await keeper.whileDown(() => {})
    await connected(rooms)
    for (const n of [3, 4]) {
      await scene.publish({ room: { n } })
      await expect.poll(() => ask(rooms, 'read', 'room'), eventually).toMatchObject(run(n))
    }
  },
)
