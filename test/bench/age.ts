import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { keeperCommand } from '../harness/command-line.js'
import { readCpu } from '../harness/cpu-time.js'
import { KeeperProcess, withFolder } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'
import { commonOptions, give, positive, progress } from './report.js'

const help = `npm run bench -- age [--publishes 15000] [--profile DIR] [--output json]

One keeper gets so many publishes. After a hundredth, a tenth and all of them, each command runs 100 times in this process.
Prints its time and the keeper's CPU time for each run, and their ratio to those at the first age.`

const RUNS = 100
/** Publishes that run at a time, each from a source of its own. */
const SOURCES = 4
const readers = ['events', 'status', 'history push-0/room', 'get push-0/room']

interface Cost {
  readonly command: string
  readonly publishes: number
  readonly wallMs: number
  readonly keeperCpuMs: number
}

/** The bench of a keeper with a long history. */
export async function ageBench(argv: readonly string[]): Promise<void> {
  const { output, help: helpOption } = commonOptions
  const profile = { type: 'string' } as const
  const options = { publishes: { type: 'string', default: '15000' }, output, profile, help: helpOption } as const
  const { values } = parseArgs({ args: [...argv], options })
  if (values.help) return console.log(help)
  const oldest = positive('publishes', values.publishes)
  await withFolder(async (folder) => {
    const nodeFlags = values.profile ? ['--cpu-prof', `--cpu-prof-dir=${values.profile}`] : []
    const keeper = await KeeperProcess.start({ dataDir: join(folder, 'data'), nodeFlags })
    let publishes = 0
    const run = async (args: readonly string[]): Promise<void> => {
      const { code, stderr } = await keeperCommand(args, { KEEPER_ENDPOINTS: keeper.endpoint })
      if (code !== 0) throw new Error(`keeper ${args.join(' ')} ended with ${code}: ${stderr}`)
    }
    const publish = async (source = 0): Promise<void> => {
      const files = { [`push-${source}/room.yaml`]: `maxConnections: ${++publishes}` }
      await run(['apply', await writeTree(join(folder, `config-${source}`), files), '--source', `git-${source}`])
    }
    const costOf = async (command: string, once: () => Promise<void>): Promise<Cost> => {
      const [beganMs, beganCpu] = [performance.now(), readCpu(keeper.pid).own]
      for (let runs = 0; runs < RUNS; runs++) await once()
      const keeperCpuMs = ((readCpu(keeper.pid).own - beganCpu) * 1_000) / RUNS
      return { command, publishes, wallMs: (performance.now() - beganMs) / RUNS, keeperCpuMs }
    }
    const costs: Cost[] = []
    try {
      for (const age of [oldest / 100, oldest / 10, oldest]) {
        progress(`publishing until ${age}`)
        const publishUntil = async (source: number): Promise<void> => {
          while (publishes < age) await publish(source)
        }
        await Promise.all(Array.from({ length: SOURCES }, (_, source) => publishUntil(source)))
        costs.push(await costOf('apply', publish))
        for (const command of readers) costs.push(await costOf(command, () => run(command.split(' '))))
      }
    } finally {
      await keeper.kill('SIGTERM')
    }
    const lines = ['apply', ...readers].flatMap((command) =>
      costs
        .filter((cost) => cost.command === command)
        .map((cost, _, [first = cost]) => {
          const shown = (figure: 'wallMs' | 'keeperCpuMs'): string =>
            `${cost[figure].toFixed(1)} ms (${(cost[figure] / first[figure]).toFixed(2)})`
          return `${command} after ${cost.publishes} publishes: ${shown('wallMs')} · keeper's CPU ${shown('keeperCpuMs')}`
        }),
    )
    await give(values, lines.join('\n'), { costs })
  })
}
