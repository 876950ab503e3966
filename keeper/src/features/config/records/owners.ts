/**
 * Each prefix, the first segment of a config name, belongs to one source. The source keeps the prefix until it
 * publishes no config below the prefix, or until another source takes the prefix over.
 */

import { createHash } from 'node:crypto'
import { briefList } from '../../../base/brief-list.js'
import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { BRIDGE_CONFIG } from '../../../model/bridge.js'
import { commitIdOf, NAMES_DETAILED } from '../../../model/commits.js'
import type { Stored } from '../../../model/read.js'
import { ACCESS_CONFIG, principalOf } from '../../../model/records/access.js'
import type { GitOrigin, PublishedTree, SourceRecord } from '../../../model/records/config.js'
import {
  isOwnFile,
  prefixesOf,
  prefixOf,
  qualifierOf,
  type SourcesView,
  sourceOf,
  UNNAMED_SOURCE,
} from '../../../model/sources.js'
import type { Owners, PublishOptions, PublishView } from '../types.js'
import { digestOf } from './digest.js'

/** A source that owns a prefix which another source wants to publish. */
export interface OtherOwner {
  readonly source: string
  readonly stored: Stored<SourceRecord>
  readonly prefixes: readonly string[]
  /** The requested configs that this owner publishes. If there are none, all its configs below the prefixes. */
  readonly names: readonly string[]
  /**
   * This owner's settings and `_shared/` files that are stored under source-qualified names. Empty unless this owner
   * loses all its configs. The takeover removes these files.
   */
  readonly ownFiles: readonly string[]
}

export function ownersOf(view: Pick<PublishView, 'sources'>): Owners {
  const all = view.sources()
  return {
    prefixes: new Map(
      all.flatMap(({ source, stored }) =>
        prefixesOf(stored.record).map((prefix): [string, string] => [prefix, source]),
      ),
    ),
    sources: new Map(all.map(({ source, stored }) => [source, stored.modRevision])),
  }
}

/** Returns a function that finds the source of a config. The records of all sources are read only once. */
export function sourceFinder(view: PublishView): (name: string) => string | undefined {
  const all = view.sources()
  const { prefixes } = ownersOf({ sources: () => all })
  const published = new Map(all.map(({ source, stored }) => [source, stored.record.published]))
  const sources: SourcesView = {
    ...view,
    ownerOf: (prefix) => prefixes.get(prefix),
    publishes: (source, name) => Object.hasOwn(published.get(source) ?? {}, name),
  }
  return (name) => sourceOf(sources, name)
}

/** Would a source lose all its configs by losing these prefixes? Its own files are then removed too. */
export function losesAll({ published }: SourceRecord, prefixes: ReadonlySet<string>): boolean {
  // A source's own files are its settings and its `_shared/` files.
  const configs = Object.keys(published).filter((name) => !isOwnFile(name))
  const isLost = (name: string): boolean => prefixes.has(prefixOf(name))
  // The access file and the bridge's config do not count as configs that remain.
  return (
    configs.some(isLost) && configs.every((name) => isLost(name) || name === ACCESS_CONFIG || name === BRIDGE_CONFIG)
  )
}

export function otherOwnersOf(view: PublishView, names: readonly string[], source: string): readonly OtherOwner[] {
  const wanted = new Set(names.map(prefixOf))
  const asked = new Set(names)
  return view.sources().flatMap((other) => {
    if (other.source === source) return []
    const contested = Object.keys(other.stored.record.published).filter((name) => wanted.has(prefixOf(name)))
    if (contested.length === 0) return []
    const shared = contested.filter((name) => asked.has(name))
    const { record } = other.stored
    const ownFiles = losesAll(record, wanted) ? Object.keys(record.published).filter(qualifierOf) : []
    const prefixes = [...new Set([...contested, ...ownFiles].map(prefixOf))]
    return [{ ...other, prefixes, ownFiles, names: shared.length > 0 ? shared : contested }]
  })
}

/**
 * Returns the ownership errors: E_NOT_OWNER without `takeover`, or else E_TAKEN_OVER if an owner changed after the
 * request arrived.
 */
export function ownerProblems(
  otherOwners: readonly OtherOwner[],
  own: Stored<SourceRecord> | undefined,
  options: PublishOptions,
): KeeperError[] {
  if (!options.takeover) return otherOwners.map(notOwner)
  const { seen } = options
  if (!seen) return []
  // `seen` has the owners when the request arrived. A prefix must not be taken from a source that got it later.
  const lost = otherOwners.flatMap((other) => {
    const prefixes = other.prefixes.filter((prefix) => seen.prefixes.get(prefix) !== other.source)
    return prefixes.length > 0 ? [takenOver(other, prefixes)] : []
  })
  return [...lost, ...ownTakenOver(own, seen, options)]
}

function takenOver(other: OtherOwner, prefixes: readonly string[]): KeeperError {
  const details = { ...detailsOf(other), prefixes }
  const listed = prefixes.map((prefix) => `${prefix}/`).join(', ')
  return new KeeperError('E_TAKEN_OVER', `source ${other.source} took ${listed} over meanwhile`, details)
}

/** E_TAKEN_OVER if another folder published for the same source after the request came. */
function ownTakenOver(own: Stored<SourceRecord> | undefined, seen: Owners, options: PublishOptions): KeeperError[] {
  const last = own?.record.trees?.[0]
  const moved = own && own.modRevision !== seen.sources.get(options.source)
  // A publish from the same folder (`place`) is no conflict. Without a `place`, folders cannot be told apart.
  if (!moved || !last || !options.place || last.place === options.place) return []
  const message = `source ${options.source} was published from ${last.place} by ${last.author} meanwhile`
  return [new KeeperError('E_TAKEN_OVER', message, { owner: options.source, place: last.place, author: last.author })]
}

function notOwner(other: OtherOwner): KeeperError {
  const { since, author } = detailsOf(other)
  const when = since === '' ? '' : ` since ${since}${author === '' ? '' : ` (${author})`}`
  const message = `${briefList(other.names)}: source ${other.source} publishes ${other.prefixes.map((one) => `${one}/`).join(', ')}${when}`
  return new KeeperError('E_NOT_OWNER', message, detailsOf(other))
}

function detailsOf({ source, stored, prefixes, names }: OtherOwner) {
  const since = prefixes.map((prefix) => stored.record.since?.[prefix]).find((one) => one !== undefined)
  const from = since ? new Date(since.wallMs).toISOString() : ''
  return { owner: source, since: from, author: since?.author ?? '', prefixes, names: names.slice(0, 100) }
}

/**
 * Builds a source's record after a publish. Prefixes that the source already owned keep their `since`. `trees` lists
 * the published versions of the source directory, newest first; `tree` is the digest of the new version.
 */
export function sourceRecord(
  before: SourceRecord | undefined,
  published: SourceRecord['published'],
  { tree, adopted }: Pick<PublishedTree, 'tree' | 'adopted'>,
  { author, wallMs, place, gitCommit, changeSet, checkout }: PublishOptions,
): SourceRecord {
  const since = prefixesOf({ published }).map((prefix) => [prefix, before?.since?.[prefix] ?? { wallMs, author }])
  const newest: PublishedTree = {
    place: place ?? '',
    tree,
    gitCommit,
    author,
    wallMs,
    changeSet,
    ...(checkout && { git: originOf(checkout) }),
    ...(adopted && { adopted }),
  }
  // Earlier publishers keep their rights to a source that has no configs. So drop the earlier versions, which name
  // those publishers, when another principal reuses the source's name.
  const isReused =
    Object.keys(before?.published ?? {}).length === 0 &&
    principalOf(before?.trees?.[0]?.author ?? '') !== principalOf(author)
  const older = isReused ? [] : (before?.trees ?? [])
  return {
    v: 1,
    published,
    since: Object.fromEntries(since),
    trees: [newest, ...older].slice(0, limits.sourceTreesMax),
  }
}

const originOf = ({ commits, committedMs, emails, branch, isUnpushed }: GitOrigin): GitOrigin => ({
  commits: commits.slice(0, limits.originCommitsMax),
  committedMs,
  emails,
  ...(branch && { branch }),
  ...(isUnpushed && { isUnpushed }),
})

/** Records that the shared history has all earlier publishes. Returns `record` itself if that was known. */
export function asPushed(record: SourceRecord): SourceRecord {
  if (!record.trees?.some(({ git }) => git?.isUnpushed)) return record
  const trees = record.trees.map((tree) => {
    if (!tree.git) return tree
    const { isUnpushed: _, ...git } = tree.git
    return { ...tree, git }
  })
  return { ...record, trees }
}

/** The record of a source without the prefixes that it lost. */
export function withoutPrefixes(record: SourceRecord, prefixes: readonly string[]): SourceRecord {
  const stays = (name: string) => !prefixes.includes(prefixOf(name))
  const rest = Object.entries(record.published).filter(([name]) => stays(name))
  const since = Object.entries(record.since ?? {}).filter(([prefix]) => stays(prefix))
  return { ...record, published: Object.fromEntries(rest), since: Object.fromEntries(since) }
}

/** SHA-256, hex, of the names and digests of a compiled folder. */
export const treeDigest = (published: SourceRecord['published']): string =>
  createHash('sha256')
    .update(JSON.stringify(Object.entries(published).sort(([a], [b]) => (a < b ? -1 : 1))))
    .digest('hex')

/**
 * E_STALE_SOURCE for a folder that is older than its source's last publish, if its git history is not known. The folder
 * that published last is never stale, so it may revert its own edit. Another folder is stale if its commit was
 * published before the newest one. Without commits, or with the same commit, that folder is stale if its whole content
 * or the content of one config equals an older published version.
 */
export function staleProblems(
  view: PublishView,
  source: SourceRecord | undefined,
  folder: { readonly tree: string; readonly claimed: Readonly<Record<string, string>> },
  { takeover, place, gitCommit }: PublishOptions,
): KeeperError[] {
  const [last, ...older] = source?.trees ?? []
  if (takeover || !last || !place || place === last.place || folder.tree === last.tree) return []
  // With the same commit only the files count, because they may have uncommitted edits.
  const byCommit = gitCommit !== '' && last.gitCommit !== '' && !isSameCommit(gitCommit, last.gitCommit)
  const same = older.find((one) => (byCommit ? isSameCommit(one.gitCommit, gitCommit) : one.tree === folder.tree))
  if (same) return [stale(last, `it matches the publish of ${new Date(same.wallMs).toISOString()}`)]
  const old = byCommit ? undefined : outdatedName(view, folder.claimed)
  return old ? [stale(last, `${old.name} is as in r${old.revision}`)] : []
}

/** Compares two commit ids. Each may be full or abbreviated, and may end with `+` for uncommitted edits. */
const isSameCommit = (a: string, b: string): boolean => a !== '' && commitIdOf(a) === commitIdOf(b)

function stale(last: PublishedTree, how: string): KeeperError {
  const commit = last.gitCommit === '' ? '' : `, commit ${last.gitCommit.slice(0, 12)}`
  const since = new Date(last.wallMs).toISOString()
  const newer = `the newest came from ${last.place || 'elsewhere'} at ${since} by ${last.author}${commit}`
  const details = { place: last.place, author: last.author, since, gitCommit: last.gitCommit }
  const message = `this folder is older than what its source published: ${how}; ${newer}`
  return new KeeperError('E_STALE_SOURCE', message, details)
}

/** The first config whose content in the folder equals an older revision. `claimed` maps config names to digests. */
function outdatedName(view: PublishView, claimed: Readonly<Record<string, string>>) {
  for (const [name, digest] of Object.entries(claimed)) {
    // Leave out the last revision, because it is the live one.
    const older = view.historyRevisions(name).slice(-1 - limits.staleRevisionsMax, -1)
    const revision = older.findLast((one) => {
      const config = view.historyAt(name, one)?.config
      return config && !config.removed && digestOf(config) === digest
    })
    if (revision !== undefined) return { name, revision }
  }
  return undefined
}

/**
 * E_NOT_OWNER if a folder with the configs `names` would remove others, and nothing shows that they are its own. A source
 * without `--source` is named by its path, which another team's folder may have too.
 */
export function foreignRemovals(
  source: SourceRecord | undefined,
  names: readonly string[],
  options: PublishOptions,
): KeeperError[] {
  const { takeover, checkout, place = '', action, approved } = options
  const [last] = source?.trees ?? []
  // Between two checkouts, git's history decides.
  const isKnown = takeover || approved || action === 'watch' || (checkout && last?.git)
  if (!source || !last || isKnown || !options.source.startsWith(UNNAMED_SOURCE)) return []
  const own = new Set(names.filter((name) => !isOwnFile(name)))
  const before = Object.keys(source.published).filter((name) => !isOwnFile(name))
  const removed = before.filter((name) => !own.has(name))
  const prefixes = new Set(Array.from(own, prefixOf))
  const isReplaced = removed.length === before.length || removed.some((name) => !prefixes.has(prefixOf(name)))
  const adds = own.size > before.length - removed.length
  const mayBeOthers = adds || options.author !== last.author
  if (removed.length === 0 || (place === last.place && !(mayBeOthers && isReplaced))) return []
  const message = `this folder would remove ${briefList(removed)}, which ${last.author} has published from ${last.place}. If that is another folder, give yours a name: --source NAME. If it is yours, add --takeover`
  const details = { owner: options.source, author: last.author, names: removed.slice(0, NAMES_DETAILED) }
  return [new KeeperError('E_NOT_OWNER', message, details)]
}
