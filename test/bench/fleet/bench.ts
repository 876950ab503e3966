import { parseArgs } from 'node:util'
import { hasGo } from '../../harness/go.js'
import { type Contender, contenders, publish } from '../crowd/contenders.js'
import { Crowd } from '../crowd/crowd.js'
import {
  commonOptions,
  give,
  inTurn,
  medianOfEach,
  oneOf,
  pause,
  positive,
  progress,
  releaseHelp,
  releaseOption,
  UsageError,
} from '../report.js'
import { Cluster, serverTls } from '../subjects/cluster.js'
import { withScratch } from '../subjects/scratch.js'
import { table } from '../table.js'
import { applyScene, listsScene } from './commands.js'
import type { Figures, Stage } from './stage.js'
import { valueScene } from './value.js'

const help = `npm run bench -- fleet [OPTIONS]

Go processes join three fresh members, each on a connection of its own, and watch one config. They use Keeper's SDK or
etcd's clientv3. A round has the median of the first changes after the joins, or of as many commands.

Scenes:
  value   one value of 500 bytes, from the request until the publisher knows that every process has it. Keeper's publisher
          waits as \`apply --wait\` does. Each of etcd's clients confirms by a put, and its publisher watches those keys.
          The last callback of etcd is that of a bare watch, for which nobody confirms.
  apply   the whole commands \`keeper plan\` and \`keeper apply --wait\`, after one edit among --configs
  lists   the whole commands \`keeper ps\`, \`ledger\`, \`status\` and \`discover\`

  --sessions N      (3000)
  --scenes NAMES    separated by commas (value)
  --configs N       (1000)
  --changes N       changes or commands in a round (5)
  --only NAMES      of keeper and etcd, separated by commas (keeper,etcd)
  --rounds N        the table has medians; the order of the subjects reverses with each round (3)
  --tls             TLS on the client ports
${releaseHelp}
  --node-flags=...  for the keepers; they are then stopped with SIGTERM, so that they write their profiles
  --json FILE       the figures as JSON, beside the table
  --output json     the figures as JSON instead of the table

Examples:
  npm run bench -- fleet --sessions 300
  npm run bench -- fleet --only keeper --keeper 0.14.0 --sessions 1000 --scenes apply,lists`

const scenes = { value: valueScene, apply: applyScene, lists: listsScene } as const
type Scene = keyof typeof scenes

const { members: _, ...common } = commonOptions
const options = {
  ...common,
  ...releaseOption,
  only: { type: 'string', default: 'keeper,etcd' },
  sessions: { type: 'string', default: '3000' },
  scenes: { type: 'string', default: 'value' },
  configs: { type: 'string', default: '1000' },
  changes: { type: 'string', default: '5' },
  tls: { type: 'boolean', default: false },
  'node-flags': { type: 'string', default: '' },
} as const

interface Plan extends Pick<Stage, 'sessions' | 'configs' | 'changes'> {
  readonly scenes: readonly Scene[]
  readonly stopSignal: NodeJS.Signals
}

const joinDeadlineMs = 120_000
/** A keeper counts a burst of joins as over after 2 s. */
const settleMs = 3_000

export async function fleetBench(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({ args: [...argv], options })
  if (values.help) return console.log(help)
  if (!hasGo) throw new UsageError('no go on the PATH: install Go')
  const keeperFlags = values['node-flags'].split(' ').filter(Boolean)
  const plan: Plan = {
    sessions: positive('sessions', values.sessions),
    configs: positive('configs', values.configs),
    changes: positive('changes', values.changes),
    scenes: values.scenes.split(',').map((name) => oneOf('scenes', name, Object.keys(scenes) as Scene[])),
    stopSignal: keeperFlags.length > 0 ? 'SIGTERM' : 'SIGKILL',
  }
  await withScratch(async (folder) => {
    const tls = values.tls ? serverTls(folder) : undefined
    const all = await contenders(
      { only: values.only, clients: ['go'], keeper: values.keeper, keeperFlags, tls },
      folder,
    )
    const rounds = new Map(all.map((one): [Contender, Figures[]] => [one, []]))
    for (let round = 0; round < positive('rounds', values.rounds); round++)
      for (const contender of inTurn(all, round)) {
        const figures = await play(contender, plan)
        const shown = Object.entries(figures).map(([name, value]) => `${name} ${value.toFixed(1)}`)
        progress(`round ${round + 1}, ${contender.name}: ${shown.join(', ')}`)
        rounds.get(contender)?.push(figures)
      }
    const measured = all.map((one) => ({ subject: one.name, medians: medianOfEach(rounds.get(one) ?? []) }))
    await give(values, render(measured), { options: plan, measured })
  })
}

function play({ make, generator, client, tree }: Contender, plan: Plan): Promise<Figures> {
  return withScratch(async (folder) => {
    const blueprint = await make(folder)
    const { kind, endpoints, ca } = blueprint
    const cluster = await Cluster.start(blueprint)
    let crowd: Crowd | undefined
    try {
      await publish(blueprint, 0)
      const size = { sessions: plan.sessions, processes: 2, deadlineMs: joinDeadlineMs }
      // Without its variables, the generator keeps no log of gRPC's messages, which etcd's has not either.
      crowd = await Crowd.start({ argv: generator.argv }, { kind, client, endpoints, ca, tree, retryMs: 1_000 }, size)
      await crowd.order('go')
      const { joinedAt } = await crowd.reportWhen(
        (report) => report.joinedAt.length === plan.sessions,
        Date.now() + joinDeadlineMs,
      )
      if (joinedAt.length < plan.sessions) throw new Error(`only ${joinedAt.length} processes joined`)
      await pause(settleMs)
      const stage: Stage = { ...plan, cluster, crowd, folder, tree }
      const played: Figures[] = []
      for (const scene of plan.scenes)
        if (scene === 'value' || kind === 'keeper') played.push(await scenes[scene](stage))
      return Object.assign({}, ...played)
    } finally {
      // The crowd leaves first, because etcd's clients would each report the loss of their server.
      await crowd?.end()
      await cluster.stop(plan.stopSignal)
    }
  })
}

/** The medians of each subject, then the ratios of the first to each other. */
function render(measured: readonly { readonly subject: string; readonly medians: Figures }[]): string {
  const [first, ...others] = measured
  const rows = Object.entries(first?.medians ?? {}).map(([name, own]) => [
    name,
    ...measured.map(({ medians }) => medians[name]?.toFixed(1) ?? '–'),
    ...others.map(({ medians }) => (medians[name] ? (own / medians[name]).toFixed(2) : '–')),
  ])
  const ratios = others.map(({ subject }) => `${first?.subject}/${subject}`)
  return table(['', ...measured.map(({ subject }) => subject), ...ratios], rows)
}
