import { type Case, cases } from '../../sim/ailing/ailments.js'
import type { Mutant } from '../mutant.js'

/** The search begins with the seed of this case. */
const shownBy = (ailment: Case['ailment'], victim: Case['victim']): Pick<Mutant, 'noticed' | 'skippedSeeds'> => ({
  noticed: ['bystanders'],
  skippedSeeds: cases.findIndex((one) => one.ailment === ailment && one.victim === victim),
})

/** A keeper's own trouble reaches no service. */
export const ailing: readonly Mutant[] = [
  {
    name: 'sick-keeper-keeps-its-processes',
    bug: 'a keeper whose disk hangs tells its processes that all is well',
    patches: [
      {
        file: 'keeper/src/session/liveness/heartbeat-replies.ts',
        find: 'status.trouble && shouldLeave(status.trouble, ageMs)',
        replace: 'false',
      },
    ],
    ...shownBy('disk-hung', 'follower'),
  },
  {
    name: 'heartbeats-wait-for-the-disk',
    bug: 'a slow write holds up heartbeats and reads, so a slow leader looks like none',
    patches: [{ file: 'keeper/src/node/member/ready-loop.ts', find: '(this.#writeTicks ?? 0) >= 2', replace: 'false' }],
    ...shownBy('all-disks-350ms', 'leader'),
  },
  {
    name: 'slow-leader-stays',
    bug: 'a leader that is much slower than its followers does not hand over',
    patches: [{ file: 'keeper/src/node/health/health.ts', find: 'if (this.#handsOver) this.#handOver()', replace: '' }],
    ...shownBy('disk-350ms', 'leader'),
  },
  {
    name: 'deaf-keeper-is-no-problem',
    bug: 'a follower that hears nobody opens no problem',
    patches: [
      {
        file: 'keeper/src/features/problems/keeper-troubles.ts',
        find: "kind !== 'keeper-cut-off' || hasLeader",
        replace: "kind !== 'keeper-cut-off'",
      },
    ],
    ...shownBy('deaf', 'follower'),
  },
  {
    name: 'timeout-confirms-a-drain',
    bug: 'a drain begins although a keeper with callers has not answered',
    patches: [
      {
        file: 'keeper/src/features/control/hiding.ts',
        find: 'while (left().length > 0) {',
        replace: 'while (false) {',
      },
    ],
    ...shownBy('disk-hung', 'follower'),
  },
  {
    name: 'time-follows-the-wall-clock',
    bug: 'durations are differences of a wall clock that may step',
    patches: [
      {
        file: 'keeper/src/base/cluster-clock.ts',
        find: 'Math.abs(ownMs - steadyMs) <= limits.clockRoundingMs',
        replace: 'true',
      },
    ],
    ...shownBy('clock-ahead', 'leader'),
  },
  {
    name: 'silence-empties-the-list',
    bug: 'instances that have only lost their path to the keepers leave discovery',
    patches: [{ file: 'keeper/src/model/silent.ts', find: 'if (!session) return []', replace: 'if (true) return []' }],
    ...shownBy('gates-cut-off', 'leader'),
  },
]
