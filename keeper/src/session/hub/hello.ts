/** Validates the form of a hello, the first frame of a session stream. It does not verify the hello's claims. */

import {
  type ConfigTypes__Output,
  type HeldConfig__Output,
  type Hello__Output,
  RESTART_KEYS_MAX,
  toBigInt,
  toSafe,
} from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { DEPLOYED_LABEL } from '../../model/records/deploy.js'
import type { ProcessIdentity } from '../../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { State, type StateNumber, stateOfAck, type Taken, takenOf } from '../types.js'
import { checkMap, checkNamespace, checkSegment, checkText, cutReason, shortKey } from '../wire/names.js'
import type { SessionLimits } from '../wire/options.js'

export const PROTOCOL = 1
/** A feature bit of the hello: the process accepts a changed value as a delta. */
export const TAKES_DELTAS = 1n
/** The process accepts deltas in the brief form, which has a short checksum in place of the hashes. */
export const TAKES_BRIEF = 2n
/** The process keeps its place in the queue while it gets `queued` frames. */
export const TAKES_QUEUED = 8n
/** The Node SDK keeps integers beyond 2^53 exact. Its earlier releases round them. */
const TAKES_INT64 = 16n
const NODE_SDK = '@keeper/sdk '
/** The process says which start-only keys have changed since it read them. */
export const KNOWS_START_ONLY = 32n
/** The process accepts `selectors`. */
export const TAKES_SELECTORS = 64n
/** The client writes values to files, and so takes their spelling in `ConfigChange.syntax`. */
export const TAKES_SPELLINGS = 128n
/** The process decodes durations, and so takes `ConfigChange.units`. */
export const TAKES_UNITS = 512n
export const FEATURES =
  TAKES_DELTAS | TAKES_BRIEF | TAKES_QUEUED | KNOWS_START_ONLY | TAKES_SELECTORS | TAKES_SPELLINGS | TAKES_UNITS
const SECRET_BYTES = 16

/** The version of one config that a process already has, and the state that it last reported for it. */
export interface ReportedVersion {
  readonly storeEpoch: number
  readonly revision: number
  /** SHA-256 of the canonical JSON, in hex; '' if the process has no value. */
  readonly hash: string
  /** As `HeldConfig.units_hash`. */
  readonly unitsHash?: string
  readonly state: StateNumber
  readonly reason: string
  readonly atUnixMs: number
  /** Set if an agent delivered the config to a program that reads files. */
  readonly taken: Taken | undefined
  /** The start-only keys that have changed since the program read them. */
  readonly restartFor: readonly string[]
  /** The value that the program runs, if this one has failed. */
  readonly running?: Pick<ReportedVersion, 'revision' | 'hash'> | undefined
  /** The value that the program runs in all keys, if it needs a restart for this one. */
  readonly untilRestart?: Pick<ReportedVersion, 'revision' | 'hash'> | undefined
}

export interface CheckedHello {
  readonly namespace: string
  readonly identity: ProcessIdentity
  readonly features: bigint
  /** True if the process has a Node SDK that would round an integer beyond 2^53. */
  readonly roundsIntegers: boolean
  /** As `Hello.is_companion`. */
  readonly isCompanion: boolean
  /** As `Hello.yields`. */
  readonly yields: boolean
  /** The session to resume; absent for a new one. */
  readonly resume?: { readonly id: bigint; readonly secret: Uint8Array }
  /** The process's own number for this connection attempt; 0 if it does not number them. */
  readonly attempt: number
  /** True if the process has had a session before. */
  readonly hadSession: boolean
  /** The id of the keeper cluster that the process's session and held revisions come from; '' if it states none. */
  readonly clusterId: string
  /** The greatest revision that the process has seen at that cluster; 0 if it states none. */
  readonly seenRevision: number
  readonly subscriptions: readonly string[]
  readonly held: ReadonlyMap<string, ReportedVersion>
  readonly types: readonly ConfigTypes__Output[]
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
    roundsIntegers: hello.sdk.startsWith(NODE_SDK) && (toBigInt(hello.features) & TAKES_INT64) === 0n,
    ...(id === 0n ? {} : { resume: { id, secret: checkSecret(hello.sessionSecret) } }),
    isCompanion: hello.isCompanion,
    yields: hello.yields,
    attempt: toSafe(hello.attempt),
    hadSession: hello.hadSession,
    clusterId: hello.clusterId,
    seenRevision: toSafe(hello.seenRevision),
    subscriptions: hello.subscriptions,
    held: readHeld(hello.held, limits),
    types: hello.types,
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
  // An agent adds these two labels to those of its host, so they do not count towards the limit.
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

/** Returns the configs that a process already has, by name. Throws E_TOO_MANY above the subscription limit. */
export function readHeld(list: readonly HeldConfig__Output[], limits: SessionLimits): Map<string, ReportedVersion> {
  if (list.length > limits.subscriptionsPerSessionMax)
    throw new KeeperError('E_TOO_MANY', `holds more than ${limits.subscriptionsPerSessionMax} configs`)
  return new Map(
    list.map((held) => [
      held.name,
      {
        storeEpoch: toSafe(held.storeEpoch),
        revision: toSafe(held.revision),
        hash: hashOrNone(held.hash),
        unitsHash: hashOrNone(held.unitsHash),
        state: stateOfAck(held.state),
        reason: cutReason(held.reason, limits.reasonBytesMax),
        atUnixMs: toSafe(held.atUnixMs),
        taken: takenOf(held.taken),
        restartFor: restartKeysOf(held),
        ...runningOf(held),
      },
    ]),
  )
}

/** A SHA-256 has 64 hex digits. The placeholder bounds memory, and matches no real hash. */
const hashOrNone = (hash: string): string => (hash.length <= 64 ? hash : 'not a hash')

export function runningOf(held: HeldConfig__Output): Pick<ReportedVersion, 'running' | 'untilRestart'> {
  if (!held.runningHash) return {}
  const value = { hash: hashOrNone(held.runningHash), revision: toSafe(held.runningRevision) }
  const needsRestart =
    stateOfAck(held.state) === State.applied && (held.restartFor.length > 0 || held.taken === 'unread')
  return needsRestart ? { untilRestart: value } : { running: value }
}

export const noKeys: readonly string[] = []

/** The keys for which a process needs a restart, cut to what a keeper keeps. */
export const restartKeysOf = ({ restartFor }: HeldConfig__Output): readonly string[] =>
  restartFor.length === 0 ? noKeys : restartFor.slice(0, RESTART_KEYS_MAX).map(shortKey)

function ttlSeconds(requestedMs: number, limits: SessionLimits): number {
  const wanted = requestedMs || limits.sessionTtlMs
  return Math.ceil(Math.min(Math.max(wanted, limits.sessionTtlMsMin), limits.sessionTtlMsMax) / 1000)
}
