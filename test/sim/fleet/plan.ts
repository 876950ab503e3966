import { seededRandom } from '../../../keeper/src/base/testing/seeded-random.js'
import { type FaultKind, faultKinds } from '../fault-kinds.js'
import { calmPlan } from '../keepers.js'
import { flushOf, type MemberPlan, pick } from '../swarm.js'
import { type ReleaseKind, releaseKinds } from './users/releases.js'

/** What the world of one seed is like. */
export interface FleetPlan {
  readonly member: MemberPlan
  readonly harmMs: number
  /** What the nemesis does to the keepers → how often, compared with the others. */
  readonly harm: ReadonlyMap<FaultKind, number>
  /** The pause between two strikes of the nemesis is at most twice that. */
  readonly calmMs: number
  /** The share of all acts that happen in this world. Much of a few shows what a little of each would hide. */
  readonly actShare: number
  /** The pause between two acts is at most twice that. */
  readonly actMs: number
  /** The share of the controllers' writes after which their leader is killed. */
  readonly killShare: number
  /** After the harm all keepers are lost, and the harm goes on in a cluster that was restored from a saved snapshot. */
  readonly restores: boolean
  /** The disks stay low until slots, locks and discovery have settled. */
  readonly endsOnLowDisk: boolean
  /** When all has settled, a fault begins that the list of problems must name. */
  readonly ails: boolean
  /** What is rolled out when all has settled. */
  readonly lastRelease: ReleaseKind | undefined
  /** `deploy.restartAfter` of the rooms. Without it, the janitor restarts a room that hangs. */
  readonly restartAfter: string | undefined
  /** The keepers keep no spare records, and the store must return to its size. */
  readonly sweeps: boolean
}

/** Damaged disks and jumping clocks are left to the world of `npm run sim`. */
const kinds: readonly FaultKind[] = [...faultKinds.network, 'kill', 'power failure', 'stop', 'clock drift', 'slow disk']

/** Every act, often, and then the check of the store's size. Few seeds choose both. */
export const sweepingPlan: Partial<FleetPlan> = { sweeps: true, actShare: 1, actMs: 50 }

export function fleetPlanOf(seed: number): FleetPlan {
  const random = seededRandom(seed ^ 0x5eed_f1_01)
  const harmShare = pick(random, [0, 0.2, 0.5])
  const endsOnLowDisk = random.unit() < 0.15
  // A follower with a low disk cannot take a snapshot, so the leader must keep enough of its log.
  const flush = endsOnLowDisk ? calmPlan.flush : flushOf(random)
  return {
    member: { ...calmPlan, flush, tickMs: 100, electionTimeoutTicks: 6 },
    harmMs: pick(random, [3_000, 5_000, 8_000]),
    harm: new Map(kinds.filter(() => random.unit() < harmShare).map((kind) => [kind, 1 + random.below(4)])),
    calmMs: pick(random, [700, 2_000]),
    actShare: pick(random, [0.15, 0.3, 0.6]),
    actMs: pick(random, [150, 300, 500]),
    killShare: pick(random, [0, 0, 0.02, 0.1]),
    restores: random.unit() < 0.15,
    endsOnLowDisk,
    lastRelease: random.unit() < 0.4 ? pick(random, releaseKinds) : undefined,
    sweeps: random.unit() < 0.05,
    restartAfter: pick(random, [undefined, '2s']),
    ails: random.unit() < 0.25,
  }
}
