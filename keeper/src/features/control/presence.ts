import type { Discover__Output, Peer as PeerView } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readHealth } from '../../model/health.js'
import type { LiveProcess } from '../../model/process.js'
import { heldSlotOf, instanceOf, lifeStateOf, readLive, readProcess, roleOf } from '../../model/process.js'
import type { LifeStateName } from '../../model/records/control.js'
import { roleOfFile } from '../../model/role.js'
import type { Controller, Reconciler } from '../../runtime/controller.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { Session } from '../../session/stream/session.js'
import type { EncodedFrame } from '../../session/types.js'
import { encodeFrame } from '../../session/wire/frames.js'
import type { StoreReader } from '../../store/types.js'
import type { Platform } from '../feature.js'
import type { Lives } from './lives.js'
import { wireStateOf } from './lives.js'
import { slotsInForce } from './slots.js'

/** An instance of a role as discovery tells it. */
export interface Presence {
  readonly name: string
  readonly labels: Readonly<Record<string, string>>
  readonly addresses: Readonly<Record<string, string>>
  readonly state: LifeStateName
  /** It seems bad: its connection is lost, or it is unhealthy. Clients leave it out, unless most of the role seems so. */
  readonly away: boolean
  /** 1 + steps of 5 %; 0: it does not say. */
  readonly load: number
  readonly slot: number
  /** 0: no slot. */
  readonly epoch: number
}

/** Which fields of a Peer a frame brings. */
const Fields = { state: 1, load: 2, all: 4, gone: 8 } as const

interface Row {
  /** Stands for the instance on the streams of this member. */
  readonly number: number
  readonly presence: Presence
}

interface Watcher {
  withLoad: boolean
  /** It missed a change: it gets the whole list when its stream takes frames again. */
  behind: boolean
}

/** One role that processes follow. */
interface Role {
  readonly name: string
  readonly rows: Map<string, Row>
  readonly watchers: Map<Session, Watcher>
  slots: number
}

type Loads = Readonly<Record<string, number>>

/** Tells processes who the instances of a role are. A change is encoded once, however many follow. */
export class PresenceFeed implements Controller {
  readonly name = 'discovery'
  readonly runsOn = 'every-member'
  readonly watches = ['instance', 'life', 'run', 'config', 'paused'] as const
  readonly #store: StoreReader
  readonly #lives: Lives
  readonly #loads: MemberCall<string, Loads>
  readonly #roles = new Map<string, Role>()
  readonly #quorum: Platform['quorum']
  #numbers = 0

  constructor({ member, quorum }: Pick<Platform, 'member' | 'quorum'>, lives: Lives) {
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
        for (const { name, rows } of this.#roles.values())
          for (const { presence } of rows.values()) if (presence.away) this.#look(`${name}/${presence.name}`)
        const wanted = [...this.#roles.values()].filter(({ watchers }) =>
          [...watchers.values()].some((one) => one.withLoad),
        )
        await Promise.all(wanted.map((role) => this.#gatherLoads(role)))
        return limits.loadsEveryMs
      },
    }
  }

  /** Everybody alive in a role; without load. */
  list(role: string): Presence[] {
    return readLive(this.#store, role).map((process) => this.#presenceOf(process, 0))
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
    if (!role.watchers.has(session) && this.#count(session) >= limits.rolesFollowedMax)
      throw new KeeperError('E_TOO_MANY', `a process follows at most ${limits.rolesFollowedMax} roles`)
    // A watcher that only stops wanting loads has the list already.
    const behind = withLoad || (role.watchers.get(session)?.behind ?? true)
    role.watchers.set(session, { withLoad, behind })
    if (behind) this.#sendWhole(role, session)
  }

  writable(session: Session): void {
    for (const role of this.#roles.values()) if (role.watchers.get(session)?.behind) this.#sendWhole(role, session)
  }

  ended(session: Session): void {
    for (const role of [...this.#roles.values()]) this.#leave(role, session)
  }

  #presenceOf(process: LiveProcess, load: number): Presence {
    const { live, life, run } = process
    const { instance: name, labels, addresses } = live.identity
    const { number: slot = 0, epoch = 0 } = heldSlotOf(process) ?? {}
    // Nobody else serves the keys of a slot's holder, so it stays listed. What is known counts also without a quorum.
    const isInDoubt = epoch === 0 && (life?.probeFault !== undefined || (run?.restarts ?? 0) > 0)
    const isUnhealthy =
      isInDoubt && readHealth(this.#store, process, { ...this.#quorum.moment(), ledSinceMs: 0 }).state === 'unhealthy'
    const away = life?.away === true || isUnhealthy
    return { name, labels, addresses, state: lifeStateOf(process), away, load, slot, epoch }
  }

  #count(session: Session): number {
    return [...this.#roles.values()].filter(({ watchers }) => watchers.has(session)).length
  }

  #open(name: string): Role {
    const rows = this.list(name).map((presence): [string, Row] => [
      presence.name,
      { number: ++this.#numbers, presence },
    ])
    const role: Role = { name, rows: new Map(rows), watchers: new Map(), slots: this.slotsOf(name) }
    this.#roles.set(name, role)
    return role
  }

  #leave(role: Role, session: Session): void {
    role.watchers.delete(session)
    if (role.watchers.size === 0) this.#roles.delete(role.name)
  }

  #lookAtAll(): void {
    for (const role of this.#roles.values()) {
      const slots = this.slotsOf(role.name)
      const names = new Set([...role.rows.keys(), ...this.list(role.name).map(({ name }) => name)])
      for (const name of names) this.#look(`${role.name}/${name}`)
      if (slots === role.slots) continue
      role.slots = slots
      this.#tell(role, encodeFrame({ presence: { role: role.name, slots: slots + 1 } }))
    }
  }

  /** A record of an instance was written or deleted. */
  #look(path: string): void {
    const role = this.#roles.get(roleOf(path))
    if (!role) return
    const name = instanceOf(path)
    const row = role.rows.get(name)
    const { live, ...process } = readProcess(this.#store, path)
    const presence = live && this.#presenceOf({ ...process, live }, row?.presence.load ?? 0)
    if (!presence) {
      if (row) this.#tellPeer(role, { number: row.number, fields: Fields.gone })
      role.rows.delete(name)
      return
    }
    const number = row?.number ?? ++this.#numbers
    role.rows.set(name, { number, presence })
    if (row && sameIdentity(row.presence, presence)) {
      if (!sameState(row.presence, presence))
        this.#tellPeer(role, { number, ...stateFields(presence), fields: Fields.state })
    } else this.#tellPeer(role, wholePeer({ number, presence }))
  }

  #tellPeer(role: Role, peer: PeerView): void {
    this.#tell(role, encodeFrame({ presence: { role: role.name, peers: [peer] } }))
  }

  #tell(role: Role, frame: EncodedFrame, onlyWithLoad = false): void {
    for (const [session, watcher] of role.watchers) {
      if (watcher.behind || (onlyWithLoad && !watcher.withLoad)) continue
      if (session.takesFrames) session.send(frame)
      else watcher.behind = true
    }
  }

  /** In several frames where the role is large. */
  #sendWhole(role: Role, session: Session): void {
    const watcher = role.watchers.get(session)
    if (!watcher || !session.takesFrames) return
    const rows = [...role.rows.values()]
    const count = Math.max(1, Math.ceil(rows.length / limits.presencePerFrame))
    for (let at = 0; at < count; at++) {
      const some = rows.slice(at * limits.presencePerFrame, (at + 1) * limits.presencePerFrame)
      session.send(
        encodeFrame({
          presence: {
            role: role.name,
            whole: at === 0,
            more: at < count - 1,
            peers: some.map(wholePeer),
            slots: role.slots + 1,
          },
        }),
      )
    }
    watcher.behind = false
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

  async #gatherLoads(role: Role): Promise<void> {
    const { loads } = await this.loadsOf(role.name)
    const peers: PeerView[] = []
    for (const [name, load] of Object.entries(loads)) {
      const row = role.rows.get(name)
      if (!row || row.presence.load === load) continue
      role.rows.set(name, { ...row, presence: { ...row.presence, load } })
      peers.push({ number: row.number, load, fields: Fields.load })
    }
    if (peers.length > 0) this.#tell(role, encodeFrame({ presence: { role: role.name, peers } }), true)
  }
}

const stateFields = ({ state, away, slot, epoch }: Presence): PeerView => ({
  state: wireStateOf(state),
  away,
  slot,
  epoch,
})

const firstOfSeveral = ([first = '', second]: readonly string[]): string => (second === undefined ? '' : first)

const wholePeer = ({ number, presence }: Row): PeerView => ({
  number,
  name: presence.name,
  labels: { ...presence.labels },
  addresses: { ...presence.addresses },
  firstAddress: firstOfSeveral(Object.keys(presence.addresses)),
  ...stateFields(presence),
  load: presence.load,
  fields: Fields.all,
})

const sameIdentity = (a: Presence, b: Presence): boolean =>
  JSON.stringify([a.labels, a.addresses]) === JSON.stringify([b.labels, b.addresses])

const sameState = (a: Presence, b: Presence): boolean =>
  a.state === b.state && a.away === b.away && a.slot === b.slot && a.epoch === b.epoch
