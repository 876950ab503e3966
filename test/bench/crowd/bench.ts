import { parseArgs } from 'node:util'
import { hasGo } from '../../harness/go.js'
import { commonOptions, give, positive, progress, UsageError } from '../report.js'
import { Cluster, serverTls } from '../subjects/cluster.js'
import { withScratch } from '../subjects/scratch.js'
import { type Contender, contenders, publish } from './contenders.js'
import { Crowd } from './crowd.js'
import { type Figures, fail, faults, join, rest, type Scene, type Settings, scenes } from './scenes.js'
import { type Measured, render, summary } from './tables.js'

const help = `npm run bench -- crowd [OPTIONS]

Thousands of sessions join three fresh members at the same instant, each on a connection of its own. A Keeper session uses the
SDK's default options, reads a config of 1 KB and calls run. A ZooKeeper session makes an ephemeral node and reads the config with
a watch. An etcd session takes a lease, puts a key under it, reads the config and watches it. Every TTL is 15 s.

Scenes:
  join           the time until all have joined, failures, hellos, elections, and CPU until 1 s after the last join.
                 Meanwhile an operator reads a key from Keeper every 250 ms, on a new connection.
  rest           CPU and memory of the three servers while the sessions do nothing
  kill-follower  Keeper only: the follower with most sessions gets --signal
  kill-leader    Keeper only: the leader gets --signal
  restart        Keeper only: all three get SIGKILL and start again
Each of the last three has a fresh cluster. A lost session is one that a keeper did not resume.

  --sessions N      (2000)
  --scenes NAMES    separated by commas (join,rest)
  --only NAMES      of keeper, etcd, zookeeper, separated by commas; all that are installed by default
  --rounds N        the tables have medians; the order of the subjects reverses with each round (3)
  --tls             TLS on the client ports
  --sdk NAME        generates Keeper's load: go, node, or a release for its Node SDK (go if Go is installed, else node)
  --keeper VERSION  the keepers of that release as a further subject, with its own SDK
  --processes N     generators (2)
  --retry           a failed join starts again after 1 s, as under a supervisor; it still counts as failed
  --signal NAME     SIGKILL, SIGTERM or SIGSTOP (SIGKILL)
  --publish         publishes a value while the sessions move; a Node SDK also counts values that come twice
  --deadline S      a scene ends after so many seconds and reports how far it got (120)
  --settle S        seconds between the joins and the rest (15)
  --rest S          seconds of rest (20)
  --node-flags=...  for the keepers; they are then stopped with SIGTERM, so that they write their profiles
  --json FILE       the figures as JSON, beside the tables; a time that never came is null
  --output json     the figures as JSON instead of the tables

The Go generator counts a connection when its TCP and TLS handshakes are done. The Node generator counts every dial.

Examples:
  npm run bench -- crowd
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
  sdk: { type: 'string', default: hasGo ? 'go' : 'node' },
  keeper: { type: 'string' },
  processes: { type: 'string', default: '2' },
  retry: { type: 'boolean', default: false },
  signal: { type: 'string', default: 'SIGKILL' },
  publish: { type: 'boolean', default: false },
  deadline: { type: 'string', default: '120' },
  settle: { type: 'string', default: '15' },
  rest: { type: 'string', default: '20' },
  'node-flags': { type: 'string', default: '' },
} as const

const signals = ['SIGKILL', 'SIGTERM', 'SIGSTOP'] as const

export interface Plan extends Settings {
  readonly scenes: readonly Scene[]
  readonly rounds: number
  /** Ends the servers after a round. */
  readonly stopSignal: NodeJS.Signals
}

/** The bench of a crowd that joins at once. */
export async function crowdBench(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({ args: [...argv], options })
  if (values.help) return console.log(help)
  const keeperFlags = values['node-flags'].split(' ').filter(Boolean)
  const plan: Plan = {
    sessions: Math.ceil(positive('sessions', values.sessions)),
    processes: Math.ceil(positive('processes', values.processes)),
    rounds: positive('rounds', values.rounds),
    scenes: values.scenes.split(',').map((name) => oneOf('scenes', name, scenes)),
    deadlineMs: positive('deadline', values.deadline) * 1_000,
    settleMs: positive('settle', values.settle) * 1_000,
    restMs: positive('rest', values.rest) * 1_000,
    retryMs: values.retry ? 1_000 : 0,
    signal: oneOf('signal', values.signal, signals),
    publish: values.publish,
    stopSignal: keeperFlags.length > 0 ? 'SIGTERM' : 'SIGKILL',
  }
  if (values.sdk === 'go' && !hasGo) throw new UsageError('--sdk go: no go on the PATH')
  await withScratch(async (folder) => {
    const tls = values.tls ? serverTls(folder) : undefined
    const all = await contenders(
      { only: values.only, sdk: values.sdk, keeper: values.keeper, keeperFlags, tls },
      folder,
    )
    const measured = await measure(all, plan)
    const clients = Object.fromEntries(all.map(({ name, client }) => [name, client]))
    const head = [
      `${plan.sessions} sessions, ${tls ? 'TLS' : 'no TLS'}, rounds: ${plan.rounds}`,
      ...all.map(({ name, client }) => `${name}: ${client}`),
    ]
    const troubled = measured
      .flatMap(({ rounds }) => rounds)
      .reduce((sum, { failed, lost, away }) => sum + (failed || 0) + (lost || 0) + (away || 0), 0)
    const text = `${head.join('; ')}\n\n${render(measured)}`
    await give(values, text, { options: { ...plan, tls: values.tls, clients }, measured, troubled })
  })
}

function oneOf<Name extends string>(option: string, given: string, names: readonly Name[]): Name {
  const name = names.find((one) => one === given)
  if (name === undefined) throw new UsageError(`--${option} ${given}: there are ${names.join(', ')}`)
  return name
}

/** Plays all rounds. */
export async function measure(all: readonly Contender[], plan: Plan): Promise<Measured[]> {
  const played: { subject: string; scene: Scene; figures: Figures }[] = []
  for (let round = 0; round < plan.rounds; round++)
    for (const contender of round % 2 === 0 ? all : all.toReversed())
      for (const onOneCluster of grouped(plan.scenes, contender))
        await play(contender, onOneCluster, plan, (scene, figures) => {
          const shown = Object.entries(figures).map(([name, value]) => `${name} ${Number(value.toFixed(2))}`)
          progress(`round ${round + 1}, ${contender.name}, ${scene}: ${shown.join(', ')}`)
          played.push({ subject: contender.name, scene, figures })
        })
  return scenes.flatMap((scene) =>
    all.flatMap(({ name }) => {
      const rounds = played.filter((one) => one.scene === scene && one.subject === name).map((one) => one.figures)
      return rounds.length > 0 ? [summary(scene, name, rounds)] : []
    }),
  )
}

/** The scenes by cluster. A fault leaves the sessions unevenly spread, so no scene follows it. */
function grouped(wanted: readonly Scene[], { isKeeper }: Contender): Scene[][] {
  const calm = wanted.filter((scene) => scene === 'join' || scene === 'rest')
  const [first = [], ...further] = faults.filter((one) => isKeeper && wanted.includes(one)).map((one) => [one])
  return [[...calm, ...first], ...further].filter((group) => group.length > 0)
}

function play(
  { make, generator, tree }: Contender,
  wanted: readonly Scene[],
  plan: Plan,
  note: (scene: Scene, figures: Figures) => void,
): Promise<void> {
  return withScratch(async (folder) => {
    const blueprint = await make(folder)
    const { kind, endpoints, ca } = blueprint
    const cluster = await Cluster.start(blueprint)
    let crowd: Crowd | undefined
    try {
      await publish(blueprint, 1)
      crowd = await Crowd.start(generator, { kind, endpoints, ca, tree, retryMs: plan.retryMs }, plan)
      const again = (running: readonly string[]) => publish({ ...blueprint, endpoints: running }, 2)
      const stage = { cluster, crowd, settings: plan, publish: again }
      const joined = await join(stage)
      if (wanted.includes('join')) note('join', joined)
      if (wanted.includes('rest')) note('rest', await rest(stage))
      for (const fault of faults) if (wanted.includes(fault)) note(fault, await fail(stage, fault))
    } finally {
      // The servers stop first, so that their profiles do not show the crowd's leaving.
      await cluster.stop(plan.stopSignal)
      await crowd?.end()
    }
  })
}
