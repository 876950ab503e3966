/** The watch of a role without `rollout`, with real processes. Each case has a cluster name of its own. */

import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import { Deployment } from '../harness/deployment.js'
import { go } from '../harness/go.js'
import { until } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'
import { nginx, nginxConf } from './files-scene.js'

vi.setConfig({ maxConcurrency: 30, testTimeout: 300_000 })

const BACK_WITHIN_MS = 30_000
const RESTART_AFTER_MS = 500

/** As `go-fragile/main.go`. */
const program = `import { Keeper } from '@keeper/sdk'
  const kind = process.argv[2]
  const keeper = await Keeper.join({ handleSignals: kind === 'service', profiling: false })
  const web = await keeper.config(process.env.KEEPER_CLUSTER + '/web')
  console.log('has', web.value.n)
  if (kind === 'script') await keeper.leave()
  else if (kind === 'abrupt-script') process.exit(0)
  else {
    web.onUpdate(({ dies }) => void (dies && setImmediate(() => { throw new Error('the value is wrong') })), { initial: true })
    await keeper.run({})
  }`
const script = `read() { grep -q dies "$KEEPER_INSTANCE.json" && exit 1; }
  read; trap read HUP; echo has; while sleep 0.2; do :; done`

const node = (kind) => [process.execPath, 'program.mjs', kind]
const golang = (kind) => ['./fragile', kind]
const exec = [
  process.execPath,
  join(import.meta.dirname, '../../keeper/bin/keeper.js'),
  ...['exec', '--render', '{cluster}/web={instance}.json', '--signal', 'HUP', '--', 'sh', 'script.sh'],
]

let site: Deployment
let applying: Promise<unknown> = Promise.resolve()
const units: Unit[] = []

/** One instance under a supervisor that knows nothing of Keeper, and restarts it after each end. */
class Unit {
  output = ''
  #child: ChildProcess | undefined
  #isWanted = true
  readonly #start: () => ChildProcess

  constructor(cluster: string, number: number, command: readonly string[]) {
    const instance = `${cluster}-${number}`
    const [file, ...args] = command.map((one) => one.replace('{cluster}', cluster).replace('{instance}', instance))
    const identity = { KEEPER_CLUSTER: cluster, KEEPER_ROLE: 'web', KEEPER_INSTANCE: instance }
    const env = { ...process.env, ...site.env, ...identity, KEEPER_STATE_DIR: join(site.folder, 'state') }
    this.#start = () => spawn(file, args, { cwd: join(site.folder, 'srv'), env, stdio: ['ignore', 'pipe', 'ignore'] })
    units.push(this)
  }

  /** Resolves with the exit code. */
  async runOnce(): Promise<number> {
    this.output = ''
    this.#child = this.#start()
    this.#child.stdout.on('data', (chunk) => (this.output += chunk))
    return (await once(this.#child, 'exit'))[0]
  }

  /** Resolves when the first process has its config. */
  async supervise(): Promise<this> {
    const loop = async () => {
      for (; this.#isWanted; await sleep(RESTART_AFTER_MS)) await this.runOnce()
    }
    void loop()
    await until('the config', () => this.output.includes('has'))
    return this
  }

  async restart(signal: NodeJS.Signals): Promise<void> {
    const before = this.#child
    before.kill(signal)
    await until('the next process', () => this.#child !== before && this.output.includes('has'))
  }

  async stop(): Promise<void> {
    this.#isWanted = false
    if (this.#child?.kill()) await once(this.#child, 'exit')
  }
}

beforeAll(async () => {
  site = await Deployment.begin(1)
  await writeTree(site.folder, { 'srv/program.mjs': program, 'srv/script.sh': script })
  const build = ['build', '-o', join(site.folder, 'srv/fragile'), join(import.meta.dirname, 'go-fragile/main.go')]
  await Promise.all([site.startAgent('h1'), go(build, join(import.meta.dirname, '../sdk-conformance/go'))])
}, 300_000)

afterAll(async () => {
  await Promise.all(units.map((unit) => unit.stop()))
  // nginx overwrites its environment, by which the harness finds processes.
  await site.keeper('stop', 'cluster=nginx-signal', '--wait')
  await site.keeper('stop', 'cluster=nginx-restart', '--wait')
  await site.end()
})

/** Publishes the first value, which stays whatever follows, and waits for the processes of `deploy`. */
async function open(cluster: string, first: object, deploy?: object) {
  const apply = async (files: Record<string, object>, ...flags: string[]) => {
    const texts = Object.entries(files).map(([name, value]) => [`${name}.json`, JSON.stringify(value)])
    const folder = await writeTree(join(site.folder, 'config', cluster), Object.fromEntries(texts))
    // A keeper takes only a few applies at a time.
    const applied = applying.then(() => site.keeper('apply', folder, '--output', 'json', ...flags))
    applying = applied
    const { code, stdout, stderr } = await applied
    expect(code, stderr).toBe(0)
    return JSON.parse(stdout).revision
  }
  const name = `${cluster}/web`
  await apply({ [name]: first, ...(deploy && { [`_keeper/roles/${name}`]: { deploy } }) }, '--now')
  if (deploy) await site.until(name)
  const rows = async () => (await site.client.call('configs', 'Ledger', { name })).rows
  return {
    publish: (value: object) => apply({ [name]: value }),
    applied: (count: number) =>
      until(`${count} applied`, async () => (await rows()).filter(({ current }) => current).length === count),
    async verdictOn(revision: string) {
      const request = { names: [name], revision, share: 1, settled: true, timeoutMs: 1 }
      let verdict
      for await (const view of await site.client.watch('changes', 'Follow', request)) verdict = view.verdict
      return verdict
    },
  }
}

const supervised = (cluster: string, command: readonly string[], count = 2) =>
  Promise.all(Array.from({ length: count }, (_, at) => new Unit(cluster, at, command).supervise()))

describe.concurrent('a change without a rollout', () => {
  async function expectWayBack(expect, { publish, applied, verdictOn }, count: number, deadly: object) {
    await applied(count)
    const revision = await publish(deadly)
    await expect
      .poll(() => verdictOn(revision), { timeout: BACK_WITHIN_MS, interval: 1_000 })
      .toMatchObject({ state: 'bad', fate: 'went-back' })
    await applied(count)
  }

  /** Does `disturb` within the watch of a good change, and waits for the end of that watch. */
  async function expectNoWayBack(expect, { publish, verdictOn }, disturb: () => Promise<unknown>) {
    const revision = await publish({ n: 2 })
    await disturb()
    expect(await verdictOn(revision)).toMatchObject({ fate: 'may-go-back' })
    await expect
      .poll(async () => (await verdictOn(revision)).fate, { timeout: 200_000, interval: 3_000 })
      .not.toBe('may-go-back')
    expect(await verdictOn(revision)).not.toMatchObject({ state: 'bad' })
  }

  const crashes = [
    ['node', node('service'), 'exit', 2],
    ['go-exit', golang('service'), 'exit', 2],
    ['go-panic', golang('service'), 'panic', 2],
    ['go-error', golang('service'), 'error', 2],
    ['go-error-alone', golang('service'), 'error', 1],
  ] as const

  test.for(crashes)('goes back if it ends %s under an agent', async ([name, command, dies, count], { expect }) => {
    await expectWayBack(expect, await open(`agent-${name}`, { n: 1 }, { command, count }), count, { n: 2, dies })
  })

  test.for(['signal', 'restart'])('goes back if nginx fails at a %s', async (onChange, { expect }) => {
    const cluster = `nginx-${onChange}`
    const folder = await writeTree(join(site.folder, 'srv', cluster), { 'tmp/.keep': '' })
    const port = await freePort()
    const file = join(folder, 'nginx.conf')
    const role = await open(cluster, nginxConf(folder, port, 'one'), {
      command: [...nginx, '-c', file],
      ports: { http: port },
      up: 'http/',
      render: { [`${cluster}/web#/conf`]: file },
      ...(onChange === 'signal' ? { signal: 'HUP' } : { onChange }),
    })
    await expectWayBack(expect, role, 1, nginxConf(folder, port, 'two', 'retrun'))
    expect(await (await fetch(`http://127.0.0.1:${port}/`)).text()).toBe('one')
  })

  test.for([...crashes, ['exec', exec, 'exit', 2] as const])(
    'goes back if it ends %s under another supervisor',
    async ([name, command, dies, count], { expect }) => {
      const role = await open(`unit-${name}`, { n: 1 })
      await supervised(`unit-${name}`, command, count)
      await expectWayBack(expect, role, count, { n: 2, dies })
    },
  )

  test('goes back if it ends a service only after the restart that follows it', async ({ expect }) => {
    const role = await open('restarted', { n: 1 })
    const [unit] = await supervised('restarted', golang('service'), 1)
    const publish = (value: object) => role.publish(value).finally(() => unit.restart('SIGTERM'))
    await expectWayBack(expect, { ...role, publish }, 1, { n: 2, dies: 'start' })
  })

  test.for([
    ['node', 'SIGTERM', node('service')],
    ['node-bare', 'SIGTERM', node('bare')],
    ['node', 'SIGKILL', node('service')],
    ['go', 'SIGTERM', golang('service')],
    ['go-bare', 'SIGTERM', golang('bare')],
    ['go', 'SIGKILL', golang('service')],
    ['exec', 'SIGTERM', exec],
  ] as const)('stays if another supervisor restarts all of %s by %s', async ([name, signal, command], { expect }) => {
    const cluster = `${name}-${signal.toLowerCase()}`
    const role = await open(cluster, { n: 1 })
    const all = await supervised(cluster, command)
    await expectNoWayBack(expect, role, async () => {
      await role.applied(2)
      await Promise.all(all.map((unit) => unit.restart(signal)))
    })
  })

  test('stays if keeper scale changes the count', async ({ expect }) => {
    const role = await open('scaled', { n: 1 }, { command: golang('service'), count: 2 })
    await expectNoWayBack(expect, role, async () => {
      expect(await site.keeper('scale', 'scaled/web', '4')).toMatchObject({ code: 0 })
      await role.applied(4)
      const { stdout, stderr } = await site.keeper('scale', 'scaled/web', '1')
      expect(await site.keeper('approve', /keeper approve (\S+)/.exec(stdout + stderr)[1])).toMatchObject({ code: 0 })
      await role.applied(1)
    })
  })

  test('stays if another supervisor changes the count', async ({ expect }) => {
    const role = await open('resized', { n: 1 })
    const first = await supervised('resized', golang('bare'), 3)
    await expectNoWayBack(expect, role, async () => {
      await new Unit('resized', 3, golang('bare')).supervise()
      await Promise.all(first.map((unit) => unit.stop()))
    })
  })

  test.for([
    ['node', 'script', node],
    ['node', 'abrupt-script', node],
    ['go', 'script', golang],
    ['go', 'abrupt-script', golang],
  ] as const)('stays if a %s %s ends again and again', async ([name, kind, commandOf], { expect }) => {
    const cluster = `${name}-${kind}`
    const role = await open(cluster, { n: 1 })
    // A change that concerns no process is not watched.
    await supervised(cluster, golang('service'), 1)
    await expectNoWayBack(expect, role, async () => {
      const unit = new Unit(cluster, 1, commandOf(kind))
      for (let run = 0; run < 5; run++, await sleep(RESTART_AFTER_MS))
        expect([await unit.runOnce(), unit.output]).toEqual([0, 'has 2\n'])
    })
  })
})
