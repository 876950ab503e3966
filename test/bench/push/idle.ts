import { fineCpuSeconds } from '../load/cpu-clock.js'
import { pause } from '../report.js'
import { table } from '../table.js'
import { Fleet } from './fleet.js'
import type { Subject } from './run.js'

/** What a server costs while nothing happens, in % of a core. */
export interface IdleReport {
  readonly name: string
  readonly sessions: number
  readonly alonePercent: number
  readonly withSessionsPercent?: number
  /** Sessions that lost their server meanwhile, and those that were without one at the end. */
  readonly lost?: number
  readonly away?: number
}

export interface IdleOptions {
  /** With 0 the server is only measured alone. */
  readonly sessions: number
  readonly processes: number
  readonly bytes: number
  /** A server that just started, or took thousands of sessions, still tidies up. */
  readonly settleMs: number
  readonly restMs: number
}

/** Measures a server alone, then with sessions that do nothing. */
export async function runIdle(subject: Subject, options: IdleOptions): Promise<IdleReport> {
  const { sessions, processes, bytes } = options
  await subject.publish(0, bytes)
  const alone = { name: subject.name, sessions, alonePercent: await percentAtRest(subject.pid, options) }
  if (sessions === 0) return alone
  const fleet = await Fleet.join(subject.kind, subject.endpoint, sessions, processes, subject)
  try {
    const withSessionsPercent = await percentAtRest(subject.pid, options)
    const { lost, away } = await fleet.heard()
    return { ...alone, withSessionsPercent, lost, away }
  } finally {
    fleet.end()
  }
}

async function percentAtRest(pid: number, { settleMs, restMs }: IdleOptions): Promise<number> {
  await pause(settleMs)
  const [before, at] = [await fineCpuSeconds(pid), performance.now()]
  await pause(restMs)
  return (((await fineCpuSeconds(pid)) - before) / (performance.now() - at)) * 1e5
}

export const renderIdle = (reports: readonly IdleReport[]): string =>
  table(
    ['', 'ALONE % of a core', 'SESSIONS', 'WITH THEM %', 'LOST', 'AWAY'],
    reports.map((one) => [
      one.name,
      one.alonePercent.toFixed(2),
      String(one.sessions),
      one.withSessionsPercent?.toFixed(2) ?? '',
      String(one.lost ?? ''),
      String(one.away ?? ''),
    ]),
  )
