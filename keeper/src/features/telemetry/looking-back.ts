/** Answers queries for stored profiles: one by its id, or all of a time range merged into one. */

import type { KeptProfileResponse, MergeProfilesResponse } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { instanceOf, roleOf } from '../../model/process.js'
import type { Rights } from '../../session/rights.js'
import { type Archive, type BaselineProfiles, type InRange, infoOf, type ProfileFilter, readerOf } from './archive.js'
import { isOfIncident, type KeptProfile } from './kept-profiles.js'
import type { MergeJob } from './merge-thread.js'
import type { Merges } from './merges.js'
import { byGrowth, evenSample, hasGrown, isIn, isState, type Peak, peaksOf, type TimeRange } from './selection.js'
import type { ProfileKind } from './types.js'

export interface OneRequest {
  readonly id: string
  readonly beforeRevision: number
  readonly withPprof: boolean
  /** See KeptProfileRequest in telemetry.proto. */
  readonly compare: boolean
}

export interface MergeRequest {
  readonly target: string
  readonly kind: ProfileKind
  readonly range: TimeRange
  readonly beforeRevision?: number
  /** False for a tool, which gets only the pprof file, with all processes. A person gets the three processes that grew most. */
  readonly withProfile: boolean
  readonly withPprof: boolean
}

const none: BaselineProfiles = { before: [], unreachableMembers: [] }

export class LookingBack {
  readonly #archive: Archive
  readonly #merges: Merges

  constructor(archive: Archive, merges: Merges) {
    this.#archive = archive
    this.#merges = merges
  }

  /** Returns a stored profile with its baselines. Rejects with E_NOT_FOUND, E_PERMISSION. */
  async one(request: OneRequest, rights: Rights): Promise<KeptProfileResponse> {
    const { found: all, unreachable } = await this.#archive.read([request.id])
    const [found] = all
    if (!found) {
      const silent = `no keeper that answers has this profile; ${unreachable.join(', ')} did not answer. Take a new one with \`keeper profile\``
      throw new KeeperError('E_NOT_FOUND', unreachable.length > 0 ? silent : 'no keeper has this profile')
    }
    const { instance, profile, pprof = '' } = found
    rights.require('read', instance)
    return {
      info: infoOf(found),
      profile: Buffer.from(profile, 'base64'),
      // The pprof file may contain the program's own labels, so only a client that may take profiles gets it.
      ...(request.withPprof && rights.may('command', instance) && { pprof: Buffer.from(pprof, 'base64') }),
      ...(await this.#baselinesOf(found, request, rights)),
    }
  }

  /** Merges the profiles of a time range. Rejects with E_NOT_FOUND, and as `Merges.run`. */
  async merged(request: MergeRequest, rights: Rights, signal: AbortSignal): Promise<MergeProfilesResponse> {
    const { target, kind, range, beforeRevision, withProfile, withPprof } = request
    const filter = { target, kind, ...readerOf(rights) }
    // The baselines from before `beforeRevision` must not be merged into the result.
    const shownFilter = { ...filter, fromRevision: beforeRevision ?? 0 }
    const found = await this.#archive.inRange({ ...shownFilter, range })
    const all = found.candidates.filter((one) => isIn(one, range)).sort((a, b) => b.wallMs - a.wallMs)
    if (!all[0]) throw await this.#nothingIn(request, shownFilter, found)
    // The newest profile decides whether Go's heap profiles count, which are states, or Node's.
    const areStates = isState(all[0])
    const everyPeak = areStates ? peaksOf(found.candidates.filter(isState), range) : []
    const peaks = withProfile ? byGrowth(everyPeak).slice(0, limits.profileProcessesMax) : everyPeak
    const sample = new Set(evenSample(areStates ? peaks.map(({ peak }) => peak) : all.filter((one) => !isState(one))))
    const chosen = all.filter((one) => sample.has(one))
    const load = async (): Promise<MergeJob> => {
      const files = await this.#archive.files(chosen)
      return {
        files: chosen.map(({ id, instance, version = '', wallMs }) => ({
          pprof: files.get(id) ?? new Uint8Array(),
          instance: instanceOf(instance),
          version,
          wallMs,
        })),
        withProfile,
        withPprof,
        kept: found.kept,
        comments: found.unreachableMembers.map((name) => `keeper ${name} did not answer: its profiles are missing`),
      }
    }
    const { outcomes, ...files } = await this.#merges.run(rights.principal, load, signal)
    const { profile = new Uint8Array(), pprof = new Uint8Array() } = files
    const merged = chosen.filter((_, at) => outcomes[at] === 'merged').reverse()
    if (merged.length === 0) throw new KeeperError('E_NOT_FOUND', 'the files of these profiles are damaged or gone')
    const countOf = (outcome: string): number => outcomes.filter((one) => one === outcome).length
    const shown = withProfile ? peaks.filter(({ peak }) => merged.some((one) => one === peak)) : []
    const baselines = beforeRevision
      ? await this.#archive.before({ ...filter, target: soleRoleOf(merged) ?? target }, beforeRevision)
      : await this.#earlierStates(shown, filter)
    return {
      profile,
      pprof,
      before: baselines.before,
      merged: merged.map(infoOf),
      kept: found.kept,
      processes: found.processes,
      ofOtherLanguage: countOf('other-language') + all.filter((one) => isState(one) !== areStates).length,
      unreadable: countOf('unreadable'),
      unreachableMembers: [...new Set([...found.unreachableMembers, ...baselines.unreachableMembers])],
    }
  }

  async #baselinesOf(
    one: KeptProfile,
    { beforeRevision, compare }: OneRequest,
    rights: Rights,
  ): Promise<BaselineProfiles> {
    const { instance, kind = 'cpu', wallMs, purpose, pair = '' } = one
    const filter = { target: roleOf(instance), kind, ...readerOf(rights) } as const
    if (!compare && kind !== 'cpu') return none
    if (!compare || beforeRevision > 0) return await this.#archive.before(filter, beforeRevision)
    if (purpose === 'canary') {
      const { profiles, unreachableMembers } = await this.#archive.list({ ...filter, controlOf: pair })
      return await this.#archive.asBaselines(profiles, unreachableMembers)
    }
    if (!isState(one) || !isOfIncident(one)) return none
    const range = { sinceMs: wallMs - 1, untilMs: wallMs }
    const { candidates } = await this.#archive.inRange({ ...filter, target: instance, range })
    return await this.#earlierStates(peaksOf(candidates.filter(isState), range), filter)
  }

  /** Finds each process's baseline state. For an incident of a process without one, an earlier state of its role is used. */
  async #earlierStates(peaks: readonly Peak[], filter: ProfileFilter): Promise<BaselineProfiles> {
    const baseOf = async ({ peak, base }: Peak): Promise<KeptProfile> => {
      if (base || !isOfIncident(peak)) return base ?? peak
      const { profiles } = await this.#archive.list({ ...filter, target: roleOf(peak.instance) }, peak.revision + 1)
      return profiles.find((one) => isState(one) && one.amount !== undefined && one.wallMs < peak.wallMs) ?? peak
    }
    const bases = await Promise.all(peaks.map(baseOf))
    const now = peaks.map(({ peak }) => peak)
    return hasGrown(bases, now) ? await this.#archive.asBaselines(bases, []) : none
  }

  /** The error for a time range without profiles. It names the nearest profile. */
  async #nothingIn(
    { target, kind, range, beforeRevision }: MergeRequest,
    filter: ProfileFilter,
    { unreachableMembers }: InRange,
  ): Promise<KeeperError> {
    const { profiles } = await this.#archive.list(filter)
    const distanceOf = ({ wallMs }: KeptProfile): number => Math.max(range.sinceMs - wallMs, wallMs - range.untilMs)
    const [nearest] = profiles.sort((a, b) => distanceOf(a) - distanceOf(b))
    const parts = [
      `no ${kind} profile of ${target} is kept from that time${beforeRevision ? `, after r${beforeRevision}` : ''}`,
      ...(nearest ? [`one is from ${new Date(nearest.wallMs).toISOString()}`] : []),
      ...(unreachableMembers.length > 0 ? [`${unreachableMembers.join(', ')} did not answer`] : []),
    ]
    // `nearestId` is set only if all members have answered, so that the range is known to be empty.
    const details =
      nearest && unreachableMembers.length === 0
        ? { nearestId: nearest.id, nearestDistanceMs: distanceOf(nearest) }
        : {}
    return new KeeperError('E_NOT_FOUND', `${parts.join('; ')}. \`keeper profile ${target} --list\` lists all`, details)
  }
}

/** An instance is compared with its whole role, because it may have no earlier profile of its own. */
function soleRoleOf(profiles: readonly KeptProfile[]): string | undefined {
  const roles = new Set(profiles.map(({ instance }) => roleOf(instance)))
  return roles.size === 1 ? [...roles][0] : undefined
}
