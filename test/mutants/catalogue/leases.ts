import type { Mutant, Patch } from '../mutant.js'

const lessor = 'keeper/src/node/leases/lessor.ts'

/** Time that the leader's own clock shows, whether or not renewals could come in meanwhile. */
const ownClockDecides: Patch = {
  file: lessor,
  find: 'this.#expiresUpTo(keyspace, this.#confirmedAt)',
  replace: 'this.#expiresUpTo(keyspace, this.#host.clock.monotonic())',
}

/** Nobody's lease ends early, and a replaced process is not heard any more. */
export const leases: readonly Mutant[] = [
  {
    name: 'lease-expired-by-a-deposed-leader',
    bug: 'a former leader goes on to expire leases by its own clock; what it proposes is passed on to the new leader',
    patches: [
      ownClockDecides,
      {
        file: 'keeper/src/node/member/member-parts.ts',
        find: "compares: [{ target: 'term', term }]",
        replace: 'compares: []',
      },
      {
        file: lessor,
        find: 'leadership(leading: boolean): void {',
        replace: 'leadership(leading: boolean): void {\n    if (!leading) return',
      },
      {
        file: lessor,
        find: 'else if (this.#checkStartedAt !== undefined && now - this.#checkStartedAt > this.#times.gapMs)\n      this.#stall(this.#checkStartedAt)',
        replace: '',
      },
      { file: lessor, find: '() => this.#stall(now),', replace: '() => {},' },
    ],
    noticed: ['leases'],
  },
  {
    name: 'expiry-after-a-paused-leader',
    bug: 'a leader that was paused expires leases by the time that passed meanwhile, before it hears their renewals',
    patches: [
      ownClockDecides,
      {
        file: lessor,
        find: 'if (now - lastTick > this.#times.gapMs) this.#stall(lastTick)\n    else if',
        replace: 'if',
      },
    ],
    noticed: ['leases'],
  },
  {
    name: 'old-attachment-still-acks',
    bug: 'a stream goes on to speak for its session after a newer stream has taken over at another member',
    patches: [
      {
        file: 'keeper/src/session/hub/session-table.ts',
        find: 'session.stream?.goodbye(newerStream())\n    this.#drop(session)',
        replace: '',
      },
    ],
    noticed: ['fencing', 'ledger'],
  },
]
