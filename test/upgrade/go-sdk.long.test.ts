/** The Go SDK of a release works against a keeper of this tree. The program is the release's own conformance driver. */

import { join } from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { go, hasGo } from '../harness/go.js'
import { Scene } from '../sdk-conformance/scene.js'
import { describeReleases, eventually, Site } from './site.js'

/** The first build of the driver compiles gRPC. */
const buildMs = 600_000
describeReleases((release, built) => {
  let sdk
  let site
  beforeAll(async () => {
    if (!hasGo) return
    const driver = await go(['tool', '-n', 'driver'], join(built().folder, 'test/sdk-conformance/go'))
    sdk = { name: `go ${release.version}`, command: [driver] }
    site = await Site.open(built(), 1, 'new')
    return () => site.end()
  }, buildMs)

  const withScene = (name, body) =>
    test.runIf(hasGo)(name, async ({ onTestFailed, onTestFinished }) => {
      const scene = new Scene(site.deployment.cluster.endpoints, site.deployment.folder)
      onTestFailed(() => console.log(scene.transcript.join('\n')))
      onTestFinished(() => scene.end())
      await body(scene)
    })

  withScene('its Go SDK gets a config and an update, and refuses a value', async (scene) => {
    const revision = await scene.publish({ room: { n: 1 } })
    const room = await scene.join(sdk, 'room/a')
    expect(await room.ask('watch', { name: scene.name('room') })).toMatchObject({ value: { n: 1 }, revision })
    await scene.ledger('room', 'applied', await scene.publish({ room: { n: 2 } }))
    expect(await room.next('update')).toMatchObject({ value: { n: 2 }, previous: { n: 1 } })
    await scene.ledger('room', 'rejected', await scene.publish({ room: { n: 3, refuse: 'too many' } }))
    expect(await room.ask('read', { name: scene.name('room') })).toMatchObject({ value: { n: 2 } })
  })

  withScene('its Go SDK uses keys, leases and watches', async (scene) => {
    const room = await scene.join(sdk, 'room/a')
    const prefix = scene.name('')
    const key = scene.name('key')
    await room.ask('watchKeys', { prefix })
    const revision = await room.ask('put', { key, value: 'first' })
    expect(await room.next('change')).toMatchObject({ type: 'put', key, value: 'first', revision })
    const swap = () => room.ask('swap', { key, version: 1, value: 'second' })
    expect([await swap(), await swap()]).toEqual([true, false])
    const lease = await room.ask('grant', { seconds: 300 })
    await room.ask('put', { key: scene.name('leased'), value: 'held', lease })
    await room.ask('renew', { lease })
    expect(await room.ask('range', { prefix })).toMatchObject([{ value: 'second' }, { value: 'held' }])
    await room.ask('revoke', { lease })
    expect(await room.ask('delete', { prefix })).toBe(1)
  })

  withScene('its Go SDK takes slots and locks, discovers, and handles commands and events', async (scene) => {
    await scene.setRole('register', { slots: 1 })
    const center = await scene.handle(sdk, 'center/c', { kind: 'instance.left', role: scene.name('register') })
    const holder = await scene.run(sdk, 'register/a', { serves: ['work'] })
    const standby = await scene.run(sdk, 'register/b', { state: 'standby' })
    const { slot } = await holder.next('start')
    const picked = () => center.ask('pick', { role: scene.name('register'), keys: ['key'] })
    await expect.poll(picked, eventually).toEqual(['a'])

    holder.block('command')
    const sent = center.ask('send', { to: scene.name('register/a'), name: 'work', args: { n: 2 } })
    const command = await holder.next('command')
    await command.end({ result: 2 * command.args.n })
    expect(await sent).toMatchObject([{ instance: 'a', state: 'done', result: 4 }])
    for (const driver of [holder, standby]) await driver.ask('lock', { name: scene.name('lock') })
    expect((await standby.next('lock')).epoch).toBeGreaterThan((await holder.next('lock')).epoch)

    await holder.kill('SIGTERM')
    expect((await standby.next('start')).slot.epoch).toBeGreaterThan(slot.epoch)
    expect(await center.next('event')).toMatchObject({ event: { kind: 'instance.left', instance: 'a' } })
    await expect.poll(picked, eventually).toEqual(['b'])
  })
})
