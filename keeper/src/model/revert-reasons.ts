/**
 * Decides who may see why a change went back. The reason quotes a process, and holds, histories, rollouts, events and
 * problems have copies of it. Each copy is traced to its change set by its text, which also works for old records.
 */

import { limits } from '../base/limits.js'
import { groupBy } from '../base/lists.js'
import type { StoreReader } from '../store/types.js'
import { allowed } from './audience.js'
import { historyAt, historyRevisions, newestChangeSets } from './history.js'
import { readRecords, type Stored } from './read.js'
import { type ChangeSetRecord, KEEPER_AUTHOR, type Selector } from './records/config.js'
import { DEFAULT_NAMESPACE } from './records.js'
import { roleOfFile } from './role.js'
import { isOfFailedWave } from './sentences.js'
import { timelineText } from './writes.js'

export const HIDDEN_REASON = 'the reason needs the permission read on the role that failed'

const EVERY_NAME = ''

export interface ReadRights {
  may(permission: 'read', name: string): boolean
}

/** Who made a change set, a hold or the end of a rollout, and why. */
export interface Reasoned {
  readonly author?: string | undefined
  readonly reason?: string | undefined
}

export const quotesProcess = ({ author, reason = '' }: Reasoned): boolean =>
  reason !== '' && (author === KEEPER_AUTHOR || isOfFailedWave(reason))

/** The reason, or `HIDDEN_REASON` if it quotes a process that the client may not read. */
export function reasonFor(reader: ReadRights, store: StoreReader, by: Reasoned): string {
  const { reason = '' } = by
  if (!quotesProcess(by) || reader.may('read', EVERY_NAME)) return reason
  const mayKnow = (revert: Revert): boolean => {
    revert.owners ??= ownersOf(store, revert)
    return revert.owners.every((name) => reader.may('read', name))
  }
  return revertsOf(store).get(timelineText(reason))?.some(mayKnow) ? reason : HIDDEN_REASON
}

interface Revert extends Stored<ChangeSetRecord> {
  /** The names that a client must be allowed to read. They are computed on first use. */
  owners?: readonly string[]
}

type ByReason = ReadonlyMap<string, readonly Revert[]>

/** Cached for a revision, because one response may have thousands of copies. */
const cache = new WeakMap<
  StoreReader,
  { readonly revision: number; readonly newest: string | undefined; readonly reverts: ByReason }
>()

function revertsOf(store: StoreReader): ByReason {
  const [known, revision] = [cache.get(store), store.revision('system')]
  if (known?.revision === revision) return known.reverts
  const newest = newestChangeSets(store, DEFAULT_NAMESPACE, 1)[0]?.record.id
  const reverts = known && known.newest === newest ? known.reverts : readReverts(store)
  cache.set(store, { revision, newest, reverts })
  return reverts
}

const readReverts = (store: StoreReader): ByReason =>
  groupBy(
    newestChangeSets(store, DEFAULT_NAMESPACE, limits.undoChangeSetsMax).filter(
      ({ record }) => record.undoes !== undefined && quotesProcess(record),
    ),
    ({ record }) => timelineText(record.reason),
  )

/** Without a stored role, the process may be any that the change has reached. */
function ownersOf(store: StoreReader, { record, modRevision }: Stored<ChangeSetRecord>): string[] {
  if (record.reasonOf) return [record.reasonOf]
  const names = [...record.names, ...record.removed]
  if (names.length === 0) return [EVERY_NAME]
  const audiences = names.flatMap((name) => audiencesOf(store, name, modRevision))
  // At another site, the same files may have changed further configs.
  const others = isOfFailedWave(record.reason) ? clustersBeside(store, names) : []
  return [...new Set([...names, ...audiences, ...others])]
}

/** The names that cover a config's readers, before and after a revision. */
function audiencesOf(store: StoreReader, name: string, revision: number): string[] {
  if (roleOfFile(name) !== undefined) return []
  const [before, after] = historyRevisions(store, DEFAULT_NAMESPACE, name)
    .filter((one) => one <= revision)
    .slice(-2)
    .map((one) => historyAt(store, DEFAULT_NAMESPACE, name, one)?.config.audience)
  return before && after ? [before, after].flatMap(namesCovering) : [EVERY_NAME]
}

function namesCovering(audience: Selector): string[] {
  if (audience.nobody) return []
  const roles = allowed(audience, 'role') ?? ['']
  return allowed(audience, 'cluster')?.flatMap((cluster) => roles.map((role) => `${cluster}/${role}`)) ?? [EVERY_NAME]
}

/** All clusters of the sources that publish these configs. */
const clustersBeside = (store: StoreReader, names: readonly string[]): string[] =>
  readRecords(store, DEFAULT_NAMESPACE, 'source')
    .filter(({ record }) => names.some((name) => Object.hasOwn(record.published, name)))
    .flatMap(({ record }) => Object.keys(record.since ?? {}))
    .flatMap((prefix) => (prefix.startsWith('_') ? [] : `${prefix}/`))
