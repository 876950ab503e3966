import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { keeperProcess } from '../harness/command-line.js'
import { ownCpuSeconds } from '../harness/cpu-time.js'
import { KeeperProcess, until, withFolder } from '../harness/keeper-process.js'
import { buildRelease, newestRelease } from '../harness/older-keeper.js'
import { writeTree } from '../harness/tree.js'
import { commonOptions, give, median, positive } from './report.js'

const help = `npm run bench -- commands [--rounds 15] [--output json]

Wall and CPU time of \`keeper kv get\`, \`get\`, \`status\`, \`ps\`, \`plan\` and \`apply\` as whole processes, in pairs with
those of the newest release. Both ask one keeper of this tree. \`plan\` and \`apply\` find no change in a directory of one file.`

const commands = ['kv get job/leader', 'get push/room', 'status', 'ps', 'plan DIR', 'apply DIR']

interface Times {
  readonly wallMs: number
  readonly cpuMs: number
}

interface Pair {
  readonly own: Times
  readonly released: Times
}

/** Runs a command of `program`, or of this tree. Throws if it fails. */
async function timed(args: readonly string[], endpoint: string, program?: string): Promise<Times> {
  const beganMs = performance.now()
  const beganCpuSeconds = ownCpuSeconds()
  // Node would read the further CAs of this machine at each start.
  const env = { KEEPER_ENDPOINTS: endpoint, NODE_EXTRA_CA_CERTS: '' }
  const { code, stderr } = await keeperProcess([...args], env, program)
  if (code !== 0) throw new Error(`keeper ${args.join(' ')} ended with ${code}: ${stderr}`)
  return { wallMs: performance.now() - beganMs, cpuMs: (ownCpuSeconds() - beganCpuSeconds) * 1_000 }
}

const summary = (pairs: readonly Pair[], time: keyof Times) => ({
  own: median(pairs.map(({ own }) => own[time])),
  released: median(pairs.map(({ released }) => released[time])),
  ratio: median(pairs.map(({ own, released }) => own[time] / released[time])),
})

const shown = ({ own, released, ratio }: ReturnType<typeof summary>): string =>
  `${own.toFixed(0)} ms, ${ratio.toFixed(2)} of ${released.toFixed(0)} ms in ${newestRelease.version}`

/** The bench of the command line's start. */
export async function commandsBench(argv: readonly string[]): Promise<void> {
  const options = {
    rounds: { type: 'string', default: '15' },
    output: commonOptions.output,
    help: commonOptions.help,
  } as const
  const { values } = parseArgs({ args: [...argv], options })
  if (values.help) return console.log(help)
  const rounds = positive('rounds', values.rounds)
  const { program } = await buildRelease(newestRelease)
  await withFolder(async (folder) => {
    const configDir = await writeTree(join(folder, 'config'), { 'push/room.yaml': 'maxConnections: 1000' })
    const keeper = await KeeperProcess.start({ dataDir: join(folder, 'data') })
    const measured = []
    try {
      await until('the first key', () => timed(['kv', 'put', 'job/leader', 'n3'], keeper.endpoint).catch(() => false))
      await timed(['apply', configDir], keeper.endpoint)
      for (const command of commands) {
        const args = command.split(' ').map((word) => (word === 'DIR' ? configDir : word))
        // The first run fills the cache of compiled code.
        for (const one of [undefined, program]) await timed(args, keeper.endpoint, one)
        const pairs: Pair[] = []
        while (pairs.length < rounds)
          pairs.push({
            own: await timed(args, keeper.endpoint),
            released: await timed(args, keeper.endpoint, program),
          })
        measured.push({ command, wallMs: summary(pairs, 'wallMs'), cpuMs: summary(pairs, 'cpuMs') })
      }
    } finally {
      await keeper.kill('SIGKILL')
    }
    const lines = measured.map(
      ({ command, wallMs, cpuMs }) => `keeper ${command}: wall ${shown(wallMs)} · CPU ${shown(cpuMs)}`,
    )
    await give(values, lines.join('\n'), { measured })
  })
}
