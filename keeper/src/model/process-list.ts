/** Joins the data of sessions, control, deploy and telemetry into one entry for each instance. */

import type { InstanceView, PlacementView, ProcessEntry, ProcessView } from '@keeper/proto'
import { getOrInsert } from '../base/maps.js'

export interface ProcessLists {
  readonly sessions: readonly InstanceView[]
  readonly lifecycles?: readonly ProcessView[]
  readonly placements?: readonly PlacementView[]
  readonly usage?: readonly NonNullable<ProcessEntry['usage']>[]
}

/** A usage sample alone creates no entry, because its process may have just ended. */
export function joinProcesses({
  sessions,
  lifecycles = [],
  placements = [],
  usage = [],
}: ProcessLists): ProcessEntry[] {
  const all = new Map<string, ProcessEntry>()
  const entryOf = ({ role = '', name = '' }: Pick<ProcessEntry, 'role' | 'name'>): ProcessEntry =>
    getOrInsert(all, `${role}/${name}`, () => ({ role, name }))
  for (const session of sessions) {
    const { cluster, role, instance = '' } = session.identity ?? {}
    entryOf({ role: `${cluster}/${role}`, name: instance })[session.fenced ? 'fenced' : 'session'] = session
  }
  for (const life of lifecycles) entryOf(life).life = life
  for (const placement of placements) entryOf(placement).placement = placement
  for (const one of usage) if (all.has(`${one.role}/${one.name}`)) entryOf(one).usage = one
  return [...all.values()]
}
