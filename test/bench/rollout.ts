import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { Keeper } from '@keeper/sdk'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { cpuSeconds, until, withFolder } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'
import { commonOptions, give, median, pause, positive, progress } from './report.js'
import { table } from './table.js'

const help = `npm run bench -- rollout [OPTIONS]

Three keepers. How soon a config that 2 of 30 processes refuse is back everywhere, and what ten steps cost the leader.

  --processes N     for the ten steps (3000)
  --watch N         seconds of each step (5)
  --output json     the figures as JSON instead of the table`

interface Value {
  readonly n: number
  readonly refusedBy?: readonly number[]
}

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

/** The role NAME/room with its processes, spread evenly over the keepers. */
async function openRole({ endpoints }: KeeperCluster, folder: string, name: string, count: number, rollout: string) {
  async function apply(value: Value, exit: number): Promise<void> {
    const files = {
      [`_keeper/roles/${name}/room.yaml`]: `rollout: ${rollout}`,
      [`${name}/room.json`]: JSON.stringify(value),
    }
    const args = ['apply', await writeTree(join(folder, name), files), '--wait', '100%', '--release', `${name}/room`]
    const { code, stdout, stderr } = await keeperCommand(args, { KEEPER_ENDPOINTS: endpoints.join(',') })
    if (code !== exit) throw new Error(`keeper apply ended with ${code}: ${stdout}${stderr}`)
  }
  await apply({ n: 0 }, 0)
  const seen = { refusedAt: 0, changedAt: 0, changed: new Set<number>() }
  const joined: Keeper[] = []
  let next = 0
  async function joinNext(): Promise<void> {
    for (let at = next++; at < count; at = next++) {
      const keeper = await Keeper.join({
        cluster: name,
        role: 'room',
        instance: `room-${at}`,
        endpoints: [endpoints[at % endpoints.length] ?? ''],
        stateDir: false,
        profiling: false,
        // Thousands of sessions in one process would each measure its event loop.
        program: { usage: () => undefined },
        logger: { info() {}, warn() {} },
      })
      joined.push(keeper)
      const validate = ({ refusedBy }: Value) => {
        if (!refusedBy?.includes(at)) return
        seen.refusedAt ||= performance.now()
        throw new Error('not here')
      }
      const config = await keeper.config<Value>(`${name}/room`, { validate })
      config.onUpdate(({ n }) => {
        seen.changed[n === 0 ? 'delete' : 'add'](at)
        seen.changedAt = performance.now()
      })
    }
  }
  progress(`${count} processes join`)
  await Promise.all(Array.from({ length: 30 }, joinNext))
  return { apply, seen, leave: () => Promise.all(joined.map((keeper) => keeper.leave())) }
}

async function goingBack(cluster: KeeperCluster, folder: string): Promise<number[]> {
  const { apply, seen, leave } = await openRole(cluster, folder, 'small', 30, '{ steps: [1, 50%], watch: 200ms }')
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
    `{ steps: [${steps}], watch: ${watchSeconds}s }`,
  )
  async function coresDuring(work: () => Promise<unknown>): Promise<number> {
    const leader = await cluster.leader()
    const { pid } = cluster.process(leader)
    const [before, began] = [await cpuSeconds(pid), performance.now()]
    await work()
    if ((await cluster.leader()) !== leader) progress('the leader changed: this figure is too low')
    return ((await cpuSeconds(pid)) - before) / ((performance.now() - began) / 1_000)
  }
  await pause(5_000)
  progress('at rest')
  const restCores = await coresDuring(() => pause(20_000))
  progress('ten steps')
  const rolloutCores = await coresDuring(() => apply({ n: 1 }, 0))
  await leave()
  return { restCores, rolloutCores }
}
