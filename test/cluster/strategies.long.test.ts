import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Keeper } from '@keeper/sdk'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { followCommand, keeperCommand } from '../harness/command-line.js'
import { until } from '../harness/keeper-process.js'

/** The users' module beside a real `keeper serve`, and the commands for it. */

const folder = mkdtempSync(join(tmpdir(), 'keeper-strategies-'))
const file = join(folder, 'strategies.mjs')
const module = (body: string) => `export default (keeper) => {\n${body}\n}\n`
const joined: Keeper[] = []
let serve: ReturnType<typeof followCommand>
let address = ''

const run = (...args: string[]) => keeperCommand(['--endpoints', address, ...args])

async function joinAs(instance: string, labels = {}) {
  const room = {
    cluster: 'push',
    role: 'room',
    instance,
    labels,
    endpoints: [address],
    stateDir: false,
    profiling: false,
  } as const
  const keeper = await Keeper.join(room)
  joined.push(keeper)
  keeper.run()
  return keeper
}

beforeAll(async () => {
  writeFileSync(file, module('  keeper.strategy("by-carrier", = 3)'))
  const listen = ['client', 'peer', 'http'].flatMap((what) => [`--listen-${what}`, '127.0.0.1:0'])
  // The module would join the cluster of the developer's shell, and leave its state in the home folder.
  const env = { KEEPER_ENDPOINTS: '', KEEPER_STATE_DIR: join(folder, 'state') }
  serve = followCommand(['serve', '--data-dir', join(folder, 'data'), '--run', file, ...listen], env)
  await until('the keeper', () => serve.lines.some((line) => line.includes('ready')))
  address = /127\.0\.0\.1:\d+/.exec(serve.lines.join('\n'))?.[0] ?? ''
})

afterAll(async () => {
  await Promise.all(joined.map((keeper) => keeper.leave()))
  await serve?.end()
  rmSync(folder, { recursive: true, force: true })
})

test('a module with an error is told of with its place, and serves once it is corrected', async () => {
  await expect.poll(() => serve.errors()).toMatch(/strategies\.mjs:2\n[\s\S]*SyntaxError/)
  writeFileSync(
    file,
    module(`  keeper.strategy('by-carrier', (rooms, { key }) => rooms.filter(({ labels }) => labels.carrier === key))
  keeper.onEvent({ kind: 'instance.left' }, () => { throw new Error('cannot do it') })`),
  )
  await joinAs('room-1', { carrier: 'unicom' })
  await joinAs('room-2', { carrier: 'telecom' })
  const discover = () => run('discover', 'push/room', '--strategy', 'by-carrier', '--key', 'unicom', '--output', 'json')
  await expect.poll(async () => (await discover()).stdout).toMatch(/^{"instance":"room-1".*}\n$/)
})

test('`status` names a handler that fails, and that control is paused', async () => {
  const room = await joinAs('room-3')
  await room.leave()
  const status = async () => (await run('status')).stdout
  await expect
    .poll(status, { interval: 500 })
    .toMatch(/handler: .* _keeper\/strategies .*\n {2}instance\.left room-3 failed .*cannot do it/)
  const pause = ['--endpoints', address, 'control', 'pause', '--reason', 'network works']
  expect((await keeperCommand(pause, { KEEPER_AUTHOR: 'ops' })).code).toBe(0)
  expect(await status()).toMatch(/^control +paused .* by ops: network works +keeper control resume/m)
  expect((await run('control', 'resume')).code).toBe(0)
  expect(await status()).not.toMatch(/control +paused/)
})
