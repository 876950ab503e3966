import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { until } from '../../../../test/harness/keeper-process.js'
import { startTestServer } from './testing/test-server.js'

/** Strategies and handlers as users write them, over a real keeper. */

let server
beforeAll(async () => {
  server = await startTestServer()
  for (const [name, carrier] of [
    ['room-1', 'cmcc'],
    ['room-2', 'telecom'],
    ['room-3', 'cmcc'],
  ]) {
    const room = await server.join('room', name, { labels: { carrier } })
    room.run()
  }
  await until('three rooms', async () => (await ask('push/room')).body.length === 3)
})
afterAll(() => server?.close())

async function ask(path) {
  const response = await fetch(`${server.http}/v1/discover/${path}`)
  return { status: response.status, body: await response.json() }
}

describe('a named strategy', () => {
  beforeAll(async () => {
    const keeper = await server.join('strategies', 's-1')
    keeper.strategy('by-carrier', (rooms, { key }) => rooms.filter(({ labels }) => labels.carrier === key))
    keeper.strategy('stranger', () => [{ name: 'nobody' }])
    keeper.strategy('promise', async () => [])
    keeper.strategy('throws', () => {
      throw new Error('no luck')
    })
    keeper.strategy('large', (rooms) => new Array(1_000_000).fill(rooms[0]))
    await until('the strategy', async () => (await ask('push/room?strategy=by-carrier')).status === 200)
  })

  test('chooses for HTTP and for other processes', async () => {
    const { body } = await ask('push/room?strategy=by-carrier&key=cmcc&count=9')
    expect(body.map(({ name }) => name)).toEqual(['room-1', 'room-3'])
    const gate = await server.join('gate', 'gate-1')
    const rooms = await gate.discover('push/room', { strategy: 'by-carrier' })
    expect((await rooms.pick('telecom'))?.name).toBe('room-2')
    expect(await rooms.pick('nobody')).toBeUndefined()
    expect(await rooms.pickMany(9, { key: 'cmcc' })).toHaveLength(2)
    const unknown = await gate.discover('push/room', { strategy: 'none' })
    await expect(unknown.pick('x')).rejects.toMatchObject({ code: 'E_NOT_FOUND' })
  })

  test.each([
    ['stranger', /"nobody", who is not among the 3/],
    ['promise', /returned a promise/],
    ['throws', /no luck/],
    ['large', /returned 1000000 instances, and was given 3/],
  ])('%s is refused with its reason', async (strategy, reason) => {
    const { status, body } = await ask(`push/room?strategy=${strategy}`)
    expect([status, body.error.code]).toEqual([409, 'E_STRATEGY'])
    expect(body.error.message).toMatch(reason)
  })
})

/** A role gets only the events that follow the registration of its first handler. */
const registered = (role: string): Promise<void> => expect.poll(() => server.record('handling', role)).toBeDefined()

describe('a handler', () => {
  test('gets an event once, is called again after it threw, and the next process finishes what one began', async () => {
    const seen = []
    const serve = async (instance, handle) => {
      const keeper = await server.join('watchers', instance)
      keeper.onEvent({ kind: 'instance.left', role: 'push/guest' }, (event) => {
        seen.push(`${instance} ${event.instance}`)
        return handle(event, keeper)
      })
      return keeper
    }
    let failures = 1
    let stuck
    const first = await serve('w-1', (event, keeper) => {
      if (event.instance === 'guest-1' && failures-- > 0) throw new Error('not yet')
      if (event.instance !== 'guest-2') return
      stuck = { event, keeper }
      return new Promise(() => {})
    })
    const ids = []
    await serve('w-2', ({ id }) => ids.push(id))
    await registered('push/watchers')
    for (const name of ['guest-1', 'guest-2']) await (await server.join('guest', name)).leave()
    await expect.poll(() => seen).toHaveLength(3)
    expect([...seen].sort()).toEqual(['w-1 guest-1', 'w-1 guest-1', 'w-1 guest-2'])
    await first.leave()
    await expect.poll(() => seen.at(-1)).toBe('w-2 guest-2')
    expect(ids).toEqual([stuck.event.id])
  })

  test('that causes its own event is called ten times a minute at most, and waits then', async () => {
    const seen = []
    const serve = await server.join('storm', 'storm-1')
    const again = async () => {
      const echo = await server.join('echo', 'echo-1')
      await echo.leave()
    }
    serve.onEvent({ kind: 'instance.left', role: 'push/echo' }, async ({ instance }) => {
      seen.push(instance)
      if (instance === 'echo-1') await again()
    })
    await registered('push/storm')
    await again()
    await expect.poll(() => seen.length).toBe(10)
    await again()
    // A later event of another instance overtakes the one that waits.
    await (await server.join('echo', 'echo-2')).leave()
    await expect.poll(() => seen.slice(10)).toEqual(['echo-2'])
  })

  test('of an unknown kind, a wrong schedule or time zone is refused at the call', async () => {
    const keeper = await server.join('watchers', 'w-3')
    const refusal = (call) => {
      try {
        call()
      } catch ({ code, message }) {
        return `${code} ${message}`
      }
    }
    const run = () => {}
    expect(refusal(() => keeper.onEvent({ kind: 'rollout.begun' }, run))).toMatch(/^E_INVALID.*instance\.active, /)
    expect(refusal(() => keeper.onSchedule('* * * *', {}, run))).toMatch(/^E_INVALID.*got 4/)
    expect(refusal(() => keeper.onSchedule('61 * * * *', {}, run))).toMatch(/no minute/)
    expect(refusal(() => keeper.onSchedule('0 0 30 2 *', {}, run))).toMatch(/never comes/)
    expect(refusal(() => keeper.onSchedule('* * * * *', { timeZone: 'Mars/X' }, run))).toMatch(/not a time zone/)
  })
})
