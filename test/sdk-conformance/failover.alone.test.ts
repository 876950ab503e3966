/** Faults of keepers. All SDKs are at work on one cluster of three when a fault comes. */

import { afterAll, beforeAll, test } from 'vitest'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { until } from '../harness/keeper-process.js'
import { Links } from '../harness/links.js'
import { shortElections, shortTtl } from '../harness/short-timings.js'
import { eventually, folder, pairsOfSdks, play } from './declare.js'

const links = new Links()
let keepers

beforeAll(async () => {
  keepers = await KeeperCluster.begin(folder(), 3, shortElections(), { links })
})
afterAll(async () => {
  await keepers.end()
  links.end()
})

/** Gives a step that waits for all SDKs, and then runs `action` once. */
function together(action) {
  let arrived = 0
  let done
  return async () => {
    arrived++
    await until('the other SDKs', () => arrived === pairsOfSdks.length)
    done ??= action()
    await done
  }
}

const playAll = (context, endpoints, body) =>
  Promise.all(pairsOfSdks.map((pair) => play(context, endpoints, pair, body)))

/** Each makes the keeper `name` fail, and gives how to mend it. */
const kill = async (name) => {
  await keepers.kill(name, 'SIGKILL')
  return () => keepers.start(name)
}
const pause = (name) => {
  keepers.process(name).signal('SIGSTOP')
  return () => keepers.process(name).signal('SIGCONT')
}
const cutOff = (name) => {
  links.shapeAround(name, keepers.names, { stalled: true })
  return () => links.heal()
}

/** A process at one keeper has work of every kind in flight when that keeper fails. */
async function goesOn({ scene, sdk, other, expect }, { endpoint, ready, fail }) {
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
  await ready()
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

test.for([
  ['the leader, is killed', 'leader', kill],
  ['the leader, is paused', 'leader', pause],
  ['the leader, is cut off from the others', 'leader', cutOff],
  ['a follower, is killed', 'follower', kill],
])('a process goes on when its keeper, %s', async ([, which, fault], context) => {
  const victim = await keepers[which]()
  const { endpoint } = keepers.process(victim)
  const steps = {
    endpoint,
    ready: together(() => {}),
    fail: together(async () => context.onTestFinished(await fault(victim))),
  }
  const others = keepers.endpoints.filter((one) => one !== endpoint)
  await playAll(context, others, (given) => goesOn(given, steps))
})

test('with all keepers down, configs stay and the slot ends', async (context) => {
  const killAll = together(() => keepers.end())
  const startAll = together(() => Promise.all(keepers.names.map((name) => keepers.start(name))))
  await playAll(context, keepers.endpoints, async ({ scene, sdk, expect }) => {
    const name = scene.name('register')
    await scene.setRole('register', { slots: 1 })
    const revision = await scene.publish({ register: { n: 1 } })
    const first = await scene.run(sdk, 'register/a', { env: shortTtl() })
    await first.ask('watch', { name })
    await killAll()
    await first.next('stop')
    expect(await first.ask('read', { name })).toMatchObject({ value: { n: 1 } })
    await first.kill()

    const second = await scene.join(sdk, 'register/a')
    expect(await second.ask('watch', { name })).toMatchObject({ value: { n: 1 }, revision, from: 'last-good' })
    await second.ask('run')
    await startAll()
    expect((await second.next('start')).slot.epoch).toBeGreaterThan((await first.next('start')).slot.epoch)
    expect(await second.ask('read', { name })).toMatchObject({ revision, from: 'live' })
    await scene.ledger('register', 'applied', revision)
  })
})
