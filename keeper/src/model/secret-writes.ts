/** The writes that change a secret. Each change is a change set, so that the history lists it and an undo finds it. */

import type { Sealed } from '../base/sealing.js'
import type { StoreReader } from '../store/types.js'
import { readRecord, type Stored } from './read.js'
import type { ChangedSecret, Decision } from './records/config.js'
import { type RetiredRecord, type SecretRecord, withRetired } from './records/secret.js'
import { recordKey } from './records.js'
import { type Rollout, readRollouts } from './rollout/record.js'
import { isWaveId } from './waves.js'
import type { Writes } from './writes.js'

export interface SecretsView {
  readonly namespace: string
  readonly revision: number
  secret(name: string): Stored<SecretRecord> | undefined
  retired(name: string): Stored<RetiredRecord> | undefined
  rollouts(): readonly Rollout[]
}

export const secretsViewOf = (store: StoreReader, namespace: string): SecretsView => ({
  namespace,
  revision: store.revision('system'),
  secret: (name) => readRecord(store, namespace, 'secret', name),
  retired: (name) => readRecord(store, namespace, 'retired', name),
  rollouts: () => readRollouts(store, namespace),
})

export interface SealedValue extends Pick<SecretRecord, 'origin' | 'valueId'> {
  readonly sealed: Sealed
}

/**
 * Gives a secret a value, or removes it if `value` is undefined. The previous value is kept in the `retired` record.
 * Returns the field `secret` for the record of the change set.
 */
export function writeSecret(
  writes: Writes,
  view: SecretsView,
  { name, value, repeats }: Pick<ChangedSecret, 'name' | 'repeats'> & { readonly value: SealedValue | undefined },
  { author, reason, wallMs, changeSet }: Decision & { readonly changeSet: string },
): ChangedSecret {
  const before = view.secret(name)
  const key = recordKey(view.namespace, 'secret', name)
  writes.expect(key, before)
  if (before) {
    const retired = view.retired(name)
    const retiredKey = recordKey(view.namespace, 'retired', name)
    const end = { untilWallMs: wallMs, revisions: [before.modRevision, view.revision], endedBy: changeSet } as const
    writes.expect(retiredKey, retired)
    writes.put(retiredKey, 'retired', { v: 1, values: withRetired(retired?.record.values, before.record, end) })
  }
  if (!value) {
    writes.delete(key)
    return { name, version: 0 }
  }
  const version = (before?.record.version ?? 0) + 1
  const earlier = isWaveId(changeSet) && repeats ? { adopts: repeats } : { repeats }
  // A rerun keeps the origin, so that the undo of the first change still fits.
  const from = (earlier.repeats && before?.record.origin) || value.origin
  const origin = from === undefined ? {} : { origin: from }
  const { sealed } = value
  const valueId = repeats ? before?.record.valueId : value.valueId
  writes.put(key, 'secret', { v: 1, author, reason, wallMs, sealed, version, changeSet, ...origin, valueId })
  return { name, version, ...origin, ...(!before && { isNew: true }), ...(repeats && earlier) }
}

/** The rollout that is bringing a secret's newest value to the processes. */
export function runningRolloutOf(view: SecretsView, name: string): Rollout | undefined {
  const id = view.secret(name)?.record.changeSet
  return view.rollouts().find(({ record }) => record.id === id && !record.ended)
}
