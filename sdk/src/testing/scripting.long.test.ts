import { AsyncLocalStorage } from 'node:async_hooks'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { createTestKeeper } from './index.js'

// What only the test keeper has. test/contract/ has what it shares with a real one.

const ROLE_FILE = '_keeper/roles/test/test'

function open(options) {
  const keepers = createTestKeeper(options)
  onTestFinished(() => keepers.close())
  return keepers
}

function directoryWith(roleFile) {
  const directory = mkdtempSync(join(tmpdir(), 'keeper-testing-'))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  mkdirSync(join(directory, '_keeper/roles/test'), { recursive: true })
  writeFileSync(join(directory, `${ROLE_FILE}.yaml`), roleFile)
  return directory
}

/** Joins a process that needs a slot and writes its callbacks into `calls`. */
async function register(keepers, instance, calls) {
  const keeper = await keepers.join({ instance })
  await keeper.kv.get('set-up')
  keeper.run({
    needsSlot: true,
    start: ({ slot }) => calls.push(`${instance} start ${slot.number}/${slot.of}`),
    stop: () => calls.push(`${instance} stop`),
  })
  return keeper
}

const fail = (text) => () => Promise.reject(new Error(text))

describe('slots', () => {
  test('of a role file in the directory go to standbys, also after lose', async () => {
    const [keepers, calls] = [open({ directory: directoryWith('slots: 1\ndrain: 5s\n'), manualSlots: false }), []]
    const [a] = [await register(keepers, 'a', calls), await register(keepers, 'b', calls)]
    await expect.poll(() => calls).toEqual(['a start 0/1'])
    await keepers.lose(a)
    await expect.poll(() => calls).toEqual(['a start 0/1', 'a stop', 'b start 0/1'])
    await expect(keepers.start(a)).rejects.toThrow('a stands by, because it has no slot')
  })

  test('of a role file are left to a test that gives them after its set-up', async () => {
    const [keepers, calls] = [open({ directory: directoryWith('slots: 2\n') }), []]
    const [a, b] = [await register(keepers, 'a', calls), await register(keepers, 'b', calls)]
    await keepers.set('test/flags', 1)
    await keepers.start(a, { slot: 1, epoch: 1 })
    await keepers.lose(a)
    await keepers.start(b, { slot: 1, epoch: 2 })
    expect(calls).toEqual(['a start 1/2', 'a stop', 'b start 1/2'])
  })

  test('of a role file do not go back to a holder that is leaving', async () => {
    const [keepers, calls, taken] = [open({ configs: { [ROLE_FILE]: { slots: 1 } } }), [], []]
    ;(await keepers.join({ role: 'center' })).onEvent({ kind: 'slot.taken' }, ({ instance }) => taken.push(instance))
    const [a] = [await register(keepers, 'a', calls), await register(keepers, 'b', calls)]
    await keepers.start(a)
    await a.leave()
    await expect.poll(() => taken).toEqual(['a', 'b'])
  })

  test('of a role file start a process without needsSlot before the next call of the test', async () => {
    const keepers = open({ configs: { [ROLE_FILE]: { slots: 1 } } })
    const [keeper, calls] = [await keepers.join(), []]
    keeper.run({ start: () => calls.push('start'), stop: () => calls.push('stop') })
    await keepers.drain(keeper)
    expect(calls).toEqual(['start', 'stop'])
  })

  test('of a role file reach a test that never stops asking', async () => {
    const [keepers, calls] = [open({ configs: { [ROLE_FILE]: { slots: 1 } } }), []]
    const { kv } = await register(keepers, 'a', calls)
    while (calls.length === 0) await kv.get('a')
    expect(calls).toEqual(['a start 0/1'])
  })

  test('come only from the test with manualSlots, which a directory implies', async () => {
    const [keepers, calls] = [open({ directory: directoryWith('slots: 2\n') }), []]
    const a = await register(keepers, 'a', calls)
    await sleep(50)
    await keepers.start(a, { slot: 1 })
    expect(calls).toEqual(['a start 1/2'])
  })

  test('that a test gives may have two holders, are in the lists, and need a new epoch', async () => {
    const [keepers, calls] = [open(), []]
    const [a, b] = [await register(keepers, 'a', calls), await register(keepers, 'b', calls)]
    const peers = await a.discover('test/test')
    await keepers.start(a, { slot: 0, epoch: 5, of: 1 })
    await keepers.start(b, { slot: 0, epoch: 6 })
    expect([calls, peers.pick('user')?.name]).toEqual([['a start 0/1', 'b start 0/1'], 'b'])
    await expect(keepers.start(a, { slot: 0, epoch: 4 })).rejects.toThrow('epoch 4 is over')
  })
})

test('drain and lose reject with the callbacks that threw or were late', async () => {
  const keepers = open({ configs: { [ROLE_FILE]: { drain: 20 } } })
  const [throwing, late] = [await keepers.join(), await keepers.join()]
  throwing.run({ drain: fail('no redis'), stop: fail('no disk') })
  late.run({ drain: ({ signal }) => once(signal, 'abort') })
  const failure = { code: 'E_REJECTED', message: 'drain failed: no redis; stop failed: no disk' }
  for (const end of ['drain', 'lose']) {
    await keepers.start(throwing)
    await expect(keepers[end](throwing)).rejects.toMatchObject(failure)
  }
  await expect(keepers.drain(late)).rejects.toThrow('drain failed: no progress for 20 ms')
})

test('peers and answer take the place of joined processes', async () => {
  const keepers = open()
  const keeper = await keepers.join()
  keeper.onCommand('work', fail('it was asked'))
  keeper.run()
  keepers.peers('test/test', [{ name: 'made-up' }])
  keepers.answer('work', [{ instance: 'made-up', state: 'done' }])
  expect((await keeper.discover('test/test')).all).toMatchObject([{ name: 'made-up' }])
  expect(await keeper.command('test/test', 'work')).toEqual([{ instance: 'made-up', state: 'done' }])
})

test('a handler of a command does not run in the async context of its sender', async () => {
  const keepers = open()
  const keeper = await keepers.join({ instance: 'a' })
  const storage = new AsyncLocalStorage()
  keeper.onCommand('work', () => storage.getStore() ?? 'none')
  keeper.run()
  expect(await storage.run('sender', () => keeper.command('a', 'work'))).toMatchObject([{ result: 'none' }])
})

test('no lease ends while every keeper is down, whatever timers the test fakes', async () => {
  const keepers = open()
  const { kv } = await keepers.join()
  await kv.put('a', '1', { lease: (await kv.grantLease(1)).id })
  await keepers.disconnect()
  await sleep(1_100)
  vi.useFakeTimers()
  onTestFinished(() => vi.useRealTimers())
  await keepers.reconnect()
  expect((await kv.get('a'))?.text).toBe('1')
  expect((await kv.watch('a').next()).value.type).toBe('delete')
})

describe('the test keeper names what it lacks', () => {
  const refusal = (feature) => ({
    code: 'E_UNSUPPORTED',
    details: { feature },
    message: expect.stringContaining(`${feature}: use a real keeper`),
  })

  test.each([
    ['access rules', '_keeper/access', {}],
    ['rollouts', ROLE_FILE, { rollout: {} }],
    ['`deploy` in a role file', ROLE_FILE, { deploy: {} }],
    ['units in a role file outside `directory`', ROLE_FILE, { drain: '5s' }],
  ])('%s', async (feature, name, value) => {
    await expect(open().set(name, value)).rejects.toMatchObject(refusal(feature))
  })

  test('a keyword of a schema that it cannot check', async () => {
    const keeper = await open().join({ instance: 'a' })
    keeper.onCommand('work', () => {}, { schema: { properties: { n: { oneOf: [] } } } })
    keeper.run()
    const feature = 'this use of `oneOf` in the schema of a command'
    await expect(keeper.command('a', 'work')).rejects.toMatchObject(refusal(feature))
  })

  test('the calls of agents', async () => {
    const keeper = await open().join()
    await expect(keeper.call('agent.report', {})).rejects.toMatchObject(refusal('the call agent.report'))
  })

  test('a rollout of the directory, in a warning', async () => {
    const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
    onTestFinished(() => warn.mockRestore())
    await open({ directory: directoryWith('rollout: {}\n') }).join()
    expect(warn.mock.calls).toEqual([[expect.stringContaining('rollouts'), { code: 'E_UNSUPPORTED' }]])
  })
})
