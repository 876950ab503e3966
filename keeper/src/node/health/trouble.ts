/** Decides from measurements which trouble a member has, and what its clients should do. It does no I/O. */

import { limits } from '../../base/limits.js'
import type { MemberId } from '../../raft/types.js'
import type { Trouble } from '../types.js'

export interface Vitals {
  /** The time that a synced write takes; absent if the last write is too old to be meaningful. */
  readonly writeMs?: number | undefined
  readonly isStarved: boolean
  readonly isBehind: boolean
  readonly hasLeader: boolean
  /** True while the member leads, and tries to transfer leadership. */
  readonly handsOver: boolean
  readonly trouble?: Trouble | undefined
}

export interface Measures {
  readonly writeMs: number
  /** How long the write in flight has taken. */
  readonly waitedMs: number
  readonly isDiskLow: boolean
  readonly isBusy: boolean
  readonly starvedShare: number
  /** Why it applies or appends nothing, although there is work. */
  readonly whyBehind: string | undefined
  /** Set if it has been without a leader for long: the names of the members that do not answer. */
  readonly unheard: readonly string[] | undefined
}

export interface Others {
  /** The fresh vitals of the other voters. */
  readonly vitals: ReadonlyMap<MemberId, Vitals>
  isMajority(ids: readonly MemberId[]): boolean
}

export interface Diagnosis extends Omit<Trouble, 'lastedMs'> {
  /** The members that do much better, if they are a majority; otherwise none. */
  readonly better: readonly MemberId[]
}

/** Returns the worst trouble of a member. */
export function diagnose(own: Measures, others: Others): Diagnosis | undefined {
  const betterBy = (isBetter: (other: Vitals) => boolean): MemberId[] => {
    const ids = [...others.vitals].flatMap(([id, one]) => (one.hasLeader && !one.isBehind && isBetter(one) ? id : []))
    return others.isMajority(ids) ? ids : []
  }
  const faster = betterBy(({ writeMs }) => writeMs !== undefined && writeMs * limits.slownessFactor <= own.writeMs)
  // Processes stay where they are unless the others can serve them.
  const diagnosis = (
    kind: Trouble['kind'],
    reason: string,
    better: MemberId[],
    clients: Trouble['clients'],
  ): Diagnosis => ({
    kind,
    reason,
    better,
    clients: better.length > 0 ? clients : 'stay',
  })
  if (own.waitedMs >= limits.diskHungMs)
    return own.isDiskLow
      ? diagnosis('keeper-behind', 'a write waits for room on its disk', faster, 'refused')
      : diagnosis('disk-hung', `a write has not ended for over ${limits.diskHungMs / 1_000} s`, faster, 'refused')
  if (own.unheard && !isElection(others)) {
    const reason = own.unheard.length > 0 ? `it gets no answer from ${own.unheard.join(', ')}` : 'it hears no leader'
    return { kind: 'keeper-cut-off', reason, better: [], clients: 'move' }
  }
  const slowDisk = `a synced write takes about ${Number(own.writeMs.toPrecision(1))} ms`
  // A publish takes several writes in a row, so its client is quicker at another member.
  if (own.writeMs >= limits.diskStallMs) return diagnosis('disk-slow', slowDisk, faster, 'refused')
  if (own.writeMs >= limits.diskSickMs) return diagnosis('disk-slow', slowDisk, faster, 'move')
  if (own.whyBehind !== undefined) {
    const working = betterBy(({ trouble }) => trouble === undefined)
    return diagnosis('keeper-behind', own.whyBehind, working, 'refused')
  }
  if (own.starvedShare > 0) {
    const reason = `it waits for a CPU about ${Math.round(own.starvedShare * 10) * 10} % of the time`
    const running = betterBy(({ isStarved, trouble }) => !isStarved && trouble === undefined)
    return diagnosis('keeper-starved', reason, running, 'stay')
  }
  // Some disks are always this slow, so it is trouble only if other members have faster ones.
  const isSlower = own.writeMs >= limits.diskSlowMs && !own.isBusy && faster.length > 0
  return isSlower ? diagnosis('disk-slow', slowDisk, faster, 'stay') : undefined
}

/** True if the others answer and have no leader either. A move would then help no process. */
const isElection = ({ vitals }: Others): boolean =>
  vitals.size > 0 && [...vitals.values()].every(({ hasLeader }) => !hasLeader)

/** True if a member with this trouble should get no clients. */
export const isUnready = ({ kind, clients }: Trouble): boolean =>
  clients !== 'stay' || kind === 'disk-hung' || kind === 'keeper-behind'
