/** A program is a tree of processes that outlives its agent. Real keeper, real agents. */

import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { chmod, mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { askLocally } from '../../agent/src/link/local.js'
import { exists, statOf } from '../../agent/src/system/proc.js'
import { Deployment } from '../harness/deployment.js'
import { PATIENCE_MS, until } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'

const programs = {
  'srv/server.cjs': `const isBusy = () => require('fs').existsSync(process.env.KEEPER_INSTANCE + '.busy')
    const flush = () => { if (isBusy()) return setTimeout(flush, 100); console.log('flushed'); process.exit() }
    for (const name of ['SIGTERM', 'SIGQUIT']) process.on(name, () => { console.log('got', name); setTimeout(flush, 2000) })
    setInterval(() => {}, 1e6); console.log('serves')`,
  'srv/service.mjs': `import { Keeper } from '@keeper/sdk'
    const keeper = await Keeper.join()
    keeper.run({ start: () => console.log('starts'), drain: () => console.log('drains') })`,
  'srv/secret.mjs': `import { Keeper } from '@keeper/sdk'
    const keeper = await Keeper.join()
    console.log('password', (await keeper.config('shop/web')).value.password.toUpperCase()); keeper.run()`,
  'srv/count.cjs': `const pause = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 8)
    let text = ''
    for (let line = 1; line <= 1e6; line++) {
      text += line + '\\n'
      if (line % 1000 > 0 && line < 1e6) continue
      // As a C program does, it writes blocks that end inside a line.
      const cut = line < 1e6 ? text.length - 3 : text.length
      require('fs').writeFileSync(1, text.slice(0, cut)); text = text.slice(cut); pause()
    }
    setInterval(() => {}, 1e6)`,
  'srv/thread.cjs': `new (require('worker_threads').Worker)(\`require('child_process').spawnSync(process.execPath,
    ['-e', 'globalThis.held = Buffer.alloc(3e8, 1); setInterval(() => {}, 1e6)'])\`, { eval: true })`,
  'srv/forks.py': `import os, time
held = b'x' * 150_000_000
while True:
    for _ in range(3):
        if os.fork() == 0: time.sleep(0.3); os._exit(0)
    for _ in range(3): os.wait()
    print('saved', flush=True)`,
  'srv/systemctl': '#!/bin/sh\necho stopping; exit 1',
}
const isRoot = process.getuid?.() === 0
const roles = {}
let site: Deployment

beforeAll(async () => {
  site = await Deployment.begin(1)
  await writeTree(site.folder, programs)
  await chmod(join(site.folder, 'srv/systemctl'), 0o755)
})
afterAll(() => site.end())

let applying = Promise.resolve()
/** Runs a role on an agent of its own, which has its name. */
async function run(name, deploy, more = {}, { flags = [], env = {} } = {}) {
  await site.startAgent(name, flags, env)
  roles[name] = { ...more, deploy: { ...deploy, place: { hosts: { host: name } } } }
  applying = applying.then(async () => {
    const { code, stderr } = await site.apply(roles)
    expect(code, stderr).toBe(0)
  })
  await applying
  const folder = join(site.folder, name, `processes/shop,${name},${name}-0`)
  const log = () => (existsSync(join(folder, 'log')) ? readFileSync(join(folder, 'log'), 'utf8') : '')
  return {
    folder,
    log,
    output: () => log().replace(/^\S+ keeper: .*\n/gm, ''),
    logs: (text, times = 1) => until(`${text} in the log of ${name}`, () => log().split(text).length > times),
    until: async (isWanted) => (await site.until(`shop/${name}`, isWanted))[0],
    local: (...args) => site.keeper('agent', ...args, '--data-dir', join(site.folder, name)),
  }
}
const wrapped = ['sh', '-c', 'node server.cjs; echo never']

describe.concurrent('a stop', () => {
  test('gives the program behind a wrapper its signal once, and its time, though the agent restarts', async () => {
    const busy = join(site.folder, 'srv/wrapped-0.busy')
    await writeFile(busy, '')
    const web = await run('wrapped', { command: wrapped }, { stop: '10m' })
    await web.logs('serves')
    const stopped = site.keeper('stop', 'wrapped-0')
    await web.until(({ reason }) => /waits for pid \d+ \([\w-]+\) to end/.test(reason))
    await site.killAgent('wrapped', 'SIGTERM')
    await site.startAgent('wrapped')
    await rm(busy)
    expect((await web.until(({ state }) => state === 'stopped')).exits).toEqual([])
    expect(web.output()).toContain('serves\ngot SIGTERM\nflushed\n')
    expect((await stopped).code).toBe(0)
  })

  test('counts no time against the program behind a wrapper while its agent is paused', async () => {
    const script = `trap 'echo ends; sleep 1; exit' TERM; node server.cjs & wait`
    const web = await run('paused', { command: ['sh', '-c', script] }, { stop: '6s' })
    await web.logs('serves')
    const stopped = web.local('stop', 'paused-0')
    await web.logs('ends')
    site.agents.get('paused').kill('SIGSTOP')
    await sleep(6_000)
    site.agents.get('paused').kill('SIGCONT')
    await stopped
    expect(web.output()).toContain('got SIGTERM\nflushed\n')
  })

  test('at any moment of a start returns only when that process is gone', async () => {
    const one = await run('early', { command: ['sleep', '600'] })
    await one.until()
    const ask = (kind) => askLocally(join(site.folder, 'early'), { kind, path: 'early-0' })
    const starts = () => one.log().split('started pid').length
    const untilStopped = () => until('the stop', async () => (await ask('ps'))[0].state === 'stopped')
    await ask('stop')
    await untilStopped()
    // The stop comes later each time, until some starts have been faster.
    for (let delayMs = 0, enough = starts() + 4; starts() < enough; delayMs = delayMs * 1.2 + 1) {
      await ask('start')
      await sleep(delayMs)
      await ask('stop')
      const before = starts()
      expect(site.pids('early-0')).toEqual([])
      await untilStopped()
      expect(starts()).toBe(before)
    }
  })

  test('sends the stopSignal', async () => {
    const web = await run('quits', { command: ['node', 'server.cjs'], stopSignal: 'QUIT' })
    await web.logs('serves')
    await web.local('stop', 'quits-0')
    expect(web.output()).toContain('serves\ngot SIGQUIT\nflushed\n')
  })

  test('kills a child that ignores signals in a session and an environment of its own, and says so', async () => {
    const script = `env -i setsid sh -c 'trap "" TERM; echo child $$; exec sleep 600' & wait`
    const web = await run('stubborn', { command: ['sh', '-c', script] }, { stop: '2s' })
    await web.logs('child')
    const pid = Number(/child (\d+)/.exec(web.log())[1])
    await web.local('stop', 'stubborn-0')
    const { reason } = await web.until(({ state }) => state === 'stopped')
    expect(reason).toContain(`killed pid ${pid} (sleep) for ignoring SIGTERM for 2 s`)
    expect(exists(pid)).toBe(false)
  })

  test('of the host drains its processes, and the next agent starts them', async () => {
    const env = { PATH: `${join(site.folder, 'srv')}:${process.env.PATH}` }
    const web = await run('reboots', { command: ['node', 'service.mjs'] }, {}, { env })
    await web.until()
    await site.killAgent('reboots', 'SIGTERM')
    expect(web.output()).toContain('starts\ndrains\n')
    expect([site.pids('reboots-0'), site.scripts('', 'reboots-0')]).toEqual([[], []])
    await site.startAgent('reboots')
    await web.until()
    expect((await web.local('shutdown')).stdout).toContain('stopped: shop/reboots/reboots-0')
    await web.until(({ state, reason }) => state === 'stopped' && reason === 'its host shuts down')
  })
})

describe.concurrent('without its agent', () => {
  test.each([
    ['code', 'exit 137', /^exit code 137 after/],
    ['signal', 'kill -KILL $$', /^killed by SIGKILL after/],
  ])('a program that ends keeps its %s', async (name, end, reason) => {
    const script = `echo waits; until rm ${name}.go; do sleep 0.1; done 2>/dev/null; ${end}`
    const one = await run(name, { command: ['sh', '-c', script] })
    const { pid } = await one.until(({ pid }) => pid > 0)
    const { parent } = statOf(pid)
    await site.killAgent(name, 'SIGTERM')
    await writeFile(join(site.folder, `srv/${name}.go`), '')
    await until('its end', () => !exists(pid) && !exists(parent))
    const endedMs = Date.now()
    await site.startAgent(name)
    const [exit] = (await one.until(({ exits }) => exits.length > 0)).exits
    expect(exit.reason).toMatch(reason)
    expect(Number(exit.wallMs)).toBeLessThan(endedMs + 100)
  })

  test('1,000,000 lines are logged each once and in order, through rotations and two kill -9', async () => {
    const one = await run('counts', { command: ['node', 'count.cjs'], logs: { size: '256KiB', keep: 50 } })
    for (const file of ['log.2', 'log.10']) {
      await until(file, () => existsSync(join(one.folder, file)))
      await site.killAgent('counts')
      await site.startAgent('counts')
    }
    const ages = () => readdirSync(one.folder).filter((name) => name.startsWith('log')).length
    await until(
      'the last line',
      async () => (await one.local('logs', 'counts-0', '-n', '3')).stdout.includes('1000000\n'),
      PATIENCE_MS,
      1_000,
    )
    const files = Array.from({ length: ages() }, (_, age) => join(one.folder, age ? `log.${age}` : 'log')).reverse()
    const all = files
      .map((file) => readFileSync(file, 'utf8'))
      .join('')
      .trimEnd()
      .split('\n')
    const lines = all.filter((line) => !/^\S+ keeper: (started|adopted) pid \d+$/.test(line))
    expect([lines.length, lines.findIndex((line, at) => line !== String(at + 1))]).toEqual([1e6, -1])
    expect(files.length).toBeGreaterThan(20)
  })
})

describe.concurrent('a program', () => {
  test.runIf(isRoot)('of another user keeps its log across > /dev/stderr, a dead relay and a dead parent', async () => {
    const script = 'echo "$0 $1"; n=0; while :; do n=$((n + 1)); echo line $n > /dev/stderr; sleep 0.1; done'
    const command = ['sh', '-c', script, `it's $HOME`, '`id`']
    const one = await run('reopens', { command, user: 'nobody' }, {}, { flags: ['--allow-user', 'nobody'] })
    await one.logs('line 3\n')
    const { pid } = await one.until(({ pid }) => pid > 0)
    process.kill(statOf(pid).parent, 'SIGKILL')
    process.kill(site.scripts('log', 'reopens-0')[0], 'SIGKILL')
    await one.logs('line 40\n')
    expect(one.log()).toContain(`it's $HOME \`id\`\nline 1\nline 2\n`)
    expect(statOf(pid).session).toBe(pid)
    process.kill(pid, 'SIGKILL')
    expect((await one.until(({ exits }) => exits.length > 0)).exits[0].reason).toContain('unknown exit code')
    await one.local('stop', 'reopens-0')
  })

  test('whose forks share its pages stays below its memory limit', async () => {
    const one = await run('forks', { command: ['python3', 'forks.py'], limits: { memory: '220MB' } })
    await one.logs('saved', 15)
    expect(one.log()).not.toContain('killed')
    expect(JSON.parse((await one.local('ps', '--output', 'json')).stdout).rssBytes).toBeLessThan(220e6)
    await one.local('stop', 'forks-0')
  })

  test.each([
    ['thread', ['node', 'thread.cjs']],
    ['daemon', ['sh', '-c', '(setsid node -e "held = Buffer.alloc(3e8, 1); setInterval(() => {}, 1e6)" &); sleep 600']],
  ])('is killed for the memory of a child: %s', async (name, command) => {
    const one = await run(name, { command, limits: { memory: '250MB' } })
    await one.logs('killed for its memory limit of 250 MB')
    await one.local('stop', `${name}-0`)
    expect(site.pids(`${name}-0`)).toEqual([])
  })

  test.runIf(isRoot)(
    'runs on a full disk, ps says that its lines are lost, and its exit code is kept',
    async ({ onTestFinished }) => {
      const disk = join(site.folder, 'full')
      await mkdir(disk)
      execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=1m', 'tmpfs', disk])
      onTestFinished(() => void execFileSync('umount', ['-l', disk]))
      const script =
        'until [ -e full.go ]; do seq 20000; echo round >> full.rounds; sleep 0.2; done; rm full.go; exit 7'
      const one = await run('full', { command: ['sh', '-c', script] })
      await one.until(({ reason }) => reason.includes('the disk of its agent is full'))
      const rounds = () => readFileSync(join(site.folder, 'srv/full.rounds')).length
      const before = rounds()
      await until('further output', () => rounds() > before + 30)
      await writeFile(join(site.folder, 'srv/full.go'), '')
      expect((await one.until(({ exits }) => exits.length > 0)).exits[0].reason).toContain('exit code 7')
      await rm(join(one.folder, 'log'))
      await one.logs('20000\n')
      await one.local('stop', 'full-0')
    },
  )
})

test('a process with a secret restarts while all keepers are down', async ({ onTestFinished }) => {
  const key = join(site.folder, 'key')
  await writeFile(key, Buffer.alloc(32, 7).toString('base64'), { mode: 0o600 })
  const lone = await Deployment.begin(1, { extra: ['--secret-key-file', key] })
  onTestFinished(() => lone.end())
  const db = JSON.stringify({ password: '\u0024{secret:shop/db}', more: 'x'.repeat(5_000) })
  await writeTree(lone.folder, { ...programs, password: 'hunter2', 'config/shop/web.json': db })
  await lone.keeper('secret', 'put', 'shop/db', '--from-file', join(lone.folder, 'password'))
  await lone.startAgent('h1')
  await lone.apply({ web: { deploy: { command: ['node', 'secret.mjs'] } } })
  const [{ pid }] = await lone.until('shop/web')
  const folder = join(lone.folder, 'h1/processes/shop,web,web-0')
  const kept = () => readdirSync(folder, { recursive: true }).find((name) => name.endsWith('.last-good'))
  // The value makes the sealed file that large.
  await until('the sealed value', () => kept() && readFileSync(join(folder, kept())).length > 5_000)
  await lone.cluster.kill('n1', 'SIGKILL')
  process.kill(pid, 'SIGKILL')
  const log = () => readFileSync(join(folder, 'log'), 'utf8')
  // The agent overwrites the secret itself in the log.
  await until('the second start', () => log().split('password HUNTER2').length > 2)
  expect(readFileSync(join(folder, kept()), 'utf8')).not.toContain('hunter2')
})
