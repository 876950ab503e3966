import { isDeepStrictEqual } from 'node:util'
import type { KeptProfileResponse, KeptProfileView, ProcessProfile } from '@keeper/proto'
import { pprofOf } from '@keeper/proto/wire'
import { sinceVersion } from '../../base/cluster-versions.js'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readCaptured, readPprof } from '../../base/profile/pprof.js'
import { type Profile, packProfile } from '../../base/profile/profile.js'
import type { Frame } from '../../base/profile/ranking.js'
import { roleOf } from '../../model/process.js'
import { labelsOfPath, parseSelector, selectPaths, selects } from '../../model/selector.js'
import { MemberCall } from '../../runtime/member-call.js'
import { ALL_NAMES, allRights, type Rights } from '../../session/rights.js'
import type { Masking } from '../../session/wire/free-text.js'
import type { Platform } from '../feature.js'
import type { CaptureRequest, Captures } from './captures.js'
import { isBaseline, type KeptProfile, type KeptProfiles } from './kept-profiles.js'

/** `ProcessProfile` as JSON: the profiles are in base64. */
type Taken = Omit<ProcessProfile, 'profile' | 'pprof'> & {
  readonly profile?: string
  readonly pprof?: string
  readonly pauseMs?: number
  readonly kind?: CaptureRequest['kind']
}

interface ProfileFilter {
  /** Empty: all processes. */
  readonly target: string
  /** The client's principals. Set only if the client may not read everything, so that the result must be filtered. */
  readonly reader?: readonly string[]
  /** If false or absent, only CPU profiles match. */
  readonly allKinds?: boolean
}

/** A stored profile with its data in base64. Members before 0.12.0 send no `pprof`. */
type LoadedProfile = KeptProfile & { readonly profile: string; readonly pprof?: string }

/** The `beforeRevision` of a plain listing, as opposed to a search for baselines. */
const ANY_REVISION = Number.MAX_SAFE_INTEGER

/** Returns the `reader` filter for a client. A client that may read all names needs none. */
export const readerOf = (rights: Rights): Pick<ProfileFilter, 'reader'> =>
  rights.may('read', ALL_NAMES) ? {} : { reader: rights.principals }

export const infoOf = ({ id, instance, wallMs, revision, kind }: KeptProfile): KeptProfileView => ({
  id,
  instance,
  wallMs,
  revision,
  kind: kind ?? 'cpu',
})

interface Search extends ProfileFilter {
  readonly beforeRevision: number
}

/** Captures profiles and finds stored ones, at whichever member has the process or the file. */
export class Profiles {
  readonly #platform: Platform
  readonly #captures: Captures
  readonly #kept: KeptProfiles
  readonly #maskOf: (path: string) => Masking
  readonly #take: MemberCall<CaptureRequest, Taken>
  readonly #list: MemberCall<Search, KeptProfile[]>
  readonly #read: MemberCall<readonly string[], LoadedProfile[]>

  constructor(platform: Platform, captures: Captures, kept: KeptProfiles, maskOf: (path: string) => Masking) {
    const { member } = platform
    this.#platform = platform
    this.#captures = captures
    this.#kept = kept
    this.#maskOf = maskOf
    this.#take = new MemberCall(member, 'telemetry.profile', (request) => this.takeHere(request))
    this.#list = new MemberCall(member, 'telemetry.kept', (search) => this.#listHere(search))
    this.#read = new MemberCall(member, 'telemetry.read', (ids) => this.#readHere(ids))
  }

  /** Captures a profile at the process's member. Never rejects: `error` in the result says why there is none. */
  take(request: CaptureRequest): Promise<ProcessProfile> {
    const { instance, seconds, kind } = request
    // An older SDK or keeper does not know `kind`, and takes a CPU profile.
    const other = {
      instance,
      error: `it gives no ${kind} profiles: they need the Go SDK, and keepers of 0.12.0 or later`,
    }
    return this.#take
      .memberOf(instance, request, seconds * 1_000 + limits.profileGraceMs + limits.peerAskTimeoutMs)
      .then(
        (taken) => (taken.error || taken.kind === kind ? viewOf(taken) : other),
        (thrown) => ({ instance, error: `its keeper does not answer: ${asKeeperError(thrown).message}` }),
      )
  }

  /** Profiles a process that is connected to this member, and stores the profile. Never rejects. */
  async takeHere(request: CaptureRequest): Promise<Taken> {
    const { instance } = request
    try {
      const { profile, pprof } = masked(readCaptured(await this.#captures.take(request)), this.#maskOf(instance))
      const { heap, kind, pauseMs } = profile
      const about = { instance, kind: heap ? 'heap' : kind, problem: request.background?.problem } as const
      // If a heap profile was requested but another kind arrived, do not store it.
      const id = request.heap && !heap ? '' : await this.#keep(about, pprof)
      const original = request.withPprof && { pprof: pprof.toString('base64') }
      return { instance, id, profile: packProfile(profile).toString('base64'), pauseMs, kind, ...original }
    } catch (thrown) {
      const { message, details } = asKeeperError(thrown)
      return { instance, error: message, longPause: details?.longPause === true }
    }
  }

  /** The kept profiles of a target at the members that answer, newest first. */
  async list(
    filter: ProfileFilter,
    beforeRevision: number = ANY_REVISION,
  ): Promise<{ profiles: KeptProfile[]; unreachableMembers: string[] }> {
    const { answers, unreachable } = await this.#list.all({ ...filter, beforeRevision })
    const newest = answers.flat().sort((a, b) => b.revision - a.revision || b.wallMs - a.wallMs)
    return { profiles: newest.slice(0, limits.listedProfilesMax), unreachableMembers: unreachable }
  }

  /** The newest profiles of a target from before a revision; none for revision 0. */
  async before(
    filter: ProfileFilter,
    revision: number,
  ): Promise<{ before: ProcessProfile[]; unreachableMembers: string[] }> {
    if (revision === 0) return { before: [], unreachableMembers: [] }
    const { profiles, unreachableMembers } = await this.list(filter, revision)
    const ids = profiles.slice(0, limits.pastProfilesMax).map(({ id }) => id)
    const { answers, unreachable } = await this.#read.all(ids)
    return {
      before: answers.flat().map(({ id, instance, profile }) => viewOf({ id, instance, profile })),
      unreachableMembers: [...new Set([...unreachableMembers, ...unreachable])],
    }
  }

  /**
   * Returns a stored profile. For a CPU profile it adds baselines: its role's profiles before `beforeRevision`.
   * Rejects with E_NOT_FOUND, E_PERMISSION.
   */
  async get(id: string, beforeRevision: number, withPprof: boolean, rights: Rights): Promise<KeptProfileResponse> {
    const { answers, unreachable } = await this.#read.all([id])
    const [found] = answers.flat()
    if (!found) {
      const silent = `no keeper that answers has this profile; ${unreachable.join(', ')} did not answer. Take a new one with \`keeper profile\``
      throw new KeeperError('E_NOT_FOUND', unreachable.length > 0 ? silent : 'no keeper has this profile')
    }
    const { instance, kind, profile, pprof = '' } = found
    rights.require('read', instance)
    return {
      info: infoOf(found),
      profile: Buffer.from(profile, 'base64'),
      // The pprof file may contain the program's own labels, so only a client that may take profiles gets it.
      ...(withPprof && rights.may('command', instance) && { pprof: Buffer.from(pprof, 'base64') }),
      // Only a CPU profile (no `kind`) has baselines, and revision 0 requests none.
      ...(await this.before({ target: roleOf(instance), ...readerOf(rights) }, kind ? 0 : beforeRevision)),
    }
  }

  /** Stores a profile, and returns its id; empty if it could not be stored. */
  async #keep(about: Pick<KeptProfile, 'instance' | 'kind' | 'problem'>, pprof: Buffer): Promise<string> {
    const { member, clock, logger } = this.#platform
    // Store nothing during an alarm, such as a low disk. A non-CPU profile also needs every member to know its kind.
    if (member.status().alarms.length > 0 || (about.kind && member.store.clusterVersion() < sinceVersion.evidence))
      return ''
    try {
      return await this.#kept.add({ ...about, revision: member.store.revision('system'), wallMs: clock.wall() }, pprof)
    } catch (err) {
      logger.warn({ err }, 'a profile is not kept')
      return ''
    }
  }

  async #listHere({ target, reader, allKinds, beforeRevision }: Search): Promise<KeptProfile[]> {
    const rights = reader ? this.#platform.access.rightsOf(reader) : allRights
    const { store } = this.#platform.member
    const selector = target === '' ? undefined : parseSelector(target)
    const labelled = new Set(target.includes('=') ? selectPaths(store, target) : [])
    // Exited processes count too, if their path alone matches.
    const matches = (path: string): boolean =>
      !selector || labelled.has(path) || path.startsWith(`${target}/`) || selects(selector, labelsOfPath(path))
    const isWanted = (one: KeptProfile): boolean =>
      beforeRevision === ANY_REVISION ? allKinds || !one.kind : isBaseline(one) && one.revision < beforeRevision
    const found = (await this.#kept.list()).filter((one) => isWanted(one) && matches(one.instance))
    const mayKnow = ({ instance }: KeptProfile): boolean =>
      rights.may('read', instance) || rights.may('command', instance)
    return found.filter(mayKnow).slice(0, limits.listedProfilesMax)
  }

  /** Loads stored profiles, and skips missing or damaged files. For a single id it includes the pprof bytes. */
  async #readHere(ids: readonly string[]): Promise<LoadedProfile[]> {
    const found = (await this.#kept.list()).filter(({ id }) => ids.includes(id))
    const read = found.map((one) =>
      this.#kept
        .read(one)
        .then((pprof) => [
          {
            ...one,
            profile: packProfile(readPprof(pprof)).toString('base64'),
            ...(ids.length === 1 && { pprof: pprof.toString('base64') }),
          },
        ])
        .catch(() => []),
    )
    return (await Promise.all(read)).flat()
  }
}

/** Masks secrets in a profile's frames, because generated code may have one in a function or file name. */
function masked(read: { profile: Profile; pprof: Buffer }, masking: Masking): { profile: Profile; pprof: Buffer } {
  if (!masking || masking instanceof KeeperError) return read
  const frames = read.profile.frames.map(
    ([name, file, ...place]): Frame => [masking.whole(name), masking.whole(file), ...place],
  )
  if (isDeepStrictEqual(frames, read.profile.frames)) return read
  const profile = { ...read.profile, frames }
  return { profile, pprof: pprofOf(profile) }
}

const viewOf = ({ profile = '', pprof = '', ...rest }: Taken): ProcessProfile => ({
  ...rest,
  pprof: Buffer.from(pprof, 'base64'),
  profile: Buffer.from(profile, 'base64'),
})
