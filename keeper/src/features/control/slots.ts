/** Assigns the slots of each role to its standbys. */

import { limits } from '../../base/limits.js'
import { nextEpoch } from '../../model/epoch.js'
import type { LiveProcess } from '../../model/process.js'
import { instanceOf, probeFaultOf, readProcess, roleOf } from '../../model/process.js'
import { hasRecord, isControlPaused, readPaths, readRecords } from '../../model/read.js'
import type { LifeRecord, SlotRecord } from '../../model/records/control.js'
import type { InstanceRecord } from '../../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { readRole, readRoleNames, roleFileName, roleOfFile } from '../../model/role.js'
import type { Controller } from '../../runtime/controller.js'
import { allSettled } from '../../runtime/controller.js'
import type { Actor, Tx } from '../../runtime/transact.js'
import type { StoreReader } from '../../store/types.js'
import type { SessionEnds } from './holders.js'
import { isProcessOf } from './holders.js'
import { UntakenSlots } from './untaken-slots.js'

type Reported = Pick<LifeRecord, 'session' | 'state' | 'epoch'>

/** Whether a process has released the slot that it got with `epoch`. Each slot that it gets has a greater epoch. */
export const hasGivenBack = ({ state, epoch: reportedEpoch = 0 }: Reported, epoch: number): boolean =>
  reportedEpoch > epoch || (reportedEpoch === epoch && (state === 'standby' || state === 'joined'))

/**
 * Whether a lifecycle report refers to this slot. A report from a later session of the same process does so only if
 * its epoch is at least the slot's.
 */
export const isAbout = (slot: SlotRecord, life: Reported, incarnation: string): boolean =>
  slot.session === life.session || (isProcessOf(slot, life.session, incarnation) && (life.epoch ?? 0) >= slot.epoch)

/** Whether the slot was assigned under another slot count. If so, clients and the holder disagree about its keys. */
export const isResized = (slot: SlotRecord, slots: number): boolean => (slot.of ?? slots) !== slots

interface Slot {
  readonly path: string
  readonly number: number
  readonly record: SlotRecord
  /** The holder's lifecycle report; undefined if the holder has no session. */
  readonly life: LifeRecord | undefined
  /** True if the holder's health check fails. */
  readonly isUnhealthy: boolean
  /** Set if an agent held the slot for a program that has joined by itself since. */
  readonly heir: InstanceRecord | undefined
}

const readSlots = (store: StoreReader, role: string): Slot[] =>
  readRecords(store, DEFAULT_NAMESPACE, 'slot', role).map(({ path, record }) => {
    const process = readProcess(store, `${role}/${record.instance}`)
    const { live, life, run } = process
    const isHolders = live && life && isAbout(record, life, live.identity.incarnation)
    const isInherited = run?.slotHeir?.epoch === record.epoch && run.slotHeir.session === live?.session
    return {
      path,
      number: Number(instanceOf(path)),
      record,
      life: isHolders ? life : undefined,
      isUnhealthy: isHolders === true && probeFaultOf(process) !== undefined,
      heir: isInherited ? live : undefined,
    }
  })

/** The slot count by which clients find a key's holder. A new count takes effect only while control is not paused. */
export function slotsInForce(store: StoreReader, role: string): number {
  const { slots = 0 } = readRole(store, role)
  if (slots === 0 || !isControlPaused(store)) return slots
  const [newest] = readRecords(store, DEFAULT_NAMESPACE, 'slot', role).sort((a, b) => b.record.epoch - a.record.epoch)
  return newest?.record.of ?? slots
}

export function vacantSlotsOf(store: StoreReader, role: string): number[] {
  const held = readSlots(store, role).filter(({ record, life }) => life && !hasGivenBack(life, record.epoch))
  const numbers = new Set(held.map(({ number }) => number))
  return Array.from({ length: slotsInForce(store, role) }, (_, number) => number).filter((one) => !numbers.has(one))
}

export const vacantSlots = (store: StoreReader): number =>
  readRoleNames(store).reduce((sum, role) => sum + vacantSlotsOf(store, role).length, 0)

export const slotController = (actor: Actor, ends: SessionEnds): Controller => ({
  name: 'slots',
  runsOn: 'leader',
  watches: ['life', 'instance', 'slot', 'stopped', 'config', 'paused', 'run'],
  open({ transact, signal }) {
    const { store } = actor.member
    const untaken = new UntakenSlots(actor)
    signal.addEventListener('abort', () => untaken.close(), { once: true })
    const due = new Set(readRoleNames(store))
    const fill = async (role: string): Promise<number> => {
      // `waitMs` stays 0 if the transaction fails, so the role stays due.
      let waitMs = 0
      due.delete(role)
      try {
        const plan = await transact((tx) => planSlots(tx, role, ends))
        waitMs = signal.aborted ? plan.waitMs : Math.min(plan.waitMs, untaken.update(role, plan.untaken))
        return waitMs
      } finally {
        if (Number.isFinite(waitMs)) due.add(role)
      }
    }
    return {
      changed({ kind, path }) {
        if (kind === 'run' && readRole(store, roleOf(path)).slots === undefined) return due.size > 0
        const roles = kind === 'paused' ? readRoleNames(store) : [kind === 'config' ? roleOfFile(path) : roleOf(path)]
        for (const role of roles) if (role !== undefined) due.add(role)
        return due.size > 0
      },
      reconcile: async () => Math.min(...(await allSettled([...due].map(fill)))),
    }
  },
})

interface SlotPlan {
  /** The time until the next holder's TTL or demotion ends. */
  readonly waitMs: number
  /** The sessions that have not taken up their slot, if a standby without a fault could. */
  readonly untaken: readonly string[]
}

/** Assigns free slots and updates the other slot records. */
function planSlots(tx: Tx, role: string, ends: SessionEnds): SlotPlan {
  const { store } = tx
  const { slots } = readRole(store, role)
  if (slots === undefined) return { waitMs: Number.POSITIVE_INFINITY, untaken: [] }
  tx.dependOn('config', roleFileName(role))
  const all = readSlots(store, role).map((slot) => {
    const { life, record } = slot
    // `waitMs` is how long the holder may still work: 0 if the slot is free, and infinite while the holder lives.
    const waitMs = life ? (hasGivenBack(life, record.epoch) ? 0 : Number.POSITIVE_INFINITY) : ends.waitMs(record)
    return { ...slot, waitMs }
  })
  const taken = all.filter(({ waitMs }) => waitMs > 0)
  // A key must not have two holders, so a resize waits until all old holders have stopped.
  const isResizing = taken.some(({ record }) => isResized(record, slots))
  const numbers = new Set(taken.map(({ number }) => number))
  const free = Array.from({ length: slots }, (_, number) => number).filter((number) => !numbers.has(number))
  const unhealthy = taken.filter(({ isUnhealthy }) => isUnhealthy)
  const untaken = taken.filter(isUntaken)
  const canAssign = free.length + unhealthy.length + untaken.length > 0 && !isResizing && !tx.get('paused', 'control')
  const candidates = canAssign ? candidatesOf(store, role, taken, all) : []
  const next = candidates.slice(0, Math.min(free.length, limits.holdersPerTxnMax))
  // An unhealthy holder is better than none, so it stops only for a standby without a fault.
  const standbys = candidates.filter((one) => !hasFault(one)).length
  // `spare` counts the standbys that neither a free slot nor a pending handover needs.
  const spare = standbys - free.length - taken.filter(({ record }) => record.handOver).length
  const handingOver = new Set(
    unhealthy
      .filter(({ record }) => !record.handOver)
      .slice(0, Math.max(0, spare))
      .map(({ number }) => number),
  )
  const usedEpochs = [...all.map(({ record }) => record.epoch), ...next.map(({ life }) => life.epoch ?? 0)]
  const epoch = nextEpoch(store, tx, tx.wallMs, usedEpochs)
  const given = new Set<number>()
  const give = (number: number, { session, identity }: InstanceRecord, of: number): void => {
    tx.dependOn('life', `${role}/${identity.instance}`)
    tx.set('slot', `${role}/${number}`, {
      v: 1,
      epoch: epoch + given.size,
      instance: identity.instance,
      session,
      incarnation: identity.incarnation,
      ttlMs: (store.lease('system', BigInt(session))?.ttlSeconds ?? 0) * 1_000,
      sinceWallMs: tx.wallMs,
      of,
    })
    given.add(number)
  }
  for (const [at, { live }] of next.entries()) give(free[at] as number, live, slots)
  // The heir is the process that holds the slot already, so it waits neither for a TTL nor for the end of a pause.
  for (const { number, record, heir } of taken)
    if (heir && given.size < limits.holdersPerTxnMax) give(number, heir, record.of ?? slots)
  for (const { path, number, record, life, waitMs } of all) {
    // Clear `session` once the holder has provably ended, because the next leader will not have seen that end.
    const session = waitMs === 0 ? '' : (life?.session ?? record.session)
    const handOver = handingOver.has(number)
    const isCurrent = session === record.session && record.of !== undefined && !handOver
    if (!given.has(number) && !isCurrent && tx.puts.length < limits.holdersPerTxnMax) {
      tx.set('slot', path, { ...record, session, of: record.of ?? slots, ...(handOver && { handOver }) })
      if (handOver) demote(tx, `${role}/${record.instance}`)
    }
  }
  const replaceable = untaken.slice(0, Math.max(0, spare))
  return {
    waitMs: Math.min(...taken.map(({ waitMs }) => waitMs), endDemotions(tx, role, taken)),
    untaken: replaceable.map(({ record }) => record.session),
  }
}

/** Records that the holder was unhealthy, because as a standby it runs no program and so looks healthy. */
function demote(tx: Tx, path: string): void {
  tx.set('demoted', path, { v: 1, sinceWallMs: tx.get('demoted', path)?.sinceWallMs ?? tx.wallMs, wallMs: tx.wallMs })
}

/** Ends the demotion of the holders that have stayed healthy. Returns the time until the next one ends. */
function endDemotions(tx: Tx, role: string, taken: readonly Slot[]): number {
  const demoted = new Set(readPaths(tx.store, DEFAULT_NAMESPACE, 'demoted', role))
  let waitMs = Number.POSITIVE_INFINITY
  for (const { record, life, isUnhealthy } of taken) {
    const path = `${role}/${record.instance}`
    if (!demoted.has(path) || life?.state !== 'active' || isUnhealthy || record.handOver) continue
    const leftMs = record.sinceWallMs + limits.demotedMs - tx.wallMs
    if (leftMs > 0) waitMs = Math.min(waitMs, leftMs)
    else {
      // One at a time keeps the transaction small.
      tx.set('demoted', path, undefined)
      return 0
    }
  }
  return waitMs
}

/** True if the holder still stands by, and has not reported the slot's epoch. */
const isUntaken = ({ life, record }: Slot): boolean => life?.state === 'standby' && (life.epoch ?? 0) < record.epoch

type Standby = LiveProcess & { readonly life: LifeRecord }

/** Whether a standby's last start or its health check has failed. */
const hasFault = (standby: Standby): boolean => standby.life.reason !== undefined || probeFaultOf(standby) !== undefined

/** The standby processes, oldest first. Then come the demoted ones, those that just handed over, and those with a fault. */
function candidatesOf(store: StoreReader, role: string, taken: readonly Slot[], all: readonly Slot[]): Standby[] {
  const holders = new Set(taken.map(({ record, life, heir }) => heir?.session ?? life?.session ?? record.session))
  const handedOver = new Set(all.flatMap(({ record }) => (record.handOver ? [`${role}/${record.instance}`] : [])))
  const rankOf = (standby: Standby): number =>
    hasFault(standby) ? 3 : handedOver.has(standby.path) ? 2 : Number(hasRecord(store, 'demoted', standby.path))
  // A standby reports a fault of its own only while a callback hangs, and would refuse the slot.
  return readRecords(store, DEFAULT_NAMESPACE, 'life', role)
    .filter(({ record }) => record.state === 'standby' && !record.away && !holders.has(record.session))
    .filter(({ record }) => record.probeFault === undefined)
    .sort((a, b) => a.kv.createRevision - b.kv.createRevision)
    .flatMap(({ path }) => {
      const process = readProcess(store, path)
      const { live, life, stopped } = process
      return live && life && !stopped ? [{ ...process, live, life }] : []
    })
    .sort((a, b) => rankOf(a) - rankOf(b))
}
