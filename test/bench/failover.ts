import { parseArgs } from 'node:util'
import { type CalmReport, calm, renderCalm } from './calm.js'
import { flowsAgain, longestGaps } from './gaps.js'
import { Crew } from './load/crew.js'
import { machineMs } from './load/machine-clock.js'
import { added } from './load/processes.js'
import {
  commonHelp,
  commonOptions,
  give,
  median,
  pause,
  positive,
  progress,
  releaseHelp,
  releaseOption,
  UsageError,
} from './report.js'
import { type MakeBlueprint, subjects } from './subjects/all.js'
import { Cluster, type SubjectName } from './subjects/cluster.js'
import { withScratch } from './subjects/scratch.js'
import { table } from './table.js'

const help = `npm run bench -- failover [OPTIONS]
npm run bench -- failover --calm SECONDS [OPTIONS]

The longest gap between two acknowledged writes, of all writers together, when the leader is killed (SIGKILL), hangs
(SIGSTOP) or is stopped as planned (SIGTERM), beside etcd and ZooKeeper when installed. Paced writers, each with a
connection to one of the other members and several endpoints; they go on writing while answers are missing. The longest
gap of the calm seconds before tells what the machine itself does.

  --faults NAMES    of kill, hang, stop (all three)
  --writers N       load processes with one connection each (4)
  --rate N          writes a second, all writers together (1000)
  --watch SECONDS   the longest that the gap is looked for; twice as long when the leader hangs (8). The watch ends earlier
                    when writes have flowed for a second, and the leader has ended unless it hangs.
  --calm SECONDS    no fault: full load of 256 loops with compactions; tells how often a leader was elected meanwhile
${commonHelp}
${releaseHelp}

Examples:
  npm run bench -- failover
  npm run bench -- failover --only keeper --faults kill,stop --rounds 10
  npm run bench -- failover --only keeper --calm 600`

const signals = { kill: 'SIGKILL', hang: 'SIGSTOP', stop: 'SIGTERM' } as const
type Fault = keyof typeof signals

interface FaultReport {
  readonly kind: SubjectName
  readonly title: string
  readonly fault: Fault
  readonly medianMs: number
  readonly longestMs: number
  readonly gapsMs: readonly number[]
  /** Writes were acknowledged again before the watch ended, every time; otherwise a gap is at least so long. */
  readonly over: boolean
  /** The longest gap of the seconds before each fault. */
  readonly calmMs: readonly number[]
  readonly failed: number
  readonly failures: Readonly<Record<string, number>>
}

interface FailoverOptions {
  readonly faults: readonly Fault[]
  readonly writers: number
  readonly rate: number
  readonly watchMs: number
  readonly rounds: number
}

/** The failover bench. */
export async function failoverBench(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      ...commonOptions,
      ...releaseOption,
      faults: { type: 'string', default: Object.keys(signals).join(',') },
      writers: { type: 'string', default: '4' },
      rate: { type: 'string', default: '1000' },
      watch: { type: 'string', default: '8' },
      calm: { type: 'string' },
    },
  })
  if (values.help) return console.log(help)
  const chosen = subjects({ only: values.only, keeper: values.keeper, members: positive('members', values.members) })
  if (values.calm !== undefined) {
    const seconds = positive('calm', values.calm)
    const reports: CalmReport[] = []
    for (const [, make] of chosen) reports.push(await calm(make, seconds))
    return give(values, renderCalm(reports), { seconds, reports })
  }
  const options: FailoverOptions = {
    faults: values.faults.split(',').map(faultOf),
    writers: positive('writers', values.writers),
    rate: positive('rate', values.rate),
    watchMs: positive('watch', values.watch) * 1_000,
    rounds: positive('rounds', values.rounds),
  }
  const reports: FaultReport[] = []
  for (const [, make] of chosen) reports.push(...(await measure(make, options)))
  return give(values, render(reports), { options, reports })
}

function faultOf(name: string): Fault {
  if (name in signals) return name as Fault
  throw new UsageError(`--faults ${name}: there are ${Object.keys(signals).join(', ')}`)
}

/** All faults of one subject, on one cluster. */
const measure = (make: MakeBlueprint, options: FailoverOptions): Promise<FaultReport[]> =>
  withScratch(async (folder) => {
    const cluster = await Cluster.start(await make(folder))
    try {
      const reports: FaultReport[] = []
      for (const fault of options.faults) reports.push(await inRounds(cluster, fault, options))
      return reports
    } finally {
      await cluster.stop()
    }
  })

async function inRounds(cluster: Cluster, fault: Fault, options: FailoverOptions): Promise<FaultReport> {
  const { name: kind, title } = cluster.blueprint
  const rounds: Round[] = []
  for (let round = 1; round <= options.rounds; round++) {
    progress(`${kind}, ${fault}: round ${round} of ${options.rounds}`)
    rounds.push(await withFault(cluster, fault, round, options))
  }
  const gapsMs = rounds.map((one) => one.gapMs)
  return {
    kind,
    title,
    fault,
    medianMs: median(gapsMs),
    longestMs: Math.max(...gapsMs),
    gapsMs,
    over: rounds.every((one) => one.over),
    calmMs: rounds.map((one) => one.calmMs),
    failed: rounds.reduce((sum, one) => sum + one.failed, 0),
    failures: added(rounds.map((one) => one.failures)),
  }
}

interface Round {
  readonly gapMs: number
  readonly calmMs: number
  readonly over: boolean
  readonly failed: number
  readonly failures: Readonly<Record<string, number>>
}

/** Fresh writers and a restarted member compile code for seconds. The short gap of a stop would show only that. */
const settleMs: Readonly<Record<Fault, number>> = { kill: 1_000, hang: 1_000, stop: 6_000 }
const calmMs = 1_000
const pollMs = 500

async function withFault(cluster: Cluster, fault: Fault, round: number, options: FailoverOptions): Promise<Round> {
  const leader = await cluster.settled()
  const { kind, endpoints, build } = cluster.blueprint
  const others = endpoints.filter((_, at) => at !== leader)
  const loops = 4
  const crew = await Crew.start(
    Array.from({ length: options.writers }, (_, at) => ({
      kind,
      endpoints: others.map((_, turn) => others[(at + turn) % others.length] as string),
      name: `${fault}${round}w${at}`,
      loops,
      keysPerLoop: 10,
      bytes: 256,
    })),
    build,
  )
  try {
    await crew.run('put', loops, (options.writers * loops * 1_000) / options.rate)
    await pause(settleMs[fault])
    await crew.mark()
    await pause(calmMs)
    const faultAt = machineMs()
    cluster.signal(leader, signals[fault])
    const deadline = faultAt + (fault === 'hang' ? options.watchMs * 2 : options.watchMs)
    for (let goneAt = faultAt; ;) {
      await pause(pollMs)
      const now = machineMs()
      // A leader that stops as planned may serve for a while, so its gap can lie ahead.
      if (fault === 'stop' && cluster.pids.length === endpoints.length) goneAt = now
      const { at, failed, failures } = await crew.report()
      if (now > deadline || flowsAgain(at, goneAt, now))
        return { ...longestGaps(at, faultAt, Math.max(now, at.at(-1) ?? now)), failed, failures }
    }
  } finally {
    await crew.end()
    await recover(cluster, leader, fault)
  }
}

async function recover(cluster: Cluster, leader: number, fault: Fault): Promise<void> {
  if (fault === 'hang') {
    cluster.signal(leader, 'SIGCONT')
  } else {
    await cluster.end(leader, signals[fault])
    cluster.restart(leader)
  }
  await cluster.settled()
}

const whatHappened: Record<Fault, string> = {
  kill: 'kill -9 of the leader',
  hang: 'leader hangs (SIGSTOP)',
  stop: 'planned stop (SIGTERM)',
}

function render(reports: readonly FaultReport[]): string {
  const rows = reports.map((one) => {
    const keeper = reports.find((other) => other.kind === 'keeper' && other.fault === one.fault)
    return [
      one.title,
      whatHappened[one.fault],
      one.medianMs.toFixed(0),
      `${one.over ? '' : '≥ '}${one.longestMs.toFixed(0)}`,
      Math.max(...one.calmMs).toFixed(0),
      String(one.failed),
      keeper && keeper !== one ? (keeper.medianMs / one.medianMs).toFixed(2) : '',
    ]
  })
  const head = ['', 'FAULT', 'GAP ms, median', 'longest', 'LONGEST IN CALM ms', 'WRITES FAILED', 'KEEPER / THIS']
  return table(head, rows)
}
