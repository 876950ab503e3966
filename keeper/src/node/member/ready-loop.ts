import { needsNoDisk } from '../../raft/message.js'
import type { RawNode } from '../../raft/raw-node.js'
import type { Entry, HardState, Message, ReadState, Ready, Snapshot } from '../../raft/types.js'

/** The loop's side effects. If one throws or rejects, the loop ends and the member must halt. */
export interface ReadyHost {
  /** Hands waiting proposals and reads to the core. */
  feed(): void
  /** Writes to the log, and resolves when that is durable. `sync` is false when only the commit index moved. */
  persist(entries: readonly Entry[], hardState: HardState | undefined, sync: boolean): Promise<void> | undefined
  /** Makes a synced write that changes nothing. */
  probe(): Promise<void>
  /** Called after `persist`, to update the in-memory log that Raft reads. */
  persisted(entries: readonly Entry[], hardState: HardState | undefined): void
  install(snapshot: Snapshot): Promise<void>
  send(messages: readonly Message[]): void
  /** Pending while the disk cannot be read. `apply` must wait for it. */
  readable(): Promise<void> | undefined
  apply(entries: readonly Entry[]): void
  answer(reads: readonly ReadState[]): void
  /** Called after each round, because the role, leader or term may have changed. */
  checkLeadership(): void
  fault(error: unknown): void
  nextTurn(run: () => void): void
}

/** The loop yields to the event loop after this number of rounds without a disk write. */
const roundsBeforeYieldMax = 16

/**
 * Processes Raft's Ready: persist, send, apply, advance. MsgApp is sent before the write is durable, so that followers write in parallel with the leader (Raft
 * thesis §10.2.1). Votes and acknowledgements wait for the disk. Work that arrives during a write goes into the next round at once. Work that needs no disk
 * continues during a slow write.
 */
export class ReadyLoop {
  readonly #raw: RawNode
  readonly #host: ReadyHost
  #state: 'idle' | 'scheduled' | 'running' | 'ended' = 'idle'
  #whenIdle: (() => void)[] = []
  #durableTerm: number
  /** The ticks since the write in flight began; undefined if there is none. */
  #writeTicks: number | undefined
  #wantsProbe = false

  constructor(raw: RawNode, host: ReadyHost) {
    this.#raw = raw
    this.#host = host
    this.#durableTerm = raw.term
  }

  tick(): void {
    if (this.#writeTicks !== undefined) this.#writeTicks++
    this.wake()
  }

  /** Tests the disk when there is no other work. */
  probe(): void {
    this.#wantsProbe = true
    this.wake()
  }

  /** Schedules a check for work in the next event loop iteration. */
  wake(): void {
    if (this.#isWriteSlow) this.#host.nextTurn(() => this.#goOnMeanwhile())
    if (this.#state !== 'idle') return
    this.#state = 'scheduled'
    this.#host.nextTurn(() => void this.#run())
  }

  /** Stops the loop. Resolves when the current round has finished. */
  async end(): Promise<void> {
    const running = this.#state === 'running'
    this.#state = 'ended'
    if (running) await new Promise<void>((resolve) => this.#whenIdle.push(resolve))
  }

  async #run(): Promise<void> {
    if (this.#state !== 'scheduled') return
    this.#state = 'running'
    try {
      await this.#rounds()
    } catch (thrown) {
      this.#state = 'ended'
      this.#host.fault(thrown)
    }
    for (const resolve of this.#whenIdle.splice(0)) resolve()
  }

  async #rounds(): Promise<void> {
    let sinceYield = 0
    while (this.#state === 'running') {
      this.#host.feed()
      if (!this.#raw.hasReady() && this.#wantsProbe) {
        await this.#written(this.#host.probe())
        continue
      }
      if (!this.#raw.hasReady()) {
        // Set synchronously with the check, so that no wake-up is lost.
        this.#state = 'idle'
        return
      }
      const waited = await this.#round(this.#raw.ready())
      sinceYield = waited ? 0 : sinceYield + 1
      if (sinceYield >= roundsBeforeYieldMax) {
        await new Promise<void>((resolve) => this.#host.nextTurn(resolve))
        sinceYield = 0
      }
    }
  }

  /** Processes one Ready. Returns true if it waited for a disk write. */
  async #round(ready: Ready): Promise<boolean> {
    const { entries, hardState, committedEntries, messages, snapshot } = ready
    if (snapshot) await this.#host.install(snapshot)
    // Send first: starting the local write takes CPU time, which would delay the followers' writes.
    const isTermDurable = (hardState?.term ?? this.#durableTerm) === this.#durableTerm
    const goesFirst = (message: Message): boolean => isTermDurable && needsNoDisk(message)
    this.#host.send(messages.filter(goesFirst))
    const durable = this.#host.persist(entries, hardState, ready.mustSync)
    // If the code below throws, this rejection must not go unhandled.
    durable?.catch(() => {})
    // Apply the entries that are already durable during the write. The new entries are applied after it.
    const firstNewIndex = entries[0]?.index ?? Number.POSITIVE_INFINITY
    const opening = this.#host.readable()
    if (opening) await opening
    this.#host.apply(committedEntries.filter((entry) => entry.index < firstNewIndex))
    if (durable && isTermDurable) this.#host.answer(ready.readStates)
    if (durable) await this.#written(durable)
    this.#durableTerm = hardState?.term ?? this.#durableTerm
    this.#host.persisted(entries, hardState)
    this.#host.send(messages.filter((message) => !goesFirst(message)))
    const again = this.#host.readable()
    if (again) await again
    this.#host.apply(committedEntries.filter((entry) => entry.index >= firstNewIndex))
    this.#raw.advance()
    this.#host.checkLeadership()
    if (!durable || !isTermDurable) this.#host.answer(ready.readStates)
    return durable !== undefined || snapshot !== undefined
  }

  async #written(write: Promise<void>): Promise<void> {
    this.#writeTicks = 0
    await write
    this.#writeTicks = undefined
    this.#wantsProbe = false
  }

  /** The first tick may come at once, so only the second shows that a write is slow. */
  get #isWriteSlow(): boolean {
    return this.#state === 'running' && (this.#writeTicks ?? 0) >= 2
  }

  /** Keeps heartbeats, reads, proposals and a hand-over going, so that a slow member does not look like a lost one. */
  #goOnMeanwhile(): void {
    if (!this.#isWriteSlow) return
    try {
      this.#host.checkLeadership()
      if (this.#raw.term !== this.#durableTerm) return
      this.#host.feed()
      const { messages, readStates } = this.#raw.takeAheadOfDisk()
      this.#host.send(messages)
      this.#host.answer(readStates)
    } catch (thrown) {
      this.#host.fault(thrown)
    }
  }
}
