/** A hub with the config feature over the shared log, ready for tests. */

import { silentLogger } from '../../base/logger.js'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { ConfigPush } from '../../features/config/push/config-push.js'
import type { ConfigPushOptions } from '../../features/config/push/parts.js'
import { SessionHub } from '../hub/hub.js'
import type { LedgerEntry } from '../types.js'
import type { SessionHubOptions } from '../wire/options.js'
import { ManualClock } from './manual-clock.js'
import { type LogMember, SharedLog } from './shared-log.js'

type TestOptions = SessionHubOptions & Omit<ConfigPushOptions, 'hub'>

export class TestHub extends SessionHub {
  readonly configs: ConfigPush

  constructor(options: TestOptions) {
    super(options)
    this.configs = new ConfigPush({ ...options, hub: this })
    this.add(this.configs)
  }

  summary(name: string) {
    const rows = this.configs.ledger({ name })
    const count = (test: (row: LedgerEntry) => boolean) => rows.filter(test).length
    return {
      processes: rows.length,
      connected: count((row) => row.connected),
      current: count((row) => row.current),
      rejected: count((row) => row.state === 'rejected'),
      failed: count((row) => row.state === 'failed'),
      unknown: count((row) => row.state === 'unknown'),
    }
  }

  override close(): void {
    super.close()
    this.configs.close()
  }
}

export interface Fixture {
  readonly clock: ManualClock
  readonly log: SharedLog
  readonly member: LogMember
  readonly hub: TestHub
}

export function makeHub(member: LogMember, clock: ManualClock, options: Partial<TestOptions> = {}): TestHub {
  return new TestHub({
    member,
    memberName: member.name,
    clock,
    random: seededRandom(member.status().identity.memberId),
    logger: silentLogger,
    executeRequests: async (_session, batch) => batch.requests.map(({ sequence }) => ({ sequence })),
    ...options,
  })
}

/** Creates a log with one member for each of `names`, and a hub on the first member. */
export function makeHubAndLog(options: Partial<TestOptions> = {}, names: readonly string[] = ['n1']): Fixture {
  const clock = new ManualClock()
  const log = new SharedLog(clock, names)
  const [member] = log.members
  if (!member) throw new Error('a fixture needs a member')
  return { clock, log, member, hub: makeHub(member, clock, options) }
}
