/** Compares the startup settings of the members, some of which must be equal on all. */

import { spokenDuration } from '../../base/duration-text.js'
import type { ErrorCode } from '../../base/errors.js'
import type { MemberRecord, MemberSettings } from '../../model/records.js'
import { labelText } from '../../model/selector.js'

export interface Announced {
  readonly name: string
  readonly settings: MemberSettings
}

/** Something that must be the same at all members, and is not. */
export interface Disagreement {
  readonly code: ErrorCode
  /** One line that says which member has which value. It reveals no key material. */
  readonly text: string
}

/** The members that are not removed and have stored their settings, sorted by name. */
export const announced = (members: readonly MemberRecord[]): Announced[] =>
  members
    .filter(({ wanted }) => wanted !== 'removed')
    .flatMap(({ name, settings }) => (settings ? [{ name, settings }] : []))
    .sort((a, b) => (a.name < b.name ? -1 : 1))

/** All disagreements, the most serious first. */
export const disagreements = (members: readonly Announced[]): Disagreement[] => [
  ...sealing(members),
  ...compared.flatMap((setting) => differing(members, setting)),
]

export const lacking = (members: readonly Announced[], key: string): string[] =>
  members.filter(({ settings }) => !settings.sealingKeys.includes(key)).map(({ name }) => name)

/** Formats labels as `a=1,b=2`, or as `none` if there are none. */
export const labelsOrNone = (labels: MemberSettings['labels']): string => labelText(labels) || 'none'

export const labelFlags = (labels: MemberSettings['labels']): string =>
  Object.keys(labels).length === 0 ? 'no --label' : `--label ${labelsOrNone(labels).replaceAll(',', ' --label ')}`

/** The members with the most common labels. In a tie, the group of the first name wins. */
export function commonest(members: readonly Announced[]): readonly Announced[] {
  const groups = Map.groupBy(members, ({ settings }) => labelsOrNone(settings.labels))
  return [...groups.values()].sort((a, b) => b.length - a.length)[0] ?? []
}

/** Do more members have `labels` than any other labels? False in a tie. */
export function isCommon(labels: MemberSettings['labels'], members: readonly Announced[]): boolean {
  const groups = Map.groupBy(members, ({ settings }) => labelsOrNone(settings.labels))
  const ownGroupSize = groups.get(labelsOrNone(labels))?.length ?? 0
  return [...groups].every(([text, some]) => text === labelsOrNone(labels) || some.length < ownGroupSize)
}

/**
 * Finds members that cannot decrypt what another member encrypts. A member encrypts with its first key, so in a key
 * rotation all members must have the new key before any puts it first.
 */
function sealing(members: readonly Announced[]): Disagreement[] {
  const sealers = Map.groupBy(members, ({ settings }) => settings.sealingKeys[0] ?? '')
  return [...sealers].flatMap(([key, some]) => {
    const without = lacking(members, key)
    // An empty key stands for the members that have no key, and so encrypt nothing.
    if (key === '' || without.length === 0) return []
    const text = `sealing keys differ: ${listed(some)} would seal secrets with key ${key}, which ${without.join(', ')} cannot open`
    return [{ code: 'E_SECRET_KEY', text } as const]
  })
}

interface ComparedSetting {
  readonly what: string
  /** Empty for a member whose release lacks the setting. */
  readonly format: (settings: MemberSettings) => string
}

const compared: readonly ComparedSetting[] = [
  { what: 'labels (--label)', format: ({ labels }) => labelsOrNone(labels) },
  { what: 'TLS for clients (--cert-file, --client-cert-auth)', format: ({ clientTls }) => clientTls },
  { what: '--heartbeat-interval', format: ({ heartbeatIntervalMs }) => `${heartbeatIntervalMs} ms` },
  { what: '--election-timeout', format: ({ electionTimeoutMs }) => `${electionTimeoutMs} ms` },
  { what: '--backup-max-age (on by default with --closed)', format: backupAgeText },
]

function backupAgeText({ backupMaxAgeMs }: MemberSettings): string {
  if (backupMaxAgeMs === undefined) return ''
  return backupMaxAgeMs === 0 ? 'off' : spokenDuration(backupMaxAgeMs)
}

function differing(members: readonly Announced[], { what, format }: ComparedSetting): Disagreement[] {
  const groups = Map.groupBy(members, ({ settings }) => format(settings))
  groups.delete('')
  if (groups.size < 2) return []
  const text = [...groups].map(([value, some]) => `${value} at ${listed(some)}`).join('; ')
  return [{ code: 'E_SETTINGS_DIFFER', text: `${what}: ${text}` }]
}

const listed = (members: readonly Announced[]): string => members.map(({ name }) => name).join(', ')
