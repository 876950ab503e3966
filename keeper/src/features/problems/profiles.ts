/** Captures one profile for each problem about stalls, errors or memory. The state lasts for one leader term. */

import type { ProcessCause } from '@keeper/agent'
import type { Clock } from '../../base/clock.js'
import { asKeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { problemPath } from '../../model/problems/list.js'
import { currentRun, instanceOf, readProcess } from '../../model/process.js'
import { FAILURE, type ProblemProfile, type ProblemRecord } from '../../model/records/problem.js'
import { causeOf } from '../../model/sentences.js'
import type { Scope } from '../../runtime/controller.js'
import type { StoreReader } from '../../store/types.js'
import type { ProblemCapture, ProblemProfiler } from '../telemetry/types.js'

export interface ProblemProfilesOptions {
  readonly store: StoreReader
  readonly clock: Clock
  readonly profiler: ProblemProfiler
  readonly scope: Pick<Scope, 'signal' | 'wake'>
}

interface Attempts {
  profile: ProblemProfile
  isRunning: boolean
  /** The sessions of the last attempts that failed. */
  failed: readonly string[]
  /** When the next attempt is due, by the monotonic clock. */
  dueAt: number
}

type Choice = Pick<ProblemCapture, 'instance' | 'seconds'> & { readonly session: string }

/** The signals of the kernel's OOM kill and of V8's abort at its heap limit, with the exit codes that a shell reports. */
const memorySignals = { SIGKILL: 137, SIGABRT: 134 }

const suggestsLackOfMemory = ({ kind, signal, exitCode }: ProcessCause): boolean =>
  kind === 'memory-limit' ||
  Object.entries(memorySignals).some(([name, code]) => (kind === 'signalled' ? signal === name : exitCode === code))

/** Returns the kind of profile to capture for a problem; undefined if it gets none. */
export function profileKindOf(
  problem: Pick<ProblemRecord, 'kind' | 'reason' | 'cause' | 'isOfHeap'>,
): ProblemProfile['kind'] | undefined {
  const { kind } = problem
  if (kind === 'crashing') return suggestsLackOfMemory(causeOf(problem)) ? 'heap' : undefined
  if (kind === 'memory' || problem.isOfHeap) return 'heap'
  return kind === 'slow' || kind === 'errors' || kind === 'unmet' || kind === 'blocked' ? 'cpu' : undefined
}

/**
 * The key of a problem's capture, which is the same at every leader. It stays the same if the problem closes and reopens
 * between two stalls, so that the reopened problem finds the running capture.
 */
const keyOf = (record: ProblemRecord): string =>
  `${problemPath(record)} ${record.profile?.dueSinceMs ?? record.sinceMs}`

/** Problems share a heap profile only if they have the same role and first suspect, and so run the same code. */
const leakOf = ({ role, suspects }: ProblemRecord): string => `${role} ${suspects[0]?.revision ?? 0}`

function noteProgress(attempts: Attempts, state: 'pending' | 'none', reason: string): void {
  if (attempts.profile.state !== 'taken') attempts.profile = { ...attempts.profile, state, reason }
}

export class ProblemProfiles {
  readonly #options: ProblemProfilesOptions
  readonly #attempts = new Map<string, Attempts>()
  /** Role → the monotonic time from which it may be profiled again. Infinite while a capture runs. */
  readonly #cooldownUntil = new Map<string, number>()
  #running = 0

  constructor(options: ProblemProfilesOptions) {
    this.#options = options
  }

  of(record: ProblemRecord): ProblemProfile | undefined {
    const kind = profileKindOf(record)
    if (!kind) return undefined
    const known = this.#attempts.get(keyOf(record))?.profile ?? record.profile
    const dueSinceMs = record.sinceMs
    return known ?? { state: 'pending', kind, id: '', instance: '', beforeRevision: 0, reason: '', dueSinceMs }
  }

  /**
   * Starts the captures that are due, without waiting for them. `records` are all stored problems. A profile stored at
   * a `silent` keeper cannot be read, so it is taken again. The problem keeps the old profile until the new one exists.
   */
  advance(records: readonly ProblemRecord[], silent: readonly string[]): void {
    const now = this.#options.clock.monotonic()
    const keys = new Set(records.map(keyOf))
    for (const key of this.#attempts.keys()) if (!keys.has(key)) this.#attempts.delete(key)
    for (const [role, until] of this.#cooldownUntil) if (until <= now) this.#cooldownUntil.delete(role)
    const isReadable = ({ state, member = '' }: ProblemProfile): boolean =>
      state === 'taken' && !silent.includes(member)
    // A `memory` problem and the crashes that follow it share a heap profile.
    const heaps = new Map<string, ProblemProfile>()
    for (const record of records) {
      const profile = this.of(record)
      if (profile?.kind === 'heap' && isReadable(profile)) heaps.set(leakOf(record), profile)
    }
    const due = records.flatMap((record) => {
      const profile = this.of(record)
      if (!profile || record.endedMs || isReadable(profile)) return []
      const attempts = this.#attempts.get(keyOf(record)) ?? { profile, isRunning: false, failed: [], dueAt: now }
      this.#attempts.set(keyOf(record), attempts)
      const shared = profile.kind === 'heap' ? heaps.get(leakOf(record)) : undefined
      if (shared) attempts.profile = shared
      return shared || attempts.isRunning || attempts.dueAt > now ? [] : { record, attempts }
    })
    for (const { record, attempts } of due.sort((a, b) => a.attempts.dueAt - b.attempts.dueAt)) {
      if (this.#running >= limits.problemProfilesMax || this.#cooldownUntil.has(record.role)) continue
      const choice = this.#choose(record, attempts)
      if (typeof choice === 'string') noteProgress(attempts, 'none', choice)
      else if (choice) void this.#take(record, attempts, choice)
    }
  }

  /**
   * Chooses the process to profile: the worst one, preferring those without a failed capture. Returns a string that
   * says why there is none, or undefined to retry later.
   */
  #choose({ processes, kind, sinceMs }: ProblemRecord, { profile, failed }: Attempts): Choice | string | undefined {
    const { store, clock, profiler } = this.#options
    const refusals = processes.map((path) => profiler.refusal(path))
    if (refusals.every(Boolean)) return refusals[0]
    const allowed = processes.filter((_, at) => !refusals[at]).map((path) => readProcess(store, path))
    // The problem stays open for the successor of a hung process, whose profile would show nothing of the hang.
    const all = allowed.filter(({ run }) => kind !== 'blocked' || (run?.sinceWallMs ?? 0) <= sinceMs)
    if (all.length === 0) return `the process that hung has ended: keeper logs ${processes[0]} --exits`
    const [chosen] = all
      .flatMap((process) => (process.live ? { ...process.live, process } : []))
      .sort((a, b) => failed.lastIndexOf(a.session) - failed.lastIndexOf(b.session))
    if (!chosen) {
      const isRestarting =
        kind === 'crashing' && (failed.length > 0 || clock.wall() - sinceMs < limits.problemRelapseMs)
      return isRestarting ? undefined : 'no affected process has a session'
    }
    const { process, session, startedWallMs } = chosen
    const choice = { instance: process.path, session, seconds: limits.backgroundProfileSeconds }
    if (profile.kind === 'cpu') return choice
    // A leaking process must be profiled after its start-up, and before it is killed again.
    const lifeMs = kind === 'crashing' ? (currentRun(process)?.exits.at(-1)?.ageMs ?? 0) : clock.wall() - startedWallMs
    const isStarting = Math.abs(clock.wall() - startedWallMs) < Math.min(lifeMs / 20, limits.warmUpMs)
    return isStarting ? undefined : choice
  }

  /** Captures a profile and records the outcome in `attempts`. Never rejects. */
  async #take(record: ProblemRecord, attempts: Attempts, { session, ...choice }: Choice): Promise<void> {
    const { clock, profiler, scope } = this.#options
    const { kind } = attempts.profile
    attempts.isRunning = true
    if (attempts.failed.length === 0) noteProgress(attempts, 'pending', '')
    this.#running++
    this.#cooldownUntil.set(record.role, Infinity)
    try {
      const taken = await profiler.take({ key: keyOf(record), kind, ...choice }, scope.signal)
      const comparison = kind === 'cpu' ? await this.#comparison(record) : { beforeRevision: 0, reason: '' }
      attempts.profile = { state: 'taken', kind, ...taken, ...comparison }
      this.#cooldownUntil.set(record.role, clock.monotonic() + limits.problemProfileRestMs)
    } catch (thrown) {
      attempts.failed = [...attempts.failed, session].slice(-limits.problemProcessesMax)
      const failures = attempts.failed.length
      const reason = `${instanceOf(choice.instance)}: ${asKeeperError(thrown).message}`.slice(0, limits.eventTextChars)
      noteProgress(attempts, 'none', reason)
      attempts.dueAt =
        clock.monotonic() + Math.min(limits.problemCheckMs * 2 ** (failures - 1), limits.profileIntervalMs)
      this.#cooldownUntil.delete(record.role)
    }
    attempts.isRunning = false
    this.#running--
    scope.wake()
  }

  /** Finds a baseline: a stored profile from before the suspect, the change that most likely caused the problem. */
  async #comparison({ role, suspects }: ProblemRecord): Promise<Pick<ProblemProfile, 'beforeRevision' | 'reason'>> {
    const suspect = suspects.find(({ action }) => action !== FAILURE)
    if (!suspect) return { beforeRevision: 0, reason: 'the problem has no suspect' }
    return (await this.#options.profiler.mayHaveBefore(role, suspect.revision))
      ? { beforeRevision: suspect.revision, reason: '' }
      : { beforeRevision: 0, reason: 'no profile from before the suspect is kept' }
  }
}
