/** Reads rollouts, and decides which revision of a config each process should have. */

import { decodeText } from '../../base/codec.js'
import { revisionSuffix } from '../../store/keys/key-range.js'
import type { KeyValue, StoreReader } from '../../store/types.js'
import type { Labels } from '../audience.js'
import { everything, readRecord, type Stored } from '../read.js'
import type { ConfigRecord } from '../records/config.js'
import { DEPLOYED_LABEL } from '../records/deploy.js'
import type { RoleRollout, RolloutRecord } from '../records/rollout.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordKey, recordRange } from '../records.js'
import { decodeRole, type RoleSpec, roleFileName } from '../role.js'

/** A stored rollout, with an index of the instances that it has reached. */
export class Rollout implements Stored<RolloutRecord> {
  readonly record: RolloutRecord
  readonly modRevision: number
  /** The revision of its change set. */
  readonly revision: number
  readonly #roles: ReadonlyMap<string, { readonly part: RoleRollout; readonly reached: ReadonlySet<string> }>

  constructor({ value, modRevision, createRevision }: KeyValue) {
    this.record = decodeRecord('rollout', value)
    this.modRevision = modRevision
    this.revision = createRevision
    this.#roles = new Map(
      this.record.roles.map((part) => [part.role, { part, reached: new Set(part.turns.slice(0, part.step).flat()) }]),
    )
  }

  part(role: string): RoleRollout | undefined {
    return this.#roles.get(role)?.part
  }

  /** True if the rollout has reached this instance. A role without steps gets the change at once. */
  hasReached(role: string, instance: string): boolean {
    const found = this.#roles.get(role)
    return !found || isAtLastStep(found.part) || found.reached.has(instance)
  }

  /**
   * True if a process with these labels should have the change. If the program changes, the configs follow the program
   * that the process runs, even after the rollout ends. A reader without a role gets the config `name` only once every
   * role that receives this config has reached its last step.
   */
  reaches(labels: Labels, name = ''): boolean {
    if (labels.cluster === undefined || labels.role === undefined)
      return this.record.roles.every((part) => isAtLastStep(part) || !part.names.includes(name))
    const role = `${labels.cluster}/${labels.role}`
    // A process that no agent started has no `deployed` label, and counts as running the new program.
    const deployed = Number(labels[DEPLOYED_LABEL]) || this.revision
    return this.isNewProgram(role, deployed) && this.hasReached(role, labels.instance ?? '')
  }

  isNewProgram(role: string, revision: number): boolean {
    const { restarts } = this.part(role) ?? {}
    if (!restarts || revision === this.revision || restarts.sameAs.includes(revision)) return true
    // Revisions in `restored` date from before a restore, so they only look newer.
    return revision > this.revision && !restarts.restored?.includes(revision)
  }
}

export const isAtLastStep = ({ step, turns }: RoleRollout): boolean => step >= turns.length

export const watchOf = (part: RoleRollout): number =>
  isAtLastStep(part) && !part.isPromoted ? (part.lastWatchMs ?? part.watchMs) : part.watchMs

/** Cache of decoded rollouts by key, because a record names thousands of processes and each of them reads it. */
const decoded = new WeakMap<StoreReader, Map<string, Rollout>>()
const DECODED_MAX = 256

function rolloutOf(store: StoreReader, kv: KeyValue): Rollout {
  const known = decoded.get(store) ?? new Map<string, Rollout>()
  decoded.set(store, known)
  const key = decodeText(kv.key)
  const before = known.get(key)
  if (before?.modRevision === kv.modRevision) return before
  if (known.size >= DECODED_MAX) known.clear()
  const rollout = new Rollout(kv)
  known.set(key, rollout)
  return rollout
}

export function readRollout(store: StoreReader, namespace: string, id: string): Rollout | undefined {
  const kv = store.get('system', recordKey(namespace, 'rollout', id))
  return kv && rolloutOf(store, kv)
}

/** Newest first, ended ones too. */
export const readRollouts = (store: StoreReader, namespace: string): Rollout[] =>
  store
    .range('system', { ...everything, ...recordRange(namespace, 'rollout') })
    .kvs.map((kv) => rolloutOf(store, kv))
    .sort((a, b) => b.revision - a.revision)

export function readRunningRollout(
  store: StoreReader,
  role: string,
): { rollout: Rollout; part: RoleRollout } | undefined {
  const rollout = readRollouts(store, DEFAULT_NAMESPACE).find((one) => !one.record.ended && one.part(role))
  const part = rollout?.part(role)
  return rollout && part && { rollout, part }
}

/** The rollout of a config, and the previous config; `before` is undefined for a new config. */
export interface Staged {
  readonly rollout: Rollout
  readonly before: Stored<ConfigRecord> | undefined
}

export const rolloutIdOf = ({ stagedBy, changeSet }: ConfigRecord): string => stagedBy?.id ?? changeSet

/** Returns a config's rollout and its previous revision; undefined if the config reached all processes at once. */
export function stagedOf(store: StoreReader, namespace: string, newest: ConfigRecord | undefined): Staged | undefined {
  if (newest?.stagedFrom === undefined) return undefined
  const rollout = readRollout(store, namespace, rolloutIdOf(newest))
  // The history always keeps this revision.
  const history = readRecord(store, namespace, 'history', newest.name, revisionSuffix(newest.stagedFrom))
  return rollout && { rollout, before: history && { record: history.record.config, modRevision: newest.stagedFrom } }
}

/** Reads a config once. Returns a function that gives the revision that a process with given labels should have. */
export function desiredConfig(
  store: StoreReader,
  namespace: string,
  name: string,
): (labels?: Labels) => Stored<ConfigRecord> | undefined {
  const newest = readRecord(store, namespace, 'config', name)
  const staged = stagedOf(store, namespace, newest?.record)
  return (labels = {}) => (!staged || staged.rollout.reaches(labels, name) ? newest : staged.before)
}

/** What the role file says that a process is meant to have. A new metric may need a new program. */
export function desiredRole(store: StoreReader, labels: Labels): RoleSpec {
  const desired = desiredConfig(store, DEFAULT_NAMESPACE, roleFileName(`${labels.cluster}/${labels.role}`))(labels)
  return decodeRole(desired?.record, (hash) => store.blob(hash))
}

/** The revisions of a role file that are in use. They change with records of the kinds `config` and `rollout`. */
export interface RoleFiles {
  readonly newest: Stored<ConfigRecord> | undefined
  /** The revision that is restored if the rollout fails; undefined without a running rollout. */
  readonly before: Stored<ConfigRecord> | undefined
  /** The revision whose program an instance is meant to run. */
  desiredFor(instance: string): Stored<ConfigRecord> | undefined
}

export function readRoleFiles(store: StoreReader, role: string): RoleFiles {
  const newest = readRecord(store, DEFAULT_NAMESPACE, 'config', roleFileName(role))
  const staged = stagedOf(store, DEFAULT_NAMESPACE, newest?.record)
  const part = staged?.rollout.part(role)
  // Only a running rollout that changes the program keeps two revisions in use.
  if (!staged || !part?.restarts || staged.rollout.record.ended)
    return { newest, before: undefined, desiredFor: () => newest }
  const { rollout, before } = staged
  return { newest, before, desiredFor: (instance) => (rollout.hasReached(role, instance) ? newest : before) }
}
