/** Where one process stands with one config: the row of the ledger, and the place in the interest index. */

import { type LedgerEntry, State, type StateNumber, stateNames, type Taken } from '../../../session/types.js'
import type { Group, Interest, Subscriber } from './interest.js'
import type { Outbox } from './outbox.js'
import { lacks } from './target.js'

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
  runRevision = 0
  /** Which push of the session brought it, and that push's revision; 0 if none did. */
  push = 0
  pushRevision = 0
  state: StateNumber = State.unknown
  reason = ''
  atUnixMs = 0
  taken: Taken | undefined

  constructor(outbox: Outbox, interest: Interest<Subscription>) {
    this.outbox = outbox
    this.interest = interest
  }

  get labels(): Readonly<Record<string, string>> {
    return this.outbox.session.labels
  }

  /** Has the process applied the live value? Equal bytes count, whatever their revision. */
  get current(): boolean {
    return this.state === State.applied && this.runHash === this.group.target.hash
  }

  /** Does it have a row in the ledger? A process that waits for a missing config has none. */
  get listed(): boolean {
    return this.group.target.kind === 'value' || this.push > 0 || this.runHash !== ''
  }

  /** The row as others see it. */
  entry(): LedgerEntry {
    const { identity, connected, member } = this.outbox.session
    const { target } = this.group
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
      ...(this.taken && this.current && { taken: this.taken }),
      connected,
      member,
      ...(lacks(this.hash, target) && { lacking: true, dueUnixMs: this.outbox.dueUnixMs }),
    }
  }
}
