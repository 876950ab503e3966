import { quantile } from '../push/run.js'
import { pause, progress } from '../report.js'
import { type Cluster, sum } from '../subjects/cluster.js'
import type { Crowd } from './crowd.js'
import { machineDials } from './dials.js'
import type { Report } from './messages.js'
import { operate } from './operator.js'

export const faults = ['kill-follower', 'kill-leader', 'restart'] as const
export type Fault = (typeof faults)[number]
export const scenes = ['join', 'rest', ...faults] as const
export type Scene = (typeof scenes)[number]

/** The figures of a scene. A time is Infinity when its event never came. NaN is a figure that was not measured. */
export type Figures = Readonly<Record<string, number>>

export interface Settings {
  readonly sessions: number
  readonly processes: number
  readonly deadlineMs: number
  readonly retryMs: number
  readonly settleMs: number
  readonly restMs: number
  /** The memory at rest is read so long after the joins. */
  readonly memoryAfterMs: number
  readonly signal: NodeJS.Signals
  /** A new value is published while the sessions move. */
  readonly publish: boolean
}

export interface Stage {
  readonly cluster: Cluster
  readonly crowd: Crowd
  readonly settings: Settings
  /** An operator calls the keepers during the joins. */
  readonly hasOperator: boolean
  /** Publishes a new value through one of `endpoints`. */
  publish(endpoints: readonly string[]): Promise<void>
}

/** Servers finish the work of a join after the client has its answer. */
const tailMs = 1_000

const total = (counts: Readonly<Record<string, number>>): number => sum(Object.values(counts))

/** All sessions join at once. */
export async function join({ cluster, crowd, settings, hasOperator }: Stage): Promise<Figures> {
  const { sessions, deadlineMs, retryMs } = settings
  const term = await cluster.term()
  const [serversBefore, generatorBefore] = [await cluster.cpuSeconds(), await crowd.cpuSeconds()]
  const dialsBefore = machineDials()
  const endOperator = hasOperator ? operate(cluster.blueprint) : undefined
  const began = Date.now()
  await crowd.order('go')
  const isOver = ({ joinedAt, failures }: Report) => joinedAt.length + (retryMs > 0 ? 0 : total(failures)) === sessions
  const { joinedAt, failures, hellos, connections } = await crowd.reportWhen(isOver, began + deadlineMs)
  const operator = endOperator?.()
  await pause(tailMs)
  const [servers, generator] = [await cluster.cpuSeconds(), await crowd.cpuSeconds()]
  const dials = machineDials() - dialsBefore - ((await operator)?.operatorCalls ?? 0)
  for (const [name, count] of Object.entries(failures)) progress(`${count} joins failed: ${name}`)
  const joined = joinedAt.length
  const times = Array.from({ length: sessions }, (_, at) => (joinedAt[at] ?? Number.POSITIVE_INFINITY) - began)
  return {
    allMs: quantile(times, 1),
    p50Ms: quantile(times, 0.5),
    joined,
    failed: total(failures),
    hellosEach: hellos / sessions,
    connectionsEach: connections / sessions,
    dialsEach: dials / sessions,
    peakMb: (await cluster.peakBytes()) / 1e6,
    serverCpuMs: ((servers - serversBefore) * 1_000) / joined,
    generatorCpuMs: ((generator - generatorBefore) * 1_000) / joined,
    ...(await operator),
    elections: (await settledTerm(cluster)) - term,
  }
}

/** Keepers fail under the sessions that have joined. */
export async function fail({ cluster, crowd, settings, publish }: Stage, fault: Fault): Promise<Figures> {
  const { endpoints } = cluster.blueprint
  const leader = await cluster.settled()
  const term = await cluster.term()
  const isWhole = ({ at, joinedAt }: Report) => total(at) === joinedAt.length
  await crowd.reportWhen(isWhole, Date.now() + settings.deadlineMs)
  const { at: before } = await crowd.order('mark')
  const held = (member: number) => before[endpoints[member] as string] ?? 0
  const members = [...endpoints.keys()]
  const followers = members.filter((member) => member !== leader).toSorted((a, b) => held(b) - held(a))
  const victims = { 'kill-follower': followers.slice(0, 1), 'kill-leader': [leader], restart: members }[fault]
  const [joined, moved] = [total(before), sum(victims.map(held))]
  const gone = fault === 'restart' ? [] : victims.map((member) => endpoints[member] as string)

  const began = Date.now()
  if (fault === 'restart') {
    await cluster.stop('SIGKILL')
    for (const member of members) cluster.restart(member)
  } else cluster.signal(victims[0] as number, settings.signal)
  if (settings.publish) await publish(endpoints.filter((endpoint) => !gone.includes(endpoint)))
  const away = ({ at, backAt }: Report) =>
    Math.max(joined - total(at) + sum(gone.map((endpoint) => at[endpoint] ?? 0)), moved - backAt.length, 0)
  const isNewest = ({ updated }: Report) => !settings.publish || updated >= joined
  const report = await crowd.reportWhen((one) => away(one) === 0 && isNewest(one), began + settings.deadlineMs)

  const since = (time: number, hasCome: boolean) => (hasCome ? Math.max(0, time - began) : Number.POSITIVE_INFINITY)
  return {
    joined,
    moved,
    away: away(report),
    allBackMs: since(report.lastWelcomeAt, away(report) === 0),
    p50Ms: quantile(report.backAt, 0.5) - began,
    lost: report.lost,
    hellosEach: report.hellos / moved,
    elections: (await settledTerm(cluster, gone.length > 0 ? victims : [])) - term,
    ...(settings.publish && { newestMs: since(report.lastValueAt, isNewest(report)), sentTwice: report.sentTwice }),
  } as Figures
}

/** An overloaded member misses a probe, so the term counts only when all answer. NaN when they do not. */
async function settledTerm(cluster: Cluster, without: readonly number[] = []): Promise<number> {
  for (const deadline = Date.now() + 30_000; Date.now() < deadline; await pause(250)) {
    const standings = (await cluster.standings()).filter((_, member) => !without.includes(member))
    if (standings.every(Boolean)) return Math.max(...standings.map((one) => one?.term ?? 0))
  }
  return Number.NaN
}
