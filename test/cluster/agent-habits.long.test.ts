/** Programs as people write them: in Python, with `&`, and on loopback. Real keeper, real agent. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { exists } from '../../agent/src/system/proc.js'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import { Deployment } from '../harness/deployment.js'
import { PATIENCE_MS, until } from '../harness/keeper-process.js'
import { RunningCommand } from '../harness/running-command.js'
import { writeTree } from '../harness/tree.js'

const server = `const serve = (port, host) => port && require('http').createServer((_, out) => out.end()).listen(port, host)
  serve(process.env.KEEPER_PORT_HTTP, process.env.BIND)
  serve(process.env.KEEPER_PORT_ADMIN, '127.0.0.1')`
const service = `import { Keeper } from '@keeper/sdk'
  const keeper = await Keeper.join()
  keeper.run({ start: () => import('./server.cjs') })`
const prints = (text) => ['python3', '-c', `import time; print('${text}'.upper()); time.sleep(600)`]
const never = '0 0 1 1 *'
vi.setConfig({ maxConcurrency: 15 })

let site: Deployment
let applying = Promise.resolve()
/** The tests share one directory, so they publish one after the other. */
function apply(roles, ...flags) {
  applying = applying.then(() => site.apply(roles, ...flags))
  return applying
}

beforeAll(async () => {
  site = await Deployment.begin(1)
  await writeTree(site.folder, { 'srv/server.cjs': server, 'srv/service.mjs': service })
  await site.startAgent('h1', ['--address', '127.0.0.2'])
})
afterAll(() => site.end())

const shows = (pattern, ...args) =>
  until(`${pattern} in ${args}`, async () => pattern.test((await site.keeper(...args)).stdout), PATIENCE_MS, 250)

function exec(role, args, env = {}) {
  const own = { ...site.env, KEEPER_STATE_DIR: join(site.folder, 'state'), PYTHONUNBUFFERED: undefined, ...env }
  return new RunningCommand(['exec', '--as', `cluster=shop,role=${role},instance=${role}-0`, ...args], own)
}

async function runJob(name, script) {
  await apply({ [name]: { deploy: { command: ['bash', '-c', script], at: never } } })
  await shows(/scheduled/, 'ps', `shop/${name}`)
  return await site.keeper('restart', `shop/${name}`)
}

describe.concurrent('the output of Python', () => {
  test('reaches the log while the program or its init runs', async () => {
    await apply({
      python: { deploy: { command: prints('serves') } },
      filling: { deploy: { command: ['true'], data: true, init: prints('fills') } },
    })
    await shows(/SERVES/, 'logs', 'python-0')
    await shows(/FILLS/, 'logs', 'filling-0')
  })

  test('passes keeper exec while the program runs', async ({ onTestFinished }) => {
    const command = exec('piped', ['--', ...prints('serves')])
    onTestFinished(() => command.kill())
    await command.says('SERVES')
  })
})

describe.concurrent('work in the background', () => {
  const told = /left pid \d+ \(sleep\) in the background/

  test('fails a job', async () => {
    expect(await runJob('export', 'sleep 600 &')).toMatchObject({ code: 5 })
    await shows(/failed .*left pid \d+ \(sleep\) in the background/, 'runs', 'shop/export')
    expect(site.pids('export-0')).toEqual([])
  })

  test('is not the tee of a job, which ends just after it', async () => {
    await runJob('teed', 'exec > >(cat; sleep 0.2; echo last); echo first')
    await shows(/succeeded/, 'runs', 'shop/teed')
    await shows(/first\nlast/, 'logs', 'teed-0')
  })

  test('is named in ps, logs and status for a server that has left its session', async () => {
    await apply({ daemon: { deploy: { command: ['sh', '-c', 'setsid sleep 600 &'] } } })
    for (const args of [['ps', 'shop/daemon'], ['logs', 'daemon-0'], ['status']]) await shows(told, ...args)
  })

  test('fails init', async () => {
    await apply({ half: { deploy: { command: ['sleep', '600'], data: true, init: ['sh', '-c', 'sleep 600 &'] } } })
    await site.until('half-0', ({ reason }) => reason.startsWith('init failed') && told.test(reason))
  })

  test.for([
    ['is named by keeper exec, and runs on', 'free', {}, true],
    ['does not outlive the slot of keeper exec', 'single', { slots: 1 }, false],
  ])('%s', async ([, name, role, runsOn]) => {
    await apply({ [name]: role })
    const file = join(site.folder, `${name}.pid`)
    const command = exec(name, ['--', 'sh', '-c', `sleep 600 >/dev/null 2>&1 & echo $! > ${file}`])
    await command.ended()
    const pid = Number(readFileSync(file, 'utf8'))
    const isAlive = exists(pid)
    if (isAlive) process.kill(pid)
    expect(command.stderr).toMatch(told)
    expect(isAlive).toBe(runsOn)
  })
})

describe.concurrent('a release that listens on loopback only', () => {
  test.for([
    ['with `up` on that port', 'probed', 'server.cjs', 'http/'],
    ['with `up` on a port for loopback', 'admin', 'server.cjs', 'admin/'],
    ['with the SDK', 'joined', 'service.mjs', undefined],
    ['with neither', 'bare', 'server.cjs', undefined],
  ])('goes back, %s', async ([, name, file, up]) => {
    const ports = { http: await freePort(), admin: await freePort() }
    const release = (BIND) => ({
      [name]: { start: '15s', deploy: { command: ['node', file], env: { BIND }, ports, up } },
    })
    await apply(release('127.0.0.2'))
    await shows(/ healthy /, 'ps', `shop/${name}`)
    await shows(new RegExp(`port ${ports.admin} is unreachable`), 'logs', `${name}-0`)
    await apply(release('127.0.0.1'))
    await shows(
      new RegExp(`went back.*port ${ports.http} is unreachable at its listed address 127.0.0.2`),
      'events',
      '--last',
      'all',
    )
    await until('its answer', () =>
      fetch(`http://127.0.0.2:${ports.http}`).then(
        ({ ok }) => ok,
        () => false,
      ),
    )
    await shows(/ healthy /, 'ps', `shop/${name}`)
  })

  test('is not up under keeper exec, if its port is listed elsewhere', async ({ onTestFinished }) => {
    await apply({ wrapped: { start: '3s' } })
    const port = String(await freePort())
    const env = { KEEPER_PORT_HTTP: port, BIND: '127.0.0.1', KEEPER_ADDRESSES: `http=127.0.0.2:${port}` }
    const command = exec('wrapped', ['--up', port, '--', 'node', join(site.folder, 'srv/server.cjs')], env)
    onTestFinished(() => command.kill())
    await until('its reason', () => command.stderr.includes(`port ${port} is unreachable at its listed address`))
  })
})
