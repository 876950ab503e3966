import { createHash } from 'node:crypto'
import type { SourceStatus } from '@keeper/proto'
import { readConfigs, readRecords } from '../../../model/read.js'
import type { SourceRecord } from '../../../model/records/config.js'
import type { StoreReader } from '../../../store/types.js'
import type { ConfigContext } from '../context.js'
import { digestOf } from '../records/digest.js'
import type { ConfigStatus } from '../types.js'
import type { DirectoryState } from '../watched-directory/types.js'

export function configStatus(
  context: Pick<ConfigContext, 'member' | 'sources'>,
  labels: Readonly<Record<string, string>>,
): (namespace: string) => ConfigStatus {
  const { store } = context.member
  const drift = new Drift()
  return (namespace) => {
    const drifted = drift.read(store, namespace)
    const parked = readRecords(store, namespace, 'pending').filter(({ record }) => !record.rejected)
    const held = readRecords(store, namespace, 'hold').map(({ path, record }) => ({ ...record, name: path }))
    return {
      configs: readConfigs(store, namespace).filter(({ record }) => !record.removed).length,
      holds: held.map(({ name }) => name),
      held,
      pending: parked.length,
      parked: parked.map(({ record: { id, action, author, reason, wallMs } }) => ({
        name: id,
        action,
        author,
        reason,
        wallMs,
      })),
      unowned: [...drifted.unowned],
      sources: sources(context, namespace, drifted),
      labels,
    }
  }
}

/** All sources in the store, and the ones that this member watches. */
function sources(
  context: Pick<ConfigContext, 'member' | 'sources'>,
  namespace: string,
  drift: DriftView,
): SourceStatus[] {
  const watched = new Map(
    context
      .sources()
      .filter((state) => state.namespace === namespace)
      .map((state) => [state.source, state]),
  )
  const known = new Map(readRecords(context.member.store, namespace, 'source').map((one) => [one.path, one]))
  const parked = readRecords(context.member.store, namespace, 'pending').filter(({ record }) => !record.rejected)
  return [...new Set([...known.keys(), ...watched.keys()])].sort().map((source) => {
    const stored = known.get(source)
    const state = watched.get(source)
    return {
      ...publishedStatus(source, stored?.record),
      ...watchStatus(state),
      lastPublishedRevision: Math.max(state?.lastPublishedRevision ?? 0, stored?.kv.modRevision ?? 0),
      // An intervention (a rollback, an undo or an edit) does not come from the source's files.
      pending: parked.find(({ record }) => record.source === source && !record.intervention)?.record.id ?? '',
      drift: [...(drift.bySource.get(source) ?? [])],
      filesDigest: drift.filesDigests.get(source) ?? '',
    }
  })
}

function publishedStatus(source: string, record: SourceRecord | undefined) {
  const last = record?.trees?.[0]
  const since = Object.entries(record?.since ?? {})
  return {
    source,
    configs: Object.keys(record?.published ?? {}).length,
    prefixes: since.map(([prefix, { wallMs, author }]) => ({ prefix, sinceMs: wallMs, author })),
    gitCommit: last?.gitCommit ?? '',
    place: last?.place ?? '',
    changeSet: last?.changeSet ?? '',
  }
}

const watchStatus = (state: DirectoryState | undefined) => ({
  directory: state?.directory ?? '',
  lastError: state?.lastError ?? '',
  lastErrorCode: state?.lastErrorCode ?? '',
  waitsFor: state?.waitsFor ?? '',
  held: [...(state?.held ?? [])],
})

/** Live configs that differ from what their source last published, and live configs without a source. */
interface DriftView {
  /** By source: the names of the configs that differ. */
  readonly bySource: ReadonlyMap<string, readonly string[]>
  /** Live configs that no source publishes, left behind by a takeover. */
  readonly unowned: readonly string[]
  /** By source. Values do not count, because they depend on the site's labels. */
  readonly filesDigests: ReadonlyMap<string, string>
}

/** Finds live configs that differ from their source's last publish. It caches digests: there may be thousands. */
class Drift {
  #digests = new Map<string, { readonly modRevision: number; readonly digest: string }>()

  read(store: StoreReader, namespace: string): DriftView {
    const configs = readConfigs(store, namespace)
    const live = this.#live(configs, namespace)
    const files = new Map(configs.map(({ record }) => [record.name, record.removed ? [] : record.files]))
    const sources = readRecords(store, namespace, 'source')
    const owned = new Set(sources.flatMap(({ record }) => Object.keys(record.published)))
    const differing = (published: Readonly<Record<string, string>>) =>
      Object.entries(published).flatMap(([name, digest]) => (live.get(name) === digest ? [] : [name]))
    const filesDigest = ({ published }: SourceRecord): string => {
      const own = Object.keys(published).flatMap((name) => files.get(name) ?? [])
      const lines = own.map(({ path, hash }) => `${hash} ${path}`)
      return createHash('sha256').update(lines.sort().join('\n')).digest('hex')
    }
    return {
      filesDigests: new Map(sources.map(({ path, record }) => [path, filesDigest(record)])),
      bySource: new Map(sources.map(({ path, record }) => [path, differing(record.published)])),
      unowned: [...live].flatMap(([name, digest]) => (digest !== '' && !owned.has(name) ? [name] : [])),
    }
  }

  /** Returns the digest of each config by name; '' for a removed config. */
  #live(configs: ReturnType<typeof readConfigs>, namespace: string): Map<string, string> {
    const before = this.#digests
    this.#digests = new Map()
    const live = new Map<string, string>()
    for (const { record, modRevision } of configs) {
      const known = before.get(`${namespace}/${record.name}`)
      const digest = record.removed ? '' : known?.modRevision === modRevision ? known.digest : digestOf(record)
      this.#digests.set(`${namespace}/${record.name}`, { modRevision, digest })
      live.set(record.name, digest)
    }
    return live
  }
}
