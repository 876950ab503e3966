import { spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as grpc from '@grpc/grpc-js'
import { Keeper } from '@keeper/sdk'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { bidi } from '../../keeper/src/session/grpc/testing/api-fixture.js'
import { followCommand, keeperCommand } from '../harness/command-line.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { writeTree } from '../harness/tree.js'

let folder: string
let cluster: KeeperCluster

const files = (name: string, n: number, roleFile = 'rollout: { watch: 1h }') => ({
  [`_keeper/roles/${name}/room.yaml`]: roleFile,
  [`${name}/room.yaml`]: `n: ${n}\n`,
})
const write = (name: string, n: number, roleFile?: string) => writeTree(join(folder, name), files(name, n, roleFile))

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-rollout-'))
  const key = join(folder, 'key')
  await writeFile(key, randomBytes(32).toString('base64'), { mode: 0o600 })
  cluster = await KeeperCluster.begin(folder, 1, ['--config-dir', await write('watched', 1), '--secret-key-file', key])
})

afterAll(async () => {
  await cluster?.end()
  await rm(folder, { recursive: true, force: true })
})

const env = () => ({ KEEPER_ENDPOINTS: cluster.endpoints.join(',') })

/** The exit code, then all output. */
async function keeper(...args: string[]) {
  const { code, stdout, stderr } = await keeperCommand(args, env())
  return `${code} ${stdout}${stderr}`
}

/** Configs.Apply; gives all its answers. */
function apply(source: string, tree: Record<string, string>, header = {}) {
  const client = new grpc.Client(cluster.endpoints[0] ?? '', grpc.credentials.createInsecure())
  const call = bidi(client, 'configs', 'Apply')
  call.write({ header: { source, author: 'ops', ...header } })
  for (const [path, text] of Object.entries(tree)) call.write({ file: { path, bytes: Buffer.from(text), last: true } })
  call.end()
  return call.toArray().finally(() => client.close())
}

const who = (name: string) => ({
  cluster: name,
  role: 'room',
  endpoints: cluster.endpoints,
  stateDir: false as const,
  profiling: false,
})

/** A room that refuses 13. */
async function room(name: string, at: number) {
  const joined = await Keeper.join({ ...who(name), instance: `${name}-${at}` })
  onTestFinished(() => joined.leave())
  const config = await joined.config<{ n: number }>(`${name}/room`, {
    validate: ({ n }) => {
      if (n === 13) throw new Error('unlucky')
    },
  })
  return { joined, n: () => config.value.n }
}

test('a watched directory goes by steps, its next change waits, and `edit` is refused', async () => {
  const rooms = [await room('watched', 0), await room('watched', 1)]
  const values = () => rooms.map(({ n }) => n()).join('')
  await write('watched', 2)
  await expect.poll(values).toBe('21')
  const edited = await keeperCommand(['edit', 'watched/room', '--reason', 'now'], { ...env(), VISUAL: 'sed -i s/2/7/' })
  expect(`${edited.code} ${edited.stdout}${edited.stderr}`).toMatch(/^[1-9].*keeper undo r\d+/s)
  await write('watched', 13)
  await expect.poll(() => keeper('rollout')).toContain('waits behind it')
  await keeper('approve', /r\d+/.exec(await keeper('rollout'))?.[0] ?? '')
  await expect.poll(() => keeper('rollout', '--all')).toMatch(/went back.*unlucky/)
  expect(values()).toBe('22')
  await expect.poll(() => keeper('status')).toMatch(/held/)
})

test('`status` counts no process that the rollout has not reached, unless its value stays', async () => {
  const tree = (n) => ({ ...files('counted', n), 'counted/room@instance=counted-2.yaml': 'n: 9\n' })
  await apply('counted', tree(1))
  const rooms = [await room('counted', 0), await room('counted', 1), await room('counted', 2)]
  const applied = async () => /^counted\/room +r\d+ +live +(\S+)/m.exec(await keeper('status'))?.[1]
  await expect.poll(applied).toBe('3/3')
  await apply('counted', tree(2))
  await expect.poll(() => rooms.map(({ n }) => n())).toEqual([2, 1, 9])
  await expect.poll(applied).toBe('2/3')
  await keeper('approve', /r\d+/.exec(await keeper('rollout', 'counted/room'))?.[0] ?? '')
  await expect.poll(applied).toBe('3/3')
})

test('nor does a secret that changes meanwhile make it count one', async () => {
  const client = new KeeperClient(cluster.endpoints)
  onTestFinished(() => client.close())
  const put = (value) => client.call('secrets', 'Put', { name: 'rotated/db', value: Buffer.from(value), now: true })
  const tree = (n) => ({ ...files('rotated', n), 'rotated/room.yaml': `n: ${n}\npassword: \${secret:rotated/db}\n` })
  await put('the-first-password')
  await apply('rotated', tree(1))
  const rooms = [await room('rotated', 0), await room('rotated', 1)]
  await apply('rotated', tree(2))
  await expect.poll(() => rooms.map(({ n }) => n())).toEqual([2, 1])
  await put('the-second-password')
  const ledger = () => client.call('configs', 'Ledger', { name: 'rotated/room' })
  await expect.poll(async () => new Set((await ledger()).rows.map(({ revision }) => revision)).size).toBe(1)
  await expect.poll(async () => (await ledger()).current).toBe(2)
  expect(await keeper('status')).toMatch(/^rotated\/room +r\d+ +live +1\/2/m)
})

test('`keeper exec` gets its file in its turn, and a command that dies of it takes it back', async () => {
  await apply('exec', files('exec', 1))
  const fileOf = (at: number) => join(folder, `exec-${at}.json`)
  for (const at of [0, 1]) {
    const as = `cluster=exec,role=room,instance=exec-${at}`
    const command = ['sh', '-c', 'until grep -q 13 "$0"; do sleep 0.1; done; exit 1', fileOf(at)]
    const running = followCommand(
      [
        'exec',
        '--as',
        as,
        '--render',
        `exec/room=${fileOf(at)}`,
        '--on-change',
        'reread',
        '--settle',
        '3s',
        '--',
        ...command,
      ],
      { ...env(), KEEPER_STATE_DIR: join(folder, 'state') },
    )
    // The first one has exited by then.
    onTestFinished(async () => void (at === 0 ? running.end() : await running.end()))
  }
  const values = () => Promise.all([0, 1].map(async (at) => JSON.parse(await readFile(fileOf(at), 'utf8')).n))
  await expect.poll(values).toEqual([1, 1])
  const applied = await keeper(
    'apply',
    await write('exec', 13),
    '--source',
    'exec',
    '--wait',
    '100%',
    '--timeout',
    '30s',
  )
  expect(applied).toMatch(/^5 .*went back.*exec-0 failed/s)
  expect((await values())[1]).toBe(1)
})

test('the holder of the slot is first, and wait_share waits for its standby', async () => {
  const roleFile = 'slots: 1\nrollout: { watch: 300ms }'
  await apply('slot', files('slot', 1, roleFile))
  const holder = await room('slot', 0)
  await new Promise<void>((resolve) => holder.joined.run({ needsSlot: true, start: () => resolve() }))
  const standby = await room('slot', 1)
  standby.joined.run({ needsSlot: true, start() {} })
  const [{ result }] = await apply('slot', files('slot', 2, roleFile), { waitShare: 1 })
  expect(result.rollouts[0].steps).toEqual([{ instances: ['slot-0'] }, { instances: ['slot-1'] }])
  expect([holder.n(), standby.n()]).toEqual([2, 2])
})

test('processes that wait for the first publish of their role get it at once', async () => {
  const early = await Keeper.join({ ...who('early'), instance: 'early-0' })
  onTestFinished(() => early.leave())
  const [{ result }] = await apply('early', files('early', 1))
  expect(result).toMatchObject({ changed: true, rollouts: [] })
})

test('no wait succeeds for a program that no process runs', async () => {
  const roleFile = (program: string, watch: string) =>
    `start: 1s\nrollout: { watch: ${watch} }\ndeploy: { command: [${program}] }`
  await apply('idle', files('idle', 1, roleFile('v1', '1ms')))
  const dir = await write('idle', 1, roleFile('v2', '1ms'))
  expect(await keeper('apply', dir, '--source', 'idle', '--wait')).toMatch(/^6 .*room-0: no host takes it.*it halts/s)
  await apply('unplaced', files('unplaced', 1, roleFile('v1', '1h')))
  const waited = apply('unplaced', files('unplaced', 1, roleFile('v2', '1h')), { waitShare: 1, waitTimeoutMs: 1_000 })
  await expect(waited).rejects.toThrow('still being deployed')
})

test.each(['resume', 'lift-brakes'])('`keeper control %s` lifts the brake of a role without agents', async (name) => {
  const roleFile = 'rollout: { watch: 1h }'
  await apply(name, files(name, 1, roleFile))
  const program = `import { Keeper } from '@keeper/sdk'
    for (const at of [2, 3, 4]) await Keeper.join({ ...${JSON.stringify(who(name))}, instance: '${name}-' + at, ttlMs: 300000 })
    console.log('joined')
    process.stdin.resume()`
  const others = spawn(process.execPath, ['--input-type=module', '-e', program], { cwd: import.meta.dirname })
  onTestFinished(() => void others.kill('SIGKILL'))
  await new Promise((resolve) => others.stdout.once('data', resolve))
  const first = await room(name, 0)
  others.kill('SIGKILL')
  await new Promise((resolve) => others.once('close', resolve))
  await apply(name, files(name, 2, roleFile))
  await expect.poll(() => keeper('rollout', `${name}/room`)).toMatch(/brake: 3 of 4 processes are silent/)
  expect(await keeper('control', name)).toMatch(/^0 /)
  await expect.poll(first.n).toBe(2)
  await expect.poll(() => keeper('rollout', `${name}/room`)).not.toContain('brake:')
})

test('`--wait` fails if one role of its change set is undone, and the other role finishes', async () => {
  const both = (n: number) => writeTree(join(folder, 'both'), { ...files('left', n), ...files('right', n) })
  await keeper('apply', await both(1))
  const rooms = [await room('left', 0), await room('left', 1), await room('right', 0), await room('right', 1)]
  const values = () => rooms.map(({ n }) => n()).join('')
  const applying = keeper('apply', await both(2), '--wait')
  await expect.poll(values).toBe('2121')
  expect(await keeper('undo', 'left/room')).toMatch(/^0 .*which stay: right\/room/s)
  await keeper('rollout', 'promote', 'right/room')
  expect(await applying).toMatch(/^5 .*undone meanwhile: left\/room/s)
  expect(values()).toBe('1122')
})
