import type { KeptProfileResponse, ProcessProfile } from '@keeper/proto'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readCaptured, readPprof } from '../../base/profile/pprof.js'
import { packProfile } from '../../base/profile/profile.js'
import { roleOf } from '../../model/process.js'
import { selectLive } from '../../model/selector.js'
import { MemberCall } from '../../runtime/member-call.js'
import { allRights } from '../../session/rights.js'
import type { Platform } from '../feature.js'
import type { CaptureRequest, Captures } from './captures.js'
import type { KeptProfile, KeptProfiles } from './kept-profiles.js'

/** `ProcessProfile` as JSON: the profiles are in base64. */
type Taken = Omit<ProcessProfile, 'profile' | 'pprof'> & {
  readonly profile?: string
  readonly pprof?: string
  readonly pauseMs?: number
  readonly kind?: CaptureRequest['kind']
}

interface Whose {
  /** Empty: all processes. */
  readonly target: string
  /** The principals of a client that may not read all names. */
  readonly reader?: readonly string[]
}

interface Search extends Whose {
  readonly beforeRevision: number
}

/** Takes profiles and finds kept ones, at whichever member has the process or the file. */
export class Profiles {
  readonly #platform: Platform
  readonly #captures: Captures
  readonly #kept: KeptProfiles
  readonly #take: MemberCall<CaptureRequest, Taken>
  readonly #list: MemberCall<Search, KeptProfile[]>
  readonly #read: MemberCall<readonly string[], (KeptProfile & Taken)[]>

  constructor(platform: Platform, captures: Captures, kept: KeptProfiles) {
    const { member } = platform
    this.#platform = platform
    this.#captures = captures
    this.#kept = kept
    this.#take = new MemberCall(member, 'telemetry.profile', (request) => this.takeHere(request))
    this.#list = new MemberCall(member, 'telemetry.kept', (search) => this.#listHere(search))
    this.#read = new MemberCall(member, 'telemetry.read', (ids) => this.#readHere(ids))
  }

  /** Never rejects: `error` says why there is no profile. */
  take(request: CaptureRequest): Promise<ProcessProfile> {
    const { instance, seconds, kind } = request
    // An older SDK or keeper does not know `kind`, and takes a CPU profile.
    const other = {
      instance,
      error: `it gives no ${kind} profiles: they need the Go SDK, and keepers of 0.8.0 or later`,
    }
    return this.#take.memberOf(instance, request, seconds * 1_000 + limits.profileGraceMs).then(
      (taken) => (taken.error || taken.kind === kind ? viewOf(taken) : other),
      (thrown) => ({ instance, error: `its keeper does not answer: ${asKeeperError(thrown).message}` }),
    )
  }

  /** Profiles a process with a stream here, and keeps a CPU profile. Never rejects. */
  async takeHere(request: CaptureRequest): Promise<Taken> {
    const { instance } = request
    try {
      const { profile, pprof } = readCaptured(await this.#captures.take(request))
      const { heap, kind, pauseMs } = profile
      const id = request.heap || heap || kind ? '' : await this.#keep(instance, pprof)
      const original = request.withPprof && { pprof: pprof.toString('base64') }
      return { instance, id, profile: packProfile(profile).toString('base64'), pauseMs, kind, ...original }
    } catch (thrown) {
      const { message, details } = asKeeperError(thrown)
      return { instance, error: message, longPause: details?.longPause === true }
    }
  }

  /** The kept profiles of a target at the members that answer, newest first. */
  async list(
    whose: Whose,
    beforeRevision = Number.MAX_SAFE_INTEGER,
  ): Promise<{ profiles: KeptProfile[]; unreachableMembers: string[] }> {
    const { answers, unreachable } = await this.#list.all({ ...whose, beforeRevision })
    const newest = answers.flat().sort((a, b) => b.revision - a.revision || b.wallMs - a.wallMs)
    return { profiles: newest.slice(0, limits.listedProfilesMax), unreachableMembers: unreachable }
  }

  /** The newest profiles of a target from before a revision; none for revision 0. */
  async before(whose: Whose, revision: number): Promise<ProcessProfile[]> {
    if (revision === 0) return []
    const ids = (await this.list(whose, revision)).profiles.slice(0, limits.pastProfilesMax).map(({ id }) => id)
    return (await this.#read.all(ids)).answers.flat().map(viewOf)
  }

  /** A kept profile, with those of its role from before a revision. Rejects E_NOT_FOUND. */
  async get(id: string, beforeRevision: number): Promise<KeptProfileResponse> {
    const { answers, unreachable: unreachableMembers } = await this.#read.all([id])
    const [found] = answers.flat()
    const silent = unreachableMembers.length > 0 ? `; ${unreachableMembers.join(', ')} did not answer` : ''
    if (!found) throw new KeeperError('E_NOT_FOUND', `no keeper has this profile${silent}`)
    const { profile = '', ...info } = found
    const before = await this.before({ target: roleOf(found.instance) }, beforeRevision)
    return { info: { ...info, kind: 'cpu' }, profile: Buffer.from(profile, 'base64'), before }
  }

  /** The id; empty when the disk has no room. */
  async #keep(instance: string, pprof: Buffer): Promise<string> {
    const { member, clock, logger } = this.#platform
    if (member.status().alarms.length > 0) return ''
    try {
      return await this.#kept.add({ instance, revision: member.store.revision('system'), wallMs: clock.wall() }, pprof)
    } catch (err) {
      logger.warn({ err }, 'a profile is not kept')
      return ''
    }
  }

  async #listHere({ target, reader, beforeRevision }: Search): Promise<KeptProfile[]> {
    const rights = reader ? this.#platform.access.rightsOf(reader) : allRights
    const { store } = this.#platform.member
    const live = new Set(target === '' ? [] : selectLive(store, target).map(({ path }) => path))
    // A role's earlier processes count, too.
    const matches = (path: string) => target === '' || live.has(path) || `${path}/`.startsWith(`${target}/`)
    const found = (await this.#kept.list()).filter((one) => one.revision < beforeRevision && matches(one.instance))
    const mayKnow = ({ instance }: KeptProfile): boolean =>
      rights.may('read', instance) || rights.may('command', instance)
    return found.filter(mayKnow).slice(0, limits.listedProfilesMax)
  }

  /** Leaves out files that are gone or damaged. */
  async #readHere(ids: readonly string[]): Promise<(KeptProfile & Taken)[]> {
    const found = (await this.#kept.list()).filter(({ id }) => ids.includes(id))
    const read = found.map((one) =>
      this.#kept
        .read(one)
        .then((pprof) => [{ ...one, profile: packProfile(readPprof(pprof)).toString('base64') }])
        .catch(() => []),
    )
    return (await Promise.all(read)).flat()
  }
}

const viewOf = ({ profile = '', pprof = '', ...rest }: Taken): ProcessProfile => ({
  ...rest,
  pprof: Buffer.from(pprof, 'base64'),
  profile: Buffer.from(profile, 'base64'),
})
