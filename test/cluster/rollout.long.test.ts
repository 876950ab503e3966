import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Keeper } from '@keeper/sdk'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { argumentsOf, blocksFor } from '../docs/tested-blocks.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { writeTree } from '../harness/tree.js'

let folder: string
let cluster: KeeperCluster
const joined: Keeper[] = []

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-rollout-'))
  await keeperCommand(['secret', 'keygen', join(folder, 'key')])
  cluster = await KeeperCluster.begin(folder, 3, ['--secret-key-file', join(folder, 'key')])
})

afterAll(async () => {
  await Promise.all(joined.map((one) => one.leave()))
  await cluster?.end()
  await rm(folder, { recursive: true, force: true })
})

const keeper = (...args: string[]) => keeperAs('ops', ...args)

async function keeperAs(author: string, ...args: string[]) {
  const env = { KEEPER_ENDPOINTS: cluster.endpoints.join(','), KEEPER_AUTHOR: author }
  const { code, stdout, stderr } = await keeperCommand(args, env)
  return { code, stdout, text: stdout + stderr }
}

/** A role NAME/room with a config of the same name. Its rooms refuse a value that names them. */
async function role(name: string, count: number, rollout: string, more = '') {
  const dir = join(folder, name)
  const write = (text: string) => writeTree(dir, { [`${name}/room.yaml`]: `${text}\n${more}` })
  await writeTree(dir, { [`_keeper/roles/${name}/room.yaml`]: `rollout: ${rollout}` })
  expect(await keeper('apply', await write('n: 1'))).toMatchObject({ code: 0 })
  const rooms = await Promise.all(
    Array.from({ length: count }, async (_, at) => {
      const instance = `${name}-${at}`
      const labels = { zone: at % 3 === 0 ? 'bj' : 'sh' }
      const { endpoints } = cluster
      const room = await Keeper.join({
        cluster: name,
        role: 'room',
        instance,
        labels,
        endpoints,
        stateDir: false,
        profiling: false,
      })
      joined.push(room)
      const config = await room.config<{ n: number; refusedBy?: string; password?: string }>(`${name}/room`, {
        validate: ({ refusedBy }) => {
          if (refusedBy === instance) throw new Error('not here')
        },
      })
      const seen = [config.value.n]
      config.onUpdate(({ n }) => void seen.push(n))
      return { room, config, seen }
    }),
  )
  return { write, rooms, values: () => rooms.map(({ config }) => config.value.n).join('') }
}

test('a config that a room refuses goes back and is held; the corrected one goes through', async () => {
  const { write, rooms } = await role('push', 10, '{ steps: [1, 30%, zone=bj], watch: 200ms }')
  const dir = await write('n: 2\nrefusedBy: push-2')
  expect((await keeper('plan', dir)).text).toMatch(
    /step 1: push-0\n.*step 2: push-1, push-2\n.*step 3: push-3, push-6, push-9\n/,
  )
  const [apply, show] = argumentsOf(blocksFor('docs/deploying/rollouts.md', import.meta.filename), { config: dir })
  const bad = await keeper(...apply, '--max-affected', '10%')
  expect(bad.text).toContain('on its way: push-0, then 2, 3 and 4 more')
  expect(bad).toMatchObject({ code: 5, text: expect.stringMatching(/went back.*push-2 refused push\/room.*not here/) })
  await expect.poll(() => rooms.map(({ seen }) => seen.join('')).join(' ')).toMatch(/^121 1(21)?( 1){8}$/)
  expect((await keeper(...show)).text).toMatch(/push\/room +r\d+ "room 1.8.2" +step 2 of 4/)
  expect(await keeper('apply', dir)).toMatchObject({ code: 4, text: expect.stringContaining('E_HELD') })
  const good = await keeper('apply', await write('n: 3'), '--release', 'push/room', '--wait', '100%')
  expect(good).toMatchObject({ code: 0, text: expect.stringContaining('10/10 applied') })
  expect((await keeper('rollout', '--all')).text).toMatch(/done.*\n.*went back/)
})

test('a wait for most processes lasts until the verdict, and a smaller one says that the rollout goes on', async () => {
  const { write, rooms, values } = await role('most', 3, '{ steps: [100%], watch: 1h }')
  const waited = keeper('apply', await write('n: 2'), '--wait', '60%')
  await expect.poll(async () => (await keeper('rollout', 'most/room')).text).toContain('3/3  good for')
  expect(await keeper('apply', await write('n: 2'), '--wait', '2')).toMatchObject({
    code: 0,
    text: expect.stringContaining('may still go back'),
  })
  expect(await keeper('apply', await write('n: 2'), '--wait', '60%', '--timeout', '1s')).toMatchObject({ code: 0 })
  for (const { room, config } of rooms) room.health(() => config.value.n === 1)
  expect(await waited).toMatchObject({ code: 5, text: expect.stringContaining('went back') })
  await expect.poll(values).toBe('111')
})

test('a wait for most processes fails at its goal while the rollout is paused or halts', async () => {
  const { write, rooms } = await role('doubt', 6, '{ steps: [100%], watch: 1h }')
  const wait = async (...more) => keeper('apply', await write('n: 2'), '--wait', '60%', ...more)
  const inconclusive = { code: 6, text: expect.stringContaining('inconclusive · the goal is reached') }
  await keeper('apply', await write('n: 2'), '--wait', '6')
  await keeper('rollout', 'pause', 'doubt/room')
  expect(await wait()).toMatchObject(inconclusive)
  await keeper('rollout', 'resume', 'doubt/room')
  await keeper('rollout', 'promote', 'doubt/room')
  expect(await wait()).toMatchObject({ code: 0 })
  await writeTree(join(folder, 'doubt'), { '_keeper/roles/doubt/room.yaml': 'rollout: { steps: [1], watch: 3s }' })
  rooms[5].room.health(() => rooms[5].config.value.n < 3)
  expect(await keeper('apply', await write('n: 3'), '--wait', '60%')).toMatchObject(inconclusive)
})

test.each([
  ['files', async (write) => keeper('apply', await write('n: 2')), 'bring it to all processes at once'],
  [
    'first-run',
    (write) => keeper('undo').then(async () => keeper('apply', await write('n: 3'))),
    'take an older change back',
  ],
  ['colleague', () => keeperAs('colleague', 'undo', 'colleague/room'), 'take an older change back'],
])('an undo after the %s took a rollout back changes nothing', async (name, takeBack, effect) => {
  const { write, values } = await role(name, 2, '{ watch: 1h }')
  await keeper('apply', await write('n: 2'))
  await keeper('rollout', 'promote', `${name}/room`)
  await keeper('apply', await write('n: 2'), '--wait')
  await keeper('apply', await write('n: 3'), '--wait', '1')
  await takeBack(write)
  for (const what of [[], [`${name}/room`]])
    expect(await keeper('undo', ...what)).toMatchObject({ code: 1, text: expect.stringContaining(effect) })
  await expect.poll(values).toBe('22')
})

test('an undo that goes further back stops at files that reverted a change', async () => {
  const { write, values } = await role('buried', 2, '{ watch: 1h }')
  await keeper('apply', await write('n: 2'), '--wait', '1')
  await keeper('apply', await write('n: 1'))
  await keeper('apply', await write('n: 3'), '--wait', '1')
  expect(await keeper('undo', 'buried/room')).toMatchObject({ code: 0 })
  for (const author of ['ops', 'colleague'])
    expect(await keeperAs(author, 'undo', 'buried/room')).toMatchObject({
      code: 1,
      text: expect.stringContaining('to all processes at once'),
    })
  await expect.poll(values).toBe('11')
})

test('the second undo of one change is not told to take the first one back', async () => {
  const { write } = await role('race', 2, '{ watch: 1h }')
  const { changeSet } = JSON.parse((await keeper('apply', await write('n: 2'), '--output', 'json')).stdout)
  await keeper('undo', changeSet)
  expect(await keeper('undo', changeSet)).toMatchObject({
    code: 4,
    text: expect.stringContaining('is taken back already'),
  })
})

test('an author who undid a rollout goes further back with a second undo', async () => {
  const { write, values } = await role('further', 2, '{ watch: 1h }')
  await keeper('apply', await write('n: 2'))
  await keeper('rollout', 'promote', 'further/room')
  await keeper('apply', await write('n: 2'), '--wait')
  await keeper('apply', await write('n: 3'), '--wait', '1')
  for (const expected of ['22', '11']) {
    expect(await keeper('undo', 'further/room', '--wait')).toMatchObject({ code: 0 })
    expect(values()).toBe(expected)
  }
})

test('--only-revert drops a parked change that the files lack, and keeps one that they have', async () => {
  const { write } = await role('queue', 2, '{ watch: 1h }')
  await keeper('apply', await write('n: 2'))
  expect(await keeper('apply', await write('n: 3'))).toMatchObject({ code: 4 })
  const revert = async (text) => (await keeper('apply', await write(text), '--only-revert')).text
  expect(await revert('n: 3')).toContain('revert no change')
  expect((await keeper('pending')).text).toContain('queue/room')
  expect(await revert('n: 2')).toContain('was parked, and is dropped')
  expect((await keeper('pending')).text).not.toContain('queue/room')
})

test('get, explain, the ledger and HTTP say what each process is meant to have', async () => {
  const { write, values } = await role('shop', 2, '{ watch: 1h }')
  const url = `http://${cluster.process('n1').ready.http}/v1/configs/shop/room?as=cluster=shop,role=room,instance=web`
  const old = (await fetch(url)).headers.get('keeper-revision')
  const applied = await keeper('apply', await write('n: 2'), '--wait', '1')
  expect(applied).toMatchObject({ code: 0, text: expect.stringContaining('shop-0, then 2 more') })
  const revision = /^r\d+/.exec(applied.stdout)?.[0] ?? ''
  expect(values()).toBe('21')
  expect((await keeper('get', 'shop/room#/n')).stdout).toBe('1\n')
  expect((await keeper('get', 'shop/room#/n', '--as', 'shop-0')).stdout).toBe('2\n')
  expect((await keeper('explain', 'shop/room', '--as', 'shop-1')).text).toContain(`r${old}`)
  expect((await keeper('ledger', 'shop/room')).text).toMatch(new RegExp(`shop-1 .*r${old} +r${old}`))
  expect(await (await fetch(url)).json()).toEqual({ n: 1 })
  expect(await keeper('apply', await write('n: 3'))).toMatchObject({ code: 4 })
  expect((await keeper('rollout', 'pause', 'shop/room')).text).toMatch(/step 1 of 2 +1\/3 +paused.*waits behind it/s)
  const poll = fetch(`${url}&after=${old}&wait=30s`).then((answer) => answer.json())
  expect(await keeper('approve', revision)).toMatchObject({ code: 0 })
  expect(await poll).toEqual({ n: 2 })
  await expect.poll(values).toBe('32')
  expect(await keeper('undo', 'shop/room')).toMatchObject({ code: 0 })
  await expect.poll(values).toBe('22')
})

test('a secret that changes during a rollout keeps no process from the change, and --wait ends', async () => {
  const put = async (text: string) =>
    keeper('secret', 'put', 'bank/db', '--now', '--from-file', join(await writeTree(folder, { text }), 'text'))
  await put('first')
  const { write, rooms, values } = await role('bank', 2, '{ watch: 1h }', 'password: ${secret:bank/db}')
  const revision = /^r\d+/.exec((await keeper('apply', await write('n: 2'))).stdout)?.[0] ?? ''
  await put('second')
  await expect.poll(() => rooms[1]?.config.value).toEqual({ n: 1, password: 'second' })
  expect(await keeper('approve', revision, '--wait', '100%')).toMatchObject({ code: 0 })
  expect(values()).toBe('22')
})

test('keeper.errors takes a change back, and --wait hears of it though the leader died', async () => {
  const { write, rooms, values } = await role('chat', 4, '{ watch: 1h }')
  const waited = keeper('apply', await write('n: 2'), '--wait', '100%')
  await expect.poll(values).toBe('2111')
  await cluster.kill(await cluster.leader(), 'SIGKILL')
  for (const { room, config } of rooms) room.errors(() => (config.value.n === 2 ? 0.1 : 0.002))
  expect(await waited).toMatchObject({ code: 5, text: expect.stringContaining('10 % with the change, 0.2 % without') })
  await expect.poll(values).toBe('1111')
})
