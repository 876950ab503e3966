import { parseArgs } from 'node:util'
import { hasGo } from '../../harness/go.js'
import { commonOptions, give, oneOf, positive, releaseHelp, releaseOption, UsageError } from '../report.js'
import { serverTls } from '../subjects/cluster.js'
import { withScratch } from '../subjects/scratch.js'
import { type Choice, contenders } from './contenders.js'
import { clients } from './messages.js'
import { measure, type Plan } from './rounds.js'
import { scenes } from './scenes.js'
import { render } from './tables.js'

const help = `npm run bench -- crowd [OPTIONS]

Thousands of sessions join three fresh members at the same instant, each on a connection of its own. A Keeper session reads a
config of 1 KB and becomes active. A ZooKeeper session makes an ephemeral node and reads the config with a watch. An etcd session
takes a lease, puts a key under it, reads the config and watches it. Every TTL is 15 s. The floor is three bare node:http2
servers that exchange a keeper's frames with the lean client.

Clients:
  lean           written here, on bare sockets or node:http2: the least that a join needs
  go             the Go SDK, etcd's clientv3 and go-zookeeper, each with its defaults
  node           the Node SDK with its defaults
A subject that has none of the wanted clients gets the lean one. A release gets its Node SDK.

Scenes:
  join           the time until all have joined, failures, hellos, elections, peak memory, and CPU until 1 s after the last
                 join. Beside an SDK, an operator reads a key from Keeper every 250 ms, on a new connection.
  rest           CPU and memory of the three servers while the sessions do nothing. The CPU is the median of three parts.
  kill-follower  SDKs only: the follower with most sessions gets --signal
  kill-leader    SDKs only: the leader gets --signal
  restart        SDKs only: all three get SIGKILL and start again
Each of the last three has a fresh cluster. A lost session is one that a keeper did not resume.

  --sessions N      (2000)
  --scenes NAMES    separated by commas (join,rest)
  --only NAMES      of keeper, etcd, zookeeper, floor, separated by commas; all that are installed by default
  --rounds N        the tables have medians; the order of the subjects reverses with each round (3)
  --tls             TLS on the client ports
  --clients NAMES   separated by commas (go if Go is installed, else node)
  --sdk NAME        in place of --clients: go, node, or a release whose Node SDK joins this tree's keepers
${releaseHelp}
  --processes N     generators (2)
  --retry           a failed join starts again after 1 s, as under a supervisor; it still counts as failed
  --signal NAME     SIGKILL, SIGTERM or SIGSTOP (SIGKILL)
  --publish         publishes a value while the sessions move; a Node SDK also counts values that come twice
  --deadline S      a scene ends after so many seconds and reports how far it got (120)
  --settle S        seconds between the joins and the rest (15)
  --rest S          seconds of rest (20)
  --memory-after S  seconds between the joins and the reading of the memory at rest (--settle and --rest together)
  --together        the clusters of all subjects rest at the same time, which saves the waiting
  --node-flags=...  for the keepers; they are then stopped with SIGTERM, so that they write their profiles
  --json FILE       the figures as JSON, beside the tables; a time that never came is null
  --output json     the figures as JSON instead of the tables

"Dials" is the kernel's count for the whole machine without the operator's, so it needs a quiet machine, and it includes
dials between members. "Connections" is what the generator sees: with the Go SDK only those whose handshakes are done, and
with clientv3 one for each client.

Examples:
  npm run bench -- crowd
  npm run bench -- crowd --clients lean,go,node --keeper 0.12.0 --scenes join
  npm run bench -- crowd --scenes rest --together --rounds 1 --settle 30 --rest 60 --memory-after 120
  npm run bench -- crowd --tls --scenes join
  npm run bench -- crowd --only keeper --sessions 3000 --scenes kill-follower,kill-leader,restart
  npm run bench -- crowd --only keeper --sdk node --scenes kill-follower --signal SIGSTOP --publish
  npm run bench -- crowd --only keeper --sdk 0.2.0 --retry --scenes join
  npm run bench -- crowd --only keeper --keeper 0.2.0 --sdk node
  npm run bench -- crowd --only keeper --rounds 1 --scenes join --node-flags='--cpu-prof --cpu-prof-dir=profiles'`

const { members: _, ...common } = commonOptions
const options = {
  ...common,
  sessions: { type: 'string', default: '2000' },
  scenes: { type: 'string', default: 'join,rest' },
  tls: { type: 'boolean', default: false },
  clients: { type: 'string', default: hasGo ? 'go' : 'node' },
  sdk: { type: 'string' },
  ...releaseOption,
  processes: { type: 'string', default: '2' },
  retry: { type: 'boolean', default: false },
  signal: { type: 'string', default: 'SIGKILL' },
  publish: { type: 'boolean', default: false },
  deadline: { type: 'string', default: '120' },
  settle: { type: 'string', default: '15' },
  rest: { type: 'string', default: '20' },
  'memory-after': { type: 'string' },
  together: { type: 'boolean', default: false },
  'node-flags': { type: 'string', default: '' },
} as const

const signals = ['SIGKILL', 'SIGTERM', 'SIGSTOP'] as const

/** The bench of a crowd that joins at once. */
export async function crowdBench(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({ args: [...argv], options })
  if (values.help) return console.log(help)
  const keeperFlags = values['node-flags'].split(' ').filter(Boolean)
  const [settle, rest] = [positive('settle', values.settle), positive('rest', values.rest)]
  const plan: Plan = {
    sessions: Math.ceil(positive('sessions', values.sessions)),
    processes: Math.ceil(positive('processes', values.processes)),
    rounds: positive('rounds', values.rounds),
    scenes: values.scenes.split(',').map((name) => oneOf('scenes', name, scenes)),
    deadlineMs: positive('deadline', values.deadline) * 1_000,
    settleMs: settle * 1_000,
    restMs: rest * 1_000,
    memoryAfterMs: positive('memory-after', values['memory-after'] ?? `${settle + rest}`) * 1_000,
    together: values.together,
    retryMs: values.retry ? 1_000 : 0,
    signal: oneOf('signal', values.signal, signals),
    publish: values.publish,
    stopSignal: keeperFlags.length > 0 ? 'SIGTERM' : 'SIGKILL',
  }
  const load = loadOf(values)
  if (load.clients.includes('go') && !hasGo)
    throw new UsageError('no go on the PATH: install Go, or use --clients lean,node')
  await withScratch(async (folder) => {
    const tls = values.tls ? serverTls(folder) : undefined
    const all = await contenders({ only: values.only, ...load, keeper: values.keeper, keeperFlags, tls }, folder)
    const measured = await measure(all, plan)
    const titles = Object.fromEntries(all.map(({ name, title }) => [name, title]))
    const head = [
      `${plan.sessions} sessions, ${tls ? 'TLS' : 'no TLS'}, rounds: ${plan.rounds}`,
      ...all.map(({ name, title }) => `${name}: ${title}`),
    ]
    const troubled = measured
      .flatMap(({ rounds }) => rounds)
      .reduce((sum, { failed, lost, away }) => sum + (failed || 0) + (lost || 0) + (away || 0), 0)
    const text = `${head.join('; ')}\n\n${render(measured)}`
    await give(values, text, { options: { ...plan, tls: values.tls, clients: titles }, measured, troubled })
  })
}

function loadOf(values: { sdk?: string; clients: string }): Pick<Choice, 'clients' | 'sdkRelease'> {
  const { sdk } = values
  if (sdk === undefined) return { clients: values.clients.split(',').map((name) => oneOf('clients', name, clients)) }
  return sdk === 'go' || sdk === 'node' ? { clients: [sdk] } : { clients: ['node'], sdkRelease: sdk }
}
