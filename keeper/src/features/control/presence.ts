import type { Discover__Output, Peer as PeerView } from '@keeper/proto'
import type { CancelTimer, Clock } from '../../base/clock.js'
import { decodeText, encodeText } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readRecord, readRecords } from '../../model/read.js'
import type { LifeRecord, LifeStateName } from '../../model/records/control.js'
import type { InstanceRecord } from '../../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { Member } from '../../node/types.js'
import { otherMembers } from '../../runtime/member-call.js'
import { watchRecords } from '../../runtime/record-watch.js'
import type { Session } from '../../session/stream/session.js'
import type { EncodedFrame } from '../../session/types.js'
import { encodeFrame } from '../../session/wire/frames.js'
import { type Lives, roleOf } from './lives.js'
import { ROLES_PREFIX, type Roles } from './roles.js'

/** An instance of a role as discovery tells it. */
export interface Presence {
  readonly name: string
  readonly labels: Readonly<Record<string, string>>
  readonly addresses: Readonly<Record<string, string>>
  readonly state: LifeStateName
  readonly away: boolean
  /** 1 + steps of 5 %; 0: it does not say. */
  readonly load: number
  readonly slot: number
  /** 0: no slot. */
  readonly epoch: number
}

export interface PresenceOptions {
  readonly member: Member
  readonly clock: Clock
  readonly roles: Roles
  readonly lives: Lives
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

const LOADS = 'control.loads'

/** Tells processes who the instances of a role are. A change is encoded once, however many follow. */
export class PresenceFeed {
  readonly #options: PresenceOptions
  readonly #roles = new Map<string, Role>()
  #numbers = 0
  #stops: (() => void)[] = []
  #cancelLoads: CancelTimer | undefined

  constructor(options: PresenceOptions) {
    this.#options = options
  }

  start(): void {
    const { member } = this.#options
    const kinds = ['instance', 'life', 'config'] as const
    this.#stops = [
      watchRecords(member, DEFAULT_NAMESPACE, kinds, ({ kind, path }) => {
        if (this.#roles.size === 0) return
        if (kind === '' || (kind === 'config' && path.startsWith(ROLES_PREFIX))) this.#lookAtAll()
        else if (kind !== 'config') this.#look(path)
      }),
      member.onAsk(LOADS, (body) => encodeText(JSON.stringify(this.#ownLoads(decodeText(body))))),
    ]
  }

  stop(): void {
    for (const stop of this.#stops) stop()
    this.#cancelLoads?.()
    this.#roles.clear()
  }

  /** Everybody alive in a role. */
  list(role: string): Presence[] {
    return readPresence(this.#options.member, role)
  }

  slotsOf(role: string): number {
    return this.#options.roles.of(DEFAULT_NAMESPACE, role).slots ?? 0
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
    if (withLoad) this.#askLoads()
  }

  writable(session: Session): void {
    for (const role of this.#roles.values()) if (role.watchers.get(session)?.behind) this.#sendWhole(role, session)
  }

  ended(session: Session): void {
    for (const role of [...this.#roles.values()]) this.#leave(role, session)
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
    const [cluster = '', roleName = '', ...rest] = path.split('/')
    const role = this.#roles.get(`${cluster}/${roleName}`)
    if (!role) return
    const name = rest.join('/')
    const row = role.rows.get(name)
    const load = row?.presence.load ?? 0
    const presence = readOne(this.#options.member, role.name, name, load)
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
  #ownLoads(role: string): Record<string, number> {
    const loads: Record<string, number> = {}
    for (const { session, life } of this.#options.lives.all())
      if (roleOf(session) === role) loads[session.identity.instance] = life.load
    return loads
  }

  /** While somebody wants them: the loads that the other members know, once a second. */
  #askLoads(): void {
    this.#cancelLoads ??= this.#options.clock.setTimer(limits.loadsEveryMs, async () => {
      const wanted = [...this.#roles.values()].filter(({ watchers }) =>
        [...watchers.values()].some((one) => one.withLoad),
      )
      await Promise.all(wanted.map((role) => this.#gatherLoads(role)))
      this.#cancelLoads = undefined
      if (wanted.length > 0) this.#askLoads()
    })
  }

  /** Of a role's instances, as all members that answer know them. */
  async loadsOf(role: string): Promise<Readonly<Record<string, number>>> {
    const { member } = this.#options
    const others = otherMembers(member).filter(({ active }) => active)
    const timeoutMs = limits.loadsEveryMs
    const asked = others.map(({ id }) =>
      member.ask(id, LOADS, encodeText(role), { timeoutMs }).then(
        (bytes) => JSON.parse(decodeText(bytes)) as Record<string, number>,
        () => ({}),
      ),
    )
    return Object.assign({}, ...(await Promise.all(asked)), this.#ownLoads(role))
  }

  async #gatherLoads(role: Role): Promise<void> {
    const loads = await this.loadsOf(role.name)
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

/** Everybody alive in a role, as the records have it; without load. */
export function readPresence({ store }: Pick<Member, 'store'>, role: string): Presence[] {
  const lives = new Map(
    readRecords(store, DEFAULT_NAMESPACE, 'life', ...role.split('/')).map(({ path, record }) => [path, record]),
  )
  return readRecords(store, DEFAULT_NAMESPACE, 'instance', ...role.split('/')).map(({ path, record }) => {
    const name = path.slice(role.length + 1)
    return presenceOf(name, record, lives.get(path), 0)
  })
}

function readOne({ store }: Member, role: string, name: string, load: number): Presence | undefined {
  const path = [...role.split('/'), name]
  const instance = readRecord(store, DEFAULT_NAMESPACE, 'instance', ...path)?.record
  return instance && presenceOf(name, instance, readRecord(store, DEFAULT_NAMESPACE, 'life', ...path)?.record, load)
}

function presenceOf(
  name: string,
  { identity, session }: InstanceRecord,
  life: LifeRecord | undefined,
  load: number,
): Presence {
  // A word of an earlier process of this name says nothing of this one.
  const told = life?.session === session ? life : undefined
  return {
    name,
    labels: identity.labels,
    addresses: identity.addresses,
    state: told?.state ?? 'joined',
    away: told?.away === true,
    load,
    slot: told?.slot ?? 0,
    epoch: (told?.state !== 'standby' && told?.state !== 'joined' && told?.epoch) || 0,
  }
}

const stateFields = ({ state, away, slot, epoch }: Presence): PeerView => ({
  state: `LIFE_STATE_${state.toUpperCase() as Uppercase<LifeStateName>}`,
  away,
  slot,
  epoch,
})

const wholePeer = ({ number, presence }: Row): PeerView => ({
  number,
  name: presence.name,
  labels: { ...presence.labels },
  addresses: { ...presence.addresses },
  ...stateFields(presence),
  load: presence.load,
  fields: Fields.all,
})

const sameIdentity = (a: Presence, b: Presence): boolean =>
  JSON.stringify([a.labels, a.addresses]) === JSON.stringify([b.labels, b.addresses])

const sameState = (a: Presence, b: Presence): boolean =>
  a.state === b.state && a.away === b.away && a.slot === b.slot && a.epoch === b.epoch
