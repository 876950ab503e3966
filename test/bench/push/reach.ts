/** How long a change takes to reach sessions at several members. Sessions and changes are those of the plan bench. */

import { median } from '../report.js'
import { table } from '../table.js'
import { Fleet } from './fleet.js'
import { everywhere, type Subject } from './run.js'

export interface ReachReport {
  readonly name: string
  readonly sessions: number
  /** From the request until the last session has the value; the median of the updates. */
  readonly lastMs: number
}

export interface ReachOptions {
  readonly sessions: number
  readonly updates: number
  readonly bytes: number
}

/** One load process joins each member. The updates follow at once, without a warm-up. */
export async function runReach(subject: Subject, { sessions, updates, bytes }: ReachOptions): Promise<ReachReport> {
  const { name, kind, endpoints, ca, build } = subject
  await subject.publish(0, bytes)
  const share = Math.ceil(sessions / endpoints.length)
  const groups: { readonly fleet: Fleet; readonly size: number }[] = []
  try {
    for (const [at, endpoint] of endpoints.entries()) {
      const size = Math.min(share, sessions - at * share)
      groups.push({ size, fleet: await Fleet.join(kind, endpoint, size, 1, { firstIndex: at * share, ca, build }) })
    }
    const lasts: number[] = []
    for (let seq = 1; seq <= updates; seq++) {
      const sent = performance.timeOrigin + performance.now()
      await subject.publish(seq, bytes)
      for (const { fleet, size } of groups) await everywhere(fleet, seq, size)
      const heard = await Promise.all(groups.map(({ fleet }) => fleet.heard()))
      lasts.push(Math.max(...heard.flatMap(({ times }) => times.get(seq) ?? [])) - sent)
    }
    return { name, sessions, lastMs: median(lasts) }
  } finally {
    for (const { fleet } of groups) fleet.end()
  }
}

export const renderReach = (reports: readonly ReachReport[]): string =>
  table(
    ['', 'SESSIONS', 'UNTIL THE LAST HAS IT ms'],
    reports.map((one) => [one.name, String(one.sessions), one.lastMs.toFixed(1)]),
  )
