import { join } from 'node:path'
import { Keeper, silentLogger } from '@keeper/sdk'
import { expect, onTestFinished, test } from 'vitest'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import { keeperCommand } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'

/** `web-0` has no SDK, and its caller is at a keeper that is paused. */
async function withPausedCaller() {
  const site = await Deployment.begin(3)
  onTestFinished(() => site.end())
  const web = `require('http').createServer((_, answer) => answer.end()).listen(process.argv[2], '127.0.0.1')`
  await writeTree(join(site.folder, 'srv'), { 'web.cjs': web })
  await site.startAgent('h1')
  const deploy = {
    command: ['node', 'web.cjs', '{ports.http}'],
    ports: { http: await freePort() },
    up: 'http/',
    count: 1,
  }
  expect(await site.apply({ web: { deploy } })).toMatchObject({ code: 0 })
  await expect.poll(async () => (await site.keeper('discover', 'shop/web')).stdout).toContain('web-0')
  const paused = await site.cluster.follower()
  const others = site.cluster.endpoints.filter((endpoint) => site.cluster.nameAt(endpoint) !== paused)
  const keeper = site.cluster.process(paused)
  // With this TTL the caller stays with the paused keeper.
  const about = { cluster: 'shop', role: 'gate', instance: 'gate-0', ttlMs: 300_000, stateDir: false }
  const gate = await Keeper.join({ ...about, endpoints: [keeper.endpoint], logger: silentLogger })
  onTestFinished(() => gate.leave())
  keeper.signal('SIGSTOP')
  onTestFinished(() => keeper.signal('SIGCONT'))
  return { site, ask: (...args) => keeperCommand([...args, '--endpoints', others.join(',')]) }
}

test('an agent says when it stops a program without the SDK that callers may still pick', async () => {
  const { site, ask } = await withPausedCaller()
  expect(await ask('stop', 'web-0')).toMatchObject({ code: 0 })
  await expect.poll(() => site.said).toMatch(/web-0: draining while callers may still pick/)
})

test('an agent starts a crashed program again without waiting for its callers', async () => {
  const { site } = await withPausedCaller()
  const pids = () => [...site.said.matchAll(/web-0: started pid (\d+)/g)].map(([, pid]) => Number(pid))
  process.kill(pids()[0], 'SIGKILL')
  await expect.poll(pids).toHaveLength(2)
  expect(site.said).not.toMatch(/draining while callers may still pick/)
})
