import { invalidArgument } from '../../base/errors.js'
import { parseTimeRange } from '../../base/times.js'
import type { ProcessIdentity } from '../records/process.js'
import { type TimelineKind, timelineKinds } from '../records.js'
import { parseSelector, selects } from '../selector.js'
import type { TimelineLine } from './folding.js'

/** The filter options as the user typed them. */
export interface TimelineQuery {
  readonly since?: string | undefined
  readonly until?: string | undefined
  /** One kind, or several separated by commas. */
  readonly kind?: string | undefined
  readonly search?: string | undefined
}

export interface TimelineFilter {
  readonly sinceMs: number
  /** Infinity without an end. */
  readonly untilMs: number
  readonly passes: (line: TimelineLine) => boolean
}

/** Parses the filter options. Both times are inclusive. Throws E_INVALID_ARGUMENT, naming `prefix` plus the option. */
export function timelineFilter(
  { since, until, kind, search }: TimelineQuery,
  nowMs: number,
  prefix = '',
): TimelineFilter {
  const { sinceMs, untilMs } = parseTimeRange({ since, until }, nowMs, prefix)
  const kinds = kind?.split(',').map((one) => one.trim())
  const unknown = kinds?.find((one) => !timelineKinds.includes(one as TimelineKind))
  if (unknown !== undefined)
    throw invalidArgument(`${prefix}kind: there is no kind "${unknown}"; there are ${timelineKinds.join(', ')}`)
  const isFound = searchFor(search)
  const passes = (line: TimelineLine): boolean =>
    line.wallMs >= sinceMs &&
    line.wallMs <= untilMs &&
    (!kinds || kinds.includes(line.kind)) &&
    (!search || isFound([line.text, line.author, line.reason, ...(line.names ?? [])].join(' ')))
  return { sinceMs, untilMs, passes }
}

/** Returns a test of whether a text has all words of `search`, ignoring case. */
export function searchFor(search = ''): (text: string) => boolean {
  const words = [...new Set(search.toLowerCase().split(/\s+/))]
  return (text) => {
    const lower = text.toLowerCase()
    return words.every((word) => lower.includes(word))
  }
}

type LedgerRow = Pick<ProcessIdentity, 'cluster' | 'role' | 'instance'> & { readonly name: string }

/**
 * Builds the fields of an `EventsRequest` that select an instance, a path or a role. The keeper does the filtering,
 * because it also knows the processes that have ended.
 */
export function processRequest(process: string, ledger: readonly LedgerRow[]): { process: string; configs: string[] } {
  const selector = parseSelector(process)
  const rows = ledger.filter(({ cluster, role, instance }) => selects(selector, { cluster, role, instance }))
  return { process, configs: [...new Set(rows.map(({ name }) => name))] }
}
