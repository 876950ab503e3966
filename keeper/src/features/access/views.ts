/** Removes from responses the names that a client may not read. */

import type * as Wire from '@keeper/proto'
import { readRecord } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { roleFileName } from '../../model/role.js'
import { type Requester, secretPermissions } from './rules.js'

const readable = (asker: Requester, names: readonly string[] = []): string[] =>
  names.filter((name) => asker.may('read', name))

/** The rows whose `field` is a name that the client may read. */
export const rowsBy = <Field extends string, Row extends { [Key in Field]?: string }>(
  field: Field,
  asker: Requester,
  rows: readonly Row[] = [],
): Row[] => rows.filter((row) => asker.may('read', row[field] ?? ''))

export function ledger(view: Wire.LedgerView, asker: Requester): Wire.LedgerView {
  const rows = rowsBy('name', asker, view.rows)
  return {
    rows,
    processes: rows.filter(({ standing }) => standing !== 'fenced').length,
    current: rows.filter(({ current }) => current).length,
    rejected: rows.filter(({ state }) => state === 'ACK_STATE_REJECTED').length,
    failed: rows.filter(({ state }) => state === 'ACK_STATE_FAILED').length,
  }
}

/** Hides each process's reason, which may quote its output, unless the client may read it or change its role file. */
export function followed({ settling }: Wire.FollowView, asker: Requester): Wire.FollowView {
  if (!settling) return {}
  const shown = (all: readonly Wire.UnsettledProcess[] = []): Wire.UnsettledProcess[] =>
    all.map((one) => {
      const file = roleFileName(one.role ?? '')
      const mayKnow =
        asker.may('read', `${one.role}/${one.instance}`) || asker.may('publish', file) || asker.may('undo', file)
      return mayKnow ? one : { ...one, reason: `the reason needs the permission read on ${one.role}` }
    })
  return { settling: { ...settling, unsettled: shown(settling.unsettled), skipped: shown(settling.skipped) } }
}

export function status(view: Wire.StatusResponse, asker: Requester): Wire.StatusResponse {
  // A client that may read all names ('') sees everything.
  if (asker.may('read', '')) return view
  const parked = (view.parked ?? []).filter(({ name = '' }) => {
    const changes = readRecord(asker.store, DEFAULT_NAMESPACE, 'pending', name)?.record.changes
    return rowsBy('name', asker, changes).length > 0
  })
  // The errors of a source may quote any of its files.
  const sources = (view.sources ?? []).filter(({ prefixes = [] }) => {
    const clusters = prefixes.filter(({ prefix }) => !prefix?.startsWith('_'))
    return clusters.length > 0 && clusters.every(({ prefix }) => asker.may('read', `${prefix}/`))
  })
  return {
    holds: readable(asker, view.holds),
    held: rowsBy('name', asker, view.held),
    stopped: rowsBy('name', asker, view.stopped),
    unowned: readable(asker, view.unowned),
    pending: parked.length,
    parked,
    sources: sources.map((one) => ({ ...one, held: readable(asker, one.held), drift: readable(asker, one.drift) })),
  }
}

export const instances = (view: Wire.InstancesResponse, asker: Requester): Wire.InstancesResponse => ({
  instances: (view.instances ?? []).filter(({ identity }) =>
    asker.may('read', `${identity?.cluster}/${identity?.role}`),
  ),
})

export const processes = (view: Wire.ProcessList, asker: Requester): Wire.ProcessList => ({
  processes: (view.processes ?? []).filter(({ role, name }) => asker.may('read', `${role}/${name}`)),
})

const changeSet = (set: Wire.ChangeSetView, asker: Requester): Wire.ChangeSetView => ({
  ...set,
  names: readable(asker, set.names),
  removed: readable(asker, set.removed),
  deltas: rowsBy('name', asker, set.deltas),
})

export const changeSets = ({ sets = [] }: Wire.ChangeSetsResponse, asker: Requester): Wire.ChangeSetsResponse => ({
  sets: sets.map((set) => changeSet(set, asker)).filter(({ names, removed }) => names?.length || removed?.length),
})

export const pending = ({ sets = [] }: Wire.PendingResponse, asker: Requester): Wire.PendingResponse => ({
  sets: sets.flatMap((set) => {
    const names = readable(asker, set.names)
    // `changes` counts all configs of the set. If some are hidden, so are the guards' messages, which may name them.
    if (names.length === set.changes) return [set]
    const guards = (set.guards ?? []).map(({ kind = '' }) => ({ kind, message: kind }))
    return names.length > 0
      ? [{ ...set, names, guards, deltas: rowsBy('name', asker, set.deltas), lacksSecrets: [] }]
      : []
  }),
})

export const rollouts = (view: Wire.RolloutList, asker: Requester): Wire.RolloutList => ({
  rollouts: rowsBy('role', asker, view.rollouts).map((one) => ({
    ...one,
    names: readable(asker, one.names),
    waiting: (one.waiting ?? []).map((set) => ({ ...set, names: readable(asker, set.names) })),
  })),
})

export const commands = (view: Wire.CommandsResponse, asker: Requester): Wire.CommandsResponse => ({
  served: rowsBy('role', asker, view.served),
})

export const secret = ({ usedBy }: Pick<Wire.SecretSummary, 'usedBy'>, asker: Requester): { usedBy: string[] } => ({
  usedBy: readable(asker, usedBy),
})

export const secrets = (view: { secrets?: Wire.SecretSummary[] }, asker: Requester): typeof view => ({
  secrets: (view.secrets ?? [])
    .filter(({ name }) => secretPermissions.some((one) => asker.may(one, `secret:${name}`)))
    .map((one) => ({ ...one, ...secret(one, asker) })),
})

/**
 * Hides the origin and the value of each referenced config that the client may not read. The value is hidden too,
 * because after a rollback it may differ from the copy in the referring config.
 */
export const explanation = (one: Wire.Explanation, asker: Requester): Wire.Explanation =>
  asker.may('read', one.name ?? '')
    ? { ...one, refs: (one.refs ?? []).map((ref) => ({ ...ref, from: explanation(ref.from ?? {}, asker) })) }
    : { ...one, valueJson: '"(hidden)"', layers: [], refs: [] }
