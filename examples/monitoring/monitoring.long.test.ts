import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { Keeper } from '@keeper/sdk'
import { collectDefaultMetrics, Registry } from 'prom-client'
import { describe, expect, test, vi } from 'vitest'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { Deployment } from '../../test/harness/deployment.js'
import { hasPrometheus, startPrometheus } from '../../test/harness/prometheus.js'
import { ServiceProcess } from '../../test/harness/service-process.js'
import { writeTree } from '../../test/harness/tree.js'

// The tests wait for scrapes and samples, so all of them run side by side.
vi.setConfig({ maxConcurrency: 6 })

const home = import.meta.dirname
const promtool = (...args) => promisify(execFile)('promtool', args, { cwd: home })

/** A program with a page of metrics; its address. */
async function pageOfMetrics(ends) {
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

/** Debian's Prometheus with the example's configuration, for keepers at `https`. Its minutes are seconds. */
async function scrape(ends, folder, https, rewrite = (rules) => rules) {
  const text = await readFile(join(home, 'prometheus.yml'), 'utf8')
  const config = join(folder, 'prometheus.yml')
  await writeFile(
    config,
    text.replaceAll(/n(\d):7480/g, (_, n) => https[(n - 1) % https.length]).replaceAll('15s', '1s'),
  )
  const rules = await readFile(join(home, 'alerts.yml'), 'utf8')
  // While other tests start their keepers, a commit may really take half a second.
  const scaled = rewrite(rules.replaceAll(/for: (\d+)m/g, 'for: $1s')).replaceAll(' > 0.5', ' > 3')
  await writeFile(join(folder, 'alerts.yml'), scaled)
  const { ask, end } = await startPrometheus(folder)
  ends.push(end)
  return {
    ask,
    query: async (expr) => (await ask(`query?query=${encodeURIComponent(expr)}`))?.result ?? [],
    /** Pending ones, too. */
    alerts: async () =>
      (await ask('alerts'))?.alerts
        .map(({ labels, annotations }) =>
          [labels.alertname, annotations.summary, annotations.description].filter(Boolean).join(': '),
        )
        .sort(),
  }
}

async function begin(members, onTestFinished) {
  const site = await Deployment.begin(members)
  const ends = [() => site.end()]
  onTestFinished(async () => {
    for (const end of ends.reverse()) await end()
  })
  const { cluster, folder } = site
  const https = cluster.names.map((name) => cluster.process(name).ready.http)
  return {
    site,
    ends,
    https,
    prometheus: (rewrite?) => scrape(ends, folder, https, rewrite),
    async join(instance, more = {}) {
      const { endpoints } = cluster
      const keeper = await Keeper.join({
        cluster: 'shop',
        role: 'room',
        instance,
        endpoints,
        stateDir: false,
        profiling: false,
        ...more,
      })
      ends.push(() => keeper.leave())
      return keeper
    },
  }
}

test.skipIf(!hasPrometheus)('promtool takes the configuration and the rules', async () => {
  expect((await promtool('check', 'config', 'prometheus.yml')).stdout).toMatch(/\d+ rules found/)
})

test.skipIf(!hasPrometheus)(
  'a late backup gives one alert, and none without any backup',
  async ({ onTestFinished }) => {
    const folder = await mkdtemp(join(tmpdir(), 'keeper-rules-'))
    onTestFinished(() => rm(folder, { recursive: true }))
    const last = (seconds) =>
      ['n1', 'n2'].map((n) => ({
        series: `keeper_last_backup_timestamp_seconds{instance="${n}"}`,
        values: `${seconds}x240`,
      }))
    const exp_annotations = {
      summary: 'the last backup is 3h 59m 0s old',
      action: 'systemctl status keeper-backup, on the host of a keeper',
    }
    const cases = [
      [last(60), '3h', []],
      [last(60), '4h', [{ exp_annotations }]],
      [last(0), '4h', []],
      [[...last(60), { series: 'keeper_problems{kind="backup"}', values: '1x240' }], '4h', []],
    ]
    const tests = cases.map(([input_series, eval_time, exp_alerts]) => ({
      interval: '1m',
      input_series,
      alert_rule_test: [{ alertname: 'BackupLate', eval_time, exp_alerts }],
    }))
    await writeFile(join(folder, 'test.yml'), JSON.stringify({ rule_files: [join(home, 'alerts.yml')], tests }))
    expect((await promtool('test', 'rules', join(folder, 'test.yml'))).stdout).toContain('SUCCESS')
  },
)

describe.skipIf(!hasPrometheus || process.platform !== 'linux').concurrent('Prometheus', { timeout: 150_000 }, () => {
  const soon = { interval: 500 }

  test('finds processes and keepers, and answers each panel', async ({ expect, onTestFinished }) => {
    const { site, ends, https, join: joinAs, prometheus } = await begin(1, onTestFinished)
    await writeTree(site.folder, { 'config/shop/room.yaml': 'limit: 1' })
    await site.apply({ room: { slots: 1 } })
    const room = await joinAs('room-1', {
      labels: { zone: 'bj', 'odd name/1': 'x' },
      addresses: { metrics: await pageOfMetrics(ends) },
      version: '1.9.0',
    })
    await room.config('shop/room')
    // Nothing serves the metrics of this process, and nobody takes the slot.
    const down = await joinAs('room-2', { addresses: { metrics: await freeAddress() } })
    const { ask, query, alerts } = await prometheus()
    const targets = async () =>
      (await ask('targets'))?.activeTargets.map(({ labels, health }) => [labels.job, labels.instance, health]).sort()
    await expect.poll(targets, soon).toEqual([
      ['keepers', https[0], 'up'],
      ['processes', 'room-1', 'up'],
      ['processes', 'room-2', 'down'],
    ])
    const labels = { cluster: 'shop', role: 'room', zone: 'bj', instance: 'room-1', version: '1.9.0' }
    await expect.poll(() => query('sockets'), soon).toMatchObject([{ metric: labels }])
    const byHealth = (await query('keeper_role_processes')).map(({ metric, value }) => `${metric.health} ${value[1]}`)
    expect(byHealth.sort()).toEqual(['healthy 2', 'starting 0', 'stopped 0', 'unhealthy 0', 'unknown 0'])
    await expect
      .poll(alerts, soon)
      .toEqual([
        'KeeperProblem: slot-vacant in shop/room: 2 of 1 processes are healthy',
        'ProcessDown: room-2 of shop/room does not answer',
      ])
    const { panels } = JSON.parse(await readFile(join(home, 'grafana.json'), 'utf8'))
    for (const { expr } of panels.flatMap(({ targets: all }) => all))
      await expect.poll(() => query(expr.replaceAll('$config', '.*')), { ...soon, message: expr }).not.toEqual([])
    await Promise.all([room.leave(), down.leave()])
    await expect.poll(targets, soon).toEqual([['keepers', https[0], 'up']])
  })

  test('alerts once for a fault, and not for an overlay of one zone', async ({ expect, onTestFinished }) => {
    const { site, ends, prometheus } = await begin(3, onTestFinished)
    const { query, alerts } = await prometheus()
    const overlay = (limit) => writeTree(site.folder, { 'config/shop/room@zone=bj.yaml': `limit: ${limit}` })
    await writeTree(site.folder, { 'config/shop/room.yaml': 'limit: 1' })
    await overlay(2)
    await site.apply({})
    // The rooms have their own processes, because the other tests stall this one, and that is a problem of its sessions.
    for (const zone of ['bj', 'sh']) {
      const identity = { cluster: 'shop', role: 'room', instance: `room-${zone}`, labels: { zone } }
      const room = ServiceProcess.start(
        { ...identity, endpoints: site.cluster.endpoints, stateDir: false, profiling: false },
        ({ keeper, say }) => keeper.config('shop/room').then(() => say('configured')),
      )
      ends.push(() => room.kill())
      await room.says('configured')
    }
    await overlay(3)
    await site.apply({}, '--wait', '100%')
    await expect.poll(() => query('count by (revision) (keeper_config_processes)'), soon).toHaveLength(2)

    await site.startAgent('h1')
    await site.apply({ web: { deploy: { count: 2, command: ['false'] } } })
    const crashing = 'KeeperProblem: crashing in shop/web: 0 of 2 processes are healthy'
    await expect.poll(alerts, soon).toEqual([crashing])
    await site.cluster.kill(site.cluster.names[0], 'SIGKILL')
    await expect.poll(alerts, soon).toEqual([crashing, 'KeeperProblem: keeper-silent'])
    expect(await query('count_over_time(ALERTS{role="shop/room"}[5m])')).toEqual([])
    await site.cluster.end()
    await expect.poll(alerts, soon).toEqual(Array(3).fill(expect.stringMatching(/^KeeperDown/)))
  })

  test.for([
    ['SlowDisk', /(?<=p99\)?) > 0\.5/g],
    ['SlowCommits', /(?<=(commit|request)_duration_seconds:p99\)?) > 0\.5/g],
    ['SlowRequests', /(?<=request_duration_seconds:p99\)?) > 0\.5/g],
  ])(
    'gives only %s when its threshold and those of its effects are 0',
    async ([name, thresholds], { expect, onTestFinished }) => {
      const { join: joinAs, prometheus } = await begin(1, onTestFinished)
      const { alerts } = await prometheus((rules) => rules.replaceAll(thresholds, ' > 0'))
      const { kv } = await joinAs('room-1')
      const afterWrite = () => kv.put('a', 'b').then(alerts)
      await expect.poll(afterWrite, soon).toEqual([expect.stringMatching(`^${name}: .* take \\d`)])
    },
  )

  test('a process that stalls for 2 s in every 11 stays slow', async ({ expect, onTestFinished }) => {
    const { site, prometheus } = await begin(1, onTestFinished)
    const { alerts } = await prometheus()
    const program = `import { Keeper } from '@keeper/sdk'
      const keeper = await Keeper.join()
      for (const name of ['a', 'b', 'c']) keeper.metric(name, () => 1)
      keeper.errors(() => 0)
      setInterval(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2000), 11_000)`
    await writeTree(site.folder, { 'srv/room.mjs': program })
    await site.startAgent('h1')
    await site.apply({ room: { deploy: { command: ['node', 'room.mjs'] } } })
    await expect.poll(alerts, soon).toEqual([expect.stringMatching(/slow in shop\/room/)])
    const { stdout } = await site.keeper('ps', '--sort', 'stall')
    expect(stdout).toMatch(/LAG +STALL +errors .*\n.* healthy .*slow: its event loop stalled for \d{4} ms/)
    for (const end = performance.now() + 25_000; performance.now() < end; await sleep(1_000)) {
      const { processes } = await site.client.call('telemetry', 'Usage', { target: 'shop/room' })
      expect(processes).toMatchObject([{ slow: true }])
    }
  })
})
