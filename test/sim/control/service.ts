import { clientFrame, serverFrame } from '@keeper/proto/wire'
import { noStore } from '../../../sdk/src/edge/last-good-store.js'
import { KeeperClientError } from '../../../sdk/src/errors.js'
import { join } from '../../../sdk/src/join.js'
import { Keeper } from '../../../sdk/src/keeper.js'
import { silentLogger } from '../../../sdk/src/logger.js'
import { resolveOptions } from '../../../sdk/src/options.js'
import type { Runtime } from '../../../sdk/src/runtime.js'
import type { ClientStream, StreamEvents } from '../../../sdk/src/transport.js'
import type { Keepers } from '../keepers.js'
import { Pipe } from '../pipe.js'
import type { SimProcess } from '../process.js'
import type { Owner } from '../virtual-time.js'

interface Stream {
  readonly process: SimProcess | undefined
  readonly pipe: Pipe
  /** Both ends learn that the stream is gone. */
  readonly reset: () => void
}

/** A process of the cluster `push` that runs the real SDK on virtual time. */
export class SimService {
  readonly joined: Promise<Keeper>
  readonly owner: Owner = { dead: false, pausedUntil: 0 }
  readonly #keepers: Keepers
  readonly #streams = new Set<Stream>()
  #isCutOff = false

  constructor(keepers: Keepers, given: { readonly role: string; readonly instance: string; readonly ttlMs: number }) {
    const { time, random, processes } = keepers
    this.#keepers = keepers
    const setTimer = (ms: number, fire: () => void) => time.after(ms, fire, this.owner)
    const runtime: Runtime = {
      monotonicMs: () => time.now,
      wallMs: () => Math.floor(time.now),
      setTimer,
      setDeadline: setTimer,
      defer: (run) => void setTimer(0, run),
      unit: () => random.unit(),
      randomBytes: (count) => random.bytes(count),
      takeLagMs: () => 0,
    }
    const endpoints = processes.map(endpointOf)
    const options = resolveOptions(
      { ...given, cluster: 'push', endpoints, joinTimeoutMs: Infinity, logger: silentLogger },
      {},
    )
    const transport = { open: (endpoint: string, events: StreamEvents) => this.#open(endpoint, events) }
    this.joined = join(options, { runtime, transport, store: noStore }).then((parts) => new Keeper(parts))
  }

  /** Never resolves once the process is dead. */
  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.#keepers.time.after(ms, resolve, this.owner))
  }

  kill(): void {
    this.owner.dead = true
    for (const { reset } of this.#streams) reset()
  }

  /** All its packets are swallowed for so long. */
  cutOff(forMs: number): void {
    this.#isCutOff = true
    for (const { pipe } of this.#streams) pipe.break()
    this.#keepers.time.after(forMs, () => {
      this.#isCutOff = false
    })
  }

  /** A keeper died. */
  lost(keeper: SimProcess): void {
    for (const { process, reset } of this.#streams) if (process === keeper) reset()
  }

  #open(endpoint: string, events: StreamEvents): ClientStream {
    const { time, random, processes } = this.#keepers
    const process = this.#isCutOff ? undefined : processes.find((one) => endpointOf(one) === endpoint)
    const keeperLife = process?.owner
    let isCancelled = false
    const tell = (event: () => void) => time.after(0, () => isCancelled || event(), this.owner)
    const reset = () => {
      if (!this.#streams.delete(stream)) return
      pipe.break()
      if (!this.#isCutOff) time.after(1, () => attached?.onClosed(), keeperLife)
      tell(() => events.onClosed(new KeeperClientError('E_CONNECTION', 'reset')))
    }
    const pipe = new Pipe({
      time,
      random,
      arrive: (bytes) => tell(() => events.onFrame(serverFrame.decode(bytes))),
      closed: reset,
    })
    const stream = { process, pipe, reset }
    this.#streams.add(stream)
    const attached = process?.hub?.attach(pipe)
    if (attached) tell(() => events.onReached?.())
    else if (process) time.after(1, reset)
    return {
      send(frame) {
        const bytes = clientFrame.encode(frame)
        pipe.back(() => attached?.onFrame(bytes), keeperLife)
      },
      end: () => pipe.back(reset, keeperLife),
      cancel() {
        isCancelled = true
        reset()
      },
    }
  }
}

const endpointOf = ({ name }: SimProcess): string => `${name}:7400`
