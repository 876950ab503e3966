/** A member's part of a wait. It answers when its pushes are acknowledged, and sends no row for a process that is done. */

import { ChangeFlag } from '../../../base/change-flag.js'
import { getOrInsert } from '../../../base/maps.js'
import { hashFor, matches } from '../../../model/audience.js'
import { roleOf } from '../../../model/process.js'
import { readRecord } from '../../../model/read.js'
import type { MemberRow, Needed } from '../../../runtime/cluster-rows.js'
import type { Session } from '../../../session/stream/session.js'
import { isRefusal, type LedgerEntry, State } from '../../../session/types.js'
import type { SubscriberGroup } from '../push/interest.js'
import type { Subscription } from '../push/outbox.js'
import type { PushParts } from '../push/parts.js'

export interface WaitQuery {
  readonly namespace: string
  readonly names: readonly string[]
  readonly revision: number
  /** Other processes get a row only for a refusal, which may take the change back for all. */
  readonly selector: Readonly<Record<string, string>>
  /** The revision of the member that asks. A member that is behind it cannot tell which processes are done. */
  readonly askedAt: number
  /** The member answers when at most `mayLack` pushes are open, or after `holdMs`. */
  readonly mayLack: number
  readonly holdMs: number
}

/** The processes of one role at one member that run the live values of all awaited configs. */
export interface Arrived extends MemberRow {
  readonly role: string
  /** False if the change has left their values as they were. */
  readonly isChanged: boolean
  readonly instances: string[]
  /** For each of them: when it applied the last value. */
  readonly appliedMs: number[]
}

type Parts = Pick<PushParts, 'member' | 'clock' | 'ledger'>

const subscriptionsOf = ({ ledger }: Parts, { namespace, names }: WaitQuery): Subscription[] =>
  names.flatMap((name) => ledger.subscriptions(namespace, name))

const isOpen = (row: Subscription): boolean =>
  row.outbox.session.connected && (row.state === State.sent || row.state === State.received || row.outbox.isDue(row))

/** Resolves when the member should answer. Each ack costs constant time, however many processes there are. */
export async function untilThrough(parts: Parts, query: WaitQuery): Promise<void> {
  const { member, clock, ledger } = parts
  const over = new AbortController()
  const changes = new ChangeFlag(over.signal)
  const note = (): void => changes.note()
  const stops = [clock.setTimer(query.holdMs, () => over.abort()), member.onApplied(note), ledger.onEachChange(note)]
  try {
    while (member.store.revision('system') < query.askedAt) await changes.wait()
    let open: Subscription[] = []
    for (const row of subscriptionsOf(parts, query)) {
      if (isOpen(row)) open.push(row)
      for (; open.length > query.mayLack; open = open.filter(isOpen)) await changes.wait()
    }
  } catch (error) {
    if (!over.signal.aborted) throw error
  } finally {
    for (const stop of stops) stop()
  }
}

/** The ledger rows of the processes that are not done, and the names of those that are. */
export function arrivalsOf(parts: Parts, query: WaitQuery, needed: Needed): (LedgerEntry | Arrived)[] {
  const { store } = parts.member
  const { namespace, revision } = query
  const isCaughtUp = store.revision('system') >= query.askedAt
  const areLive = new Map<SubscriberGroup<Subscription>, boolean>()
  // An older value may be current because its step has not come, or because the member cannot make the new one.
  const isLive = ({ group, interest, labels }: Subscription): boolean =>
    getOrInsert(areLive, group, () => {
      if (group.target.kind !== 'value') return false
      if (group.target.revision >= Math.max(revision, interest.modRevision)) return true
      const newest = readRecord(store, namespace, 'config', interest.name)?.record
      return !interest.rollout && hashFor(newest, labels) === group.target.hash
    })
  const done = new Map<Session, { readonly isChanged: boolean; readonly appliedMs: number }>()
  const notDone = new Set<Session>()
  for (const row of subscriptionsOf(parts, query)) {
    const { session } = row.outbox
    if (!matches(query.selector, row.labels) && !isRefusal(row.state)) continue
    if (!(isCaughtUp && session.connected && row.current && !row.taken && isLive(row))) notDone.add(session)
    const known = done.get(session)
    const isChanged = known?.isChanged || row.wantedRevision >= revision
    done.set(session, { isChanged, appliedMs: Math.max(row.atUnixMs, known?.appliedMs ?? 0) })
  }
  const arrived = new Map<string, Arrived>()
  for (const [session, { isChanged, appliedMs }] of done) {
    if (notDone.has(session)) continue
    const [role, { member }] = [roleOf(session.path), session]
    const make = (): Arrived => ({ member, connected: true, role, isChanged, instances: [], appliedMs: [] })
    const some = getOrInsert(arrived, isChanged ? role : `${role} unchanged`, make)
    some.instances.push(session.identity.instance)
    some.appliedMs.push(appliedMs)
  }
  const rows = parts.ledger.query(query, needed, ({ outbox }) => notDone.has(outbox.session))
  return [...arrived.values(), ...rows]
}
