import { execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { copyFile, readFile, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { Keeper } from '@keeper/sdk'
import { collectDefaultMetrics, Registry } from 'prom-client'
import { afterEach, expect, test } from 'vitest'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { KeeperProcess, withFolder } from '../../test/harness/keeper-process.js'
import { writeTree } from '../../test/harness/tree.js'

const home = import.meta.dirname
const isInstalled = (program) => spawnSync(program, ['--version']).status === 0
const promtool = (...args) => promisify(execFile)('promtool', args, { cwd: home })

const ends = []
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end()
})

/** A program with a page of metrics; its address. */
async function pageOfMetrics() {
  const register = new Registry()
  collectDefaultMetrics({ register })
  const page = createServer(async (_, response) => response.end(`sockets 3\n${await register.metrics()}`)).listen(
    0,
    '127.0.0.1',
  )
  ends.push(
    () => page.closeAllConnections(),
    () => page.close(),
  )
  await once(page, 'listening')
  return `127.0.0.1:${page.address().port}/own`
}

/** Debian's Prometheus with the example's configuration, for keepers at `http`. */
async function startPrometheus(folder, http) {
  const text = await readFile(join(home, 'prometheus.yml'), 'utf8')
  const config = join(folder, 'prometheus.yml')
  await writeFile(config, text.replaceAll(/n\d:7480/g, http).replaceAll('15s', '1s'))
  await copyFile(join(home, 'alerts.yml'), join(folder, 'alerts.yml'))
  const address = await freeAddress()
  const args = [`--config.file=${config}`, `--storage.tsdb.path=${join(folder, 'tsdb')}`]
  const child = spawn('prometheus', [...args, `--web.listen-address=${address}`], { stdio: 'ignore' })
  const ended = once(child, 'exit')
  ends.push(async () => {
    child.kill()
    await ended
  })
  return async (path) => {
    const answer = await fetch(`http://${address}/api/v1/${path}`).catch(() => undefined)
    return answer?.ok ? (await answer.json()).data : undefined
  }
}

test.skipIf(!isInstalled('promtool'))(
  'promtool takes the configuration, and the alerts fire when they should',
  async () => {
    await promtool('check', 'config', 'prometheus.yml')
    await promtool('test', 'rules', 'alerts.test.yml')
  },
)

test.skipIf(!isInstalled('prometheus'))('Prometheus finds processes and keepers, and answers each panel', async () => {
  await withFolder(async (folder) => {
    const configDir = await writeTree(join(folder, 'config'), { 'push/room.yaml': 'limit: 1' })
    const keeper = await KeeperProcess.start({ dataDir: join(folder, 'data'), configDir })
    ends.push(() => keeper.kill('SIGTERM'))
    const options = { cluster: 'push', role: 'room', endpoints: [keeper.endpoint], stateDir: false }
    const room = await Keeper.join({
      ...options,
      instance: 'room-1',
      labels: { zone: 'bj', 'odd name/1': 'x' },
      addresses: { metrics: await pageOfMetrics() },
      version: '1.9.0',
    })
    await room.config('push/room')
    // Nothing serves the metrics of this process, so the panel of processes that are down has a row.
    const down = await Keeper.join({ ...options, instance: 'room-2', addresses: { metrics: await freeAddress() } })
    ends.push(() => Promise.all([room.leave(), down.leave()]))
    const ask = await startPrometheus(folder, keeper.ready.http)
    const targets = async () =>
      (await ask('targets'))?.activeTargets.map(({ labels, health }) => [labels.job, labels.instance, health]).sort()
    await expect.poll(targets, { timeout: 20_000 }).toEqual([
      ['keepers', keeper.ready.http, 'up'],
      ['processes', 'room-1', 'up'],
      ['processes', 'room-2', 'down'],
    ])
    const sockets = async () => (await ask('query?query=sockets')).result[0]?.metric
    const labels = { cluster: 'push', role: 'room', zone: 'bj', instance: 'room-1', version: '1.9.0' }
    await expect.poll(sockets).toMatchObject(labels)
    const { panels } = JSON.parse(await readFile(join(home, 'grafana.json'), 'utf8'))
    for (const { expr } of panels.flatMap(({ targets: all }) => all)) {
      const query = encodeURIComponent(expr.replaceAll('$config', '.*'))
      const rows = async () => (await ask(`query?query=${query}`)).result.length
      await expect.poll(rows, { timeout: 5_000, message: expr }).toBeGreaterThan(0)
    }
    await Promise.all([room.leave(), down.leave()])
    await expect.poll(targets, { timeout: 20_000 }).toEqual([['keepers', keeper.ready.http, 'up']])
    for (const end of ends.splice(0).reverse()) await end()
  })
})
