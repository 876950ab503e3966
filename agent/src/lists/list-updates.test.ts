import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { limits } from '../limits.js'
import { NotUp } from '../proxy/probe.js'
import { ListUpdates } from './list-updates.js'

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }))
afterEach(() => void vi.useRealTimers())

const RELOAD_MS = 1_000

/** A program whose reload takes a second, and that refuses the config `bad`, or everything while `isBroken`. */
function scene() {
  const world = {
    states: { a: 'active', b: 'active' },
    used: [],
    files: [],
    reports: [],
    omitted: [],
    isBroken: false,
    isRunning: true,
  }
  let notify = () => {}
  const all = () => Object.entries(world.states).map(([name, state]) => ({ name, state, addresses: { http: name } }))
  const role = {
    all,
    isReceived: () => true,
    pickable: () => all().filter(({ state }) => state === 'active'),
    onChange: (listener) => (notify = listener),
    use: (names) => (world.used = names),
    omit: (omissions) => (world.omitted = omissions),
  }
  const link = { follow: async () => role, fared: (_, outcome) => world.reports.push(outcome.message ?? outcome) }
  const updates = new ListUpdates({ link, tell() {}, isRunning: () => world.isRunning })
  const reader = updates.around({
    runs: () => world.runs,
    async apply(configs) {
      const { config } = configs
      const names =
        config === 'plain'
          ? []
          : (await updates.lists.render('delivery', (lists) => lists.of('shop/api'))).map(({ name }) => name)
      await new Promise((resolve) => setTimeout(resolve, RELOAD_MS))
      if (config === 'bad' || world.isBroken) throw new Error('refused')
      world.runs = configs
      if (world.failure) throw world.failure
      world.files.push([config, ...names.sort()].join(' '))
      return 'applied'
    },
  })
  const publish = async (config) => {
    const done = reader.apply({ config }, { revision: 1, signal: new AbortController().signal }).catch(String)
    await vi.advanceTimersByTimeAsync(RELOAD_MS)
    return await done
  }
  const change = async (states, thenMs = limits.listBatchMs + RELOAD_MS) => {
    Object.assign(world.states, states)
    notify()
    await vi.advanceTimersByTimeAsync(thenMs)
  }
  return { world, publish, change, lists: updates.lists }
}

test('an instance is in use until the reload without it has ended, and changes meanwhile share the next one', async () => {
  const { world, publish, change } = scene()
  await publish('one')
  await change({ a: 'draining' }, RELOAD_MS / 2)
  await change({ b: 'draining' }, 0)
  await change({ c: 'active' }, 0)
  expect(world.used).toEqual(['a', 'b', 'c'])
  await vi.advanceTimersByTimeAsync(RELOAD_MS)
  expect(world.used).toEqual(['b', 'c'])
  await vi.advanceTimersByTimeAsync(60_000)
  expect(world).toMatchObject({ used: ['c'], files: ['one a b', 'one b', 'one c'], reports: [] })
})

test('a failed update keeps its instances in use, is reported once, and is repeated', async () => {
  const { world, publish, change } = scene()
  await publish('one')
  world.isBroken = true
  await change({ a: 'draining' }, 3 * limits.listRetryMs)
  expect(world.used).toEqual(['a', 'b'])
  world.isBroken = false
  await vi.advanceTimersByTimeAsync(limits.listRetryMs + RELOAD_MS)
  expect(world).toMatchObject({ used: ['b'], reports: ['its list of instances is out of date: refused', 'applied'] })
})

test('after a config has failed, the lists go on in the one before', async () => {
  const { world, publish, change } = scene()
  await publish('one')
  expect(await publish('bad')).toBe('Error: refused')
  await change({ a: 'draining' })
  expect(world).toMatchObject({ used: ['b'], files: ['one a b', 'one b'] })
})

test('a config without the list, and a program that has never started, hold up no drain', async () => {
  const { world, publish, change } = scene()
  world.isRunning = false
  await publish('bad')
  await change({ a: 'draining' }, 0)
  expect(world.used).toEqual(['b'])
  await publish('plain')
  await change({ c: 'active' })
  expect(world).toMatchObject({ used: [], files: ['plain'] })
})

test.each([
  ['without a list', 'plain', { files: ['plain', 'plain'], reports: ['applied'] }],
  ['with a list', 'two', { files: ['one a b', 'two a b'], reports: ['applied'] }],
])('a program %s that recovers after a failed reload has taken the new config', async (_, config, expected) => {
  const { world, publish } = scene()
  await publish(config === 'plain' ? config : 'one')
  world.failure = Object.assign(new NotUp('not up'), { recovery: () => new Promise((end) => setTimeout(end, 5_000)) })
  expect(await publish(config)).toBe('Error: not up')
  world.failure = undefined
  await vi.advanceTimersByTimeAsync(60_000)
  expect(world).toMatchObject(expected)
})

test('the check of a new config reports no instance as left out', async () => {
  const { world, publish, change, lists } = scene()
  const leaveOut = async ({ of, leftOut }) => {
    await of('shop/api')
    const unfit = new Map([['a', 'a has no addresses.web']])
    leftOut({ role: 'shop/api', selector: '', listed: ['b'], unfit, missed: new Map(), warnings: [] })
  }
  await publish('one')
  await change({ c: 'active' })
  await lists.render('dry-run', leaveOut)
  expect(world.omitted).toEqual([])
  await lists.render('delivery', leaveOut)
  expect(world.omitted).toMatchObject([{ instance: 'a' }])
})
