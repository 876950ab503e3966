import { briefList } from '../../base/brief-list.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { ACCESS_CONFIG } from '../records/access.js'
import type { Decision } from '../records/config.js'
import type { RoleRollout, RolloutEnd, RolloutRecord } from '../records/rollout.js'
import { DEFAULT_NAMESPACE, recordKey, recordRange } from '../records.js'
import { roleFileName } from '../role.js'
import type { Writes } from '../writes.js'
import type { Rollout } from './record.js'
import type { ConfigDraft, Staging, StagingView } from './staging.js'

/** Writes a new rollout, whose first step the leader begins later. Also deletes the oldest ended rollouts. */
export function writeBeginning(
  writes: Writes,
  view: StagingView,
  drafts: readonly ConfigDraft[],
  { roles, isAtOnce }: Staging,
  {
    changeSet: id,
    source,
    author,
    reason,
    wallMs,
  }: Pick<RolloutRecord, 'source' | 'author' | 'reason' | 'wallMs'> & { readonly changeSet: string },
  goesBack: boolean,
): void {
  const { namespace } = view
  // The access file applies at once and is never reverted. Otherwise a process could undo a restriction by failing.
  const names = drafts.flatMap(({ record: { name }, operating }) => (operating || name === ACCESS_CONFIG ? [] : name))
  writes.expectUnwritten(recordRange(namespace, 'rollout'), view.revision)
  writes.put(recordKey(namespace, 'rollout', id), 'rollout', {
    v: 1,
    id,
    source,
    author,
    reason,
    wallMs,
    names,
    roles,
    ...(view.storeEpoch !== undefined && { storeEpoch: view.storeEpoch }),
    ...(!goesBack && { neverGoesBack: true }),
    ...(isAtOnce && { ended: { as: 'done', author, reason, wallMs } }),
  })
  const ended = view.rollouts().filter(({ record }) => record.ended)
  for (const { record } of ended.slice(limits.endedRolloutsMax - 1))
    writes.delete(recordKey(namespace, 'rollout', record.id))
}

/** Replaces the progress of some roles in a rollout, provided that its record is unchanged. */
export function writeParts(writes: Writes, rollout: Rollout, parts: readonly RoleRollout[], ended?: RolloutEnd): void {
  const { record } = rollout
  const key = recordKey(DEFAULT_NAMESPACE, 'rollout', record.id)
  const roles = record.roles.map((part) => parts.find(({ role }) => role === part.role) ?? part)
  writes.expect(key, rollout)
  writes.put(key, 'rollout', { ...record, roles, ...(ended && { ended }) })
}

/** Also adds a timeline entry with the text `what` for each role. If `by` is a `RolloutEnd`, the rollout ends. */
export function writeRollout(
  writes: Writes,
  rollout: Rollout,
  parts: readonly RoleRollout[],
  what: string,
  by: Decision | RolloutEnd,
): void {
  const { record, revision } = rollout
  writeParts(writes, rollout, parts, 'as' in by ? by : undefined)
  for (const { role, names } of parts)
    writes.addToTimeline(DEFAULT_NAMESPACE, by.wallMs, {
      kind: 'rollout',
      text: `r${revision} of ${role} ${what}`,
      about: role,
      names: [role, ...names],
      changeSet: record.id,
      author: by.author,
      ...(by.reason !== '' && { reason: by.reason }),
      ...('as' in by && { code: by.as }),
    })
}

/** Stores the comparison of a role's profiles. A function that has become more expensive enters the timeline. */
export function writeProfiles(writes: Writes, rollout: Rollout, part: RoleRollout, wallMs: number): void {
  const { name, id } = part.profiles ?? {}
  const what = `makes ${name} more expensive: keeper profile ${part.role} --id ${id}`
  if (name === undefined) writeParts(writes, rollout, [part])
  else writeRollout(writes, rollout, [part], what, { author: 'keeper', reason: '', wallMs })
}

export function writeEnd(writes: Writes, rollout: Rollout, end: RolloutEnd, roles = rollout.record.roles): void {
  // Drop the instance names to save space, but keep the number of steps.
  const parts = roles.map((part) => ({ ...part, turns: part.turns.map(() => []) }))
  writeRollout(writes, rollout, parts, end.as === 'done' ? 'is done' : 'went back', end)
}

/** Takes configs out of a rollout. It goes on with the others, and ends if no role gets any of them by steps. */
export function writeGoingBack(
  writes: Writes,
  rollout: Rollout,
  names: readonly string[],
  { author, reason, wallMs }: Decision,
): void {
  const { record, revision } = rollout
  const gone = new Set(names)
  const stays = (name: string): boolean => !gone.has(name)
  const roles = record.roles.flatMap((part): RoleRollout[] => {
    const { restarts: _restarts, mustJoin: _mustJoin, ...withoutProgram } = part
    const rest = { ...(stays(roleFileName(part.role)) ? part : withoutProgram), names: part.names.filter(stays) }
    return rest.names.length > 0 ? [rest] : []
  })
  if (roles.length === 0) {
    writeEnd(writes, rollout, { as: 'reverted', author, reason, wallMs })
    return
  }
  const key = recordKey(DEFAULT_NAMESPACE, 'rollout', record.id)
  const undone = [...(record.undone ?? []), ...names].slice(0, limits.eventNamesMax)
  writes.expect(key, rollout)
  writes.put(key, 'rollout', { ...record, names: record.names.filter(stays), roles, undone })
  const text = `r${revision} goes on without ${briefList(names)}`
  writes.addToTimeline(DEFAULT_NAMESPACE, wallMs, { kind: 'rollout', text, names, changeSet: record.id, author })
}

/** Ends a rollout whose change a newer one has replaced for all processes. */
export function writeOvertaken(writes: Writes, rollout: Rollout, by: Decision): void {
  const roles = rollout.record.roles.map((part) => ({ ...part, step: part.turns.length }))
  writeEnd(writes, rollout, { ...by, as: 'done' }, roles)
}

/** The rollout with this revision (`r51`) or id. */
export const findRollout = (view: Pick<StagingView, 'rollouts'>, which: string): Rollout | undefined =>
  view.rollouts().find(({ revision, record }) => which === `r${revision}` || which === record.id)

/** Begins the last step in all roles, with no observation time. Returns the rollout, or throws E_NOT_FOUND if ended. */
export function writeLastStep(writes: Writes, view: StagingView, id: string, by: Decision): Rollout {
  const rollout = findRollout(view, id)
  if (!rollout || rollout.record.ended) {
    const how = rollout?.record.ended?.as === 'reverted' ? 'went back' : 'is done'
    throw new KeeperError('E_NOT_FOUND', `the rollout ${id} ${how}: there is nothing to approve`)
  }
  const roles = rollout.record.roles.map(({ paused: _, mustJoin: _joins, ...part }) => ({
    ...part,
    step: part.turns.length,
    stepWallMs: by.wallMs,
    watchMs: 0,
    isPromoted: true as const,
  }))
  writeRollout(writes, rollout, roles, `goes to all, approved by ${by.author}`, by)
  return rollout
}
