/** Faults of keepers. Each SDK has a cluster of three, whose cases run one after the other. */

import { join } from 'node:path'
import { afterAll, beforeAll, describe, test } from 'vitest'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { Links } from '../harness/links.js'
import { eventually, folder, pairsOfSdks, play } from './cases.js'
import { shortTtl } from './scene.js'

/** Each makes the keeper `name` fail, and gives how to mend it. */
const kill = async ({ keepers }, name) => {
  await keepers.kill(name, 'SIGKILL')
  return () => keepers.start(name)
}
const pause = ({ keepers }, name) => {
  keepers.process(name).signal('SIGSTOP')
  return () => keepers.process(name).signal('SIGCONT')
}
const cutOff = ({ keepers, links }, name) => {
  links.shapeAround(name, keepers.names, { stalled: true })
  return () => links.heal()
}

/** A process at one keeper has work of every kind in flight when that keeper fails. */
async function goesOn({ scene, sdk, other, expect }, endpoint, fail) {
  const [key, role] = [scene.name('counter'), scene.name('register')]
  await scene.setRole('register', { slots: 1 })
  await scene.publish({ register: { n: 1 } })
  // It learns the other endpoints from this keeper.
  const env = { KEEPER_ENDPOINTS: endpoint, KEEPER_TTL_MS: '15000' }
  const holder = (await scene.run(sdk, 'register/a', { env, serves: ['work'] })).block('command', 'lock')
  const standby = await scene.run(other, 'register/b', { env, state: 'standby' })
  await holder.ask('watch', { name: role })
  await holder.ask('watchKeys', { prefix: key })
  await holder.ask('list', { role })
  holder.ask('lock', { name: key })
  const sent = standby.ask('send', { to: `${role}/a`, name: 'work' })
  const [start, lock, command] = await Promise.all(['start', 'lock', 'command'].map((name) => holder.next(name)))
  standby.ask('lock', { name: key })

  const put = () => holder.ask('put', { key, value: 'v', timeoutMs: eventually.timeout })
  const puts = Array.from({ length: 50 }, put)
  await puts[0]
  puts.push(...Array.from({ length: 50 }, put))
  await fail()
  puts.push(put())
  await Promise.all(puts)
  expect(await holder.ask('get', { key }), 'each put happened once').toMatchObject({ version: puts.length })
  const revisions = (await Promise.all(puts)).sort((a, b) => a - b)
  await expect.poll(() => holder.all('change').map(({ revision }) => revision), eventually).toEqual(revisions)

  await command.end({ result: 'once' })
  expect(await sent).toMatchObject([{ state: 'done', result: 'once' }])
  await scene.publish({ register: { n: 2 } })
  expect(await holder.next('update')).toMatchObject({ value: { n: 2 } })
  await Promise.all([start.ask('check'), lock.ask('check')])
  expect(holder.callbacks.toSorted()).toEqual(['command', 'lock', 'start', 'update'])
  expect(standby.callbacks).toEqual([])
  await standby.kill('SIGTERM')
  await expect.poll(() => holder.ask('list', { role }), eventually).toMatchObject([{ name: 'a' }])
}

for (const parties of pairsOfSdks)
  describe(parties[0].name, { concurrent: true }, () => {
    const site = { links: new Links() }
    beforeAll(async () => {
      site.keepers = await KeeperCluster.begin(join(folder(), parties[0].name), 3, [], { links: site.links })
    })
    afterAll(async () => {
      await site.keepers.end()
      site.links.end()
    })

    for (const [name, which, fault] of [
      ['its keeper, the leader, is killed', 'leader', kill],
      ['its keeper, the leader, is paused', 'leader', pause],
      ['its keeper, the leader, is cut off from the others', 'leader', cutOff],
      ['its keeper, a follower, is killed', 'follower', kill],
    ])
      test(`a process goes on when ${name}`, { concurrent: false }, async (context) => {
        const { keepers } = site
        const victim = await keepers[which]()
        const { endpoint } = keepers.process(victim)
        const endpoints = keepers.endpoints.filter((one) => one !== endpoint)
        const fail = async () => context.onTestFinished(await fault(site, victim))
        await play(context, endpoints, parties, (given) => goesOn(given, endpoint, fail))
      })

    test('with all keepers down, configs stay and the slot ends', { concurrent: false }, async (context) => {
      const { keepers } = site
      await play(context, keepers.endpoints, parties, async ({ scene, sdk, expect }) => {
        const name = scene.name('register')
        await scene.setRole('register', { slots: 1 })
        const revision = await scene.publish({ register: { n: 1 } })
        const first = await scene.run(sdk, 'register/a', { env: shortTtl })
        await first.ask('watch', { name })
        await keepers.end()
        await first.next('stop')
        expect(await first.ask('read', { name })).toMatchObject({ value: { n: 1 } })
        await first.kill()

        const second = await scene.join(sdk, 'register/a')
        expect(await second.ask('watch', { name })).toMatchObject({ value: { n: 1 }, revision, from: 'last-good' })
        await second.ask('run')
        await Promise.all(keepers.names.map((one) => keepers.start(one)))
        expect((await second.next('start')).slot.epoch).toBeGreaterThan((await first.next('start')).slot.epoch)
        expect(await second.ask('read', { name })).toMatchObject({ revision, from: 'live' })
        await scene.ledger('register', 'applied', revision)
      })
    })
  })
