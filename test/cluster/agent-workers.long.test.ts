/** A program of `node:cluster` is one instance, under an agent, under `keeper exec` and alone. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'

// The value of `text` tells one worker what to do: `reject 2`, `fail 3`, `hang 1`, `die 2`.
const service = `import cluster from 'node:cluster'
  import { existsSync } from 'node:fs'
  import { Keeper } from '@keeper/sdk'
  const [config, ...flags] = process.argv.slice(2)
  const id = cluster.worker?.id
  const say = (...words) => console.log([id ? 'worker ' + id : 'primary', ...words].join(' '))
  if (cluster.isPrimary && !flags.includes('single')) {
    if (flags.includes('primary')) (await Keeper.join()).onCommand('ping', () => 'pong')
    cluster.on('message', (worker) => worker.id < 3 && cluster.fork()).fork()
    process.on('SIGUSR2', () => cluster.fork())
    if (flags.includes('reforks')) cluster.on('exit', () => cluster.fork())
  } else {
    const keeper = await Keeper.join()
    const is = ({ text }, what) => text === what + ' ' + id
    const app = await keeper.config(config, { validate: (value) => !is(value, 'reject') })
    app.onUpdate((value) => {
      if (is(value, 'fail')) throw new Error('no way')
      if (is(value, 'die')) process.exit(3)
      while (is(value, 'hang') && !existsSync(config.replace('/', '-') + '.go'));
      say('has', value.text)
    })
    keeper.metric('depth', () => id * 10)
    keeper.onConnection(({ state }) => say('is', state))
    try { keeper.onCommand('flush', () => {}) } catch (error) { say(error.code, error.message) }
    if (flags.includes('listens')) process.on('SIGTERM', () => say('handles it'))
    keeper.run({ start: () => say('starts as', process.pid), drain: () => say('drains'), stop: () => say('stops') })
    if (flags.includes('ballast')) globalThis.ballast = Buffer.alloc(150e6, 1)
    // If all ended, the instance would count as sick before the next change.
    const ends = ({ text }) => text === 'exit 3' || (text === 'exit 0' && id !== 3)
    if (flags.includes('reforks')) setInterval(() => ends(app.value) && process.exit(+app.value.text[5]), 1_000 + 300 * (id % 3))
    const crashInStep = () => app.value.text === 'crash' && setTimeout(process.exit, 3_000 - (Date.now() % 2_000), 3)
    if (flags.includes('together')) { app.onUpdate(crashInStep); crashInStep() }
    process.send?.('up')
  }`

let site
beforeAll(async () => {
  site = await Deployment.begin(1)
  await writeTree(site.folder, { 'srv/service.mjs': service })
})
afterAll(() => site.end())

const bin = join(import.meta.dirname, '../../keeper/bin/keeper.js')
const json = async (...args) =>
  (await site.keeper(...args, '--output', 'json')).stdout
    .trim()
    .split('\n')
    .filter(Boolean)
    .flatMap((line) => JSON.parse(line))
const lines = (text, pattern) =>
  text
    .split('\n')
    .filter((line) => pattern.test(line))
    .sort()
const ofAll = (what, ids = [1, 2, 3]) => ids.map((id) => `worker ${id} ${what}`)

async function publish(role, text, ...flags) {
  await writeTree(site.folder, { [`config/shop/${role}.json`]: JSON.stringify({ text }) })
  return await site.apply({}, '--now', ...flags)
}

async function started(role, ...how) {
  expect(await publish(role, 'old')).toMatchObject({ code: 0 })
  return run(role, ...how)
}

/** Runs the service as the instance `one` of a role. */
function run(role, flags = [], before = []) {
  const name = { KEEPER_CLUSTER: 'shop', KEEPER_ROLE: role, KEEPER_INSTANCE: 'one' }
  const child = spawn(process.execPath, [...before, 'service.mjs', `shop/${role}`, ...flags], {
    cwd: join(site.folder, 'srv'),
    env: {
      ...process.env,
      ...site.env,
      ...(before.length === 0 && name),
      KEEPER_STATE_DIR: join(site.folder, 'state'),
    },
    detached: true,
  })
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text))
  const closed = once(child, 'close')
  let isClosed = false
  void closed.then(() => (isClosed = true))
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail') console.log(output)
    if (!isClosed) process.kill(-child.pid, 'SIGKILL')
    await closed
  })
  const said = (pattern) => lines(output, pattern)
  const pidOf = (id) =>
    Number(
      said(new RegExp(`^worker ${id} starts`))[0]
        .split(' ')
        .at(-1),
    )
  const row = async () => (await json('ledger', `shop/${role}`))[0].rows
  const isUp = (count) => expect.poll(() => said(/ starts /)).toHaveLength(count)
  return { child, closed, said, pidOf, row, isUp }
}

describe.each([
  ['alone', [], []],
  ['primary', ['primary'], []],
  ['exec', [], [bin, 'exec', '--as', 'cluster=shop,role=exec,instance=one', '--', process.execPath]],
])('workers: %s', (role, flags, before) => {
  test('each gets a change, and the instance has the outcome of the worst', async () => {
    const { said, row, isUp, pidOf, child, closed } = await started(role, flags, before)
    await isUp(3)
    expect(await publish(role, 'new', '--wait')).toMatchObject({ code: 0 })
    await expect.poll(() => said(/ has /)).toEqual(ofAll('has new'))
    expect(await json('ps', `shop/${role}`)).toMatchObject([{ state: 'active' }])
    expect(said(/worker 3 E_UNSUPPORTED .*cannot share a command/)).toHaveLength(1)

    for (const [text, state, reason] of [
      ['reject 2', 'rejected', `worker ${pidOf(2)}: `],
      ['fail 3', 'failed', `worker ${pidOf(3)}: no way`],
      ['hang 2', 'received', `worker ${pidOf(2)} has not applied it`],
    ]) {
      expect((await publish(role, text, '--wait', '--timeout', '2s')).code).not.toBe(0)
      await expect.poll(row).toMatchObject([{ state, reason: expect.stringContaining(reason), current: false }])
    }
    await writeTree(site.folder, { [`srv/shop-${role}.go`]: '' })
    await expect.poll(row).toMatchObject([{ state: 'applied', current: true }])

    child.kill('SIGTERM')
    await closed
    expect([said(/ drains/), said(/ stops/)]).toEqual([ofAll('drains'), ofAll('stops')])
    expect(await json('ps', `shop/${role}`)).toEqual([])
  })
})

test('the session outlives the first worker, and a value that ends a worker is not applied', async () => {
  const { said, row, isUp, pidOf, child } = await started('dying')
  await isUp(3)
  process.kill(pidOf(1), 'SIGKILL')
  await expect
    .poll(async () => (await json('ps', 'shop/dying'))[0])
    .toMatchObject({ state: 'active', pid: expect.toBeOneOf([pidOf(2), pidOf(3)]) })
  expect(await publish('dying', 'new', '--wait')).toMatchObject({ code: 0 })
  const [{ pid }] = await json('ps', 'shop/dying')
  const id = pid === pidOf(2) ? 3 : 2
  await publish('dying', `die ${id}`)
  await expect.poll(() => said(/ended without leaving/)).toHaveLength(1)
  await expect.poll(row).toMatchObject([{ current: false, reason: expect.stringContaining('(ended)') }])
  child.kill('SIGUSR2')
  await isUp(4)
  await expect.poll(row).toMatchObject([{ current: true }])

  process.kill(pid, 'SIGTERM')
  await expect.poll(async () => (await json('ps', 'shop/dying'))[0]).toMatchObject({ state: 'active', pid: pidOf(4) })
  const events = (await json('events')).filter((one) => JSON.stringify(one).includes('shop/dying'))
  expect(events.filter(({ kind }) => ['joined', 'left', 'lost'].includes(kind))).toMatchObject([{ kind: 'joined' }])
})

test.each([[[]], [['primary']]])(
  'workers that keep crashing take their change back, and those that exit with 0 do not: %j',
  async (flags) => {
    const role = `reforks${flags.length}`
    const { said, isUp } = await started(role, ['reforks', ...flags])
    const reasons = async () =>
      (await json('events')).filter((one) => JSON.stringify(one).includes('its workers keep ending'))
    await isUp(3)
    const before = (await reasons()).length
    await publish(role, 'exit 0')
    await expect.poll(() => said(/ starts /).length).toBeGreaterThan(9)
    expect(await json('ps', `shop/${role}`)).not.toMatchObject([{ health: 'unhealthy' }])
    expect(await publish(role, 'new', '--wait')).toMatchObject({ code: 0 })
    await writeTree(site.folder, { [`config/shop/${role}.json`]: JSON.stringify({ text: 'exit 3' }) })
    await site.apply({})
    await expect.poll(async () => (await site.keeper('get', `shop/${role}`)).stdout).toContain('new')
    expect((await reasons()).length).toBeGreaterThan(before)
    expect(await publish(role, 'new')).toMatchObject({ code: 0 })
  },
)

test.each([[[]], [['primary']]])('workers that all crash at once take their change back: %j', async (flags) => {
  const role = `together${flags.length}`
  const { isUp } = await started(role, ['reforks', 'together', ...flags])
  await isUp(3)
  await writeTree(site.folder, { [`config/shop/${role}.json`]: JSON.stringify({ text: 'crash' }) })
  await site.apply({})
  await expect.poll(async () => (await site.keeper('get', `shop/${role}`)).stdout).toContain('old')
  expect(await publish(role, 'old')).toMatchObject({ code: 0 })
})

test('the other workers get a change while the lead hangs, and one that hangs makes the instance unhealthy', async () => {
  const { said, row, isUp, pidOf } = await started('hung')
  await isUp(3)
  await publish('hung', 'hang 1')
  expect((await publish('hung', 'next', '--wait', '--timeout', '2s')).code).not.toBe(0)
  await expect.poll(() => said(/has next/)).toEqual(ofAll('has next', [2, 3]))
  await writeTree(site.folder, { 'srv/shop-hung.go': '' })
  await expect.poll(row).toMatchObject([{ current: true }])

  process.kill(pidOf(3), 'SIGSTOP')
  await expect
    .poll(async () => (await site.keeper('ps', 'shop/hung')).stdout)
    .toContain(`worker ${pidOf(3)}: it does not respond`)
  // Its silence outlasts the lead.
  process.kill(pidOf(1), 'SIGKILL')
  await publish('hung', 'last')
  await expect.poll(row).toMatchObject([{ connected: true, reason: `worker ${pidOf(3)} has not applied it` }])
  process.kill(pidOf(3), 'SIGCONT')
  await expect.poll(row).toMatchObject([{ current: true }])
})

test('workers start from their last good values without a keeper, and are one instance when it is back', async () => {
  const first = await started('offline', ['primary'])
  await first.isUp(3)
  first.child.kill('SIGTERM')
  await first.closed
  await site.cluster.kill('n1', 'SIGTERM')
  const { isUp, said } = run('offline', ['primary'])
  await isUp(3)
  await site.cluster.start('n1')
  await expect.poll(() => said(/ is live/)).toHaveLength(3)
  await expect.poll(() => json('ps', 'shop/offline')).toMatchObject([{ state: 'active' }])
  expect(await publish('offline', 'new', '--wait')).toMatchObject({ code: 0 })
  await expect.poll(() => said(/ has /)).toEqual(ofAll('has new'))
})

test('`keeper stop` and `keeper start` reach every worker, and the samples are those of all', async () => {
  const { said, isUp } = await started('stopped', ['ballast'])
  await isUp(3)
  await expect
    .poll(async () => (await json('ps', 'shop/stopped'))[0])
    .toMatchObject({ metrics: { depth: 20 }, rssBytes: expect.toSatisfy((bytes) => bytes > 450e6) })
  expect(await site.keeper('stop', 'shop/stopped/one')).toMatchObject({ code: 0 })
  await expect.poll(() => [said(/ drains/), said(/ stops/)]).toEqual([ofAll('drains'), ofAll('stops')])
  await site.keeper('start', 'shop/stopped/one')
  await isUp(6)
})

test('a fenced program is a problem until it has ended', async () => {
  const older = await started('twice')
  await older.isUp(3)
  await started('twice', ['single'])
  await expect.poll(() => older.said(/ is fenced/)).toEqual(ofAll('is fenced'))
  const status = async () => (await site.keeper('status')).stdout
  await expect.poll(status).toContain('A process of shop/twice runs on after a newer one took its name')
  older.child.kill('SIGTERM')
  await expect.poll(status).not.toContain('runs on after')
})

test('a service drains at SIGTERM and ends by it, unless it listens itself', async () => {
  const plain = await started('plain', ['single'])
  await plain.isUp(1)
  plain.child.kill('SIGTERM')
  expect([await plain.closed, plain.said(/ (drains|stops)/)]).toEqual([
    [null, 'SIGTERM'],
    ['primary drains', 'primary stops'],
  ])

  const own = await started('own', ['single', 'listens'])
  await own.isUp(1)
  own.child.kill('SIGTERM')
  await expect.poll(() => own.said(/handles it/)).toHaveLength(1)
  expect(await publish('own', 'new', '--wait')).toMatchObject({ code: 0 })
  await expect.poll(() => own.said(/ (drains|has)/)).toEqual(['primary has new'])
})

test('an agent keeps the program when a worker dies, and drains all workers at a restart', async () => {
  await site.startAgent('h1')
  await publish('app', 'old')
  await site.apply({ app: { deploy: { command: ['node', 'service.mjs', 'shop/app'] } } })
  const [{ pid }] = await site.until('shop/app')
  const said = async (pattern) => lines((await site.keeper('logs', 'app-0')).stdout, pattern)
  await expect.poll(() => said(/ starts as/)).toHaveLength(3)
  process.kill(Number((await said(/worker 1 starts/))[0].split(' ').at(-1)), 'SIGKILL')
  expect(await publish('app', 'new', '--wait')).toMatchObject({ code: 0 })
  expect(await said(/ has new/)).toEqual(ofAll('has new', [2, 3]))
  expect(await site.placements('shop/app')).toMatchObject([{ pid, restarts: 0, up: true }])
  expect(await site.keeper('restart', 'app-0')).toMatchObject({ code: 0 })
  await expect
    .poll(() => said(/worker . (drains|stops)/))
    .toEqual([...ofAll('drains', [2, 3]), ...ofAll('stops', [2, 3])].sort())
})

test('`history` counts a child that does not join, as `ps` does', async () => {
  const child = 'globalThis.ballast = Buffer.alloc(300e6, 1); setInterval(() => {}, 1e6)'
  const parent = `require('child_process').spawn('node', ['-e', '${child}']); require('@keeper/sdk').Keeper.join().then((keeper) => keeper.run())`
  await site.apply({ parent: { deploy: { command: ['node', '-e', parent] } } })
  await site.until('shop/parent')
  const points = async () =>
    (await site.client.call('telemetry', 'Series', { instance: 'shop/parent/parent-0' })).points
  await expect.poll(async () => Number((await points()).at(-1)?.rssBytes)).toBeGreaterThan(300e6)
})

test('a role with slots tells workers what to do', async () => {
  await site.apply({ slotted: { slots: 1 } })
  await started('slotted')
  await expect
    .poll(async () => (await site.keeper('ps', 'shop/slotted')).stdout)
    .toContain('workers cannot share a slot')
})
