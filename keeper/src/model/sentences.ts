/**
 * The only module that parses sentences. Agents and keepers up to 0.12.0 sent and stored no causes, and `keeper exec`
 * up to 0.13.0 ends its session with a sentence. All other code decides by the data that these functions return.
 */

import type { Explained, ProcessCause } from '@keeper/agent'
import type { PlacementRecord } from './records/deploy.js'
import { type Ending, endings } from './records/process.js'

type Kind = ProcessCause['kind']

/** How the sentence of each kind begins. The names of the groups say which numbers it has. */
const beginnings: Readonly<Record<Kind, RegExp | undefined>> = {
  other: undefined,
  exited: /^exit code (?<exitCode>\d+)\b/,
  signalled: /^killed by (?<signal>SIG\w+)/,
  'exit-lost': /^ended with an unknown exit code/,
  'memory-limit': /^killed for its memory(?: limit of (?<limitMegabytes>\d+) MB)?/,
  'stop-timeout': /^killed for ignoring (?<signal>SIG\w+) for (?<limitSeconds>[\d.]+) s/,
  'slot-lost': /^(?:killed for the loss of its slot|its agent was away beyond the TTL of its slot)/,
  late: /^not up within (?<limitSeconds>[\d.]+)?/,
  'job-timeout': /^it ran longer than its timeout of (?<limitSeconds>[\d.]+)?/,
  'port-taken': /^waits for port (?<port>\d+)/,
  'name-taken': /^(?:pid (?<pid>\d+) on .* has the name|another (?:process|session) took its name)/,
  'stopped-on-host': /^stopped on its host/,
  'stopped-by-operator': /^stopped by /,
  'host-shutdown': /^its host shuts down/,
  unhealthy: /^unhealthy for (?<limitSeconds>[\d.]+)?/,
  'not-admitted': /^the access file lets no host run it/,
}

/** What follows the beginning in the sentence about an exit. */
const afterExit = /^,? after (?<ageSeconds>[\d.]+) s(?:, with (?<peakMegabytes>\d+) MB at most)?/

/** The name of a group → the field of the cause, and the factor to its unit. */
const numbers: Readonly<Record<string, readonly [field: keyof ProcessCause, factor: number]>> = {
  exitCode: ['exitCode', 1],
  port: ['port', 1],
  pid: ['pid', 1],
  limitSeconds: ['limitMs', 1_000],
  ageSeconds: ['ageMs', 1_000],
  limitMegabytes: ['limitBytes', 1e6],
  peakMegabytes: ['peakBytes', 1e6],
}

function parse(sentence: string): ProcessCause {
  for (const [kind, beginning] of Object.entries(beginnings)) {
    const match = beginning?.exec(sentence)
    if (!match) continue
    const groups = { ...match.groups, ...afterExit.exec(sentence.slice(match[0].length))?.groups }
    const fields = Object.entries(numbers)
      .map(([group, [field, factor]]) => [field, Math.round(Number(groups[group]) * factor)] as const)
      .filter(([, value]) => Number.isSafeInteger(value))
    return { kind: kind as Kind, ...Object.fromEntries(fields), ...(groups.signal && { signal: groups.signal }) }
  }
  return { kind: 'other' }
}

/**
 * The cause in a report, exit or record, or else the cause in its sentence. A kind that this release does not know
 * becomes `other`, as does an absent report.
 */
export function causeOf(explained: Partial<Explained> | undefined): ProcessCause {
  const { cause, reason } = explained ?? {}
  if (!cause) return reason ? parse(reason) : { kind: 'other' }
  return Object.hasOwn(beginnings, cause.kind) ? cause : { ...cause, kind: 'other' }
}

/** Why the generation of a placement began. */
export const causeOfPlacement = ({ why, cause }: Pick<PlacementRecord, 'why' | 'cause'>): ProcessCause =>
  causeOf({ reason: why, cause })

/** The verb in "INSTANCE of ROLE VERB" for each ending. */
const verbs: Readonly<Record<Ending, string>> = {
  left: 'left',
  silent: 'fell silent',
  exited: 'exited',
  replaced: 'gave way',
  reported: 'ended on',
}

/** The fields of a timeline line that say what it is about. An older keeper sends only `kind` and `text`. */
interface Told {
  readonly kind: string
  readonly text: string
  readonly about?: string | undefined
  readonly ending?: string | undefined
}

/** How the process of a timeline line ended; undefined for another line, and for an ending of a newer release. */
export function endingOf({ kind, text, ending }: Told): Ending | undefined {
  if (kind !== 'left') return undefined
  if (ending) return endings.find((one) => one === ending)
  const rest = /^\S+ of \S+ (.*)/.exec(text)?.[1]
  return endings.find((one) => rest?.startsWith(verbs[one]))
}

/** The role of a timeline line about processes. */
export const roleOfLine = ({ about, text }: Told): string | undefined => about || / of ([^\s,]+)/.exec(text)?.[1]

/** Whether an SDK's error says that the process has answered, but takes no goroutine profiles. */
export const refusesGoroutines = (error: string): boolean => /CPU and heap only|gives no goroutine/.test(error)

/** Splits the warnings of `Cluster.Status`, for a keeper that gives no list of problems. */
export function warningsByKind(all: readonly string[]): { certificates: string[]; warnings: string[] } {
  const certificates = all.filter((warning) => /certificate .* end(?:s|ed) /.test(warning))
  return { certificates, warnings: all.filter((warning) => !certificates.includes(warning)) }
}

/** True for the reason with which a command line takes a change in waves back. It quotes what failed at the site. */
export const isOfFailedWave = (reason: string): boolean => /^failed at \S+: /.test(reason)
