import type {
  PauseRolloutRequest__Output,
  RolloutList,
  RolloutsHandlers,
  RolloutsRequest__Output,
  RolloutView,
} from '@keeper/proto'
import { delay } from '../../base/clock.js'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { isControlPaused, readRecords } from '../../model/read.js'
import type { RoleRollout } from '../../model/records/rollout.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { type Rollout, readRollouts, watchOf } from '../../model/rollout/record.js'
import { writeRollout } from '../../model/rollout/writes.js'
import { stepOver, verdictOnWire } from '../../model/verdict/examination.js'
import type { Actor } from '../../runtime/transact.js'
import { transact } from '../../runtime/transact.js'
import type { Caller, Calls } from '../../session/grpc/calls.js'
import type { StoreReader } from '../../store/types.js'
import type { Platform } from '../feature.js'
import { type LeaderView, type RolloutProgress, UNKNOWN_RATE } from './role-watch.js'
import { isAcceptable, listWatches, type WatchProgressOf, writeAccepted } from './watches.js'

export interface ServiceContext extends Actor, Pick<Platform, 'quorum'> {
  /** Returns the leader's view of the progress, keyed by `ROLLOUT_ID ROLE`; empty if it does not answer. */
  progress(): Promise<Record<string, LeaderView | undefined>>
  readonly watchProgress: WatchProgressOf
}

/** keeper.v1.Rollouts: lists, watches, pauses and resumes rollouts. */
export const rolloutsService = (context: ServiceContext, calls: Calls): RolloutsHandlers => ({
  List: calls.unary((request, caller) => list(context, request, caller)),
  Watch: calls.serverStream(async (request, sink, caller) => {
    while (!caller.signal.aborted) {
      sink.send(await list(context, request, caller))
      await sink.writable()
      await delay(context.clock, limits.rolloutCheckMs, caller.signal).catch(() => {})
    }
  }),
  Pause: calls.unary(async (request, caller) => {
    await pause(context, request, caller)
    return list(context, { ...request, withWatches: !request.paused, orOld: false }, caller)
  }),
})

/** Only the default namespace has verdicts. */
const isDefault = ({ namespace }: { readonly namespace: string }): boolean =>
  (namespace || DEFAULT_NAMESPACE) === DEFAULT_NAMESPACE

function matching(
  store: StoreReader,
  { namespace, target }: Pick<RolloutsRequest__Output, 'namespace' | 'target'>,
): { rollout: Rollout; parts: RoleRollout[] }[] {
  return readRollouts(store, namespace || DEFAULT_NAMESPACE).flatMap((rollout) => {
    // A target is a role, or else a whole rollout: by revision, by id, or empty for all.
    const isWhole = ['', `r${rollout.revision}`, rollout.record.id].includes(target)
    const parts = rollout.record.roles.filter(({ role }) => isWhole || role === target)
    return parts.length > 0 ? [{ rollout, parts }] : []
  })
}

async function list(
  context: ServiceContext,
  request: RolloutsRequest__Output,
  { signal, rights }: Caller,
): Promise<RolloutList> {
  const { store } = context.member
  const oldSinceMs = await context.quorum.read({ orOld: request.orOld, signal })
  const found = matching(store, request)
  const isRunning = found.some(({ rollout }) => !rollout.record.ended)
  const progress = isRunning && !oldSinceMs ? await context.progress() : {}
  const rollouts = found.flatMap(({ rollout, parts }) =>
    parts.map((part) => viewOf(store, rollout, part, progress[`${rollout.record.id} ${part.role}`])),
  )
  if (!request.withWatches || !isDefault(request)) return { rollouts }
  return { rollouts, watches: await listWatches(store, rights, request.target, context.watchProgress) }
}

function viewOf(
  store: StoreReader,
  { record, revision }: Rollout,
  part: RoleRollout,
  progress: LeaderView | undefined,
): RolloutView {
  const { id, author, reason, wallMs, ended } = record
  const { role, step, turns, processes, paused, silent = 0 } = part
  const watchMs = watchOf(part)
  const by = ended ?? paused
  const view = {
    role,
    revision,
    changeSet: id,
    author,
    reason,
    wallMs,
    step,
    steps: turns.length,
    processes,
    watchMs,
    names: part.names.slice(0, limits.eventNamesMax),
    undone: [...(record.undone ?? [])],
    state: ended?.as ?? (paused ? 'paused' : 'running'),
    errors: UNKNOWN_RATE,
    errorsOfOthers: UNKNOWN_RATE,
    ...(part.profiles && { profiles: part.profiles }),
    ...(by && { stateBy: by.author, stateReason: by.reason, stateMs: by.wallMs }),
  }
  if (ended?.as === 'reverted') return { ...view, verdict: { state: 'bad', cause: 'went-back', role } }
  if (ended) {
    const verdict = { state: 'good', cause: part.tally?.changedWell ? 'proven' : 'untried', role, ...part.tally }
    // A change that went to all at once has no evidence.
    return { ...view, have: Math.max(0, processes - silent), silent, ...(part.tally && { verdict }) }
  }
  const waiting = readRecords(store, DEFAULT_NAMESPACE, 'pending')
    .map((pending) => pending.record)
    // `behind` names the rollout that a parked change set waits for.
    .filter(({ guards, rejected }) => !rejected && guards.some(({ behind }) => behind === id))
    .map((one) => ({
      id: one.id,
      author: one.author,
      names: one.changes.slice(0, limits.eventNamesMax).map(({ name }) => name),
    }))
  const isHalted = isControlPaused(store)
  const ofStep = progress?.step === step ? progress : undefined
  const waitsFor = isHalted ? 'waits for `keeper control resume`' : (ofStep?.waitsFor ?? 'waits for reports')
  const goodMs = Math.min(ofStep?.goodMs ?? 0, watchMs)
  const blockedMs = isHalted || paused ? 0 : Math.min(ofStep?.blockedMs ?? 0, 2 ** 31)
  const { judged, ...figures } = progress ?? {}
  const verdict =
    judged &&
    verdictOnWire({
      ...judged,
      role,
      reason: waitsFor,
      ...(judged.is === 'good' && stepOver),
      fate: record.neverGoesBack ? 'stays' : 'may-go-back',
    })
  return { ...view, ...figures, step, goodMs, waitsFor, blockedMs, waiting, ...(verdict && { verdict }) }
}

/** The role's record once an operator lets it go on without the processes that halt it. */
function goingOn(part: RoleRollout, { braked, silent, judged }: RolloutProgress): RoleRollout {
  // Lifting a brake skips only the silence. If its processes return and fail with the change, that still counts.
  if (braked) return { ...part, passedOver: silent }
  return { ...part, excused: [...new Set([...(part.excused ?? []), ...(judged?.doubted ?? [])])] }
}

/**
 * Lets every braked rollout (one that halted because too many processes are silent) skip those processes.
 * Rejects with E_UNAVAILABLE if the leader does not report the progress of the rollouts.
 */
export async function liftBrakes(context: ServiceContext, author: string, reason: string): Promise<void> {
  // Retry, because a new leader may not have evaluated the rollouts yet.
  for (let attempt = 0; attempt < limits.publishAttemptsMax; attempt++) {
    if (attempt > 0) await delay(context.clock, limits.rolloutCheckMs)
    const progress = await context.progress()
    const isKnown = await transact(context, { principal: author }, (tx) => {
      const running = readRollouts(tx.store, DEFAULT_NAMESPACE).filter(({ record }) => !record.ended)
      if (running.some(({ record: { id, roles } }) => roles.some(({ role }) => !progress[`${id} ${role}`])))
        return false
      const by = { author, reason, wallMs: tx.wallMs }
      for (const rollout of running) {
        const parts = rollout.record.roles.flatMap((part) => {
          const seen = progress[`${rollout.record.id} ${part.role}`]
          return seen?.braked ? goingOn(part, seen) : []
        })
        if (parts.length > 0) writeRollout(tx, rollout, parts, 'passes over its silent processes', by)
      }
      return true
    })
    if (isKnown) return
  }
  throw new KeeperError('E_UNAVAILABLE', 'control goes on, but a rollout may still be braked: try again')
}

/**
 * Pauses or resumes a rollout. Resuming a halted rollout skips the processes that halt it. Resuming also accepts a
 * change whose verdict is not good. Rejects with E_NOT_FOUND or E_PERMISSION.
 */
async function pause(context: ServiceContext, request: PauseRolloutRequest__Output, caller: Caller): Promise<void> {
  const { target, paused, reason } = request
  const by = { author: request.author || caller.principal, reason, wallMs: context.clock.wall() }
  if (target === '') throw invalidArgument('name a role (push/room) or a revision (r51)')
  if (Buffer.byteLength(by.author + reason) > limits.reasonBytesMax)
    throw invalidArgument(`author and reason are longer than ${limits.reasonBytesMax} bytes`)
  const progress = await context.progress()
  await transact(context, caller, (tx) => {
    const found = matching(tx.store, request).find(({ rollout }) => !rollout.record.ended)
    const revision = found?.rollout.revision ?? Number(/^r(\d{1,15})$/.exec(target)?.[1] ?? 0)
    const accepts = !paused && isDefault(request) && isAcceptable(tx.store, revision)
    if (!found && !accepts) {
      const other = paused ? '' : ', and it is no revision with a verdict to accept'
      throw new KeeperError('E_NOT_FOUND', `no rollout of ${target} is under way${other}: see \`keeper rollout --all\``)
    }
    // The permission to resume a rollout covers its verdict.
    if (accepts) writeAccepted(tx, revision, by, found ? undefined : caller.rights)
    if (!found) return true
    const parts = found.parts.map(({ paused: before, ...part }): RoleRollout => {
      // Either the permission `undo` or the permission `publish` on the role is enough.
      if (!caller.rights.may('undo', part.role)) caller.rights.require('publish', part.role)
      if (paused) return { ...part, paused: before ?? by }
      const seen = progress[`${found.rollout.record.id} ${part.role}`]
      // Resuming skips processes only if they alone, and no operator's pause, halted the rollout.
      return seen && !before ? goingOn(part, seen) : part
    })
    writeRollout(tx, found.rollout, parts, `is ${paused ? 'paused' : 'resumed'} by ${by.author}`, by)
    return true
  })
}
