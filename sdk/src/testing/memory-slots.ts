import type { Assignment } from '@keeper/proto/wire'
import { invalidArgument } from '../arguments.js'
import type { Idle } from './idle.js'
import type { Peer } from './memory-transport.js'
import type { Process, Processes } from './processes.js'
import type { RoleFile } from './role-files.js'

export interface TestSlot {
  readonly slot: number
  /** Default: greater than all before. */
  readonly epoch?: number
  /** How many slots the role has. Default: as its role file says, or just enough. */
  readonly of?: number
}

interface HeldSlot {
  readonly number: number
  readonly epoch: number
  readonly of: number
  /** True if the test assigned the slot. */
  readonly isScripted?: boolean
  /** True if the test revoked the slot. It becomes free when the process has stopped. */
  readonly isTaken?: boolean
  /** True if the holder was unhealthy, and must give the slot to a standby. */
  readonly isHandedOver?: boolean
}

/** The newest holder of a slot. */
interface Newest {
  readonly incarnation: string
  readonly held: HeldSlot
}

export class MemorySlots {
  /** If true, only the test assigns slots, in every role. */
  isManual = false
  readonly #processes: Processes
  readonly #idle: Idle
  readonly #fileOf: (role: string) => RoleFile
  /** An entry outlives its session until `Processes.isOver` is true. */
  readonly #held = new Map<Process, HeldSlot>()
  /** By `cluster/role/number`. */
  readonly #newest = new Map<string, Newest>()
  /** Roles in which the test has given a slot, with their number of slots. From then on only the test gives them. */
  readonly #scripted = new Map<string, number>()
  /** Set by the test: whether a process needs a slot to start. A process with an entry gets no slot automatically. */
  readonly #needsSlot = new WeakMap<Process, boolean>()
  /** The processes that had to hand their last slot over. */
  readonly #handedOver = new WeakSet<Process>()
  readonly #lastSent = new WeakMap<Peer, string>()
  #isFilling = false

  constructor(processes: Processes, idle: Idle, fileOf: (role: string) => RoleFile) {
    this.#processes = processes
    this.#idle = idle
    this.#fileOf = fileOf
    processes.onChange(() => this.#reconcile())
  }

  /** How many slots a role has; 0: none. */
  countOf(role: string): number {
    return this.#scripted.get(role) ?? this.#fileOf(role).slots ?? 0
  }

  heldBy(process: Process): HeldSlot | undefined {
    return this.#held.get(process)
  }

  /** Whether a process is on standby for a slot that it will not get. */
  isWaiting(process: Process): boolean {
    const { role, state, needsSlot } = process
    const { hasSlots, epoch } = this.#assignmentOf(process)
    const settled = this.#holdersOf(role).filter(([one, held]) => one.state === 'active' && !this.#isResized(one, held))
    const mayGetOne = this.#isAutomatic(role) && settled.length < this.countOf(role)
    return state === 'standby' && (hasSlots || needsSlot) && epoch === 0 && !mayGetOne
  }

  /** Only the test gives the slots of this role from now on. */
  script(role: string, { slot, of }: TestSlot): void {
    this.#scripted.set(role, of ?? Math.max(this.countOf(role), slot + 1))
  }

  /** Assigns a slot. If the test gave it to another process before, that one keeps it too, to simulate two holders. */
  give(process: Process, { slot: number, epoch }: TestSlot): void {
    const before = this.#held.get(process)
    // Keep the assignment if the slot matches and so does the epoch. If the test gave no epoch, keep an automatic one.
    const isKept = before?.number === number && (epoch === undefined ? !before.isScripted : epoch === before.epoch)
    if (!isKept && epoch !== undefined && epoch <= Math.max(process.epoch, before?.epoch ?? 0))
      throw invalidArgument(
        `epoch ${epoch} is over: ${process.identity.instance} has had a slot with this epoch or a greater one`,
      )
    for (const [other, held] of this.#holdersOf(process.role))
      if (other !== process && held.number === number && !held.isScripted) this.#free(other)
    this.#needsSlot.set(process, true)
    const of = this.countOf(process.role)
    if (isKept) this.#held.set(process, { ...before, isScripted: true })
    else this.#hold(process, { number, epoch: this.#processes.nextEpoch(epoch), of, isScripted: true })
  }

  /** Lets a process start: in a free slot if its role's slots are assigned automatically, otherwise without one. */
  admit(process: Process): void {
    if (this.#isAutomatic(process.role)) {
      this.#needsSlot.delete(process)
      return
    }
    this.#needsSlot.set(process, false)
    this.#withdraw(process)
  }

  /** The process loses its slot, and gets none until `give` or `admit`. */
  take(process: Process): void {
    this.#needsSlot.set(process, true)
    this.#withdraw(process)
  }

  #withdraw(process: Process): void {
    const held = this.#held.get(process)
    if (held) this.#held.set(process, { ...held, isTaken: true })
  }

  #isAutomatic(role: string): boolean {
    return !this.isManual && !this.#scripted.has(role) && this.countOf(role) > 0
  }

  /** Whether the slot was assigned under another number of slots. Slots that the test gives are never resized. */
  #isResized({ role }: Process, { of, isScripted }: HeldSlot): boolean {
    return !isScripted && !this.#scripted.has(role) && of !== this.countOf(role)
  }

  #reconcile(): void {
    for (const [process, { epoch }] of this.#held)
      if (hasGivenBack(process, epoch) || this.#processes.isOver(process)) this.#free(process)
    const all = this.#processes.all()
    for (const process of all) this.#restore(process)
    // A test expects a process without `needsSlot` to start at once.
    // Epoch 0 means that it has not had a slot yet.
    for (const [one, number] of this.#vacancies()) if (!one.needsSlot && one.epoch === 0) this.#assign(one, number)
    this.#handOver()
    if (!this.#isFilling && this.#vacancies().length > 0) void this.#fill()
    for (const process of all) this.#sendAssignment(process)
  }

  /** With `whenCutOff: keep`, a holder that returns with a new session keeps its slot, unless it was reassigned. */
  #restore(process: Process): void {
    if (process.epoch === 0 || this.#held.has(process) || hasGivenBack(process, process.epoch)) return
    if (this.#fileOf(process.role).whenCutOff !== 'keep') return
    const isOwn = ({ incarnation, held }: Newest): boolean =>
      incarnation === process.identity.incarnation && held.epoch === process.epoch
    const own = [...this.#newest.values()].find(isOwn)
    if (own) this.#held.set(process, own.held)
  }

  /** Fills free slots once the test is idle, because it may still assign them itself, or a standby may be leaving. */
  async #fill(): Promise<void> {
    this.#isFilling = true
    await this.#idle.reached()
    this.#isFilling = false
    for (const [process, number] of this.#vacancies()) this.#assign(process, number)
    this.#processes.changed()
  }

  #assign(holder: Process, number: number): void {
    this.#hold(holder, { number, epoch: this.#processes.nextEpoch(), of: this.countOf(holder.role) })
  }

  /** Tells each unhealthy holder to give its slot back, if a sound standby is left for it. */
  #handOver(): void {
    for (const [holder, held] of this.#held) {
      if (holder.probeFault === '' || held.isHandedOver) continue
      const { role } = holder
      const sound = this.#standbys().filter((one) => one.role === role && one.reason === '')
      const needed = this.#freeSlots(role).length + this.#holdersOf(role).filter(([, one]) => one.isHandedOver).length
      if (sound.length <= needed) continue
      this.#held.set(holder, { ...held, isHandedOver: true })
      this.#handedOver.add(holder)
    }
  }

  /** The candidates for slots, oldest session first. Those that have failed to start or have handed over come last. */
  #standbys(): Process[] {
    const rankOf = (one: Process): number => 2 * Number(one.reason !== '') + Number(this.#handedOver.has(one))
    return this.#processes
      .all()
      .filter((one) => one.state === 'standby' && one.peer && !one.isStopped && this.#isAutomatic(one.role))
      .filter((one) => !this.#held.has(one) && !this.#needsSlot.has(one) && one.probeFault === '')
      .sort((a, b) => rankOf(a) - rankOf(b) || Number(a.sessionId) - Number(b.sessionId))
  }

  /** Pairs standbys with free slots. */
  #vacancies(): (readonly [Process, number])[] {
    const standbys = this.#standbys()
    const free = new Map([...new Set(standbys.map(({ role }) => role))].map((role) => [role, this.#freeSlots(role)]))
    return standbys.flatMap((one) => (free.get(one.role)?.splice(0, 1) ?? []).map((number) => [one, number] as const))
  }

  /** Returns a role's free slot numbers. After a resize, none is free until all earlier holders are gone. */
  #freeSlots(role: string): number[] {
    const holders = this.#holdersOf(role)
    if (holders.some(([process, held]) => this.#isResized(process, held))) return []
    const taken = new Set(holders.map(([, { number }]) => number))
    return [...Array(this.countOf(role)).keys()].filter((number) => !taken.has(number))
  }

  #holdersOf(role: string): [Process, HeldSlot][] {
    return [...this.#held].filter(([process]) => process.role === role)
  }

  #hold(process: Process, held: HeldSlot): void {
    this.#free(process)
    this.#handedOver.delete(process)
    this.#held.set(process, held)
    this.#newest.set(`${process.role}/${held.number}`, { incarnation: process.identity.incarnation, held })
    this.#emit('slot.taken', process, held)
  }

  #free(process: Process): void {
    const held = this.#held.get(process)
    this.#held.delete(process)
    if (held && process.ended !== 'replaced') this.#emit('slot.free', process, held)
  }

  #emit(kind: 'slot.taken' | 'slot.free', { role, identity }: Process, { number, epoch }: HeldSlot): void {
    const { instance } = identity
    const labels = kind === 'slot.taken' ? identity.labels : {}
    this.#processes.emit(`slot/${role}/${number}`, { kind, role, instance, slot: { number, epoch }, labels })
  }

  #sendAssignment(process: Process): void {
    const { peer, hasReported } = process
    if (!peer || !hasReported) return
    const assignment = this.#assignmentOf(process)
    const text = JSON.stringify(assignment)
    if (this.#lastSent.get(peer) === text) return
    this.#lastSent.set(peer, text)
    peer.send({ assignment })
  }

  #assignmentOf(process: Process): Assignment {
    const file = this.#fileOf(process.role)
    const given = this.#held.get(process)
    const held = given?.isTaken ? undefined : given
    // As with a real keeper, `resized` also covers a handover.
    const isResized = held !== undefined && (this.#isResized(process, held) || held.isHandedOver === true)
    return {
      stopped: process.isStopped || isResized,
      resized: isResized && !process.isStopped,
      hasSlots: this.#needsSlot.get(process) ?? (!this.isManual && file.slots !== undefined),
      slot: held?.number ?? 0,
      epoch: held?.epoch ?? 0,
      slots: held?.of ?? 0,
      keepWhenCutOff: file.whenCutOff === 'keep',
      startMs: file.start ?? 0,
      drainMs: file.drain ?? 0,
      stopMs: file.stop ?? 0,
    }
  }
}

/** Whether the process has released the slot of this epoch: it reports a later one, or that one while inactive. */
const hasGivenBack = ({ state, epoch: reported }: Process, epoch: number): boolean =>
  reported > epoch || (reported === epoch && (state === 'standby' || state === 'joined'))
