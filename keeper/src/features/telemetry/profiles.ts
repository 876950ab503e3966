import { isDeepStrictEqual } from 'node:util'
import type { ProcessProfile } from '@keeper/proto'
import { pprofOf } from '@keeper/proto/wire'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { dated, type ReadProfile, readCaptured } from '../../base/profile/pprof.js'
import { pprofBetween } from '../../base/profile/pprof-sum.js'
import { packProfile } from '../../base/profile/profile.js'
import { type StackFrame, wholeOf } from '../../base/profile/ranking.js'
import { readRecord } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { Masking } from '../../session/wire/free-text.js'
import type { Platform } from '../feature.js'
import type { CaptureRequest, Captures } from './captures.js'
import type { KeptProfile, KeptProfiles } from './kept-profiles.js'

/** `ProcessProfile` as JSON: the profiles are in base64. */
export type EncodedProfile = Omit<ProcessProfile, 'profile' | 'pprof'> & {
  readonly profile?: string
  readonly pprof?: string
  readonly pauseMs?: number
  /** With `error`: another capture was running. */
  readonly isBusy?: boolean
  readonly kind?: CaptureRequest['kind']
}

/** How long to wait for the answer of the member that takes a profile. */
export const takeTimeoutMs = ({ seconds }: Pick<CaptureRequest, 'seconds'>): number =>
  seconds * 1_000 + limits.profileGraceMs + limits.peerAskTimeoutMs

/** Captures profiles and stores them, at whichever member has the process. */
export class Profiles {
  readonly #platform: Platform
  readonly #captures: Captures
  readonly #kept: KeptProfiles
  readonly #maskOf: (path: string) => Masking
  readonly #take: MemberCall<CaptureRequest, EncodedProfile>

  constructor(platform: Platform, captures: Captures, kept: KeptProfiles, maskOf: (path: string) => Masking) {
    this.#platform = platform
    this.#captures = captures
    this.#kept = kept
    this.#maskOf = maskOf
    this.#take = new MemberCall(platform.member, 'telemetry.profile', (request) => this.takeHere(request))
  }

  /** Captures a profile at the process's member. Never rejects: `error` in the result says why there is none. */
  take(request: CaptureRequest): Promise<ProcessProfile> {
    const { instance } = request
    return this.#take
      .memberOf(instance, request, takeTimeoutMs(request))
      .then(viewOf, (thrown) => ({ instance, error: `its keeper does not answer: ${asKeeperError(thrown).message}` }))
  }

  /** Profiles a process that is connected to this member, and stores the profile. Never rejects. */
  async takeHere(request: CaptureRequest): Promise<EncodedProfile> {
    const { instance, background } = request
    const { store } = this.#platform.member
    const version = readRecord(store, DEFAULT_NAMESPACE, 'instance', instance)?.record.identity.version ?? ''
    try {
      const read = dated(await this.#capture(request), this.#platform.clock.wall())
      const { profile, pprof } = masked(read, this.#maskOf(instance))
      const { heap, kind, pauseMs, durationMs } = profile
      const purpose = !background ? 'request' : background.problem ? 'problem' : 'routine'
      const figures = { amount: wholeOf(profile), durationMs: Math.round(durationMs) }
      const about = { instance, version, kind: heap ? 'heap' : kind, purpose, ...background, ...figures } as const
      // If a heap profile was requested but another kind arrived, do not store it.
      const id = request.heap && !heap ? '' : await this.#keep(about, pprof)
      const isRead = !background || background.pair !== undefined
      return {
        instance,
        version,
        id,
        pauseMs,
        kind,
        ...(isRead && { profile: packProfile(profile).toString('base64') }),
        ...(request.withPprof && { pprof: pprof.toString('base64') }),
      }
    } catch (thrown) {
      const { message, details } = asKeeperError(thrown)
      return { instance, error: message, longPause: details?.longPause === true, isBusy: details?.isBusy === true }
    }
  }

  /** Go's profile of mutexes counts from the start of the process. So a short capture comes first, and is subtracted. */
  async #capture(request: CaptureRequest): Promise<ReadProfile> {
    const before = request.kind === 'mutex' ? await this.#captures.take({ ...request, seconds: 1 }) : undefined
    const read = readCaptured(await this.#captures.take(request))
    if (!before || read.profile.kind !== 'mutex' || read.profile.durationMs > 0) return read
    return readCaptured({ bytes: pprofBetween(before.bytes, read.pprof, request.seconds), pauseMs: 0 })
  }

  /** Stores a profile, and returns its id; empty if it could not be stored. */
  async #keep(about: Omit<KeptProfile, 'id' | 'bytes' | 'revision' | 'wallMs'>, pprof: Buffer): Promise<string> {
    const { member, clock, logger } = this.#platform
    // Store nothing during an alarm, such as a low disk.
    if (member.status().alarms.length > 0) return ''
    try {
      return await this.#kept.add({ ...about, revision: member.store.revision('system'), wallMs: clock.wall() }, pprof)
    } catch (err) {
      logger.warn({ err }, 'a profile is not kept')
      return ''
    }
  }
}

/** Masks secrets in a profile's frames, because generated code may have one in a function or file name. */
function masked(read: ReadProfile, masking: Masking): ReadProfile {
  if (!masking || masking instanceof KeeperError) return read
  const frames = read.profile.frames.map(
    ([name, file, ...place]): StackFrame => [masking.whole(name), masking.whole(file), ...place],
  )
  if (isDeepStrictEqual(frames, read.profile.frames)) return read
  const profile = { ...read.profile, frames }
  return { profile, pprof: pprofOf(profile) }
}

export const viewOf = ({ profile = '', pprof = '', ...rest }: EncodedProfile): ProcessProfile => ({
  ...rest,
  pprof: Buffer.from(pprof, 'base64'),
  profile: Buffer.from(profile, 'base64'),
})
