import { readFile } from 'node:fs/promises'
import { constants } from 'node:http2'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { followCommand, keeperCommand } from '../harness/command-line.js'
import { Counter } from '../harness/counter.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { until, withFolder } from '../harness/keeper-process.js'
import { type Loss, LostAnswers } from '../harness/lost-answers.js'
import { onTerminal } from '../harness/terminal.js'

/** The command line when an answer is lost after the keeper did what it was asked. */

let counter: Counter
let proxy: LostAnswers
beforeAll(async () => {
  vi.stubEnv('KEEPER_AUTHOR', 'ann')
  counter = await Counter.open()
  proxy = await LostAnswers.before(counter.keeper.endpoint)
})
afterAll(async () => {
  proxy.close()
  await counter.close()
})

const run = (...args: string[]) => counter.run(...args)
const apply = async (n: number, ...args: string[]) =>
  run('apply', await counter.directory('conf', { 'push/room.yaml': `n: ${n}\n` }), ...args)

/** Runs a command whose answer from `method` is lost: the next endpoint gives it. */
const losing = (method: string, ...args: string[]) => losingBy('disconnect', method, ...args)

async function losingBy(how: Loss, method: string, ...args: string[]) {
  const before = proxy.lost
  proxy.lose(method, { how })
  const ended = await run(...args, '--endpoints', `${proxy.endpoint},${counter.keeper.endpoint}`)
  expect(proxy.lost, `${method} was called`).toBe(before + 1)
  return ended
}

describe('a command that publishes has one effect, and prints the answer of that effect', () => {
  test.each([
    { name: 'applied', method: 'Configs/Apply', args: (dir: string) => ['apply', dir], change: '/n 2 → 3' },
    { name: 'undone', method: 'Changes/Undo', args: () => ['undo'], change: '/n 2 → 1' },
    { name: 'named', method: 'Changes/UndoPart', args: () => ['undo', 'named/room'], change: '/n 2 → 1' },
    {
      name: 'rolled',
      method: 'Configs/Rollback',
      args: () => ['rollback', 'rolled/room', '--to', '~1'],
      change: '/n 2 → 1',
    },
  ])('$method of $name/room', async ({ name, method, args, change }) => {
    const write = (n: number) => counter.directory(name, { [`${name}/room.yaml`]: `n: ${n}\n` })
    for (const n of [1, 2]) await run('apply', await write(n))
    const { code, stdout } = await losing(method, ...args(await write(3)))
    const history = (await run('history', `${name}/room`, '--output', 'json')).stdout.trim().split('\n')
    const { revision } = JSON.parse(history[0] ?? '') as { revision: number }
    expect([code, stdout]).toEqual([0, expect.stringContaining(`r${revision} ${name}/room  ${change}`)])
    expect(history).toHaveLength(3)
  })
})

test('a release whose answer is lost says that the name was held', async () => {
  expect((await losing('Configs/Release', 'release', 'undone/room')).stdout).toContain('undone/room released')
})

test('keys are written and deleted once', async () => {
  expect((await losing('Kv/Txn', 'kv', 'put', 'once', 'v')).code).toBe(0)
  expect(JSON.parse((await run('kv', 'get', 'once', '--output', 'json')).stdout)).toMatchObject({ version: 1 })
  expect((await losing('Kv/Txn', 'kv', 'remove', 'once')).stdout).toBe('1 deleted\n')
})

test('a keeper that hangs after a write leaves the answer to the next one', async () => {
  const client = new KeeperClient([proxy.endpoint, counter.keeper.endpoint], { deadlineMs: 2_000 })
  proxy.lose('Kv/Txn', { how: 'silence' })
  const txn = { success: [{ put: { key: Buffer.from('hung'), value: Buffer.from('v') } }] }
  await client.call('kv', 'Txn', { txn }).finally(() => client.close())
  expect(JSON.parse((await run('kv', 'get', 'hung', '--output', 'json')).stdout)).toMatchObject({ version: 1 })
})

test.each(['NGHTTP2_CANCEL', 'NGHTTP2_INTERNAL_ERROR'] as const)(
  'an answer that a proxy resets with %s is lost, not complete',
  async (code) => {
    const to = join(counter.folder, code)
    expect((await losingBy(constants[code], 'Changes/Files', 'pull', '--all', to)).code).toBe(0)
    expect(await readFile(join(to, 'applied/room.yaml'), 'utf8')).toBe('n: 3\n')
  },
)

test('a member is added once, and removed once', async () => {
  const added = await losing('Members/Add', 'member', 'add', 'n9=127.0.0.1:1', '--learner')
  expect([added.code, added.stdout]).toEqual([0, expect.stringContaining('n9 added')])
  const removed = await losing('Members/Remove', 'member', 'remove', 'n9')
  expect([removed.code, removed.stdout]).toEqual([0, expect.stringContaining('n9 removed')])
})

test('a process is stopped once, and started once', async () => {
  await counter.join({ cluster: 'push', instance: 'room-1' })
  expect((await losing('Operations/SetStopped', 'stop', 'room-1')).stdout).toContain('room-1 stops')
  expect((await losing('Operations/SetStopped', 'start', 'room-1')).stdout).toContain('room-1 may run')
  const events = () => run('events', '--last', 'all', '--kind', 'stopped,started', '--output', 'json')
  await expect.poll(async () => (await events()).stdout.trim().split('\n')).toHaveLength(2)
})

test('a second undo says what it would take back, and asks at a terminal', async () => {
  for (const n of [20, 21]) await apply(n, '--reason', `now ${n}`)
  await run('apply', await counter.directory('others', { 'others/x.yaml': 'a: 1\n' }))
  expect((await run('undo')).stdout).toContain('others/x  removed')
  const asked = await onTerminal(['undo'], counter.env, { prompt: '[y/N]', typed: 'n\r' })
  expect(asked.code).toBe(1)
  expect((await run('get', 'push/room')).stdout).toContain('"n":21')
  const scripted = await run('undo')
  expect(scripted.stderr).toContain('apply of push/room by ann (now 21)')
  expect(scripted.stdout).toContain('/n 21 → 20')
})

test('a selector picks whom to wait for, and the output says that everyone gets the change', async () => {
  await run('release', 'push/room')
  for (const instance of ['room-2', 'room-3'])
    await (await counter.join({ cluster: 'push', instance })).config('push/room')
  const waited = await apply(30, '--wait-for', 'instance=room-2', '--wait', '100%')
  expect(waited.stdout).toContain('2 processes get it · waiting for 1 of them\n1/1 applied\n')
  const mistyped = await apply(32, '--wait-for', 'instance=romo-2', '--wait')
  expect(mistyped).toMatchObject({ code: 6, stderr: expect.stringContaining('counts none of the 2 processes') })
  const rerun = await apply(32, '--wait-for', 'instance=romo-2', '--wait', '--output', 'json')
  expect(rerun).toMatchObject({ code: 6, stderr: expect.stringContaining('counts none of the 2 processes') })
  expect(await apply(32, '--wait-for', 'instance=room-2', '--wait')).toMatchObject({ code: 0 })
  const alone = await apply(31, '--wait-for', 'instance=room-2')
  expect(alone.stderr).toContain('--wait-for has no effect without --wait')
})

test('a wait for some processes fails if another one has refused the change', async () => {
  const picky = await counter.join({ cluster: 'push', instance: 'picky' })
  await picky.config('push/room', {
    validate: ({ n }) => {
      if (n === 33) throw new Error('not here')
    },
  })
  const waited = await apply(33, '--wait-for', 'instance=room-2', '--wait')
  expect(waited).toMatchObject({ code: 5, stderr: expect.stringContaining('not here') })
  await picky.leave()
  await run('release', 'push/room')
})

test('commands that follow go on at another keeper, without a gap or a repeat', async () => {
  await withFolder(async (folder) => {
    const cluster = await KeeperCluster.begin(folder)
    const endpoints = ['--endpoints', cluster.endpoints.join(',')]
    const ask = async (...args: string[]) => {
      const ended = await keeperCommand([...args, ...endpoints])
      expect(ended, ended.stderr).toMatchObject({ code: 0 })
    }
    const publish = async (n: number) => ask('apply', await counter.directory('w', { 'w/a.yaml': `n: ${n}\n` }))
    const followers: ReturnType<typeof followCommand>[] = []
    const follow = (...args: string[]) => {
      const follower = followCommand([...args, ...endpoints, '--output', 'json'])
      followers.push(follower)
      return follower.lines
    }
    try {
      await publish(1)
      await ask('kv', 'put', 'k0', 'v')
      const configs = follow('watch', 'w/a')
      const keys = follow('kv', 'watch', 'k', '--prefix', '--revision', '2')
      const events = follow('events', '--follow', '--kind', 'published')
      const ledger = follow('ledger', '--follow')
      await until('all have begun', () => [configs, keys, events, ledger].every((lines) => lines.length > 0))
      await cluster.kill('n1', 'SIGKILL')
      for (const n of [2, 3]) {
        await publish(n)
        await ask('kv', 'put', `k${n}`, 'v')
      }
      await until('all of it', () => configs.length >= 3 && keys.length >= 3 && events.length >= 3)
      await publish(4)
      await until('the next one', () => configs.length > 3 && events.length > 3)
      expect(configs.map((line) => JSON.parse(line).value.n)).toEqual([1, 2, 3, 4])
      expect(keys.map((line) => JSON.parse(line).key)).toEqual(['k0', 'k2', 'k3'])
      expect(new Set(events).size).toBe(4)
      for (const follower of followers) expect(await follower.end()).toBe(0)
    } finally {
      await cluster.end()
    }
  })
})
