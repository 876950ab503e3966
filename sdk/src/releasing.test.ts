import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, onTestFinished, test } from 'vitest'
import { outcomeOf, ScriptedControl } from './control/testing/scripted-control.js'
import { ConfigSet } from './core/config-set.js'
import { Keeper, silentLogger } from './index.js'
import { limits } from './limits.js'
import { MemoryKeeper } from './testing/memory-keeper.js'
import { wireServer } from './testing/wire-server.js'

setFlagsFromString('--expose-gc')
const collect = runInNewContext('gc')

/** Makes callbacks, and counts those that the garbage collector cannot free. */
function callbacks() {
  const made = []
  const make = () => {
    const callback = () => 0
    made.push(new WeakRef(callback))
    return callback as never
  }
  const alive = () => {
    collect()
    return made.filter((one) => one.deref()).length
  }
  return { make, alive }
}

/** Registers one callback of every kind. Returns the functions that remove them. */
async function useAll(keeper, make) {
  const [room, peers] = [await keeper.config('push/room'), await keeper.discover('push/room')]
  return [
    ...[room.onUpdate(make(), { initial: true }), keeper.onChange(['push/room', 'push/none'], make())],
    ...[peers.onChange(make()), keeper.onConnection(make()), keeper.health(make()), keeper.metric('open', make())],
    ...[keeper.onCommand('flush', make()), keeper.strategy('mine', make())],
    ...[keeper.onEvent({ kind: 'slot.free' }, make()), keeper.onSchedule('0 0 * * *', {}, make())],
  ]
}

async function served() {
  const keepers = new MemoryKeeper()
  keepers.publish({ 'push/room': 1 })
  const server = await wireServer((peer) => keepers.attach(peer))
  onTestFinished(() => server.close())
  const who = { cluster: 'push', role: 'room', instance: 'a', logger: silentLogger, endpoints: [server.endpoint] }
  return (more = {}) => Keeper.join({ ...who, stateDir: false, ...more })
}

test('what is removed, or whose Keeper leaves a shared connection, is released', async () => {
  const [join, { make, alive }] = [await served(), callbacks()]
  await using stays = await join()
  const round = async () => {
    for (const remove of await useAll(stays, make)) remove()
    const guest = await join()
    await useAll(guest, make)
    guest.load(make())
    guest.errors(make())
    // `rejects` would keep the error, and its stack the `Keeper`.
    const watched = guest.kv
      .watch({ prefix: '' })
      .next()
      .catch(({ code }) => code)
    await guest.leave()
    expect(await watched).toBe('E_STOPPED')
  }
  for (let count = 0; count < 30; count++) await round()
  await expect.poll(alive).toBe(0)
})

test('a process that joins and leaves many times keeps no callback and no signal listener', async () => {
  const [join, { make, alive }] = [await served(), callbacks()]
  const before = process.listenerCount('SIGTERM')
  const round = async () => {
    await using keeper = await join({ handleSignals: true })
    await useAll(keeper, make)
    keeper.setWeight(1)
  }
  for (let count = 0; count < 10; count++) await round()
  expect(process.listenerCount('SIGTERM')).toBe(before)
  await expect.poll(alive).toBe(0)
})

test('leave ends the wait for a list, and leaves no timer', async () => {
  const { keeper, runtime } = await new ScriptedControl().welcomed()
  const waited = expect(keeper.discover('push/gate')).rejects.toMatchObject({ code: 'E_STOPPED' })
  keeper.load(() => 1)
  const left = keeper.leave()
  await runtime.settle()
  await Promise.all([left, waited])
  expect(runtime.nextTimerMs).toBeUndefined()
})

test('a role is followed until the last Keeper that discovered it has left the shared connection', async () => {
  const join = await served()
  await using stays = await join()
  const [guest, other] = [await join(), await join()]
  const [kept, dropped] = [await stays.discover('push/room'), await guest.discover('push/gate')]
  await Promise.all([guest.discover('push/room'), other.discover('push/gate')])
  await guest.leave()
  await using gate = await join({ role: 'gate' })
  await expect.poll(() => dropped.all.length).toBe(1)

  const waited = other.discover('push/late').catch(({ code }) => code)
  await other.leave()
  expect(await waited).toBe('E_STOPPED')
  await gate.leave()
  await using _room = await join({ instance: 'b' })
  await expect.poll(() => kept.all.length).toBe(2)
  expect([dropped.all.length, (await stays.discover('push/gate')).all.length]).toEqual([1, 0])
})

test('a change from an ended subscription is not taken for the first list of the next', async () => {
  const scene = await new ScriptedControl().welcomed()
  const found = outcomeOf(scene.keeper.discover('push/gate'))
  await scene.send({ presence: { role: 'push/gate', peers: [] } })
  expect(found.now).toBe('pending')
  await scene.send({ presence: { role: 'push/gate', whole: true, peers: [] } })
  expect(found.now).toMatchObject({ all: [] })
})

test('the last good values of configs that were let go are bounded', () => {
  const nothing = () => {}
  const configs = new ConfigSet({
    runtime: { monotonicMs: () => 0 },
    isOwn: () => true,
    good: new Map(),
    subscriptionsChanged: nothing,
  } as never)
  for (let at = 0; at <= limits.subscriptionsMax; at++) {
    const entry = configs.want(`push/c${at}`)
    entry.good = { name: entry.name } as never
    configs.unsubscribe(entry)
  }
  expect([configs.want('push/c0').good, configs.want('push/c1').good]).toEqual([undefined, { name: 'push/c1' }])
})
