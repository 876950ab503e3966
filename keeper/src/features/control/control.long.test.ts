import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { startTestServer } from './testing/test-server.js'

let server

beforeAll(async () => {
  server = await startTestServer({ '_keeper/roles/push/register.yaml': 'slots: 1\ndrain: 5s\n' })
})

afterAll(() => server?.close())

const joinAs = (role, instance) => server.join(role, instance)
const write = (path, text) => server.write(path, text)

/** Callbacks that note what is called. */
function life(calls = []) {
  const note = (name) => (task) => void calls.push(task.slot ? `${name} ${task.slot.number}` : name)
  return { calls, start: note('start'), drain: note('drain'), stop: note('stop') }
}

test('instances of a role find each other once they have started, and no more once they drain', async () => {
  const [one, two] = await Promise.all([joinAs('room', 'room-1'), joinAs('room', 'room-2')])
  const rooms = await two.discover('push/room')
  expect(rooms.all.map(({ state }) => state)).toEqual(['joined', 'joined'])
  expect(rooms.pick()).toBeUndefined()
  one.run(life())
  await expect.poll(() => rooms.pick('user')?.name).toBe('room-1')
  let pickedInDrain
  one.load(() => 0.42)
  rooms.pick()
  await expect.poll(() => rooms.all.find(({ name }) => name === 'room-1')?.load).toBe(0.4)
  const left = life()
  const drain = () => {
    pickedInDrain = rooms.pickMany(9).map(({ name }) => name)
  }
  two.run({ ...left, drain })
  await expect.poll(() => rooms.pickMany(9).length).toBe(2)
  const watcher = await joinAs('gate', 'gate-1')
  const seen = await watcher.discover('push/room')
  await two.leave()
  expect(pickedInDrain).toEqual(['room-1'])
  expect(left.calls).toEqual(['start', 'stop'])
  await expect.poll(() => seen.all.map(({ name }) => name)).toEqual(['room-1'])
})

test('one of two registers holds the slot; the other takes it over with a greater epoch', async () => {
  const [one, two] = [await joinAs('register', 'register-1'), await joinAs('register', 'register-2')]
  const [first, second] = [life(), life()]
  one.run({ needsSlot: true, ...first })
  const registers = await two.discover('push/register')
  await expect.poll(() => registers.pick('user')?.name).toBe('register-1')
  const before = registers.slot('user')
  two.run({ needsSlot: true, ...second })
  await expect.poll(() => registers.all.find(({ name }) => name === 'register-2')?.state).toBe('standby')
  expect(second.calls).toEqual([])
  await one.leave()
  expect(first.calls).toEqual(['start 0', 'drain', 'stop'])
  await expect.poll(() => registers.pick('user')?.name).toBe('register-2')
  expect(second.calls).toEqual(['start 0'])
  expect(registers.slot('user').holder?.slot?.epoch).toBeGreaterThan(before.holder?.slot?.epoch)
})

test('a role without a slot file gives every instance its start; a role that gets slots takes it back from most', async () => {
  const [one, two] = [await joinAs('saver', 'saver-1'), await joinAs('saver', 'saver-2')]
  const [first, second] = [life(), life()]
  one.run(first)
  two.run(second)
  const savers = await one.discover('push/saver')
  await expect.poll(() => savers.pickMany(9).length).toBe(2)
  write('_keeper/roles/push/saver.yaml', 'slots: 1\n')
  await expect.poll(() => savers.pickMany(9).length).toBe(1)
  await expect.poll(() => [...first.calls, ...second.calls].sort()).toContain('start 0')
})

describe('a command', () => {
  let sender
  const ids = new Set()
  const serve = async (instance, handler, options = {}) => {
    const keeper = await joinAs('worker', instance)
    keeper.run()
    keeper.onCommand('work', handler, options)
    return keeper
  }

  beforeAll(async () => {
    sender = await joinAs('ops', 'ops-1')
    const schema = { type: 'object', properties: { n: { type: 'integer' } } }
    await serve('worker-1', ({ n }) => n * 2, { schema })
    await serve('worker-2', ({ id }) => {
      if (id && !ids.has(id)) {
        ids.add(id)
        throw new Error('the first time it fails')
      }
      return 'fine'
    })
  })

  test('is answered by each process that it is for', async () => {
    expect(await sender.command('push/worker', 'work', { n: 4 })).toEqual([
      { instance: 'worker-1', state: 'done', result: 8 },
      { instance: 'worker-2', state: 'done', result: 'fine' },
    ])
    expect(await sender.command('push/nobody', 'work')).toEqual([])
  })

  test('is refused where its arguments do not fit, and where nobody serves it', async () => {
    const [answer] = await sender.command('worker-1', 'work', { n: 'four' })
    expect(answer).toMatchObject({ state: 'refused', reason: 'arguments/n must be integer' })
    const [other] = await sender.command('worker-1', 'rest')
    expect(other).toMatchObject({ state: 'refused', reason: 'it serves no command rest; there are: work' })
  })

  test('sent again with the same id asks only processes that have not done it', async () => {
    const states = (answers) => answers.map(({ instance, state }) => `${instance} ${state}`)
    const args = { n: 1, id: 'once' }
    const first = await sender.command('push/worker', 'work', args, { id: 'again' })
    expect(states(first)).toEqual(['worker-1 done', 'worker-2 failed'])
    const second = await sender.command('push/worker', 'work', { ...args, n: 9 }, { id: 'again' })
    expect(states(second)).toEqual(['worker-1 done', 'worker-2 done'])
    expect(second[0].result).toBe(2)
  })

  test('is unknown for a process that ends while it runs', async () => {
    const dying = await serve('worker-3', () => dying.leave())
    const answers = await sender.command({ role: 'worker' }, 'work', {}, { atOnce: 1 })
    expect(answers.map(({ instance, state }) => `${instance} ${state}`)).toEqual(
      expect.arrayContaining(['worker-2 done', 'worker-3 unknown']),
    )
  })
})

test('a lock has one holder at a time, each under a greater epoch', async () => {
  const [one, two] = [await joinAs('job', 'job-1'), await joinAs('job', 'job-2')]
  const first = await one.lock('jobs/compact')
  const order = []
  const second = two.lock('jobs/compact').then((lock) => {
    order.push('taken')
    return lock
  })
  // The keeper has seen that request once it has granted a later one of the same process.
  await two.lock('jobs/later')
  order.push('released')
  await first.release()
  expect(first.signal.aborted).toBe(true)
  expect((await second).epoch).toBeGreaterThan(first.epoch)
  expect(order).toEqual(['released', 'taken'])
  // A process that leaves gives up what it holds.
  const third = one.lock('jobs/compact')
  await two.leave()
  expect((await third).epoch).toBeGreaterThan((await second).epoch)
})

test('calls of one process take the same lock one after the other', async () => {
  const keeper = await joinAs('job', 'job-4')
  const first = await keeper.lock('jobs/own')
  const second = keeper.lock('jobs/own')
  await expect(keeper.lock('jobs/own', { signal: AbortSignal.timeout(50) })).rejects.toMatchObject({
    name: 'TimeoutError',
  })
  await first.release()
  expect((await second).epoch).toBeGreaterThan(first.epoch)
})

test('a module that leaves a shared connection takes with it what it began, and nothing of the others', async () => {
  const [one, two] = [await joinAs('shared', 'shared-1'), await joinAs('shared', 'shared-1')]
  const ops = await joinAs('ops', 'ops-2')
  const peers = await ops.discover('push/shared')
  const first = life()
  one.run(first)
  one.onCommand('one', () => 1)
  two.onCommand('two', () => 2)
  const lock = await one.lock('jobs/shared')
  await expect.poll(() => peers.pick()?.name).toBe('shared-1')
  await one.leave()
  expect(first.calls).toEqual(['start', 'drain', 'stop'])
  expect(lock.signal.aborted).toBe(true)
  await expect.poll(() => peers.all.map(({ state }) => state)).toEqual(['joined'])
  const second = life()
  two.run(second)
  await expect.poll(() => peers.pick()?.name).toBe('shared-1')
  expect(second.calls).toEqual(['start'])
  expect(await ops.command('push/shared', 'two')).toMatchObject([{ state: 'done', result: 2 }])
  expect(await ops.command('push/shared', 'one')).toMatchObject([{ state: 'refused' }])
})

test('a watch tells each change of its keys once, in order, and pauses for a slow reader', async () => {
  const keeper = await joinAs('job', 'job-3')
  const seen = []
  const watched = (async () => {
    for await (const change of keeper.kv.watch({ prefix: 'jobs/' }, { previous: true })) {
      seen.push(`${change.type} ${Buffer.from(change.key)} ${change.entry?.text ?? change.previous?.text}`)
      if (seen.length === 3) break
    }
  })()
  await keeper.kv.put('other', 'x')
  await expect
    .poll(async () => {
      await keeper.kv.put('jobs/1', 'a')
      return seen.length
    })
    .toBeGreaterThan(0)
  await keeper.kv.delete('jobs/1')
  await keeper.kv.put('jobs/2', 'b')
  await keeper.kv.put('jobs/2', 'c')
  await watched
  expect(seen[0]).toBe('put jobs/1 a')
  const revision = (await keeper.kv.put('many/00000', '0')).revision
  // More changes than a watch buffers, in few requests.
  const put = (number) => ({ put: `many/${String(number).padStart(5, '0')}`, value: String(number) })
  for (let at = 0; at < 12_000; at += 100)
    await keeper.kv.txn({ success: Array.from({ length: 100 }, (_, more) => put(at + more + 1)) })
  let next = 0
  for await (const { entry } of keeper.kv.watch({ prefix: 'many/' }, { fromRevision: revision })) {
    expect(entry.text).toBe(String(next++))
    if (next === 1) await new Promise((resolve) => setTimeout(resolve, 300))
    if (next > 12_000) break
  }
})

test('with fewer slots both holders drain and stop, and then one starts anew', async () => {
  write('_keeper/roles/push/shard.yaml', 'slots: 2\n')
  const calls = []
  for (const name of ['shard-1', 'shard-2']) (await joinAs('shard', name)).run({ needsSlot: true, ...life(calls) })
  await expect.poll(() => calls.length).toBe(2)
  write('_keeper/roles/push/shard.yaml', 'slots: 1\n')
  await expect.poll(() => calls.length).toBe(7)
  expect(calls.slice(2, 6).sort()).toEqual(['drain', 'drain', 'stop', 'stop'])
  expect(calls[6]).toMatch(/^start/)
})

test('a process that is started again does not get the command that its predecessor ran', async () => {
  const calls = []
  async function worker() {
    const keeper = await joinAs('mover', 'mover-1')
    keeper.onCommand('hang', () => new Promise(() => calls.push('hang')))
    keeper.run()
    return keeper
  }
  const [first, sender] = [await worker(), await joinAs('boss', 'boss-1')]
  const answers = sender.command('mover-1', 'hang')
  await expect.poll(() => calls).toEqual(['hang'])
  await first.leave()
  await worker()
  expect(await answers).toMatchObject([{ state: 'unknown' }])
  await sender.command('mover-1', 'other')
  expect(calls).toEqual(['hang'])
})

test('a command is refused for a reserved name, the id of another command, and arguments that cannot travel', async () => {
  const sender = await joinAs('boss', 'boss-2')
  const codeOf = (...args) => sender.command('push/nobody', ...args).catch(({ code }) => code)
  expect(await codeOf('one', 1, { id: 'shared' })).toEqual([])
  expect(await codeOf('two', 1, { id: 'shared' })).toBe('E_CONFLICT')
  expect(await codeOf('keeper:profile')).toBe('E_INVALID_ARGUMENT')
  expect(await codeOf('one', 1n)).toBe('E_INVALID_ARGUMENT')
  expect(await codeOf('one', 'x'.repeat(1e5))).toBe('E_TOO_LARGE')
  expect(await codeOf('x'.repeat(5e6))).toBe('E_TOO_LARGE')
})
