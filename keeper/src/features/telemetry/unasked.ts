/** Takes automatic profiles, which no person asked for, unless they could harm the process. */

import { asKeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { roleOf } from '../../model/process.js'
import type { OtherProfile } from '../../model/records/problem.js'
import { readRole } from '../../model/role.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { LocalSessions, Session } from '../../session/stream/session.js'
import type { Platform } from '../feature.js'
import { type Background, mayBeGo, ofKind, runtimeOf } from './captures.js'
import { type EncodedProfile, type Profiles, takeTimeoutMs } from './profiles.js'
import { switchedOff } from './switch.js'
import type { ProfileKind } from './types.js'

export interface UnaskedRequest {
  /** `cluster/role/instance` */
  readonly instance: string
  readonly kind: ProfileKind
  readonly seconds: number
  readonly background: Background
}

export interface UnaskedOptions extends Pick<Platform, 'member' | 'memberName'> {
  readonly sessions: Pick<LocalSessions, 'at'>
  readonly profiles: Pick<Profiles, 'takeHere'>
}

export class UnaskedProfiles {
  readonly #options: UnaskedOptions
  /** How long the last of these profiles paused a process. */
  readonly #pauses = new WeakMap<Session, number>()
  readonly #take: MemberCall<UnaskedRequest, EncodedProfile>

  constructor(options: UnaskedOptions) {
    this.#options = options
    this.#take = new MemberCall(options.member, 'telemetry.unasked', (request) => this.takeHere(request))
  }

  /** Returns why the keepers may not profile the process by themselves; undefined if they may. */
  refusal(instance: string): string | undefined {
    const { store } = this.#options.member
    if (readRole(store, roleOf(instance)).profileShare === 0) return 'the role file says `profile: off`'
    return switchedOff(store, instance)?.message
  }

  /** Like `takeHere`, at the member of the process. */
  async take(request: UnaskedRequest): Promise<EncodedProfile> {
    const { instance } = request
    return await this.#take
      .memberOf(instance, request, takeTimeoutMs(request))
      .catch((thrown) => ({ instance, error: `its keeper does not answer: ${asKeeperError(thrown).message}` }))
  }

  /** Takes and stores a profile of a process here. Never rejects: the result has an `id` or an `error`. */
  async takeHere({ instance, kind, seconds, background }: UnaskedRequest): Promise<EncodedProfile> {
    const { member, memberName, sessions, profiles } = this.#options
    const session = sessions.at(instance)
    const noRoom = `keeper ${memberName} has no room for profiles`
    // Every alarm means that the store or a disk is short of space.
    const error =
      member.status().alarms.length > 0 ? noRoom : (this.refusal(instance) ?? (session && this.#harm(session)))
    if (error) return { instance, error }
    const taken = await profiles.takeHere({ instance, seconds, background, ...ofKind(kind) })
    if (session && taken.pauseMs !== undefined) this.#pauses.set(session, taken.pauseMs)
    return taken.id ? taken : { ...taken, error: taken.error || noRoom }
  }

  /**
   * Like `takeHere`, but a Go process also gives the other kinds, except those in `known`. Its goroutines and its heap
   * come first, because they may be gone in a moment, and their cost must stay out of the CPU profile.
   */
  async takeAllHere(
    request: UnaskedRequest,
    background: Background = request.background,
    known: readonly OtherProfile[] = [],
  ): Promise<EncodedProfile & { readonly others: readonly OtherProfile[] }> {
    const runtime = runtimeOf(this.#options.sessions.at(request.instance)?.identity)
    const others = [...known]
    const add = async (kind: ProfileKind): Promise<void> => {
      if (kind === request.kind || known.some((one) => one.kind === kind)) return
      const { id } = await this.takeHere({ ...request, kind, background })
      if (id) others.push({ kind, id })
    }
    if (mayBeGo(runtime)) for (const kind of ['goroutine', 'heap'] as const) await add(kind)
    const hasMutexes = runtime === 'go' && request.kind === 'cpu'
    const [taken] = await Promise.all([this.takeHere(request), hasMutexes && add('mutex')])
    return { ...taken, others }
  }

  /** The SDK estimates the pause itself, by its heap or its goroutines. This check catches a wrong estimate. */
  #harm(session: Session): string | undefined {
    const earlierMs = this.#pauses.get(session) ?? 0
    return earlierMs > limits.problemProfilePauseMsMax
      ? `its last profile paused it for ${Math.round(earlierMs)} ms`
      : undefined
  }
}
