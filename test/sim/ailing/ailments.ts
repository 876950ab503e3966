/** What can be wrong with a keeper that is not dead. */

import type { ProblemKind } from '../../../keeper/src/model/records/problem.js'
import type { Fleet } from '../fleet/fleet.js'
import type { SimProcess } from '../process.js'

export interface Ailment {
  /** Begins it. The result ends it. */
  begin(fleet: Fleet, victim: SimProcess): () => void
  /** The first problem must have one of these kinds. Absent if the ailment ends before it must be named. */
  readonly named?: readonly ProblemKind[]
  /** A leader with this ailment must hand over, and nobody else may. */
  readonly costsTheLead?: true
  /** No majority is healthy, so a change may be late, and a problem may name any keeper. */
  readonly hitsAll?: true
  /** It hits the gates and no keeper. They get no change and no order meanwhile. */
  readonly hitsGates?: true
}

const HOUR_MS = 3_600_000
const PAUSE_MS = 10_000

function delayDisks(processes: readonly SimProcess[], delayMs: number): () => void {
  for (const process of processes) process.diskDelayMs = delayMs
  return () => delayDisks(processes, 0)
}

/** A write that begins a segment is several operations, so a very slow disk may count as hung. */
const slowOrHung = ['disk-slow', 'disk-hung'] as const

const slowDisk = (delayMs: number, named: readonly ProblemKind[] = ['disk-slow']): Ailment => ({
  begin: (_fleet, victim) => delayDisks([victim], delayMs),
  named,
  costsTheLead: true,
})

const slowDisks = (delayMs: number): Ailment => ({
  begin: ({ keepers }) => delayDisks(keepers.processes, delayMs),
  named: slowOrHung,
  hitsAll: true,
})

const oneWay = (direction: 'to' | 'from', kind: ProblemKind): Ailment => ({
  begin({ keepers: { network, processes } }, { id }) {
    const others = processes.filter((other) => other.id !== id)
    const ends = others.map((other) => (direction === 'to' ? network.cut(other.id, id) : network.cut(id, other.id)))
    return () => {
      for (const end of ends) end()
    }
  },
  named: [kind],
  costsTheLead: true,
})

const wrongClock = (byMs: number): Ailment => ({
  begin(_fleet, { clock }) {
    clock.jumpWall(byMs)
    return () => clock.jumpWall(-byMs)
  },
  named: ['clock'],
})

/** The keeper runs for 30 ms of every 300. */
function starve({ keepers: { time } }: Fleet, victim: SimProcess): () => void {
  let isOver = false
  const pause = (): void => {
    if (isOver) return
    victim.pause(270)
    time.after(300, pause)
  }
  pause()
  return () => {
    isOver = true
  }
}

function cutOffGates({ computers }: Fleet, isCutOff: boolean): void {
  for (const computer of computers) if (computer.name.startsWith('gate-')) computer.isCutOff = isCutOff
}

export const ailments = {
  'disk-50ms': slowDisk(50),
  'disk-350ms': slowDisk(350),
  'disk-2s': slowDisk(2_000, slowOrHung),
  'disk-hung': slowDisk(Number.POSITIVE_INFINITY, ['disk-hung']),
  paused: {
    begin(_fleet, victim) {
      victim.pause(PAUSE_MS)
      return () => {}
    },
    costsTheLead: true,
  },
  deaf: oneWay('to', 'keeper-cut-off'),
  mute: oneWay('from', 'keeper-silent'),
  starved: { begin: starve, named: ['keeper-starved'], costsTheLead: true },
  'clock-ahead': wrongClock(HOUR_MS),
  'clock-behind': wrongClock(-HOUR_MS),
  'all-disks-350ms': slowDisks(350),
  'all-disks-2s': slowDisks(2_000),
  'gates-cut-off': {
    begin(fleet) {
      cutOffGates(fleet, true)
      return () => cutOffGates(fleet, false)
    },
    hitsGates: true,
  },
} satisfies Record<string, Ailment>

export type AilmentName = keyof typeof ailments

export interface Case {
  readonly ailment: AilmentName
  readonly victim: 'leader' | 'follower'
}

/** Each ailment at the leader and at a follower. One that hits no single keeper comes once. */
export const cases: readonly Case[] = Object.entries<Ailment>(ailments).flatMap(([ailment, { hitsAll, hitsGates }]) =>
  (hitsAll || hitsGates ? (['leader'] as const) : (['leader', 'follower'] as const)).map((victim) => ({
    ailment: ailment as AilmentName,
    victim,
  })),
)
