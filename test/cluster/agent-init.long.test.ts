/** `deploy.init` with a real agent. examples/deployment runs it with PostgreSQL. */

import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { signal } from '../../agent/src/system/proc.js'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'

let site: Deployment
let applying: Promise<unknown> = Promise.resolve()

beforeAll(async () => {
  site = await Deployment.begin(1)
  await site.startAgent('h1')
})
afterAll(() => site.end())

const dataOf = (role) => join(site.folder, `h1/data/shop,${role},${role}-0`)
const filesOf = (role) => readdirSync(dataOf(role)).sort()
const inSrv = (name) => join(site.folder, 'srv', name)
const runsOf = (role) => (existsSync(inSrv(`${role}-0.runs`)) ? readFileSync(inSrv(`${role}-0.runs`)).length : 0)
const logOf = async (role) => (await site.keeper('logs', `${role}-0`)).stdout
const psOf = async (role) => (await site.keeper('ps', `shop/${role}`)).stdout
const started = async (role, other = 0) => (await site.until(`shop/${role}`, ({ pid }) => pid > 0 && pid !== other))[0]
const initPids = (role) => site.pids(`${role}-0/init`)

/** Each `init` counts its runs, and needs an empty folder, as `initdb` does. */
function apply(role, script, { deploy = {}, ...more } = {}, ...flags) {
  const init = ['sh', '-c', `echo >> {instance}.runs; [ -z "$(ls -A {data})" ] || exit 9; ${script}`]
  const file = { ...more, deploy: { command: ['sleep', 600], data: true, ...(script && { init }), ...deploy } }
  applying = applying.then(() => site.apply({ [role]: file }, ...flags))
  return applying
}

/** Half fills its folder, and goes on when the test lets it. */
const waits = 'echo > {data}/half; until [ -e {instance}.go ]; do sleep 0.1; done; echo > {data}/whole'
const untilHalf = (role) => expect.poll(() => existsSync(join(dataOf(role), 'half'))).toBe(true)

describe.concurrent('init', () => {
  test('runs once, before the rendered files, and again for a new folder', async ({ expect }) => {
    await writeTree(site.folder, { 'config/shop/once.json': '{ "conf": "rendered" }' })
    const script = 'echo "$WORD {instance} $PWD"; echo default > {data}/conf; echo > {data}/rows'
    const deploy = { env: { WORD: 'hello' }, render: { 'shop/once#/conf': '{data}/conf' } }
    await apply('once', script, { deploy })
    const first = await started('once')
    expect(await logOf('once')).toContain(`\nhello once-0 ${inSrv('')}\n`)
    expect(readFileSync(join(dataOf('once'), 'conf'), 'utf8')).toBe('rendered')
    await apply('once', `${script}; true`, { deploy: { ...deploy, command: ['sleep', 601] } })
    const second = await started('once', first.pid)
    expect([runsOf('once'), filesOf('once')]).toEqual([1, ['conf', 'rows']])

    await site.keeper('stop', 'once-0')
    await site.until('shop/once', ({ state }) => state === 'stopped')
    rmSync(dataOf('once'), { recursive: true })
    await expect.poll(() => site.keeper('data', 'move', 'once-0', '--empty', '--yes')).toMatchObject({ code: 0 })
    await site.keeper('start', 'once-0')
    await started('once', second.pid)
    expect([runsOf('once'), filesOf('once')]).toEqual([2, ['conf', 'rows']])
  })

  test('does not run on the data of a program that had no init', async ({ expect }) => {
    const deploy = { command: ['sh', '-c', 'echo >> {data}/rows; exec sleep 600'] }
    await apply('old', '', { deploy })
    const { pid } = await started('old')
    await expect.poll(() => filesOf('old')).toEqual(['rows'])
    await apply('old', 'true', { deploy })
    await site.keeper('restart', 'old-0')
    await started('old', pid)
    expect(runsOf('old')).toBe(0)
  })

  test('that is too slow is killed, with its children', async ({ expect }) => {
    await apply('slow', 'echo > {data}/half; sleep 600 & echo "child $!"; wait', { start: '1s' })
    await expect.poll(() => psOf('slow')).toMatch(/init failed: killed for needing more than .* 1 s/)
    const child = Number(/child (\d+)/.exec(await logOf('slow'))[1])
    expect(initPids('slow')).not.toContain(child)
    await site.keeper('stop', 'slow-0')
  })

  test('ends at a stop, and does not run on what an operator then restores', async ({ expect }) => {
    await apply('stops', `trap 'exit 0' TERM; ${waits}`)
    await untilHalf('stops')
    await expect.poll(() => psOf('stops')).toContain('runs init')
    await site.keeper('stop', 'stops-0', '--wait')
    expect([initPids('stops'), filesOf('stops')]).toEqual([[], []])
    writeFileSync(join(dataOf('stops'), 'restored'), '')
    await site.keeper('start', 'stops-0')
    await started('stops')
    expect([runsOf('stops'), filesOf('stops')]).toEqual([1, ['restored']])
  })

  test('that hangs gives way to a corrected one', async ({ expect }) => {
    await apply('hangs', waits)
    await untilHalf('hangs')
    await apply('hangs', 'echo > {data}/rows')
    await started('hangs')
    expect([initPids('hangs'), filesOf('hangs')]).toEqual([[], ['rows']])
  })

  test('without its command keeps the instance off the host', async ({ expect }) => {
    await apply('lacks', '', { deploy: { init: ['no-initdb'] } })
    await expect.poll(() => psOf('lacks')).toContain('cannot start no-initdb: there is no such command in PATH')
  })
})

test('an init that fails starts no program, fails --wait, and is tried again on an empty folder', async () => {
  const deploy = { render: {} }
  const failed = await apply('fails', 'echo > {data}/half; echo no locale; exit 3', { deploy }, '--wait', '100%')
  expect([failed.code, failed.stdout + failed.stderr]).toEqual([5, expect.stringMatching(/init failed.*no locale/)])
  await expect.poll(() => runsOf('fails')).toBeGreaterThan(2)
  expect(await logOf('fails')).not.toContain('exit code 9')
  expect(await site.placements('shop/fails')).toMatchObject([{ state: 'failed', pid: 0 }])
  const mended = await apply('fails', 'echo > {data}/rows', { deploy }, '--wait', '100%')
  expect(mended.code, mended.stdout + mended.stderr).toBe(0)
  expect(filesOf('fails')).toEqual(['rows'])
})

test('the next agent adopts an init, learns how one ended, and repeats one that was killed', async () => {
  const roles = ['adopted', 'ended', 'killed', 'unsaved']
  for (const role of roles) await apply(role, waits)
  const stateOf = (role) => join(site.folder, `h1/processes/shop,${role},${role}-0/state.json`)
  const read = (role) => JSON.parse(readFileSync(stateOf(role), 'utf8'))
  for (const role of roles) await untilHalf(role)
  await expect.poll(() => roles.every((role) => read(role).init)).toBe(true)
  await site.killAgent('h1')
  writeFileSync(inSrv('ended-0.go'), '')
  signal(-read('killed').init.id.pid, 'SIGKILL')
  const unsaved = read('unsaved')
  writeFileSync(stateOf('unsaved'), JSON.stringify({ ...unsaved, init: undefined }))
  await expect.poll(() => [...initPids('ended'), ...initPids('killed')]).toEqual([])

  await site.startAgent('h1')
  await expect.poll(() => roles.map(runsOf)).toEqual([1, 1, 2, 2])
  expect(initPids('unsaved')).not.toContain(unsaved.init.id.pid)
  for (const role of roles) writeFileSync(inSrv(`${role}-0.go`), '')
  for (const role of roles) {
    await started(role)
    expect(filesOf(role)).toEqual(['half', 'whole'])
  }
  expect([...roles, 'once'].map(runsOf)).toEqual([1, 1, 2, 2, 2])
  expect(await logOf('killed')).toMatch(/init failed: killed by SIGKILL.*init succeeded/s)
})
