import type { AckState, HeldConfig } from '@keeper/proto/wire'
import { cutReason } from '../errors.js'
import { limits } from '../limits.js'

/** One version of a config that the process has received: its value, and its position in the keepers' history. */
export interface ConfigVersion {
  readonly name: string
  /** The keeper cluster that sent the value. Revisions of different keeper clusters are not comparable. */
  readonly clusterId: string
  readonly storeEpoch: number
  readonly revision: number
  readonly hash: string
  /** Deeply frozen. */
  readonly value: unknown
  /** The canonical JSON as the keeper sent it, for the last-good file. */
  readonly bytes: Buffer
  /** True if the value contains secrets, and so must not be stored unencrypted. */
  readonly secret?: boolean
  /** As `ConfigChange.short_secrets`. */
  readonly shortSecrets?: readonly string[]
  /** As `ConfigChange.syntax`. */
  readonly syntax?: string
}

/** Records that the change of this revision was refused only because of `culprit`, another config of its change set. */
export interface RefusedWith {
  readonly revision: number
  readonly culprit: string
}

/** A last good value. */
export interface SavedVersion extends ConfigVersion {
  /** True until a process has been up with all keys of this value. */
  readonly isUntried?: true | undefined
  readonly refusedWith?: RefusedWith | undefined
}

/** The state that the process last reported for a config. */
export type Reported = 'received' | 'applied' | 'rejected' | 'failed'

export const wireState: Record<Reported, AckState> = {
  received: 'ACK_STATE_RECEIVED',
  applied: 'ACK_STATE_APPLIED',
  rejected: 'ACK_STATE_REJECTED',
  failed: 'ACK_STATE_FAILED',
}

/** A position in a keeper cluster's history. */
export type Position = Pick<ConfigVersion, 'clusterId' | 'storeEpoch' | 'revision'>

/**
 * Returns true if `position` is later than `held`, the position of the current value. If the store epochs differ, the
 * greater one is later. Otherwise a position from another keeper cluster counts as later, because revisions are then
 * not comparable. Otherwise the greater revision is later.
 */
export function isLater(position: Position, held: Position | undefined): boolean {
  if (held === undefined) return true
  if (position.storeEpoch !== held.storeEpoch) return position.storeEpoch > held.storeEpoch
  if (held.clusterId !== '' && position.clusterId !== held.clusterId) return true
  return position.revision > held.revision
}

/** Builds the report of a config's version and state, for a hello or an ack. Without a value the revision is 0. */
export function heldConfig(
  name: string,
  held: ConfigVersion | undefined,
  reported: Reported,
  reason: string,
  atUnixMs: number,
): HeldConfig {
  return {
    name,
    storeEpoch: held?.storeEpoch ?? 0,
    revision: held?.revision ?? 0,
    hash: held?.hash ?? '',
    state: wireState[reported],
    reason,
    atUnixMs,
  }
}

/** Truncates the reasons and lists of keys so that all fit in one frame, because a change set may fail for a thousand configs. */
export function withinFrame(held: readonly HeldConfig[]): HeldConfig[] {
  const eachBytes = Math.floor(limits.sentFrameBytes / Math.max(1, held.length))
  return held.map(({ reason = '', restartFor, ...one }) => {
    const keysBytes = restartFor ? Buffer.byteLength(restartFor.join()) : 0
    const fits = keysBytes <= eachBytes / 2
    return {
      ...one,
      reason: cutReason(reason, fits ? eachBytes - keysBytes : eachBytes),
      // The empty pointer stands for the whole value.
      ...(restartFor && { restartFor: fits ? restartFor : [''] }),
    }
  })
}
