/** A change in waves goes to several keeper clusters in turn. Its client chooses one id for all its change sets. */

import type { Wave__Output } from '@keeper/proto'
import { invalidArgument, KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import type { StoreReader } from '../store/types.js'
import { newestChangeSets } from './history.js'
import { readRecord } from './read.js'
import { readRollout } from './rollout/record.js'

export const WAVE_KEY_CHARS = 12

/** The key names what changes. The attempt keeps ids unique, because the same files may be published again. */
export const waveId = (key: string, attempt: number): string => `${key}-${attempt}`

/** No id that a keeper makes has this form, and no revision. */
export const isWaveId = (text: string): boolean => /^[0-9a-f]{12}-[1-9]\d{0,8}$/.test(text)

/** The attempt of an id with this key; 0 for any other id. */
export const attemptOf = (key: string, id: string): number =>
  isWaveId(id) && id.startsWith(key) ? Number(id.slice(WAVE_KEY_CHARS + 1)) : 0

export interface Wave {
  /** Empty in a dry run. */
  readonly changeSet: string
  /** The revision at which the client checked the change. */
  readonly checkedRevision: number
  /** The client must have the permission to undo the change. */
  readonly needsUndo: boolean
  /** The watch at each site. Absent from a client of 0.14.0. */
  readonly watchMs?: number
  /** The configs that holds at any site keep out. Without it, a hold refuses the whole change. */
  readonly leftOut?: string[]
}

/** Throws E_INVALID_ARGUMENT. */
export function checkedWaveId(id: string): string {
  if (isWaveId(id)) return id
  throw invalidArgument('the id of a change in waves is 12 hex digits, a dash and a number')
}

/** The field `wave` of a request. Throws E_INVALID_ARGUMENT. */
export const waveField = (wire: Wave__Output | null | undefined, isDryRun = false): { readonly wave?: Wave } =>
  wire
    ? {
        wave: {
          changeSet: isDryRun ? '' : checkedWaveId(wire.changeSet),
          checkedRevision: Number(wire.checkedRevision),
          needsUndo: wire.needsUndo,
          ...(wire.watchMs !== undefined && { watchMs: Math.min(wire.watchMs, limits.waveWatchMsMax) }),
          ...(wire.leavesOut && { leftOut: wire.leftOut }),
        },
      }
    : {}

/** Throws E_MOVED if a change set has the id. One that `source` has parked does not count, because it is replaced. */
export function requireUnusedId(store: StoreReader, namespace: string, id: string, source: string): void {
  const isUsed =
    (readRecord(store, namespace, 'pending', id)?.record.source ?? source) !== source ||
    readRollout(store, namespace, id) !== undefined ||
    newestChangeSets(store, namespace, limits.undoChangeSetsMax).some(({ record }) => record.id === id)
  if (isUsed) throw new KeeperError('E_MOVED', `there is a change set ${id} already`, { names: [] })
}

/** Throws E_MOVED if somebody has changed the source or the secret since the client's check, or has used the id. */
export function requireAsChecked(
  store: StoreReader,
  namespace: string,
  { changeSet, checkedRevision }: Wave,
  { kind, name }: { readonly kind: 'source' | 'secret'; readonly name: string },
): void {
  const revision = readRecord(store, namespace, kind, name)?.modRevision ?? 0
  if (revision > checkedRevision) {
    const message = `somebody changed the ${kind} ${name} in r${revision}, after the check at r${checkedRevision}`
    throw new KeeperError('E_MOVED', message, { names: [] })
  }
  requireUnusedId(store, namespace, changeSet, name)
}
