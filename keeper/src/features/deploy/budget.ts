/** One budget for moves, new programs, changed files and restarts: which process goes next, and why the others wait. Pure. */

import type { Health } from '../../model/health.js'
import { currentRun, instanceOf, isUnmanaged } from '../../model/process.js'
import type { PlacementRecord } from '../../model/records/deploy.js'
import { isUp, type Name } from './fleet.js'
import type { Role } from './roles.js'

/** A step that takes a process away. */
export interface Disruption {
  readonly name: Name
  readonly next: PlacementRecord
}

export interface Wait {
  readonly why: string
  /** `why` without the reason for the step itself. */
  readonly cause?: string
  /** Time alone does not end it. */
  readonly isBlocked?: boolean
  /** Why no host can run the program that the name shall get. A rollout goes back for it. */
  readonly fault?: string
}

const isServing = (name: Name): boolean => {
  const run = currentRun(name)
  return run?.state === 'running' && !name.stopped && name.life?.reason === undefined
}

/**
 * Gives each disruption with why it waits, or with nothing if it goes at once. Unhealthy processes go first, then moves.
 * Standbys go before the holders of slots. `healths` has the names that the role shall have.
 */
export function spend(
  { away, hasSlots }: Pick<Role, 'away' | 'hasSlots'>,
  healths: ReadonlyMap<Name, Health>,
  disruptions: readonly Disruption[],
): [Disruption, Wait | undefined][] {
  const names = [...healths.keys()]
  const is = (name: Name, state: Health['state']): boolean => healths.get(name)?.state === state
  const missing = new Set([...healths].flatMap(([name, health]) => (isUp(name, health) ? [] : [name])))
  const starting = new Set(names.filter((name) => is(name, 'starting')))
  const holds = ({ life }: Name): boolean =>
    hasSlots && life !== undefined && life.state !== 'standby' && life.epoch !== undefined
  const rank = ({ name, next }: Disruption): number =>
    is(name, 'unhealthy') ? 0 : 1 + (next.leaving ? 0 : 2) + Number(holds(name))
  const due = new Set(disruptions.map(({ name }) => name))
  const standbys = names.filter((name) => !holds(name) && !missing.has(name) && !due.has(name))
  let spare = standbys.length - [...missing].filter(holds).length

  /** A process that does not start by itself is the true cause, so it is named first. */
  const waitFor = (awaited: ReadonlySet<Name>, needed: number): Wait => {
    const stuck = [...awaited].filter((name) => !starting.has(name))
    const [first] = stuck.length > 0 ? stuck : awaited
    const others = awaited.size > 1 ? ` and ${awaited.size - 1} more` : ''
    const why = `waits for ${instanceOf(first?.path ?? '')}${others} to be up (away: ${away})`
    const health = stuck[0] && healths.get(stuck[0])
    return { why: health ? `${why}; ${describe(stuck[0], health)}` : why, isBlocked: stuck.length >= needed }
  }

  const waitOf = (name: Name): Wait | undefined => {
    if (isUnmanaged(name) || !isServing(name) || (missing.has(name) && missing.size <= away)) return undefined
    // It is missing already, but it may still serve.
    if (is(name, 'unhealthy')) return starting.size < away ? undefined : waitFor(starting, away)
    if (missing.size >= away) return waitFor(missing, away)
    if (holds(name) && spare <= 0 && missing.size > 0) return waitFor(missing, missing.size)
    if (holds(name)) spare--
    return undefined
  }

  /** The wait of a healthy process, while nothing has changed since. A role may have thousands of them. */
  let same: Wait | undefined
  return disruptions
    .toSorted((a, b) => rank(a) - rank(b))
    .map((disruption) => {
      const { name } = disruption
      const isAlike = missing.size >= away && !missing.has(name) && !isUnmanaged(name)
      const wait = (isAlike && same) || waitOf(name)
      if (isAlike || !wait) same = wait
      if (!wait) for (const set of [missing, starting]) set.add(name)
      return [disruption, wait]
    })
}

function describe(name: Name | undefined, { state, reason }: Health): string {
  const instance = instanceOf(name?.path ?? '')
  if (name?.stopped) return `${instance} is ${reason} · keeper start ${instance}`
  return state === 'healthy' ? `${instance} has not got its order` : `${instance} is ${state}: ${reason}`
}
