/** Checks the form of a hello, not the truth of what it says. */

import { type HeldConfig__Output, type Hello__Output, toBigInt, toSafe } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { DEPLOYED_LABEL } from '../../model/records/deploy.js'
import type { ProcessIdentity } from '../../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { type StateNumber, stateOfAck, type Taken, takenOf } from '../types.js'
import { checkMap, checkNamespace, checkSegment, checkText, cutReason } from '../wire/names.js'
import type { SessionLimits } from '../wire/options.js'

export const PROTOCOL = 1
/** Feature bits that this keeper knows. */
export const TAKES_DELTAS = 1n
/** The process takes differences in the brief form: with a check in place of the hashes. */
export const TAKES_BRIEF = 2n
/** The process keeps its place in the queue while it gets `queued` frames. */
export const TAKES_QUEUED = 8n
export const FEATURES = TAKES_DELTAS | TAKES_BRIEF | TAKES_QUEUED
/** Only the SDK of Keeper 0.1.0 sets this bit. Its version text does not tell it from 0.2.0. */
const LISTENS_FOR_BEACONS = 4n
const SECRET_BYTES = 16

/** What a process holds of one config, and what it last reported of it. */
export interface Held {
  readonly storeEpoch: number
  readonly revision: number
  /** SHA-256 of the canonical JSON, hex; '' for nothing. */
  readonly hash: string
  readonly state: StateNumber
  readonly reason: string
  readonly atUnixMs: number
  readonly taken: Taken | undefined
}

export interface CheckedHello {
  readonly namespace: string
  readonly identity: ProcessIdentity
  readonly features: bigint
  /** The process has the SDK of Keeper 0.1.0, which ignores commands. */
  readonly predatesCommands: boolean
  /** The session to take up again; absent for a new one. */
  readonly resume?: { readonly id: bigint; readonly secret: Uint8Array }
  /** The process' own number of this attempt; 0 where it counts none. */
  readonly attempt: number
  readonly hadSession: boolean
  readonly clusterId: string
  readonly subscriptions: readonly string[]
  readonly held: ReadonlyMap<string, Held>
  readonly ttlSeconds: number
}

/** Throws E_UNSUPPORTED (protocol), E_BAD_NAME, E_TOO_MANY, E_UNAUTHENTICATED, RangeError (numbers past 2^53). */
export function checkHello(hello: Hello__Output, limits: SessionLimits): CheckedHello {
  if (hello.protocol !== PROTOCOL)
    throw new KeeperError('E_UNSUPPORTED', `this keeper speaks protocol ${PROTOCOL}, not ${hello.protocol}`)
  const namespace = hello.namespace || DEFAULT_NAMESPACE
  checkNamespace(namespace, limits)
  const id = toBigInt(hello.sessionId)
  return {
    namespace,
    identity: checkIdentity(hello, limits),
    features: toBigInt(hello.features) & FEATURES,
    predatesCommands: (toBigInt(hello.features) & LISTENS_FOR_BEACONS) !== 0n,
    ...(id === 0n ? {} : { resume: { id, secret: checkSecret(hello.sessionSecret) } }),
    attempt: toSafe(hello.attempt),
    hadSession: hello.hadSession,
    clusterId: hello.clusterId,
    subscriptions: hello.subscriptions,
    held: readHeld(hello.held, limits),
    ttlSeconds: ttlSeconds(hello.requestedTtlMs, limits),
  }
}

function checkIdentity({ identity, sdk }: Hello__Output, limits: SessionLimits): ProcessIdentity {
  if (!identity) throw new KeeperError('E_BAD_NAME', 'hello names no process')
  const { cluster, role, instance, incarnation, labels, addresses, host, pid, version } = identity
  checkSegment('cluster', cluster, limits)
  checkSegment('role', role, limits)
  checkSegment('instance', instance, limits)
  checkText('incarnation', incarnation, limits)
  // An agent adds these two to the labels of its host.
  checkMap('label', labels, limits, ['host', DEPLOYED_LABEL])
  checkMap('address', addresses, limits)
  checkText('host', host, limits)
  checkText('sdk', sdk, limits)
  checkText('version', version, limits)
  return { cluster, role, instance, incarnation, labels, addresses, host, pid, sdk, ...(version !== '' && { version }) }
}

function checkSecret(secret: Uint8Array): Uint8Array {
  if (secret.length !== SECRET_BYTES)
    throw new KeeperError('E_UNAUTHENTICATED', `a session secret has ${SECRET_BYTES} bytes, not ${secret.length}`)
  return secret
}

/** What a process says it holds, by config name; at most as many as it may subscribe to. */
export function readHeld(list: readonly HeldConfig__Output[], limits: SessionLimits): Map<string, Held> {
  if (list.length > limits.subscriptionsPerSessionMax)
    throw new KeeperError('E_TOO_MANY', `holds more than ${limits.subscriptionsPerSessionMax} configs`)
  return new Map(
    list.map((held) => [
      held.name,
      {
        storeEpoch: toSafe(held.storeEpoch),
        revision: toSafe(held.revision),
        hash: held.hash.length <= 64 ? held.hash : 'not a hash',
        state: stateOfAck(held.state),
        reason: cutReason(held.reason, limits.reasonBytesMax),
        atUnixMs: toSafe(held.atUnixMs),
        taken: takenOf(held.taken),
      },
    ]),
  )
}

function ttlSeconds(requestedMs: number, limits: SessionLimits): number {
  const wanted = requestedMs || limits.sessionTtlMs
  return Math.ceil(Math.min(Math.max(wanted, limits.sessionTtlMsMin), limits.sessionTtlMsMax) / 1000)
}
