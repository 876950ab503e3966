import { cpuSeconds } from '../../harness/keeper-process.js'
import { pause } from '../report.js'
import { table } from '../table.js'
import { Fleet } from './fleet.js'
import type { Subject } from './run.js'

/** What a server costs while nothing happens, in % of a core. */
export interface IdleReport {
  readonly name: string
  readonly sessions: number
  readonly alonePercent: number
  readonly withSessionsPercent: number
  /** Sessions that lost their server meanwhile, and those that were without one at the end. */
  readonly lost: number
  readonly away: number
}

/** A server that just started, or took thousands of sessions, still tidies up. */
const SETTLE_MS = 15_000
const MEASURED_MS = 20_000

/** Measures a server alone, then with sessions that do nothing. */
export async function runIdle(
  subject: Subject,
  { sessions, processes, bytes }: { sessions: number; processes: number; bytes: number },
): Promise<IdleReport> {
  await subject.publish(0, bytes)
  const alonePercent = await percentAtRest(subject.pid)
  const fleet = await Fleet.join(subject.kind, subject.endpoint, sessions, processes, subject)
  try {
    const withSessionsPercent = await percentAtRest(subject.pid)
    const { lost, away } = await fleet.heard()
    return { name: subject.name, sessions, alonePercent, withSessionsPercent, lost, away }
  } finally {
    fleet.end()
  }
}

async function percentAtRest(pid: number): Promise<number> {
  await pause(SETTLE_MS)
  const [before, at] = [await cpuSeconds(pid), performance.now()]
  await pause(MEASURED_MS)
  return (((await cpuSeconds(pid)) - before) / (performance.now() - at)) * 1e5
}

export const renderIdle = (reports: readonly IdleReport[]): string =>
  table(
    ['', 'ALONE % of a core', 'SESSIONS', 'WITH THEM %', 'LOST', 'AWAY'],
    reports.map((one) => [
      one.name,
      one.alonePercent.toFixed(1),
      String(one.sessions),
      one.withSessionsPercent.toFixed(1),
      String(one.lost),
      String(one.away),
    ]),
  )
