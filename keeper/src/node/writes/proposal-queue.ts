import type { Clock } from '../../base/clock.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Random } from '../../base/random.js'
import { type EncodedCommands, joinBatch } from '../../store/commands/command-codec.js'
import type { EntryPlace } from '../../transport/types.js'

/** Commands that go into the same entry: one local proposal, or one message from a follower. */
export interface Bundle {
  readonly commands: EncodedCommands
  /** True if a follower forwarded the commands. They are refused unless this member leads. */
  readonly foreign: boolean
  /** Called when the leader has appended the commands. */
  placed(place: EntryPlace): void
  refuse(error: KeeperError): void
}

/** Bytes for an entry's header: format, timestamp, random seed and command count. */
const batchHeaderBytes = 64
export const commandsBytesMax = limits.entryBytesMax - batchHeaderBytes

export interface BundleGroup {
  readonly bundles: readonly Bundle[]
  readonly count: number
}

export const groupOf = (bundles: readonly Bundle[]): BundleGroup => ({
  bundles,
  count: bundles.reduce((sum, { commands }) => sum + commands.count, 0),
})

/**
 * Queues proposals for the log, in order. Proposals that arrive during an append share the next entry, up to
 * `entryBytesMax`.
 */
export class ProposalQueue {
  #waiting: { readonly bundle: Bundle; ticksLeft: number }[] = []
  readonly #timeoutTicks: number
  #commands = 0

  /** A proposal fails after `timeoutTicks` ticks without a leader. */
  constructor(timeoutTicks: number) {
    this.#timeoutTicks = timeoutTicks
  }

  get count(): number {
    return this.#commands
  }

  add(bundle: Bundle): void {
    this.#commands += bundle.commands.count
    this.#waiting.push({ bundle, ticksLeft: this.#timeoutTicks })
  }

  /** The bundles of the next entry, still in the queue; undefined when it is empty. */
  peek(): BundleGroup | undefined {
    const first = this.#waiting[0]
    if (!first) return undefined
    const bundles: Bundle[] = []
    let bytes = 0
    for (const { bundle } of this.#waiting) {
      bytes += bundle.commands.bytes.length
      if (bundles.length > 0 && bytes > commandsBytesMax) break
      bundles.push(bundle)
    }
    return groupOf(bundles)
  }

  /** Removes the group that `peek` returned. */
  remove(group: BundleGroup): void {
    this.#waiting = this.#waiting.slice(group.bundles.length)
    this.#commands -= group.count
  }

  /** Times out the waiting proposals. Call it on each tick while there is no leader. */
  tick(): void {
    const remaining = this.#waiting.filter((waiting) => --waiting.ticksLeft > 0)
    if (remaining.length === this.#waiting.length) return
    const timedOut = this.#waiting.filter((waiting) => waiting.ticksLeft <= 0)
    this.#waiting = remaining
    for (const { bundle } of timedOut) {
      this.#commands -= bundle.commands.count
      bundle.refuse(new KeeperError('E_PROPOSAL_DROPPED', 'no leader took the proposal in time'))
    }
  }

  rejectAll(error: KeeperError): void {
    const waiting = this.#waiting
    this.#waiting = []
    this.#commands = 0
    for (const { bundle } of waiting) bundle.refuse(error)
  }
}

/** Encodes an entry with the leader's timestamp and random seed, so that applying it is deterministic. */
export function stampBatch({ bundles }: BundleGroup, clock: Clock, random: Random): Uint8Array {
  const seed = Buffer.from(random.bytes(8)).readBigInt64LE()
  const wallMs = Math.max(0, Math.floor(clock.wall()))
  return joinBatch(
    { wallMs, seed },
    bundles.map(({ commands }) => commands),
  )
}

/** Reports to each bundle of an appended group its position in the log. */
export function placeGroup(group: BundleGroup, index: number, term: number): void {
  let offset = 0
  for (const bundle of group.bundles) {
    bundle.placed({ index, term, offset })
    offset += bundle.commands.count
  }
}
