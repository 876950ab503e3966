/** Slots and commands of the SDK with a real keeper, where both sides must agree. */

import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Keeper, silentLogger, slotOf } from '@keeper/sdk'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'

let folder: string
let keeper: KeeperProcess

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-holding-'))
  keeper = await KeeperProcess.start({ dataDir: join(folder, 'data') })
})

afterAll(async () => {
  await keeper.kill('SIGKILL')
  await rm(folder, { recursive: true, force: true })
})

async function setRole(role, text) {
  const config = await writeTree(join(folder, 'config'), { [`_keeper/roles/push/${role}.yaml`]: text })
  const { code, stderr } = await keeperCommand(['apply', config], { KEEPER_ENDPOINTS: keeper.endpoint })
  expect(code, stderr).toBe(0)
}

async function joinAs(role, instance, options = {}) {
  const given = {
    endpoints: [keeper.endpoint],
    stateDir: false,
    profiling: false,
    logger: silentLogger,
    ...options,
  } as const
  const joined = await Keeper.join({ cluster: 'push', role, instance, ...given })
  onTestFinished(() => joined.leave())
  return joined
}

test('after a change of slots every key has a holder that has loaded it', async () => {
  await setRole('register', 'slots: 3')
  const users = Array.from({ length: 300 }, (_, at) => `user-${at}`)
  const loaded = new Map()
  const counts = new Set()
  for (const name of ['a', 'b', 'c', 'd'])
    (await joinAs('register', name)).run({
      needsSlot: true,
      start({ slot }) {
        loaded.set(name, { of: slot.of, users: users.filter((user) => slotOf(user, slot.of) === slot.number) })
        counts.add(new Set([...loaded.values()].map(({ of }) => of)).size)
      },
      stop: () => void loaded.delete(name),
    })
  const registers = await (await joinAs('center', 'center-1')).discover('push/register')
  const missing = () => users.filter((user) => !loaded.get(registers.pick(user)?.name)?.users.includes(user)).length
  for (const slots of [3, 4, 2]) {
    await setRole('register', `slots: ${slots}`)
    await expect.poll(() => [loaded.size, missing()]).toEqual([slots, 0])
  }
  expect([...counts], 'holders of two numberings never run together').toEqual([1])
})

test('a command that times out at a stalled keeper does not run when the keeper wakes', async () => {
  const gate = await joinAs('gate', 'gate-1')
  const kicked = []
  gate.onCommand('kick', (user) => void kicked.push(user))
  await new Promise((start) => gate.run({ start }))
  keeper.signal('SIGSTOP')
  onTestFinished(() => keeper.signal('SIGCONT'))
  const timeout = { code: 'E_TIMEOUT', message: expect.stringContaining('it may still happen') }
  await expect(gate.command('push/gate', 'kick', 'late', { timeoutMs: 1_000 })).rejects.toMatchObject(timeout)
  // Node writes the cancel after the rejection. It is on the wire once a later request has been sent.
  await expect(gate.kv.get('-', { timeoutMs: 100 })).rejects.toMatchObject(timeout)
  keeper.signal('SIGCONT')
  expect(await gate.command({ role: 'push/gate' }, 'kick', 'next', { id: 'k' })).toMatchObject([{ state: 'done' }])
  await expect(gate.command('push/gate', 'kick', 'other', { id: 'k' })).rejects.toMatchObject({ code: 'E_CONFLICT' })
  expect(kicked).toEqual(['next'])
})
