import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { residentBytes, until } from '../../harness/keeper-process.js'
import { fineCpuSeconds } from '../load/cpu-clock.js'
import { pause } from '../report.js'
import type { Build } from '../subjects/release.js'
import { Fleet } from './fleet.js'
import type { LoadKind } from './load.js'

/** Something that fans an update out to its sessions. */
export interface Subject {
  readonly name: string
  readonly kind: LoadKind
  /** Of its first member, and of all. */
  readonly endpoint: string
  readonly endpoints: readonly string[]
  /** With TLS: a file with the authority that signed its certificate. */
  readonly ca?: string | undefined
  /** Of a release: its sessions use its SDK. */
  readonly build?: Build | undefined
  /** The server's process: what is measured. */
  readonly pid: number
  /** Publishes update `seq` with about `bytes` of payload; gives the Unix milliseconds of commit, if known. */
  publish(seq: number, bytes: number): Promise<number | undefined>
  stop(): Promise<void>
}

/** What some updates took. */
interface Figures {
  readonly deliveries: number
  readonly expected: number
  /** Sessions that heard of the last update. */
  readonly current: number
  /** From the publisher's request to the callback, milliseconds. */
  readonly p50Ms: number
  readonly p99Ms: number
  /** From the request to the last session's callback, median over updates. */
  readonly lastMs: number
  /** From the commit stamp to the callback, where the subject has one. */
  readonly commitP50Ms?: number
  readonly commitP99Ms?: number
  readonly cpuPerDeliveryUs: number
  /** The same for the processes that have the sessions. */
  readonly sessionsCpuPerDeliveryUs: number
}

/** The figures without a prefix are those of the warm updates. */
export interface PushReport extends Figures {
  readonly name: string
  readonly sessions: number
  readonly updates: number
  /** How often a session lost its server during the updates. */
  readonly lost: number
  /** The first update after all have joined a fresh server. */
  readonly coldP50Ms: number
  readonly coldLastMs: number
  readonly coldCpuPerDeliveryUs: number
  readonly memoryPerSessionKb: number
}

export interface PushOptions {
  readonly sessions: number
  readonly updates: number
  /** Updates before the warm ones, of which the first is the cold one. Each follows as soon as all are done with the last. */
  readonly warmup: number
  readonly bytes: number
  readonly processes: number
  readonly paceMs: number
  /** Server on one core, load on the other: the server's cost without the load's threads in its caches. */
  readonly pin: boolean
  /** Programs that do nothing but use a processor, from the first measured update to the last. */
  readonly busy: number
}

/** All threads of the server to core 0, of the load to core 1. */
function pin(server: number, load: readonly number[]): void {
  execFileSync('taskset', ['-acp', '0', String(server)], { stdio: 'ignore' })
  for (const pid of load) execFileSync('taskset', ['-acp', '1', String(pid)], { stdio: 'ignore' })
}

/** A server finishes the work of an update after the last session has it. */
const TAIL_MS = 1_500
const POLL_MS = 50

/** So long after the last update of a busy run its spinning programs go on, at the most. */
const SPIN_ON_MS = 30_000

/** They end by themselves after `longestMs`, should nobody end them before. */
function spin(count: number, longestMs: number): ChildProcess[] {
  const program = `const end = Date.now() + ${longestMs}; while (Date.now() < end);`
  return Array.from({ length: count }, () => spawn(process.execPath, ['-e', program], { stdio: 'ignore' }))
}

/** Runs one subject: joins, measures idle memory, then one cold update, and paced warm ones. */
export async function runPush(subject: Subject, options: PushOptions): Promise<PushReport> {
  const { sessions, updates, bytes } = options
  const warmup = Math.max(1, options.warmup)
  await subject.publish(0, bytes)
  const before = await settledMemory(subject.pid)
  const fleet = await Fleet.join(subject.kind, subject.endpoint, sessions, options.processes, subject)
  try {
    if (options.pin) pin(subject.pid, fleet.pids)
    const idle = await settledMemory(subject.pid)
    const cold = await measure(subject, fleet, { ...options, busy: 0 }, 1, 1)
    for (let seq = 2; seq <= warmup; seq++) {
      await subject.publish(seq, bytes)
      await everywhere(fleet, seq, sessions)
    }
    await pause(TAIL_MS)
    const lostBefore = (await fleet.heard()).lost
    const warm = await measure(subject, fleet, options, warmup + 1, warmup + updates)
    return {
      name: subject.name,
      sessions,
      updates,
      lost: (await fleet.heard()).lost - lostBefore,
      ...warm,
      coldP50Ms: cold.p50Ms,
      coldLastMs: cold.lastMs,
      coldCpuPerDeliveryUs: cold.cpuPerDeliveryUs,
      memoryPerSessionKb: (idle - before) / sessions / 1024,
    }
  } finally {
    fleet.end()
  }
}

const everywhere = (fleet: Fleet, seq: number, sessions: number, timeoutMs = 120_000): Promise<boolean> =>
  until(`update ${seq} everywhere`, async () => (await fleet.doneWith(seq)) >= sessions, timeoutMs, POLL_MS)

async function measure(
  subject: Subject,
  fleet: Fleet,
  options: PushOptions,
  first: number,
  last: number,
): Promise<Figures> {
  const cpuBefore = await fineCpuSeconds(subject.pid)
  const sessionsCpuBefore = await cpuOfSessions(fleet)
  const spinners = spin(options.busy, options.updates * options.paceMs + SPIN_ON_MS)
  try {
    const { sent, committed } = await publishAll(subject, fleet, options, first, last)
    // On a busy machine, what has not arrived by the end is counted, not waited for.
    if (options.busy === 0) await everywhere(fleet, last, options.sessions)
    else await everywhere(fleet, last, options.sessions, SPIN_ON_MS).catch(() => {})
    await pause(TAIL_MS)
    const cpu = (await fineCpuSeconds(subject.pid)) - cpuBefore
    const sessionsCpu = (await cpuOfSessions(fleet)) - sessionsCpuBefore
    const figures = figuresOf({ sent, committed, heard: (await fleet.heard()).times, cpu }, options.sessions)
    return { ...figures, sessionsCpuPerDeliveryUs: (sessionsCpu * 1e6) / figures.deliveries }
  } finally {
    for (const spinner of spinners) spinner.kill('SIGKILL')
  }
}

const cpuOfSessions = async ({ pids }: Fleet): Promise<number> =>
  (await Promise.all(pids.map((pid) => fineCpuSeconds(pid)))).reduce((sum, one) => sum + one, 0)

async function publishAll(subject: Subject, fleet: Fleet, options: PushOptions, first: number, last: number) {
  const { bytes, paceMs, sessions, busy } = options
  const sent = new Map<number, number>()
  const committed = new Map<number, number>()
  for (let seq = first; seq <= last; seq++) {
    const at = performance.timeOrigin + performance.now()
    sent.set(seq, at)
    const commit = await subject.publish(seq, bytes)
    if (commit !== undefined) committed.set(seq, commit)
    // The puts that confirm one update must not queue behind those of the one before.
    if (subject.kind === 'etcd-ack' && busy === 0) await everywhere(fleet, seq, sessions)
    await pause(Math.max(0, paceMs - (performance.timeOrigin + performance.now() - at)))
  }
  return { sent, committed }
}

/** Resident memory once it no longer grows. */
async function settledMemory(pid: number): Promise<number> {
  let last = 0
  for (let same = 0; same < 3;) {
    await pause(400)
    const now = await residentBytes(pid)
    same = Math.abs(now - last) < 512 * 1024 ? same + 1 : 0
    last = now
  }
  return last
}

interface Measured {
  sent: Map<number, number>
  committed: Map<number, number>
  heard: ReadonlyMap<number, readonly number[]>
  cpu: number
}

function figuresOf(
  { sent, committed, heard, cpu }: Measured,
  sessions: number,
): Omit<Figures, 'sessionsCpuPerDeliveryUs'> {
  const updates = [...sent.keys()]
  const latencies = updates.flatMap((seq) => (heard.get(seq) ?? []).map((at) => at - (sent.get(seq) ?? at)))
  const commits = updates.flatMap((seq) => {
    const commit = committed.get(seq)
    return commit === undefined ? [] : (heard.get(seq) ?? []).map((at) => at - commit)
  })
  const lasts = updates.map((seq) => Math.max(...(heard.get(seq) ?? [0])) - (sent.get(seq) ?? 0))
  return {
    deliveries: latencies.length,
    expected: sessions * updates.length,
    current: heard.get(Math.max(...updates))?.length ?? 0,
    p50Ms: quantile(latencies, 0.5),
    p99Ms: quantile(latencies, 0.99),
    lastMs: quantile(lasts, 0.5),
    ...(commits.length > 0 ? { commitP50Ms: quantile(commits, 0.5), commitP99Ms: quantile(commits, 0.99) } : {}),
    cpuPerDeliveryUs: (cpu / latencies.length) * 1e6,
  }
}

/** The q-th quantile; NaN of nothing. */
export function quantile(values: readonly number[], q: number): number {
  const sorted = Float64Array.from(values).sort()
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * q))] ?? Number.NaN
}
