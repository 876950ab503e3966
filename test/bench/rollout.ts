import { parseArgs } from 'node:util'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { until, withFolder } from '../harness/keeper-process.js'
import { coresDuring, openRole } from './joined-role.js'
import { commonOptions, give, median, pause, positive, progress } from './report.js'
import { table } from './table.js'

const help = `npm run bench -- rollout [OPTIONS]

Three keepers. How soon a config that 2 of 30 processes refuse is back everywhere, and what ten steps cost the leader.

  --processes N     for the ten steps (3000)
  --watch N         seconds of each step (5)
  --output json     the figures as JSON instead of the table`

export async function rolloutBench(argv: readonly string[]): Promise<void> {
  const { json, output } = commonOptions
  const { values } = parseArgs({
    args: [...argv],
    options: {
      processes: { type: 'string', default: '3000' },
      watch: { type: 'string', default: '5' },
      json,
      output,
      help: commonOptions.help,
    },
  })
  if (values.help) return console.log(help)
  const [processes, watchSeconds] = [positive('processes', values.processes), positive('watch', values.watch)]
  const figures = await withFolder(async (folder) => {
    const cluster = await KeeperCluster.begin(folder)
    try {
      return { backMs: await goingBack(cluster, folder), ...(await tenSteps(cluster, folder, processes, watchSeconds)) }
    } finally {
      await cluster.end()
    }
  })
  const { backMs, restCores, rolloutCores } = figures
  const rows = [
    [
      'back everywhere after the first refusal',
      `${Math.round(median(backMs))} ms, at most ${Math.round(Math.max(...backMs))} ms`,
    ],
    [`the leader with ${processes} processes at rest`, `${(restCores * 100).toFixed(1)} % of a core`],
    ['the same during ten steps', `${(rolloutCores * 100).toFixed(1)} % of a core`],
  ]
  await give(values, table(['WHAT', 'FIGURE'], rows), { ...figures, medianBackMs: median(backMs) })
}

async function goingBack(cluster: KeeperCluster, folder: string): Promise<number[]> {
  const { apply, seen, leave } = await openRole(
    cluster,
    folder,
    'small',
    30,
    'rollout: { steps: [1, 50%], watch: 200ms }',
  )
  const times: number[] = []
  for (let n = 1; n <= 5; n++) {
    seen.refusedAt = 0
    await apply({ n, refusedBy: [15 + n, 29] }, 5)
    await until('the old value everywhere', async () => seen.changed.size === 0)
    times.push(seen.changedAt - seen.refusedAt)
  }
  await leave()
  return times
}

async function tenSteps(
  cluster: KeeperCluster,
  folder: string,
  count: number,
  watchSeconds: number,
): Promise<{ restCores: number; rolloutCores: number }> {
  const steps = Array.from({ length: 9 }, (_, at) => `${at + 1}0%`)
  const { apply, leave } = await openRole(
    cluster,
    folder,
    'large',
    count,
    `rollout: { steps: [${steps}], watch: ${watchSeconds}s }`,
  )
  await pause(5_000)
  progress('at rest')
  const restCores = await coresDuring(cluster, () => pause(20_000))
  progress('ten steps')
  const rolloutCores = await coresDuring(cluster, () => apply({ n: 1 }, 0))
  await leave()
  return { restCores, rolloutCores }
}
