/** The change of a secret is a change set: it has a history, goes by steps on request, and can be undone. */

import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Ended } from '../harness/command-line.js'
import { Counter } from '../harness/counter.js'

let counter: Counter
const printed: string[] = []

beforeAll(async () => {
  counter = await Counter.open()
})

afterAll(async () => {
  await counter.close()
  expect(printed.join('\n')).not.toMatch(/first-value|second-value|third-value/)
})

function said({ code, stdout, stderr }: Ended): string {
  printed.push(stdout, stderr)
  return `${code} ${stdout}${stderr}`
}
const keeper = async (...args: string[]) => said(await counter.run(...args))

const REFUSED = 'refused-value'

/** A cluster with three rooms and a gate, which all use one secret. Only the rooms have a `rollout`. */
async function cluster(name: string, watch: string) {
  const secret = `${name}/password`
  const apply = async (size: number) =>
    keeper(
      'apply',
      await counter.directory(name, {
        [`_keeper/roles/${name}/room.yaml`]: `rollout: { steps: [1], watch: ${watch} }`,
        [`${name}/room.yaml`]: `password: \${secret:${secret}}\nsize: ${size}`,
        [`${name}/gate.yaml`]: `password: \${secret:${secret}}`,
      }),
    )
  await counter.secret('put', secret, 'first-value')
  await apply(1)
  const seen: string[][] = []
  const join = async (role: string, instance: string) => {
    const own: string[] = []
    seen.push(own)
    const joined = await counter.join({ cluster: name, role, instance })
    const config = await joined.config<{ password: string }>(`${name}/${role}`, {
      validate({ password }) {
        own.push(password)
        if (password === REFUSED) throw new Error('the database refuses the password')
      },
    })
    return () => config.value.password.split('-')[0]
  }
  const processes = []
  for (const [role, at] of [
    ['room', 0],
    ['room', 1],
    ['room', 2],
    ['gate', 0],
  ] as const)
    processes.push(await join(role, `${name}-${role}-${at}`))
  const values = () => processes.map((value) => value()).join(' ')
  const rotate = async (value: string, ...args: string[]) =>
    said(await counter.secret('rotate', secret, value, ...args))
  return { secret, apply, join, seen, values, rotate }
}

test('a rotation shows in the history, and each bare undo takes back the newest change', async () => {
  const { secret, values, rotate } = await cluster('plain', '1h')
  expect(await rotate('second-value')).toMatch(/^2 .*plain\/room.*--rollout.*--now/)
  expect(await rotate('second-value', '--now', '--reason', 'every quarter', '--wait')).toMatch(/^0 .*4\/4 applied/s)
  await rotate('third-value', '--now')
  for (const args of [['plain/room'], ['--changesets'], [secret]])
    expect(await keeper('history', ...args, '--diff')).toMatch(
      /secret plain\/password, version 2.*every quarter|every quarter.*secret plain\/password, version 2/s,
    )
  const [newest] = (await counter.run('history', 'plain/room', '--output', 'json')).stdout.split('\n')
  expect(JSON.parse(newest)).toMatchObject({ action: 'apply', secretChanges: [{ version: 3 }, { version: 2 }] })
  expect(await keeper('history', 'plain/room')).toMatch(/version 2 +\S+ +(pending|good).*every quarter/)
  expect(await keeper('undo', '--dry-run')).toMatch(/^0 would change secret plain\/password/)
  expect(await keeper('undo', '--wait')).toMatch(/^0 r\d+ secret plain\/password.*4\/4 applied/s)
  expect(values()).toBe('second second second second')
  expect(await keeper('undo', 'plain/room')).toMatch(/^2 .*other configs use too/s)
  expect(await keeper('undo', secret, '--wait')).toMatch(/^0 /)
  expect(values()).toBe('first first first first')
  expect(await keeper('status')).not.toContain('held')
})

test('with --rollout a value goes by steps, and a process that joins meanwhile gets the former one', async () => {
  const { apply, join, values, rotate } = await cluster('steps', '1h')
  expect(await rotate('second-value', '--rollout')).toMatch(/^0 .*steps\/room {2}on its way: steps-room-0/s)
  await expect.poll(values).toBe('second first first second')
  expect((await join('room', 'steps-room-3'))()).toBe('first')
  expect(await rotate('third-value', '--rollout')).toMatch(/^4 .*E_ROLLING_OUT/s)
  expect(await apply(2)).toMatch(/^4 .*waits for the end of the rollout.*an approval needs that undo first/s)
  await keeper('secret', 'rotate')
  await keeper('rollout', 'promote', 'steps/room')
  await expect.poll(values).toBe('second second second second')
  await expect.poll(() => keeper('get', 'steps/room', '--as', 'steps-room-0')).toContain('"size":2')
})

test('a value that the first process refuses goes back by itself, and reaches no other of its role', async () => {
  const { apply, seen, values, rotate } = await cluster('refusing', '1s')
  expect(await rotate(REFUSED, '--rollout', '--wait')).toMatch(/^5 .*went back.*refuses the password/s)
  expect(seen.slice(1, 3)).toEqual([['first-value'], ['first-value']])
  expect(await keeper('undo')).toMatch(/^1 .*has gone back already/)
  expect(await apply(1)).toBe('0 nothing to change\n')
  expect(await rotate('second-value', '--rollout', '--wait')).toMatch(/^0 /)
  expect(values()).toBe('second second second second')
  expect(await keeper('undo', '--wait')).toMatch(/^0 /)
  expect(values()).toBe('first first first first')
})

test('a running rollout is taken back by an undo, and overtaken by a value that goes to all at once', async () => {
  const { values, rotate } = await cluster('urgent', '1h')
  await rotate('second-value', '--rollout')
  await expect.poll(values).toBe('second first first second')
  expect(await keeper('undo', '--wait')).toMatch(/^0 .*urgent\/room {2}1 process\n/s)
  expect(values()).toBe('first first first first')
  await rotate('second-value', '--rollout')
  await expect.poll(values).toBe('second first first second')
  expect(await rotate('third-value', '--now', '--wait')).toMatch(/^0 /)
  expect(values()).toBe('third third third third')
  expect(await keeper('rollout')).not.toMatch(/urgent\/room.*step/)
})

test('an undo needs a revision if the keepers have taken the newest change back already', async () => {
  const { secret, values, rotate } = await cluster('twice', '100ms')
  const second = /r\d+/.exec(await rotate('second-value', '--now'))?.[0] ?? ''
  expect(await rotate(REFUSED, '--rollout', '--wait')).toMatch(/^5 /)
  await counter.secret('put', 'unrelated', 'first-value')
  expect(await keeper('undo', secret, '--yes')).toMatch(/^1 .*has gone back already.*Nothing was changed/s)
  await expect.poll(values).toBe('second second second second')
  expect(await keeper('undo', second, '--wait')).toMatch(/^0 /)
  expect(values()).toBe('first first first first')
})

test.each([
  ['rerun', ['--now']],
  ['stepped', ['--rollout', '--wait']],
])('an undo takes a rotation back together with its reruns: %s', async (name, flags) => {
  const { secret, values, rotate } = await cluster(name, '0s')
  for (const value of ['second', 'third', 'third']) await rotate(`${value}-value`, ...flags)
  for (const value of ['second', 'first']) {
    expect(await keeper('undo', secret, '--wait')).toMatch(/^0 /)
    expect(values()).toBe(Array(4).fill(value).join(' '))
  }
})

test('an undo brings a removed secret back, and removes a new one unless a config names it', async () => {
  await counter.secret('put', 'spare', 'first-value')
  await keeper('secret', 'remove', 'spare')
  await keeper('undo')
  expect(await keeper('secret', 'list')).toContain('spare')
  await keeper('undo', 'spare')
  expect(await keeper('secret', 'list')).not.toContain('spare')
  const { secret } = await cluster('used', '1h')
  expect(await keeper('undo', secret)).toContain('E_SECRET_IN_USE')
})

test('the rollout of a secret that does not exist is refused, and creates none', async () => {
  expect(said(await counter.secret('rotate', 'misspelt', 'first-value', '--rollout'))).toMatch(/^1 .*E_SECRET_UNKNOWN/s)
  expect(await keeper('secret', 'list')).not.toContain('misspelt')
})
