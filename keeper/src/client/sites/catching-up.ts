import type { HostView__Output, SecretSummary__Output, TokenView__Output } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { prefixOf } from '../../model/sources.js'
import { isWaveId } from '../../model/waves.js'
import { hostsIfKnown } from '../fleet.js'
import { namesOf } from '../undoing.js'
import type { SitesFile } from './file.js'
import { type ChangeSet, isSameChange, secretSubject, sourceSubject, subjectOf } from './history.js'
import { oldSecrets } from './old-secrets.js'
import { readSite, type SiteReading } from './overview.js'
import type { AnsweredSite, SitesOverview, SourceState } from './overview-types.js'
import type { SiteClient } from './sites.js'

/** A list is undefined if the client may not read it. */
export interface FullReading extends SiteReading {
  readonly site: string
  readonly secrets: readonly SecretSummary__Output[] | undefined
  readonly tokens: readonly TokenView__Output[] | undefined
  readonly hosts: readonly HostView__Output[] | undefined
}

export async function readFully(context: SiteClient): Promise<FullReading> {
  const { client, namespace, site } = context
  const reading = await readSite(context, limits.undoChangeSetsMax)
  const [secrets, tokens, hosts] = await Promise.all([
    reading.history && client.call('secrets', 'List', { namespace }).catch(() => undefined),
    reading.history && client.call('access', 'ListTokens', {}).catch(() => undefined),
    hostsIfKnown(context),
  ])
  return { ...reading, site: site.name, secrets: secrets?.secrets, tokens: tokens?.tokens, hosts: hosts?.hosts }
}

export interface Lack {
  readonly kind: 'secret' | 'undo' | 'source' | 'token'
  /** Of the secret, source or token; for an undo, its argument. */
  readonly name: string
  /** The sites that lack it. */
  readonly sites: readonly string[]
}

const setsOf = ({ history }: SiteReading): readonly ChangeSet[] => history?.sets ?? []

/** What the sites lack, in the order in which to fix it. `all` are the sites that have a quorum. */
export function lacksOf(file: SitesFile, overview: SitesOverview, all: readonly FullReading[]): Lack[] {
  const found = all.map((own) => ({ site: own.site, ...namesLacked(file, overview, own, all) }))
  return (['secret', 'undo', 'source', 'token'] as const).flatMap((kind) => {
    // Each site may need its own value of a secret, and its own order of undos.
    const groups = groupBy(found, (one) => (kind === 'secret' ? one.site : kind === 'undo' ? one.undo.join() : ''))
    return [...groups.values()].flatMap((group) =>
      [...new Set(group.flatMap((one) => one[kind]))].map((name) => {
        const sites = group.flatMap((one) => (one[kind].includes(name) ? one.site : []))
        return { kind, name, sites }
      }),
    )
  })
}

/** Ignores the changes whose waves are still running. */
function namesLacked(
  file: SitesFile,
  { sites, changes }: SitesOverview,
  own: FullReading,
  all: readonly FullReading[],
): Record<Lack['kind'], string[]> {
  const isDue = (subject: string): boolean => !changes.some((one) => one.isUndecided && one.subject === subject)
  const old = oldSecrets(setsOf(own), all.map(setsOf))
  const { undos, reverted } = takenBackElsewhere(own, all, old)
  const isBehind = ({ source, behind, state }: SourceState): boolean =>
    behind > 0 || reverted.has(sourceSubject(source)) || (state === 'none' && source === file.source?.name)
  const row = sites.find(({ site }) => site === own.site) as AnsweredSite
  const source = row.sources.flatMap((one) => (isBehind(one) && isDue(sourceSubject(one.source)) ? one.source : []))
  const secret = [...old, ...missingSecrets(own, all, source)].filter((name) => isDue(secretSubject(name)))
  return { secret, undo: undos, source, token: revokedElsewhere(own, all) }
}

/** The secrets that came in waves, or that a config of these sources names. */
function missingSecrets(own: FullReading, all: readonly FullReading[], sources: readonly string[]): string[] {
  const isMissing = (name: string): boolean => own.secrets?.every((one) => one.name !== name) ?? false
  const newestAt = (reading: SiteReading, name: string): ChangeSet | undefined =>
    setsOf(reading).find(({ secret }) => secret?.name === name)
  return all.flatMap((other) => {
    const prefixes = other.status.sources.flatMap((one) => (sources.includes(one.source) ? one.prefixes : []))
    const isNeeded = ({ name, usedBy }: SecretSummary__Output): boolean =>
      usedBy.some((config) => prefixes.some(({ prefix }) => prefix === prefixOf(config))) ||
      (isWaveId(newestAt(other, name)?.id ?? '') && !newestAt(own, name))
    return (other.secrets ?? []).flatMap((one) => (isMissing(one.name) && isNeeded(one) ? one.name : []))
  })
}

/**
 * Finds the site's live changes that another site has undone. While the other site differs from its files, these changes need an undo,
 * newest first. Otherwise the files have been reverted, and a publish of the source is enough.
 */
function takenBackElsewhere(
  own: SiteReading,
  all: readonly SiteReading[],
  old: readonly string[],
): { undos: string[]; reverted: Set<string> } {
  const undos: string[] = []
  const reverted = new Set<string>()
  const replaced = new Set(old.map(secretSubject))
  for (const set of setsOf(own)) {
    const subject = subjectOf(set)
    if (subject === undefined || set.undoneBy !== '') continue
    const names = set.secret ? [subject] : namesOf(set)
    const twinAt = (other: SiteReading): ChangeSet | undefined =>
      setsOf(other).find((one) => (isWaveId(set.id) ? one.id === set.id : isSameChange(one, set)))
    const other = names.some((name) => replaced.has(name)) ? undefined : all.find((one) => twinAt(one)?.undoneBy)
    const drift = other?.status.sources.flatMap((source) => source.drift) ?? []
    const differing = names.filter((name) => other && (set.secret || drift.includes(name)))
    if (other && differing.length > 0) undos.push(...(twinAt(other)?.undone ? [set.id] : differing))
    else for (const name of names) replaced.add(name)
    if (other && differing.length === 0) reverted.add(subject)
  }
  return { undos, reverted }
}

/** A site that also has a valid token of that name has only renewed it. */
function revokedElsewhere(own: FullReading, all: readonly FullReading[]): string[] {
  const named = ({ tokens = [] }: FullReading, wanted: string): string[] =>
    tokens.flatMap(({ name, state }) => (state === wanted ? name : []))
  return named(own, 'valid').filter((name) =>
    all.some((other) => named(other, 'revoked').includes(name) && !named(other, 'valid').includes(name)),
  )
}
