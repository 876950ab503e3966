/** HAProxy and nginx follow a role through a rendered file, with real keepers and agents. */

import { existsSync, readFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { Agent, get } from 'node:http'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Keeper, silentLogger } from '@keeper/sdk'
import { afterEach, expect, test } from 'vitest'
import { readState } from '../../agent/src/state/state-file.js'
import { Tree } from '../../agent/src/system/tree.js'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import { Deployment } from '../harness/deployment.js'
import { RunningCommand } from '../harness/running-command.js'
import { writeTree } from '../harness/tree.js'

// It has no SDK and no graceful end. It notes the balancer's file as it was at its stop signal.
const api = `const fs = require('fs'), { KEEPER_INSTANCE: name, KEEPER_PORT_HTTP: port } = process.env
  while (fs.existsSync('held')) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100)
  const status = () => (fs.existsSync('sick-' + name) ? 500 : 200)
  require('http').createServer((_, answer) => answer.writeHead(status()).end(process.argv[2])).listen(port, '127.0.0.1')
  process.on('SIGTERM', () => {
    fs.appendFileSync('stops', name + ' ' + fs.readFileSync('lb.cfg', 'utf8').includes(':' + port) + '\\n')
    process.exit()
  })`

// Without retries, one request to a stopped process is one failure.
const haproxyConf = (port, more = '', server = '{{name}} {{addresses.http}}') => `global
  maxconn 200
defaults
  mode http
  retries 0
  option idle-close-on-response
  timeout client 10s
  timeout server 10s
  timeout connect 2s
listen shop
  bind 127.0.0.1:${port}
  monitor-uri /healthz
  {{#instances shop/api}}
  server ${server}
  {{/instances}}
${more}`

const haproxy = {
  command: ['/usr/sbin/haproxy', '-W', '-db', '-f', 'lb.cfg'],
  check: ['/usr/sbin/haproxy', '-c', '-q', '-f', '{file}'],
  render: { 'shop/lb#/conf': 'lb.cfg' },
  up: 'http/healthz',
  signal: 'USR2',
  stopSignal: 'USR1',
}

const ends: (() => unknown)[] = []
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end()
})

let scenes = 0

/** The balancer runs on the host `front`, and `count` processes of `shop/api` on `back`. */
async function scene(members: number, count: number) {
  const firstPort = 20_800 + 20 * scenes++
  const site = await Deployment.begin(members)
  ends.push(async () => {
    await site.killAgent('front')
    const folder = join(site.folder, 'front/processes/shop,lb,lb-0')
    const started = existsSync(join(folder, 'state.json')) ? readState(folder).started : undefined
    if (started) await new Tree(started.id, folder).end()
    await site.end()
  })
  await writeTree(site.folder, { 'srv/api.cjs': api })
  await Promise.all([site.startAgent('front'), site.startAgent('back')])
  const port = await freePort()
  const read = (file) => (existsSync(join(site.folder, file)) ? readFileSync(join(site.folder, file), 'utf8') : '')
  const apiRole = (version, more = {}) => ({
    away: 3,
    rollout: { steps: [1], watch: '1s' },
    deploy: {
      count,
      command: [process.execPath, 'api.cjs', version],
      ports: { http: `${firstPort}-${firstPort + 19}` },
      up: 'http/',
      place: { hosts: { host: 'back' } },
      ...more,
    },
  })
  const lbRole = (more = {}) => ({
    takeBack: false,
    deploy: { ...haproxy, ports: { http: port }, place: { hosts: { host: 'front' } }, ...more },
  })
  const write = (conf) => writeTree(site.folder, { 'config/shop/lb.json': JSON.stringify({ conf }) })
  const apply = async (roles) => {
    const { code, stdout, stderr } = await site.apply(roles, '--wait', '100%', '--timeout', '100s')
    return { code, text: stdout + stderr }
  }
  const listed = () => Array.from(read('srv/lb.cfg').matchAll(/server.* (?:# )?(api-\d+)/g), ([, name]) => name)
  const log = () => read('front/processes/shop,lb,lb-0/log')
  const ledger = async () => (await site.keeper('ledger', 'shop/lb')).stdout
  const kill = async (name) => process.kill((await site.placements(`shop/api/${name}`))[0].pid, 'SIGKILL')
  const eventually = (ask) => expect.poll(ask, { interval: 200 })
  return { eventually, site, port, read, apiRole, lbRole, write, apply, listed, log, ledger, kill }
}

const agent = new Agent({ keepAlive: false })

/** Sends one request on a new connection. Resolves with the body, or with what went wrong. */
const ask = (port: number) =>
  new Promise<string>((resolve) => {
    get({ host: '127.0.0.1', port, agent }, async (answer) => {
      const parts = await answer.toArray().catch((error) => [error.code])
      resolve(answer.statusCode === 200 ? parts.join('') : `status ${answer.statusCode}`)
    }).on('error', (error: NodeJS.ErrnoException) => resolve(String(error.code)))
  })

/** A stalled test catches up in a burst, and nginx resets connections beyond its default of 512, two for each request. */
const OPEN_MAX = 100

/** Sends `perSecond` requests until the returned function is called. */
function load(port: number, perSecond: number) {
  const answers: Promise<string>[] = []
  const beganAt = performance.now()
  let open = 0
  const timer = setInterval(() => {
    const due = ((performance.now() - beganAt) * perSecond) / 1_000
    for (; answers.length < due && open < OPEN_MAX; open++) answers.push(ask(port).finally(() => open--))
  }, 5)
  ends.push(() => clearInterval(timer))
  return async () => {
    clearInterval(timer)
    const counts: Record<string, number> = {}
    for (const answer of await Promise.all(answers)) counts[answer] = (counts[answer] ?? 0) + 1
    return counts
  }
}

test('behind HAProxy, a rollout of ten processes loses none of 200 requests a second, and a killed one leaves', async () => {
  const { eventually, site, port, read, apiRole, lbRole, write, apply, listed, kill } = await scene(3, 10)
  await write(haproxyConf(port))
  expect(await apply({ api: apiRole('one'), lb: lbRole() })).toMatchObject({ code: 0 })
  await eventually(listed).toHaveLength(10)
  await eventually(() => ask(port)).toBe('one')

  const finish = load(port, 200)
  expect(await apply({ api: apiRole('two') })).toMatchObject({ code: 0 })
  await eventually(listed).toHaveLength(10)
  const counts = await finish()
  expect(Object.keys(counts).sort(), JSON.stringify(counts)).toEqual(['one', 'two'])
  expect(read('srv/stops').match(/ false$/gm)).toHaveLength(10)

  // Its successor waits, or one update could take both changes.
  await writeTree(site.folder, { 'srv/held': '' })
  await kill('api-3')
  await expect.poll(listed, { interval: 10 }).not.toContain('api-3')
  await rm(join(site.folder, 'srv/held'))
  await eventually(listed).toContain('api-3')
})

test('a drain waits for a slow reload, and the old file stays beside bad input', async () => {
  const { eventually, site, port, read, apiRole, lbRole, write, apply, listed, log, ledger } = await scene(1, 3)
  // The check waits while `slow` exists, and refuses while `refuse` does.
  const script = 'while [ -e slow ]; do sleep 0.1; done; [ ! -e refuse ] && /usr/sbin/haproxy -c -q -f "$0"'
  const flag = (name, isSet) =>
    isSet ? writeTree(site.folder, { [`srv/${name}`]: '' }) : rm(join(site.folder, 'srv', name))
  await write(haproxyConf(port))
  expect(await apply({ api: apiRole('one'), lb: lbRole({ check: ['sh', '-c', script, '{file}'] }) })).toMatchObject({
    code: 0,
  })
  await eventually(listed).toEqual(['api-0', 'api-1', 'api-2'])

  await flag('slow', true)
  await site.keeper('stop', 'shop/api/api-2')
  await eventually(async () => (await site.keeper('ps', 'shop/api/api-2')).stdout).toContain('draining')
  // Without a balancer, the stop signal comes 1.3 s after that.
  await sleep(3_000)
  expect(read('srv/stops')).toBe('')
  await flag('slow', false)
  await eventually(() => read('srv/stops')).toBe('api-2 false\n')

  await flag('refuse', true)
  await site.keeper('start', 'shop/api/api-2')
  await eventually(ledger).toMatch(/failed.*its list of instances is out of date: check of lb.cfg/)
  expect(listed()).toEqual(['api-0', 'api-1'])
  await flag('refuse', false)
  await eventually(ledger).toContain('1/1 applied')
  expect(listed()).toHaveLength(3)

  const file = read('srv/lb.cfg')
  const options = {
    cluster: 'shop',
    role: 'api',
    instance: 'odd',
    endpoints: site.cluster.endpoints,
    logger: silentLogger,
  }
  const joinAt = (http) => Keeper.join({ ...options, addresses: { http }, stateDir: join(site.folder, 'odd') })
  await expect(joinAt('127.0.0.1:1\n  server other 127.0.0.1:2')).rejects.toThrow('control character')
  const odd = await joinAt('127.0.0.1:1 weight 256')
  ends.push(() => odd.leave())
  odd.run()
  await eventually(log).toContain('leaves one out: addresses.http of odd has a space, a line break')
  await odd.leave()

  await write(haproxyConf(port, '', '{{name}} {{adress}}'))
  expect(await apply({})).toMatchObject({ code: 3, text: expect.stringContaining('an instance has no "adress"') })
  await write(haproxyConf(port, '', '{{name}} {{addresses.htp}}'))
  expect((await site.keeper('plan', join(site.folder, 'config'))).stdout).toContain('api-0 has no addresses.htp')
  expect(await apply({})).toMatchObject({ code: 5, text: expect.stringContaining('api-0 has no addresses.htp') })
  await write(haproxyConf(port).replace('shop/api', 'shop/apii'))
  expect(await apply({})).toMatchObject({ code: 5, text: expect.stringContaining('shop/apii would replace shop/api') })
  expect(read('srv/lb.cfg')).toBe(file)

  // The list goes on with the config that works.
  await site.keeper('stop', 'shop/api/api-0')
  await eventually(listed).toEqual(['api-1', 'api-2'])
  expect(await ledger()).toContain('rejected')

  await write(haproxyConf(port, '# new\n'))
  const { stdout } = await site.keeper('plan', join(site.folder, 'config'), '--rendered')
  expect(stdout).toMatch(/rendered shop\/lb#\/conf\n[\s\S]* server api-1 127\.0\.0\.1:20\d+\n +server api-2 /)
  expect(stdout).toContain('lists · shop/lb#/conf: shop/api (2 instances)')
})

test('an instance that the list leaves out is a problem, by its own change or by that of the list', async () => {
  const { eventually, site, port, lbRole, write, apply, listed } = await scene(3, 0)
  const unlisted = async () =>
    JSON.parse((await site.keeper('status', '--output', 'json')).stdout).problems.filter(
      ({ kind }) => kind === 'unlisted',
    )
  const start = async (instance, more) => {
    const { endpoints } = site.cluster
    const stateDir = join(site.folder, instance)
    const one = await Keeper.join({
      cluster: 'shop',
      role: 'api',
      instance,
      endpoints,
      logger: silentLogger,
      stateDir,
      ...more,
    })
    ends.push(() => one.leave())
    one.run()
    return one
  }
  const addresses = { http: '127.0.0.1:1' }
  await write(haproxyConf(port).replace('shop/api', 'shop/api tier=web'))
  expect(await apply({ lb: lbRole() })).toMatchObject({ code: 0 })

  // No instance fits, so the rendering fails.
  const misnamed = await start('api-0', { addresses: { web: addresses.http }, labels: { tier: 'web' } })
  await eventually(unlisted).toMatchObject([
    { subject: 'shop/lb', processes: ['shop/api/api-0'], reason: 'api-0 has no addresses.http' },
  ])
  expect((await site.keeper('ps', 'shop/api')).stdout).toContain('a rendered list leaves it out')
  await misnamed.leave()
  const good = await start('api-0', { addresses, labels: { tier: 'web' } })
  await start('api-1', { addresses, labels: { tier: 'web', rack: 'a' } })
  await eventually(listed).toEqual(['api-0', 'api-1'])
  await eventually(unlisted).toEqual([])

  await good.leave()
  await start('api-0', { addresses })
  await eventually(unlisted).toMatchObject([{ reason: 'api-0 has no labels.tier' }])

  await write(haproxyConf(port, '', '{{name}} {{addresses.http}} # {{labels.rack}}'))
  await site.apply({})
  await eventually(unlisted).toMatchObject([{ reason: 'api-0 has no labels.rack' }])
  expect((await unlisted())[0].suspects[0].name).toBe('shop/lb')
  await site.keeper('stop', 'shop/lb')
  await eventually(unlisted).toEqual([])
})

test.each([
  ['`--wait` and its rerun', {}, /is bad, and stays: shop\/api: bare is unlisted/, 5],
  ['a rollout with a short watch', { rollout: { watch: '100ms' }, takeBack: true }, /went back/, 4],
])('a list that leaves an instance out fails %s', async (_, steps, words, rerunCode) => {
  const { site, port, lbRole, write, apply } = await scene(1, 0)
  const { endpoints } = site.cluster
  for (const [instance, labels] of Object.entries({ bare: {}, full: { rack: 'a' } })) {
    const own = { instance, labels, addresses: { http: '127.0.0.1:1' } }
    const one = await Keeper.join({
      cluster: 'shop',
      role: 'api',
      endpoints,
      logger: silentLogger,
      stateDir: false,
      ...own,
    })
    ends.push(() => one.leave())
    one.run()
  }
  await write(haproxyConf(port))
  expect(await apply({ lb: { ...lbRole(), ...steps } })).toMatchObject({ code: 0 })
  await write(haproxyConf(port, '', '{{name}} {{addresses.http}} # {{labels.rack}}'))
  expect(await apply({})).toMatchObject({ code: 5, text: expect.stringMatching(words) })
  expect(await apply({})).toMatchObject({ code: rerunCode })
})

test('the list stays whole while keepers are away, and while agents restart', async () => {
  const { eventually, site, port, read, apiRole, lbRole, write, apply, listed, log, ledger } = await scene(1, 3)
  await write(haproxyConf(port))
  expect(await apply({ api: apiRole('one'), lb: lbRole() })).toMatchObject({ code: 0 })
  await eventually(listed).toHaveLength(3)
  await eventually(() => ask(port)).toBe('one')
  const finish = load(port, 50)
  let fewest = 3
  const timer = setInterval(() => (fewest = Math.min(fewest, listed().length)), 10)
  ends.push(() => clearInterval(timer))
  const restart = async (name, by?) => {
    await site.killAgent(name, by)
    await site.startAgent(name)
  }
  const settled = async () => {
    await eventually(async () =>
      (await site.client.call('operations', 'List', {})).processes
        .flatMap(({ life }) => life ?? [])
        .filter(({ role }) => role.startsWith('shop/'))
        .map(({ state, away }) => `${state} ${away}`),
    ).toEqual(Array(4).fill('LIFE_STATE_ACTIVE false'))
    await eventually(ledger).toContain('1/1 applied')
  }

  await restart('back', 'SIGTERM')
  await settled()
  await site.cluster.kill('n1', 'SIGKILL')
  await Promise.all([restart('front'), restart('back')])
  await eventually(log).toContain('adopted pid')
  await site.cluster.start('n1')
  await settled()

  expect(Object.keys(await finish())).toEqual(['one'])
  clearInterval(timer)
  expect(fewest).toBe(3)
  await site.keeper('stop', 'shop/api/api-0')
  await eventually(listed).toEqual(['api-1', 'api-2'])

  // A balancer that starts without keepers gets the last list.
  await eventually(() => read('srv/stops')).toContain('api-0')
  const [{ pid }] = await site.placements('shop/lb')
  await site.cluster.kill('n1', 'SIGKILL')
  await rm(join(site.folder, 'srv/lb.cfg'))
  process.kill(pid, 'SIGKILL')
  await eventually(listed).toEqual(['api-1', 'api-2'])
})

test('HAProxy keeps the backends that restored keepers do not know yet, and their drains wait for it', async () => {
  const { eventually, site, port, read, apiRole, lbRole, write, apply, listed, ledger } = await scene(1, 2)
  const { cluster } = site
  const backup = join(site.folder, 'backup')
  const script = 'while [ -e slow ]; do sleep 0.1; done'
  await write(haproxyConf(port))
  await apply({ lb: lbRole({ check: ['sh', '-c', script, '{file}'] }) })
  expect(await site.keeper('snapshot', 'save', backup)).toMatchObject({ code: 0 })
  await apply({ api: apiRole('one') })
  await eventually(listed).toEqual(['api-0', 'api-1'])
  await eventually(() => ask(port)).toBe('one')
  const finish = load(port, 50)

  await cluster.kill('n1', 'SIGKILL')
  await rm(cluster.dataDirOf('n1'), { recursive: true })
  const into = ['--data-dir', cluster.dataDirOf('n1'), '--name', 'n1', '--initial-cluster', cluster.founders]
  await site.keeper('snapshot', 'restore', backup, ...into)
  // The agent of the backends returns last.
  const back = site.agents.get('back')
  back.kill('SIGSTOP')
  ends.push(() => back.kill('SIGCONT'))
  await cluster.start('n1')
  await eventually(async () => (await site.placements('shop/lb'))[0].up).toBe(true)
  await eventually(ledger).toContain('1/1 applied')
  back.kill('SIGCONT')
  await eventually(async () => (await site.keeper('discover', 'shop/api')).stdout).toMatch(/api-0.*api-1|api-1.*api-0/s)

  await writeTree(site.folder, { 'srv/slow': '' })
  const stop = await site.keeper('stop', 'shop/api/api-1', '--wait', '--timeout', '4s')
  expect([stop.code, read('srv/stops')]).toEqual([6, ''])
  await rm(join(site.folder, 'srv/slow'))
  await eventually(() => read('srv/stops')).toBe('api-1 false\n')
  expect(Object.keys(await finish())).toEqual(['one'])
})

test('through the restart of their agent, a serving backend stays in discovery, and a dead or sick one does not', async () => {
  const { eventually, site, apiRole, apply } = await scene(1, 3)
  expect(await apply({ api: apiRole('one') })).toMatchObject({ code: 0 })
  const { endpoints } = site.cluster
  const caller = await Keeper.join({ cluster: 'shop', role: 'web', endpoints, logger: silentLogger, stateDir: false })
  ends.push(() => caller.leave())
  const peers = await caller.discover('shop/api')
  const connected = () =>
    peers
      .pickMany(3)
      .map(({ name }) => name)
      .sort()
      .join()
  const [, dying] = (await site.placements('shop/api')).map(({ pid }) => pid)
  await eventually(connected).toBe('api-0,api-1,api-2')
  await writeTree(site.folder, { 'srv/sick-api-2': '' })
  await eventually(connected).toBe('api-0,api-1')
  const seen = new Set([connected()])
  peers.onChange(() => seen.add(connected()))

  const restart = async (meanwhile = async () => {}) => {
    await site.killAgent('back', 'SIGTERM')
    await eventually(async () => (await site.keeper('ps', 'shop/api/api-0')).stdout).toContain('connection is lost')
    await meanwhile()
    await site.startAgent('back')
    await eventually(async () => (await site.keeper('ps', 'shop/api/api-0')).stdout).toMatch(/api-0 .* healthy/)
  }
  await restart()
  expect([...seen]).toEqual(['api-0,api-1'])
  await restart(async () => {
    await writeTree(site.folder, { 'srv/held': '' })
    process.kill(dying, 'SIGKILL')
  })
  await eventually(connected).toBe('api-0')
  expect([...seen]).toEqual(['api-0,api-1', 'api-0'])
})

test('nginx under keeper exec follows a role from no instance on', async () => {
  const { eventually, site, port, read, apiRole, write, apply, listed } = await scene(1, 2)
  const srv = join(site.folder, 'srv')
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((one) => `${one}_temp_path ${srv}/tmp;`)
  await write(`daemon off; pid ${srv}/nginx.pid; error_log stderr; events {}
    http { access_log off; ${paths.join(' ')}
      upstream api {
        {{#instances shop/api}}
        server {{addresses.http}}; # {{name}}
        {{/instances}}
        {{^instances shop/api}}
        server 127.0.0.1:1 down;
        {{/instances}}
      }
      server { listen 127.0.0.1:${port}; location / { proxy_pass http://api; proxy_next_upstream off; } } }`)
  await site.apply({})
  const nginx = ['/usr/sbin/nginx', '-e', 'stderr']
  const exec = new RunningCommand(
    ['exec', '--as', 'cluster=shop,role=lb', '--render', `shop/lb#/conf=${srv}/lb.cfg`, '--signal', 'HUP'].concat([
      '--check',
      `${nginx.join(' ')} -t -c {file}`,
      '--',
      ...nginx,
      '-c',
      `${srv}/lb.cfg`,
    ]),
    { ...site.env, KEEPER_STATE_DIR: join(site.folder, 'exec') },
  )
  ends.push(() => exec.kill())
  const status = () => fetch(`http://127.0.0.1:${port}/`).then(({ status }) => status, String)
  await eventually(status).toBe(502)
  expect(await apply({ api: apiRole('one') })).toMatchObject({ code: 0 })
  await eventually(listed).toEqual(['api-0', 'api-1'])
  await eventually(status).toBe(200)

  const finish = load(port, 100)
  expect(await apply({ api: { ...apiRole('two'), away: 1 } })).toMatchObject({ code: 0 })
  expect(Object.keys(await finish()).sort()).toEqual(['one', 'two'])
  expect(read('srv/stops').match(/ false$/gm)).toHaveLength(2)

  const { endpoints } = site.cluster
  const bare = await Keeper.join({
    cluster: 'shop',
    role: 'api',
    instance: 'bare',
    endpoints,
    logger: silentLogger,
    stateDir: false,
  })
  ends.push(() => bare.leave())
  bare.run()
  await eventually(async () => (await site.keeper('status')).stdout).toContain('A rendered list leaves out bare')
})

test.for([['stop'], ['restart', '--no-wait']])(
  'a %s that a new agent finds in its first orders waits for the balancer',
  async (command) => {
    const { eventually, site, port, read, apiRole, lbRole, write, apply, listed } = await scene(1, 2)
    await write(haproxyConf(port))
    expect(await apply({ api: apiRole('one'), lb: lbRole() })).toMatchObject({ code: 0 })
    await eventually(listed).toHaveLength(2)
    // The balancer cannot reload, and the agent cannot act, until the next agent has the order.
    site.agents.get('front').kill('SIGSTOP')
    site.agents.get('back').kill('SIGSTOP')
    expect(await site.keeper(...command, 'shop/api/api-0')).toMatchObject({ code: 0 })
    await site.killAgent('back')
    await site.startAgent('back')
    await eventually(() => site.said).toContain('api-0: stops')
    site.agents.get('front').kill('SIGCONT')
    await eventually(() => read('srv/stops')).toContain('api-0')
    expect(read('srv/stops')).toBe('api-0 false\n')
  },
)
