import { spawn } from 'node:child_process'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Keeper, silentLogger } from '@keeper/sdk'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { Deployment } from '../harness/deployment.js'
import { until } from '../harness/keeper-process.js'
import { RunningCommand } from '../harness/running-command.js'
import { writeTree } from '../harness/tree.js'

const programs = {
  'srv/service.mjs': `import { Keeper } from '@keeper/sdk'
    const keeper = await Keeper.join({ labels: { own: 'yes' } })
    keeper.run({ start: () => console.log('starts'), drain: () => console.log('drains'), stop: () => console.log('stops') })`,
  'srv/both.mjs': `import { Keeper } from '@keeper/sdk'
    const keeper = await Keeper.join()
    keeper.run({ start: () => setTimeout(() => console.log('runs on'), 3000) })`,
  'srv/gate.cjs': `const read = () => require('fs').readFileSync('gate.json')
    let text = read()
    process.on('SIGHUP', () => { text = read() })
    require('http').createServer((_, answer) => answer.end(text)).listen(process.argv[2], '127.0.0.1')`,
  'srv/stubborn.sh': `trap '' TERM HUP INT; (sleep 600 &); (setsid sleep 600 &); exec sleep 600`,
  'config/shop/gate.json': '{ "limit": 1 }',
}
const command = ['node', 'service.mjs']

let site: Deployment
const ok = async (run) => {
  const { code, stdout, stderr } = await run
  expect(code, stdout + stderr).toBe(0)
  return stdout
}
const keeper = (...args) => ok(site.keeper(...args))
const joinAs = (cluster, role, instance) =>
  Keeper.join({
    cluster,
    role,
    instance,
    endpoints: site.cluster.endpoints,
    stateDir: false,
    profiling: false,
    logger: silentLogger,
  })

describe('one host', () => {
  const local = (...args) => keeper('agent', ...args, '--data-dir', join(site.folder, 'h1'))
  const odd = ['; rm x', '$(id)', 'a\nb', '--x']
  let unmanaged

  beforeAll(async () => {
    site = await Deployment.begin(1)
    await writeTree(site.folder, programs)
    unmanaged = await joinAs('shop', 'old', 'old-0')
    // With this TTL, only the agent's report can free a slot in time.
    await site.startAgent('h1', ['--label', 'zone=bj'], { KEEPER_TTL_MS: '300000', OF_THE_AGENT: 'private' })
    const gate = {
      artefact: { from: 'gate.cjs' },
      ports: { http: '21000-21999' },
      up: 'http/',
      render: { 'shop/gate': 'gate.json' },
      signal: 'HUP',
    }
    await ok(
      site.apply({
        web: { deploy: { command } },
        till: { slots: 1, deploy: { count: 2, command } },
        gate: { deploy: { ...gate, command: ['node', 'gate.cjs', '{ports.http}'] } },
        both: { deploy: { command: ['node', 'both.mjs'], render: {} } },
        single: { slots: 1, deploy: { command: ['sleep', 600], render: {} } },
        stubborn: { stop: '300ms', deploy: { command: ['sh', 'stubborn.sh'] } },
        old: { deploy: { command: ['sleep', 600], limits: { openFiles: 123 } } },
        job: { deploy: { command: ['printf', '<%s>', ...odd], at: '0 0 29 2 *' } },
        absent: { deploy: { command: ['./absent'] } },
        stranger: { deploy: { command, user: 'stranger' } },
        nowhere: { deploy: { command, place: { hosts: { disk: 'ssd' } } } },
        ports: { deploy: { command, ports: { tcp: Number(site.cluster.endpoints[0].split(':')[1]) } } },
        greedy: {
          deploy: { command: ['sh', '-c', 'held=$(yes | head -c 4000000); sleep 600; :'], limits: { memory: '1MB' } },
        },
      }),
    )
  })
  afterAll(async () => {
    await unmanaged?.leave()
    await site.end()
  })

  test('a killed process comes back, and ps says how it ended', async () => {
    const [{ pid }] = await site.until('web-0')
    expect(await readFile(`/proc/${pid}/environ`, 'utf8')).not.toContain('OF_THE_AGENT')
    process.kill(pid, 'SIGKILL')
    await site.until('web-0', (one) => one.up && one.pid !== pid)
    const row = JSON.parse(await keeper('ps', 'web-0', '--output', 'json'))
    expect(row).toMatchObject({ state: 'active', host: 'h1', restarts: 1, labels: { zone: 'bj', own: 'yes' } })
    expect(row.exits[0].reason).toContain('killed by SIGKILL')
    expect(row.descriptors).toBeGreaterThan(3)
  })

  test('ps says why each process does not run', async () => {
    await site.until('greedy-0', ({ restarts }) => restarts > 0)
    for (const row of [
      /absent-0 .* failed .* no such command/,
      /stranger-0 .* user stranger is not allowed/,
      /nowhere-0 .* unplaced .* no host with disk=ssd/,
      /ports-0 .* every port of \d+ is taken/,
      /greedy-0 .* memory limit/,
    ])
      await expect.poll(() => keeper('ps')).toMatch(row)
    await expect.poll(() => keeper('status'), { interval: 500 }).toContain('absent-0 does not run')
    expect(await site.keeper('restart', 'absent-0')).toMatchObject({
      code: 6,
      stderr: expect.stringContaining('no such command'),
    })
  })

  test('the exit of a holder frees its slot before its TTL', async () => {
    await site.until('shop/till')
    const tills = await unmanaged.discover('shop/till')
    const first = await until('a holder', () => tills.pick())
    process.kill((await site.until(first.name))[0].pid, 'SIGKILL')
    await expect.poll(() => tills.pick()?.slot.epoch ?? 0).toBeGreaterThan(first.slot.epoch)
  })

  test('a restart drains first, and logs -f shows it', async () => {
    const logs = new RunningCommand(['logs', 'web-0', '-f'], site.env)
    onTestFinished(() => logs.kill())
    await keeper('restart', 'web-0', '--wait')
    await expect.poll(() => logs.stdout).toMatch(/drains\nstops\n.*SIGTERM.*\n.*started pid.*\nstarts/)
  })

  test('stop ends a process that ignores signals and has forked away, until start', async () => {
    await until('three processes', () => site.pids('stubborn-0').length === 3)
    await keeper('stop', 'stubborn-0')
    await site.until('stubborn-0', ({ state }) => state === 'stopped')
    expect(site.pids('stubborn-0')).toEqual([])
    await keeper('start', 'stubborn-0')
    await site.until('stubborn-0', ({ pid }) => pid > 0)
  })

  test('a job gets its arguments as they are, and exit code 0 ends it', async () => {
    await keeper('restart', 'job-0')
    const [{ restarts }] = await site.until('job-0', ({ state, exits }) => state === 'scheduled' && exits.length === 1)
    expect(restarts).toBe(0)
    expect(await keeper('logs', 'job-0')).toContain(odd.map((word) => `<${word}>`).join(''))
  })

  test('a program without the SDK is discovered, follows its config, and keeps its port', async () => {
    await site.until('gate-0')
    const { addresses } = (await unmanaged.discover('shop/gate')).pick()
    const value = async () => (await fetch(`http://${addresses.http}`, { headers: { connection: 'close' } })).json()
    expect(await value()).toEqual({ limit: 1 })
    expect(await keeper('discover', 'shop/gate')).toContain(`http=${addresses.http}`)
    await writeTree(site.folder, { 'config/shop/gate.json': '{ "limit": 2 }' })
    await ok(site.apply({}, '--wait', '100%'))
    await expect.poll(value).toEqual({ limit: 2 })
    await keeper('restart', 'gate-0')
    expect(await value()).toEqual({ limit: 2 })
  })

  test('a program that has the SDK takes the name from the agent, and runs on', async () => {
    await expect.poll(() => local('logs', 'both-0')).toContain('runs on')
    expect(await local('logs', 'both-0')).not.toContain('stops')
  })

  test('only the agent of its host may report on a process', async () => {
    const other = await joinAs('_keeper', 'agent', 'other')
    onTestFinished(() => other.leave())
    const { report } = JSON.parse(await readFile(join(site.folder, 'h1/processes/shop,web,web-0/state.json'), 'utf8'))
    const body = { runs: [{ ...report, state: 'failed' }], fetched: [] }
    await other.call('agent.report', body)
    expect(await site.placements('web-0')).toMatchObject([{ state: 'running' }])
    await expect(unmanaged.call('agent.report', body)).rejects.toMatchObject({ code: 'E_PERMISSION' })
    await expect(other.call('agent.report', { ...body, runs: [{}] })).rejects.toMatchObject({
      code: 'E_INVALID_ARGUMENT',
    })
  })

  test('a name that no agent started is taken over once it is gone', async () => {
    expect(site.pids('old-0')).toEqual([])
    await unmanaged.leave()
    const [{ pid }] = await site.until('old-0', (one) => one.pid > 0)
    await expect.poll(() => readFile(`/proc/${pid}/limits`, 'utf8')).toMatch(/open files +123/)
  })

  test('a new agent adopts the processes, replaces a changed one, and spares a foreign pid in its state', async () => {
    const [[web], [gate], [old], tills] = await Promise.all(
      ['web-0', 'gate-0', 'old-0', 'shop/till'].map((name) => site.until(name, ({ pid }) => pid > 0)),
    )
    for (const { role, name, pid } of [web, gate, old, ...tills]) {
      const saved = () =>
        readFile(join(site.folder, `h1/processes/${role.replace('/', ',')},${name}/state.json`), 'utf8')
      await expect.poll(saved).toContain(`"pid":${pid},"startTicks"`)
    }
    await site.killAgent('h1')
    const bystander = spawn('sleep', ['600'], { detached: true })
    onTestFinished(() => void bystander.kill())
    const file = join(site.folder, 'h1/processes/shop,old,old-0/state.json')
    await writeFile(file, (await readFile(file, 'utf8')).replaceAll(`"pid":${old.pid}`, `"pid":${bystander.pid}`))
    await ok(site.apply({ web: { deploy: { command, env: { NEW: 1 } } } }))
    await site.startAgent('h1')
    const [next] = await site.until('web-0', ({ up, pid }) => up && pid !== web.pid)
    expect(site.pids('web-0')).toEqual([next.pid])
    const [again] = await site.until('old-0', ({ pid }) => ![0, old.pid, bystander.pid].includes(pid))
    expect(site.pids('old-0')).toEqual([again.pid])
    expect(bystander.signalCode).toBeNull()
    expect(await site.until('gate-0')).toMatchObject([{ pid: gate.pid }])
    expect(await site.until('shop/till')).toMatchObject(tills.map(({ pid }) => ({ pid })))
  })

  test('without keepers a crashed process comes back, and one that is stopped on the host stays stopped', async () => {
    const [holder] = await site.until(
      'single-0',
      ({ pid, state }) => pid > 0 && state !== 'stopping' && site.pids('single-0').includes(pid),
    )
    await site.cluster.kill('n1', 'SIGKILL')
    process.kill(holder.pid, 'SIGKILL')
    for (const name of ['web-0', 'gate-0']) {
      const [pid] = site.pids(name)
      process.kill(pid, 'SIGKILL')
      await expect.poll(() => site.pids(name).filter((one) => one !== pid)).toHaveLength(1)
    }
    await local('stop', 'old-0')
    expect(await local('ps')).toMatch(/old-0 +stopped/)
    expect(await local('logs', 'old-0')).toContain('stopped on its host')
    expect(site.pids('single-0'), 'no program runs without its slot').toEqual([])
    await site.killAgent('h1', 'SIGTERM')
    await site.cluster.start('n1')
    await site.startAgent('h1')
    await site.until('old-0', ({ state }) => state === 'stopped')
    await local('start', 'old-0')
    await site.until('old-0', ({ pid }) => pid > 0)
  })
})

describe('several hosts', () => {
  const web = (more = {}) => ({
    web: { away: 1, rollout: { watch: '1s' }, deploy: { count: 3, command, place: { hostLost: '2s' }, ...more } },
  })

  beforeAll(async () => {
    site = await Deployment.begin(3)
    await writeTree(site.folder, programs)
    await Promise.all(['h1', 'h2', 'h3'].map((host) => site.startAgent(host)))
    await ok(site.apply(web()))
    await site.until('shop/web')
  })
  afterAll(() => site.end())

  test('the process of a lost host is replaced once, and its copy stops when the host returns', async () => {
    await site.until('shop/web')
    const [{ name, pid }] = await site.until('host=h3')
    const frozen = [site.agents.get('h3').pid, pid]
    for (const one of frozen) process.kill(one, 'SIGSTOP')
    const [next] = await site.until(name, ({ up, host }) => up && host !== 'h3')
    expect(await keeper('host', 'list')).toMatch(/h3 +lost/)
    for (const one of frozen) process.kill(one, 'SIGCONT')
    await expect.poll(() => site.pids(name)).toEqual([next.pid])
    expect(await site.until(name)).toMatchObject([{ pid: next.pid }])
    await keeper('host', 'drain', 'h3')
  })

  test('a drained host, a new version and the death of the leader together stay within away', async () => {
    const watcher = await joinAs('shop', 'watcher', 'watcher')
    onTestFinished(() => watcher.leave())
    const peers = await watcher.discover('shop/web')
    let fewest = 3
    peers.onChange(() => {
      fewest = Math.min(fewest, peers.all.filter(({ state }) => state === 'active').length)
    })
    await ok(site.apply(web({ env: { V: 2 }, version: 'two' })))
    const drained = keeper('host', 'drain', 'h1')
    await site.until('web-0', ({ version }) => version === 'two')
    await site.cluster.kill(await site.cluster.leader(), 'SIGKILL')
    expect(await drained).toContain('h1 is empty')
    await site.until('shop/web', ({ up, host, version }) => up && host !== 'h1' && version === 'two')
    expect(fewest).toBe(2)
    for (const endpoint of site.cluster.running)
      expect(await keeper('logs', 'web-0', '--endpoints', endpoint)).toContain('starts')
  })

  test('a host can be forgotten once its agent is gone, though its processes answer', async () => {
    await site.until('shop/web')
    expect((await site.keeper('host', 'remove', 'h2')).code).toBe(4)
    const [{ name }] = await site.until('host=h2')
    await site.killAgent('h2', 'SIGTERM')
    await expect.poll(() => keeper('host', 'list')).toMatch(/h2 +no agent/)
    await keeper('host', 'remove', 'h2')
    await site.until(name, ({ host }) => host !== 'h2')
  })
})
