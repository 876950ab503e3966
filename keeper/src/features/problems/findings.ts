/** Groups symptoms (single observed faults) into problems, and debounces brief ones. It does no I/O. */

import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { problemOf, problemPath, worstFirst } from '../../model/problems/list.js'
import type { ProblemKind, ProblemRecord } from '../../model/records/problem.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { Symptom } from './types.js'

/** The symptoms of one kind and role. */
export interface ProblemFinding {
  readonly namespace: string
  readonly problem: Omit<ProblemRecord, 'v' | 'storeEpoch' | 'suspects'>
  /** True if one of its symptoms has lasted long enough to open a problem. */
  readonly hasLasted: boolean
}

/** How long a symptom must last to open a problem. Default: `problemFlickerMs`. Recorded decisions open at once. */
const delays: Partial<Record<ProblemKind, number>> = {
  paused: 0,
  brake: 0,
  restored: 0,
  reverted: 0,
  'rollout-stuck': 0,
  // These are already based on several samples or requests.
  unmet: 0,
  memory: 0,
  'no-metric': 0,
  token: 0,
  clock: limits.problemResolvedMs,
  'job-failed': limits.problemResolvedMs,
  unlisted: limits.problemResolvedMs,
  rejected: limits.problemResolvedMs,
  failed: limits.problemResolvedMs,
  unknown: limits.problemUnknownMs,
  'slot-vacant': limits.problemUnknownMs,
  errors: limits.problemUnknownMs,
  'keeper-silent': limits.problemUnknownMs,
  behind: limits.problemBehindMs,
  // It opens later than the problems of the processes that the change broke.
  'bad-change': limits.problemBehindMs + limits.problemFlickerMs,
}

export const delayOf = (kind: ProblemKind): number => delays[kind] ?? limits.problemFlickerMs

/**
 * How long a symptom may be absent before its timer resets. A stall shows only in some samples, and a hung process
 * alternates between `blocked` and `unknown`.
 */
const gaps: Partial<Record<ProblemKind, number>> = {
  slow: limits.problemRelapseMs,
  blocked: 2 * limits.hungAfterMs,
}

export const keyOf = (namespace: string, problem: Parameters<typeof problemPath>[0]): string =>
  `${namespace} ${problemPath(problem)}`

const problemKey = (symptom: Symptom): string => keyOf(symptom.namespace ?? DEFAULT_NAMESPACE, symptom)

interface Seen {
  readonly symptom: Symptom
  readonly sinceMs: number
  /** When the symptom was first observed, by the monotonic clock. `lastAt` is its last observation. */
  readonly firstAt: number
  readonly lastAt: number
  /** The `seenMs` that the symptom had when it was first observed. */
  readonly firstSeenMs: number
}

/** `at` is monotonic and measures durations. `wallMs` is only for timestamps. */
export interface Now {
  readonly at: number
  readonly wallMs: number
}

/** Times each symptom separately, so that the brief disconnects of a rolling restart open no problem. */
export class ProblemFindings {
  readonly #seen = new Map<string, Seen>()

  /** Returns the current findings by `keyOf`. Of two symptoms with the same kind and process, the first counts. */
  of(symptoms: readonly Symptom[], now: Now): Map<string, ProblemFinding> {
    const present = new Map<string, Seen>()
    for (const symptom of symptoms) {
      const key = `${problemKey(symptom)} ${symptom.process ?? symptom.item ?? ''}`
      if (!present.has(key)) present.set(key, seenAgain(this.#seen.get(key), symptom, now))
    }
    for (const [key, { symptom, lastAt }] of this.#seen)
      if (now.at - lastAt >= (gaps[symptom.kind] ?? 0)) this.#seen.delete(key)
    for (const [key, seen] of present) this.#seen.set(key, seen)
    const groups = groupBy([...present.values()], ({ symptom }) => problemKey(symptom))
    return new Map(Array.from(groups, ([key, all]) => [key, findingOf(all, now)]))
  }
}

function seenAgain(before: Seen | undefined, symptom: Symptom, now: Now): Seen {
  const stated = Math.min(symptom.sinceMs || now.wallMs, now.wallMs)
  // Later exits give a better estimate of when a crash loop began.
  const sinceMs = before && symptom.kind !== 'crashing' ? Math.min(before.sinceMs, stated) : stated
  return { firstAt: now.at, firstSeenMs: symptom.seenMs ?? 0, ...before, symptom, sinceMs, lastAt: now.at }
}

/** The symptom with the highest weight supplies the problem's reason and facts. */
const weightOf = ({ symptom: { facts = {} } }: Seen): number =>
  facts.config?.wanted ?? facts.rollout ?? facts.errors ?? Math.max(facts.lagMs ?? 0, facts.stallMs ?? 0)

function findingOf(all: readonly [Seen, ...Seen[]], now: Now): ProblemFinding {
  const lasted = all.filter(
    ({ symptom: { kind, seenMs }, firstAt, firstSeenMs }) =>
      // A sampled symptom (`seenMs`) lasts from its first sample to its newest, so a single sample opens no problem.
      (seenMs === undefined ? now.at - firstAt : seenMs - firstSeenMs) >= delayOf(kind),
  )
  const sorted = all.toSorted((a, b) => weightOf(b) - weightOf(a) || a.firstAt - b.firstAt)
  const { symptom: worst } = sorted[0] as Seen
  const { namespace = DEFAULT_NAMESPACE, kind, subject, role, reason, facts, member, process } = worst
  const reasonsDiffer = all.some(({ symptom }) => symptom.reason !== reason)
  const problem = {
    kind,
    subject,
    role,
    sinceMs: (lasted.length > 0 ? lasted : all).map(({ sinceMs }) => sinceMs).reduce((a, b) => Math.min(a, b)),
    reason: reason.slice(0, limits.eventTextChars * 2),
    ...(reasonsDiffer && process !== undefined && { reasonOf: process }),
    processes: sorted
      .slice(0, limits.problemProcessesMax)
      .flatMap(({ symptom }) => symptom.process ?? symptom.processes ?? [])
      .slice(0, limits.problemProcessesMax),
    count: all.reduce((sum, { symptom }) => sum + (symptom.count ?? 1), 0),
    ...facts,
    ...(member !== undefined && { member }),
  }
  return { namespace, problem, hasLasted: lasted.length > 0 }
}

/**
 * Keeps the worst `problemsMax` findings, and adds one that reports the truncation. If a specific member is low on
 * disk, it drops the general low-disk alarm.
 */
export function bounded(found: Map<string, ProblemFinding>, now: Now): Map<string, ProblemFinding> {
  if ([...found.values()].some(({ problem }) => problem.kind === 'disk-low' && problem.subject !== ''))
    found.delete(keyOf(DEFAULT_NAMESPACE, problemOf('disk-low', '')))
  if (found.size <= limits.problemsMax) return found
  const sorted = worstFirst(Array.from(found, ([key, { problem }]) => ({ ...problem, key })))
  for (const { key } of sorted.slice(limits.problemsMax)) found.delete(key)
  const reason = `it has only the worst ${limits.problemsMax} of ${sorted.length} problems`
  const problem = problemOf('unread', '', { reason, sinceMs: now.wallMs })
  return found.set(keyOf(DEFAULT_NAMESPACE, problem), { namespace: DEFAULT_NAMESPACE, problem, hasLasted: true })
}
