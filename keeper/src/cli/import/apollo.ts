/**
 * Computes what Apollo's config service serves. It takes the release of the client's cluster, or else that of the
 * cluster `default`, and never merges the two. For a linked namespace it does so once in the app and once in the owner,
 * and lays the app's keys over the owner's.
 */

import { groupBy } from '../../base/lists.js'
import {
  type ApolloExport,
  type Definition,
  defaultCluster,
  type NamespaceFile,
  readApolloExport,
} from './apollo-export.js'
import { namespaceText, withInherited } from './apollo-items.js'
import { ClusterFiles, type ServedText } from './cluster-files.js'
import type { ImportEntry, ImportSource } from './item.js'
import { Notes } from './notes.js'

/** The files of one namespace of one app, one for each cluster. */
type Namespace = readonly [NamespaceFile, ...NamespaceFile[]]

/** The values of a namespace by folded cluster name. A cluster without values is absent. */
type Releases = ReadonlyMap<string, ServedText>

/** The namespace that every app owns. */
const ownNamespace = 'application'

/** Apollo finds apps, clusters and namespaces in any letter case. */
const folded = (...names: readonly string[]): string => names.join('+').toLowerCase()

/** The name by which Apollo's clients ask for a namespace. */
const fullName = ({ name, extension }: NamespaceFile): string =>
  extension === 'properties' ? name : `${name}.${extension}`

/**
 * Opens the ZIP that Apollo's portal exports. An app becomes a folder and a namespace a config. A cluster other than
 * `default` becomes an overlay for processes with the label `idc=CLUSTER`. Only one environment is imported. Rejects
 * with E_INVALID_ARGUMENT if there are several and `env` names none of them.
 */
export async function openApollo(from: string, env: string | undefined): Promise<ImportSource> {
  const environment = new Environment(await readApolloExport(from, env))
  return { title: `apollo ${from}`, items: () => environment.entries(), notes: environment.notes }
}

class Environment {
  readonly notes = new Notes('apolloDrafts', 'apolloGray')
  readonly #export: ApolloExport
  readonly #files = new ClusterFiles(this.notes)
  /** By app and full name. */
  readonly #namespaces: ReadonlyMap<string, Namespace>
  /** By app and full name. */
  readonly #definitions: ReadonlyMap<string, Definition>
  /** By full name, which is unique among public namespaces. */
  readonly #public: ReadonlyMap<string, Definition>
  /** By app and cluster: the name as the app spells it. */
  readonly #clusterNames: ReadonlyMap<string, string>
  /** By app and name without extension. */
  readonly #namesakes: ReadonlyMap<string, readonly NamespaceFile[]>
  /** The releases of owners, because many apps may link one. */
  readonly #inherited = new Map<Namespace, Releases>()

  constructor(exported: ApolloExport) {
    const { namespaces: files, definitions } = exported
    this.#export = exported
    this.#namespaces = groupBy(files, (one) => folded(one.app, fullName(one)))
    this.#namesakes = groupBy(files, ({ app, name }) => folded(app, name))
    this.#clusterNames = new Map(files.map(({ app, cluster }) => [folded(app, cluster), cluster]))
    this.#definitions = new Map(definitions.map((one) => [folded(one.app, one.name), one]))
    this.#public = new Map(definitions.filter(({ isPublic }) => isPublic).map((one) => [folded(one.name), one]))
  }

  async *entries(): AsyncIterable<ImportEntry> {
    for (const id of [...this.#namespaces.keys()].sort()) yield* this.#entriesOf(this.#namespaces.get(id) as Namespace)
    yield* this.#export.skipped
  }

  async *#entriesOf(namespace: Namespace): AsyncIterable<ImportEntry> {
    const main = namespace.find(({ cluster }) => folded(cluster) === defaultCluster) ?? namespace[0]
    const { app, extension } = main
    const name = this.#configName(main)
    const path = app === '' ? name : `${app}/${name}`
    const own = await releasesOf(namespace)
    const { owner, inherited } = await this.#linkOf(main, path)
    const servedTo = (cluster: string): ServedText | undefined =>
      laidOver(releaseFor(own, cluster), releaseFor(inherited, cluster), owner, extension)
    const clusters = new Map<string, ServedText>()
    for (const [id, { cluster }] of [...inherited, ...own]) {
      const served = id === defaultCluster ? undefined : servedTo(id)
      if (served) clusters.set(this.#clusterNames.get(folded(app, id)) ?? cluster, served)
    }
    for (const { file, cluster } of namespace) {
      const release = own.get(folded(cluster))
      if (!release && own.has(defaultCluster)) this.notes.add('apolloEmpty', `${path}@idc=${cluster}`)
      if (release && release.path !== file.path)
        yield { path: file.path, reason: `${release.path} is for the same cluster and namespace` }
    }
    const base = servedTo(defaultCluster)
    if (clusters.size > 0) this.notes.add('apolloClusters')
    if (!base && (clusters.size > 0 || extension !== 'properties')) this.notes.add('apolloNoDefault', path)
    const isPublic = this.#definitions.get(folded(app, fullName(main)))?.isPublic === true
    if (isPublic) this.notes.add('apolloPublic', path)
    yield* this.#files.of({ app, name, extension, audience: isPublic ? 'everyone' : 'cluster', base, clusters })
  }

  /** `application` and `application.yml` are two namespaces, so the second keeps its extension. */
  #configName(main: NamespaceFile): string {
    const { app, name, extension } = main
    const hasNamesake = this.#namesakes.get(folded(app, name))?.some((other) => other.extension !== extension)
    if (!hasNamesake || extension === 'properties') return name
    this.notes.add('apolloRenamed', `${app}/${fullName(main)}`)
    return fullName(main)
  }

  /** The owner of a linked namespace, and its releases. A namespace that is the app's own inherits none. */
  async #linkOf(main: NamespaceFile, path: string): Promise<{ owner: string; inherited: Releases }> {
    const name = fullName(main)
    const unlinked = { owner: main.app, inherited: new Map<string, ServedText>() }
    if (name === ownNamespace || this.#definitions.has(folded(main.app, name))) return unlinked
    const owner = this.#public.get(folded(name))?.app
    if (owner === undefined) {
      this.notes.add('apolloNoMetadata', path)
      return unlinked
    }
    const namespace = this.#namespaces.get(folded(owner, name))
    const inherited = namespace ? (this.#inherited.get(namespace) ?? (await releasesOf(namespace))) : unlinked.inherited
    if (namespace) this.#inherited.set(namespace, inherited)
    this.notes.add(inherited.size > 0 ? 'apolloLinked' : 'apolloNoOwner', path)
    return { owner, inherited }
  }
}

/**
 * An export does not say whether a namespace was released. Apollo gives a new cluster an empty copy of each namespace,
 * so one without values counts as never released.
 */
async function releasesOf(namespace: Namespace): Promise<Releases> {
  const releases = new Map<string, ServedText>()
  for (const { file, cluster, extension } of namespace) {
    const origin = { path: file.path, cluster }
    if (releases.has(folded(cluster))) continue
    try {
      const bytes = namespaceText(await file.read(), extension)
      if (bytes) releases.set(folded(cluster), { ...origin, bytes })
    } catch (error) {
      releases.set(folded(cluster), { ...origin, reason: (error as Error).message })
    }
  }
  return releases
}

const releaseFor = (releases: Releases, cluster: string): ServedText | undefined =>
  releases.get(cluster) ?? releases.get(defaultCluster)

/** A namespace in another format than properties has one key, so the app's text replaces the owner's. */
function laidOver(
  own: ServedText | undefined,
  inherited: ServedText | undefined,
  owner: string,
  extension: string,
): ServedText | undefined {
  if (!own || !inherited) return own ?? inherited
  if ('reason' in own || extension !== 'properties') return own
  if ('reason' in inherited) return { ...own, reason: `it links ${inherited.path}: ${inherited.reason}` }
  return { ...own, bytes: withInherited(own.bytes, inherited.bytes, owner) }
}
