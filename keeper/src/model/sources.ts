/**
 * Finds the source that a config belongs to, and names a source's "own files": its settings and its `_shared/` configs.
 * Every source uses the same unqualified ("plain") names for these, such as `_shared/redis`. In the store, at most one
 * source gets the plain name. The other sources get a qualified name, such as `_shared/redis@billing`.
 */

import type { HistoryRecord, SourceRecord } from './records/config.js'
import { SECRET_ACTION } from './records/secret.js'

/** The config that `_keeper/settings.yaml` becomes. */
export const SETTINGS_CONFIG = '_keeper/settings'

/** True for a source's settings or a config of its `_shared/`, by the plain or the qualified name. */
export const isOwnFile = (name: string): boolean =>
  name.startsWith('_shared/') || name === SETTINGS_CONFIG || name.startsWith(`${SETTINGS_CONFIG}@`)

/** Matches the source in a qualified name. No file yields such a name, because `@` in a file name marks an overlay. */
const QUALIFIER = /@([^@/]+)$/

/** Escapes a source's name, so that it can be one segment of a config name or path. */
export const escapedSource = (source: string): string => source.replace(/[%/@#]/g, encodeURIComponent)

/** `_shared/redis@billing` for `_shared/redis` of the source `billing`. */
export const qualifiedName = (plain: string, source: string): string => `${plain}@${escapedSource(source)}`

/** Removes the source from a qualified name: `_shared/redis@billing` gives `_shared/redis`. */
export const plainName = (name: string): string => (isOwnFile(name) ? name.replace(QUALIFIER, '') : name)

/** The source in a qualified name; undefined for any other name. */
export const qualifierOf = (name: string): string | undefined =>
  isOwnFile(name) ? QUALIFIER.exec(name)?.[1]?.replace(/%(?:25|2F|40|23)/g, decodeURIComponent) : undefined

/**
 * The prefix that decides ownership: the first segment of a name. A role file has the prefix of its cluster. Each other
 * file below `_keeper/` is its own prefix. A qualified name has its source in the prefix: `_shared@billing`.
 */
export function prefixOf(name: string): string {
  const [first = name, second, third] = name.split('/', 3)
  if (first === '_shared') return `${first}${name.slice(plainName(name).length)}`
  if (first !== '_keeper' || second === undefined) return first
  return second === 'roles' && third !== undefined ? third : `${first}/${second}`
}

/** Begins the name of a source that has none of its own. The path of its folder follows. */
export const UNNAMED_SOURCE = 'dir:'

export const prefixesOf = (record: Pick<SourceRecord, 'published'>): readonly string[] => [
  ...new Set(Object.keys(record.published).map(prefixOf)),
]

export interface SourcesView {
  /** The source that publishes below a prefix. */
  ownerOf(prefix: string): string | undefined
  publishes(source: string, ownFile: string): boolean
  /** Ascending. */
  historyRevisions(name: string): readonly number[]
  historyAt(name: string, revision: number): HistoryRecord | undefined
}

const interventions: ReadonlySet<string> = new Set(['undo', 'rollback', 'edit', SECRET_ACTION])

/** True if a source published the revision from its files. */
export const isFromFiles = ({ action }: Pick<HistoryRecord, 'action'>): boolean => !interventions.has(action)

/** Splits the source of a history record, to which the history appends ` @ commit`. */
export function sourceParts(text: string): { name: string; commit: string } {
  const [, name = text, commit = ''] = /^(.*) @ ([^ ]+)$/s.exec(text) ?? []
  return { name, commit }
}

/** The source that last published a config; undefined if the config's history has no publish. */
export function lastPublisherOf(
  view: Pick<SourcesView, 'historyRevisions' | 'historyAt'>,
  name: string,
): string | undefined {
  for (const revision of view.historyRevisions(name).toReversed()) {
    const entry = view.historyAt(name, revision)
    if (entry && isFromFiles(entry)) return sourceParts(entry.source).name
  }
  return undefined
}

/** The source of a config, live or not; undefined when it has none. */
export function sourceOf(view: SourcesView, name: string): string | undefined {
  const qualifier = qualifierOf(name)
  if (qualifier !== undefined) return qualifier
  const owner = view.ownerOf(prefixOf(name))
  if (owner !== undefined && (!isOwnFile(name) || view.publishes(owner, name))) return owner
  // A removed own file stays with its last publisher. It does not pass to the next owner of `_shared/`.
  return lastPublisherOf(view, name) ?? owner
}

/** The rule of the diagnostic that says that the files revert a change which is not proven yet. */
export const WAY_BACK_RULE = 'source/way-back'

/** The rule of a diagnostic whose further lines are those of a diff. */
export const TO_COMMIT_RULE = 'source/to-commit'
