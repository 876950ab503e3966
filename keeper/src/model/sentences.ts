/**
 * Causes and endings as data, and the only code that parses sentences. `old-records.ts` needs that for stored ones. The
 * others come from `keeper exec`, from SDKs and from waves, whose messages have no field for what the keeper must know.
 */

import type { Explained, ProcessCause } from '@keeper/agent'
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
  background: undefined,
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

export function causeInSentence(sentence: string): ProcessCause {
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

/** The cause in a report, exit or record. An absent one is `other`, and so is a kind that this release does not know. */
export function causeOf(explained: Pick<Explained, 'cause'> | undefined): ProcessCause {
  const { cause = { kind: 'other' } } = explained ?? {}
  return Object.hasOwn(beginnings, cause.kind) ? cause : { ...cause, kind: 'other' }
}

/** How the process of a timeline line ended; undefined for another line, and for an ending of a newer release. */
export const endingOf = ({ ending }: { readonly ending?: string | undefined }): Ending | undefined =>
  endings.find((one) => one === ending)

/** Whether an SDK's error says that the process has answered, but takes no goroutine profiles. */
export const refusesGoroutines = (error: string): boolean => /CPU and heap only|gives no goroutine/.test(error)

/** True for the reason with which a command line takes a change in waves back. It quotes what failed at the site. */
export const isOfFailedWave = (reason: string): boolean => /^failed at \S+: /.test(reason)
