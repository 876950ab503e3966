/** Removes from responses the names that a client may not read. */

import type * as Wire from '@keeper/proto'
import { readRecord } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { type Reasoned, reasonFor } from '../../model/revert-reasons.js'
import { roleFileName } from '../../model/role.js'
import { ALL_NAMES } from '../../session/rights.js'
import { type Requester, secretPermissions } from './rules.js'

const readable = (requester: Requester, names: readonly string[] = []): string[] =>
  names.filter((name) => requester.may('read', name))

/** The rows whose `field` is a name that the client may read. */
export const rowsBy = <Field extends string, Row extends { [Key in Field]?: string }>(
  field: Field,
  requester: Requester,
  rows: readonly Row[] = [],
): Row[] => rows.filter((row) => requester.may('read', row[field] ?? ''))

/** Hides why a change was reverted, if the reason quotes a process of another team. */
export const withReason = <Row extends Reasoned>(row: Row, requester: Requester): Row => ({
  ...row,
  reason: reasonFor(requester, requester.store, row),
})

const withReasons = <Row extends Reasoned>(requester: Requester, rows: readonly Row[] = []): Row[] =>
  rows.map((row) => withReason(row, requester))

export const history = ({ entries }: Wire.HistoryResponse, requester: Requester): Wire.HistoryResponse => ({
  entries: withReasons(requester, entries).map((one) => ({
    ...one,
    secretChanges: withReasons(requester, one.secretChanges),
  })),
})

export const published = ({ held }: Wire.PublishResult, requester: Requester): Wire.PublishResult => ({
  held: withReasons(requester, held),
})

export const applied = ({ result }: Wire.ApplyResponse, requester: Requester): Wire.ApplyResponse =>
  result ? { result: { ...result, ...published(result, requester) } } : {}

export const planned = ({ summary }: Wire.PlanPiece, requester: Requester): Wire.PlanPiece =>
  summary ? { summary: { ...summary, holds: withReasons(requester, summary.holds) } } : {}

const withOwnReasons = (set: Wire.ChangeSetView, requester: Requester): Wire.ChangeSetView => ({
  ...withReason(set, requester),
  ...(set.secret && { secret: withReason(set.secret, requester) }),
})

export function ledger(view: Wire.LedgerView, requester: Requester): Wire.LedgerView {
  const rows = rowsBy('name', requester, view.rows)
  return {
    rows,
    keys: rowsBy('name', requester, view.keys),
    processes: rows.filter(({ standing }) => standing !== 'fenced').length,
    current: rows.filter(({ current }) => current).length,
    rejected: rows.filter(({ state }) => state === 'ACK_STATE_REJECTED').length,
    failed: rows.filter(({ state }) => state === 'ACK_STATE_FAILED').length,
  }
}

/** Hides each process's reason, which may quote its output, unless the client may read it or change its role file. */
export function followed({ settling, verdict }: Wire.FollowView, requester: Requester): Wire.FollowView {
  if (!settling) return {}
  const mayKnow = ({ role, instance }: Pick<Wire.TroubledProcess, 'role' | 'instance'>): boolean =>
    !role ||
    requester.may('read', instance ? `${role}/${instance}` : role) ||
    requester.may('publish', roleFileName(role)) ||
    requester.may('undo', roleFileName(role))
  const hidden = <One extends Pick<Wire.TroubledProcess, 'role' | 'reason'>>(one: One): One => ({
    ...one,
    reason: `the reason needs the permission read on ${one.role}`,
  })
  const shown = <One extends Wire.UnsettledProcess | Wire.TroubledProcess>(all: readonly One[] = []): One[] =>
    all.map((one) => (mayKnow(one) ? one : hidden(one)))
  const [unsettled, skipped, troubled] = [shown(settling.unsettled), shown(settling.skipped), shown(settling.troubled)]
  return {
    settling: { ...settling, unsettled, skipped, troubled },
    // The verdict may come from any role of the rollout, also from one that reads none of the followed configs.
    ...(verdict && !mayKnow(verdict) && { verdict: { ...hidden(verdict), sickBefore: [], doubted: [] } }),
  }
}

export function status(view: Wire.StatusResponse, requester: Requester): Wire.StatusResponse {
  // A client that may read all names sees everything.
  if (requester.may('read', ALL_NAMES)) return view
  const parked = (view.parked ?? []).filter(({ name = '' }) => {
    const changes = readRecord(requester.store, DEFAULT_NAMESPACE, 'pending', name)?.record.changes
    return rowsBy('name', requester, changes).length > 0
  })
  // The errors of a source may quote any of its files.
  const sources = (view.sources ?? []).filter(({ prefixes = [] }) => {
    const clusters = prefixes.filter(({ prefix }) => !prefix?.startsWith('_'))
    return clusters.length > 0 && clusters.every(({ prefix }) => requester.may('read', `${prefix}/`))
  })
  return {
    holds: readable(requester, view.holds),
    held: withReasons(requester, rowsBy('name', requester, view.held)),
    stopped: rowsBy('name', requester, view.stopped),
    unowned: readable(requester, view.unowned),
    pending: parked.length,
    parked: withReasons(requester, parked),
    sources: sources.map((one) => ({
      ...one,
      held: readable(requester, one.held),
      drift: readable(requester, one.drift),
    })),
  }
}

export const processes = (view: Wire.ProcessList, requester: Requester): Wire.ProcessList => ({
  processes: (view.processes ?? []).filter(({ role, name }) => requester.may('read', `${role}/${name}`)),
})

const changeSet = (set: Wire.ChangeSetView, requester: Requester): Wire.ChangeSetView => ({
  ...withOwnReasons(set, requester),
  names: readable(requester, set.names),
  removed: readable(requester, set.removed),
  deltas: rowsBy('name', requester, set.deltas),
})

export const changeSets = ({ sets = [] }: Wire.ChangeSetsResponse, requester: Requester): Wire.ChangeSetsResponse => ({
  // The handler has left out the changes of secrets that the client may not know of.
  sets: sets
    .map((set) => changeSet(set, requester))
    .filter(({ names, removed, secret }) => names?.length || removed?.length || secret),
})

/** A client that may undo a config sees its name, too. */
export function foundChangeSet(found: Wire.FoundChangeSet, requester: Requester): Wire.FoundChangeSet {
  const { set, wentBack, secretUsers } = found
  const known = (names: readonly string[] = []): string[] =>
    names.filter((name) => requester.may('read', name) || requester.may('undo', name))
  const shown = (one: Wire.ChangeSetView): Wire.ChangeSetView => ({
    ...withOwnReasons(one, requester),
    names: known(one.names),
    removed: known(one.removed),
  })
  return {
    ...(set && { set: shown(set) }),
    ...(wentBack && { wentBack: shown(wentBack) }),
    secretUsers: known(secretUsers),
  }
}

export const pending = ({ sets = [] }: Wire.PendingResponse, requester: Requester): Wire.PendingResponse => ({
  sets: withReasons(requester, sets).flatMap((stored) => {
    // Waves reject a parked change when it fails elsewhere. A keeper's own rejection quotes no process.
    const set = { ...stored, rejectedReason: reasonFor(requester, requester.store, { reason: stored.rejectedReason }) }
    const names = readable(requester, set.names)
    // `changes` counts all configs of the set. If some are hidden, so are the guards' messages, which may name them.
    if (names.length === set.changes) return [set]
    const guards = (set.guards ?? []).map(({ kind = '' }) => ({ kind, message: kind }))
    return names.length > 0
      ? [{ ...set, names, guards, deltas: rowsBy('name', requester, set.deltas), lacksSecrets: [] }]
      : []
  }),
})

export const rollouts = (view: Wire.RolloutList, requester: Requester): Wire.RolloutList => ({
  rollouts: rowsBy('role', requester, view.rollouts).map((one) => ({
    ...withReason(one, requester),
    ...(one.state === 'reverted' && {
      stateReason: reasonFor(requester, requester.store, { author: one.stateBy, reason: one.stateReason }),
    }),
    names: readable(requester, one.names),
    undone: readable(requester, one.undone),
    waiting: (one.waiting ?? []).map((set) => ({ ...set, names: readable(requester, set.names) })),
  })),
})

export const commands = (view: Wire.CommandsResponse, requester: Requester): Wire.CommandsResponse => ({
  served: rowsBy('role', requester, view.served),
})

export const secret = ({ usedBy }: Pick<Wire.SecretSummary, 'usedBy'>, requester: Requester): { usedBy: string[] } => ({
  usedBy: readable(requester, usedBy),
})

export const secrets = (view: { secrets?: Wire.SecretSummary[] }, requester: Requester): typeof view => ({
  secrets: (view.secrets ?? [])
    .filter(({ name }) => secretPermissions.some((one) => requester.may(one, `secret:${name}`)))
    .map((one) => ({ ...withReason(one, requester), ...secret(one, requester) })),
})

/**
 * Hides the origin and the value of each referenced config that the client may not read. The value is hidden too,
 * because after a rollback it may differ from the copy in the referring config.
 */
export const explanation = (one: Wire.Explanation, requester: Requester): Wire.Explanation =>
  requester.may('read', one.name ?? '')
    ? { ...one, refs: (one.refs ?? []).map((ref) => ({ ...ref, from: explanation(ref.from ?? {}, requester) })) }
    : { ...one, valueJson: '"(hidden)"', layers: [], refs: [] }
