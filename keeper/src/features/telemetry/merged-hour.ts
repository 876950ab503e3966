/** Merges the samples that the members have of an instance's last hour. */

import type { SeriesResponse } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import type { FinalStateRecord } from '../../model/records/process.js'
import type { HourPart, KnownConfig, SampleLoss } from './types.js'

export interface LastConfigs {
  readonly configs: readonly KnownConfig[]
  readonly configsMs: number
}

export interface HourSources {
  readonly parts: readonly HourPart[]
  /** How the instance's last session ended. It is replicated, so it outlives the keeper that had the session. */
  readonly final: FinalStateRecord | undefined
  readonly nowMs: number
}

/** Two points of an unbroken series are never further apart than this. */
const GAP_MS = 90_000
/** A final state and a member's copy of the configs describe the same exit if they are this close in time. */
const SAME_END_MS = 5_000

export function mergeHour(sources: HourSources): Omit<SeriesResponse, keyof LastConfigs> & LastConfigs {
  const { parts, nowMs } = sources
  const lastMs = ({ points }: HourPart): number => points.at(-1)?.wallMs ?? 0
  // Members may track different metrics. Show the one of the member with the newest sample.
  const metric = parts.toSorted((a, b) => lastMs(b) - lastMs(a)).find((part) => part.metric !== '')?.metric ?? ''
  // Each member that a process connected to reports its start.
  const starts = groupBy(
    parts.flatMap(({ kept }) => kept.starts),
    ({ id }) => id,
  )
  const startsMs = Array.from(starts.values(), (same) => Math.min(...same.map(({ wallMs }) => wallMs)))
    .filter((wallMs) => nowMs - wallMs <= limits.seriesMs)
    .sort((a, b) => a - b)
  const points = parts
    .flatMap((part) => part.points.map((one) => (part.metric === metric ? one : { ...one, metric: 0, noMetric: true })))
    .sort((a, b) => a.wallMs - b.wallMs)
    .map((one, at, all) => ({
      ...one,
      // A point is the first of a new process if a start lies between it and the previous point.
      first: startsMs.some((startMs) => startMs > (all[at - 1]?.wallMs ?? Infinity) && startMs <= one.wallMs),
    }))
  const lagMeasured = points.some(({ lagUs, stallUs }) => lagUs > 0 || stallUs > 0)
  return { points, metric, startsMs, lagMeasured, losses: lossesOf(sources), ...lastConfigs(sources) }
}

/** Returns the configs last seen by a member, or those in the final state if that is clearly newer. */
function lastConfigs({ parts, final }: HourSources): LastConfigs {
  const [newest] = parts
    .map(({ kept }) => kept)
    // Prefer a member that knows any configs, and then the newest.
    .sort((a, b) => Math.sign(b.configs.length) - Math.sign(a.configs.length) || b.configsMs - a.configsMs)
  const { configs = [], configsMs = 0 } = newest ?? {}
  const logged = Object.entries(final?.applied ?? {}).map(([name, { revision, state }]) => ({
    name,
    revision,
    wantedRevision: 0,
    state,
    reason: '',
  }))
  return final && logged.length > 0 && final.endedWallMs > configsMs + SAME_END_MS
    ? { configs: logged, configsMs: final.endedWallMs }
    : { configs, configsMs }
}

/** Returns the periods in which a member lost samples, except those that other samples fully cover. */
function lossesOf({ parts, nowMs }: HourSources): SampleLoss[] {
  const oldestMs = nowMs - limits.seriesMs
  // Every member reports a removal.
  const distinct = groupBy(
    parts.flatMap(({ kept }) => kept.losses),
    ({ member, cause, fromMs }) => `${member} ${cause === 'crash' ? fromMs : cause}`,
  )
  return Array.from(distinct.values(), ([loss]) => ({ ...loss, fromMs: Math.max(loss.fromMs, oldestMs) })).filter(
    (loss) => !parts.some((part) => covers(part, loss, oldestMs)),
  )
}

/** Whether one member's samples span the whole period of the loss without a gap. */
function covers({ points, kept }: HourPart, { member, cause, fromMs, untilMs }: SampleLoss, oldestMs: number): boolean {
  // A member that crashed cannot cover its own loss.
  if (cause === 'crash' && kept?.member === member) return false
  const first = points.findLastIndex(({ wallMs }) => wallMs <= Math.max(fromMs, oldestMs + GAP_MS))
  const last = points.findIndex(({ wallMs }) => wallMs >= untilMs)
  if (first < 0 || last < 0) return false
  return points
    .slice(first, last + 1)
    .every(({ wallMs }, at, all) => wallMs - (all[at - 1]?.wallMs ?? wallMs) <= GAP_MS)
}
