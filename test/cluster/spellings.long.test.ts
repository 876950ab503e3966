/** Each spelling of the command line. */
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { Counter } from '../harness/counter.js'

let counter: Counter

beforeAll(async () => {
  vi.stubEnv('KEEPER_AUTHOR', 'ops')
  counter = await Counter.open()
})
afterAll(() => counter.close())

/** The exit code, then all output. */
async function keeper(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await counter.run(...args)
  return `${code} ${stdout}${stderr}`
}

async function json(...args: string[]): Promise<unknown[]> {
  const { stdout } = await counter.run(...args, '--output', 'json')
  return stdout.split('\n').flatMap((line) => (line === '' ? [] : JSON.parse(line)))
}

const write = (cluster: string, n: number, more = {}) =>
  counter.directory(cluster, { [`${cluster}/room.yaml`]: `n: ${n}\n`, ...more })

/** Publishes `cluster/room`, and joins one process in zone bj and one in zone sh. */
async function twoRooms(cluster: string, more = {}) {
  await keeper('apply', await write(cluster, 1, more))
  const joined = await Promise.all(
    ['bj', 'sh'].map((zone) => counter.join({ cluster, instance: `${cluster}-${zone}`, labels: { zone } })),
  )
  return { joined, configs: await Promise.all(joined.map((one) => one.config<{ n: number }>(`${cluster}/room`))) }
}

test.each([
  'instances',
  'kv del a',
  'secret rm a',
  'host forget h1',
  'data delete db-0',
  'apply config --wait --selector zone=bj',
  'events --process room-0',
  'member recover-quorum --data-dir a --to b',
])('the removed spelling `%s` is wrong usage', async (words) => {
  expect(await keeper(...words.split(' '))).toMatch(/^2 error: (unknown command|unknown option|required option)/)
})

test('pull and snapshot save write to --out, -o and their released forms', async () => {
  await keeper('apply', await write('out', 1))
  const at = (name: string) => join(counter.folder, name)
  for (const [name, flags] of Object.entries({ a: ['--all', '--out'], b: ['--all', '-o'], c: ['--all'] })) {
    await keeper('pull', ...flags, at(name))
    expect(await readFile(at(`${name}/out/room.yaml`), 'utf8')).toBe('n: 1\n')
  }
  await keeper('pull', 'out/room', '--out', at('one.yaml'))
  expect(await readFile(at('one.yaml'), 'utf8')).toBe('n: 1\n')
  for (const [name, flags] of Object.entries({ d: ['--out'], e: [] })) {
    await keeper('snapshot', 'save', ...flags, at(name))
    expect(await keeper('snapshot', 'status', at(name))).toMatch(/^0 .*whole/)
  }
  for (const args of [
    ['pull', '--all'],
    ['snapshot', 'save'],
  ])
    expect(await keeper(...args)).toMatch(/^2 keeper: give --out/)
})

test('a bare --wait waits for all processes, before or after the directory', async () => {
  await twoRooms('wait')
  expect(await keeper('apply', await write('wait', 2), '--wait')).toMatch(/^0 .*2\/2 applied/s)
  expect(await keeper('apply', '--wait', await write('wait', 3))).toMatch(/^0 .*2\/2 applied/s)
  expect(await keeper('apply', '--wait', '2', await write('wait', 4))).toMatch(/^0 .*2\/2 applied/s)
  expect(await keeper('apply', await write('wait', 5), '--wait', '--no-wait')).toMatch(/^0 (?!.*applied)/s)
  expect(await keeper('apply', await write('wait', 6), '--wait', '')).toMatch(/^2 .*--wait is empty/)
  expect(await keeper('apply', await write('wait', 7), '--wait', '--wait-for', 'zone=bj')).toMatch(/^0 .*1\/1 applied/s)
})

test('cmd --no-wait returns while the command runs', async () => {
  const room = await counter.join({ cluster: 'cmd', instance: 'cmd-1' })
  let finish: (() => void) | undefined
  room.onCommand(
    'slow',
    () =>
      new Promise<void>((resolve) => {
        finish = resolve
      }),
  )
  room.run({ start: () => {} })
  await expect.poll(() => keeper('cmd', 'list')).toContain('slow')
  expect(await keeper('cmd', 'cmd-1', 'slow', '--no-wait')).toMatch(/^0 \w+ started · 1 process/)
  await expect.poll(() => finish).toBeDefined()
  finish?.()
})

test('events takes an instance or labels as --target', async () => {
  await twoRooms('events')
  for (const zone of ['bj', 'sh'])
    await counter.join({ cluster: 'events', role: zone, instance: `${zone}-9`, labels: { zone } })
  await expect.poll(() => keeper('events')).toMatch(/bj-9.*sh-9/s)
  for (const args of [
    ['--target', 'bj-9'],
    ['--target', 'cluster=events,zone=bj'],
  ]) {
    const shown = await keeper('events', ...args)
    expect(shown).toContain('bj-9')
    expect(shown).not.toContain('sh-9')
  }
})

test('ps shows current configs, labels and fenced processes', async () => {
  await twoRooms('ps')
  await expect.poll(() => json('ps', 'ps-bj')).toMatchObject([{ configs: 1, configsCurrent: 1 }])
  expect(await keeper('ps', 'cluster=ps', '--wide')).toMatch(/CURRENT.*LABELS.*ps-bj .* 1\/1 .*zone=bj/s)
  await counter.join({ cluster: 'ps', instance: 'ps-bj' })
  await expect.poll(() => keeper('ps', 'ps-bj', '--all')).toContain('fenced')
  expect(await json('ps', 'ps-bj')).toHaveLength(1)
})

test('rollout promote skips the remaining steps, by role or revision', async () => {
  const role = { '_keeper/roles/steps/room.yaml': 'rollout: { watch: 1h }' }
  const { configs } = await twoRooms('steps', role)
  const values = () => configs.map(({ value }) => value.n).sort()
  for (const n of [2, 3]) {
    const revision = /r\d+/.exec(await keeper('apply', await write('steps', n, role)))?.[0] ?? ''
    await expect.poll(values).toEqual([n - 1, n])
    expect(await keeper('rollout', 'promote', n === 2 ? 'steps/room' : revision)).toContain(`0 promoted: ${revision} `)
    await expect.poll(values).toEqual([n, n])
    if (n === 2) await expect.poll(() => keeper('rollout')).toContain('no rollout')
  }
  expect(await keeper('rollout', 'promote', 'other/room')).toMatch(/^1 .*no rollout of other\/room/)
})

test('control lift-brakes refuses to end a pause', async () => {
  await keeper('control', 'pause')
  expect(await keeper('control', 'lift-brakes')).toMatch(/^4 keeper: ops paused control/)
  expect(await keeper('status')).toMatch(/control +paused/)
  await keeper('control', 'resume')
  expect(await keeper('control', 'lift-brakes')).toBe('0 the brakes are lifted\n')
})

test('member add --wait stops at --timeout', async () => {
  const args = ['member', 'add', 'n2=127.0.0.1:1', '--learner', '--wait', '--timeout', '100ms']
  expect(await keeper(...args)).toMatch(/^6 .*n2 is not started/s)
})
