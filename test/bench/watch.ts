import { parseArgs } from 'node:util'
import { limits } from '../../keeper/src/base/limits.js'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { withFolder } from '../harness/keeper-process.js'
import { coresDuring, openRole } from './joined-role.js'
import { commonOptions, give, pause, positive, progress } from './report.js'
import { table } from './table.js'

const help = `npm run bench -- watch [OPTIONS]

Three keepers, and a role without \`rollout\` or agents. What the minute in which a change is watched costs the leader.
The minute begins when all processes have the change, so it lacks the push.

  --processes N     (3000)
  --errors          the role names its errors
  --output json     the figures as JSON instead of the table`

const COUNTED = JSON.stringify({ errors: { failed: 'requests_total{status=~"5.."}', all: 'requests_total' } })
const SETTLE_MS = 10_000
/** Measured before the watch and after it, because a machine's speed drifts. */
const REST_MS = 30_000

export async function watchBench(argv: readonly string[]): Promise<void> {
  const { json, output } = commonOptions
  const { values } = parseArgs({
    args: [...argv],
    options: {
      processes: { type: 'string', default: '3000' },
      errors: { type: 'boolean' },
      json,
      output,
      help: commonOptions.help,
    },
  })
  if (values.help) return console.log(help)
  const processes = positive('processes', values.processes)
  const { restCores, watchCores } = await withFolder(async (folder) => {
    const cluster = await KeeperCluster.begin(folder)
    return await measure(cluster, folder, processes, values.errors ? COUNTED : '{}').finally(() => cluster.end())
  })
  const addedCores = watchCores - restCores
  const share = (cores: number): string => `${(cores * 100).toFixed(1)} % of a core`
  const rows = [
    [`the leader with ${processes} processes at rest`, share(restCores)],
    ['the same during a watch', share(watchCores)],
    ['the watch alone', share(addedCores)],
  ]
  await give(values, table(['WHAT', 'FIGURE'], rows), { restCores, watchCores, addedCores })
}

async function measure(
  cluster: KeeperCluster,
  folder: string,
  count: number,
  roleFile: string,
): Promise<{ restCores: number; watchCores: number }> {
  const { apply, leave } = await openRole(cluster, folder, 'large', count, roleFile)
  const during = (what: string, ms: number): Promise<number> => {
    progress(what)
    return coresDuring(cluster, () => pause(ms))
  }
  await pause(SETTLE_MS)
  const before = await during('at rest', REST_MS)
  await apply({ n: 1 }, 0)
  const watchCores = await during('the watch', limits.changeWatchMs)
  await pause(SETTLE_MS)
  await requireGoodVerdict(cluster)
  const after = await during('at rest again', REST_MS)
  await leave()
  return { restCores: (before + after) / 2, watchCores }
}

/** A watch that goes on would count as rest. */
async function requireGoodVerdict({ endpoints }: KeeperCluster): Promise<void> {
  const client = new KeeperClient(endpoints)
  const request = { names: ['large/room'], share: 1, settled: true, timeoutMs: 1 }
  try {
    for await (const { ended, verdict } of await client.watch('changes', 'Follow', request))
      if (ended && verdict?.state !== 'good') throw new Error(`the verdict is not good: ${JSON.stringify(verdict)}`)
  } finally {
    client.close()
  }
}
