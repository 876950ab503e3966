/** Programs that stop answering `up`, under a real agent: discovery, slots, restarts and rollouts. */

import { readFileSync } from 'node:fs'
import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, test, vi } from 'vitest'
import { Deployment } from '../harness/deployment.js'
import { PATIENCE_MS, until } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'

/** It never answers while a file has the name of its instance or role. Version `hangs` answers for two seconds. */
const web = `const { existsSync, appendFileSync } = require('fs')
  const { KEEPER_INSTANCE: name, KEEPER_ROLE: role, KEEPER_PORT_HTTP: port, V } = process.env
  appendFileSync(role + '.starts', name + ' ' + V + '\\n')
  let since
  require('http').createServer((_, answer) => {
    since ??= Date.now()
    const hangs = [name, role].some((one) => existsSync(one + '.hangs')) || (V === 'hangs' && Date.now() - since > 2000)
    if (!hangs) answer.end()
  }).listen(port, '127.0.0.1')`

const role = (at, count, { deploy, V = 'one', ...more } = {}) => ({
  stop: '2s',
  ...more,
  deploy: {
    count,
    command: ['node', 'web.cjs'],
    ports: { http: `${20_500 + 20 * at}-${20_519 + 20 * at}` },
    up: 'http/',
    env: { V },
    ...deploy,
  },
})
const roles = {
  listed: role(0, 3),
  single: role(1, 2, { slots: 1 }),
  alone: role(2, 1, { slots: 1 }),
  cured: role(3, 3, { deploy: { restartAfter: '2s' } }),
  released: role(4, 3, { rollout: { watch: '3s' } }),
  backed: role(5, 3, { rollout: { watch: '10s' }, deploy: { restartAfter: '8s' } }),
}
// It exits twice, and then stays.
roles.twice = {
  deploy: { command: ['sh', '-c', 'echo >> twice.starts; [ $(wc -l < twice.starts) -gt 2 ] && exec sleep 600'] },
}
// The tests wait for failed probes, so all of them run side by side.
vi.setConfig({ maxConcurrency: 6 })

let site: Deployment
let applying = Promise.resolve()

beforeAll(async () => {
  site = await Deployment.begin(1)
  await writeTree(site.folder, { 'srv/web.cjs': web })
  await site.startAgent('h1')
  const { code, stderr } = await site.apply(roles)
  if (code !== 0) throw new Error(stderr)
  await site.until('')
})
afterAll(() => site.end())

const hang = (name) => writeFile(join(site.folder, 'srv', `${name}.hangs`), '')
const cure = (name) => rm(join(site.folder, 'srv', `${name}.hangs`))
const starts = (name) =>
  readFileSync(join(site.folder, 'srv', `${name}.starts`), 'utf8')
    .trim()
    .split('\n')
const found = async (name) => {
  const { processes } = await site.client.call('operations', 'Discover', { role: `shop/${name}` })
  return processes.map((one) => one.name).sort()
}
const healths = async (name) => {
  const { processes } = await site.client.call('operations', 'List', { target: `shop/${name}` })
  return processes.map(({ health }) => health.cause || health.state).sort()
}
const rolloutOf = async (name) => (await site.client.call('rollouts', 'List', { target: `shop/${name}` })).rollouts[0]
const release = (name, V) => {
  const changed = { [name]: { ...roles[name], deploy: { ...roles[name].deploy, env: { V } } } }
  applying = applying.then(() => site.apply(changed))
  return applying
}
/** The waits are long and many, so they ask seldom. */
const comes = (what, holds) => until(what, holds, PATIENCE_MS, 250)

describe.concurrent('a program that stops answering', () => {
  test('leaves discovery, unless most of its role does', async ({ expect }) => {
    await hang('listed-1')
    await comes('its end in discovery', async () => (await found('listed')).length === 2)
    expect((await site.keeper('ps', 'listed-1')).stdout).toMatch(/unhealthy .*http\/ does not answer/)
    await hang('listed-2')
    await comes('two unhealthy', async () => `${await healths('listed')}` === 'healthy,probe,probe')
    expect(await found('listed')).toHaveLength(3)
    await cure('listed-2')
    await comes('its return', async () => `${await found('listed')}` === 'listed-0,listed-2')
    expect(starts('listed')).toHaveLength(3)
  })

  test('hands its slot to a standby, and stands by itself', async ({ expect }) => {
    await comes('a holder', async () => (await found('single')).length === 1)
    const [holder] = await found('single')
    await hang(holder)
    await comes('another holder', async () => (await found('single')).some((name) => name !== holder))
    await comes('a standby', async () => `${await healths('single')}` === 'healthy,healthy')
    expect([site.pids(holder), starts('single').length]).toEqual([[], 2])
  })

  test('keeps its slot and stays listed without a standby', async ({ expect }) => {
    await comes('a holder', async () => (await found('alone')).length === 1)
    await hang('alone')
    await comes('its fault', async () => `${await healths('alone')}` === 'probe')
    expect([await found('alone'), starts('alone').length]).toEqual([['alone-0'], 1])
  })

  test('is restarted by restartAfter, also when it is suspended', async ({ expect }) => {
    const [pid] = site.pids('cured-1')
    process.kill(pid, 'SIGSTOP')
    await comes('its restart', () => starts('cured').length === 4)
    await site.until('shop/cured')
    expect([starts('cured')[3], site.pids('cured-1').includes(pid)]).toEqual(['cured-1 one', false])
  })

  test('takes its rollout back, though the watch is over before three probes are', async ({ expect }) => {
    await release('released', 'hangs')
    await comes('the end', async () => (await rolloutOf('released')).state !== 'running')
    expect((await rolloutOf('released')).stateReason).toMatch(/^released-0: http\/ does not answer/)
    await comes('the old program', () => starts('released').length === 5)
    expect(starts('released').slice(3)).toEqual(['released-0 hangs', 'released-0 one'])
  })

  test('with its whole role neither takes a rollout back nor is restarted', async ({ expect }) => {
    await release('backed', 'two')
    await comes('the first process', async () => (await rolloutOf('backed')).have === 1)
    await hang('backed')
    await comes('a long wait', async () => (await rolloutOf('backed')).blockedMs > 15_000)
    expect((await rolloutOf('backed')).waitsFor).toMatch(/without the change fail, too/)
    expect(starts('backed')).toHaveLength(4)
    await cure('backed')
    await comes('the next step', async () => (await rolloutOf('backed')).have === 3)
    expect((await rolloutOf('backed')).state).toBe('running')
  })
})

test('a process that has got over a crash loop is not crashing after a stop and a start', async ({ expect }) => {
  await site.until('twice-0', ({ up, restarts }) => up && restarts === 2)
  await site.keeper('stop', 'twice-0', '--reason', 'test')
  await site.until('twice-0', ({ state }) => state === 'stopped')
  await site.keeper('start', 'twice-0')
  await site.until('twice-0', ({ pid }) => pid > 0)
  expect(await healths('twice')).toEqual(['starting'])
})
