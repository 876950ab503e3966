import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Keeper, silentLogger } from '@keeper/sdk'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { until } from '../harness/keeper-process.js'
import { exactFrames } from '../harness/node-flags.js'
import { ServiceProcess } from '../harness/service-process.js'
import { writeTree } from '../harness/tree.js'

/** Three real keepers. Commands go to the first, and processes join the last. */

let folder
let cluster
const ends = []

const keeper = (...args) => keeperCommand(args, { KEEPER_ENDPOINTS: cluster.endpoints[0] })
async function json(...args) {
  const { stdout, stderr } = await keeper(...args, '--output', 'json')
  expect(stdout, stderr).not.toBe('')
  return JSON.parse(stdout.split('\n')[0])
}
const identity = (instance) => ({
  cluster: 'push',
  role: 'room',
  instance,
  endpoints: [cluster.endpoints[2]],
})

async function publish(presence) {
  await writeTree(join(folder, 'config'), { 'push/room.yaml': `presence: ${presence}\n` })
  expect((await keeper('apply', join(folder, 'config'), '--wait', '100%')).code).toBe(0)
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-telemetry-'))
  cluster = await KeeperCluster.begin(folder, 3)
  await publish(false)
})

afterEach(() => Promise.all(ends.splice(0).map((end) => end())))

afterAll(async () => {
  await cluster?.end()
  await rm(folder, { recursive: true, force: true })
})

async function start(instance, body) {
  const service = ServiceProcess.start(identity(instance), body, undefined, exactFrames)
  ends.push(() => service.kill())
  await service.says('ready')
  return service
}

async function joinAs(instance, options = {}) {
  const joined = await Keeper.join({
    ...identity(instance),
    stateDir: false,
    profiling: false,
    logger: silentLogger,
    ...options,
  })
  ends.push(() => joined.leave())
  return joined
}

/** Joins a process, and runs `keeper profile` for it. Resolves when the capture has begun; only an abort ends it. */
async function endlessCapture(instance) {
  const seconds = 60
  let begin
  const begun = new Promise((resolve) => {
    begin = resolve
  })
  const profile = (asked, signal) =>
    new Promise((_, reject) => {
      // A keeper may ask for a shorter background profile at any time.
      if (asked === seconds) begin(signal)
      signal.addEventListener('abort', () => reject(signal.reason))
    })
  await joinAs(instance, { profiling: true, program: { usage: () => undefined, profile } })
  const command = keeper('profile', instance, '--seconds', String(seconds))
  const signal = await Promise.race([begun, command.then(({ stderr }) => Promise.reject(new Error(stderr)))])
  return { signal, command }
}

test('profile --before puts the function first that a revision made dear', async () => {
  await start('dear', async ({ keeper, say }) => {
    const config = await keeper.config('push/room')
    function encodePresence() {
      for (let at = 0; config.value.presence && at < 2e6; at++) globalThis.sum = ((globalThis.sum + at) % 7) | 0
    }
    setInterval(encodePresence, 20)
    say('ready')
  })
  expect((await keeper('profile', 'dear', '--seconds', '1')).stdout).toMatch(/1 process, .* paused for \d+ ms/)
  await publish(true)
  const { revision } = await json('history', 'push/room')
  const { functions } = await json('profile', 'dear', '--seconds', '2', '--before', `r${revision}`)
  expect(functions[0].name).toBe('encodePresence')
  expect(functions[0].now).toBeGreaterThan(functions[0].before)
})

test('a heap profile names the function that leaks, and needs --yes for a large heap', async () => {
  await start('leaking', ({ say }) => {
    globalThis.kept = Array.from({ length: 15 }, () => new Array(1e6).fill(1))
    setInterval(function rememberAll() {
      globalThis.kept.push(new Array(10_000))
    }, 20)
    say('ready')
  })
  const refused = await keeper('profile', 'leaking', '--heap')
  expect([refused.code, refused.stderr]).toEqual([2, expect.stringMatching(/pauses it for about \d+ ms.*--yes/)])
  const { functions } = await json('profile', 'leaking', '--heap', '--yes', '--seconds', '1')
  expect(functions[0].name).toBe('rememberAll')
})

test('profile off ends running captures, and stands in status until profile on', async () => {
  const captures = await Promise.all(['a', 'b'].map(endlessCapture))
  await keeper('profile', 'off', '--reason', 'load test')
  await until('no capture runs', () => captures.every(({ signal }) => signal.aborted))
  for (const { command } of captures)
    expect(await command).toMatchObject({ code: 1, stderr: expect.stringContaining('load test') })
  expect((await keeper('status')).stdout).toMatch(/profiles +switched off .*load test +keeper profile on/)
  await keeper('profile', 'on')
  expect((await keeper('status')).stdout).not.toContain('switched off')
})

test('a process whose name was taken stands in instances and ledger as fenced', async () => {
  const first = await start('twice', async ({ keeper, say }) => {
    await keeper.config('push/room')
    await keeper.ready()
    await keeper.kv.get('-')
    say('ready')
  })
  await joinAs('twice')
  await first.says('connection fenced')
  await until('it is listed', async () => /twice +push\/room +fenced/.test((await keeper('ps', '--all')).stdout))
  expect((await keeper('ledger', 'push/room')).stdout).toMatch(/twice .* fenced .*a newer process has its name/)
})

test('start finds a stopped process that has ended, and refuses one whose role is stopped', async () => {
  const ended = await joinAs('ended')
  await keeper('stop', 'ended')
  await ended.leave()
  expect((await keeper('start', 'ended')).code).toBe(0)
  await joinAs('saver-1', { role: 'saver' })
  await keeper('stop', 'push/saver')
  expect(await keeper('start', 'saver-1')).toMatchObject({
    code: 4,
    stderr: expect.stringContaining('keeper start push/saver'),
  })
  expect((await json('status')).stopped.map(({ name }) => name)).toEqual(['push/saver'])
})

test('the load of a process at one follower reaches a watcher at the other follower', async () => {
  const leader = await cluster.leader()
  const [one, other] = cluster.names.filter((name) => name !== leader).map((name) => [cluster.process(name).endpoint])
  const peers = await (await joinAs('gate-1', { role: 'gate', endpoints: one })).discover('push/loaded')
  const loaded = await joinAs('loaded-1', { role: 'loaded', endpoints: other })
  // Several changes, because followers have heard of each other shortly after an election.
  for (const load of [0.25, 0.5, 0.75]) {
    loaded.load(() => load)
    await expect.poll(() => peers.all[0]?.load).toBe(load)
  }
})

test('a keeper that dies ends its captures, and history says that its part is unknown', async () => {
  const { signal, command } = await endlessCapture('orphan')
  await cluster.kill(cluster.names[2], 'SIGKILL')
  await until('the capture ends', () => signal.aborted)
  expect((await command).code).toBe(1)
  expect((await keeper('history', 'push/room')).stderr).toContain(`${cluster.names[2]} did not answer`)
})
