import type {
  ChangesHandlers,
  EndWaveRequest__Output,
  PublishResult,
  RollbackRequest__Output,
  UndoRequest__Output,
} from '@keeper/proto'
import { invalidArgument, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { Shares } from '../../../base/shares.js'
import { answerOf } from '../../../model/answers.js'
import { newestEntries } from '../../../model/history.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { isOwnFile } from '../../../model/sources.js'
import { checkedWaveId } from '../../../model/waves.js'
import { transact } from '../../../runtime/transact.js'
import type { Caller, Calls } from '../../../session/grpc/calls.js'
import type { ConfigContext } from '../context.js'
import { findChangeSet, isUndo, namesOf, newestOfName } from '../plan/find-change-set.js'
import { deliveredUsersOf } from '../plan/secret-change.js'
import { takenBackAt, wentBackBy } from '../plan/went-back.js'
import { viewOf } from '../records/view.js'
import type { UndoRequest } from '../requests.js'
import { wireResult } from './apply.js'
import { rollbackFromWire } from './configs-service.js'
import { changeSetView } from './control-service.js'
import { explain } from './explain.js'
import { followChange } from './follow.js'
import { diff, edit, sendFiles } from './live-files.js'
import { requireChangeSet, requireNoNewerSecret, visibleTo } from './permitted.js'
import { plan } from './plan.js'
import { affectedLimit, type ChangeRequester, requesterOf, spreadOf } from './publish-request.js'

/** keeper.v1.Changes: plan, follow, undo, diff, explain and edit. */
export function changesService(context: ConfigContext, calls: Calls): ChangesHandlers {
  const limited = atMost(limits.appliesInFlightMax)
  return {
    Plan: calls.bidi((requests, sink, caller) => limited(caller, () => plan(context, requests, sink, caller))),
    Follow: calls.serverStream((request, sink, caller) => followChange(context, request, sink, caller)),
    Undo: calls.unary((request, caller) => undo(context, request, caller, {})),
    FindChangeSet: calls.unary(async (request, caller) => {
      // The check returns the id to use. An empty id stands for the newest change set that the caller may see.
      const asked = { ...request, id: request.changeSet }
      const id = await requireChangeSet(context, caller, ['undo', 'read'], asked, 'if-named')
      await context.member.linearizableRead({ signal: caller.signal })
      const namespace = request.namespace || DEFAULT_NAMESPACE
      const view = viewOf(context.member.store, namespace)
      const visible = visibleTo(caller.rights, view)
      const [newest] = visible.changeSets(1)
      const found = findChangeSet(visible, id)
      if (request.changeSet === '') requireNoNewerSecret(caller.rights, view, found)
      const open = new Set(found.open)
      const isOpen = (name: string): boolean => open.has(name)
      const { names = [], removed = [], ...rest } = changeSetView(found)
      const set = { ...rest, names: names.filter(isOpen), removed: removed.filter(isOpen) }
      const { secret } = found.record
      const secretUsers = secret ? deliveredUsersOf(view, secret.name).map(({ record }) => record.name) : []
      const afterUndo = newest !== undefined && isUndo(newest.record)
      const result = { set, afterUndo, secretUsers }
      const last = found.isByName ? newestOfName(visible, id) : request.changeSet === '' && newest
      const takenBack = last && takenBackAt(view, last.record)
      if (takenBack) return { ...result, afterRevert: true, wentBack: changeSetView(takenBack) }
      if (!last || last.record.undoes === undefined) return result
      const back = wentBackBy(view, last.record, {
        author: request.author || caller.principal,
        nowMs: context.clock.wall(),
        since: newestEntries(context.member.store, namespace, last.modRevision, limits.undoEventsMax),
      })
      return { ...result, ...(back && { wentBack: changeSetView(back) }) }
    }),
    PlanUndo: calls.unary((request, caller) => undo(context, request, caller, { dryRun: true })),
    PlanRollback: calls.unary((request, caller) => rollback(context, request, caller, { dryRun: true })),
    GuardedUndo: calls.unary(({ maxAffected, dryRun, ...request }, caller) =>
      undo(context, required('undo', request.undo), caller, { affected: affectedLimit(maxAffected), dryRun }),
    ),
    UndoPart: calls.unary(({ maxAffected, dryRun, name, ...request }, caller) =>
      undo(context, required('undo', request.undo), caller, {
        affected: affectedLimit(maxAffected),
        dryRun,
        only: name,
      }),
    ),
    GuardedRollback: calls.unary(({ maxAffected, dryRun, ...request }, caller) =>
      rollback(context, required('rollback', request.rollback), caller, {
        affected: affectedLimit(maxAffected),
        dryRun,
      }),
    ),
    EndWave: calls.unary((request, caller) => endWave(context, request, caller).then(() => ({}))),
    Diff: calls.unary(async (request, caller) => {
      await context.quorum.read({ orOld: request.orOld, signal: caller.signal })
      return diff(context, request, caller)
    }),
    Files: calls.serverStream((request, sink, caller) => sendFiles(context, request, sink, caller)),
    Explain: calls.unary(async (request, caller) => {
      await context.quorum.read({ orOld: request.orOld, signal: caller.signal })
      return explain(context, request, caller.rights)
    }),
    Edit: calls.bidi((requests, sink, caller) => limited(caller, () => edit(context, requests, sink, caller))),
    GuardedEdit: calls.bidi((requests, sink, caller) => limited(caller, () => edit(context, requests, sink, caller))),
  }
}

/** Throws E_INVALID_ARGUMENT for an empty request. */
function required<Request extends UndoRequest__Output | RollbackRequest__Output>(
  field: string,
  request: Request | null,
): Request {
  if (request) return request
  throw invalidArgument(`${field} is missing`)
}

async function rollback(
  context: ConfigContext,
  wire: RollbackRequest__Output,
  caller: Caller,
  how: Pick<UndoRequest, 'affected' | 'dryRun'>,
): Promise<PublishResult> {
  const request = { ...rollbackFromWire(context, wire, caller), ...how }
  return wireResult(await context.publisher.rollback(request), caller.rights)
}

async function undo(
  context: ConfigContext,
  { namespace, changeSet: id, author, reason, spreadMs, takeBackId }: UndoRequest__Output,
  caller: Caller,
  how: Pick<UndoRequest, 'affected' | 'dryRun' | 'only'>,
): Promise<PublishResult> {
  const part = how.only === undefined ? 'whole' : 'named'
  const changeSet = await requireChangeSet(context, caller, [how.dryRun ? 'read' : 'undo'], { namespace, id }, part)
  await requireMeant(context, namespace || DEFAULT_NAMESPACE, id, caller)
  const who = { author: author || caller.principal, reason, ...requesterOf(caller) }
  const ownId = takeBackId === '' ? {} : { takeBackId: checkedWaveId(takeBackId) }
  const request = { namespace, changeSet, spreadMs: spreadOf(spreadMs), ...who, ...how, ...ownId }
  return wireResult(await context.publisher.undo(request), caller.rights)
}

/**
 * Rejects with E_MOVED if an undo without an id or revision would skip the change of a secret, or one that has just gone
 * back automatically. Also rejects with E_NOT_FOUND.
 */
async function requireMeant(
  { member }: ConfigContext,
  namespace: string,
  which: string,
  { rights, request, signal }: Caller,
): Promise<void> {
  await member.linearizableRead({ signal })
  // A retry gets its stored result.
  if (answerOf(member.store, namespace, request)) return
  const view = viewOf(member.store, namespace)
  const visible = visibleTo(rights, view)
  if (which === '') requireNoNewerSecret(rights, view, findChangeSet(visible, ''))
  const last = which === '' ? visible.changeSets(1)[0] : newestOfName(visible, which)
  const takenBack = last && takenBackAt(view, last.record)
  if (!takenBack) return
  const message = `r${takenBack.modRevision} has gone back automatically: name the revision of an older change to undo that`
  throw new KeeperError('E_MOVED', message, { names: [] })
}

/** Returns a function that limits how many calls run at once. It rejects with E_TOO_MANY above `max`. */
function atMost(max: number): (caller: ChangeRequester, run: () => Promise<void>) => Promise<void> {
  const running = new Shares()
  const tooMany = (): KeeperError => new KeeperError('E_TOO_MANY', `${max} directories are being planned already`)
  return ({ principal }, run) => running.run(principal, max, tooMany, run)
}

/** Changes.EndWave, for a client that may publish the change. Rejects with E_NOT_FOUND. */
async function endWave(
  context: ConfigContext,
  request: EndWaveRequest__Output,
  { principal, rights }: Caller,
): Promise<void> {
  const namespace = request.namespace || DEFAULT_NAMESPACE
  const id = checkedWaveId(request.changeSet)
  await transact(context, { principal, namespace }, (tx) => {
    const { record } = findChangeSet(visibleTo(rights, viewOf(tx.store, namespace)), id)
    const secret = record.secret && `secret:${record.secret.name}`
    if (secret && !rights.may('write', secret)) rights.require('publish', secret)
    if (!secret && !namesOf(record).every((name) => isOwnFile(name) || rights.may('publish', name)))
      throw rights.refused(
        new KeeperError('E_PERMISSION', `${principal} lacks the permission publish on a config of ${id}`),
      )
    if (!tx.get('wave', record.id)) tx.set('wave', record.id, { v: 1, endedWallMs: tx.wallMs })
  })
}
