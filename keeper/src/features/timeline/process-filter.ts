import { invalidArgument } from '../../base/errors.js'
import { inAudience } from '../../model/audience.js'
import { instanceOf, readJoinedLabels, roleOf } from '../../model/process.js'
import { readConfigs, readPaths, readRecord } from '../../model/read.js'
import { configsRead } from '../../model/records/process.js'
import type { TimelineEntry, TimelineKind } from '../../model/records.js'
import { roleFileName } from '../../model/role.js'
import { labelsOfPath, parseSelector } from '../../model/selector.js'
import { hasMoreNames } from '../../model/timeline/folding.js'
import type { Rights } from '../../session/rights.js'
import { revisionSuffix } from '../../store/keys/key-range.js'
import type { StoreReader } from '../../store/types.js'

export type EntryFilter = (entry: TimelineEntry, revision: number) => boolean

/** The kinds of entries whose `names` are config names. */
const configKinds: readonly TimelineKind[] = ['published', 'parked', 'held', 'released', 'superseded', 'takeover']

/**
 * Returns a filter for the entries about a process or role, and for the changes of its configs and their secrets.
 * `configs` lists the configs of running processes, which the store does not know. Throws E_INVALID_ARGUMENT.
 */
export function processFilter(
  store: StoreReader,
  namespace: string,
  rights: Rights,
  { process, configs: live }: { readonly process: string; readonly configs: readonly string[] },
): EntryFilter {
  if (process.includes('='))
    throw invalidArgument(`process: expected room-7, push/room/room-7 or push/room, got "${process}"`)
  const { path, labels } = parseSelector(process)
  const role = path && roleOf(path)
  const isSelected = (one: string): boolean =>
    (!role || roleOf(one) === role) && (!labels.instance || instanceOf(one) === labels.instance)
  // Include running instances, placed ones, and ended ones (`lastword` is the final state of a session).
  const known = (['instance', 'placement', 'lastword'] as const)
    .flatMap((kind) => readPaths(store, namespace, kind, ...(role ? [role] : [])))
    .filter(isSelected)
  const paths = [...new Set([...known, ...(path ? [path] : [])])].filter((one) => rights.may('read', roleOf(one)))
  const roles = new Set(paths.map(roleOf))
  const instances = new Set(labels.instance ? [labels.instance] : known.map(instanceOf))
  const configs = new Set([...configsOf(store, namespace, paths, live), ...[...roles].map(roleFileName)])
  const usesSecret = (secret: string): boolean =>
    [...configs].some(
      (config) =>
        rights.may('read', config) &&
        readRecord(store, namespace, 'config', config)?.record.secrets?.some(({ name }) => name === secret),
    )
  const changedAt = (revision: number): string[] => {
    const set = readRecord(store, namespace, 'changeset', revisionSuffix(revision))?.record
    return set ? [...set.names, ...set.removed].filter((name) => rights.may('read', name)) : []
  }
  const isAbout = ({ kind, about = '', names = [] }: TimelineEntry): boolean => {
    if (kind === 'process-rejected' || kind === 'process-failed') return names.some((name) => instances.has(name))
    if (kind === 'stopped' || kind === 'started') return names.some((name) => roles.has(name) || isSelected(name))
    // An entry concerns the whole role if its list of names is truncated or has no bare instance name.
    const isOfWholeRole =
      !labels.instance || hasMoreNames({ names }) || names.every((name) => name.split('/').length !== 1)
    if (roles.has(about) && isOfWholeRole) return true
    return about !== '' && names.some((name) => isSelected(`${about}/${name}`))
  }
  return (entry, revision) => {
    const { kind, names = [] } = entry
    if (kind === 'secret') return names.some(usesSecret)
    if (!configKinds.includes(kind)) return isAbout(entry)
    return [...names, ...(hasMoreNames(entry) ? changedAt(revision) : [])].some((name) => configs.has(name))
  }
}

/** Returns the configs that the processes read. If they reported none, returns every config whose audience has one. */
function configsOf(store: StoreReader, namespace: string, paths: readonly string[], live: readonly string[]): string[] {
  const ended = paths.flatMap((path) => configsRead(readRecord(store, namespace, 'lastword', path)?.record))
  if (live.length + ended.length > 0) return [...live, ...ended]
  const all = paths.map((path) => readJoinedLabels(store, path)[0] ?? labelsOfPath(path))
  return readConfigs(store, namespace).flatMap(({ record: { name, audience } }) =>
    all.some((labels) => inAudience(audience, labels)) ? [name] : [],
  )
}
