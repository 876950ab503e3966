/**
 * Profiles a process that has a problem. The leader requests the profile, and the member that the process is connected
 * to takes and stores it. One such profiling run is a *capture*. Its `key` identifies the problem. The profile is not
 * evicted while the problem's record exists.
 */

import { delay } from '../../base/clock.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { roleOf } from '../../model/process.js'
import { readRecords } from '../../model/read.js'
import type { OtherProfile } from '../../model/records/problem.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { StoreReader } from '../../store/types.js'
import type { Platform } from '../feature.js'
import type { Archive } from './archive.js'
import { isOfIncident, type KeptProfile, type KeptProfiles } from './kept-profiles.js'
import { takeTimeoutMs } from './profiles.js'
import type { Samples } from './samples.js'
import type { ProblemCapture, ProblemProfiler, TakenProfile } from './types.js'
import type { UnaskedProfiles } from './unasked.js'

export interface ProblemCapturesOptions extends Pick<Platform, 'member' | 'memberName' | 'clock'> {
  readonly unasked: Pick<UnaskedProfiles, 'refusal' | 'takeAllHere'>
  readonly archive: Pick<Archive, 'list'>
  readonly kept: Pick<KeptProfiles, 'list'>
  /** `stallIntervalMs` is the time between a process's last two long stalls, or 0 if that is unknown. */
  readonly samples: Pick<Samples, 'stallIntervalMs'>
}

/** The key of a problem's profiles of other kinds. */
const othersKey = (key: string): string => `${key} others`

const othersOf = (all: readonly KeptProfile[], key: string, instance: string): OtherProfile[] =>
  all
    .filter((one) => one.problem === othersKey(key) && one.instance === instance)
    .map(({ kind = 'cpu', id }) => ({ kind, id }))
    .reverse()

export class ProblemCaptures implements ProblemProfiler {
  readonly #options: ProblemCapturesOptions
  /** The keys of the captures that run here. */
  readonly #running = new Set<string>()
  readonly #take: MemberCall<ProblemCapture, TakenProfile>
  /** Asks a member whether it runs the capture with a key, or has already stored its profile (`taken`). */
  readonly #find: MemberCall<string, { isRunning: boolean; taken: TakenProfile | undefined }>

  constructor(options: ProblemCapturesOptions) {
    const { member, kept } = options
    this.#options = options
    this.#take = new MemberCall(member, 'telemetry.problem-take', (capture) => this.#takeHere(capture))
    this.#find = new MemberCall(member, 'telemetry.problem-find', async (key) => {
      const isRunning = this.#running.has(key)
      const all = await kept.list()
      const { id, instance = '' } = all.find(({ problem }) => problem === key) ?? {}
      return { isRunning, taken: id ? this.#taken(id, instance, othersOf(all, key, instance)) : undefined }
    })
  }

  /** Returns why the keepers may not profile the process automatically; undefined if they may. */
  refusal(instance: string): string | undefined {
    return this.#options.unasked.refusal(instance)
  }

  /** Resolves with the stored profile for a problem. Rejects with the reason why none was taken. */
  async take(capture: ProblemCapture, signal: AbortSignal): Promise<TakenProfile> {
    // Reuse or await a capture that an earlier leader requested.
    for (; ; await delay(this.#options.clock, limits.problemCheckMs, signal)) {
      const { answers } = await this.#find.all(capture.key)
      const taken = answers.find((one) => one.taken)?.taken
      if (taken) return taken
      if (!answers.some(({ isRunning }) => isRunning)) break
    }
    signal.throwIfAborted()
    // The longest profile, after two of other kinds.
    const timeoutMs = takeTimeoutMs({ seconds: limits.profileSecondsMax }) + 2 * limits.profileGraceMs
    return await this.#take.memberOf(capture.instance, capture, timeoutMs)
  }

  /** Whether a profile of the role from before `revision` may exist. An unreachable member may have one. */
  async mayHaveBefore(role: string, revision: number): Promise<boolean> {
    const { profiles, unreachableMembers } = await this.#options.archive.list({ target: role }, revision)
    return profiles.length + unreachableMembers.length > 0
  }

  async #takeHere({ key, instance, kind, seconds: least }: ProblemCapture): Promise<TakenProfile> {
    const { unasked, kept, samples } = this.#options
    if (this.#running.has(key)) throw new KeeperError('E_REJECTED', 'another profile is running')
    // A CPU profile must last one stall interval to include a stall. Add 20 %, because stalls are not exactly periodic.
    const interval = kind === 'cpu' ? Math.ceil((samples.stallIntervalMs(instance) * 1.2) / 1_000) : 0
    const seconds = Math.min(limits.profileSecondsMax, Math.max(least, interval))
    this.#running.add(key)
    const known = othersOf(await kept.list(), key, instance)
    const request = { instance, kind, seconds, background: { problem: key } }
    const { id, error = '', others } = await unasked.takeAllHere(request, { problem: othersKey(key) }, known)
    this.#running.delete(key)
    if (!id) throw new KeeperError('E_REJECTED', error)
    return this.#taken(id, instance, others)
  }

  #taken(id: string, instance: string, others: readonly OtherProfile[]): TakenProfile {
    return { id, instance, member: this.#options.memberName, ...(others.length > 0 && { others }) }
  }
}

/**
 * Returns the ids of the profiles that must be kept: each problem's own profiles, and its baselines. A baseline is an
 * ordinary CPU profile of the same role, for comparison. `all` is sorted newest first.
 */
export function neededProfiles(store: StoreReader, all: readonly KeptProfile[]): Set<string> {
  const ordinary = all.filter((one) => !one.kind && !isOfIncident(one))
  const baselines = groupBy(ordinary, ({ instance }) => roleOf(instance))
  return new Set(
    readRecords(store, DEFAULT_NAMESPACE, 'problem').flatMap(({ record: { profile, role, suspects } }) => {
      if (!profile) return []
      // `suspects` are the changes that may have caused the problem. A baseline must predate the first one listed.
      const before = (baselines.get(role) ?? []).filter(({ revision }) => revision < (suspects[0]?.revision ?? 0))
      return [profile, ...(profile.others ?? []), ...before.slice(0, limits.pastProfilesMax)].map(({ id }) => id)
    }),
  )
}
