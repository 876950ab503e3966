/** What `keeper exec`, agents and hung processes do when their sessions run out. Each test has keepers of its own. */

import { join } from 'node:path'
import { build } from 'esbuild'
import { describe, test, vi } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { Hanging, hangingProgram, untilExpired } from '../harness/hanging.js'
import { PATIENCE_MS, until } from '../harness/keeper-process.js'
import { RunningCommand } from '../harness/running-command.js'
import { ServiceProcess } from '../harness/service-process.js'
import { shortElections, shortTtl, shortTtlMs } from '../harness/short-timings.js'

vi.setConfig({ maxConcurrency: 6 })

const program = 'echo "works $$"; exec sleep 600'
const stubborn = `trap '' TERM; ${program}`
const killed = 128 + 9

async function begin({ expect, onTestFinished }, roles, members = 1) {
  const site = await Deployment.begin(members, { extra: shortElections() })
  onTestFinished(() => site.end())
  if (roles) expect(await site.apply(roles)).toMatchObject({ code: 0 })
  return {
    site,
    output: async (...args) => (await site.keeper(...args)).stdout,
    entryOf: async (target) => (await site.client.call('operations', 'List', { target })).processes[0],
    exec(name, script, options = [], env = {}) {
      const args = ['exec', '--as', `cluster=shop,role=job,instance=${name}`, ...options, '--', 'sh', '-c', script]
      const command = new RunningCommand(args, { ...site.env, KEEPER_STATE_DIR: join(site.folder, 'state'), ...env })
      onTestFinished(() => command.kill())
      return command
    },
  }
}

const pidOf = (command) => until('the program', () => /works (\d+)\n/.exec(command.stdout)?.[1])

describe.concurrent('keeper exec', () => {
  test('keeps the slot for a program that outlives the stop time of its role', async (context) => {
    const { site, output, exec } = await begin(context, { job: { slots: 1, stop: '200ms' } })
    // The SDK alone would give the slot back after one TTL.
    const pid = await pidOf(exec('a', stubborn, ['--kill-after', `${2 * shortTtlMs()}ms`], shortTtl()))
    const next = exec('b', `kill -0 ${pid} && echo overlaps; ${program}`)
    await context.expect.poll(() => output('ps', 'b')).toContain('standby')
    context.expect(await site.keeper('stop', 'a')).toMatchObject({ code: 0 })
    await pidOf(next)
    context.expect(next.stdout).not.toContain('overlaps')
  })

  test('kills a program that is cut off before a successor may start', async (context) => {
    const { site, exec } = await begin(context, { job: { slots: 1 } })
    const holder = exec('a', stubborn, ['--kill-after', '1m'], shortTtl())
    await pidOf(holder)
    await site.cluster.kill('n1', 'SIGKILL')
    context.expect(await holder.ended()).toBe(killed)
    context.expect(holder.stderr).toContain('killing the command: this process lost slot 0')
  })
})

describe.runIf(process.platform === 'linux').concurrent('an agent', () => {
  async function outlive(site) {
    await site.killAgent('h1')
    await until('the kill by the watchdog', () => site.pids('single-0').length === 0)
    await site.startAgent('h1', [], shortTtl())
  }

  test.for([
    ['its keeper', (site) => site.cluster.kill('n1', 'SIGKILL')],
    ['its agent', outlive],
  ])('kills a holder that has lost %s before a successor may start, and says why', async ([, cutOff], context) => {
    const single = { slots: 1, stop: '10m', deploy: { command: ['sh', '-c', stubborn], render: {} } }
    const { site, output } = await begin(context, { single })
    await site.startAgent('h1', [], shortTtl())
    const log = () => output('agent', 'logs', 'single-0', '--data-dir', join(site.folder, 'h1'))
    await context.expect.poll(log, { interval: 1_000 }).toMatch(/^works \d+/m)
    const [holder] = site.pids('single-0')
    await cutOff(site)
    await context.expect.poll(log, { interval: 1_000 }).toContain('killed for the loss of its slot')
    context.expect(site.pids('single-0')).not.toContain(holder)
  })

  test('answers without a quorum: ps, logs, exits and hosts say that they are old', async (context) => {
    const { expect } = context
    const running = (script) => ({ deploy: { command: ['sh', '-c', script] } })
    const roles = { web: running(program), crash: running('echo no database; exit 3') }
    const { site, entryOf } = await begin(context, roles, 3)
    await site.startAgent('h1', [], shortTtl())
    await site.until('crash-0', ({ restarts }) => restarts > 1)
    const own = (await entryOf('_keeper/agent/h1')).session.member
    await Promise.all([own, own === 'n3' ? 'n2' : 'n3'].map((name) => site.cluster.kill(name, 'SIGKILL')))
    await until('the agent without its session', async () => (await site.keeper('logs', 'web-0')).code === 0)
    const asked = { ps: 'web-0', 'logs web-0 -n 3': 'works', 'logs crash-0 --exits': 'no database', 'host list': 'h1' }
    for (const [command, text] of Object.entries(asked)) {
      const { stdout, stderr } = await site.keeper(...command.split(' '))
      expect(stdout).toContain(text)
      expect(stderr).toContain('old · no leader since')
    }
  })
})

test.concurrent('a bundled process gives its stack when healthy, in a native call, and after its session', async (context) => {
  const { expect } = context
  const { site } = await begin(context, undefined)
  const outfile = join(site.folder, 'bundle.cjs')
  await build({ entryPoints: [hangingProgram], outfile, bundle: true, platform: 'node', minify: true, keepNames: true })
  const one = new Hanging(site.folder, 'bundled', { ...site.env, ...shortTtl() }, outfile)
  context.onTestFinished(() => one.end())
  const stack = async () => (await site.client.call('stacks', 'Take', { target: 'bundled' })).stacks[0]
  await one.says('joined')
  expect(await stack()).toMatchObject({ kind: 'responsive' })
  await one.hang('native')
  expect((await stack()).error).toContain('in a native call')
  await one.release()
  await one.says('goes on after native')
  await one.hang('spin')
  await untilExpired(site.client, 'bundled')
  const { stdout, code } = await site.keeper('profile', 'bundled', '--stack', '--output', 'json')
  expect([code, stdout]).toEqual([0, expect.stringContaining('"name":"spin"')])
  expect(stdout).not.toContain('the value of a variable')
  await one.release()
  await one.says('goes on after spin')
})

test.concurrent('without a quorum, a stack names the silent keeper, and history says that it is old', async (context) => {
  const { cluster } = (await begin(context, { web: { stop: '1s' } }, 3)).site
  const [first, , last] = cluster.endpoints
  const options = { cluster: 'shop', role: 'web', instance: 'web-0', endpoints: [last], joinTimeoutMs: PATIENCE_MS }
  const service = ServiceProcess.start(options, () => {})
  context.onTestFinished(() => service.kill())
  const keeper = (...args) => keeperCommand(args, { KEEPER_ENDPOINTS: first })
  await service.says('joined')
  await context.expect.poll(async () => (await keeper('ps')).stdout).toContain('web-0')
  // The process must not move to another keeper.
  service.signal('SIGSTOP')
  await cluster.kill('n3', 'SIGKILL')
  cluster.process('n2').signal('SIGSTOP')
  const [stack, ...histories] = await Promise.all([
    keeper('profile', 'web-0', '--stack'),
    keeper('history', '_keeper/roles/shop/web'),
    keeper('history', '--changesets'),
  ])
  context.expect(stack.stderr).toContain('its keeper n3 does not answer')
  for (const { code, stderr } of histories)
    context.expect([code, stderr]).toEqual([0, context.expect.stringContaining('old · no leader since')])
})
