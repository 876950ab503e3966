/** Writes the acks of processes into the rows of the ledger. */

import type { AckBatch__Output, HeldConfig__Output } from '@keeper/proto'
import { toSafe } from '@keeper/proto'
import { State, type StateNumber, stateOfAck, takenOf } from '../../../session/types.js'
import { cutReason } from '../../../session/wire/names.js'
import type { Outbox } from '../push/outbox.js'
import type { Subscription } from '../push/subscription.js'

/** The answer to a whole push. */
interface PushAnswer {
  readonly revision: number
  readonly state: StateNumber
  readonly reason: string
  readonly atUnixMs: number
}

/** Called for a config that a process refuses or fails on. */
export type OnRefused = (subscription: Subscription) => void

const isRefusal = (state: StateNumber): boolean => state === State.rejected || state === State.failed

function callIfRefused(subscription: Subscription | undefined, onRefused: OnRefused): void {
  if (subscription && isRefusal(subscription.state)) onRefused(subscription)
}

/**
 * Writes one ack. Two pushes may have the same revision, one after hello and one after a later subscription. Processes
 * answer in order, so the ack is for the oldest unanswered push. False when no such push waits for an answer: it was never
 * sent, is answered, or was overtaken.
 */
function applyAck(outbox: Outbox, ack: PushAnswer, onRefused: OnRefused = () => {}): boolean {
  if (ack.state === State.unknown) return false
  const push = oldestWaiting(outbox, ack.revision, ack.state)
  if (push === 0) return false
  for (const subscription of outbox.subscriptions)
    if (subscription.push === push) {
      settle(subscription, ack)
      if (isRefusal(ack.state)) onRefused(subscription)
    }
  return true
}

function oldestWaiting(outbox: Outbox, revision: number, state: StateNumber): number {
  let oldest = 0
  for (const { push, pushRevision, state: is } of outbox.subscriptions) {
    if (pushRevision !== revision || push === 0 || is >= state || is > State.received) continue
    if (oldest === 0 || push < oldest) oldest = push
  }
  return oldest
}

function settle(subscription: Subscription, ack: PushAnswer): void {
  subscription.state = ack.state
  subscription.reason = ack.reason || subscription.reason
  subscription.atUnixMs = ack.atUnixMs
  subscription.interest.ledgerDirty = true
  if (ack.state !== State.applied && ack.state !== State.failed) return
  subscription.runHash = subscription.hash
  subscription.runRevision = subscription.revision
}

/** Writes a batch as decoded; returns how many of its acks were ignored. Throws RangeError for numbers past 2^53. */
export function applyAckBatch(
  outbox: Outbox,
  batch: AckBatch__Output,
  storeEpoch: number,
  nowUnixMs: number,
  reasonBytesMax: number,
  onRefused: OnRefused = () => {},
): number {
  let ignored = 0
  for (const ack of batch.acks) {
    const answer: PushAnswer = {
      revision: toSafe(ack.revision),
      state: stateOfAck(ack.state),
      reason: cutReason(ack.reason, reasonBytesMax),
      atUnixMs: toSafe(ack.atUnixMs) || nowUnixMs,
    }
    const isOurs = toSafe(ack.storeEpoch) === storeEpoch
    const isAnswer = isOurs && applyAck(outbox, answer, onRefused)
    const named = isOurs ? ack.configs.filter((held) => correct(outbox, held, isAnswer, answer, reasonBytesMax)) : []
    // For a push that was refused as a whole, applyAck has called it already.
    if (!isRefusal(answer.state)) for (const { name } of named) callIfRefused(outbox.find(name), onRefused)
    if (!isAnswer && named.length === 0) ignored++
  }
  return ignored
}

/**
 * A process that names a config in an ack reports the value that it really runs with. That counts in the answer to the push
 * that brought the config. Later it counts only for the value that was sent last: the process may take up a value late,
 * with its set, or a callback may fail on it after the answer.
 */
function correct(
  outbox: Outbox,
  held: HeldConfig__Output,
  isAnswer: boolean,
  { revision, atUnixMs }: PushAnswer,
  reasonBytesMax: number,
): boolean {
  const subscription = outbox.find(held.name)
  if (!subscription) return false
  const isOfThisPush = isAnswer && subscription.pushRevision === revision
  if (!isOfThisPush && !isLastSent(subscription, held)) return false
  subscription.runHash = held.hash
  subscription.taken = takenOf(held.taken)
  subscription.runRevision = toSafe(held.revision)
  const state = stateOfAck(held.state)
  if (state !== State.unknown) subscription.state = state
  if (!isOfThisPush || held.reason !== '') subscription.reason = cutReason(held.reason, reasonBytesMax)
  subscription.atUnixMs = atUnixMs
  subscription.interest.ledgerDirty = true
  return true
}

const isLastSent = ({ hash, revision }: Subscription, held: HeldConfig__Output): boolean =>
  held.hash !== '' && held.hash === hash && toSafe(held.revision) === revision
