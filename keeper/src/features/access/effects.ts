/** Maps each operation of a change set's transaction to the names on which the client needs a permission. */

import { readRecord } from '../../model/read.js'
import { decodeRecord, type RecordKind, type RecordTypes, recordPath } from '../../model/records.js'
import type { Operation, StoreReader } from '../../store/types.js'

/** The client needs its permission on each of the names. With `anyOf`, the permission on one of them suffices. */
export interface Effect {
  readonly names: readonly string[]
  readonly anyOf?: true
  /** An alternative permission that also suffices. */
  readonly or?: 'undo' | 'approve'
  /** Describes the names in the error for a client that may not read them. */
  readonly what: string
}

type Effects = {
  readonly [Kind in RecordKind]?: (
    path: string,
    before: () => RecordTypes[Kind] | undefined,
    after: () => RecordTypes[Kind] | undefined,
  ) => Effect | undefined
}

/** Writes of these records need no permission of their own. */
const bookkeeping = (): undefined => undefined

const effects: Effects = {
  config: (name) => ({ names: [name], what: 'a config that this change set changes or removes' }),
  hold: (name) => ({ names: [name], or: 'undo', what: 'a config that this change set holds or releases' }),
  source(_source, before, after) {
    const [was, is] = [before, after].map((read) => new Map(Object.entries(read()?.published ?? {})))
    const names = new Set([...(was?.keys() ?? []), ...(is?.keys() ?? [])])
    return {
      names: [...names].filter((name) => was?.get(name) !== is?.get(name)),
      what: 'a config that this change set gives to a source or takes from one',
    }
  },
  pending(_id, before) {
    const parked = before()
    // Any change set may replace a parked change set that was rejected.
    if (!parked || parked.rejected) return undefined
    const names = parked.changes.map(({ name }) => name)
    const what = 'a config of the parked change set that this one would replace'
    // A parked undo cannot be approved after one of its configs has changed, so it must not block that change.
    return { names, or: 'approve', what, ...(parked.intervention && { anyOf: true }) }
  },
  // Deleting a rollout needs no permission, because only ended rollouts are deleted.
  rollout: (_id, _before, after) => ({ names: after()?.names ?? [], what: 'a config of the rollout' }),
  history: bookkeeping,
  changeset: bookkeeping,
  verdict: bookkeeping,
  event: bookkeeping,
  request: bookkeeping,
}

/** A write of any other kind is for administrators. */
const unlisted: Effect = { names: ['_keeper/store'], what: 'the cluster' }

/** Returns the names on which an operation needs a permission; undefined if it needs none. */
export function effectOf(store: StoreReader, operation: Operation): Effect | undefined {
  if (operation.kind !== 'put' && operation.kind !== 'delete') return unlisted
  const { namespace, path, ...named } = recordPath(operation.key)
  const kind = named.kind as RecordKind
  const effect = effects[kind] as ((...of: unknown[]) => Effect | undefined) | undefined
  if (!effect) return unlisted
  return effect(
    path,
    () => readRecord(store, namespace, kind, path)?.record,
    () => (operation.kind === 'put' ? decodeRecord(kind, operation.value) : undefined),
  )
}
