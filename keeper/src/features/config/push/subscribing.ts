/** Subscribes processes to configs. Each config is checked separately, so a bad one does not fail the others. */

import type { ConfigSelectors } from '@keeper/proto'
import type { Clock } from '../../../base/clock.js'
import { asKeeperError, KeeperError } from '../../../base/errors.js'
import type { ReportedVersion } from '../../../session/hub/hello.js'
import type { Subscribed } from '../../../session/types.js'
import { statusOf } from '../../../session/wire/frames.js'
import { checkConfigName } from '../../../session/wire/names.js'
import type { SessionLimits } from '../../../session/wire/options.js'
import type { InterestIndex } from './interest.js'
import { type Outbox, Subscription } from './outbox.js'
import { wouldRoundReason } from './support.js'

export interface SubscribingOptions {
  readonly index: InterestIndex<Subscription>
  readonly limits: SessionLimits
  readonly storeEpoch: number
  readonly clock: Clock
}

export type SubscribeOutcome = Subscribed & { readonly selectors: ConfigSelectors[] }

/**
 * Subscribes a process to the configs `names`. `held` has the values that the process already has, by config name.
 * `onAdded` may withhold values. The next push sends the others that the process lacks.
 */
export function subscribe(
  options: SubscribingOptions,
  outbox: Outbox,
  names: readonly string[],
  held: ReadonlyMap<string, ReportedVersion>,
  onAdded: () => void,
): SubscribeOutcome {
  if (names.length > options.limits.subscriptionsPerSessionMax)
    throw new KeeperError('E_TOO_MANY', `a frame names at most ${options.limits.subscriptionsPerSessionMax} configs`)
  const outcome: SubscribeOutcome = { refused: [], absent: [], current: [], pending: 0, selectors: [] }
  const accepted: Subscription[] = []
  for (const name of names) {
    try {
      accepted.push(outbox.find(name) ?? add(options, outbox, name, held.get(name)))
    } catch (thrown) {
      const status = statusOf(asKeeperError(thrown))
      outcome.refused.push({ name: name.slice(0, options.limits.nameBytesMax), status })
    }
  }
  onAdded()
  for (const subscription of accepted) classify(outcome, subscription)
  return outcome
}

function classify(outcome: SubscribeOutcome, subscription: Subscription): void {
  const { interest, group, hash, outbox } = subscription
  if (outbox.support.takesSelectors) outcome.selectors.push({ name: interest.name, labels: interest.selectors })
  const refusal = outbox.wouldRound(subscription)
    ? new KeeperError('E_UNSUPPORTED', `${interest.name}: ${wouldRoundReason}`)
    : group.target.refusal
  // The process stays subscribed, and gets the value as soon as there is one.
  if (refusal) outcome.refused.push({ name: interest.name, status: statusOf(refusal) })
  else if (outbox.isDue(subscription)) outcome.pending++
  // An empty `hash` means that the process has no value of the config.
  else if (group.target.kind === 'value' || hash !== '') outcome.current.push(interest.name)
  else outcome.absent.push(interest.name)
}

function add(
  options: SubscribingOptions,
  outbox: Outbox,
  name: string,
  held: ReportedVersion | undefined,
): Subscription {
  const { index, limits, storeEpoch } = options
  const { session } = outbox
  checkConfigName(name, limits)
  if (outbox.subscriptions.length >= limits.subscriptionsPerSessionMax)
    throw new KeeperError('E_TOO_MANY', `a session has at most ${limits.subscriptionsPerSessionMax} subscriptions`)
  session.rights.ask('subscribe', { namespace: session.namespace, name, labels: session.labels })
  const interest = index.open(session.namespace, name)
  const group = interest.groupFor(session.labels, outbox.support.takesSpellings)
  if (group.target.kind === 'excluded') {
    index.dropIfUnused(interest.discard(group))
    throw new KeeperError('E_NOT_IN_AUDIENCE', `${name} is not meant for this process`)
  }
  const subscription = new Subscription(outbox, interest)
  interest.add(subscription, group)
  outbox.insert(subscription)
  if (outbox.support.takesUnits) subscription.unitsHash = held?.unitsHash ?? ''
  if (held) recordHeld(subscription, held, storeEpoch)
  // The process's clock may be ahead.
  subscription.atUnixMs = Math.min(subscription.atUnixMs, options.clock.wall())
  return subscription
}

/** Records the value that the process already has. An equal hash is current, whatever its store epoch and revision. */
function recordHeld(subscription: Subscription, held: ReportedVersion, storeEpoch: number): void {
  const { target } = subscription.group
  // Processes that hold the same value share one string.
  const hash = held.hash === target.hash ? target.hash : held.hash
  // `hash` is the value that the process was sent, and `runHash` is the value that it runs with.
  subscription.hash = subscription.runHash = hash
  // Revisions of another store epoch are not comparable. They become the live revision for an equal value, or else 0.
  subscription.revision = held.storeEpoch === storeEpoch ? held.revision : hash === target.hash ? target.revision : 0
  subscription.runRevision = held.running?.revision ?? subscription.revision
  if (held.running) subscription.runHash = held.running.hash
  subscription.state = held.state
  subscription.taken = held.taken
  subscription.restartFor = held.restartFor
  subscription.untilRestart = held.untilRestart
  subscription.isHeldInUse = hash === target.hash || subscription.outbox.session.attachment > 1
  subscription.reason = held.reason
  subscription.atUnixMs = held.atUnixMs
  subscription.interest.ledgerDirty = true
}

/** Ends one subscription; its row leaves the ledger. */
export function unsubscribe(index: InterestIndex<Subscription>, subscription: Subscription): void {
  const { interest, outbox } = subscription
  outbox.remove(subscription)
  interest.remove(subscription)
  interest.ledgerDirty = true
  index.dropIfUnused(interest)
}
