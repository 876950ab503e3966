/** Turns applied log entries that change configs or secrets into pushes. */

import { isDeepStrictEqual } from 'node:util'
import type { CancelTimer, MonotonicMs } from '../../../base/clock.js'
import { keepsConfigs } from '../../../model/placements.js'
import { isAgentsSession, pathOf, roleOf } from '../../../model/process.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { isAllStartOnly, readRole, roleOfFile } from '../../../model/role.js'
import { changesOf, type NamespacedChange } from '../../../runtime/record-watch.js'
import type { AppliedEntry } from '../../../store/types.js'
import type { Interest } from './interest.js'
import type { Outbox, Subscription } from './outbox.js'
import type { PushParts } from './parts.js'
import { StaggeredDeliveries } from './staggering.js'

/**
 * For each interest (a config with its subscribers on this member): whether the log entry changed the config record,
 * or only a secret that the config references.
 */
type Changed = Map<Interest<Subscription>, 'record' | 'secret'>

export class ValueChanges {
  readonly #parts: PushParts
  readonly #outboxes: () => Iterable<Outbox>
  readonly #stops: readonly (() => void)[]
  readonly #staggered: StaggeredDeliveries<Outbox>
  /** Processes that wait for a delta or a spelling. */
  readonly #waiting = new Set<Outbox>()
  /** Processes whose push goes on in the next turn of the event loop. */
  #paused = new Set<Outbox>()
  /** The processes that keep their pre-restore configs. See `updateKeepsConfigs`. */
  readonly #kept = new Set<Outbox>()
  #cancelPause: CancelTimer = () => {}

  constructor(parts: PushParts, outboxes: () => Iterable<Outbox>) {
    this.#parts = parts
    this.#outboxes = outboxes
    this.#staggered = new StaggeredDeliveries<Outbox>(parts.clock, (outbox) => {
      this.pump(outbox)
      parts.ledger.changed()
    })
    parts.cache.onDeltas = () => this.#safely(() => this.#pumpWaiting())
    parts.cache.spellings.onReady = parts.cache.onDeltas
    this.#stops = [
      parts.member.onApplied((applied) => this.#safely(() => this.#onApplied(applied))),
      parts.member.onReplaced(() => this.#safely(() => this.#readAll())),
    ]
  }

  stop(): void {
    for (const stop of this.#stops) stop()
    this.#staggered.close()
    this.#parts.cache.spellings.close()
    this.#cancelPause()
  }

  /**
   * Updates `outbox.keepsConfigs`. After a restore, a process keeps its configs for as long as it runs a different
   * program from the one in the snapshot, because the restored configs may not fit it.
   */
  updateKeepsConfigs(outbox: Outbox): void {
    const { member, storeEpoch } = this.#parts
    const { identity, labels } = outbox.session
    const path = pathOf(identity)
    outbox.keepsConfigs = keepsConfigs(member.store, storeEpoch, path, labels)
    if (outbox.keepsConfigs) this.#kept.add(outbox)
    else this.#kept.delete(outbox)
  }

  updateStartOnly(outbox: Outbox): void {
    outbox.isAllStartOnly = this.#isAllStartOnly(outbox)
  }

  #isAllStartOnly({ session: { namespace, path, identity } }: Outbox): boolean {
    const role = readRole(this.#parts.member.store, roleOf(path))
    return namespace === DEFAULT_NAMESPACE && isAllStartOnly(role, isAgentsSession(identity))
  }

  ended(outbox: Outbox): void {
    this.#kept.delete(outbox)
  }

  /** Sends a process what it lacks. A failure ends its own stream and no other. */
  pump(outbox: Outbox): void {
    const { cache, clock, logger } = this.#parts
    const { session } = outbox
    try {
      const waitedFor = outbox.dueAt
      outbox.pump(cache, clock.wall(), clock.monotonic())
      // `waitsSince` is 0 unless the process waits for a delta. `dueAt` is 0 unless its push is staggered.
      if (session.connected && outbox.waitsSince > 0) this.#waiting.add(outbox)
      if (outbox.paused && session.takesFrames) this.#scheduleResume(outbox)
      if (outbox.dueAt > 0 && outbox.dueAt !== waitedFor) this.#staggered.add(outbox, outbox.dueAt)
    } catch (err) {
      logger.error({ err, instance: session.identity.instance }, 'a push failed')
      session.stream?.end()
    }
  }

  /** Resumes all paused pushes together, because they share chunks that are cached for one turn of the event loop. */
  #scheduleResume(outbox: Outbox): void {
    if (this.#paused.size === 0)
      this.#cancelPause = this.#parts.clock.setTimer(0, () => {
        const paused = this.#paused
        this.#paused = new Set()
        for (const each of paused) this.pump(each)
      })
    this.#paused.add(outbox)
  }

  #pumpWaiting(): void {
    const waiting = [...this.#waiting]
    this.#waiting.clear()
    for (const outbox of waiting) this.pump(outbox)
    this.#parts.ledger.changed()
  }

  /** Reads all values again after a snapshot replaced the store, which emits no events. */
  #readAll(): void {
    const { index, cache, ledger } = this.#parts
    cache.clear()
    for (const interest of index.all()) this.#refresh(interest)
    for (const outbox of [...this.#kept.values()]) this.updateKeepsConfigs(outbox)
    for (const outbox of this.#outboxes()) {
      this.updateStartOnly(outbox)
      this.pump(outbox)
    }
    ledger.changedAll()
  }

  #onApplied(applied: AppliedEntry): void {
    const changed: Changed = new Map()
    const roles = new Set<string>()
    for (const one of changesOf(applied.events).all) this.#collectChange(one, changed, roles)
    const ofRoles =
      roles.size === 0 ? [] : [...this.#outboxes()].filter(({ session }) => roles.has(roleOf(session.path)))
    // A role's `onChange: restart` counts for the change set that adds it, and for the one that removes it.
    for (const outbox of ofRoles) outbox.isAllStartOnly ||= this.#isAllStartOnly(outbox)
    if (changed.size > 0) this.#fanOut(changed, applied.wallMs)
    for (const outbox of ofRoles) if (outbox.isAllStartOnly) this.updateStartOnly(outbox)
  }

  /** `roles` gets the roles whose file the event changes. */
  #collectChange({ namespace, change: { kind, path } }: NamespacedChange, changed: Changed, roles: Set<string>): void {
    const { index, ledger } = this.#parts
    if (kind === 'config') {
      const interest = index.find(namespace, path)
      if (interest) changed.set(interest, 'record')
      const role = roleOfFile(path)
      if (role !== undefined) roles.add(role)
    } else if (kind === 'rollout') {
      for (const interest of index.all()) if (interest.rollout === path) changed.set(interest, 'record')
    } else if (kind === 'secret') {
      for (const interest of index.all()) {
        const isNamed = interest.namespace === namespace && interest.secrets.has(path)
        if (isNamed && !changed.has(interest)) changed.set(interest, 'secret')
      }
    } else if (kind === 'placement') {
      // A new placement may change the process's program, and so end the keeping of its pre-restore configs.
      for (const outbox of this.#kept) {
        if (outbox.session.path !== path) continue
        this.updateKeepsConfigs(outbox)
        this.pump(outbox)
      }
    } else if (kind === 'session') ledger.changedAll()
  }

  /** Sends each affected process one push with everything that the log entry changed for it. */
  #fanOut(changed: Changed, wallMs: number): void {
    this.#parts.cache.clear(new Set(Array.from(changed.keys(), ({ name }) => name)))
    const now = this.#parts.clock.monotonic()
    // The delta that a process waits for may have been cancelled by a newer value.
    const touched = new Set<Outbox>(this.#waiting)
    this.#waiting.clear()
    for (const [interest, what] of changed) {
      this.#safely(() => (what === 'record' ? this.#refresh(interest, wallMs, now) : interest.refresh()))
      interest.ledgerDirty = true
      for (const { members } of interest.groups.values())
        for (const { lacksTarget, outbox } of members) if (outbox.session.connected && lacksTarget) touched.add(outbox)
    }
    for (const outbox of touched) this.pump(outbox)
    this.#parts.ledger.changed()
  }

  /** As `Interest.refresh`. New selectors go to all subscribers, also to those whose value stays. */
  #refresh(interest: Interest<Subscription>, wallMs?: number, appliedAt?: MonotonicMs): void {
    const before = interest.selectors
    interest.refresh(wallMs, appliedAt)
    if (isDeepStrictEqual(before, interest.selectors)) return
    const frame = { subscribed: { selectors: [{ name: interest.name, labels: interest.selectors }] } }
    for (const { members } of interest.groups.values())
      for (const { outbox } of members)
        if (outbox.support.takesSelectors && outbox.find(interest.name)) outbox.session.stream?.control(frame)
  }

  /** Logs errors instead of throwing, so that a bad record or listener cannot stop the member from applying entries. */
  #safely(act: () => void): void {
    try {
      act()
    } catch (err) {
      this.#parts.logger.error({ err }, 'an applied entry could not be processed completely')
    }
  }
}
