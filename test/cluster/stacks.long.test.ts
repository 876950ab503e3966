import { cp, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { tokenHash } from '../../keeper/src/model/records/access.js'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import { noCertificates, TestAuthority } from '../harness/certificates.js'
import { keeperCommand } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { go, hasGo } from '../harness/go.js'
import { Hanging, hangingProgram, untilExpired } from '../harness/hanging.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { until } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'

const alone: Hanging[] = []
let site: Deployment

const inSrv = (name) => join(site.folder, 'srv', name)
const stackOf = async (target) => (await site.client.call('stacks', 'Take', { target })).stacks[0]
const exitsOf = (target) => site.client.call('stacks', 'Exits', { target })
const entryOf = async (target) => (await site.client.call('operations', 'List', { target })).processes[0]

function start(name, env) {
  alone.push(new Hanging(site.folder, name, env))
  return alone[alone.length - 1]
}

/** It spins only on request, because it then takes a whole core. */
const gate = `package main
import ("net/http"; _ "net/http/pprof"; "os")
func spin() {
  for {}
}
func main() { http.HandleFunc("/spin", func(http.ResponseWriter, *http.Request) { go spin() })
  http.ListenAndServe("127.0.0.1:"+os.Getenv("KEEPER_PORT_HTTP"), nil) }`

const probed = `import { createServer } from 'node:http'
import './hanging.mjs'
createServer((_, answer) => answer.end()).listen(process.env.KEEPER_PORT_HTTP, '127.0.0.1')`

const loud = `head -c 10000000 /dev/zero | tr '\\0' x; echo; seq 50000; printf '\\033[2J\\tend\\n'; exec sleep 600`

beforeAll(async () => {
  site = await Deployment.begin(1)
  await cp(hangingProgram, inSrv('hanging.mjs'))
  await writeTree(site.folder, { 'srv/gate.go': gate, 'srv/probed.mjs': probed, 'config/shop/loud.json': '{}' })
  await Promise.all([site.startAgent('h1'), hasGo && go(['build', 'gate.go'], inSrv(''))])
  const hanging = { command: ['sh', '-c', 'node hanging.mjs; true'], restartAfter: '1s' }
  const { code, stderr } = await site.apply({
    room: { stop: '1s', deploy: { ...hanging, stacks: true } },
    plain: { stop: '1s', deploy: hanging },
    probed: {
      stop: '1s',
      deploy: {
        ...hanging,
        command: ['node', 'probed.mjs'],
        stacks: true,
        ports: { http: await freePort() },
        up: 'http/',
      },
    },
    loud: { deploy: { command: ['sh', '-c', loud], render: { 'shop/loud': inSrv('loud.json') } } },
    crash: { deploy: { command: ['sh', '-c', 'echo no database; exit 3'] } },
    ...(hasGo && {
      gate: { deploy: { command: ['./gate'], ports: { http: '20900-20999' }, up: 'http', pprof: 'http' } },
    }),
  })
  expect(code, stderr).toBe(0)
})

afterAll(async () => {
  await Promise.all(alone.map((one) => one.end()))
  await site?.end()
})

describe.concurrent('stacks', () => {
  test('restartAfter keeps the stack with the exit, or says how to get one', async () => {
    const restarted = async (name) => {
      const [{ pid }] = await site.until(name)
      await writeFile(inSrv(`${name}.hang`), 'wait')
      await site.until(name, (one) => one.pid !== pid)
      await rm(inSrv(`${name}.hang`))
      return (await site.keeper('logs', name, '--exits')).stdout
    }
    const [room, plain, probed] = await Promise.all(['room-0', 'plain-0', 'probed-0'].map(restarted))
    expect(room).toMatch(/unhealthy for 1 s.*\| begins to wait.*blocked for .*at wait \(\S+hanging.mjs:\d+\)/s)
    expect(probed).toMatch(/unhealthy for 1 s: http\/ does not answer.*at wait \(\S+hanging.mjs:\d+\)/s)
    expect(plain).toContain('no stack: it does not answer, and its stacks are off: put `stacks: true` under `deploy`')
  })

  test.skipIf(noCertificates())(
    'over TLS with tokens, stacks need the permission and the switch of profiles',
    async ({ onTestFinished }) => {
      const authority = new TestAuthority(site.folder, 'ca')
      const [{ cert, key }, tls] = [authority.sign('keeper'), { ca: authority.ca }]
      const cluster = await KeeperCluster.begin(join(site.folder, 'tls'), 1, ['--cert-file', cert, '--key-file', key], {
        tls,
      })
      const tokenOf = (name) => `kpr_${name.padEnd(43, 'x')}`
      const lines = [
        { who: 'token:admin', may: ['all'] },
        { who: 'token:ops', may: ['read', 'command'], on: ['shop/'] },
        { who: 'token:app', as: 'shop/alone', may: ['join'] },
        { who: 'token:app', may: ['read'], on: ['shop/'] },
        { who: 'token:other', may: ['read', 'command'], on: ['pay/'] },
        { who: 'token:other', as: 'pay/api', may: ['join'] },
      ]
      const clients = ['', 'ops', 'app', 'other'].map(
        (name) => new KeeperClient(cluster.endpoints, { tls, ...(name && { token: tokenOf(name) }) }),
      )
      onTestFinished(async () => {
        for (const client of clients) client.close()
        await cluster.end()
      })
      const [open, ops, app, other] = clients
      for (const name of ['admin', 'ops', 'app', 'other'])
        await open.call('access', 'CreateToken', { name, hash: tokenHash(tokenOf(name)) })
      const env = (name) => ({
        KEEPER_ENDPOINTS: cluster.endpoints[0],
        KEEPER_CACERT: tls.ca,
        KEEPER_TOKEN: tokenOf(name),
      })
      const applied = await keeperCommand(
        ['apply', await writeTree(join(site.folder, 'access'), { '_keeper/access.json': JSON.stringify(lines) })],
        env('admin'),
      )
      expect(applied.code, applied.stdout + applied.stderr).toBe(0)
      await start('safe', env('app')).hang('wait')
      await untilExpired(ops, 'safe')
      const [target, denied] = ['safe', { code: 'E_PERMISSION' }]
      expect((await ops.call('stacks', 'Take', { target })).stacks).toMatchObject([{ kind: 'blocked' }])
      await expect(app.call('stacks', 'Take', { target })).rejects.toMatchObject(denied)
      expect(await other.call('stacks', 'Take', { target })).toMatchObject({ processes: 0, stacks: [] })
      await expect(other.call('stacks', 'Exits', { target })).rejects.toMatchObject({ code: 'E_NOT_FOUND' })
      await expect(other.call('stacks', 'Offer', { instance: 'shop/alone/safe' })).rejects.toMatchObject(denied)
      await ops.call('telemetry', 'SetProfiling', { off: true })
      await expect(ops.call('stacks', 'Take', { target })).rejects.toMatchObject({ code: 'E_SWITCHED_OFF' })
    },
  )

  test.skipIf(!hasGo)('a Go program gives its goroutines, and a suspended one says so', async () => {
    const [{ pid, addresses }] = await site.until('gate-0')
    await fetch(`http://${addresses.http}/spin`, { headers: { connection: 'close' } })
    const { threads, error } = await stackOf('gate-0')
    expect(threads[0]?.frames.at(-1), error).toMatchObject({ name: 'main.spin' })
    expect(threads.flatMap(({ frames }) => frames)).toContainEqual({
      name: 'main.main',
      file: inSrv('gate.go'),
      line: 7,
    })
    process.kill(pid, 'SIGSTOP')
    expect((await stackOf('gate-0')).error).toContain('it is suspended')
  })

  test('a program without the SDK has its own pid and no stack, and its loud log stays text', async () => {
    const [{ pid }] = await site.until('loud-0')
    expect((await stackOf('loud-0')).error).toContain('a program without the SDK gives no stack')
    expect(await entryOf('loud-0')).toMatchObject({ session: { identity: { pid } }, placement: { pid, restarts: 0 } })
    const lines = (await site.keeper('logs', 'loud-0', '-n', '50002')).stdout.split('\n')
    expect([lines.length, lines[0].length, lines.at(-2)]).toEqual([50_003, 1e7, '\\u{1b}[2J\tend'])
    expect((await site.keeper('logs', 'loud-0', '-n', '1', '--raw')).stdout).toBe('\x1b[2J\tend\n')
  })
})

test('exits outlive a scale-down and their agent, and an answer says what it lacks', async () => {
  await site.until('crash-0', ({ restarts }) => restarts > 1)
  await site.keeper('scale', 'shop/crash', '0', '--reason', 'it crashes')
  const { sets } = await site.client.call('control', 'Pending', {})
  await site.keeper('approve', sets[0].id)
  await until('the scale-down', async () => (await site.placements('crash-0')).length === 0)
  const before = await exitsOf('crash-0')
  expect(before.exits.at(-1)).toMatchObject({ host: 'h1', log: 'no database', planned: false })
  const { roles } = await site.client.call('operations', 'List', {})
  expect(roles.find(({ role }) => role === 'shop/crash')).toMatchObject({ wanted: 0, deployed: true })
  await site.killAgent('h1')
  expect((await exitsOf('crash-0')).missing).toEqual([expect.stringContaining('the agent of h1 does not answer')])
  await site.startAgent('h1')
  expect(await exitsOf('crash-0')).toEqual(before)
  const local = await site.keeper('agent', 'logs', 'crash-0', '--exits', '--data-dir', join(site.folder, 'h1'))
  expect(local.stdout, local.stderr).toMatch(/exit code 3 .* h1, pid \d+\n {2}\| no database/)
})
