import type { Peer as PeerView, Presence as PresenceFrame } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { batchesOf } from '../../base/lists.js'
import { advertOf, listsUnknown, type Presence } from '../../model/presence.js'
import type { Session } from '../../session/stream/session.js'
import type { EncodedFrame } from '../../session/types.js'
import { encodeFrame } from '../../session/wire/frames.js'
import { wireStateOf } from './lifecycle-tracker.js'

/** Bit flags for the fields of a Peer that a frame carries. */
const Fields = { state: 1, load: 2, all: 4, gone: 8 } as const

interface Row {
  /** The id of the instance in the frames of this member. */
  readonly number: number
  presence: Presence
}

export interface ListHead {
  readonly slots: number
  readonly isIncomplete: boolean
}

interface Follower {
  readonly withLoad: boolean
  /** True if the follower missed a change. It gets the whole list when its stream is writable again. */
  behind: boolean
}

/**
 * The discovery list of one role, and its followers: the sessions that subscribe to the list. Each frame is encoded
 * once for all followers.
 */
export class FollowedRole {
  readonly name: string
  readonly #rows = new Map<string, Row>()
  /** All unknown instances. They have rows only while `listsUnknown` holds. */
  readonly #unknown = new Map<string, Presence>()
  readonly #followers = new Map<Session, Follower>()
  /** For each follower whose program lists instances in a rendered file: their names. */
  readonly #inUse = new Map<Session, ReadonlySet<string>>()
  readonly #nextNumber: () => number
  /**
   * The rows that changed since the last batch, with the flags of the changed fields. A batch has the newest values,
   * so it is also correct for a follower that got the whole list in between.
   */
  readonly #unsent = new Map<Row, number>()
  /** True if an unknown instance has come or gone since `#settleUnknown`. */
  #hasUnknownChanged = false
  #slots: number
  /** As `Presence.incomplete` on the wire. */
  #isIncomplete: boolean
  /** True if the number of slots or `#isIncomplete` has changed since the last batch. */
  #isHeadUnsent = false
  /** The cached frames of the whole list. Any change clears them. */
  #whole: readonly EncodedFrame[] | undefined

  constructor(name: string, list: readonly Presence[], { slots, isIncomplete }: ListHead, nextNumber: () => number) {
    this.name = name
    this.#nextNumber = nextNumber
    this.#slots = slots
    this.#isIncomplete = isIncomplete
    for (const presence of list) this.set(presence)
    this.#settleUnknown()
    this.#unsent.clear()
  }

  /** The instances, with the unknown ones that followers do not get. */
  get list(): Presence[] {
    const known = Array.from(this.#rows.values(), ({ presence }) => presence).filter(({ unknown }) => !unknown)
    return [...known, ...this.#unknown.values()]
  }

  get followerCount(): number {
    return this.#followers.size
  }

  get needsLoads(): boolean {
    return [...this.#followers.values()].some(({ withLoad }) => withLoad)
  }

  get hasUnsent(): boolean {
    return this.#unsent.size > 0 || this.#isHeadUnsent || this.#hasUnknownChanged
  }

  isFollowedBy(session: Session): boolean {
    return this.#followers.has(session)
  }

  get hasUsers(): boolean {
    return this.#inUse.size > 0
  }

  /** The followers whose programs still have the instance in a file. */
  usersOf(name: string): Session[] {
    return [...this.#inUse].flatMap(([session, names]) => (names.has(name) ? session : []))
  }

  follow(session: Session, withLoad: boolean, used: readonly string[] = []): void {
    // A follower that only stops wanting loads has the list already.
    const behind = withLoad || (this.#followers.get(session)?.behind ?? true)
    // Only names of the list are kept, so that a follower cannot fill the memory.
    if (used.length > 0) this.#inUse.set(session, new Set(used.filter((name) => this.#rows.has(name))))
    else this.#inUse.delete(session)
    this.#followers.set(session, { withLoad, behind })
    this.catchUp(session)
  }

  unfollow(session: Session): void {
    this.#followers.delete(session)
    this.#inUse.delete(session)
  }

  /** Sends the whole list to a follower that is behind, if its stream takes frames. */
  catchUp(session: Session): void {
    const follower = this.#followers.get(session)
    if (!follower?.behind || !session.takesFrames) return
    if (this.hasUnsent) this.#settleUnknown()
    this.#whole ??= inFrames([...this.#rows.values()].map(wholePeer)).map((peers, at, { length }) =>
      // `slots` is sent as the count plus 1, because 0 on the wire means unchanged.
      this.#encode({ whole: at === 0, more: at < length - 1, peers, slots: this.#slots + 1 }),
    )
    for (const frame of this.#whole) session.send(frame)
    follower.behind = false
  }

  /** Adds or changes an instance, for the next batch. A known instance keeps its load. */
  set(presence: Presence): void {
    const { name, unknown, fromSnapshot } = presence
    // An instance from a restored snapshot is not listed, because it may have ended since.
    if (fromSnapshot) {
      this.delete(name)
      return
    }
    if (this.#unknown.delete(name) || unknown) this.#hasUnknownChanged = true
    if (unknown) this.#unknown.set(name, presence)
    if (!unknown || this.#rows.has(name)) this.#setRow(presence)
  }

  /** Removes an instance, for the next batch. */
  delete(name: string): void {
    if (this.#unknown.delete(name)) this.#hasUnknownChanged = true
    this.#deleteRow(name)
  }

  /** Adds or removes the rows of the unknown instances. It counts the whole role, so it runs once for a batch. */
  #settleUnknown(): void {
    this.#hasUnknownChanged = false
    if (this.#unknown.size === 0) return
    const areListed = listsUnknown(this.list)
    for (const [name, presence] of this.#unknown) {
      if (!areListed) this.#deleteRow(name)
      else if (!this.#rows.has(name)) this.#setRow(presence)
    }
  }

  #setRow(presence: Presence): void {
    const row = this.#rows.get(presence.name)
    if (!row) {
      const added = { number: this.#nextNumber(), presence }
      this.#rows.set(presence.name, added)
      this.#changed(added, Fields.all)
      return
    }
    if (!sameIdentity(row.presence, presence)) this.#changed(row, Fields.all)
    else if (!sameState(row.presence, presence)) this.#changed(row, Fields.state)
    row.presence = { ...presence, load: row.presence.load }
  }

  #deleteRow(name: string): void {
    const row = this.#rows.get(name)
    if (row) this.#changed(row, Fields.gone)
    this.#rows.delete(name)
  }

  setHead({ slots, isIncomplete }: ListHead): void {
    if (slots === this.#slots && isIncomplete === this.#isIncomplete) return
    this.#slots = slots
    this.#isIncomplete = isIncomplete
    this.#isHeadUnsent = true
    this.#whole = undefined
  }

  /** Sends all changes since the last batch. */
  sendBatch(): void {
    this.#settleUnknown()
    if (!this.hasUnsent) return
    const peers = Array.from(this.#unsent, ([row, fields]) => changedPeer(row, fields))
    const slots = this.#isHeadUnsent ? this.#slots + 1 : 0
    this.#unsent.clear()
    this.#isHeadUnsent = false
    // Send the slot count in the first frame, so that no client maps a key to a new holder by the old count.
    const frames = inFrames(peers).map((some, at) => this.#encode({ peers: some, slots: at === 0 ? slots : 0 }))
    this.#send(frames, false)
  }

  sendLoads(loads: Readonly<Record<string, number>>): void {
    const peers: PeerView[] = []
    for (const [name, load] of Object.entries(loads)) {
      const row = this.#rows.get(name)
      if (!row || row.presence.load === load) continue
      row.presence = { ...row.presence, load }
      peers.push({ number: row.number, load, fields: Fields.load })
    }
    if (peers.length === 0) return
    this.#whole = undefined
    this.#send([this.#encode({ peers })], true)
  }

  #encode(presence: PresenceFrame): EncodedFrame {
    return encodeFrame({ presence: { ...presence, role: this.name, incomplete: this.#isIncomplete } })
  }

  #changed(row: Row, fields: number): void {
    this.#unsent.set(row, fields | (this.#unsent.get(row) ?? 0))
    this.#whole = undefined
  }

  #send(frames: readonly EncodedFrame[], onlyWithLoad: boolean): void {
    for (const [session, follower] of this.#followers) {
      if (follower.behind || (onlyWithLoad && !follower.withLoad)) continue
      if (session.takesFrames) for (const frame of frames) session.send(frame)
      else follower.behind = true
    }
  }
}

/** Splits peers into one list for each frame. There is at least one frame. */
const inFrames = (peers: readonly PeerView[]): PeerView[][] =>
  peers.length === 0 ? [[]] : batchesOf(peers, limits.presencePerFrame)

function changedPeer(row: Row, fields: number): PeerView {
  const { number, presence } = row
  if (fields & Fields.gone) return { number, fields: Fields.gone }
  return fields & Fields.all ? wholePeer(row) : { number, ...stateFields(presence), fields: Fields.state }
}

const stateFields = ({ state, away, unknown, slot, epoch }: Presence): PeerView => ({
  state: wireStateOf(state),
  away,
  ...(unknown && { unknown }),
  slot,
  epoch,
})

/** The name of a process's first address; empty if it has only one, because then there is no choice. */
const firstOfSeveral = ([first = '', second]: readonly string[]): string => (second === undefined ? '' : first)

const wholePeer = ({ number, presence }: Row): PeerView => ({
  number,
  name: presence.name,
  labels: { ...presence.labels },
  addresses: { ...presence.addresses },
  firstAddress: firstOfSeveral(Object.keys(presence.addresses)),
  ...stateFields(presence),
  load: presence.load,
  ...advertOf(presence),
  fields: Fields.all,
})

const sameIdentity = (a: Presence, b: Presence): boolean =>
  JSON.stringify([a.labels, a.addresses, advertOf(a)]) === JSON.stringify([b.labels, b.addresses, advertOf(b)])

const sameState = (a: Presence, b: Presence): boolean =>
  a.state === b.state && a.away === b.away && a.unknown === b.unknown && a.slot === b.slot && a.epoch === b.epoch
