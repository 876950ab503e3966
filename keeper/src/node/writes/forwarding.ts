import { asKeeperError, isErrorCode, KeeperError } from '../../base/errors.js'
import type { MemberId } from '../../raft/types.js'
import { joinBatch, openBatch } from '../../store/commands/command-codec.js'
import type { PeerMessage, PeerMessageOf } from '../../transport/types.js'
import type { Bundle, BundleGroup } from './proposal-queue.js'

type Send = (to: MemberId, messages: readonly PeerMessage[]) => void

/** Number of batch ids that a leader remembers per term, so that a duplicate message is not appended twice. */
const rememberedMax = 16_384

/** Forwards a follower's proposals to the leader. Contains both the follower's and the leader's side. */
export class Forwarding {
  readonly #send: Send
  readonly #incarnation: string
  readonly #timeoutTicks: number
  readonly #sent = new Map<string, { readonly group: BundleGroup; readonly term: number; ticksLeft: number }>()
  /** Ids accepted in `#acceptedTerm`, oldest first. */
  readonly #acceptedIds = new Set<string>()
  #acceptedTerm = 0
  #sequence = 0
  #count = 0

  constructor(options: { send: Send; incarnation: string; timeoutTicks: number }) {
    this.#send = options.send
    this.#incarnation = options.incarnation
    this.#timeoutTicks = options.timeoutTicks
  }

  /** Forwarded commands whose log position the leader has not reported yet. */
  get count(): number {
    return this.#count
  }

  /** Age of the oldest unanswered batch, in ticks. */
  get unansweredTicks(): number {
    // The map keeps insertion order, so its first batch is the oldest.
    for (const { ticksLeft } of this.#sent.values()) return this.#timeoutTicks - ticksLeft
    return 0
  }

  forward(group: BundleGroup, leader: MemberId, term: number): void {
    const id = `${this.#incarnation}/${++this.#sequence}`
    this.#sent.set(id, { group, term, ticksLeft: this.#timeoutTicks })
    this.#count += group.count
    // The time and seed are placeholders. The leader sets them when it builds the entry.
    const batch = joinBatch(
      { wallMs: 0, seed: 0n },
      group.bundles.map(({ commands }) => commands),
    )
    this.#send(leader, [{ kind: 'propose', id, term, batch }])
  }

  /**
   * Fails the batches that were sent in an earlier term. Their leader will not answer, so callers can retry without
   * waiting for the timeout.
   */
  failOlderTerms(term: number): void {
    for (const [id, sent] of this.#sent) {
      if (sent.term >= term) continue
      for (const bundle of this.#take(id))
        bundle.refuse(
          new KeeperError('E_UNCERTAIN', 'leadership changed before the leader reported the proposal’s log index'),
        )
    }
  }

  proposed({ id, place }: PeerMessageOf<'proposed'>): void {
    let offset = place.offset
    for (const bundle of this.#take(id)) {
      bundle.placed({ ...place, offset })
      offset += bundle.commands.count
    }
  }

  refused({ id, code, message }: PeerMessageOf<'refused'>): void {
    const error = new KeeperError(isErrorCode(code) ? code : 'E_PROPOSAL_DROPPED', message)
    for (const bundle of this.#take(id)) bundle.refuse(error)
  }

  /**
   * On the leader: turns a follower's batch into a bundle for the queue. Undefined for a duplicate, stale or
   * malformed batch.
   */
  accept(
    from: MemberId,
    { id, term, batch }: PeerMessageOf<'propose'>,
    leadsTerm: number | undefined,
  ): Bundle | undefined {
    if (leadsTerm !== term) {
      this.#send(from, [{ kind: 'refused', id, code: 'E_PROPOSAL_DROPPED', message: 'no longer the leader' }])
      return undefined
    }
    if (!this.#isNew(id, term)) return undefined
    const refuse = ({ code, message }: KeeperError) => this.#send(from, [{ kind: 'refused', id, code, message }])
    try {
      const commands = openBatch(batch)
      const placed: Bundle['placed'] = (place) => this.#send(from, [{ kind: 'proposed', id, place }])
      return { commands, foreign: true, placed, refuse }
    } catch (thrown) {
      refuse(asKeeperError(thrown))
      return undefined
    }
  }

  tick(): void {
    for (const [id, sent] of this.#sent) {
      if (--sent.ticksLeft > 0) continue
      for (const bundle of this.#take(id))
        bundle.refuse(new KeeperError('E_UNCERTAIN', 'the leader did not report the proposal’s log index'))
    }
  }

  rejectAll(error: KeeperError): void {
    for (const id of [...this.#sent.keys()]) for (const bundle of this.#take(id)) bundle.refuse(error)
  }

  #take(id: string): readonly Bundle[] {
    const sent = this.#sent.get(id)
    if (!sent) return []
    this.#sent.delete(id)
    this.#count -= sent.group.count
    return sent.group.bundles
  }

  #isNew(id: string, term: number): boolean {
    if (term !== this.#acceptedTerm) this.#acceptedIds.clear()
    this.#acceptedTerm = term
    if (this.#acceptedIds.has(id)) return false
    this.#acceptedIds.add(id)
    if (this.#acceptedIds.size > rememberedMax)
      this.#acceptedIds.delete(this.#acceptedIds.values().next().value as string)
    return true
  }
}
