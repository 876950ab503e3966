import { clockDriftMax } from '../../machine-clock.js'
import type { SimProcess } from '../../process.js'
import { pick } from '../../swarm.js'
import type { Acts, Ailments, Stage } from './users.js'

/** Below the mark at which a keeper refuses what grows, with room for its log. */
export const LOW_DISK_BYTES = 40 * 2 ** 20
export const AMPLE_DISK_BYTES = 2 ** 40

/** Kinds of records that the controllers write, or act on. */
const controlled: ReadonlySet<string> = new Set(
  'slot lock life instance command answer task serves rollout placement run host'.split(' '),
)

/** Harm to the keepers beside that of the nemesis. Each act ends its harm by itself. */
export function keeperHarm({ fleet, random }: Stage): Acts {
  const { time, processes, network } = fleet.keepers
  // A pause that is cut short would reorder the streams.
  const pause = (process: SimProcess | undefined, forMs: number): Promise<void> => {
    if (process && process.pausedUntil <= time.now) process.pause(forMs)
    return time.sleep(forMs)
  }
  const lowDisk = async (some: readonly SimProcess[]): Promise<void> => {
    for (const process of some) process.leaveSpace(LOW_DISK_BYTES)
    await time.sleep(1_000 + random.below(4_000))
    for (const process of some) process.leaveSpace(AMPLE_DISK_BYTES)
  }
  return {
    'the leader is killed': () => fleet.leader?.crash('kill'),
    'the leader stalls': () => pause(fleet.leader, 100 + random.below(600)),
    'a keeper pauses': () => pause(pick(random, processes), 500 + random.below(5_000)),
    'all keepers are killed': () => {
      for (const process of processes) process.crash('kill')
    },
    'a follower falls behind': async () => {
      const followers = processes.filter((process) => process !== fleet.leader)
      const ids = processes.map(({ id }) => id)
      const end = network.divide(new Set([pick(random, followers).id]), ids)
      await time.sleep(1_000 + random.below(4_000))
      end()
    },
    'a disk is low': () => lowDisk([pick(random, processes)]),
    'all disks are low': () => lowDisk([...processes]),
    'the clock of a client drifts': () =>
      pick(random, fleet.computers).clock.runAt(1 + (2 * random.unit() - 1) * clockDriftMax),
    'the connections of a client break': () => pick(random, fleet.computers).reset(),
  }
}

export const keeperAilments = ({ fleet, random }: Stage): Ailments => ({
  'a keeper stays cut off': () => {
    const { processes, network } = fleet.keepers
    const members = processes.filter(({ departed }) => !departed)
    const { id, name } = pick(random, members)
    const ids = processes.map((process) => process.id)
    return {
      // The operator may ask that keeper itself.
      isIt: ({ kind, subject }) => (kind === 'keeper-silent' && subject === name) || kind === 'no-leader',
      cure: network.divide(new Set([id]), ids),
    }
  },
})

/** In this share of the entries of controllers, the leader dies right after the commit, or during its next write. */
export function killBetweenWrites(stage: Pick<Stage, 'fleet' | 'random' | 'isHarmed'>, share: number): void {
  const { fleet, random } = stage
  fleet.onEntry.add((changes, _entry, process) => {
    if (!stage.isHarmed || !changes.some(({ kind }) => controlled.has(kind)) || random.unit() >= share) return
    fleet.keepers.time.after(random.below(2) * random.unit() * 10, () => process.crash('kill'), process.owner)
  })
}
