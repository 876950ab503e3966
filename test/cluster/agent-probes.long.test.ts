/** `up` under an agent and under `keeper exec`, with a real keeper. */

import { existsSync, readFileSync } from 'node:fs'
import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { ProcessList__Output } from '@keeper/proto'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import { Deployment } from '../harness/deployment.js'
import { PATIENCE_MS, until } from '../harness/keeper-process.js'
import { RunningCommand } from '../harness/running-command.js'
import { writeTree } from '../harness/tree.js'

// It hangs while its file exists.
const web = `const [port, file] = process.argv.slice(2)
  console.log('pid', process.pid)
  require('http').createServer(({ url }, answer) => require('fs').existsSync(file) || answer.writeHead(url === '/healthz' ? 200 : 404).end()).listen(port, '127.0.0.1')`
// Its heartbeats go on while it hangs, as those of a Go program do in a deadlock.
const service = `import { Keeper } from '@keeper/sdk'
  import './web.cjs'
  const keeper = await Keeper.join({ handleSignals: false })
  console.log('joined')
  keeper.run({})`
// It notes when it works. Its port is closed until it gets the slot.
const holder = `import { appendFileSync } from 'node:fs'
  import { Keeper } from '@keeper/sdk'
  const [works, isStuck] = process.argv.slice(4)
  const note = (what) => appendFileSync(works, what + ' ' + process.env.KEEPER_INSTANCE + '\\n')
  const keeper = await Keeper.join()
  keeper.run({
    needsSlot: true,
    start: () => import('./web.cjs').then(() => note('start')),
    stop: () => (note('stop'), isStuck && new Promise(() => {})),
  })`
const joinsBriefly = `import { Keeper } from '@keeper/sdk'
  const keeper = await Keeper.join()
  setTimeout(() => keeper.leave().then(() => process.exit()), 1000)`
const addressed = `const [host, port] = process.env.KEEPER_ADDRESSES.split('=')[1].split(':')
  require('http').createServer((_, answer) => answer.end()).listen(port, host)`
// The tests wait for failed probes, so all of them run side by side.
vi.setConfig({ maxConcurrency: 15 })

const commands: RunningCommand[] = []
let site: Deployment
let typo
let applying = Promise.resolve()

/** The tests share one directory, so they publish one after the other. */
function apply(roles) {
  applying = applying.then(() => site.apply(roles))
  return applying
}

const hangs = (name) => join(site.folder, `${name}.hangs`)
const role = async (host, more = {}) => ({
  ...more,
  deploy: {
    command: ['node', 'web.cjs', '{ports.http}', hangs('{instance}')],
    ports: { http: await freePort() },
    up: 'http/healthz',
    place: { hosts: { host } },
  },
})

const withSdk = (host, ports, more) => ({
  command: ['node', 'service.mjs', '{ports.http}', hangs('{instance}')],
  ports: { http: ports },
  up: 'http/healthz',
  place: { hosts: { host } },
  ...more,
})

const worksOf = (name) => join(site.folder, `${name}.works`)
const holders = (name, ...more) => {
  const deploy = withSdk('h1', '20720-20739', { count: 2 })
  const command = ['node', 'holder.mjs', '{ports.http}', hangs('{instance}'), worksOf(name), ...more]
  return { slots: 1, drain: '1s', stop: '1s', deploy: { ...deploy, command } }
}

beforeAll(async () => {
  site = await Deployment.begin(1)
  await writeTree(site.folder, {
    'srv/web.cjs': web,
    'srv/service.mjs': service,
    'srv/holder.mjs': holder,
    'srv/joins.mjs': joinsBriefly,
  })
  await Promise.all(
    ['h1', 'h2', 'h3', 'h4'].map((host) => site.startAgent(host, host === 'h1' ? ['--address', '127.0.0.2'] : [])),
  )
  typo = withSdk('h1', await freePort(), { up: undefined })
  const { code, stderr } = await site.apply({
    web: await role('h1'),
    adopted: await role('h2', { start: '8s' }),
    holder: await role('h1', { slots: 1 }),
    pair: { slots: 1, deploy: { count: 2, command: ['sleep', '600'], render: {}, place: { hosts: { host: 'h1' } } } },
    late: { start: '1s' },
    joined: { stop: '1s', deploy: withSdk('h3', await freePort(), { restartAfter: '1s' }) },
    frozen: { deploy: withSdk('h1', await freePort(), { up: 'http' }) },
    slotted: holders('slotted'),
    stuck: holders('stuck', 'stuck'),
    wrapped: {
      slots: 1,
      deploy: withSdk('h1', await freePort(), { command: ['sh', '-c', 'node joins.mjs; exec sleep 600'] }),
    },
    addressed: { deploy: withSdk('h1', await freePort(), { command: ['node', '-e', addressed] }) },
    typo: { deploy: typo },
    listed: { deploy: withSdk('h4', await freePort()) },
  })
  expect(code, stderr).toBe(0)
})
afterAll(async () => {
  await Promise.all(commands.map((command) => command.kill()))
  await site.end()
})

/** The waits are long and many, so they ask seldom. */
const comes = (what, holds) => until(what, holds, PATIENCE_MS, 250)
const entryOf = async (target) =>
  (await site.client.call<ProcessList__Output>('operations', 'List', { target })).processes[0]
const healthOf = async (name) => (await entryOf(name))?.health
const becomes = (name, state) =>
  comes(`${name} is ${state}`, async () => (await healthOf(name).catch(() => {}))?.state === state)
const localPs = async (host) => (await site.keeper('agent', 'ps', '--data-dir', join(site.folder, host))).stdout

async function exec(name) {
  const port = String(await freePort())
  const options = ['--as', `cluster=shop,role=${name},instance=${name}-0`, '--up', `${port}/healthz`]
  const program = [process.execPath, join(site.folder, 'srv/web.cjs'), port, hangs(`${name}-0`)]
  const command = new RunningCommand(['exec', ...options, '--', ...program], {
    ...site.env,
    KEEPER_STATE_DIR: join(site.folder, 'state'),
  })
  commands.push(command)
  return command
}

describe.concurrent('up', () => {
  test('a program that stops answering is unhealthy, runs on, and is cured by one answer', async () => {
    await becomes('web-0', 'healthy')
    const pids = site.pids('web-0')
    await writeFile(hangs('web-0'), '')
    await becomes('web-0', 'unhealthy')
    expect(await healthOf('web-0')).toMatchObject({ cause: 'probe', reason: 'http/healthz does not answer within 2 s' })
    expect(await localPs('h1')).toMatch(/web-0 .*http\/healthz does not answer/)
    await rm(hangs('web-0'))
    await becomes('web-0', 'healthy')
    expect(site.pids('web-0')).toEqual(pids)
  })

  test('an adopted program is probed, and is not restarted for hanging', async () => {
    await becomes('adopted-0', 'healthy')
    const pids = site.pids('adopted-0')
    await site.killAgent('h2')
    await writeFile(hangs('adopted-0'), '')
    await site.startAgent('h2')
    await becomes('adopted-0', 'unhealthy')
    await rm(hangs('adopted-0'))
    await becomes('adopted-0', 'healthy')
    expect(site.pids('adopted-0')).toEqual(pids)
  })

  test('a program with the SDK is restarted when only its `up` fails, and that exit is known without its agent', async () => {
    const [{ pid }] = await site.until('joined-0')
    await writeFile(hangs('joined-0'), '')
    await site.until('joined-0', (one) => one.pid !== pid)
    await rm(hangs('joined-0'))
    await becomes('joined-0', 'healthy')
    await site.killAgent('h3')
    const { exits } = await site.client.call('stacks', 'Exits', { target: 'joined-0' })
    expect(exits).toMatchObject([{ reason: 'unhealthy for 1 s: http/healthz does not answer within 2 s' }])
  })

  test('an adopted program with the SDK is unhealthy while its `up` fails', async () => {
    await becomes('listed-0', 'healthy')
    await comes('its own session', async () => (await site.keeper('logs', 'listed-0')).stdout.includes('joined'))
    const pids = site.pids('listed-0')
    await site.killAgent('h4')
    await writeFile(hangs('listed-0'), '')
    await site.startAgent('h4')
    await becomes('listed-0', 'unhealthy')
    // The next agent has no answer yet that could end the fault.
    const { sinceMs } = await healthOf('listed-0')
    await site.killAgent('h4')
    await site.startAgent('h4')
    await comes(
      'its report',
      async () => (await site.keeper('logs', 'listed-0')).stdout.match(/adopted pid/g)?.length === 2,
    )
    expect(await localPs('h4')).toMatch(/listed-0 .*http\/healthz does not answer/)
    expect(await healthOf('listed-0')).toMatchObject({ state: 'unhealthy', sinceMs })
    await rm(hangs('listed-0'))
    await becomes('listed-0', 'healthy')
    expect(site.pids('listed-0')).toEqual(pids)
  })

  test.for([
    ['returns', 'slotted', 0],
    ['never returns', 'stuck', 1],
  ])('a hung holder with the SDK, whose stop %s, hands its slot over', async ([, name, restarts]) => {
    const works = () => (existsSync(worksOf(name)) ? readFileSync(worksOf(name), 'utf8').trim().split('\n') : [])
    await comes('the holder', () => works().length > 0)
    const [, first] = works()[0].split(' ')
    const other = first === `${name}-0` ? `${name}-1` : `${name}-0`
    await site.until(`shop/${name}`, (one) => one.up && (one.name === other || one.pid > 0))
    await writeFile(hangs(first), '')
    await comes('the successor', () => works().includes(`start ${other}`))
    const [placed] = await site.placements(first)
    expect(placed.restarts).toBe(restarts)
    if (restarts > 0) expect(placed.exits).toMatchObject([{ cause: { kind: 'KIND_STOP_TIMEOUT' } }])
    else expect(await healthOf(first)).toMatchObject({ state: 'unhealthy', cause: 'probe' })
    await rm(hangs(first))
    await site.until(`shop/${name}`)
    expect(works()).toEqual([`start ${first}`, `stop ${first}`, `start ${other}`])
  })

  test('a program whose start script joins for a moment does not run on without its slot', async () => {
    await site.until('wrapped-0', () => true)
    const causes = async () => (await site.client.call('stacks', 'Exits', { target: 'wrapped-0' })).exits
    await comes('its stop', async () => (await causes()).length > 0)
    expect((await causes())[0].cause.kind).toMatch(/^KIND_(?:SLOT_LOST|NAME_TAKEN)$/)
    await site.keeper('stop', 'wrapped-0')
  })

  test('a program that listens only on the address that it was given is healthy', async () => {
    await becomes('addressed-0', 'healthy')
  })

  test('a paused holder that loses its slot is ended, and its fault with it', async () => {
    await comes('the holder', async () => /holder-0 .*active/.test((await site.keeper('ps')).stdout))
    const [pid = Number.NaN] = site.pids('holder-0')
    process.kill(pid, 'SIGSTOP')
    await becomes('holder-0', 'unhealthy')
    const file = JSON.parse(readFileSync(join(site.folder, 'config/_keeper/roles/shop/holder.json'), 'utf8'))
    // The keepers stop a holder as `resized`.
    expect((await apply({ holder: { ...file, slots: 2 } })).code).toBe(0)
    await comes('its end', () => !site.pids('holder-0').includes(pid))
    await becomes('holder-0', 'healthy')
  })

  test('a frozen program with the SDK is hung, although its port still takes connections', async () => {
    await comes('its join', async () => (await site.keeper('logs', 'frozen-0')).stdout.includes('joined'))
    await becomes('frozen-0', 'healthy')
    const [pid = Number.NaN] = site.pids('frozen-0')
    process.kill(pid, 'SIGSTOP')
    try {
      await becomes('frozen-0', 'unhealthy')
      expect(await healthOf('frozen-0')).toMatchObject({ cause: 'hung' })
    } finally {
      process.kill(pid, 'SIGCONT')
    }
  })

  test('a standby without a process is not shown as running', async () => {
    await comes('the standby', async () => /pair-\d +standby +.* - /.test(await localPs('h1')))
  })

  test('keeper exec is starting until the probe answers, and unhealthy when it stops', async () => {
    await writeFile(hangs('own-0'), '')
    await (await exec('own')).says('pid')
    await becomes('own-0', 'starting')
    await rm(hangs('own-0'))
    await becomes('own-0', 'healthy')
    await writeFile(hangs('own-0'), '')
    await becomes('own-0', 'unhealthy')
    await rm(hangs('own-0'))
    await becomes('own-0', 'healthy')
  })

  test('keeper exec starts a program again that is not up in time', async () => {
    await writeFile(hangs('late-0'), '')
    const command = await exec('late')
    await comes('a second start', () => (command.stdout.match(/pid/g)?.length ?? 0) > 1)
    expect(command.stderr).toContain('not up in time')
    await rm(hangs('late-0'))
    await becomes('late-0', 'healthy')
  })

  test('a misspelled `up` is refused for a program with the SDK, also after a crash; a right one counts', async () => {
    const [{ pid }] = await site.until('typo-0')
    const isRefused = ({ reason }) => reason.includes('is refused: deploy.up: http/helthz answers 404')
    await apply({ typo: { takeBack: false, deploy: { ...typo, up: 'http/helthz' } } })
    await site.until('typo-0', isRefused)
    process.kill(pid, 'SIGKILL')
    await site.until('typo-0', (one) => one.pid !== pid && one.up && isRefused(one))
    await apply({ typo: { takeBack: false, deploy: { ...typo, up: 'http/healthz' } } })
    await site.until('typo-0', (one) => !isRefused(one))
    await writeFile(hangs('typo-0'), '')
    await becomes('typo-0', 'unhealthy')
  })
})

test("the agent's session for a program with the SDK is neither an exit nor a fenced process", async () => {
  const [events, instances] = await Promise.all([
    site.keeper('events', '--last', 'all', '--no-fold'),
    site.keeper('ps', '--all'),
  ])
  expect(events.stdout).toContain('listed-0')
  // The processes of these two never end. One that does end may give way before its exit is reported.
  expect(events.stdout + instances.stdout).not.toMatch(/(?:listed|adopted)-0 .*(?:gave way|fenced)/)
})
