/** A real keeper and a real agent, for tests of rendered files. */

import { existsSync, readFileSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, type ExpectStatic } from 'vitest'
import { readState } from '../../agent/src/state/state-file.js'
import { Tree } from '../../agent/src/system/tree.js'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import { Deployment } from '../harness/deployment.js'
import { until } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'

// It answers with the file that it read last. It is slow to start while `slow` exists, and dies of HUP until it is up.
const app = `const fs = require('fs')
  let text
  const read = (next = JSON.parse(fs.readFileSync('app.json', 'utf8')).text) => { if (next !== 'ignored') text = next }
  read()
  console.log('starts with', text)
  const timer = setInterval(() => {
    if (fs.existsSync('slow')) return
    clearInterval(timer)
    process.on('SIGHUP', () => { read(); console.log('reloads', text); if (text === 'fatal') process.exit(3) })
    require('http').createServer((_, answer) => answer.end(text)).listen(process.env.KEEPER_PORT_HTTP, '127.0.0.1')
  }, 20)`
const sdkApp = `import { Keeper } from '@keeper/sdk'
  console.log('born', process.argv[2])
  while ((await import('node:fs')).existsSync('slow')) await new Promise((resolve) => setTimeout(resolve, 50))
  const keeper = await Keeper.join()
  console.log('program', process.argv[2], 'has', (await keeper.config('shop/app')).value.text)
  keeper.run()`

interface RoleFile {
  readonly rollout?: object
  readonly onChange?: string
  readonly deploy?: { readonly onChange?: string }
}

export const ends: (() => Promise<unknown>)[] = []
afterAll(async () => {
  for (const end of ends.reverse()) await end()
})

/** A keeper and an agent for one role `shop/app`. */
export async function scene(expect: ExpectStatic, agentOptions: string[] = []) {
  const keys = await mkdtemp(join(tmpdir(), 'keeper-key-'))
  ends.push(() => rm(keys, { recursive: true }))
  await writeFile(join(keys, 'key'), `${Buffer.alloc(32, 7).toString('base64')}\n`, { mode: 0o600 })
  const site = await Deployment.begin(1, { extra: ['--secret-key-file', join(keys, 'key')] })
  /** Kills the agent of a host, and its process `app-0`. */
  const loseHost = async (host: string) => {
    await site.killAgent(host)
    // nginx and Redis overwrite their environment, by which the harness finds processes.
    const folder = join(site.folder, host, 'processes/shop,app,app-0')
    const started = existsSync(join(folder, 'state.json')) ? readState(folder).started : undefined
    if (started) await new Tree(started.id, folder).end()
  }
  ends.push(async () => {
    for (const host of new Set(['h1', ...site.agents.keys()])) await loseHost(host)
    await site.end()
  })
  await writeTree(site.folder, { 'srv/app.cjs': app, 'srv/sdk.mjs': sdkApp })
  await site.startAgent('h1', agentOptions)
  const port = await freePort()
  const srv = (file: string) => join(site.folder, 'srv', file)
  let hasSteps = false
  /** In a role without steps the change stays, so that a test sees what a host does with a bad one. */
  const publish = async (config: object, role?: RoleFile, ...flags: string[]) => {
    if (role) hasSteps = role.rollout !== undefined || [role.onChange, role.deploy?.onChange].includes('restart')
    await writeTree(site.folder, { 'config/shop/app.json': JSON.stringify(config) })
    const { code, stdout, stderr } = await site.apply(
      role ? { app: role } : {},
      ...(hasSteps ? [] : ['--now']),
      ...flags,
    )
    return { code, text: stdout + stderr }
  }
  const ledger = async () => (await site.keeper('ledger', 'shop/app')).stdout
  const state = () => JSON.parse(readFileSync(join(site.folder, 'h1/processes/shop,app,app-0/state.json'), 'utf8'))
  const log = () => readFileSync(join(site.folder, 'h1/processes/shop,app,app-0/log'), 'utf8')
  const answer = () =>
    fetch(`http://127.0.0.1:${port}/`, { headers: { connection: 'close' } }).then(
      (one) => one.text(),
      () => '',
    )
  const eventually = <Value>(read: () => Value) => expect.poll(read, { interval: 250 })
  const base = { command: ['node', 'app.cjs'], ports: { http: port }, up: 'http/', render: { 'shop/app': 'app.json' } }
  const crash = async () => {
    const { pid } = state().report
    process.kill(pid, 'SIGKILL')
    await until('the next process', () => ![0, pid].includes(state().report.pid))
  }
  const change = (config: object, role?: RoleFile) => publish(config, role, '--wait', '100%', '--timeout', '60s')
  /** Replaces the killed keeper by one from a snapshot. */
  const restore = async (snapshot: string) => {
    const { cluster } = site
    await rm(cluster.dataDirOf('n1'), { recursive: true })
    const into = ['--data-dir', cluster.dataDirOf('n1'), '--name', 'n1', '--initial-cluster', cluster.founders]
    expect(await site.keeper('snapshot', 'restore', snapshot, ...into)).toMatchObject({ code: 0 })
    await cluster.start('n1')
  }
  return { restore, site, port, srv, publish, change, ledger, state, log, answer, eventually, base, crash, loseHost }
}

export const nginxConf = (folder: string, port: number | string, text: string, directive = 'return') => ({
  conf: `daemon off; pid ${folder}/nginx.pid; error_log stderr; events {}
    http { access_log off; ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((one) => `${one}_temp_path ${folder}/tmp;`).join(' ')}
    server { listen 127.0.0.1:${port}; location / { ${directive} 200 '${text}'; } } }`,
})
export const nginx = ['/usr/sbin/nginx', '-e', 'stderr']
