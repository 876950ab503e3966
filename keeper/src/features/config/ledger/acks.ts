import type { AckBatch__Output, HeldConfig__Output } from '@keeper/proto'
import { toSafe } from '@keeper/proto'
import { differs } from '../../../model/clocks.js'
import { noKeys, type ReportedVersion, restartKeysOf, runningOf } from '../../../session/hub/hello.js'
import { isRefusal, State, type StateNumber, stateOfAck, takenOf } from '../../../session/types.js'
import { cutReason } from '../../../session/wire/names.js'
import type { Outbox, Subscription } from '../push/outbox.js'

/** An ack for a whole push. */
type PushAck = Pick<ReportedVersion, 'revision' | 'state' | 'reason' | 'atUnixMs'>

export type OnRefused = (subscription: Subscription) => void

/**
 * Records one ack. Two pushes may have the same revision, one after hello and one after a later subscription. Processes
 * ack in order, so the ack is for the oldest unacknowledged push. Returns false if there is none: the push was never
 * sent, is acknowledged already, or was superseded.
 */
function applyAck(outbox: Outbox, ack: PushAck, onRefused: OnRefused): boolean {
  if (ack.state === State.unknown) return false
  const push = oldestWaiting(outbox, ack.revision, ack.state)
  if (push === 0) return false
  for (const subscription of outbox.subscriptions)
    if (subscription.push === push) {
      recordAck(subscription, ack)
      if (isRefusal(ack.state)) onRefused(subscription)
    }
  return true
}

/** The number of the oldest push of `revision` that an ack with `state` can advance; 0 if there is none. */
function oldestWaiting(outbox: Outbox, revision: number, state: StateNumber): number {
  let oldest = 0
  for (const { push, pushRevision, state: currentState } of outbox.subscriptions) {
    // `push` is 0 if no push carried the config. A state only moves forward, and a state after `received` is final.
    if (pushRevision !== revision || push === 0 || currentState >= state || currentState > State.received) continue
    if (oldest === 0 || push < oldest) oldest = push
  }
  return oldest
}

function recordAck(subscription: Subscription, ack: PushAck): void {
  subscription.state = ack.state
  subscription.reason = ack.reason || subscription.reason
  subscription.atUnixMs = ack.atUnixMs
  subscription.interest.ledgerDirty = true
  // `failed` means that the process took the value and a callback then failed, so it runs the new value too.
  if (ack.state !== State.applied && ack.state !== State.failed) return
  subscription.runHash = subscription.hash
  subscription.runRevision = subscription.revision
  // An ack lists each config that needs a restart, and `applyConfigReport` reads that next.
  subscription.restartFor = noKeys
}

/** True if an ack answers a push of an earlier stream, and does not name all configs that the push had. */
export const answersUnknownPush = ({ subscriptions }: Outbox, { acks }: AckBatch__Output): boolean =>
  subscriptions.some(
    ({ name, push, state, revision }) =>
      push === 0 &&
      state === State.received &&
      acks.some(
        (ack) =>
          toSafe(ack.revision) === revision &&
          stateOfAck(ack.state) === State.applied &&
          ack.configs.every((held) => held.name !== name),
      ),
  )

/** Records a batch of acks, and returns how many were ignored. Throws RangeError for numbers past 2^53. */
export function applyAckBatch(
  outbox: Outbox,
  batch: AckBatch__Output,
  nowUnixMs: number,
  reasonBytesMax: number,
  onRefused: OnRefused = () => {},
): number {
  let ignored = 0
  for (const ack of batch.acks) {
    const pushAck: PushAck = {
      revision: toSafe(ack.revision),
      state: stateOfAck(ack.state),
      reason: cutReason(ack.reason, reasonBytesMax),
      // The process's clock may be wrong.
      atUnixMs: differs(toSafe(ack.atUnixMs) - nowUnixMs) ? nowUnixMs : toSafe(ack.atUnixMs),
    }
    const isCurrentEpoch = outbox.hasEpoch(toSafe(ack.storeEpoch))
    const isAnswer = isCurrentEpoch && applyAck(outbox, pushAck, onRefused)
    const named = isCurrentEpoch
      ? ack.configs.filter((held) => applyConfigReport(outbox, held, isAnswer, pushAck, reasonBytesMax))
      : []
    // If the process refused the whole push, applyAck has already called `onRefused`.
    for (const { name } of isRefusal(pushAck.state) ? [] : named) {
      const subscription = outbox.find(name)
      if (subscription && isRefusal(subscription.state)) onRefused(subscription)
    }
    if (!isAnswer && named.length === 0) ignored++
  }
  return ignored
}

/**
 * Records which value a process runs for one config that an ack lists. Returns false if the report is ignored.
 * The report is accepted if the ack answers the push that carried the config (`isOfThisPush`), or if the report names
 * the value sent last. The second case arises when the process applies a withheld value later, or when a callback
 * fails after the ack.
 */
function applyConfigReport(
  outbox: Outbox,
  held: HeldConfig__Output,
  isAnswer: boolean,
  { revision, atUnixMs }: PushAck,
  reasonBytesMax: number,
): boolean {
  const subscription = outbox.find(held.name)
  if (!subscription) return false
  const isOfThisPush = isAnswer && subscription.pushRevision === revision
  if (!isOfThisPush && !isLastSent(subscription, held)) return false
  // A process that takes a removal names the last value, which it keeps. The ack of the push has recorded the removal.
  if (subscription.hash === '' && stateOfAck(held.state) === State.applied) return true
  const { running, untilRestart } = runningOf(held)
  subscription.runHash = running?.hash ?? held.hash
  subscription.taken = takenOf(held.taken)
  subscription.restartFor = restartKeysOf(held)
  subscription.untilRestart = untilRestart
  subscription.runRevision = running?.revision ?? toSafe(held.revision)
  const state = stateOfAck(held.state)
  if (state !== State.unknown) subscription.state = state
  if (!isOfThisPush || held.reason !== '') subscription.reason = cutReason(held.reason, reasonBytesMax)
  subscription.atUnixMs = atUnixMs
  subscription.interest.ledgerDirty = true
  return true
}

const isLastSent = ({ hash, revision }: Subscription, held: HeldConfig__Output): boolean =>
  held.hash !== '' && held.hash === hash && toSafe(held.revision) === revision
