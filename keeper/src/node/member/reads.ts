import { ByteReader, ByteWriter } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import type { ReadState } from '../../raft/types.js'

/** The reads that share a round all wait for one promise. */
type Readers = PromiseWithResolvers<void>

interface Round {
  /** Sequence number of the round's first ReadIndex request. Each retry gets a new number. */
  readonly firstSequence: number
  readonly readers: Readers
  ticks: number
  /** The term in which the leader was asked; undefined while there was no leader. */
  askedTerm: number | undefined
  askedAtTick: number
}

interface Confirmed {
  readonly index: number
  readonly readers: Readers
  readonly untilTick: number
}

/** Ticks until an unanswered round is retried, and until it fails. */
export interface ReadTimeouts {
  readonly retryTicks: number
  readonly failTicks: number
  /** Ticks to wait until the confirmed index is applied here. */
  readonly applyTicks: number
}

/**
 * Linearizable reads by ReadIndex (Raft thesis §6.4). Reads of one event loop iteration share a round. Reads that
 * arrive during a round share the next one.
 */
export class ReadRounds {
  readonly #ask: (context: Uint8Array) => boolean
  readonly #term: () => number
  readonly #timeouts: ReadTimeouts
  /** Distinguishes this process's rounds from those before a restart. */
  readonly #incarnation: Uint8Array
  #waiting: Readers | undefined
  #round: Round | undefined
  /** In the order in which they were confirmed. */
  #confirmed: Confirmed[] = []
  #ticks = 0
  #applied: number
  #sequence = 0

  constructor(options: {
    /** Requests a read index from Raft. Returns false if there is no leader. */
    ask: (context: Uint8Array) => boolean
    /** The present term: a leader of an earlier term does not answer any more. */
    term: () => number
    timeouts: ReadTimeouts
    incarnation: Uint8Array
    applied: number
  }) {
    this.#ask = options.ask
    this.#term = options.term
    this.#timeouts = options.timeouts
    this.#incarnation = options.incarnation
    this.#applied = options.applied
  }

  /** Ticks for which the leader of this term has not answered the round in flight. */
  get unansweredTicks(): number {
    return this.#round ? this.#round.ticks - this.#round.askedAtTick : 0
  }

  /**
   * Resolves when a quorum has confirmed an index after this call and it is applied here. Rejects with E_UNAVAILABLE
   * on timeout.
   */
  read(signal?: AbortSignal): Promise<void> {
    if (signal?.aborted) return Promise.reject(signal.reason)
    this.#waiting ??= Promise.withResolvers()
    const { promise } = this.#waiting
    if (!signal) return promise
    return new Promise((resolve, reject) => {
      const onAbort = () => reject(signal.reason)
      signal.addEventListener('abort', onAbort, { once: true })
      promise.then(resolve, reject).then(() => signal.removeEventListener('abort', onAbort))
    })
  }

  /** True while a read waits for a quorum, or for its index. */
  get isWaiting(): boolean {
    return this.#round !== undefined || this.#confirmed.length > 0
  }

  /**
   * Starts a round if reads are waiting and none is in flight. Resends the request if the leader was unknown or has
   * changed.
   */
  start(): void {
    if (!this.#round && this.#waiting) {
      const fresh = { ticks: 0, askedTerm: undefined, askedAtTick: 0 }
      this.#round = { ...fresh, firstSequence: this.#sequence + 1, readers: this.#waiting }
      this.#waiting = undefined
    }
    if (this.#round && this.#round.askedTerm !== this.#term()) this.#askNext(this.#round)
  }

  answered(state: ReadState): void {
    const round = this.#round
    const sequence = this.#sequenceOf(state.context)
    // Ignore a response to an earlier round or process, because its index may predate these reads.
    if (!round || sequence === undefined || sequence < round.firstSequence) return
    this.#round = undefined
    const untilTick = this.#ticks + this.#timeouts.applyTicks
    this.#confirmed.push({ index: state.index, readers: round.readers, untilTick })
    this.applied(this.#applied)
  }

  applied(index: number): void {
    this.#applied = index
    if (this.#confirmed.length === 0) return
    const ready = this.#confirmed.filter((confirmed) => confirmed.index <= index)
    this.#confirmed = this.#confirmed.filter((confirmed) => confirmed.index > index)
    for (const { readers } of ready) readers.resolve()
  }

  /** Retries the round in flight, and times out unconfirmed rounds and unapplied indexes. */
  tick(): void {
    this.#ticks++
    this.#failUnapplied()
    const round = this.#round
    if (!round) return
    round.ticks++
    if (round.ticks >= this.#timeouts.failTicks) {
      this.#round = undefined
      round.readers.reject(new KeeperError('E_UNAVAILABLE', 'no quorum confirmed the read in time'))
    } else if (round.ticks % this.#timeouts.retryTicks === 0) this.#askNext(round)
  }

  #failUnapplied(): void {
    const late = this.#confirmed.filter(({ untilTick }) => untilTick <= this.#ticks)
    if (late.length === 0) return
    this.#confirmed = this.#confirmed.filter(({ untilTick }) => untilTick > this.#ticks)
    for (const { index, readers } of late) readers.reject(behind(index, this.#applied))
  }

  rejectAll(error: KeeperError): void {
    this.#waiting?.reject(error)
    this.#round?.readers.reject(error)
    for (const { readers } of this.#confirmed) readers.reject(error)
    this.#waiting = undefined
    this.#round = undefined
    this.#confirmed = []
  }

  #askNext(round: Round): void {
    const context = new ByteWriter(24).bytes(this.#incarnation)
    context.uint(++this.#sequence)
    const term = this.#term()
    const isKnown = this.#ask(Uint8Array.from(context.finish()))
    if (isKnown && round.askedTerm !== term) round.askedAtTick = round.ticks
    round.askedTerm = isKnown ? term : undefined
  }

  #sequenceOf(context: Uint8Array): number | undefined {
    const reader = new ByteReader(context)
    return reader.bytes().equals(this.#incarnation) ? reader.uint() : undefined
  }
}

/** The error for a read whose index was not applied in time. It is retryable: another member may be up to date. */
const behind = (index: number, applied: number): KeeperError =>
  new KeeperError(
    'E_UNAVAILABLE',
    `this keeper is behind: it has applied entry ${applied}, and the read waits for entry ${index}`,
    { applied, index },
  )
