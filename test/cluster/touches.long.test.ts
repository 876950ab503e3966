/** What `plan`, `apply` and `undo` say of the processes, against what a real agent then does to them. */

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'

// Each program notes in the file `seen` what happens to it, in the words of the touches.
const note = `const note = (how) => fs.appendFileSync('seen', how + ' ' + process.env.KEEPER_INSTANCE + '\\n')`
const plain = `const fs = require('fs'); ${note}
  process.on('SIGHUP', () => note('signal'))
  process.on('SIGTERM', () => { note('stop'); process.exit() })
  require('net').createServer().listen(process.env.KEEPER_PORT_TCP ?? 0, '127.0.0.1')
  note('start')`
const sdk = `import fs from 'node:fs'; import { Keeper } from '@keeper/sdk'; ${note}
  const keeper = await Keeper.join()
  await keeper.config('shop/all')
  keeper.onChange(['shop/all'], () => note('value'))
  keeper.run({ start: () => note('start'), stop: () => note('stop') })`

const deploy = (keys: object = {}, program = 'plain.cjs') => ({
  deploy: { command: ['node', program], ...keys },
  away: 2,
})
const rendering = (role: string, keys: object) => deploy({ render: { [`shop/all#/${role}`]: `${role}.json` }, ...keys })
// A signal waits until the program is up, which takes 10 s without `up`.
const probed = { ports: { tcp: await freePort() }, up: 'tcp' }
const first = {
  bare: deploy({ count: 2 }),
  sdk: deploy({}, 'sdk.mjs'),
  hup: rendering('hup', { ...probed, signal: 'HUP' }),
  anew: rendering('anew', { onChange: 'restart' }),
  still: rendering('still', {}),
}
const values = { hup: { a: 1 }, anew: { a: 1 }, still: { a: 1 } }

let site: Deployment
let config: string
let seenBefore = 0

/** The notes since the last change, sorted. */
function seen(): string[] {
  const file = join(site.folder, 'srv/seen')
  return (existsSync(file) ? readFileSync(file, 'utf8') : '').split('\n').slice(seenBefore, -1).sort()
}

const write = (roles: object, value: object = values) =>
  writeTree(config, {
    'shop/all.json': JSON.stringify(value),
    '_keeper/settings.yaml': 'audiences: { shop/all: { cluster: shop } }',
    ...Object.fromEntries(
      Object.entries({ ...first, ...roles }).map(([role, file]) => [
        `_keeper/roles/shop/${role}.json`,
        JSON.stringify(file),
      ]),
    ),
  })

/** Runs a command, and gives its touches as `restart bare-0`. */
async function touchesOf(...args: string[]): Promise<string[]> {
  const { stdout, stderr } = await site.keeper(...args, '--output', 'json')
  const lines = stdout.trim().split('\n')
  const { touches } = lines.map((line) => JSON.parse(line || '{}')).find((one) => one.touches) ?? {}
  if (!touches) throw new Error(`${args.join(' ')}: ${stdout}${stderr}`)
  return touches.groups.flatMap(({ how, processes }) => processes.map((path) => `${how} ${path.split('/')[2]}`))
}

/** Waits until the programs have noted exactly what the touches say. A further note fails the next call. */
async function happened(touches: readonly string[]): Promise<void> {
  const notes = touches.flatMap((one) => {
    const [how = '', instance] = one.split(' ')
    if (how === 'restart' || how === 'reslot') return [`start ${instance}`, `stop ${instance}`]
    return how === 'file' || how === 'settings' ? [] : one
  })
  await expect.poll(seen).toEqual(notes.sort())
  seenBefore += notes.length
}

async function applied(expected: readonly string[], ...flags: string[]): Promise<void> {
  const [plan, dry] = await Promise.all([touchesOf('plan', config), touchesOf('apply', config, '--dry-run')])
  expect([plan, dry, await touchesOf('apply', config, ...flags)]).toEqual([expected, expected, expected])
  await happened(expected)
}

async function undone(expected: readonly string[], ...command: string[]): Promise<void> {
  expect([await touchesOf(...command, '--dry-run'), await touchesOf(...command)]).toEqual([expected, expected])
  await happened(expected)
}

beforeAll(async () => {
  site = await Deployment.begin(1)
  config = join(site.folder, 'config')
  await writeTree(site.folder, { 'srv/plain.cjs': plain, 'srv/sdk.mjs': sdk })
  await site.startAgent('h1')
})
afterAll(() => site.end())

test('plan, apply and undo name the processes that then start, restart, stop, or get a value or a signal', async () => {
  await write({})
  await applied(['anew-0', 'bare-0', 'bare-1', 'hup-0', 'sdk-0', 'still-0'].map((name) => `start ${name}`))

  const changed = { hup: { a: 2 }, anew: { a: 2 }, still: { a: 2 } }
  await write({}, changed)
  const { stdout } = await site.keeper('plan', config)
  expect(stdout).toContain('4 of 6 processes affected')
  expect(stdout).toContain('restarts 1: anew-0\nsignals 1: hup-0\nrewrites a file of 1: still-0\n')
  await applied(['restart anew-0', 'signal hup-0', 'file still-0', 'value sdk-0'])
  await expect.poll(() => JSON.parse(readFileSync(join(site.folder, 'srv/still.json'), 'utf8'))).toEqual({ a: 2 })

  // Only the file of `still` has changed since its process started without being told.
  const restarting = {
    still: rendering('still', { onChange: 'restart' }),
    hup: rendering('hup', { ...probed, signal: 'USR2' }),
  }
  await write(restarting, changed)
  await applied(['restart still-0', 'settings hup-0'])
  await undone(['settings hup-0', 'settings still-0'], 'undo')

  const slots = { sdk: { ...first.sdk, slots: 1 } }
  await write(slots, changed)
  await applied(['reslot sdk-0'], '--wait')

  // The rollout of the new program stays in its first step, so its undo restarts only one process.
  await write({ ...slots, bare: deploy({ count: 2, env: { A: '1' } }) }, changed)
  expect((await site.keeper('plan', config)).stdout).toMatch(
    /2 of 6 processes affected[\s\S]*restarts 2: bare-0, bare-1/,
  )
  expect(await touchesOf('apply', config)).toEqual(['restart bare-0', 'restart bare-1'])
  await happened(['restart bare-0'])
  await undone(['restart bare-0'], 'undo')

  // A rollback restarts all at once, so its guard counts the restarts.
  const rollback = ['rollback', '_keeper/roles/shop/bare', '--to', '~1']
  const guarded = await site.keeper(...rollback, '--max-affected', '25%', '--dry-run')
  expect(guarded.stdout).toMatch(/ 2 processes\nrestarts 2: bare-0, bare-1\n/)
  expect(guarded.stderr).toContain('would be parked · reaches 2 of 6 live processes')
  await undone(['restart bare-0', 'restart bare-1'], ...rollback)

  expect(await touchesOf('scale', 'shop/bare', '1')).toEqual(['stop bare-1'])
  const { id } = JSON.parse((await site.keeper('pending', '--output', 'json')).stdout)
  expect([await touchesOf('pending', id), await touchesOf('approve', id)]).toEqual([['stop bare-1'], ['stop bare-1']])
  await happened(['stop bare-1'])
})
