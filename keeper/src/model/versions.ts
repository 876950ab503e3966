/** Which version each keeper and agent runs. An empty version is unknown. */

import { briefList } from '../base/brief-list.js'
import { previousRelease } from '../base/cluster-versions.js'
import { groupBy } from '../base/lists.js'
import { AGENT_ROLE } from './records/deploy.js'
import type { ProcessIdentity } from './records/process.js'

/** The agents of this release report the number of the one before. That one had no agents. */
const misnumbered = { reports: '0.1.0', is: '0.2.0' } as const

/** Release 0.13.0 reports the number of the one before, too. That one added no hash to its number. */
const withTrueNumber = (version: string): string => version.replace(/^0\.12\.0\+/, '0.13.0+')

/**
 * The version of a live agent. One of 0.12.0 or older reports only the number of its SDK, and its `version` is whatever
 * KEEPER_VERSION holds.
 */
export function agentVersion({ sdk, version = '' }: Pick<ProcessIdentity, 'sdk' | 'version'>): string {
  const [, number] = /^@keeper\/sdk (\d[\w.-]{0,31}) /.exec(sdk) ?? []
  if (number === undefined) return ''
  if (number === misnumbered.reports) return misnumbered.is
  const [, ofBuild] = /^(.+)\+[\da-f]{8}$/.exec(version) ?? []
  return ofBuild === number ? withTrueNumber(version) : number
}

/** An SDK or agent from before the previous release. */
export interface Outdated {
  readonly kind: 'agent' | 'SDK'
  /** The host of an agent, or the path of a process. */
  readonly name: string
  readonly release: string
  /** True if keepers refuse what it needs: the calls of an SDK, or the orders of an agent. */
  readonly isRefused: boolean
}

/** An SDK before its number here sends calls as JSON. An agent before its number would skip `deploy.init` and `verify`. */
const oldestWorking = { SDK: '0.12.0', agent: '0.13.0' } as const

/** The SDKs of 0.2.0 and 0.13.0 report the number of the release before. */
const releasesOfSdk: Readonly<Record<string, string>> = { '0.1.0': '0.1.0 or 0.2.0', '0.12.0': '0.12.0 or 0.13.0' }

/** Undefined for a process that is new enough, and for a client that is none of Keeper's SDKs. */
export function outdatedOf(identity: ProcessIdentity): Outdated | undefined {
  const { cluster, role, instance, sdk } = identity
  const [, number] = /^(?:@keeper\/sdk|keeper-go) (\d+\.\d+\.\d+)/.exec(sdk) ?? []
  if (number === undefined || compare(number, previousRelease.number) >= 0) return undefined
  if (`${cluster}/${role}` === AGENT_ROLE) {
    const [release = number] = agentVersion(identity).split('+')
    return { kind: 'agent', name: instance, release, isRefused: compare(release, oldestWorking.agent) < 0 }
  }
  const isRefused = compare(number, oldestWorking.SDK) < 0
  return { kind: 'SDK', name: `${cluster}/${role}/${instance}`, release: releasesOfSdk[number] ?? number, isRefused }
}

const refusals = { SDK: ', whose calls are refused', agent: ', which gets no orders' } as const

/** One line that names them by kind and release, with the next step. */
export function outdatedText(all: readonly Outdated[]): string {
  const groups = groupBy(all, ({ kind, release, isRefused }) => `${kind} ${release}${isRefused ? refusals[kind] : ''}`)
  const parts = Array.from(groups, ([what, some]) => `${what}: ${briefList(some.map(({ name }) => name))}`)
  return ['too old', ...parts, `upgrade them to ${previousRelease.number} or later`].join(' · ')
}

export const agentTooOld = ({ release }: Outdated): string =>
  `its agent runs ${release}, and must be upgraded to ${previousRelease.number} or later`

interface Versioned {
  readonly name: string
  readonly version: string
}

/** The answer of `Members.List`. */
export interface ListedMembers {
  readonly members: readonly (Versioned & { readonly active: boolean })[]
  readonly oldSinceMs: string
}

/**
 * The version that a listed keeper runs. A silent keeper may have been replaced since it announced itself. So may any
 * keeper while there is no quorum, because it cannot write its record.
 */
export const runningVersion = (
  { version, active }: ListedMembers['members'][number],
  { oldSinceMs }: Pick<ListedMembers, 'oldSinceMs'>,
): string => (active && oldSinceMs === '0' ? version : '')

/** The keepers and the hosts whose agents run one version. */
export interface VersionGroup {
  readonly version: string
  readonly keepers: readonly string[]
  readonly agents: readonly string[]
}

/** Groups keepers and agents by version, the unknown one last. Either answer may be missing. */
export function versionGroups(listed: ListedMembers | undefined, hosts: readonly Versioned[] = []): VersionGroup[] {
  const keepers = listed?.members.map((one) => ({ name: one.name, version: runningVersion(one, listed) })) ?? []
  const [keepersOf, agentsOf] = [byVersion(keepers), byVersion(hosts)]
  return [...new Set([...keepersOf.keys(), ...agentsOf.keys()])]
    .sort((a, b) => Number(a === '') - Number(b === '') || compare(a, b))
    .map((version) => ({ version, keepers: namesOf(keepersOf.get(version)), agents: namesOf(agentsOf.get(version)) }))
}

/** True if at least two versions are known to run. */
export const isMixed = (groups: readonly VersionGroup[]): boolean =>
  groups.filter(({ version }) => version !== '').length > 1

const compare = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true })

const byVersion = (all: readonly Versioned[]): ReadonlyMap<string, readonly Versioned[]> =>
  groupBy(all, ({ version }) => version)

const namesOf = (some: readonly Versioned[] = []): string[] => some.map(({ name }) => name).sort(compare)
