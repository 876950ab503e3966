import type { KeeperError } from '../../../keeper/src/base/errors.js'
import type { StreamHandler } from '../../../keeper/src/session/grpc/types.js'
import { MachineClock } from '../machine-clock.js'
import { Pipe } from '../pipe.js'
import type { SimProcess } from '../process.js'
import type { Owner } from '../virtual-time.js'
import type { Fleet } from './fleet.js'
import type { SimKeeper } from './keeper.js'
import type { Service } from './service.js'

/** What a client asks for when it connects, and what it is told. */
export interface Dial {
  readonly endpoint: string
  readonly owner: Owner
  /** Opens the keeper's end. */
  accept(keeper: SimKeeper, pipe: Pipe): Promise<StreamHandler | undefined>
  /** The kernel of the keeper's host has the connection. Only a keeper with an event loop lets it wait there. */
  onConnected?(): void
  onReached?(): void
  onBytes(bytes: Uint8Array): void
  /** `reset`: the connection broke, or no keeper listens. */
  onClosed(why: KeeperError | 'reset' | undefined): void
}

/** The client's end of a connection. */
export interface Line {
  send(bytes: Uint8Array): void
  /** Closes it behind all that was sent. */
  end(): void
  /** Closes it at once. The client is told nothing more. */
  cancel(): void
}

interface Open {
  readonly keeper: SimProcess | undefined
  readonly owner: Owner
  /** Its packets vanish. */
  isSwallowed: boolean
  /** Both ends learn that the connection is gone, unless its packets vanish. */
  reset(): void
  /** Its packets vanish from now on. */
  swallow(): void
}

/** A machine for clients of the keepers: its clocks, its processes and their connections. */
export class Computer {
  readonly fleet: Fleet
  readonly name: string
  readonly clock: MachineClock
  /** The living ones, by pid. */
  readonly processes = new Map<number, Service>()
  readonly #open = new Set<Open>()
  #isCutOff = false
  #pids = 100

  constructor(fleet: Fleet, name: string) {
    this.fleet = fleet
    this.name = name
    this.clock = new MachineClock(fleet.keepers.time)
    fleet.computers.push(this)
  }

  get isCutOff(): boolean {
    return this.#isCutOff
  }

  /** While it is set, all packets vanish. A connection that lost a packet carries no later one. */
  set isCutOff(isCutOff: boolean) {
    this.#isCutOff = isCutOff
    if (isCutOff) for (const open of this.#open) open.swallow()
  }

  /** Is it cut off, or a process paused? Does a process still use a connection that was cut? */
  get isHarmed(): boolean {
    const { now } = this.fleet.keepers.time
    const isPaused = [...this.processes.values()].some(({ owner }) => owner.pausedUntil > now)
    return this.#isCutOff || isPaused || [...this.#open].some(({ isSwallowed }) => isSwallowed)
  }

  cutOff(forMs: number): void {
    const { time, trace } = this.fleet.keepers
    trace.note(`${this.name} is cut off for ${forMs} ms`)
    this.isCutOff = true
    time.after(forMs, () => {
      this.isCutOff = false
    })
  }

  nextPid(): number {
    return ++this.#pids
  }

  /** Resets the connections of a process or to a keeper; without an argument, all. */
  reset(of?: Owner | SimProcess): void {
    for (const { keeper, owner, reset } of this.#open) if (!of || of === keeper || of === owner) reset()
  }

  connect(dial: Dial): Line {
    const { time, random } = this.fleet.keepers
    const { owner } = dial
    const { process, keeper } = this.fleet.keeperAt(dial.endpoint)
    const keeperLife = process?.owner
    const loop = keeperLife?.loop
    let handler: StreamHandler | undefined
    let early: Uint8Array[] | undefined = []
    let isCancelled = false
    let frames = 0
    const tell = (event: () => void): unknown => time.after(0, () => isCancelled || event(), owner)
    const onFrame = (bytes: Uint8Array): void => {
      loop?.spend(frames++ === 0 ? 'hello' : 'frame')
      handler?.onFrame(bytes)
    }
    const onClosed = (): void => {
      loop?.spend('close')
      handler?.onClosed()
    }
    const close = (why: KeeperError | 'reset' | undefined): void => {
      if (!this.#open.delete(open) || open.isSwallowed) return
      pipe.break()
      time.after(1, () => void accepted?.then(onClosed), keeperLife)
      time.after(1, () => isCancelled || dial.onClosed(why), owner)
    }
    const arrive = (bytes: Uint8Array): unknown => tell(() => dial.onBytes(bytes))
    const pipe = new Pipe({ time, random, arrive, closed: close, onSend: () => loop?.spend('frame') })
    const swallow = (): void => {
      open.isSwallowed = true
      pipe.break()
    }
    const open: Open = { keeper: process, owner, isSwallowed: false, swallow, reset: () => close('reset') }
    let accepted: Promise<void> | undefined
    const accept = async (): Promise<void> => {
      handler = keeper && (await dial.accept(keeper, pipe))
      for (const bytes of early ?? []) onFrame(bytes)
      early = undefined
    }
    this.#open.add(open)
    if (this.#isCutOff) swallow()
    else if (!keeper) open.reset()
    else if (loop) {
      const isOpen = (): boolean => this.#open.has(open) && !open.isSwallowed
      const onRead = (): void => {
        // The keeper reads a hello and its cancellation together, so it pays only for the connection.
        if (isOpen()) accepted = accept()
        else onClosed()
      }
      const onArrived = (): void => {
        if (isOpen()) tell(() => dial.onConnected?.())
        keeper.enqueue({ onAccepted: () => isOpen() && tell(() => dial.onReached?.()), onRead })
      }
      time.after(0.2 + random.unit() * 2, onArrived)
    } else {
      tell(() => dial.onReached?.())
      pipe.back(() => {
        accepted = accept()
      }, keeperLife)
    }
    return {
      send: (bytes) => pipe.back(() => (early ? early.push(bytes) : onFrame(bytes)), keeperLife),
      end: () => pipe.back(() => close(undefined), keeperLife),
      cancel() {
        isCancelled = true
        open.reset()
      },
    }
  }
}
