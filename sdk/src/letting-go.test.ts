import { expect, test } from 'vitest'
import { ScriptedKeeper } from './testing/scripted-keeper.js'
import { createTestKeeper } from './testing/test-keeper.js'

/** Short, so that a call that waits in vain fails the test by its code. */
const soon = { timeoutMs: 300 }

test('a config that a strict reader refused comes to a lenient one in the same turn', async () => {
  const keepers = createTestKeeper({ configs: { 'push/room': { n: 1 } } })
  const keeper = await keepers.join()
  const validate = () => {
    throw new Error('too new for me')
  }
  const strict = keeper.config<unknown>('push/room', { ...soon, validate })
  expect((await strict.catch(() => keeper.config<unknown>('push/room', soon))).value).toEqual({ n: 1 })
  await keepers.close()
})

test('a config that is refused is asked for again by each call, with and without another that wants it', async () => {
  const keepers = createTestKeeper({ configs: { 'push/room': 1 } })
  const keeper = await keepers.join()
  keepers.refuse('push/room')
  const refused = { code: 'E_NOT_IN_AUDIENCE' }
  await expect(keeper.config('push/room', soon)).rejects.toMatchObject(refused)
  await expect(keeper.config('push/room', soon)).rejects.toMatchObject(refused)
  const stop = keeper.onChange(['push/room'], () => {})
  await expect(keeper.config('push/room', soon)).rejects.toMatchObject(refused)
  await expect(keeper.config('push/room', soon)).rejects.toMatchObject(refused)
  stop()
  await keepers.close()
})

test('a listener that takes the place of another in the same turn hears what there is, and what comes', async () => {
  const keepers = createTestKeeper({ configs: { 'push/flags': 1 } })
  const keeper = await keepers.join()
  const heard: string[] = []
  const listen = (name: string) =>
    keeper.onChange(['push/flags'], ({ values }) => heard.push(`${name} ${values['push/flags']}`), { initial: true })
  const stop = listen('old')
  await keeper.config('push/flags')
  await keeper.ready()
  stop()
  listen('new')
  await keepers.set('push/flags', 2)
  expect([heard[0], heard.at(-1)]).toEqual(['old 1', 'new 2'])
  await keepers.close()
})

test('a config that is let go and wanted again is cancelled and asked for in one frame', async () => {
  const keeper = await new ScriptedKeeper().welcomed()
  const stop = keeper.keeper.onChange(['push/room'], () => {})
  await keeper.runtime.settle()
  await keeper.push(4, { 'push/room': 4 })
  stop()
  keeper.keeper.onChange(['push/room'], () => {})
  await keeper.runtime.settle()
  expect(keeper.sent('subscribe').at(-1)).toMatchObject({
    names: ['push/room'],
    cancel: ['push/room'],
    held: [{ name: 'push/room', revision: '4' }],
  })
})

test('leave ends what waits for a value, however long it would', async () => {
  const keeper = await new ScriptedKeeper().welcomed()
  const stopped = { code: 'E_STOPPED' }
  const waits = [
    expect(keeper.keeper.config('push/none')).rejects.toMatchObject(stopped),
    expect(keeper.keeper.config('push/none', { timeoutMs: Number.POSITIVE_INFINITY })).rejects.toMatchObject(stopped),
    expect(keeper.keeper.ready()).rejects.toMatchObject(stopped),
  ]
  const left = keeper.keeper.leave()
  await keeper.runtime.settle()
  await Promise.all([left, ...waits])
  await expect(keeper.keeper.config('push/none')).rejects.toMatchObject(stopped)
  expect(() => keeper.keeper.onChange(['push/none'], () => {})).toThrow('left its keepers')
  expect(keeper.runtime.nextTimerMs).toBeUndefined()
})

test('`ready` rejects when a request that it waits for is aborted', async () => {
  const { keeper } = await new ScriptedKeeper().welcomed()
  const abort = new AbortController()
  const waits = [keeper.config('push/none', { signal: abort.signal }), keeper.ready()]
  abort.abort(new Error('not needed'))
  await Promise.all(waits.map((wait) => expect(wait).rejects.toThrow('not needed')))
  await keeper.ready()
})

test('a config that does not come is named after a second, with the reason and where to look', async () => {
  const keeper = await new ScriptedKeeper().welcomed()
  const missing = expect(keeper.keeper.config('push/none')).rejects.toMatchObject({ code: 'E_NOT_FOUND' })
  await keeper.runtime.settle()
  await keeper.send({ subscribed: { id: 1, absent: ['push/none'] } })
  await keeper.runtime.advance(990)
  expect(keeper.lines).toEqual([])
  await keeper.runtime.advance(20)
  const line = 'keeper: waiting for config push/none: it does not exist. `keeper status` lists the configs'
  expect(keeper.lines).toEqual([line])
  for (let sequence = 1; sequence <= 4; sequence++) {
    await keeper.runtime.advance(3_000)
    await keeper.send({ heartbeat: { sequence, ttlMs: 9_000 } })
  }
  await missing
  expect(keeper.lines).toEqual([line])
})
