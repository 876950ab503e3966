import type { Discover__Output } from '@keeper/proto'
import type { Clock } from '../../base/clock.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Presence, Registration, Registry, RosterSources } from '../../model/presence.js'
import { listedOf, presenceOf, Roster } from '../../model/presence.js'
import { instanceOf, roleOf } from '../../model/process.js'
import { inOnePass } from '../../model/read.js'
import { isJustRestored } from '../../model/restored.js'
import { roleOfFile } from '../../model/role.js'
import { listKinds, readListed, readListedPaths } from '../../model/silent.js'
import type { Controller, Reconciler, Scope } from '../../runtime/controller.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { LocalSessions, Session } from '../../session/stream/session.js'
import type { StoreReader } from '../../store/types.js'
import type { Platform } from '../feature.js'
import { FollowedRole, type ListHead } from './followed-role.js'
import { PresenceBatches } from './presence-batches.js'
import { slotsInForce } from './slots.js'

export type Loads = Readonly<Record<string, number>>

const isExcluded = ({ away, unknown }: Presence): boolean => away && !unknown

/** Pushes the live instances of each role to the processes that follow it for discovery. */
export class PresenceFeed implements Controller {
  readonly name = 'discovery'
  readonly runsOn = 'every-member'
  readonly watches = [...listKinds, 'config', 'paused', 'restored'] as const
  readonly batches: PresenceBatches
  readonly #clock: Clock
  readonly #store: StoreReader
  readonly #sessions: LocalSessions
  readonly #loads: MemberCall<string, Loads>
  readonly #roles = new Map<string, FollowedRole>()
  /** For each followed role that accepts ZooKeeper registrations: the merged list of registrations and processes. */
  readonly #rosters = new WeakMap<FollowedRole, Roster>()
  readonly #sources: RosterSources
  /** For each follower without a stream: when it lost it, and up to which revision it was sent all changes. */
  readonly #detached = new Map<Session, { readonly at: number; readonly revision: number }>()
  /** The last id that was given to an instance. Frames refer to instances by these ids. */
  #numbers = 0
  /** Starts the rounds. It does nothing while they run. */
  #startRounds = (): void => {}

  constructor(
    { member, clock, quorum }: Pick<Platform, 'member' | 'clock' | 'quorum'>,
    sessions: LocalSessions,
    registry: Registry,
  ) {
    this.batches = new PresenceBatches(clock)
    this.#sources = { store: member.store, registry, moment: () => quorum.moment() }
    this.#clock = clock
    this.#store = member.store
    this.#sessions = sessions
    this.#loads = new MemberCall(member, 'control.loads', (role) => this.#ownLoads(role), { isText: true })
  }

  /** Rounds run while a follower wants loads, or a followed instance is excluded. */
  open({ signal, wake }: Scope): Reconciler {
    let areRunning = true
    this.#startRounds = () => {
      if (!areRunning) wake()
      areRunning = true
    }
    const stop = this.#sources.registry.onChange((role, address) => this.#refreshAddress(role, address))
    signal.addEventListener('abort', stop, { once: true })
    this.#refreshAll()
    return {
      changed: ({ kind, path }) => {
        if (kind === 'config') {
          if (roleOfFile(path) !== undefined) this.#refreshAll()
        } else if (kind === 'paused' || kind === 'restored') this.#refreshAll()
        else if (kind === 'stopped') this.#refreshStop(path)
        else this.#refreshInstance(path)
        return false
      },
      reconcile: async () => {
        // Recheck excluded instances: after a crash loop a process becomes healthy without any record change.
        const roles = [...this.#roles.values()]
        const excluded = roles.flatMap((role) => role.list.filter(isExcluded).map(({ name }) => `${role.name}/${name}`))
        for (const path of excluded) this.#refreshInstance(path)
        const wanted = roles.filter(({ needsLoads }) => needsLoads)
        areRunning = excluded.length + wanted.length > 0
        if (!areRunning) return undefined
        await Promise.all(wanted.map(async (role) => role.sendLoads((await this.loadsOf(role.name)).loads)))
        return limits.loadsEveryMs
      },
    }
  }

  /** True if a follower has just lost its stream before `revision`, and so still picks from an outdated list. */
  hasMovingFollower(revision: number): boolean {
    const now = this.#clock.monotonic()
    return [...this.#detached.values()].some((one) => one.revision < revision && now - one.at < limits.callerMoveMs)
  }

  /** The instances of a role as callers get them, without loads. */
  list(role: string): Presence[] {
    return listedOf(this.candidates(role))
  }

  /** As `list`, with the unknown instances that are not listed. */
  candidates(role: string): Presence[] {
    return this.#listOf(role, this.#rosterOf(role))
  }

  /** Returns the listed instances that registered by ZooKeeper's protocol: of the role `only`, or of all roles. */
  registrations(only: string | undefined): (Registration & { role: string })[] {
    const roles = only === undefined ? [...this.#sources.registry.roles()] : [only]
    return roles.flatMap((role) => (this.#rosterOf(role)?.registrations() ?? []).map((one) => ({ ...one, role })))
  }

  slotsOf(role: string): number {
    return slotsInForce(this.#store, role)
  }

  /** Throws E_BAD_NAME or E_TOO_MANY. `held` are the roles that the session is about to follow. */
  checkFollow(session: Session, { role: name, cancel }: Discover__Output, held: readonly string[]): void {
    if (!/^[^/]+\/[^/]+$/.test(name)) throw new KeeperError('E_BAD_NAME', `role "${name}": expected CLUSTER/ROLE`)
    if (cancel || held.includes(name) || this.#roles.get(name)?.isFollowedBy(session)) return
    const count = [...this.#roles.values()].filter((role) => role.isFollowedBy(session)).length
    if (count + held.length >= limits.rolesFollowedMax)
      throw new KeeperError('E_TOO_MANY', `a process follows at most ${limits.rolesFollowedMax} roles`)
  }

  /** Takes a request that has passed `checkFollow`. */
  follow(session: Session, { role: name, cancel, withLoad, inUse }: Discover__Output): void {
    const role = this.#roles.get(name) ?? this.#open(name)
    if (cancel) {
      this.#leave(role, session)
      return
    }
    role.follow(session, withLoad, inUse)
    this.#startRounds()
  }

  /** True if the program of a follower has any instance in a rendered file. */
  get hasUsers(): boolean {
    return [...this.#roles.values()].some((role) => role.hasUsers)
  }

  /** The paths of this member's processes whose programs still have the process `path` in a rendered file. */
  usersOf(path: string): string[] {
    return (this.#roles.get(roleOf(path))?.usersOf(instanceOf(path)) ?? []).map((session) => session.path)
  }

  writable(session: Session): void {
    for (const role of this.#roles.values()) role.catchUp(session)
  }

  detached(session: Session): void {
    const followed = [...this.#roles.values()].filter((role) => role.isFollowedBy(session))
    if (session.leaving || followed.length === 0) return
    const isBehind = session.slow || followed.some(({ hasUnsent }) => hasUnsent)
    this.#detached.set(session, {
      at: this.#clock.monotonic(),
      revision: isBehind ? 0 : this.#store.revision('system'),
    })
  }

  ended(session: Session): void {
    this.#detached.delete(session)
    for (const role of [...this.#roles.values()]) this.#leave(role, session)
  }

  #headOf(role: string): ListHead {
    return { slots: this.slotsOf(role), isIncomplete: isJustRestored(this.#store) }
  }

  #rosterOf(role: string): Roster | undefined {
    return this.#sources.registry.roles().has(role) ? new Roster(this.#sources, role) : undefined
  }

  #listOf(role: string, roster: Roster | undefined): Presence[] {
    return (
      roster?.list() ??
      inOnePass(this.#store, () => readListedPaths(this.#store, role).flatMap((path) => this.#read(path) ?? []))
    )
  }

  #read(path: string): Presence | undefined {
    const process = readListed(this.#store, path)
    return process && presenceOf(this.#store, process, this.#sources.moment)
  }

  #open(name: string): FollowedRole {
    const roster = this.#rosterOf(name)
    const role = new FollowedRole(name, this.#listOf(name, roster), this.#headOf(name), () => ++this.#numbers)
    if (roster) this.#rosters.set(role, roster)
    this.#roles.set(name, role)
    return role
  }

  #leave(role: FollowedRole, session: Session): void {
    role.unfollow(session)
    if (role.followerCount === 0) this.#roles.delete(role.name)
  }

  #refreshAll(): void {
    for (const role of this.#roles.values()) this.#refreshRole(role)
  }

  #refreshRole(role: FollowedRole): void {
    const roster = this.#rosterOf(role.name)
    if (roster) this.#rosters.set(role, roster)
    else this.#rosters.delete(role)
    const listed = new Map(this.#listOf(role.name, roster).map((one) => [one.name, one]))
    role.setHead(this.#headOf(role.name))
    this.#update(role, new Set([...role.list.map(({ name }) => name), ...listed.keys()]), (name) => listed.get(name))
  }

  /** Updates the list after a record of the instance was written or deleted. */
  #refreshInstance(path: string): void {
    const [role, name] = [this.#roles.get(roleOf(path)), instanceOf(path)]
    if (!role) return
    const roster = this.#rosters.get(role)
    if (roster) {
      // A change of this process may hide or reveal the ZooKeeper registrations at its addresses.
      const others = roster.read(name).flatMap((address) => roster.namesAt(address))
      this.#update(role, new Set([name, ...others]), (one) => roster.shown(one))
    } else this.#update(role, [name], () => this.#read(path))
  }

  /** Updates the list after a stop or start of an instance, or of its whole role. */
  #refreshStop(path: string): void {
    const role = this.#roles.get(roleOf(path))
    if (!role) return
    if (path === role.name) this.#refreshRole(role)
    else this.#refreshInstance(path)
  }

  #refreshAddress(name: string, address: string | undefined): void {
    const role = this.#roles.get(name)
    if (!role) return
    const roster = this.#rosters.get(role)
    // Without an address, any registration of the role may have changed.
    if (address === undefined) this.#refreshRole(role)
    else if (roster) this.#update(role, roster.namesAt(address), (one) => roster.shown(one))
  }

  #update(role: FollowedRole, names: Iterable<string>, find: (name: string) => Presence | undefined): void {
    for (const name of names) {
      const presence = find(name)
      if (presence) role.set(presence)
      else role.delete(name)
      if (presence && isExcluded(presence)) this.#startRounds()
    }
    this.batches.note(role)
  }

  #ownLoads(role: string): Loads {
    const loads: Record<string, number> = {}
    for (const { path, life } of this.#sessions.all())
      if (life && roleOf(path) === role) loads[instanceOf(path)] = life.report.load
    return loads
  }

  /** Collects the loads of a role's instances from all members that respond. */
  async loadsOf(role: string): Promise<{ loads: Loads; unreachable: string[] }> {
    const { answers, unreachable } = await this.#loads.all(role, limits.loadsEveryMs)
    return { loads: Object.assign({}, ...answers), unreachable }
  }
}
