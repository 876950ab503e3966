/** The SDKs of this tree beside the releases: their keepers, and the last good values of their Node SDKs. */

import { join } from 'node:path'
import { Keeper, silentLogger } from '@keeper/sdk'
import { afterAll, beforeAll, describe, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { buildRelease, isInClone, newestRelease, releases } from '../harness/older-keeper.js'
import { writeTree } from '../harness/tree.js'
import { buildMs, casesOn, eventually, folder } from './declare.js'

const concurrent = { concurrent: true }

// Tests that run side by side would each build the same release.
beforeAll(async () => {
  for (const release of releases.filter(isInClone)) await buildRelease(release)
}, buildMs)

/** Declares cases on a keeper of the release. */
function withKeeperOf(release, declare) {
  describe.runIf(isInClone(release))(`with a keeper of ${release.version}`, concurrent, () => {
    let keeper
    beforeAll(async () => {
      const { program } = await buildRelease(release)
      keeper = await KeeperProcess.start({ dataDir: join(folder(), release.version), program })
    })
    afterAll(() => keeper.kill('SIGKILL'))
    declare(casesOn(() => keeper.endpoint))
  })
}

withKeeperOf(newestRelease, ({ each }) => {
  each('configs, keys, slots, discovery, locks and commands work', async ({ scene, sdk, expect }) => {
    await scene.setRole('room', { slots: 1 })
    await scene.publish({ room: { n: 1 } })
    const room = await scene.run(sdk, 'room/a', { serves: ['work'] })
    expect(await room.next('start')).toMatchObject({ slot: { number: 0, of: 1 } })
    expect(await room.ask('watch', { name: scene.name('room') })).toMatchObject({ value: { n: 1 } })
    await scene.ledger('room', 'applied', await scene.publish({ room: { n: 2 } }))
    await room.ask('put', { key: scene.name('key'), value: 'first' })
    expect(await room.ask('range', { prefix: scene.name('') })).toMatchObject([{ value: 'first' }])
    await expect.poll(() => room.ask('pick', { role: scene.name('room'), keys: ['key'] }), eventually).toEqual(['a'])
    await room.ask('lock', { name: scene.name('lock') })
    expect(await room.ask('send', { to: scene.name('room/a'), name: 'work' })).toMatchObject([{ state: 'done' }])
  })
})

withKeeperOf(releases.at(-2), ({ each }) => {
  each('joining is refused with the upgrade step, and leaves no session', async ({ scene, sdk, expect }) => {
    await expect(scene.join(sdk, 'room/a')).rejects.toMatchObject({
      code: 'E_UNSUPPORTED',
      message: expect.stringContaining('older than 0.14.0: upgrade the keepers first'),
    })
    const { processes } = await scene.client.call('operations', 'List', {})
    expect(processes.filter(({ role }) => role === scene.name('room'))).toEqual([])
  })
})

test.concurrent.for(releases.filter(isInClone))(
  'the last good values of the Node SDK of $version start the new one without a keeper',
  async (release, { expect, onTestFinished }) => {
    const { program, sdk } = await buildRelease(release)
    const home = join(folder(), `values-${release.version}`)
    const keeper = await KeeperProcess.start({ dataDir: join(home, 'data'), program })
    onTestFinished(() => keeper.kill('SIGKILL'))
    const files = await writeTree(join(home, 'config'), { 'shop/till.yaml': 'limit: 13' })
    expect(await keeperCommand(['apply', files], { KEEPER_ENDPOINTS: keeper.endpoint }, program)).toMatchObject({
      code: 0,
    })
    const identity = { cluster: 'shop', role: 'till', instance: 'till-1', stateDir: join(home, 'state') }
    const options = { ...identity, endpoints: [keeper.endpoint], profiling: false, logger: silentLogger }
    const released = await sdk.join(options)
    await released.config('shop/till')
    await released.leave()
    await keeper.kill('SIGKILL')

    const alone = await Keeper.join(options)
    onTestFinished(() => alone.leave())
    expect([(await alone.config('shop/till')).value, alone.status.state]).toEqual([{ limit: 13 }, 'away'])
  },
)
