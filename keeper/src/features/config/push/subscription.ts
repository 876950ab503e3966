import { RESTART_KEYS_MAX } from '@keeper/proto/wire'
import { isAgentsSession } from '../../../model/process.js'
import { DEPLOYED_LABEL } from '../../../model/records/deploy.js'
import type { RunValue } from '../../../model/records/refused.js'
import type { ConfigUse } from '../../../model/refused.js'
import { startOnlyText } from '../../../model/start-only.js'
import { noKeys } from '../../../session/hub/hello.js'
import { isRefusal, type LedgerEntry, State, type StateNumber, stateNames, type Taken } from '../../../session/types.js'
import type { ConfigTypes } from '../keys/config-types.js'
import type { Group, Interest, Subscriber } from './interest.js'
import type { Outbox } from './outbox.js'
import { lacks } from './target.js'

export const wouldRoundReason =
  'it has an integer beyond 2^53, which this process would round: upgrade its @keeper/sdk, agent or keeper exec'

/** One process's subscription to one config. It is both a ledger row and an entry of the interest index. */
export class Subscription implements Subscriber {
  readonly outbox: Outbox
  readonly interest: Interest<Subscription>
  // Interest.add sets it before any use.
  declare group: Group<this>
  at = 0
  /** Hash and revision of the value last sent, or held at hello; '' for none. */
  hash = ''
  revision = 0
  /** Hash and revision of the value that the process reported to run with. */
  runHash = ''
  /** The last value that the process applied, while its callbacks fail for newer ones. */
  appliedBefore: RunValue | undefined
  runRevision = 0
  /** The number of the session's push that carried the value, and its revision and store epoch; 0 if none did. */
  push = 0
  pushRevision = 0
  pushEpoch = 0
  /** True if the process has held a revision that the keepers have lost. See `Ahead`. */
  isAhead = false
  state: StateNumber = State.unknown
  reason = ''
  atUnixMs = 0
  /** For a program without the SDK: whether its file was only `written`, or the program was also `signalled`. */
  taken: Taken | undefined
  /** The changed start-only keys that the process has reported. */
  restartFor = noKeys
  /** As `ReportedVersion.untilRestart`. */
  untilRestart: RunValue | undefined
  /** For an older SDK: the hash of the value before the first change, and the start-only keys that differ from it. */
  found: { readonly first: string; readonly keys: readonly string[] } | undefined
  /** True if the program has certainly read the value that the process named when it subscribed. */
  isHeldInUse = false
  /** The types into which the process decodes the config; undefined if it takes every key. */
  types: ConfigTypes | undefined
  /** What was live when `withhold` was called. */
  #withheld: { readonly modRevision: number; readonly hash: string } | undefined

  constructor(outbox: Outbox, interest: Interest<Subscription>) {
    this.outbox = outbox
    this.interest = interest
  }

  get labels(): Readonly<Record<string, string>> {
    return this.outbox.session.labels
  }

  get use(): ConfigUse {
    const { identity } = this.outbox.session
    const isRendered = isAgentsSession(identity) || this.outbox.files.includes(this)
    return { identity, config: this.interest.name, reader: isRendered ? 'agent' : 'process' }
  }

  /** Lets the process keep its value until the config, or a secret in it, changes. */
  withhold(): void {
    this.#withheld = { modRevision: this.interest.modRevision, hash: this.group.target.hash }
  }

  get isWithheld(): boolean {
    const withheld = this.#withheld
    // A process whose step of a rollout has not come would get the value from before its own.
    const isSamePublish = withheld?.modRevision === this.interest.modRevision || this.interest.rollout !== undefined
    return isSamePublish && withheld?.hash === this.group.target.hash
  }

  /** Has the process applied the live value? Equal bytes count, whatever their revision. */
  get current(): boolean {
    return this.#hasLiveValue && this.#changedAtStart.length === 0
  }

  /** Why the process, which has the live value, needs a restart to use it; undefined if it needs none. */
  get restartReason(): string | undefined {
    const keys = this.#hasLiveValue ? this.#changedAtStart : noKeys
    return keys.length > 0 ? startOnlyText(keys) : undefined
  }

  get #hasLiveValue(): boolean {
    return (this.state === State.applied || this.#hasRefusedUndone) && this.runHash === this.group.target.hash
  }

  /** A hello says `rejected` beside the value that the process has kept. If that is live again, no push ends the refusal. */
  get #hasRefusedUndone(): boolean {
    const { hash } = this.group.target
    return this.state === State.rejected && this.push === 0 && this.hash === hash && this.runHash === hash
  }

  /** The changed start-only keys that the process takes. Of a list that was cut, all count. */
  get #changedAtStart(): readonly string[] {
    const { types, found } = this
    const keys = found?.keys ?? this.restartFor
    return types && keys.length > 0 && keys.length < RESTART_KEYS_MAX ? keys.filter((key) => types.mayTake(key)) : keys
  }

  /** Does it have a row in the ledger? A process that waits for a missing config has none, nor has a companion. */
  get listed(): boolean {
    const { outbox, interest } = this
    if (outbox.session.isCompanion) return false
    const file = outbox.files.length === 0 ? undefined : outbox.files.find((row) => row.interest === interest)
    const own = file && outbox.find(interest.name)
    // A config that comes both by the SDK and as a file shows the worse of its two rows.
    if (own && this !== (own.current || isRefusal(file.state) ? file : own)) return false
    return this.group.target.kind === 'value' || this.push > 0 || this.runHash !== ''
  }

  /** The subscription as a ledger row. */
  entry(): LedgerEntry {
    const { identity, connected, member } = this.outbox.session
    const { target } = this.group
    const wouldRound = this.outbox.wouldRound(this)
    const { restartReason } = this
    return {
      name: this.interest.name,
      cluster: identity.cluster,
      role: identity.role,
      instance: identity.instance,
      // The revision under which the process got these bytes may be newer than the target's.
      wantedRevision: this.hash === target.hash ? Math.max(target.revision, this.revision) : target.revision,
      wantedHash: target.hash,
      revision: this.runRevision,
      hash: this.runHash,
      state: stateNames[this.state] ?? 'unknown',
      reason: this.reason,
      atUnixMs: this.atUnixMs,
      current: this.current,
      ...(this.#hasRefusedUndone && { state: 'applied', reason: '' }),
      ...(this.taken && this.current && { taken: this.taken }),
      // `received` is what a client or a member of an older release understands.
      ...(restartReason !== undefined && {
        state: 'received',
        reason: restartReason,
        ...this.untilRestart,
        restartBy: DEPLOYED_LABEL in this.labels ? 'agent' : 'operator',
      }),
      connected,
      member,
      ...(lacks(this.hash, target) && !wouldRound && { lacking: true, dueUnixMs: this.outbox.dueUnixMs }),
      // The keeper refuses the value for the process, which keeps the one that it has.
      ...(wouldRound && { state: 'rejected', reason: wouldRoundReason }),
    }
  }
}
