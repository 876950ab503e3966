import type { Assignment, Life__Output } from '@keeper/proto'
import { toSafe } from '@keeper/proto'
import type { Clock } from '../../base/clock.js'
import { decodeText } from '../../base/codec.js'
import { limits } from '../../base/limits.js'
import { batchesOf } from '../../base/lists.js'
import { withShare } from '../../model/error-periods.js'
import { selectorsOf } from '../../model/metric-selector.js'
import { instanceOf, readStop, roleOf } from '../../model/process.js'
import { hasRecord, isControlPaused, readRecord, readRecords } from '../../model/read.js'
import type { LifeRecord, LifeStateName, SlotRecord } from '../../model/records/control.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordKey } from '../../model/records.js'
import { readRole, roleOfFile } from '../../model/role.js'
import { desiredRole } from '../../model/rollout/record.js'
import type { Member } from '../../node/types.js'
import type { Controller, Reconciler, Scope } from '../../runtime/controller.js'
import { allSettled } from '../../runtime/controller.js'
import type { RecordChange } from '../../runtime/record-watch.js'
import type { Actor, Tx } from '../../runtime/transact.js'
import type { RowLife } from '../../session/stream/row.js'
import type { LocalSessions, Session } from '../../session/stream/session.js'
import { acceptAdvert, advertWaitMs, checkAdvert, hasNewAdvert } from './adverts.js'
import { Arrivals, isArriving } from './arrivals.js'
import { hasGivenBack, isAbout, isResized } from './slots.js'

type Reporting = Session & { readonly life: RowLife }

const isReporting = (session: Session | undefined): session is Reporting => session?.life !== undefined

const recordedKeys = ['state', 'epoch', 'needsSlot', 'reason', 'probeFault'] as const

/**
 * Tracks the lifecycle of this member's processes. It stores their latest reports as `life` records, and sends each
 * process its assignment (slot, stop flag and timeouts). Both are full states, so neither needs a queue, and the next
 * write repairs a failed one.
 */
export class LifecycleTracker implements Controller {
  readonly name = 'lives'
  readonly runsOn = 'every-member'
  readonly watches = ['slot', 'stopped', 'config', 'paused', 'life', 'rollout'] as const
  readonly batchMs = limits.lifeBatchMs
  readonly #member: Member
  readonly #clock: Clock
  readonly #sessions: LocalSessions
  /** The processes whose record may differ from their report. */
  readonly #due = new Set<Reporting>()
  readonly #arrivals = new Arrivals<Reporting>()
  /** The processes whose new metadata or weight is delayed by the rate limit. */
  readonly #advertising = new Set<Reporting>()
  /** Path of a process → the slots whose records name it, by number. */
  readonly #slots = new Map<string, Map<number, SlotRecord>>()
  readonly #awaitedKeepers = new WeakMap<Session, readonly string[]>()
  #wake = (): void => {}

  constructor({ member, clock }: Actor, sessions: LocalSessions) {
    this.#sessions = sessions
    this.#member = member
    this.#clock = clock
  }

  open(scope: Scope): Reconciler {
    this.#wake = scope.wake
    this.#slots.clear()
    for (const { path, kv } of readRecords(this.#member.store, DEFAULT_NAMESPACE, 'slot'))
      this.#slotChanged({ kind: 'slot', path, kv })
    for (const local of this.#sessions.all()) if (isReporting(local)) this.#refresh(local)
    return { changed: (change) => this.#changed(change), reconcile: () => this.#write(scope) }
  }

  /** Handles a lifecycle report from a process. Throws if its metadata or weight is beyond the limits. */
  onReport(session: Session, report: Life__Output): void {
    checkAdvert(report)
    const now = this.#clock.monotonic()
    const before = session.life?.report
    session.life ??= { report, commands: [], assigned: '', stateAt: now }
    const { life } = session
    // `probes` counts the successful probes.
    if (report.probes > life.report.probes) life.probedAt = now
    if (report.state !== life.report.state) life.stateAt = now
    if (!report.sameCommands) life.commands = report.commands
    if (report.errors !== (before?.errors ?? 0)) life.shares = withShare(life.shares, report.errors, now)
    life.report = report
    if (recordedKeys.some((key) => before?.[key] !== report[key])) this.#newState(session as Reporting, before)
    else if (hasNewAdvert(life) && !this.#advertising.has(session as Reporting)) {
      this.#advertising.add(session as Reporting)
      this.#wake()
    }
  }

  detached(session: Session): void {
    if (isReporting(session) && !session.leaving) this.#refresh(session)
  }

  ended(session: Session): void {
    if (!isReporting(session)) return
    this.#due.delete(session)
    this.#arrivals.delete(session)
    this.#advertising.delete(session)
  }

  /** True if the process's record has the state that it reported last. */
  isStateStored({ id, path, life }: Session): boolean {
    const stored = readRecord(this.#member.store, DEFAULT_NAMESPACE, 'life', path)?.record
    return !life || (stored?.session === String(id) && stored.state === stateOf(life.report.state))
  }

  /** Records which keepers hold up the process's drain, so that `keeper ps` shows them at every member. */
  setAwaitedKeepers(session: Session, names: readonly string[]): void {
    if (names.join() === (this.#awaitedKeepers.get(session) ?? []).join()) return
    this.#awaitedKeepers.set(session, names)
    if (isReporting(session) && this.#sessions.at(session.path) === session) this.#refresh(session)
  }

  #newState(local: Reporting, before: Life__Output | undefined): void {
    const { life, path, attachment } = local
    // A report changes an assignment only if a slot names the process.
    if (!before || this.#slots.has(path)) this.#assign(local)
    // A process that has moved is listed as away until its record is written.
    const mayWait = attachment === 1 && !life.hasSlots && isArriving(before, life.report)
    this.#queue(local, mayWait)
  }

  #refresh(local: Reporting): void {
    this.#queue(local, false)
    this.#assign(local)
  }

  #queue(local: Reporting, mayWait: boolean): void {
    const now = this.#clock.monotonic()
    // Write the advert with the new state, so that callers never pick the process by an outdated weight.
    acceptAdvert(local.life, now)
    if (!mayWait) this.#due.add(local)
    if (!mayWait || this.#arrivals.add(local, now)) this.#wake()
  }

  #changed(change: RecordChange): boolean {
    const { kind, path, kv } = change
    const named = (kind === 'slot' ? this.#slotChanged(change) : [path])
      .map((one) => this.#sessions.at(one))
      .filter(isReporting)
    if (kind === 'life') {
      // A write whose outcome was unknown may arrive after the process has reported again.
      const stale = named.filter(({ life }) => !kv || decodeText(kv.value) !== life.planned)
      for (const local of stale) this.#due.add(local)
      return stale.length > 0
    }
    for (const local of named) this.#assign(local)
    // A changed role file or a stop of a whole role affects that role's processes. A pause affects all processes.
    // A `stopped` record is about a whole role if its path has no instance part.
    const role = kind === 'config' ? roleOfFile(path) : kind === 'stopped' && path === roleOf(path) && path
    // A step of a rollout may bring a role file with other selectors.
    const stepped =
      kind === 'rollout' && kv ? decodeRecord('rollout', kv.value).names.flatMap((name) => roleOfFile(name) ?? []) : []
    const roles = role ? [role] : stepped
    if (roles.length > 0 || kind === 'paused')
      for (const local of this.#sessions.all())
        if (isReporting(local) && (kind === 'paused' || roles.includes(roleOf(local.path)))) this.#assign(local)
    return false
  }

  /** Updates the index of slots. Returns the paths of the old and the new holder. */
  #slotChanged({ path, kv, prevKv }: RecordChange): string[] {
    const number = Number(instanceOf(path))
    return [prevKv, kv].flatMap((one) => {
      if (!one) return []
      const record = decodeRecord('slot', one.value)
      const holder = `${roleOf(path)}/${record.instance}`
      const slots = this.#slots.get(holder) ?? new Map<number, SlotRecord>()
      if (one === kv) slots.set(number, record)
      else slots.delete(number)
      if (slots.size > 0) this.#slots.set(holder, slots)
      else this.#slots.delete(holder)
      return [holder]
    })
  }

  /** Returns the process's reported state, and the slots assigned to it as `[number, record]` pairs. */
  #slotsOf({ id, identity, path, life: { report } }: Reporting) {
    const reported = { session: String(id), state: stateOf(report.state), epoch: toSafe(report.epoch) }
    const all = [...(this.#slots.get(path) ?? [])]
    return { reported, slots: all.filter(([, slot]) => isAbout(slot, reported, identity.incarnation)) }
  }

  #assign(local: Reporting): void {
    const assignment = this.#assignmentOf(local)
    const text = JSON.stringify(assignment)
    if (text === local.life.assigned || !local.stream) return
    local.life.assigned = text
    local.life.hasSlots = assignment.hasSlots === true
    local.stream.control({ assignment })
  }

  #assignmentOf(local: Reporting): Assignment {
    const { store } = this.#member
    const role = readRole(store, roleOf(local.path))
    const stopped = readStop(store, local.path)
    const { reported, slots } = this.#slotsOf(local)
    const [number = 0, slot] = slots.find(([, { epoch }]) => !hasGivenBack(reported, epoch)) ?? []
    // A holder gives up a resized or handed-over slot, except while control is paused: no successor would get the slot.
    const resized =
      slot !== undefined &&
      role.slots !== undefined &&
      (number >= role.slots || isResized(slot, role.slots) || slot.handOver === true) &&
      !isControlPaused(store)
    return {
      stopped: stopped !== undefined || resized,
      // `resized` also covers a handover: the process stops only in order to release its slot.
      resized: resized && !stopped,
      atOnce: stopped?.atOnce === true,
      reason: stopped ? `${stopped.author}: ${stopped.reason}` : '',
      hasSlots: role.slots !== undefined,
      slot: number,
      slots: slot?.of ?? role.slots ?? 0,
      epoch: slot?.epoch ?? 0,
      keepWhenCutOff: role.whenCutOff === 'keep',
      startMs: role.startMs,
      drainMs: role.drainMs,
      stopMs: role.stopMs,
      ...selectorsOf(desiredRole(store, local.labels)),
    }
  }

  #recordOf(local: Reporting): LifeRecord {
    const { needsSlot, reason, probeFault } = local.life.report
    const { reported, slots } = this.#slotsOf(local)
    const { session, state, epoch } = reported
    const [slot] = slots.find(([, one]) => one.epoch === epoch) ?? []
    const awaitedKeepers = this.#awaitedKeepers.get(local) ?? []
    return {
      v: 1,
      session,
      state,
      ...(needsSlot && { needsSlot }),
      ...(epoch > 0 && { epoch }),
      ...(slot !== undefined && { slot }),
      ...(reason !== '' && { reason: reason.slice(0, limits.reasonBytesMax) }),
      ...(probeFault !== '' && { probeFault: probeFault.slice(0, limits.reasonBytesMax) }),
      ...(!local.connected && !local.leaving && { away: true }),
      ...(awaitedKeepers.length > 0 && { awaitedKeepers }),
      ...local.life.advert?.value,
    }
  }

  /** Accepts the new adverts that the rate limit allows. Returns the monotonic time at which the next one is allowed. */
  #acceptAdverts(): number {
    const now = this.#clock.monotonic()
    let nextAt = Number.POSITIVE_INFINITY
    for (const local of this.#advertising) {
      const waitMs = advertWaitMs(local.life, now)
      if (waitMs > 0) nextAt = Math.min(nextAt, now + waitMs)
      else {
        acceptAdvert(local.life, now)
        this.#advertising.delete(local)
        this.#due.add(local)
      }
    }
    return nextAt
  }

  async #write({ transact }: Scope): Promise<number> {
    const advertsAt = this.#acceptAdverts()
    for (const local of this.#due) this.#arrivals.delete(local)
    const arrivals = this.#arrivals.take(this.#clock.monotonic())
    const due = [...this.#due, ...arrivals.due]
    this.#due.clear()
    const write = (batch: readonly Reporting[]): Promise<void> =>
      transact((tx) => {
        for (const local of batch) this.#plan(tx, local)
      })
    try {
      await allSettled(batchesOf(due, limits.holdersPerTxnMax).map(write))
    } catch (thrown) {
      for (const local of due) if (this.#sessions.at(local.path) === local) this.#due.add(local)
      throw thrown
    }
    return Math.max(0, Math.min(advertsAt, arrivals.nextAt) - this.#clock.monotonic())
  }

  /**
   * Writes a process's `life` record, but only if its stream here is the session's newest (`attachment` identifies it).
   * A member that resumes after a pause sees broken streams, and would otherwise mark processes as disconnected that
   * have moved to another member.
   */
  #plan(tx: Tx, local: Reporting): void {
    const { id, attachment, path } = local
    const stored = tx.store.get('system', recordKey(DEFAULT_NAMESPACE, 'life', path))
    const record = withTimes(this.#recordOf(local), stored && decodeRecord('life', stored.value), tx.wallMs)
    local.life.planned = JSON.stringify(record)
    if (stored && decodeText(stored.value) === local.life.planned) return
    if (tx.get('session', record.session)?.attachment !== attachment) return
    tx.set('life', path, record, id)
    // The instance is no longer unknown, and must not become so again when this process leaves.
    if (hasRecord(tx.store, 'silent', path)) tx.set('silent', path, undefined)
  }
}

/** Adds the fields that health checks need: when a fault began, and the failure that preceded this start. */
function withTimes(record: LifeRecord, stored: LifeRecord | undefined, nowMs: number): LifeRecord {
  const before = stored?.session === record.session ? stored : undefined
  const lastReason = record.state === 'starting' ? (before?.reason ?? before?.lastReason) : undefined
  const next = { ...record, ...(lastReason !== undefined && { lastReason }) }
  // Says which of three faults are present: a disconnection, a probe fault, a failed start.
  const faultsOf = (life: LifeRecord | undefined): string =>
    [life?.away, life?.probeFault, life?.reason ?? life?.lastReason].map((one) => one !== undefined).join()
  const sinceWallMs = faultsOf(next) === faultsOf(before) ? before?.sinceWallMs : nowMs
  const isSameFailure = before?.reason === record.reason && before?.epoch === record.epoch
  return {
    ...next,
    ...(record.reason !== undefined && { failedWallMs: (isSameFailure && before?.failedWallMs) || nowMs }),
    ...(sinceWallMs !== undefined && { sinceWallMs }),
  }
}

const stateOf = (state: Life__Output['state']): LifeStateName =>
  String(state).replace('LIFE_STATE_', '').toLowerCase() as LifeStateName

export const wireStateOf = (state: LifeStateName): `LIFE_STATE_${Uppercase<LifeStateName>}` =>
  `LIFE_STATE_${state.toUpperCase() as Uppercase<LifeStateName>}`
