import { cp } from 'node:fs/promises'
import { loadavg } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { Keeper, silentLogger } from '@keeper/sdk'
import { otherPids, shareOf, statOf } from '../../agent/src/system/proc.js'
import { startTraffic } from '../../examples/deployment/src/traffic.js'
import { Deployment } from '../harness/deployment.js'
import { cpuSeconds, residentBytes, until } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'
import { commonOptions, give, median, pause, positive, progress, UsageError } from './report.js'
import { table } from './table.js'

const help = `npm run bench -- agent [OPTIONS]

One keeper and one agent: the agent's cost with 50 processes at rest, the time from kill -9 to the next process and to the next
holder of its slot, what it costs to scrape 50 programs of 5,000 series each, and the requests that are refused while 30 processes restart for a new version.

  --only NAMES      of rest, scrape, crash, update, separated by commas (all)
  --seconds N       at rest, after as long a pause (20)
  --output json     the figures as JSON instead of the table`

type Figures = Record<string, number>

const parts: Readonly<Record<string, (site: Deployment, seconds: number) => Promise<Figures>>> = {
  rest,
  scrape,
  crash,
  update,
}

export async function agentBench(argv: readonly string[]): Promise<void> {
  const { only, json, output, help: wantsHelp } = commonOptions
  const options = { only, json, output, help: wantsHelp, seconds: { type: 'string', default: '20' } } as const
  const { values } = parseArgs({ args: [...argv], options })
  if (values.help) return console.log(help)
  const seconds = positive('seconds', values.seconds)
  const figures: Figures = {}
  for (const name of values.only?.split(',') ?? Object.keys(parts)) {
    const part = parts[name]
    if (!part) throw new UsageError(`--only: expected rest, scrape, crash or update, got "${name}"`)
    progress(name)
    const site = await Deployment.begin(1)
    try {
      await cp(join(import.meta.dirname, '../../examples/deployment/dist/web.js'), join(site.folder, 'srv/web.mjs'))
      await writeTree(site.folder, { 'srv/page.txt': 'Hello' })
      await site.startAgent('h1')
      Object.assign(figures, await part(site, seconds))
    } finally {
      await site.end()
    }
  }
  figures['load of the machine'] = loadavg()[0] ?? 0
  const rows = Object.entries(figures).map(([what, value]) => [what, String(Number(value.toFixed(2)))])
  await give(values, table(['WHAT', 'FIGURE'], rows), figures)
}

const web = { command: ['node', 'web.mjs'], ports: { http: '22000-22999' } }

async function rest(site: Deployment, seconds: number): Promise<Figures> {
  const measure = async (kind: string): Promise<Figures> => {
    const pid = site.agents.get('h1')?.pid ?? 0
    // V8 compacts its heap a few times after a burst of work.
    await pause(seconds * 1_000)
    const before = await cpuSeconds(pid)
    await pause(seconds * 1_000)
    return {
      [`agent with 50 ${kind} processes, % of a core`]: (((await cpuSeconds(pid)) - before) * 100) / seconds,
      [`agent with 50 ${kind} processes, MB`]: (await residentBytes(pid)) / 1e6,
      [`parent and relay of each ${kind} process, MB`]: (await scriptBytes(site)) / 50 / 1e6,
    }
  }
  await site.apply({ idle: { deploy: { count: 50, command: ['sleep', 86_400] } } })
  await site.until('shop/idle')
  const started = await measure('started')
  await site.killAgent('h1', 'SIGTERM')
  await site.startAgent('h1')
  const adopted = await measure('adopted')
  await site.keeper('stop', 'shop/idle', '--yes')
  await site.apply({ bound: { deploy: { count: 50, command: ['sleep', 86_400], limits: { memory: '1GiB' } } } })
  await site.until('shop/bound')
  return { ...started, ...adopted, ...(await measure('limited')) }
}

const SERIES = 5_000

/** `usual`: most series are buckets. `dense`: all are of the selected counter. */
const seriesPages: Readonly<Record<string, (at: number) => string>> = {
  usual: (at) => (at < SERIES / 10 ? 'http_requests_total{' : `http_request_seconds_bucket{le="${at % 10}",`),
  dense: () => 'http_requests_total{',
}

async function scrape(site: Deployment, seconds: number): Promise<Figures> {
  const errors = { failed: 'http_requests_total{status=~"5.."}', all: 'http_requests_total' }
  const command = ['sh', '-c', 'exec python3 -m http.server --bind 127.0.0.1 $KEEPER_PORT_HTTP 2>/dev/null']
  const deploy = { count: 50, command, ports: web.ports, up: 'http' }
  const pid = site.agents.get('h1')?.pid ?? 0
  const figures: Figures = {}
  const measure = async (what: string): Promise<void> => {
    await pause(seconds * 1_000)
    const before = await cpuSeconds(pid)
    await pause(seconds * 1_000)
    figures[`agent with 50 programs, ${what}, % of a core`] = (((await cpuSeconds(pid)) - before) * 100) / seconds
  }
  await site.apply({ web: { deploy } })
  await site.until('shop/web')
  await measure('not scraped')
  for (const [kind, begin] of Object.entries(seriesPages)) {
    const labels = (at: number): string =>
      `handler="/api/v1/things/${at >> 2}",method="GET",status="${200 + (at % 4) * 100}"`
    const lines = Array.from({ length: SERIES }, (_, at) => `${begin(at)}${labels(at)}} ${at * 7}.0\n`)
    await writeTree(site.folder, { 'srv/metrics': lines.join('') })
    await site.apply({ web: { errors, deploy } })
    await measure(`${kind} series`)
    const { problems } = await site.client.call('problems', 'List', {})
    if (problems[0]) throw new Error(`the scrapes fail: ${problems[0].reason}`)
  }
  return figures
}

/** The share of memory of all processes in the sessions of parents and relays. */
async function scriptBytes(site: Deployment): Promise<number> {
  const sessions = new Set([...site.scripts(), ...site.pids().map((pid) => statOf(pid)?.parent)])
  const shares = await Promise.all(
    otherPids()
      .filter((pid) => sessions.has(statOf(pid)?.session ?? 0))
      .map(shareOf),
  )
  return shares.reduce((sum: number, bytes) => sum + (bytes ?? 0), 0)
}

/** Each process is killed once, so that each backoff is the first. */
async function crash(site: Deployment): Promise<Figures> {
  await site.apply({ web: { slots: 1, deploy: { ...web, count: 5 } } })
  const { endpoints } = site.cluster
  const keeper = await Keeper.join({ cluster: 'shop', role: 'bench', endpoints, stateDir: false, logger: silentLogger })
  const peers = await keeper.discover('shop/web')
  const rounds: number[][] = []
  const starts = (): number => site.said.split('started pid').length
  while (rounds.length < 5) {
    const all = await site.until('shop/web')
    const { name, pid } = await until('a holder', () => all.find((one) => one.name === peers.pick()?.name))
    const [killedMs, startsBefore] = [performance.now(), starts()]
    const timeTo = (what: string, isSo: () => boolean): Promise<number> =>
      until(what, () => isSo() && performance.now() - killedMs, 60_000)
    process.kill(pid, 'SIGKILL')
    rounds.push(
      await Promise.all([
        timeTo('the next holder', () => peers.all.some((one) => one.name !== name && one.state === 'active')),
        timeTo('the next process', () => starts() > startsBefore),
        timeTo('its session', () => peers.all.some((one) => one.name === name && one.state === 'standby')),
      ]),
    )
  }
  await keeper.leave()
  const names = ['the next holder is active', 'the next process runs', 'that process has joined']
  return Object.fromEntries(
    names.map((what, at) => [`kill -9 until ${what}, median ms`, median(rounds.map((round) => round[at] ?? 0))]),
  )
}

async function update(site: Deployment): Promise<Figures> {
  const role = (version: number): object => ({
    rollout: { watch: '1s' },
    deploy: { ...web, count: 30, version, env: { version } },
  })
  await site.apply({ web: role(1) })
  await site.until('shop/web')
  const stop = await startTraffic(site.cluster.endpoints, 200)
  const beganMs = performance.now()
  const { code, stderr } = await site.apply({ web: role(2) }, '--wait', '100%')
  const { answered, refused } = await stop()
  if (code !== 0) throw new Error(stderr)
  await site.until('shop/web', ({ up, version }) => up && version === '2')
  return {
    '30 restarts, s': (performance.now() - beganMs) / 1_000,
    'requests answered': answered,
    'requests refused': refused,
  }
}
