/**
 * Decides which clients may use a source and its own files (its settings and `_shared/`). A source that an access
 * line names requires the permission on `source:NAME`. For any other source, the permissions on its configs decide.
 */

import { getOrInsert } from '../../base/maps.js'
import type { Grants } from '../../model/grants.js'
import { historyAt, historyRevisions } from '../../model/history.js'
import { everything, readNamespaces, readPaths, readRecord, readRecords } from '../../model/read.js'
import { type Permission, principalOf } from '../../model/records/access.js'
import { recordPath, recordRange } from '../../model/records.js'
import { roleOfFile } from '../../model/role.js'
import { isOwnFile, prefixOf, qualifierOf, SETTINGS_CONFIG, sourceOf } from '../../model/sources.js'
import type { StoreReader } from '../../store/types.js'

const SOURCE = 'source:'

export interface SourceRequester {
  readonly store: StoreReader
  readonly principal: string
  /** Whether a line of the access file lists the name in `on`. */
  isReserved(name: string): boolean
}

/** A directory that a client applies or plans as a source. */
export interface SourceUse {
  readonly namespace: string
  readonly source: string
  /** The names of its configs, without a source qualifier. */
  readonly names: readonly string[]
  readonly takeover: boolean
  /** `publish` for an apply; `read` for a plan or a dry run. */
  readonly permission: 'publish' | 'read'
}

/** Whether the name is `source:NAME` or a source's own file. `mayOnSource` checks permissions on such names. */
export const isOfSource = (name: string): boolean => name.startsWith(SOURCE) || isOwnFile(name)

/**
 * Implements `Rights.may` for names that pass `isOfSource`. If several namespaces have the name, the client needs the
 * permission in all of them.
 */
export function mayOnSource(requester: SourceRequester, grants: Grants, permission: Permission, name: string): boolean {
  // A permission on all names ('') covers every source.
  if (grants.lineFor(permission, '')) return true
  const named = name.startsWith(SOURCE) ? name.slice(SOURCE.length) : qualifierOf(name)
  if (named !== undefined) return mayOnWholeSource(requester, grants, permission, named)
  // `on: [_shared/]` covers only names without a source qualifier.
  if (byLine(grants, permission, name)) return true
  const sources = catalogOf(requester.store).sourcesOf(name)
  return sources.length > 0 && sources.every((source) => mayOnWholeSource(requester, grants, permission, source))
}

/** The `source:NAME` that the client lacks for this use; undefined if it lacks none. */
export function forbiddenSource(requester: SourceRequester, grants: Grants, use: SourceUse): string | undefined {
  const { namespace, source, names, takeover, permission } = use
  const catalog = catalogOf(requester.store)
  const takenPrefixes = takeover ? new Set(names.flatMap((name) => (isOwnFile(name) ? [] : prefixOf(name)))) : []
  // This source, and each source that loses a prefix to it, need `source:NAME` if an access line names them.
  const named = [source, ...[...takenPrefixes].flatMap((prefix) => catalog.ownerOf(namespace, prefix) ?? [])]
    .map((one) => `${SOURCE}${one}`)
    .filter((name) => requester.isReserved(name))
  const permissions: Permission[] = permission === 'read' ? ['read', 'publish', 'deploy'] : ['publish', 'deploy']
  const lacked = named.find((name) => !permissions.some((one) => grants.lineFor(one, name)))
  // If an access line names this source, that check is final. Otherwise the permissions on its configs decide.
  if (lacked !== undefined || requester.isReserved(`${SOURCE}${source}`)) return lacked
  return permissions.some((one) => mayPublishAs(requester, grants, one, use)) ? undefined : `${SOURCE}${source}`
}

export function settingsFor(store: StoreReader, namespace: string, config: string): string | undefined {
  const catalog = catalogOf(store)
  const contents = catalog.contentsOf(catalog.ownerOf(namespace, prefixOf(config)) ?? '')
  return contents.find((one) => one.namespace === namespace)?.ownFiles.find((name) => name.startsWith(SETTINGS_CONFIG))
}

/** Whether the client has the permission on the whole source, which includes the source's own files. */
function mayOnWholeSource(requester: SourceRequester, grants: Grants, permission: Permission, source: string): boolean {
  if (requester.isReserved(`${SOURCE}${source}`)) return grants.lineFor(permission, `${SOURCE}${source}`) !== undefined
  const catalog = catalogOf(requester.store)
  const found = catalog.contentsOf(source)
  const filled = found.filter(hasFiles)
  // A source without any file is free, like one that has never published.
  if (filled.length === 0 && !catalog.hasOwnFiles(source))
    return permission === 'publish' && mayCreateSource(requester, grants, permission, source)
  const deciding = filled.length > 0 ? filled : found
  return deciding.length > 0 && deciding.every((content) => content.isAllFor(requester, grants, permission))
}

const hasFiles = ({ prefixes }: Content): boolean => prefixes.size > 0

/** Whether the client may use the source. Teams may share a repository, so a permission on one config suffices. */
function mayPublishAs(requester: SourceRequester, grants: Grants, permission: Permission, use: SourceUse): boolean {
  if (grants.lineFor(permission, '')) return true
  const catalog = catalogOf(requester.store)
  const all = catalog.contentsOf(use.source)
  const here = all.find(({ namespace }) => namespace === use.namespace)
  const isPermitted = (name: string): boolean => covers(grants, permission, name)
  if (here && here.configs.length > 0) {
    if (here.configs.some(isPermitted)) return true
    // A client that may change only a shared file may use the source too, but may not add a prefix to it.
    const addsNothing = use.names.every((name) => isOwnFile(name) || here.prefixes.has(prefixOf(name)))
    return addsNothing && here.ownFiles.some((name) => qualifierOf(name) === undefined && isPermitted(name))
  }
  // Otherwise a new client could add configs, and so gain the source's own files or take them from their team.
  if (catalog.hasOwnFiles(use.source)) return mayOnWholeSource(requester, grants, permission, use.source)
  return mayCreateSource(requester, grants, permission, use.source)
}

/** Whether the client may create the source. Any name is allowed, except that of another team's cluster. */
function mayCreateSource(requester: SourceRequester, grants: Grants, permission: Permission, source: string): boolean {
  const cluster = `${source}/`
  if (!requester.isReserved(cluster)) return grants.hasSome(permission)
  return grants.names(permission).some((name) => name.startsWith(cluster) || cluster.startsWith(name))
}

/** Whether a line grants the permission on the name itself. Always false for the settings, which no `on` covers. */
const byLine = (grants: Grants, permission: Permission, name: string): boolean =>
  name !== SETTINGS_CONFIG && grants.lineFor(permission, name) !== undefined

/** Like `byLine`, but checks a role file by its role's name, so that the source's own files need no `deploy`. */
const covers = (grants: Grants, permission: Permission, name: string): boolean =>
  byLine(grants, permission, roleOfFile(name) ?? name)

class Content {
  readonly namespace: string
  /** The names of its configs, except for the source's own files. */
  readonly configs: readonly string[]
  readonly ownFiles: readonly string[]
  readonly prefixes: ReadonlySet<string>
  readonly #publishers: readonly string[]
  /** A cache: a source may have 50,000 configs, and a listing checks once for each own file. */
  readonly #covered = new WeakMap<Grants, Map<Permission, boolean>>()

  constructor(namespace: string, names: readonly string[], authors: readonly string[]) {
    this.namespace = namespace
    this.configs = names.filter((name) => !isOwnFile(name))
    this.ownFiles = names.filter(isOwnFile)
    this.prefixes = new Set(names.map(prefixOf))
    this.#publishers = authors.map(principalOf)
  }

  /** Whether the client has the permission on all configs. A source without configs belongs to its publishers. */
  isAllFor({ principal }: SourceRequester, grants: Grants, permission: Permission): boolean {
    const isCovered = (name: string): boolean => qualifierOf(name) === undefined && covers(grants, permission, name)
    if (this.configs.length === 0) {
      if (this.ownFiles.length > 0 && this.ownFiles.every(isCovered)) return true
      return this.#publishers.includes(principal) && grants.hasSome(permission)
    }
    const known = getOrInsert(this.#covered, grants, () => new Map())
    return getOrInsert(known, permission, () => this.configs.every(isCovered))
  }
}

interface Entry {
  readonly source: string
  readonly modRevision: number
  readonly content: Content
}

/** The sources of all namespaces at one revision of the store. */
class Catalog {
  readonly revision: number
  readonly #store: StoreReader
  readonly #namespaces: readonly string[]
  readonly #entries: readonly Entry[]

  /** Reuses the unchanged sources of the previous catalog `before`, because their records may have megabytes. */
  constructor(store: StoreReader, before: Catalog | undefined) {
    this.revision = store.revision('system')
    this.#store = store
    this.#namespaces = readNamespaces(store)
    const known = new Map(
      (before ? before.#entries : []).map((one) => [`${one.content.namespace}/${one.source} ${one.modRevision}`, one]),
    )
    this.#entries = this.#namespaces.flatMap((namespace) =>
      store
        .range('system', { ...everything, ...recordRange(namespace, 'source'), keysOnly: true })
        .kvs.map(({ key, modRevision }): Entry => {
          const source = recordPath(key).path
          const content = (): Content => readContent(store, namespace, source)
          return known.get(`${namespace}/${source} ${modRevision}`) ?? { source, modRevision, content: content() }
        }),
    )
  }

  /** Returns a source's files in each namespace. If it has published none yet, its parked change sets count. */
  contentsOf(source: string): Content[] {
    const published = this.#entries.flatMap((one) => (one.source === source ? one.content : []))
    if (published.some(hasFiles)) return published
    const parked = this.#namespaces.flatMap((namespace) =>
      readRecords(this.#store, namespace, 'pending')
        .filter(({ record }) => record.source === source && !record.intervention)
        .map(({ record: { changes, author } }) => {
          const names = changes.map(({ name }) => name)
          return new Content(namespace, names, [author])
        }),
    )
    return [...parked, ...published]
  }

  ownerOf(namespace: string, prefix: string): string | undefined {
    return this.#entries.find(({ content }) => content.namespace === namespace && content.prefixes.has(prefix))?.source
  }

  /** The source of a name in each namespace that has one. */
  sourcesOf(name: string): string[] {
    return this.#namespaces.flatMap((namespace) => this.#sourceIn(namespace, name) ?? [])
  }

  /** Whether the source has settings or shared files. Removed files count, because their history is still readable. */
  hasOwnFiles(source: string): boolean {
    return this.#namespaces.some((namespace) =>
      ['_shared', '_keeper']
        .flatMap((folder) => readPaths(this.#store, namespace, 'config', folder))
        .some((name) => isOwnFile(name) && this.#sourceIn(namespace, name) === source),
    )
  }

  #sourceIn(namespace: string, name: string): string | undefined {
    return sourceOf(
      {
        ownerOf: (prefix) => this.ownerOf(namespace, prefix),
        publishes: (source, one) =>
          this.contentsOf(source).some((content) => content.namespace === namespace && content.ownFiles.includes(one)),
        historyRevisions: (one) => historyRevisions(this.#store, namespace, one),
        historyAt: (one, revision) => historyAt(this.#store, namespace, one, revision),
      },
      name,
    )
  }
}

function readContent(store: StoreReader, namespace: string, source: string): Content {
  const { published = {}, trees = [] } = readRecord(store, namespace, 'source', source)?.record ?? {}
  const authors = trees.map(({ author }) => author)
  return new Content(namespace, Object.keys(published), authors)
}

const catalogs = new WeakMap<StoreReader, Catalog>()

function catalogOf(store: StoreReader): Catalog {
  const known = catalogs.get(store)
  if (known?.revision === store.revision('system')) return known
  const catalog = new Catalog(store, known)
  catalogs.set(store, catalog)
  return catalog
}
