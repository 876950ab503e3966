/** Services with the usual Prometheus clients, judged by their own requests. Each case has a cluster name of its own. */

import { spawn } from 'node:child_process'
import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import { Deployment } from '../harness/deployment.js'
import { go } from '../harness/go.js'
import { until } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'
import { pythonWith } from '../interop/set-up.js'

vi.setConfig({ maxConcurrency: 4, testTimeout: 300_000 })

const BACK_WITHIN_MS = 30_000
const REQUESTS_A_SECOND = 50

const programs = {
  python: {
    command: ['python/bin/python', 'web.py'],
    errors: { failed: 'http_requests_total{status=~"5.."}', all: 'http_requests_total' },
  },
  go: { command: ['./web'], errors: { failed: 'http_requests_total{code=~"5.."}', all: 'http_requests_total' } },
  node: {
    command: [process.execPath, 'web.mjs'],
    errors: { failed: 'http_seconds_count{status!~"[234].."}', all: 'http_seconds_count' },
  },
}
const withSdk = ({ command, errors }) => ({ command: [...command, 'sdk'], errors })

let site: Deployment
let applying: Promise<unknown> = Promise.resolve()
let nextPort = 21_000

beforeAll(async () => {
  site = await Deployment.begin(1)
  const [sources, srv] = [join(import.meta.dirname, 'counted'), join(site.folder, 'srv')]
  await Promise.all([
    cp(sources, srv, { recursive: true }),
    cp(await pythonWith('prometheus-client', 'gunicorn'), join(srv, 'python'), {
      recursive: true,
      verbatimSymlinks: true,
    }),
    go(['build', '-o', join(srv, 'web'), join(sources, 'main.go')], join(sources, '../../../sdk/go/keeperprom')),
    site.startAgent('h1'),
  ])
}, 300_000)

afterAll(() => site?.end())

const get = (port, path) => fetch(`http://127.0.0.1:${port}${path}`).then((answer) => answer.text(), String)

function sendRequests(ports, onTestFinished) {
  let turn = 0
  const timer = setInterval(() => get(ports[turn++ % ports.length], '/work'), 1_000 / REQUESTS_A_SECOND)
  onTestFinished(() => clearInterval(timer))
}

async function apply(cluster, files, ...flags) {
  const texts = Object.entries(files).map(([name, value]) => [`${name}.json`, JSON.stringify(value)])
  const folder = await writeTree(join(site.folder, 'config', cluster), Object.fromEntries(texts))
  if (flags.includes('--wait')) return site.keeper('apply', folder, ...flags)
  // A keeper takes only a few applies at a time.
  const applied = applying.then(() => site.keeper('apply', folder, ...flags))
  applying = applied
  expect(await applied).toMatchObject({ code: 0 })
}

/** Resolves once the keepers know the error rate of each process. */
const counted = (cluster, count) =>
  until('the first counts', async () => {
    const { processes } = await site.client.call('telemetry', 'Usage', { target: `${cluster}/web` })
    return processes.filter(({ metricsJson }) => metricsJson.includes('errors')).length === count
  })

async function deploy(cluster, { command, ...role }, count, onTestFinished) {
  const ports = Array.from({ length: count }, () => nextPort++)
  const filesOf = (FAIL_EVERY, more = {}) => ({
    [`_keeper/roles/${cluster}/web`]: {
      ...role,
      ...more,
      deploy: { command, count, env: { FAIL_EVERY }, ports: { http: `${ports[0]}-${ports.at(-1)}` }, up: 'http/' },
    },
  })
  await apply(cluster, filesOf(0))
  await site.until(`${cluster}/web`)
  sendRequests(ports, onTestFinished)
  onTestFinished(() => site.keeper('stop', `${cluster}/web`, '--yes'))
  return { filesOf, ports }
}

describe.concurrent('a release that fails a tenth of its requests', () => {
  test.for([
    ['python-steps', programs.python, 3],
    ['go-steps', programs.go, 3],
    ['node-steps', programs.node, 3],
    ['python-at-once', programs.python, 1],
    ['go-at-once', programs.go, 1],
    ['node-at-once', programs.node, 1],
    ['go-sdk', withSdk(programs.go), 2],
    ['node-sdk', withSdk(programs.node), 2],
    ['node-workers', withSdk(withSdk(programs.node)), 1],
  ])('goes back: %s', async ([cluster, program, count], { expect, onTestFinished }) => {
    const { filesOf, ports } = await deploy(cluster, program, count, onTestFinished)
    await counted(cluster, count)
    await apply(cluster, filesOf(10))
    const rollout = async () => (await site.client.call('rollouts', 'List', { target: `${cluster}/web` })).rollouts[0]
    await expect.poll(rollout, { timeout: BACK_WITHIN_MS, interval: 250 }).toMatchObject({
      state: 'reverted',
      step: 1,
      stateReason: expect.stringMatching(
        /^errors are [\d.]+ % \(\d+ of \d+\) with the change, 0 % \(0 of \d+\) without it$/,
      ),
    })
    await expect.poll(() => Promise.all(ports.map((port) => get(port, '/')))).toEqual(ports.map(() => '0'))
  })
})

describe.concurrent('`--wait`', () => {
  test('says what was counted of a good release', async ({ expect, onTestFinished }) => {
    const { filesOf } = await deploy('good', programs.python, 1, onTestFinished)
    await counted('good', 1)
    const { code, stdout, stderr } = await apply('good', filesOf(1e6, { rollout: { watch: '1s' } }), '--wait')
    expect(code, stderr).toBe(0)
    expect(stdout).toMatch(/errors are 0 % \(0 of \d{3,}\) with the change, 0 % \(0 of \d+\) without it/)
    expect(await site.keeper('restart', 'good/web')).toMatchObject({ code: 0 })
  })

  test.for([
    [
      'misspelled',
      { ...programs.python, errors: { ...programs.python.errors, failed: 'http_requests_total{status="5xx"}' } },
      'status="5xx" selects no server error of http_requests_total: those are status=~"5.."',
    ],
    [
      'unshared',
      {
        ...programs.python,
        command: ['python/bin/python', '-m', 'gunicorn', '-w4', '-b127.0.0.1:{ports.http}', 'wsgi'],
      },
      'its workers answer with different counters',
    ],
  ])('does not pass a failing release: %s', async ([cluster, program, why], { expect, onTestFinished }) => {
    const { filesOf } = await deploy(cluster, program, 1, onTestFinished)
    const { code, stderr } = await apply(cluster, filesOf(10, { rollout: { watch: '1s' } }), '--wait')
    expect(code, stderr).toBe(6)
    expect(stderr).toContain(why)
  })

  test('fails for a config without steps under `keeper exec`', async ({ expect, onTestFinished }) => {
    const port = await freePort()
    const filesOf = (failEvery) => ({
      '_keeper/roles/exec/web': { errors: programs.node.errors },
      'exec/web': { failEvery },
    })
    await apply('exec', filesOf(0))
    const options = ['--as', 'cluster=exec,role=web', '--render', 'exec/web=exec.json', '--on-change', 'reread']
    const keeper = join(import.meta.dirname, '../../keeper/bin/keeper.js')
    const own = { KEEPER_PORT_HTTP: String(port), FAIL_FILE: 'exec.json', KEEPER_STATE_DIR: join(site.folder, 'state') }
    const child = spawn(
      process.execPath,
      [keeper, 'exec', ...options, '--up', `${port}/`, '--', ...programs.node.command],
      {
        cwd: join(site.folder, 'srv'),
        env: { ...process.env, ...site.env, ...own },
        stdio: 'ignore',
      },
    )
    onTestFinished(() => child.kill())
    sendRequests([port], onTestFinished)
    await counted('exec', 1)
    const { code, stderr } = await apply('exec', filesOf(10), '--wait', '--timeout', `${BACK_WITHIN_MS}ms`)
    expect(code, stderr).toBe(5)
    expect(stderr).toMatch(/went back: exec\/web: errors are/)
    await expect.poll(() => get(port, '/')).toBe('0')
  })
})

test('`expect` selects series, and a selector that cannot count says why', async ({ onTestFinished }) => {
  const role = {
    ...programs.python,
    errors: { failed: 'http_requests_total{code=~"5.."}', all: 'http_requests_total' },
    expect: {
      'http_request_seconds{route="/work"}': { below: 1 },
      'http_request_seconds{route="/export"}': { below: 5 },
    },
  }
  await deploy('selected', role, 1, onTestFinished)
  const reasons = async () =>
    (await site.client.call('problems', 'List', {})).problems.flatMap((one) =>
      one.role === 'selected/web' ? one.reason : [],
    )
  await expect
    .poll(async () => (await reasons()).sort(), { timeout: 120_000, interval: 1_000 })
    .toEqual([
      'http_request_seconds{route="/export"} has a p99 between 5 and 7.5, and should be below 5',
      'the count of requests does not arrive: http_requests_total has no label code, only: status',
    ])
})
