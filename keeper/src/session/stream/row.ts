/** The parts of a process's row that features write. `Session` implements the row, so these parts are dropped when the session ends. */

import type { CommandInfo__Output, Life__Output } from '@keeper/proto'
import type { ErrorPeriod, RequestCounts, Share } from '../../model/error-periods.js'
import type { Advert } from '../../model/records/control.js'
import type { Measure, Sample } from '../../model/samples.js'
import type { LedgerEntry } from '../types.js'

/** The latest lifecycle report. The feature `control` writes it. Times are monotonic. */
export interface RowLife {
  report: Life__Output
  commands: readonly CommandInfo__Output[]
  /** The last assignment (its slot, stop flag and timeouts) that the process was sent, as JSON. */
  assigned: string
  /** True if that assignment says that its role has slots. */
  hasSlots?: boolean
  /** The JSON of its record, as this member last wanted it to be. */
  planned?: string
  /** The metadata and weight that its record has or will get, and when they last changed. `report` may have newer ones. */
  advert?: { readonly value: Advert; readonly at: number }
  stateAt: number
  /** When its health check last passed. */
  probedAt?: number
  /** The recent values of `keeper.errors`, the oldest first. */
  shares?: readonly Share[]
}

/** The fields of a ledger row that are cheap to read. */
export interface RowConfig extends Pick<LedgerEntry, 'name' | 'wantedRevision' | 'current' | 'atUnixMs'> {
  readonly runRevision: number
}

/** The configs that the process subscribes to. The feature `config` writes them. */
export interface RowConfigs {
  listed(): readonly RowConfig[]
  entries(): LedgerEntry[]
  /** The entries whose live value the process does not run. A config that it runs costs one comparison. */
  unapplied(): LedgerEntry[]
  /** `sent`: each unapplied config is a push that waits for its ack. `other`: call `unapplied` for the details. */
  progress(): 'applied' | 'sent' | 'other'
}

/** By config: the revision that a process runs. */
export type Revisions = ReadonlyMap<string, number>

/** The recent past of one of the program's own metrics. */
export interface RowMetric {
  /** When a sample last had the metric, by the monotonic clock. */
  readonly at: number
  /** The revisions that the process ran when the period of that sample began. */
  readonly revisions?: Revisions
  /** Set if that sample had NaN or an infinite value. `at` is then the time of the last number. */
  readonly isNotANumber?: true
  /** Why that sample had no number for a selector. `at` is then the time of the last number, too. */
  readonly fault?: string
  /** Its last values, oldest first. Each has the revisions that the process ran when the sample's period began. */
  readonly values: readonly { readonly measure: Measure; readonly revisions: Revisions }[]
}

/** The last sample, and what is remembered of earlier ones. The feature `telemetry` writes it. Times are monotonic. */
export interface RowSamples {
  newest: Sample
  /** When the newest sample arrived. */
  at: number
  /** The revisions that the process ran at that time. */
  revisions: Revisions
  /** The stall of the sample before the newest. A process that stalls every 11 s has samples without a stall. */
  earlierStallUs: number
  /** When the last long stall ended, and how long after the previous stall that was. */
  stall?: { readonly at: number; readonly intervalMs: number }
  /** The latest slow sample after warm-up. A normal sample after `staysUntil` clears it. */
  slow?: (Pick<Sample, 'lagUs' | 'stallUs'> & { readonly at: number; readonly staysUntil: number }) | undefined
  /** By name. Absent until the process reports a metric. */
  metrics?: Map<string, RowMetric>
}

/** The requests that the role's `errors` selects. The feature `telemetry` writes them. Times are monotonic. */
export interface RowRequests {
  /** The selectors, as one text. */
  readonly key: string
  /** When the first report by these selectors arrived, or the last that gave a period. */
  at: number
  /** The last totals. */
  last?: RequestCounts & { readonly at: number }
  /** The oldest first. */
  periods: readonly ErrorPeriod[]
  /** As `ErrorReport.fault`. */
  fault?: string | undefined
}

/** Since when the process works on this stream; undefined while it stands by, starts, drains or stops. */
export function workingSince({
  life,
  attachedAt,
}: {
  life: RowLife | undefined
  attachedAt: number
}): number | undefined {
  if (!life) return attachedAt
  const { state } = life.report
  return state === 'LIFE_STATE_ACTIVE' || state === 'LIFE_STATE_JOINED' ? life.stateAt : undefined
}
