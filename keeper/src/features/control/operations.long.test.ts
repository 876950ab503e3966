import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest'
import { keeperCommand } from '../../../../test/harness/command-line.js'
import { KeeperError } from '../../base/errors.js'
import { SpaceQuota } from '../../node/member/space-quota.js'
import { startTestServer } from './testing/test-server.js'

let server
const keeper = (...args) => keeperCommand(['--endpoints', server.client, ...args])
const done = async (...args) => {
  const { code, stdout, stderr } = await keeper(...args)
  expect({ args, code, stderr: code === 0 ? '' : stderr }).toEqual({ args, code: 0, stderr: '' })
  return stdout
}

beforeAll(async () => {
  server = await startTestServer({ '_keeper/roles/push/register.yaml': 'slots: 1\n', 'push/room.yaml': 'max: 1\n' })
})
afterEach(() => vi.restoreAllMocks())
afterAll(() => server?.close())

test('failover, discovery, locks, commands, stop, release, revoke and pause work while the store is full', async () => {
  server.write('push/room.yaml', 'max: 2\n')
  await expect.poll(() => keeper('get', 'push/room').then(({ stdout }) => stdout)).toContain('2')
  await done('rollback', 'push/room', '--to', '~1', '--reason', 'test')
  await done('token', 'create', 'ci')
  const started = []
  const join = async (role, name) => {
    const one = await server.join(role, name)
    one.onCommand('ping', () => name)
    one.run({ start: () => void started.push(name) })
    return one
  }
  const holder = await join('register', 'holder')
  await expect.poll(() => started).toEqual(['holder'])
  const lock = await holder.lock('job')
  // A low disk and the quota both refuse here.
  vi.spyOn(SpaceQuota.prototype, 'refusal').mockReturnValue(new KeeperError('E_NO_SPACE', 'full'))
  await expect(holder.kv.put('k', 'v')).rejects.toMatchObject({ code: 'E_NO_SPACE' })

  const standby = await join('register', 'standby')
  await lock.release()
  expect((await standby.lock('job')).epoch).toBeGreaterThan(lock.epoch)
  await holder.leave()
  const registers = await standby.discover('push/register')
  await expect.poll(() => registers.pick('user')?.name).toBe('standby')
  expect(await standby.command({ role: 'push/register' }, 'ping')).toMatchObject([{ result: 'standby' }])
  await done('stop', 'standby')
  await done('start', 'standby')
  await done('control', 'pause', '--reason', 'test')
  await done('control', 'resume')
  await done('token', 'revoke', 'ci')
  await done('release', 'push/room')
})

test.each([
  ['stop', 'room-1'],
  ['restart', 'room-1'],
  ['cmd', 'room-1', 'ping'],
  ['control', 'pause'],
  ['host', 'list'],
  ['profile', 'off'],
  ['discover', 'push/room'],
])('keeper %s %s is refused for another namespace', async (...args) => {
  const { code, stderr } = await keeper(...args, '--namespace', 'staging')
  expect([code, stderr]).toEqual([2, expect.stringContaining('namespace staging has no processes')])
})

test('ps and instances list the same process, and instances adds its fenced predecessor', async () => {
  const rows = async (...args) => (await done(...args, '--output', 'json')).trim().split('\n').map(JSON.parse)
  await server.join('gate', 'gate-1')
  const second = await server.join('gate', 'gate-1', { labels: { copy: 'second' } })
  second.run({ needsSlot: true })
  await expect.poll(() => rows('ps', 'push/gate', '--all')).toMatchObject([{ instance: 'gate-1' }, { state: 'fenced' }])
  await expect
    .poll(() => rows('ps', 'push/gate'))
    .toMatchObject([{ labels: { copy: 'second' }, reason: expect.stringContaining('it needs a slot') }])
  expect(await done('ps', '--namespace', 'staging')).toContain('no processes')
})

test('a new number of slots waits while control is paused, for holders and for clients', async () => {
  const file = '_keeper/roles/push/shard'
  server.write(`${file}.yaml`, 'slots: 3\n')
  const held = new Map()
  for (const name of ['a', 'b', 'c'])
    (await server.join('shard', name)).run({
      needsSlot: true,
      start: ({ slot }) => void held.set(name, `${slot.number} of ${slot.of}`),
      stop: () => void held.delete(name),
    })
  const client = await server.join('client', 'client-1')
  const shards = await client.discover('push/shard')
  const keys = Array.from({ length: 50 }, (_, at) => `user-${at}`)
  const holdersOfKeys = () => [...new Set(keys.map((key) => held.get(shards.pick(key)?.name)))].sort()
  await expect.poll(holdersOfKeys).toEqual(['0 of 3', '1 of 3', '2 of 3'])
  await done('control', 'pause', '--reason', 'test')
  const before = server.record('config', file).changeSet
  server.write(`${file}.yaml`, 'slots: 2\n')
  await expect.poll(() => server.record('config', file).changeSet).not.toBe(before)
  // The answers come behind all that the change sent to these processes.
  await client.command('push/shard', 'none')
  expect(holdersOfKeys()).toEqual(['0 of 3', '1 of 3', '2 of 3'])
  await done('control', 'resume')
  await expect.poll(holdersOfKeys).toEqual(['0 of 2', '1 of 2'])
  expect((await keeper('undo', file, '--dry-run')).stderr).toContain('the slots of push/shard change from 2 to 3')
  const planned = await keeper('plan', server.directoryWith(`${file}.yaml`, 'slots: 1\n'), '--takeover')
  expect(planned.stdout).toContain('changes for 2 processes')
})

test('`plan` counts the processes that a slot count restarts, and `apply --wait` waits for their start', async () => {
  const slots = (text) => [
    server.directoryWith('_keeper/roles/bank/saver.yaml', `away: 1\n${text}`),
    '--source',
    'savers',
  ]
  const active = new Map()
  const slowly = () => new Promise((resolve) => setTimeout(resolve, 300))
  let fault
  for (const name of ['a', 'b', 'c'])
    (await server.join('bank/saver', name)).run({
      async start({ slot }) {
        await slowly()
        if (fault) throw fault
        active.set(name, slot ? `${slot.number} of ${slot.of}` : 'no slot')
      },
      drain: slowly,
      stop: () => void active.delete(name),
    })
  const running = () => [...active.values()].sort()
  await expect.poll(running).toEqual(['no slot', 'no slot', 'no slot'])

  expect((await keeper('plan', ...slots('slots: 1\n'))).stdout).toContain('new for 3 processes')
  expect(await done('apply', ...slots('slots: 1\n'), '--wait')).not.toContain('skipped')
  expect(running()).toEqual(['0 of 1'])
  await done('apply', ...slots('slots: 2\n'), '--wait')
  expect(running()).toEqual(['0 of 2', '1 of 2'])
  const [, id] = /keeper approve (\w+)/.exec((await keeper('apply', ...slots(''), '--wait')).stderr)
  expect(running()).toEqual(['0 of 2', '1 of 2'])
  await done('approve', id, '--wait')
  expect(running()).toEqual(['no slot', 'no slot', 'no slot'])

  fault = new Error('the disk is full')
  const failed = await keeper('apply', ...slots('slots: 3\n'), '--wait')
  expect(failed).toMatchObject({ code: 5, stderr: expect.stringContaining('the disk is full') })
})

test('a released lock leaves the store, and its next epoch is greater', async () => {
  const app = await server.join('app', 'app-1')
  const first = await app.lock('once')
  await first.release()
  await expect.poll(() => server.record('lock', 'once')).toBeUndefined()
  expect((await app.lock('once')).epoch).toBeGreaterThan(first.epoch)
})
