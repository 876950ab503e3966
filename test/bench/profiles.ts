import { spawn } from 'node:child_process'
import { copyFile, mkdir, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { limits } from '../../keeper/src/base/limits.js'
import { keeperProcess } from '../harness/command-line.js'
import { KeeperProcess, until, withFolder } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'
import { buildGoService, writeGoProfiles } from '../profiles/programs.js'
import { fineCpuSeconds } from './load/cpu-clock.js'
import { commonOptions, give, median, oneOf, pause, positive, progress } from './report.js'
import { table } from './table.js'

const help = `npm run bench -- profiles [OPTIONS]

What a Go process with many goroutines pays for samples and for \`profile: 100%\`, and what it takes a keeper to merge a role's day.

  --goroutines N    of the process (200000)
  --seconds N       that it is measured for; a period has 300 (300)
  --profiles N      of the day, each of 10 s of all cores' work (288)
  --only NAMES      of go, merge, separated by commas (both)
  --output json     the figures as JSON instead of the table

Examples:
  npm run bench -- profiles
  npm run bench -- profiles --only merge --profiles 2880`

const parts = ['go', 'merge'] as const
const DISTINCT_PROFILES = 6
const DAY_MS = 86_400_000

export async function profilesBench(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      goroutines: { type: 'string', default: '200000' },
      seconds: { type: 'string', default: `${limits.profileIntervalMs / 1_000}` },
      profiles: { type: 'string', default: `${DAY_MS / limits.profileIntervalMs}` },
      only: { type: 'string', default: parts.join(',') },
      output: commonOptions.output,
      help: commonOptions.help,
    },
  })
  if (values.help) return console.log(help)
  const wanted = values.only.split(',').map((name) => oneOf('only', name, parts))
  const [goroutines, seconds] = [positive('goroutines', values.goroutines), positive('seconds', values.seconds)]
  const count = positive('profiles', values.profiles)
  const go = wanted.includes('go') ? await withFolder((folder) => goCost(folder, goroutines, seconds)) : undefined
  const merge = wanted.includes('merge') ? await withFolder((folder) => mergeCost(folder, count)) : undefined
  const percent = (cores: number): string => `${(cores * 100).toFixed(2)} % of a core`
  const rows = [
    ...(go
      ? [
          [`a program with ${goroutines} goroutines and the SDK`, percent(go.cores)],
          ['the same program without the SDK', percent(go.bareCores)],
        ]
      : []),
    ...(merge
      ? [
          [`\`keeper profile --since\` of ${count} profiles`, `${merge.commandMs.toFixed(0)} ms`],
          ['the same as pprof by HTTP', `${merge.pprofMs.toFixed(0)} ms`],
          ['the same for the page', `${merge.pageMs.toFixed(0)} ms`],
          ['the longest answer of /healthz meanwhile', `${merge.blockedMs.toFixed(0)} ms`],
        ]
      : []),
  ]
  await give(values, table(['WHAT', 'FIGURE'], rows), { go, merge })
}

/** All CPU of the program with the SDK, and of the same one without, which pays for Go's own collections too. */
async function goCost(
  folder: string,
  goroutines: number,
  seconds: number,
): Promise<{ cores: number; bareCores: number }> {
  const program = await buildGoService(join(folder, 'go'))
  const files = { 'shop/rest.yaml': 'bad: false\n', '_keeper/roles/shop/rest.yaml': 'profile: 100%\n' }
  const keeper = await KeeperProcess.start({
    dataDir: join(folder, 'data'),
    configDir: await writeTree(join(folder, 'config'), files),
  })
  const identity = { KEEPER_ENDPOINTS: keeper.endpoint, KEEPER_CLUSTER: 'shop', KEEPER_ROLE: 'rest' }
  const env = { ...identity, KEEPER_STATE_DIR: folder, CONNECTIONS: `${goroutines}` }
  const children = [[], ['127.0.0.1:0', join(folder, 'never')]].map((args) =>
    spawn(program, args, { env, stdio: 'ignore' }),
  )
  const list = async (): Promise<string> => (await keeperProcess(['profile', 'shop/rest', '--list'], identity)).stdout
  const used = (): Promise<number[]> => Promise.all(children.map(({ pid = 0 }) => fineCpuSeconds(pid)))
  try {
    await until('the first profiles', async () => (await list()).includes('mutex'), undefined, 2_000)
    progress(`two programs rest for ${seconds} s`)
    const before = await used()
    await pause(seconds * 1_000)
    const [cores = 0, bareCores = 0] = (await used()).map((spent, at) => (spent - (before[at] ?? 0)) / seconds)
    const rounds = (await list()).match(/goroutine .* routine/g)?.length ?? 0
    if (rounds <= Math.floor((seconds * 1_000) / limits.profileIntervalMs)) throw new Error('a period had no profile')
    return { cores, bareCores }
  } finally {
    for (const child of children) child.kill('SIGKILL')
    await keeper.kill('SIGTERM')
  }
}

/** Gives a keeper a day of real profiles of 30 processes. */
async function writeDay(folder: string, kept: string, count: number): Promise<void> {
  progress(`${DISTINCT_PROFILES} profiles of a busy Go program`)
  await writeGoProfiles(folder, DISTINCT_PROFILES, limits.backgroundProfileSeconds * 1_000)
  await mkdir(kept, { recursive: true })
  const index = Array.from({ length: count }, async (_, at) => {
    const file = join(folder, `cpu-${at % DISTINCT_PROFILES}.pb.gz`)
    await copyFile(file, join(kept, `p${at}.pb.gz`))
    const wallMs = Date.now() - Math.round(((count - at) * DAY_MS) / (count + 1))
    return {
      id: `p${at}`,
      instance: `push/room/room-${at % 30}`,
      revision: 1,
      wallMs,
      bytes: (await stat(file)).size,
    }
  })
  await writeFile(join(kept, 'index.json'), JSON.stringify(await Promise.all(index)))
}

async function mergeCost(
  folder: string,
  count: number,
): Promise<Record<'commandMs' | 'pprofMs' | 'pageMs' | 'blockedMs', number>> {
  const dataDir = join(folder, 'data')
  await (await KeeperProcess.start({ dataDir })).kill('SIGTERM')
  await writeDay(folder, join(dataDir, 'profiles'), count)
  const keeper = await KeeperProcess.start({ dataDir })
  async function get(path: string): Promise<void> {
    const response = await fetch(`http://${keeper.ready.http}${path}`)
    const body = await response.arrayBuffer()
    if (!response.ok) throw new Error(Buffer.from(body).toString())
  }
  const timeOf = async (work: () => Promise<void>): Promise<number> => {
    const began = performance.now()
    await work()
    return performance.now() - began
  }
  let blockedMs = 0
  async function medianOf(work: () => Promise<void>): Promise<number> {
    const times: number[] = []
    for (let round = 0; round < 5; round++) {
      const merged = timeOf(work).then((ms) => times.push(ms))
      while (times.length === round)
        blockedMs = Math.max(
          blockedMs,
          await Promise.race([merged.then(() => 0), timeOf(() => get('/healthz')).finally(() => pause(5))]),
        )
    }
    return median(times)
  }
  try {
    await get('/healthz')
    const commandMs = await medianOf(async () => {
      const { code, stderr } = await keeperProcess(['profile', 'push/room', '--since', '25h'], {
        KEEPER_ENDPOINTS: keeper.endpoint,
      })
      if (code !== 0) throw new Error(stderr)
    })
    const pprofMs = await medianOf(() => get('/v1/profiles/push/room/cpu?since=25h'))
    const pageMs = await medianOf(() => get('/v1/console/profile?target=push/room&kind=cpu&from=1'))
    return { commandMs, pprofMs, pageMs, blockedMs }
  } finally {
    await keeper.kill('SIGTERM')
  }
}
