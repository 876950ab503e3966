import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Keeper, silentLogger } from '@keeper/sdk'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { until } from '../harness/keeper-process.js'
import { ServiceProcess } from '../harness/service-process.js'

/** Three real keepers, and services in processes of their own that are paused and killed. */

const TTL_MS = 3_000
let folder
let cluster
let services = []
let joined = []

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-control-'))
  const roles = join(folder, 'config/_keeper/roles/push')
  await mkdir(roles, { recursive: true })
  await writeFile(join(roles, 'register.yaml'), 'slots: 1\n')
  await writeFile(join(roles, 'slow.yaml'), 'drain: 1s\n')
  cluster = await KeeperCluster.begin(folder, 3, [], { configDirOf: () => join(folder, 'config') })
}, 60_000)

afterEach(async () => {
  await Promise.all(services.map((service) => service.kill()))
  await Promise.all(joined.map((keeper) => keeper.leave()))
  services = []
  joined = []
}, 30_000)

afterAll(async () => {
  await cluster?.end()
  await rm(folder, { recursive: true, force: true })
})

function start(role, instance, body, given, options = {}) {
  const service = ServiceProcess.start(
    { cluster: 'push', role, instance, endpoints: cluster.endpoints, ttlMs: TTL_MS, ...options },
    body,
    given,
  )
  services.push(service)
  return service
}

async function joinAs(role, instance, endpoints = cluster.endpoints) {
  const keeper = await Keeper.join({
    cluster: 'push',
    role,
    instance,
    endpoints,
    stateDir: false,
    logger: silentLogger,
  })
  joined.push(keeper)
  return keeper
}

/** Holds a slot and says each step. It writes all the time, with its epoch and without looking whether it still holds it. */
function holder({ keeper, say }) {
  let held
  keeper.run({
    needsSlot: true,
    start({ slot, signal }) {
      held = slot
      signal.addEventListener('abort', () => say('aborted'))
      say('start', { epoch: slot.epoch })
    },
    drain: () => say('drain'),
    stop: () => say('stop'),
  })
  setInterval(() => {
    if (!held) return
    let holds = true
    try {
      held.check()
    } catch {
      holds = false
    }
    say('write', { epoch: held.epoch, holds })
  }, 20)
}

test('a holder that is paused for three TTLs: its successor has a greater epoch, and it knows at its first step', async () => {
  const first = start('register', 'register-1', holder)
  const { epoch } = await first.says('start')
  const second = start('register', 'register-2', holder)
  await second.says('joined')
  await first.says('write')
  first.signal('SIGSTOP')
  const paused = performance.now()
  const next = await second.says('start')
  const before = first.count('write')
  expect(next.epoch).toBeGreaterThan(epoch)
  expect(next.at - paused).toBeLessThan(TTL_MS + 1_000)
  await sleep(paused + 3 * TTL_MS - performance.now())
  first.signal('SIGCONT')
  await first.says('stop')
  const late = first.said.filter(({ what }) => what === 'write').slice(before)
  expect(late.length).toBeGreaterThan(0)
  expect(late.every(({ epoch: written, holds }) => written < next.epoch && !holds)).toBe(true)
  expect(first.count('drain')).toBe(0)
  expect(first.count('start')).toBe(1)
}, 60_000)

test('a second process under the name of a holder starts when the first has stopped', async () => {
  const first = start('register', 'register-1', holder)
  await first.says('start')
  const second = start('register', 'register-1', holder)
  const { at, epoch } = await second.says('start')
  const stopped = await first.says('stop')
  expect(stopped.at).toBeLessThan(at)
  expect(epoch).toBeGreaterThan(first.said.find(({ what }) => what === 'start').epoch)
}, 60_000)

test('a drain that makes progress takes its time, beyond the limit of its role', async () => {
  const room = start('slow', 'slow-1', slowRoom, null, { handleSignals: true })
  await room.says('start')
  await room.kill('SIGTERM')
  expect(room.said.map(({ what }) => what)).toEqual(['joined', 'start', 'drained', 'stop', 'connection left'])
}, 60_000)

/** Drains for three times the limit of its role. */
function slowRoom({ keeper, say }) {
  keeper.run({
    start: () => say('start'),
    async drain({ progress, signal }) {
      for (let step = 1; step <= 8; step++) {
        await new Promise((resolve) => setTimeout(resolve, 400))
        if (signal.aborted) return say('too late')
        progress(step / 8)
      }
      say('drained')
    },
    stop: () => say('stop'),
  })
}

/** Answers slowly enough that several are asked at a time. */
function room({ keeper, say }) {
  keeper.onCommand('reflush', async ({ id }) => {
    say('reflush', { id })
    await new Promise((resolve) => setTimeout(resolve, 200))
    say('reflushed', { id })
  })
  keeper.run({ start: () => say('start'), stop: () => say('stop') })
}

/** A holder that is active once every room has answered it. */
function register({ keeper, say }) {
  keeper.run({
    needsSlot: true,
    async start({ slot }) {
      say('start', { epoch: slot.epoch })
      const answers = await keeper.command('push/room', 'reflush', { id: slot.epoch }, { atOnce: 2 })
      say('active', { epoch: slot.epoch, states: answers.map(({ state }) => state) })
    },
  })
}

async function startRooms(count) {
  // The killed rooms of the test before are targets until their sessions end.
  const earlier = await (await joinAs('watcher', 'watcher-1')).discover('push/room')
  await until('earlier rooms are gone', () => earlier.all.length === 0, 30_000)
  const rooms = Array.from({ length: count }, (_, at) => start('room', `room-${at}`, room))
  await Promise.all(rooms.map((one) => one.says('start', 1, 60_000)))
  return rooms
}

/** How many of a command's handlers ran at a time at the most. */
function mostAtOnce(rooms, id) {
  const steps = rooms.flatMap(({ said }) => said.filter((one) => one.id === id)).sort((a, b) => a.at - b.at)
  let running = 0
  return Math.max(...steps.map(({ what }) => (running += what === 'reflush' ? 1 : -1)))
}

const timesAsked = (rooms, id) =>
  rooms.map(({ said }) => said.filter((one) => one.id === id && one.what === 'reflush').length)

test('a register and the leader are killed: one successor asks each room once, two at a time', async () => {
  const rooms = await startRooms(6)
  const first = start('register', 'register-1', register)
  await first.says('active')
  const others = ['register-2', 'register-3'].map((name) => start('register', name, register))
  await Promise.all(others.map((one) => one.says('joined')))
  const leader = await cluster.leader()
  const killed = performance.now()
  first.signal('SIGKILL')
  await sleep(100)
  await cluster.kill(leader, 'SIGKILL')
  const next = await until('a successor', () => others.find((one) => one.count('active') > 0), 30_000)
  const [{ at, epoch, states }] = next.said.filter(({ what }) => what === 'active')
  expect(at - killed).toBeLessThan(2 * TTL_MS + 2_000 + 6 * 200)
  expect(states).toEqual(rooms.map(() => 'done'))
  expect(timesAsked(rooms, epoch)).toEqual(rooms.map(() => 1))
  expect(mostAtOnce(rooms, epoch)).toBeLessThanOrEqual(2)
  expect(others.map((one) => one.count('start')).sort()).toEqual([0, 1])
  await cluster.start(leader)
}, 90_000)

test('a command goes on when its sender dies, and when the leader dies; each process runs it once', async () => {
  const rooms = await startRooms(4)
  const sender = start('ops', 'ops-1', ({ keeper, say }) => {
    say('sends')
    return keeper.command('push/room', 'reflush', { id: 'a' }, { id: 'a', atOnce: 1 })
  })
  await until('the first room is asked', () => rooms.some((one) => one.count('reflush') > 0), 30_000)
  await sender.kill()
  await Promise.all(rooms.map((one) => one.says('reflushed')))
  const ops = await joinAs('ops', 'ops-2')
  const answers = ops.command('push/room', 'reflush', { id: 'b' }, { id: 'b', atOnce: 1 })
  await until('the first room is asked again', () => timesAsked(rooms, 'b').includes(1))
  const leader = await cluster.leader()
  await cluster.kill(leader, 'SIGKILL')
  expect((await answers).map(({ state }) => state)).toEqual(rooms.map(() => 'done'))
  expect([timesAsked(rooms, 'a'), timesAsked(rooms, 'b')]).toEqual([rooms.map(() => 1), rooms.map(() => 1)])
  await cluster.start(leader)
}, 90_000)

test('a leader that is paused, and keepers that restart: all rooms can be picked all the time, and none starts again', async () => {
  const rooms = await startRooms(6)
  const peers = await (await joinAs('ops', 'ops-1')).discover('push/room')
  await until('all rooms can be picked', () => peers.pickMany(9).length === rooms.length)
  const seen = [rooms.length]
  peers.onChange(() => seen.push(peers.all.length, peers.pickMany(9).length))
  const leader = await cluster.leader()
  cluster.process(leader).signal('SIGSTOP')
  await sleep(20_000)
  cluster.process(leader).signal('SIGCONT')
  // The woken keeper has handled its broken streams once it serves a new session.
  await (await joinAs('ops', 'ops-2', [cluster.process(leader).endpoint])).kv.put('awake', leader)
  for (const name of cluster.names) {
    await cluster.kill(name, 'SIGTERM')
    await cluster.start(name)
    await cluster.leader()
  }
  expect(Math.min(...seen)).toBe(rooms.length)
  expect(rooms.map((one) => [one.count('start'), one.count('stop')])).toEqual(rooms.map(() => [1, 0]))
}, 120_000)

/** Refuses requests from the moment its drain begins. */
async function web({ keeper, say, given }) {
  const { createServer } = process.getBuiltinModule('node:http')
  let open = true
  const server = createServer((_request, response) => response.writeHead(open ? 200 : 503).end())
  await new Promise((resolve) => server.listen(given, '127.0.0.1', resolve))
  const drain = () => {
    open = false
  }
  keeper.run({ start: () => say('start'), drain })
}

test('the load of a process at one follower reaches a watcher at the other follower', async () => {
  const leader = await cluster.leader()
  const [one, other] = cluster.names.filter((name) => name !== leader).map((name) => [cluster.process(name).endpoint])
  const peers = await (await joinAs('gate', 'gate-2', one)).discover('push/loaded')
  const loaded = await joinAs('loaded', 'loaded-1', other)
  // Several changes, because followers have heard of each other shortly after an election.
  for (const load of [0.25, 0.5, 0.75]) {
    loaded.load(() => load)
    await expect.poll(() => peers.all[0]?.load, { timeout: 10_000 }).toBe(load)
  }
})

test('200 requests a second by pick() during a rolling restart: none is refused', async () => {
  const addresses = await Promise.all([1, 2, 3].map(() => freeAddress()))
  const run = (at) => {
    const options = { addresses: { http: addresses[at] }, handleSignals: true }
    return start('web', `web-${at}`, web, Number(addresses[at].split(':')[1]), options)
  }
  const webs = addresses.map((_, at) => run(at))
  await Promise.all(webs.map((one) => one.says('start')))
  const peers = await (await joinAs('gate', 'gate-1')).discover('push/web')
  await until('all can be picked', () => peers.pickMany(9).length === webs.length)
  const answers = []
  const ask = async () => {
    const one = peers.pick()
    const answer = one && (await fetch(`http://${one.addresses.http}`, { headers: { connection: 'close' } }))
    return answer?.status
  }
  const timer = setInterval(() => answers.push(ask().catch((error) => String(error.cause ?? error))), 5)
  try {
    for (const at of webs.keys()) {
      await webs[at].kill('SIGTERM')
      await run(at).says('start')
    }
  } finally {
    clearInterval(timer)
  }
  expect(answers.length).toBeGreaterThan(100)
  expect(new Set(await Promise.all(answers))).toEqual(new Set([200]))
}, 60_000)

test('with every keeper down rooms start and serve, a holder stops, and nothing starts twice when keepers return', async () => {
  const options = { stateDir: join(folder, 'state') }
  const begin = (name) => start('room', name, room, null, options)
  const [stays, restarts] = [begin('room-1'), begin('room-2')]
  const held = start('register', 'register-1', holder, null, options)
  await Promise.all([stays, restarts, held].map((one) => one.says('start')))
  const saved = () => readdir(options.stateDir).catch(() => [])
  await until('room-2 has saved its state', async () =>
    (await saved()).some((name) => /room-2.*\.last-good$/.test(name)),
  )
  await Promise.all(cluster.names.map((name) => cluster.kill(name, 'SIGKILL')))
  await restarts.kill()
  const again = begin('room-2')
  await again.says('start')
  await held.says('stop')
  await Promise.all(cluster.names.map((name) => cluster.start(name)))
  await held.says('start', 2)
  await again.says('connection live')
  await stays.says('connection live')
  // A process gets its assignment before a command.
  const ops = await joinAs('ops', 'ops-1')
  for (const name of ['room-1', 'room-2'])
    expect(await ops.command(name, 'reflush', {})).toMatchObject([{ state: 'done' }])
  expect([stays, again].map((one) => [one.count('start'), one.count('stop')])).toEqual([
    [1, 0],
    [1, 0],
  ])
}, 90_000)
