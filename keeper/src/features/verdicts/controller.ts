import { isDeepStrictEqual } from 'node:util'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { changeSetAt } from '../../model/history.js'
import { inOnePass, isControlPaused, readRecord, readRecords } from '../../model/read.js'
import { KEEPER_AUTHOR } from '../../model/records/config.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import type { ErrorDoubts, StoredVerdict, VerdictEnd, VerdictRecord } from '../../model/records/verdict.js'
import { DEFAULT_NAMESPACE, decodeRecord } from '../../model/records.js'
import { readRollouts } from '../../model/rollout/record.js'
import { StatusReader } from '../../model/status/read.js'
import { namesReachedBy } from '../../model/verdict/concerned.js'
import { byPath, type Judged } from '../../model/verdict/examination.js'
import { noProgress, rolloutAt, verdictAt, type WatchProgress } from '../../model/verdict/read.js'
import {
  isOpen,
  readOpenVerdicts,
  readWatched,
  resultOf,
  type VerdictUpdate,
  type Watched,
  writeVerdict,
} from '../../model/verdict/stored.js'
import { sizeOf } from '../../model/verdict/types.js'
import { type Reconciler, type Scope, termCondition } from '../../runtime/controller.js'
import type { RecordChange } from '../../runtime/record-watch.js'
import type { StoreReader } from '../../store/types.js'
import type { RolloutConfigs } from '../config/types.js'
import type { Platform } from '../feature.js'
import type { NotHealthy, Rows } from '../processes/types.js'
import type { Deployments } from '../rollout/types.js'
import { ActionWatch } from './action-watch.js'
import { ChangeWatch } from './change-watch.js'
import type { Watch, WatchRound } from './types.js'

export interface WatchesOptions extends Pick<Platform, 'member' | 'clock' | 'quorum'> {
  readonly configs: Pick<RolloutConfigs, 'takeBack'>
  readonly rows: Rows
  readonly notHealthy: NotHealthy
  readonly deployments: Pick<Deployments, 'waitOf'>
}

/** A change of one of these may be a failure that is over by the next look. */
export const tracedKinds = ['run', 'lastword', 'demoted', 'unlisted'] as const

interface Open {
  watched: Watched
  /** From the first look on. */
  seen?: { readonly watch: Watch; readonly firstAt: number; lastAt: number; progress?: WatchProgress }
}

function watchOf(store: StoreReader, watched: Watched): Watch | undefined {
  const { subject } = watched.record
  if (subject.kind !== 'change') return new ActionWatch(store, watched.record, subject)
  const set = changeSetAt(store, watched.revision)
  return set && new ChangeWatch(store, watched, set)
}

const rolesOf = (doubts: ErrorDoubts = {}): Set<string> => new Set(Object.keys(doubts).filter((role) => doubts[role]))

/** A new leader ignores failures for `rolloutRecoveryMs`, so a watch that it takes over ends that much later. */
function isOver(
  { wallMs, watchMs }: VerdictRecord,
  { moment: { nowMs, ledSinceMs } }: WatchRound,
  ageMs: number,
): boolean {
  return ageMs >= watchMs && (ledSinceMs <= wallMs || nowMs - ledSinceMs >= limits.rolloutRecoveryMs + watchMs)
}

/** Judges the open verdicts during one leader term, stores their results, and takes bad changes back. */
export class VerdictWatches implements Reconciler {
  readonly #options: WatchesOptions
  readonly #scope: Scope
  /** By revision, the oldest first. A new leader watches each again. */
  readonly #open = new Map<number, Open>()
  /** By path: the revision at which one of its `tracedKinds` last changed. Empty without an open verdict. */
  readonly #traced = new Map<string, number>()
  #pauseMs: number = limits.rolloutCheckMs
  /** When the next round is due. A new change delays it by one pause, so that the round does not slow its push. */
  #dueAt: number | undefined
  /** Only one change may delay a round, or a series of changes would never be judged. */
  #isPutOff = false

  constructor(options: WatchesOptions, scope: Scope) {
    const { store } = options.member
    this.#options = options
    this.#scope = scope
    for (const watched of readOpenVerdicts(store)) this.#open.set(watched.revision, { watched })
    for (const kind of this.#open.size > 0 ? tracedKinds : [])
      for (const { path, kv } of readRecords(store, DEFAULT_NAMESPACE, kind)) this.changed({ kind, path, kv })
  }

  progress(revisions: readonly number[]): Record<number, WatchProgress | undefined> {
    return Object.fromEntries(revisions.map((revision) => [revision, this.#open.get(revision)?.seen?.progress]))
  }

  changed({ kind, path, kv }: RecordChange): boolean {
    if (kind !== 'verdict') {
      if (kv && this.#open.size > 0) this.#traced.set(path, Math.max(kv.modRevision, this.#traced.get(path) ?? 0))
      return false
    }
    const revision = Number(path)
    const record = kv && decodeRecord('verdict', kv.value)
    if (!kv || !record || !isOpen(record)) {
      this.#open.delete(revision)
      return false
    }
    this.#open.set(revision, {
      ...this.#open.get(revision),
      watched: { record, revision, modRevision: kv.modRevision },
    })
    return true
  }

  async reconcile(): Promise<number | undefined> {
    const { clock } = this.#options
    const [since = Number.POSITIVE_INFINITY] = this.#open.keys()
    for (const [path, revision] of this.#traced) if (revision < since) this.#traced.delete(path)
    if (this.#open.size === 0) {
      this.#dueAt = undefined
      this.#isPutOff = false
      return undefined
    }
    const now = clock.monotonic()
    const hasNew = !this.#isPutOff && this.#open.values().some(({ seen }) => !seen)
    if (hasNew || this.#dueAt === undefined) this.#dueAt = now + this.#pauseMs
    this.#isPutOff ||= hasNew
    if (now < this.#dueAt) return this.#dueAt - now
    this.#isPutOff = false
    const due = this.#due(now)
    if (due.length > 0) await this.#judge(due, await this.#gather(since, now))
    this.#dueAt = clock.monotonic() + this.#pauseMs
    return this.#pauseMs
  }

  /** The watches that need a check, starting with those that have waited longest. */
  #due(now: number): Open[] {
    const { store } = this.#options.member
    for (const open of this.#open.values()) {
      const watch = open.seen ? undefined : watchOf(store, open.watched)
      if (watch) open.seen = { watch, firstAt: now, lastAt: 0 }
    }
    return [...this.#open.values()]
      .filter(({ watched, seen }) => seen && (!watched.record.result || now - seen.lastAt >= limits.watchCheckMaxMs))
      .sort((a, b) => (a.seen?.lastAt ?? 0) - (b.seen?.lastAt ?? 0))
  }

  async #gather(since: number, now: number): Promise<WatchRound> {
    const { member, quorum, notHealthy, deployments } = this.#options
    const { store } = member
    const exceptions = new Set([...notHealthy(quorum.moment()), ...this.#traced.keys()])
    const newest = new Map<string, number>()
    const paths = new Set(exceptions)
    for (const [revision, { watched, seen }] of this.#open) {
      for (const path of seen?.watch.tracked ?? []) paths.add(path)
      for (const name of watched.record.result ? [] : (seen?.watch.names ?? [])) newest.set(name, revision)
    }
    // An agent's heartbeat proves the health of a program without a session.
    const agents = [...paths].flatMap((path) => {
      const host = readRecord(store, DEFAULT_NAMESPACE, 'placement', path)?.record.host
      return host ? `${AGENT_ROLE}/${host}` : []
    })
    const watch = { since, paths: [...new Set([...paths, ...agents])] }
    const { rows, isCurrentAt } = await this.#options.rows.gather({ watch })
    const workMs = sizeOf(rows) * limits.rolloutCheckPerProcessMs + rows.length * limits.watchCheckPerExceptionMs
    this.#pauseMs = Math.min(limits.watchCheckMaxMs, Math.max(limits.rolloutCheckMs, workMs))
    const moment = quorum.moment()
    const statuses = new StatusReader(store, moment, rows)
    const waitOf: WatchRound['waitOf'] = (path) => deployments.waitOf(path)
    const rollouts = readRollouts(store, DEFAULT_NAMESPACE).filter(({ record }) => !record.ended)
    return { store, moment, now, statuses, rows: byPath(rows), exceptions, newest, rollouts, isCurrentAt, waitOf }
  }

  async #judge(due: readonly Open[], round: WatchRound): Promise<void> {
    const updates = new Map<Watched, VerdictUpdate>()
    const count = Math.floor(limits.watchWorkMax / (limits.watchWork + round.rows.size + round.exceptions.size))
    for (const { watched, seen } of due.slice(0, Math.max(1, count))) {
      // A take-back may have closed it.
      if (!seen || !this.#open.has(watched.revision)) continue
      seen.lastAt = round.now
      seen.progress = inOnePass(round.store, () => seen.watch.judge(round))
      const { judged } = seen.progress
      const found = watched.record.result
        ? this.#laterUpdate(watched, judged)
        : await this.#firstUpdate(watched, judged, round, round.now - seen.firstAt)
      const { errorDoubts } = seen.watch.examination
      const areStored = isDeepStrictEqual(rolesOf(errorDoubts), rolesOf(watched.record.errorDoubts))
      if (found || !areStored) updates.set(watched, { ...found, ...(!areStored && { errorDoubts }) })
    }
    if (updates.size === 0) return
    await this.#scope.transact((tx) => {
      for (const [watched, found] of updates)
        if (readWatched(tx.store, watched.revision)?.modRevision === watched.modRevision)
          writeVerdict(tx, watched, found)
    })
  }

  /** A doubt is stored only when the watch is over, because it may still turn out to be a failure. */
  async #firstUpdate(
    watched: Watched,
    judged: Judged,
    round: WatchRound,
    ageMs: number,
  ): Promise<VerdictUpdate | undefined> {
    const { is } = judged
    if (is === 'pending' || (is === 'inconclusive' && !isOver(watched.record, round, ageMs))) return undefined
    const result = resultOf(judged, is, this.#options.clock.wall())
    if (is !== 'bad' || !this.#goesBack(watched)) return { result }
    try {
      await this.#takeBack(watched, result, round)
      return undefined
    } catch (error) {
      if (!(error instanceof KeeperError) || error.kind.retry || error.code === 'E_CONFLICT') throw error
      return { result: { ...result, reason: `${result.reason} · it cannot go back: ${error.message}` } }
    }
  }

  /** Nothing is taken back while control is paused. An old snapshot may lack the verdict that proved the change. */
  #goesBack({ record: { subject, storeEpoch, result, wallMs } }: Watched): boolean {
    const { member, clock } = this.#options
    const isRestored = storeEpoch !== member.status().identity.storeEpoch
    const isStale = isRestored && clock.wall() - wallMs > limits.takeBackRestoredMs
    return subject.goesBack && !result && !isStale && !isControlPaused(member.store)
  }

  /** A refusal identifies its change. Any other failure may come from any change of the role that is still watched. */
  #takeBack(failing: Watched, result: StoredVerdict, round: WatchRound): Promise<unknown> {
    const { configs } = this.#options
    const isAnonymous = result.cause === 'failed' || result.cause === 'errors'
    const blamed = [...this.#open.values()].flatMap(({ watched, seen }) => {
      const isSuspect = isAnonymous && this.#goesBack(watched) && seen?.watch.reaches(round, result.role)
      return seen && (watched.revision === failing.revision || isSuspect) ? seen.watch : []
    })
    // A rollout that builds on these changes is taken back first. It may have their mistake, and would be compared with failing processes.
    const building = round.rollouts.find(
      ({ revision, record: { neverGoesBack, names } }) =>
        isAnonymous &&
        revision > failing.revision &&
        !neverGoesBack &&
        names.some((name) => blamed.some((watch) => watch.names.has(name))),
    )
    const ids = building ? [building.record.id] : blamed.flatMap(({ id }) => id ?? [])
    const reason = `it builds on r${failing.revision}, which fails: ${result.reason}`
    return configs.takeBack(
      ids,
      building ? { ...result, reason, tally: undefined } : result,
      termCondition(this.#scope),
    )
  }

  /** After its watch a change never goes back, but its processes may still prove it, or recover. */
  #laterUpdate({ record, revision }: Watched, judged: Judged): VerdictUpdate | undefined {
    const { member, clock } = this.#options
    const { store } = member
    const end = (as: VerdictEnd['as']): VerdictUpdate => ({
      end: { as, author: KEEPER_AUTHOR, reason: '', wallMs: clock.wall() },
    })
    const set = changeSetAt(store, revision)
    const newer = set?.secret
      ? [readRecord(store, DEFAULT_NAMESPACE, 'secret', set.secret.name)]
      : (set ? namesReachedBy(store, set) : []).map((name) => readRecord(store, DEFAULT_NAMESPACE, 'config', name))
    // Processes that run later values do not prove it.
    const isLive = newer.every((one) => (one?.modRevision ?? 0) <= revision)
    if (judged.is === 'good' && record.result?.is === 'inconclusive' && isLive)
      return { result: resultOf(judged, 'good', clock.wall()) }
    const rollout = rolloutAt(store, revision)
    if (rollout && !rollout.record.ended) return undefined
    if (judged.is === 'good') return end('recovered')
    const isProven = (one: { readonly modRevision: number } | undefined): boolean =>
      verdictAt(store, one?.modRevision ?? 0, noProgress)?.is === 'good'
    return newer.every(isProven) ? end('replaced') : undefined
  }
}
