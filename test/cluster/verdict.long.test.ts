/** One real case for each way to run a program in `npm run sim:changes`: four processes, of which one is sick. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, test } from 'vitest'
import { Deployment } from '../harness/deployment.js'
import { PATIENCE_MS, until } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'

/** It crashes with the word `bad`, hangs with its own name, and is unhealthy with `down` or while a file says so. */
const program = `import { appendFileSync, existsSync, readFileSync } from 'node:fs'
  import { createServer } from 'node:http'
  const { KEEPER_INSTANCE: name, KEEPER_ROLE: role, KEEPER_PORT_HTTP: port } = process.env
  let isDown = false
  const isWell = () => (!isDown || existsSync(name + '.well')) && !existsSync(name + '.sick')
  const take = ({ word }) => {
    if (word === name) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
    isDown = word === 'down'
    if (word !== 'bad' || !isWell()) return
    appendFileSync(role + '.hit', name + ' ')
    setTimeout(() => process.exit(1), 1500)
  }
  if (port) {
    const read = () => take(JSON.parse(readFileSync(name + '.json')))
    process.on('SIGHUP', read)
    read()
    createServer((_, answer) => answer.writeHead(isWell() ? 200 : 503).end()).listen(port, '127.0.0.1')
  } else {
    const keeper = await (await import('@keeper/sdk')).Keeper.join()
    const config = await keeper.config(role + '/' + role)
    keeper.health(isWell)
    take(config.value)
    config.onUpdate(() => take(config.value))
  }`

const FIRST_PORT = 21_700
const command = [process.execPath, 'program.mjs']
const rendering = (role, port) => ({
  ports: { http: `${port}-${port + 9}` },
  up: 'http/',
  render: { [`${role}/${role}`]: '{instance}.json' },
})
const bin = join(import.meta.dirname, '../../keeper/bin/keeper.js')

let site: Deployment
let applying = Promise.resolve()

beforeAll(async () => {
  site = await Deployment.begin(1)
  await writeTree(site.folder, { 'srv/program.mjs': program })
  await site.startAgent('h1')
})
afterAll(() => site.end())

async function publish(role, file, word, ...flags) {
  const files = {
    [`_keeper/roles/${role}/${role}.json`]: JSON.stringify(file),
    [`${role}/${role}.json`]: JSON.stringify({ word }),
  }
  return site.keeper('apply', await writeTree(join(site.folder, role), files), ...flags)
}

function start(role, at) {
  const [name, port] = [`${role}-${at}`, FIRST_PORT + 20 + at]
  const exec = [
    bin,
    'exec',
    '--render',
    `exec/exec=${name}.json`,
    '--signal',
    'HUP',
    '--up',
    `${port}/`,
    '--',
    ...command,
  ]
  const own = {
    KEEPER_CLUSTER: role,
    KEEPER_ROLE: role,
    KEEPER_INSTANCE: name,
    KEEPER_STATE_DIR: join(site.folder, name),
  }
  const env = { ...process.env, ...site.env, ...own, ...(role === 'exec' && { KEEPER_PORT_HTTP: port }) }
  const child = spawn(process.execPath, role === 'exec' ? exec : ['program.mjs'], {
    cwd: join(site.folder, 'srv'),
    env,
    stdio: 'ignore',
  })
  const ended = once(child, 'exit')
  return async () => {
    child.kill(role === 'exec' ? 'SIGTERM' : 'SIGKILL')
    await ended
  }
}

test.concurrent.for([
  ['joined', {}, 1],
  ['signalled', { ...rendering('signalled', FIRST_PORT), signal: 'HUP' }, 1],
  ['restarted', { ...rendering('restarted', FIRST_PORT + 10), onChange: 'restart' }, 1],
  ['exec', undefined, 1],
  ['sdk', undefined, 2],
])(
  'a good change is done, and a bad one goes back: %s',
  { timeout: 300_000 },
  async ([role, deploy, victims], { expect, onTestFinished }) => {
    const target = `${role}/${role}`
    const file = {
      start: '15s',
      away: 2,
      rollout: { watch: '3s' },
      ...(deploy && { deploy: { count: 4, command, ...deploy } }),
    }
    const apply = (word, ...flags) => publish(role, file, word, ...flags)
    const have = (state, count) =>
      until(
        `${count} ${state}`,
        async () => {
          const { processes } = await site.client.call('operations', 'List', { target })
          // `keeper exec` joins before it starts its command, and a process that has only joined is healthy.
          const isEarly =
            role === 'exec' &&
            processes.some(({ life }) => (life?.state ?? 'LIFE_STATE_JOINED') === 'LIFE_STATE_JOINED')
          return !isEarly && processes.filter(({ health }) => health.state === state).length === count
        },
        PATIENCE_MS,
        500,
      )
    // A keeper takes only a few applies at a time.
    applying = applying.then(() => apply('first'))
    expect((await applying).code).toBe(0)
    if (!deploy) for (const at of [0, 1, 2, 3]) onTestFinished(start(role, at))
    await have('healthy', 4)
    await writeTree(site.folder, { [`srv/${role}-2.sick`]: '' })
    await have('unhealthy', 1)

    const good = await apply('good', '--wait')
    expect(good.stdout).toMatch(new RegExp(`done .*\\n  well: 3 of 4 with the change · sick before: ${role}-2`))
    expect([good.code, good.stderr]).toEqual([0, expect.stringMatching(/-2 .*skipped, sick before/)])

    expect(await apply('bad', '--wait')).toMatchObject({ code: 5, stdout: expect.stringContaining('went back') })
    expect(
      new Set(
        readFileSync(join(site.folder, `srv/${role}.hit`), 'utf8')
          .trim()
          .split(' '),
      ).size,
    ).toBe(victims)
  },
)

test.concurrent.for([
  ['in its first start does not go back', 'first', 0, 1],
  ['after a late start restarts it at once', 'later', 1, 0],
])('the cure of a program %s', async ([, role, exitsBefore, exitsAfter], { expect }) => {
  const deploy = { command, ...rendering(role, FIRST_PORT + 30 + 10 * exitsBefore), signal: 'HUP' }
  const file = { start: '20s', rollout: { watch: '1s' }, deploy }
  await publish(role, file, 'down')
  await site.until(
    `${role}-0`,
    ({ reason, state, restarts }) => state === 'launching' && reason.includes('503') && restarts === exitsBefore,
  )
  expect(await publish(role, file, 'good', '--wait')).toMatchObject({ code: 0 })
  expect(await site.placements(`${role}-0`)).toMatchObject([{ up: true, restarts: exitsAfter }])
})

test.concurrent('a program that recovers from a failed reload has taken the change', async ({ expect }) => {
  const file = { deploy: { command, ...rendering('late', FIRST_PORT + 50), signal: 'HUP' } }
  applying = applying.then(() => publish('late', file, 'first', '--wait'))
  expect((await applying).code).toBe(0)
  const failed = await publish('late', file, 'down', '--now', '--wait')
  expect([failed.code, failed.stderr]).toEqual([5, expect.stringContaining('not up after SIGHUP')])
  await writeTree(site.folder, { 'srv/late-0.well': '' })
  await until('its ack', async () => (await site.client.call('configs', 'Ledger', { name: 'late/late' })).current === 1)
})

test.concurrent('a change that hangs one of three in its callback fails, and so does its rerun', {
  timeout: 300_000,
}, async ({ expect, onTestFinished }) => {
  const apply = async (word) =>
    site.keeper(
      'apply',
      await writeTree(join(site.folder, 'hung'), { 'hung/hung.json': JSON.stringify({ word }) }),
      '--wait',
    )
  applying = applying.then(() => apply('first'))
  expect((await applying).code).toBe(0)
  for (const at of [0, 1, 2]) onTestFinished(start('hung', at))
  await until(
    'three acks',
    async () => (await site.client.call('configs', 'Ledger', { name: 'hung/hung' })).current === 3,
  )
  const halted = { code: 6, stderr: expect.stringContaining('hung-1 fell silent with the change') }
  expect(await apply('hung-1')).toMatchObject(halted)
  expect(await apply('hung-1')).toMatchObject(halted)
  onTestFinished(start('hung', 1))
  await until(
    'its next process',
    async () => (await site.client.call('configs', 'Ledger', { name: 'hung/hung' })).rows.length === 3,
  )
  expect(await apply('hung-1')).toMatchObject(halted)
  await until(
    'its silence',
    async () => (await site.client.call('configs', 'Ledger', { name: 'hung/hung' })).rows.length === 2,
  )
  expect(await apply('first')).toMatchObject({ code: 0 })
})
