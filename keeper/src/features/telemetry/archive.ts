import type { KeptProfileView, ProcessProfile } from '@keeper/proto'
import { Pace } from '@keeper/proto/wire'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { mapYielding } from '../../base/map-yielding.js'
import { dated, readPprof } from '../../base/profile/pprof.js'
import { packProfile } from '../../base/profile/profile.js'
import { labelsOfPath, parseSelector, selectPaths, selects } from '../../model/selector.js'
import { MemberCall } from '../../runtime/member-call.js'
import { ALL_NAMES, allRights, type Rights } from '../../session/rights.js'
import type { Platform } from '../feature.js'
import { isOfIncident, type KeptProfile, type KeptProfiles } from './kept-profiles.js'
import { viewOf } from './profiles.js'
import { candidatesOf, isIn, listed, type TimeRange } from './selection.js'
import type { ProfileKind } from './types.js'

export interface ProfileFilter {
  /** Empty: all processes. */
  readonly target: string
  /** The client's principals. Set only if the client may not read everything, so that the result must be filtered. */
  readonly reader?: readonly string[]
  /** If false or absent, only profiles of `kind` match. */
  readonly allKinds?: boolean
  /** Default: cpu. */
  readonly kind?: ProfileKind
  readonly range?: TimeRange
  /** Only those from this revision on, without those of a process that was known to lack a change. */
  readonly fromRevision?: number
  /** Only the control of the canary with this key. */
  readonly controlOf?: string
}

/** A stored profile with its data in base64. */
export type LoadedProfile = KeptProfile & { readonly profile: string; readonly pprof?: string }

/** One member's profiles in a time range. */
interface RangePart {
  readonly member: number
  readonly candidates: readonly KeptProfile[]
  /** How many profiles each process has in it. */
  readonly counts: readonly (readonly [instance: string, count: number])[]
}

export interface InRange {
  /** The profiles to choose from, each with the id of its member. */
  readonly candidates: readonly (KeptProfile & { readonly member: number })[]
  readonly kept: number
  readonly processes: number
  readonly unreachableMembers: readonly string[]
}

/** The `beforeRevision` of a plain listing, as opposed to a search for baselines. */
const ANY_REVISION = Number.MAX_SAFE_INTEGER

/** Returns the `reader` filter for a client. A client that may read all names needs none. */
export const readerOf = (rights: Rights): Pick<ProfileFilter, 'reader'> =>
  rights.may('read', ALL_NAMES) ? {} : { reader: rights.principals }

export const infoOf = (one: KeptProfile): KeptProfileView => ({
  id: one.id,
  instance: one.instance,
  wallMs: one.wallMs,
  revision: one.revision,
  kind: one.kind ?? 'cpu',
  purpose: one.purpose ?? (one.problem ? 'problem' : ''),
  // The key of a problem begins with its kind.
  problem: one.problem?.split('/', 1)[0] ?? '',
  version: one.version ?? '',
  amount: one.amount ?? -1,
})

interface Search extends ProfileFilter {
  readonly beforeRevision: number
}

/** Applies the conditions of a search that need neither rights nor labels. */
const isWanted = (
  one: KeptProfile,
  { allKinds, kind = 'cpu', range, fromRevision, controlOf, beforeRevision }: Search,
): boolean =>
  (allKinds || (one.kind ?? 'cpu') === kind) &&
  (!range || isIn(one, range)) &&
  (!fromRevision || (one.revision >= fromRevision && one.purpose !== 'control')) &&
  (!controlOf || (one.pair === controlOf && one.purpose === 'control')) &&
  (beforeRevision === ANY_REVISION || (!isOfIncident(one) && one.revision < beforeRevision))

/** Finds and reads stored profiles, at whichever member has the file. */
export class Archive {
  readonly #platform: Platform
  readonly #kept: KeptProfiles
  readonly #list: MemberCall<Search, KeptProfile[]>
  readonly #read: MemberCall<readonly string[], LoadedProfile[]>
  readonly #range: MemberCall<ProfileFilter & { readonly range: TimeRange }, RangePart>
  /** By id, in base64. */
  readonly #files: MemberCall<readonly string[], Record<string, string>>

  constructor(platform: Platform, kept: KeptProfiles) {
    const { member } = platform
    this.#platform = platform
    this.#kept = kept
    this.#list = new MemberCall(member, 'telemetry.kept', (search) => this.#listHere(search))
    this.#read = new MemberCall(member, 'telemetry.read', (ids) => this.#readHere(ids))
    this.#range = new MemberCall(member, 'telemetry.range', (filter) => this.#rangeHere(filter))
    this.#files = new MemberCall(member, 'telemetry.files', async (ids) =>
      Object.fromEntries((await this.#filesHere(ids)).map(({ one, pprof }) => [one.id, pprof.toString('base64')])),
    )
  }

  /** The kept profiles of a target at the members that answer, newest first. */
  async list(
    filter: ProfileFilter,
    beforeRevision: number = ANY_REVISION,
  ): Promise<{ profiles: KeptProfile[]; unreachableMembers: string[] }> {
    const search = { ...filter, beforeRevision }
    const { answers, unreachable } = await this.#list.all(search)
    const found = answers.flat().filter((one) => isWanted(one, search))
    const newest = found.sort((a, b) => b.revision - a.revision || b.wallMs - a.wallMs)
    return { profiles: listed(newest), unreachableMembers: unreachable }
  }

  /** The newest profiles of a target from before a revision; none for revision 0. */
  async before(filter: ProfileFilter, revision: number): Promise<BaselineProfiles> {
    if (revision === 0) return { before: [], unreachableMembers: [] }
    const { profiles, unreachableMembers } = await this.list(filter, revision)
    return await this.asBaselines(profiles.slice(0, limits.pastProfilesMax), unreachableMembers)
  }

  /** Reads profiles that were found while `silent` members did not answer. One may be given several times. */
  async asBaselines(profiles: readonly KeptProfile[], silent: readonly string[]): Promise<BaselineProfiles> {
    const { found, unreachable } = await this.read(profiles.map(({ id }) => id))
    return {
      before: profiles
        .flatMap(({ id }) => found.find((one) => one.id === id) ?? [])
        .map(({ id, instance, profile, version = '' }) => viewOf({ id, instance, profile, version })),
      unreachableMembers: [...new Set([...silent, ...unreachable])],
    }
  }

  async read(ids: readonly string[]): Promise<{ found: LoadedProfile[]; unreachable: string[] }> {
    if (ids.length === 0) return { found: [], unreachable: [] }
    const { answers, unreachable } = await this.#read.all(ids)
    return { found: answers.flat(), unreachable }
  }

  /** Finds the profiles of one kind in a range, at all members. Only processes that the reader may read count. */
  async inRange(filter: ProfileFilter & { readonly range: TimeRange }): Promise<InRange> {
    const { answers, unreachable } = await this.#range.all(filter, limits.peerAskTimeoutMs)
    const counts = answers.flatMap((part) => part.counts)
    return {
      candidates: answers.flatMap(({ member, candidates }) => candidates.map((one) => ({ ...one, member }))),
      kept: counts.reduce((sum, [, count]) => sum + count, 0),
      processes: new Set(counts.map(([instance]) => instance)).size,
      unreachableMembers: unreachable,
    }
  }

  /**
   * The pprof files by id. Each has its own buffer, which can be transferred to a thread. A file is missing if it is gone, or if its member has stopped
   * answering.
   */
  async files(all: InRange['candidates']): Promise<Map<string, Uint8Array<ArrayBuffer>>> {
    const { clock } = this.#platform
    const files = new Map<string, Uint8Array<ArrayBuffer>>()
    const fetchFrom = async (member: number, profiles: readonly KeptProfile[]): Promise<void> => {
      const pace = new Pace({
        bytesMin: limits.profileBatchBytesMin,
        bytesMax: limits.profileBatchBytesMax,
        nearMs: limits.nearKeepersMs,
      })
      for (let at = 0; at < profiles.length;) {
        const batch = batchOf(profiles, at, pace.bytes)
        at += batch.length
        const ids = batch.map(({ id }) => id)
        const bytes = batch.reduce((sum, one) => sum + one.bytes, 0)
        const askedMs = clock.monotonic()
        const texts = await this.#files.at(member, ids)
        pace.took(bytes, clock.monotonic() - askedMs)
        for (const [id, text] of Object.entries(texts)) files.set(id, new Uint8Array(Buffer.from(text, 'base64')))
      }
    }
    const byMember = groupBy(all, ({ member }) => member)
    await Promise.allSettled(Array.from(byMember, (group) => fetchFrom(...group)))
    return files
  }

  async #listHere(search: Search): Promise<KeptProfile[]> {
    // A member of 0.14.0 sets `allKinds` beside `kind`.
    const wanted = search.kind ? { ...search, allKinds: false } : search
    return listed(await this.#matching(wanted, ['read', 'command']))
  }

  async #rangeHere({ range, ...filter }: ProfileFilter & { readonly range: TimeRange }): Promise<RangePart> {
    const all = await this.#matching({ ...filter, beforeRevision: ANY_REVISION }, ['read'])
    const inRange = all.filter((one) => isIn(one, range))
    const byInstance = groupBy(inRange, ({ instance }) => instance)
    return {
      member: this.#platform.member.status().identity.memberId,
      candidates: candidatesOf(all, range),
      counts: Array.from(byInstance, ([instance, { length }]) => [instance, length]),
    }
  }

  /** This member's profiles of the processes on which the reader has one of the permissions, newest first. */
  async #matching(search: Search, permissions: readonly ('read' | 'command')[]): Promise<KeptProfile[]> {
    const { target, reader } = search
    const rights = reader ? this.#platform.access.rightsOf(reader) : allRights
    const selector = target === '' ? undefined : parseSelector(target)
    const labelled = new Set(target.includes('=') ? selectPaths(this.#platform.member.store, target) : [])
    // Exited processes count too, if their path alone matches.
    const matches = (path: string): boolean =>
      (!selector || labelled.has(path) || path.startsWith(`${target}/`) || selects(selector, labelsOfPath(path))) &&
      permissions.some((permission) => rights.may(permission, path))
    const found = (await this.#kept.list()).filter((one) => isWanted(one, search))
    const paths = new Set([...new Set(found.map(({ instance }) => instance))].filter(matches))
    return found.filter(({ instance }) => paths.has(instance))
  }

  /** Skips missing files. */
  async #filesHere(ids: readonly string[]): Promise<{ one: KeptProfile; pprof: Buffer }[]> {
    const wanted = new Set(ids)
    const read = (await this.#kept.list())
      .filter(({ id }) => wanted.has(id))
      .map((one) =>
        this.#kept.read(one).then(
          (pprof) => [{ one, pprof }],
          () => [],
        ),
      )
    return (await Promise.all(read)).flat()
  }

  /** Loads stored profiles, and skips damaged files. For a single id it includes the pprof bytes. */
  async #readHere(ids: readonly string[]): Promise<LoadedProfile[]> {
    const loaded = await mapYielding(await this.#filesHere(ids), ({ one, pprof }): LoadedProfile[] => {
      try {
        const read = dated({ profile: readPprof(pprof), pprof }, one.wallMs)
        const profile = packProfile(read.profile).toString('base64')
        return [{ ...one, profile, ...(ids.length === 1 && { pprof: read.pprof.toString('base64') }) }]
      } catch {
        return []
      }
    })
    return loaded.flat()
  }
}

export interface BaselineProfiles {
  readonly before: ProcessProfile[]
  readonly unreachableMembers: string[]
}

/** The profiles from `from` on that fit into `bytesMax`, and at least one. */
function batchOf(profiles: readonly KeptProfile[], from: number, bytesMax: number): KeptProfile[] {
  let bytes = 0
  return profiles.slice(from).filter((one, at) => {
    bytes += one.bytes
    return at === 0 || bytes <= bytesMax
  })
}
