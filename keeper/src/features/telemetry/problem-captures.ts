/**
 * Profiles a process that has a problem. The leader requests the profile, and the member that the process is connected
 * to takes and stores it. One such profiling run is a *capture*. Its `key` identifies the problem. The profile is kept
 * as long as the problem's record exists.
 */

import { delay } from '../../base/clock.js'
import { sinceVersion } from '../../base/cluster-versions.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { roleOf } from '../../model/process.js'
import { readRecords } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { readRole } from '../../model/role.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { StoreReader } from '../../store/types.js'
import type { Platform } from '../feature.js'
import type { BackgroundProfiles } from './background-profiles.js'
import { isBaseline, type KeptProfile, type KeptProfiles } from './kept-profiles.js'
import type { Profiles } from './profiles.js'
import type { Samples } from './samples.js'
import { switchedOff } from './switch.js'
import type { ProblemCapture, ProblemProfiler, TakenProfile } from './types.js'

export interface ProblemCapturesOptions extends Pick<Platform, 'member' | 'memberName' | 'clock'> {
  readonly profiles: Pick<Profiles, 'takeHere' | 'list'>
  /** The profiles on this member's disk. */
  readonly kept: Pick<KeptProfiles, 'list'>
  /** `pauses` holds, for each process, how many milliseconds its last automatic profile paused it. */
  readonly background: Pick<BackgroundProfiles, 'pauses'>
  /** `stallIntervalMs` is the time between a process's last two long stalls, or 0 if that is unknown. */
  readonly samples: Pick<Samples, 'stallIntervalMs'>
}

export class ProblemCaptures implements ProblemProfiler {
  readonly #options: ProblemCapturesOptions
  /** The keys of the captures that run here. */
  readonly #running = new Set<string>()
  /** Asks a member to run a capture. */
  readonly #take: MemberCall<ProblemCapture, TakenProfile>
  /** Asks a member whether it runs the capture with a key, or has already stored its profile (`taken`). */
  readonly #find: MemberCall<string, { isRunning: boolean; taken: TakenProfile | undefined }>

  constructor(options: ProblemCapturesOptions) {
    const { member, memberName, kept } = options
    this.#options = options
    this.#take = new MemberCall(member, 'telemetry.problem-take', (capture) => this.#takeHere(capture))
    this.#find = new MemberCall(member, 'telemetry.problem-find', async (key) => {
      const isRunning = this.#running.has(key)
      const found = (await kept.list()).find(({ problem }) => problem === key)
      return { isRunning, taken: found && { id: found.id, instance: found.instance, member: memberName } }
    })
  }

  /** Returns why the keepers may not profile the process automatically; undefined if they may. */
  refusal(instance: string): string | undefined {
    const { store } = this.#options.member
    // `sinceVersion.evidence` is the first cluster version (the feature level of all members) that can store these profiles.
    if (store.clusterVersion() < sinceVersion.evidence) return 'it needs 0.12.0 on every keeper'
    if (readRole(store, roleOf(instance)).profileShare === 0) return 'the role file says `profile: off`'
    return switchedOff(store, instance)?.message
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
    // The longest profile, plus the time to deliver it, plus the call between the members.
    const timeoutMs = limits.profileSecondsMax * 1_000 + limits.profileGraceMs + limits.peerAskTimeoutMs
    return await this.#take.memberOf(capture.instance, capture, timeoutMs)
  }

  /** Whether a profile of the role from before `revision` may exist. An unreachable member may have one. */
  async mayHaveBefore(role: string, revision: number): Promise<boolean> {
    const { profiles, unreachableMembers } = await this.#options.profiles.list({ target: role }, revision)
    return profiles.length + unreachableMembers.length > 0
  }

  async #takeHere({ key, instance, kind, seconds: least }: ProblemCapture): Promise<TakenProfile> {
    const { member, memberName, profiles, background, samples } = this.#options
    const refused = (why: string): KeeperError => new KeeperError('E_REJECTED', why)
    const noRoom = `keeper ${memberName} has no room for profiles`
    // Every alarm means that the store or a disk is short of space.
    if (member.status().alarms.length > 0) throw refused(noRoom)
    if (this.#running.has(key)) throw refused('another profile is running')
    const earlierMs = background.pauses.get(instance) ?? 0
    if (earlierMs > limits.problemProfilePauseMsMax)
      throw refused(`its last profile paused it for ${Math.round(earlierMs)} ms`)
    // A CPU profile must last one stall interval to include a stall. Add 20 %, because stalls are not exactly periodic.
    const interval = Math.ceil((samples.stallIntervalMs(instance) * 1.2) / 1_000)
    const what =
      kind === 'heap'
        ? { seconds: least, heap: { allowLongPause: false } }
        : { seconds: Math.min(limits.profileSecondsMax, Math.max(least, interval)) }
    this.#running.add(key)
    const { id, error, pauseMs } = await profiles.takeHere({ instance, ...what, background: { problem: key } })
    this.#running.delete(key)
    if (pauseMs !== undefined) background.pauses.set(instance, pauseMs)
    if (!id) throw refused(error || noRoom)
    return { id, instance, member: memberName }
  }
}

/**
 * Returns the ids of the profiles that must be kept: each problem's own profile, and its baselines. A baseline is an
 * ordinary CPU profile of the same role, for comparison. `all` is sorted newest first.
 */
export function neededProfiles(store: StoreReader, all: readonly KeptProfile[]): Set<string> {
  const baselines = groupBy(all.filter(isBaseline), ({ instance }) => roleOf(instance))
  return new Set(
    readRecords(store, DEFAULT_NAMESPACE, 'problem').flatMap(({ record: { profile, role, suspects } }) => {
      if (!profile) return []
      // `suspects` are the changes that may have caused the problem. A baseline must predate the first one listed.
      const before = (baselines.get(role) ?? []).filter(({ revision }) => revision < (suspects[0]?.revision ?? 0))
      return [profile, ...before.slice(0, limits.pastProfilesMax)].map(({ id }) => id)
    }),
  )
}
