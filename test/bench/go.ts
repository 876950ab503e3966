import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { go } from '../harness/go.js'
import { KeeperProcess, residentBytes, withFolder } from '../harness/keeper-process.js'
import { fineCpuSeconds } from './load/cpu-clock.js'
import { commonOptions, give, pause, positive, progress } from './report.js'
import { table } from './table.js'

const help = `npm run bench -- go [--seconds 180] [--output json]

CPU and memory of a Go service at rest, beside an empty Go program. The service has a config and a list of peers, reports its load,
and is active. Go collects garbage every two minutes, so a shorter time shows too little.`

const sdk = join(import.meta.dirname, '../../sdk/go')

async function measure(
  child: ChildProcess,
  seconds: number,
): Promise<{ share: number; bytes: number; ownBytes: number }> {
  const { pid = 0, stdout } = child
  if (stdout) await once(stdout, 'data', { signal: AbortSignal.timeout(30_000) })
  const before = await fineCpuSeconds(pid)
  await pause(seconds * 1_000)
  const share = ((await fineCpuSeconds(pid)) - before) / seconds
  // The rest is code, which processes of one program share.
  const ownBytes = 1_024 * Number(/RssAnon:\s+(\d+)/.exec(await readFile(`/proc/${pid}/status`, 'utf8'))?.[1])
  return { share, bytes: await residentBytes(pid), ownBytes }
}

/** The bench of the Go SDK at rest. */
export async function goBench(argv: readonly string[]): Promise<void> {
  const options = {
    seconds: { type: 'string', default: '180' },
    output: commonOptions.output,
    help: commonOptions.help,
  } as const
  const { values } = parseArgs({ args: [...argv], options })
  if (values.help) return console.log(help)
  const seconds = positive('seconds', values.seconds)
  await withFolder(async (folder) => {
    await go(['build', '-o', folder, './internal/bench/...'], sdk)
    await go(['build', '-tags', 'grpcnotrace', '-o', join(folder, 'small'), './internal/bench/rest'], sdk, {
      CGO_ENABLED: '0',
    })
    await mkdir(join(folder, 'config/push'), { recursive: true })
    await writeFile(join(folder, 'config/push/room.yaml'), 'maxConnections: 1000\n')
    const keeper = await KeeperProcess.start({ dataDir: join(folder, 'data'), configDir: join(folder, 'config') })
    const env = {
      KEEPER_ENDPOINTS: keeper.endpoint,
      KEEPER_CLUSTER: 'push',
      KEEPER_ROLE: 'room',
      KEEPER_STATE_DIR: folder,
    }
    const start = (name: string): ChildProcess =>
      spawn(join(folder, name), { env, stdio: ['ignore', 'pipe', 'inherit'] })
    const children = ['empty', 'rest', 'small'].map(start)
    try {
      progress(`three programs rest for ${seconds} s`)
      const [empty, ...services] = await Promise.all(children.map((child) => measure(child, seconds)))
      const builds = services.map(({ share, bytes, ownBytes }, at) => ({
        name: at === 0 ? 'default' : 'small',
        share,
        bytes: bytes - (empty?.bytes ?? 0),
        ownBytes: ownBytes - (empty?.ownBytes ?? 0),
      }))
      const rows = builds.map(({ name, share, bytes, ownBytes }) => [
        name === 'default' ? 'go build' : 'CGO_ENABLED=0 go build -tags grpcnotrace',
        (100 * share).toFixed(3),
        ...[bytes, ownBytes].map((size) => (size / 1e6).toFixed(1)),
      ])
      await give(values, table(['BUILD', '% OF A CORE', 'MB ABOVE AN EMPTY PROGRAM', 'NOT SHARED'], rows), { builds })
    } finally {
      for (const child of children) child.kill('SIGKILL')
      await keeper.kill('SIGTERM')
    }
  })
}
