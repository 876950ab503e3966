import type { AckState, HeldConfig } from '@keeper/proto/wire'
import { cutReason } from '../errors.js'
import { limits } from '../limits.js'

/** One value of one config, as a process may run with it. */
export interface Held {
  readonly name: string
  /** The cluster that it came from. Revisions of different clusters are not comparable. */
  readonly clusterId: string
  readonly storeEpoch: number
  readonly revision: number
  readonly hash: string
  /** Deeply frozen. */
  readonly value: unknown
  /** Canonical JSON as it came, for the last-good file. */
  readonly bytes: Buffer
  /** It holds secrets, so it must not be stored unencrypted. */
  readonly secret?: boolean
}

/** The state that the process last reported for a config. */
export type Reported = 'received' | 'applied' | 'rejected' | 'failed'

export const wireState: Record<Reported, AckState> = {
  received: 'ACK_STATE_RECEIVED',
  applied: 'ACK_STATE_APPLIED',
  rejected: 'ACK_STATE_REJECTED',
  failed: 'ACK_STATE_FAILED',
}

/** A position in a cluster's history. */
export type Position = Pick<Held, 'clusterId' | 'storeEpoch' | 'revision'>

/**
 * Whether `place` is later than `held`. A newer epoch always is, and an older one never. Within an epoch the revision
 * decides. A value of another cluster always counts as later, because its revisions are not comparable.
 */
export function isLater(position: Position, held: Position | undefined): boolean {
  if (held === undefined) return true
  if (position.storeEpoch !== held.storeEpoch) return position.storeEpoch > held.storeEpoch
  if (held.clusterId !== '' && position.clusterId !== held.clusterId) return true
  return position.revision > held.revision
}

/** Builds the HeldConfig for a hello or an ack. A process without a value reports revision 0. */
export function heldConfig(
  name: string,
  held: Held | undefined,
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

/** Truncates the reasons so that all fit in one frame, because a change set may fail for a thousand configs. */
export function withinFrame(held: readonly HeldConfig[]): HeldConfig[] {
  const reasonBytes = Math.floor(limits.sentFrameBytes / Math.max(1, held.length))
  return held.map((one) => ({ ...one, reason: cutReason(one.reason ?? '', reasonBytes) }))
}
