import type { Discover__Output } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readHealth } from '../../model/health.js'
import type { LiveProcess } from '../../model/process.js'
import { heldSlotOf, instanceOf, lifeStateOf, readLive, readProcess, roleOf } from '../../model/process.js'
import { roleOfFile } from '../../model/role.js'
import type { Controller, Reconciler } from '../../runtime/controller.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { Session } from '../../session/stream/session.js'
import type { StoreReader } from '../../store/types.js'
import type { Platform } from '../feature.js'
import { FollowedRole, type Presence } from './followed-role.js'
import type { Lives } from './lives.js'
import { PresenceBatches } from './presence-batches.js'
import { slotsInForce } from './slots.js'

type Loads = Readonly<Record<string, number>>

/** Tells processes who the instances of a role are. */
export class PresenceFeed implements Controller {
  readonly name = 'discovery'
  readonly runsOn = 'every-member'
  readonly watches = ['instance', 'life', 'run', 'config', 'paused'] as const
  readonly batches: PresenceBatches
  readonly #store: StoreReader
  readonly #lives: Lives
  readonly #loads: MemberCall<string, Loads>
  readonly #roles = new Map<string, FollowedRole>()
  readonly #quorum: Platform['quorum']
  #numbers = 0

  constructor({ member, clock, quorum }: Pick<Platform, 'member' | 'clock' | 'quorum'>, lives: Lives) {
    this.batches = new PresenceBatches(clock)
    this.#quorum = quorum
    this.#store = member.store
    this.#lives = lives
    this.#loads = new MemberCall(member, 'control.loads', (role) => this.#ownLoads(role), { isText: true })
  }

  /** Its rounds gather the loads that processes follow. */
  open(): Reconciler {
    this.#lookAtAll()
    return {
      changed: ({ kind, path }) => {
        if (kind === 'instance' || kind === 'life' || kind === 'run') this.#look(path)
        else if (kind === 'paused' || roleOfFile(path) !== undefined) this.#lookAtAll()
        return false
      },
      reconcile: async () => {
        // A process that crashed again and again becomes healthy by time alone.
        for (const role of this.#roles.values())
          for (const { name, away } of role.list) if (away) this.#look(`${role.name}/${name}`)
        const wanted = [...this.#roles.values()].filter(({ needsLoads }) => needsLoads)
        await Promise.all(wanted.map(async (role) => role.sendLoads((await this.loadsOf(role.name)).loads)))
        return limits.loadsEveryMs
      },
    }
  }

  /** Everybody alive in a role; without load. */
  list(role: string): Presence[] {
    return readLive(this.#store, role).map((process) => this.#presenceOf(process))
  }

  slotsOf(role: string): number {
    return slotsInForce(this.#store, role)
  }

  follow(session: Session, { role: name, cancel, withLoad }: Discover__Output): void {
    if (!/^[^/]+\/[^/]+$/.test(name)) throw new KeeperError('E_BAD_NAME', `role "${name}": expected CLUSTER/ROLE`)
    const role = this.#roles.get(name) ?? this.#open(name)
    if (cancel) {
      this.#leave(role, session)
      return
    }
    if (!role.isFollowedBy(session) && this.#count(session) >= limits.rolesFollowedMax)
      throw new KeeperError('E_TOO_MANY', `a process follows at most ${limits.rolesFollowedMax} roles`)
    role.follow(session, withLoad)
  }

  writable(session: Session): void {
    for (const role of this.#roles.values()) role.catchUp(session)
  }

  ended(session: Session): void {
    for (const role of [...this.#roles.values()]) this.#leave(role, session)
  }

  #presenceOf(process: LiveProcess): Presence {
    const { live, life, run } = process
    const { instance: name, labels, addresses } = live.identity
    const { number: slot = 0, epoch = 0 } = heldSlotOf(process) ?? {}
    // Nobody else serves the keys of a slot's holder, so it stays listed. What is known counts also without a quorum.
    const isInDoubt = epoch === 0 && (life?.probeFault !== undefined || (run?.restarts ?? 0) > 0)
    const isUnhealthy =
      isInDoubt && readHealth(this.#store, process, { ...this.#quorum.moment(), ledSinceMs: 0 }).state === 'unhealthy'
    const away = life?.away === true || isUnhealthy
    return { name, labels, addresses, state: lifeStateOf(process), away, load: 0, slot, epoch }
  }

  #count(session: Session): number {
    return [...this.#roles.values()].filter((role) => role.isFollowedBy(session)).length
  }

  #open(name: string): FollowedRole {
    const role = new FollowedRole(name, this.list(name), this.slotsOf(name), () => ++this.#numbers)
    this.#roles.set(name, role)
    return role
  }

  #leave(role: FollowedRole, session: Session): void {
    role.unfollow(session)
    if (role.followerCount === 0) this.#roles.delete(role.name)
  }

  #lookAtAll(): void {
    for (const role of this.#roles.values()) {
      const names = new Set([...role.list, ...this.list(role.name)].map(({ name }) => name))
      for (const name of names) this.#look(`${role.name}/${name}`)
      role.setSlots(this.slotsOf(role.name))
      this.batches.note(role)
    }
  }

  /** A record of an instance was written or deleted. */
  #look(path: string): void {
    const role = this.#roles.get(roleOf(path))
    if (!role) return
    const { live, ...process } = readProcess(this.#store, path)
    if (live) role.set(this.#presenceOf({ ...process, live }))
    else role.delete(instanceOf(path))
    this.batches.note(role)
  }

  /** Loads of the processes with a stream here. */
  #ownLoads(role: string): Loads {
    const loads: Record<string, number> = {}
    for (const { path, life } of this.#lives.all()) if (roleOf(path) === role) loads[instanceOf(path)] = life.load
    return loads
  }

  /** Of a role's instances, as all members that answer know them. */
  async loadsOf(role: string): Promise<{ loads: Loads; unreachable: string[] }> {
    const { answers, unreachable } = await this.#loads.all(role, limits.loadsEveryMs)
    return { loads: Object.assign({}, ...answers), unreachable }
  }
}
