/**
 * Finds the processes that must still stop or start after their role's slot count has changed. The command line's
 * `--wait` waits for them. A process's `life` is its lifecycle record.
 */

import type { StoreReader } from '../store/types.js'
import { readLive } from './process.js'
import { isControlPaused, readRecords } from './read.js'
import type { LifeRecord } from './records/control.js'
import { DEFAULT_NAMESPACE } from './records.js'
import { readRole } from './role.js'

/** Returns the path of each such process, and why it is pending. It omits processes that were told to stay stopped. */
export function readPendingForSlots(store: StoreReader, role: string): [path: string, reason: string][] {
  const { slots } = readRole(store, role)
  // Slot records outlive their holders. They remain even after `slots` is removed from the role file.
  const assigned = readRecords(store, DEFAULT_NAMESPACE, 'slot', role).map(({ record }) => record)
  if (slots === undefined && assigned.length === 0) return []
  // `of` is the slot count under which a slot was assigned. Old records lack it, and count as current.
  const currentEpochs = new Set(assigned.filter(({ of = slots }) => of === slots).map(({ epoch }) => epoch))
  // A process may run if it holds a slot of the current count. In a role without slots, it must hold none.
  const mayRun = ({ epoch }: LifeRecord): boolean =>
    slots === undefined ? epoch === undefined : epoch !== undefined && currentEpochs.has(epoch)

  const processes = readLive(store, role)
  const running = processes.filter(({ life }) => life && ['starting', 'active'].includes(life.state) && mayRun(life))
  // `keeper control pause` stops the assignment of slots.
  const isPaused = isControlPaused(store)
  // A standby starts when a slot is free. In a role without slots it starts unless its code requires a slot.
  const mayStart = (life: LifeRecord): boolean =>
    slots === undefined ? !life.needsSlot : running.length < slots && !isPaused

  function reasonOf(life: LifeRecord): string | undefined {
    // A process in the state `joined` has a session, but has not begun a lifecycle.
    if (life.state === 'joined') return undefined
    if (life.state === 'standby') return mayStart(life) ? 'it waits for its start' : undefined
    if (life.state !== 'active') return `it is ${life.state}`
    if (mayRun(life)) return undefined
    return `it waits for its restart with the new slot count${isPaused ? '; control is paused' : ''}`
  }

  return processes.flatMap(({ path, life, stopped }) => {
    const reason = life && !stopped && reasonOf(life)
    return reason ? [[path, reason]] : []
  })
}
