import type { Operation } from './clients/client.js'
import { Crew } from './load/crew.js'
import { quantileMs } from './load/histogram.js'
import { added } from './load/processes.js'
import { inTurn, medianOfEach, pause, progress } from './report.js'
import type { MakeBlueprint } from './subjects/all.js'
import { Cluster, type SubjectName } from './subjects/cluster.js'
import { withScratch } from './subjects/scratch.js'

export interface ThroughputOptions {
  readonly operations: readonly Operation[]
  readonly processes: number
  readonly loops: number
  readonly keysPerLoop: number
  readonly bytes: number
  readonly warmupMs: number
  readonly measureMs: number
  readonly rounds: number
  readonly clientFlags: readonly string[]
  /** Let members and load end by themselves, so that they write their profiles. */
  readonly gently: boolean
}

/** One operation of one subject under full load, in one round or as the median of several. */
export interface Figures {
  readonly perSecond: number
  readonly p50Ms: number
  readonly p99Ms: number
  /** CPU microseconds for each operation, all members together and all load processes together. */
  readonly serverCpuUs: number
  readonly clientCpuUs: number
  /** Resident, all members together. */
  readonly residentMb: number
  readonly failed: number
}

export interface Measured {
  readonly kind: SubjectName
  readonly title: string
  readonly operation: Operation
  readonly median: Figures
  readonly rounds: readonly Figures[]
  readonly failures: Readonly<Record<string, number>>
}

interface Sample {
  readonly kind: SubjectName
  readonly title: string
  readonly operation: Operation
  readonly figures: Figures
  readonly failures: Readonly<Record<string, number>>
}

/** A cluster with its load. */
interface Loaded {
  readonly cluster: Cluster
  readonly crew: Crew
}

/**
 * Every subject alone in its turn, round after round. Each turn has a fresh cluster, because of two clusters that take
 * turns, the one that was warmed first is slower by a tenth or more.
 */
export async function measureThroughput(
  subjects: readonly (readonly [SubjectName, MakeBlueprint])[],
  options: ThroughputOptions,
): Promise<Measured[]> {
  const samples: Sample[] = []
  for (let round = 0; round < options.rounds; round++)
    for (const [name, make] of inTurn(subjects, round)) {
      progress(`round ${round + 1} of ${options.rounds}: ${name}`)
      await withLoad(make, options, async (loaded) => {
        for (const operation of options.operations) samples.push(await sample(loaded, operation, options))
      })
    }
  return subjects.flatMap(([kind]) =>
    options.operations.flatMap((operation) => {
      const own = samples.filter((one) => one.kind === kind && one.operation === operation)
      return own[0] ? [summary(own[0], own)] : []
    }),
  )
}

function summary({ kind, title, operation }: Sample, samples: readonly Sample[]): Measured {
  const rounds = samples.map((one) => one.figures)
  const failures = added(samples.map((one) => one.failures))
  return { kind, title, operation, rounds, failures, median: medianOfEach(rounds) }
}

/** A fresh cluster. The processes' connections are dealt out over its members. */
const withLoad = (
  make: MakeBlueprint,
  options: ThroughputOptions,
  body: (loaded: Loaded) => Promise<void>,
): Promise<void> =>
  withScratch(async (folder) => {
    const cluster = await Cluster.start(await make(folder))
    const { kind, endpoints, build } = cluster.blueprint
    const specs = Array.from({ length: options.processes }, (_, at) => ({
      kind,
      endpoints: [endpoints[at % endpoints.length] as string],
      name: `p${at}`,
      loops: options.loops / options.processes,
      keysPerLoop: options.keysPerLoop,
      bytes: options.bytes,
    }))
    try {
      const crew = await Crew.start(specs, build, options.clientFlags)
      await body({ cluster, crew }).finally(() => crew.end())
    } finally {
      await cluster.stop(options.gently ? 'SIGTERM' : 'SIGKILL')
    }
  })

async function sample({ cluster, crew }: Loaded, operation: Operation, options: ThroughputOptions): Promise<Sample> {
  await crew.run(operation, options.loops / options.processes)
  await pause(options.warmupMs)
  await crew.mark()
  const [since, serverBefore, clientBefore] = [performance.now(), await cluster.cpuSeconds(), await crew.cpuSeconds()]
  await pause(options.measureMs)
  const [serverAfter, clientAfter] = [await cluster.cpuSeconds(), await crew.cpuSeconds()]
  const { done, latencies, failed, failures } = await crew.report()
  const seconds = (performance.now() - since) / 1000
  const residentMb = (await cluster.residentBytes()) / 2 ** 20
  await crew.rest()
  const figures: Figures = {
    perSecond: done / seconds,
    p50Ms: quantileMs(latencies, 0.5),
    p99Ms: quantileMs(latencies, 0.99),
    serverCpuUs: ((serverAfter - serverBefore) * 1e6) / done,
    clientCpuUs: ((clientAfter - clientBefore) * 1e6) / done,
    residentMb,
    failed,
  }
  return { kind: cluster.blueprint.name, title: cluster.blueprint.title, operation, figures, failures }
}
