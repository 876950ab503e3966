/** Secrets in `deploy.env`, with a real keeper, a real agent and a program in Python. */

import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { systemRandom } from '../../keeper/src/base/random.js'
import { newSealingKey } from '../../keeper/src/base/sealing.js'
import { Deployment } from '../harness/deployment.js'
import { until } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'

// It prints its password by mistake, and exits if that is a wrong one.
const app = `import os, sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import unquote, urlsplit
password = unquote(urlsplit(os.environ['DATABASE_URL']).password)
print('connects to', os.environ['DATABASE_URL'], 'with', password)
if 'wrong' in password: sys.exit(3)
class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200); self.end_headers()
    def log_message(self, *_): pass
HTTPServer(('', int(os.environ['KEEPER_PORT_HTTP'])), Handler).serve_forever()`
const service = `import { Keeper } from '@keeper/sdk'
  const keeper = await Keeper.join()
  keeper.run({})`
const keys = mkdtempSync(join(tmpdir(), 'keeper-key-'))
let site: Deployment

/** Every value has `MARKER`, and characters that a URL and the agent's placeholders give a meaning. */
const passwordOf = (word) => `MARKER/${word}@{instance}$&`
const urlOf = (word) => `pg://app:${encodeURIComponent(passwordOf(word))}@db/shop`
const envOf = (name) => ({ DATABASE_URL: `pg://app:\${secret:shop/${name}|url}@db/shop` })
const python = (name, more = {}) => ({
  count: 2,
  command: ['python3', 'app.py'],
  env: envOf(name),
  ports: { http: '20760-20799' },
  up: 'http/',
  ...more,
})

function store(verb, name, value, ...flags) {
  const file = join(keys, name)
  writeFileSync(file, value)
  return site.keeper('secret', verb, `shop/${name}`, '--from-file', file, ...flags)
}
const rotate = (name, word, ...flags) => store('rotate', name, passwordOf(word), ...flags)
const succeeds = ({ code, stdout, stderr }) => expect(code, stdout + stderr).toBe(0)

function urlsOf(name) {
  return site.pids(`,${name}-`).flatMap((pid) => {
    try {
      return /DATABASE_URL=([^\0]*)/.exec(readFileSync(`/proc/${pid}/environ`, 'utf8'))?.[1] ?? []
    } catch {
      return []
    }
  })
}
const runWith = (name, ...words) =>
  until(`${name} with ${words}`, () => String(urlsOf(name).sort()) === String(words.map(urlOf).sort()))
const pidsOf = async (name) => (await site.until(`shop/${name}`)).map(({ pid }) => pid)

beforeAll(async () => {
  writeFileSync(join(keys, 'key'), newSealingKey(systemRandom), { mode: 0o600 })
  site = await Deployment.begin(1, { extra: ['--secret-key-file', join(keys, 'key')] })
  await writeTree(site.folder, { 'srv/app.py': app, 'srv/service.mjs': service })
  await site.startAgent('h1')
  const roles = {
    api: { deploy: python('api', { count: 3 }) },
    stepped: { rollout: { watch: '3s' }, deploy: python('stepped') },
    joined: { rollout: { watch: '1s' }, deploy: { count: 2, command: ['node', 'service.mjs'], env: envOf('joined') } },
    bare: { deploy: { command: ['sleep', '600'], env: envOf('bare') } },
    pair: { slots: 1, deploy: python('pair') },
    job: { deploy: { command: ['sleep', '600'], env: envOf('job'), at: '0 0 1 1 *' } },
  }
  for (const name of Object.keys(roles)) succeeds(await store('put', name, passwordOf('one')))
  succeeds(await site.apply(roles))
})
afterAll(async () => {
  await site.end()
  rmSync(keys, { recursive: true })
})

describe.concurrent('a rotation', () => {
  test('restarts one process at a time, and --wait ends when all have the value', async () => {
    await pidsOf('api')
    await runWith('api', 'one', 'one', 'one')
    let result: Awaited<ReturnType<typeof rotate>> | undefined
    void rotate('api', 'two', '--wait').then((ended) => {
      result = ended
    })
    let fewest = 3
    await until('its end', async () => {
      fewest = Math.min(fewest, (await site.placements('shop/api')).filter(({ up }) => up).length)
      return result
    })
    succeeds(result)
    expect(urlsOf('api')).toEqual(Array(3).fill(urlOf('two')))
    expect(fewest).toBe(2)
    expect(result.stderr).toContain('restarts 3')
    expect(result.stdout).toContain('3/3 applied')
  })

  test('keeps to the steps of a role, and goes back without a restart of the others', async () => {
    const before = await pidsOf('stepped')
    expect((await rotate('stepped', 'two')).stderr).toContain('would skip the `rollout` of shop/stepped')
    const { code, stdout, stderr } = await rotate('stepped', 'wrong', '--rollout', '--wait')
    expect(code, stdout + stderr).toBe(5)
    await runWith('stepped', 'one', 'one')
    expect((await pidsOf('stepped')).filter((pid) => before.includes(pid))).toHaveLength(1)
    succeeds(await rotate('stepped', 'two', '--rollout', '--wait'))
    expect(urlsOf('stepped')).toEqual([urlOf('two'), urlOf('two')])
  })

  test('gives a process that crashes before its step the former value', async () => {
    await pidsOf('joined')
    succeeds(
      await site.apply({
        joined: {
          rollout: { watch: '1h' },
          deploy: { count: 2, command: ['node', 'service.mjs'], env: envOf('joined') },
        },
      }),
    )
    succeeds(await rotate('joined', 'two', '--rollout'))
    await runWith('joined', 'one', 'two')
    const old = site.pids(',joined-').find((pid) => readFileSync(`/proc/${pid}/environ`, 'utf8').includes(urlOf('one')))
    process.kill(old, 'SIGKILL')
    await site.until('shop/joined', ({ pid, up }) => up && pid !== old)
    await runWith('joined', 'one', 'two')
    succeeds(await rotate('joined', 'three', '--now', '--wait'))
    expect(urlsOf('joined')).toEqual([urlOf('three'), urlOf('three')])
  })

  test('reaches a program with neither a check nor the SDK, and so does its undo', async () => {
    await runWith('bare', 'one')
    succeeds(await rotate('bare', 'two', '--wait'))
    expect(urlsOf('bare')).toEqual([urlOf('two')])
    succeeds(await site.keeper('undo', 'shop/bare'))
    await runWith('bare', 'one')
  })

  test('reaches a standby before it starts', async () => {
    await runWith('pair', 'one')
    succeeds(await rotate('pair', 'two', '--wait'))
    expect(urlsOf('pair')).toEqual([urlOf('two')])
  })

  test('lets the run of a job go on, and reaches the next', async () => {
    await site.until('shop/job', ({ host }) => host !== '')
    succeeds(await site.keeper('restart', 'shop/job'))
    succeeds(await rotate('job', 'two', '--wait'))
    expect(urlsOf('job')).toEqual([urlOf('one')])
    succeeds(await site.keeper('restart', 'shop/job'))
    await runWith('job', 'two')
  })
})

test('a missing secret, a value that spoils its URL, and the removal of one in use are refused', async () => {
  const role = (DATABASE_URL) => ({ api: { deploy: python('api', { count: 3, env: { DATABASE_URL } }) } })
  expect((await site.apply(role('${secret:shop/none}'))).stderr).toContain('shop/none')
  expect((await site.apply(role('pg://app:${secret:shop/api}@db'))).stderr).toContain('would spoil the URL')
  expect((await site.keeper('secret', 'remove', 'shop/api')).stderr).toContain('E_SECRET_IN_USE')
})

test('no output and no file has a value in clear', async () => {
  const views = [['ps'], ['status'], ['events', '--last', 'all'], ['logs', 'api-0'], ['logs', 'stepped-0', '--exits']]
  const outputs = await Promise.all(views.map((args) => site.keeper(...args)))
  expect(outputs[3].stdout).toContain('connects to pg://app:***@db/shop with ***')
  expect(JSON.stringify(outputs) + site.said).not.toContain('MARKER')
  const filesWith = () => spawnSync('grep', ['-rlF', '-D', 'skip', 'MARKER', site.folder], { encoding: 'utf8' }).stdout
  await expect.poll(filesWith).toBe('')
})

test('a new agent starts a program again while every keeper is dead', async () => {
  const [pid] = await pidsOf('api')
  await site.cluster.kill('n1', 'SIGKILL')
  await site.killAgent('h1', 'SIGTERM')
  process.kill(pid, 'SIGKILL')
  await runWith('api', 'two', 'two')
  await site.startAgent('h1')
  await runWith('api', 'two', 'two', 'two')
})
