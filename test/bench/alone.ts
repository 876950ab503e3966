/** The latency of one client that has a fresh cluster to itself, cold and warm. */

import type { Operation } from './clients/client.js'
import { Crew } from './load/crew.js'
import { type Counts, merged, quantileMs } from './load/histogram.js'
import { inTurn, medianOfEach, progress } from './report.js'
import type { MakeBlueprint } from './subjects/all.js'
import { Cluster, type SubjectName } from './subjects/cluster.js'
import { withScratch } from './subjects/scratch.js'
import { table } from './table.js'

export const seats = ['leader', 'follower'] as const

/** The phases count calls and not seconds, so a slow subject gets the same warm-up as a fast one. */
export interface AloneOptions {
  readonly operations: readonly Operation[]
  /** The member that the client connects to. */
  readonly seat: (typeof seats)[number]
  readonly coldCalls: number
  readonly warmupCalls: number
  readonly warmCalls: number
  readonly bytes: number
  readonly rounds: number
}

export interface AloneReport {
  readonly kind: SubjectName
  readonly title: string
  readonly operation: Operation
  readonly coldP50Ms: number
  readonly coldP99Ms: number
  readonly warmP50Ms: number
  readonly warmP99Ms: number
}

/** So many calls end well within the time that a load process has for an answer. */
const callsPerOrder = 1_000

/** Gives the medians of the rounds. Each round has a fresh cluster and a fresh client. */
export async function measureAlone(
  subjects: readonly (readonly [SubjectName, MakeBlueprint])[],
  options: AloneOptions,
): Promise<AloneReport[]> {
  const turns = subjects.flatMap(([kind, make]) =>
    options.operations.map((operation) => ({ kind, make, operation, rounds: [] as AloneReport[] })),
  )
  for (let round = 0; round < options.rounds; round++) {
    for (const { kind, make, operation, rounds } of inTurn(turns, round)) {
      progress(`round ${round + 1} of ${options.rounds}: ${kind}`)
      const report = await withScratch(async (folder) => {
        const cluster = await Cluster.start(await make(folder))
        return sample(cluster, operation, options).finally(() => cluster.stop())
      })
      rounds.push(report)
    }
  }
  return turns.map(({ rounds }) => medianOfEach(rounds))
}

async function sample(cluster: Cluster, operation: Operation, options: AloneOptions): Promise<AloneReport> {
  const { name, kind, title, endpoints, size, build } = cluster.blueprint
  const leader = await cluster.settled()
  const endpoint = endpoints[options.seat === 'leader' ? leader : (leader + 1) % size] as string
  const spec = { kind, endpoints: [endpoint], name: 'alone', loops: 1, keysPerLoop: 1, bytes: options.bytes }
  const crew = await Crew.start([spec], build)
  try {
    const cold = await latenciesOf(crew, operation, options.coldCalls)
    await latenciesOf(crew, operation, options.warmupCalls)
    const warm = await latenciesOf(crew, operation, options.warmCalls)
    if ((await cluster.settled()) !== leader) throw new Error(`${title} changed its leader during the measurement`)
    return {
      kind: name,
      title,
      operation,
      coldP50Ms: quantileMs(cold, 0.5),
      coldP99Ms: quantileMs(cold, 0.99),
      warmP50Ms: quantileMs(warm, 0.5),
      warmP99Ms: quantileMs(warm, 0.99),
    }
  } finally {
    await crew.end()
  }
}

async function latenciesOf(crew: Crew, operation: Operation, calls: number): Promise<Counts> {
  const parts: Counts[] = []
  for (let left = calls; left > 0; left -= callsPerOrder) {
    await crew.repeat(operation, Math.min(left, callsPerOrder))
    const { failed, failures, latencies } = await crew.report()
    if (failed > 0) throw new Error(`calls failed: ${JSON.stringify(failures)}`)
    parts.push(latencies)
  }
  return merged(parts)
}

export const renderAlone = (reports: readonly AloneReport[]): string =>
  table(
    ['', 'OPERATION', 'COLD p50 ms', 'p99 ms', 'WARM p50 ms', 'p99 ms'],
    reports.map((one) => [
      one.title,
      one.operation,
      ...[one.coldP50Ms, one.coldP99Ms, one.warmP50Ms, one.warmP99Ms].map((ms) => ms.toFixed(2)),
    ]),
  )
