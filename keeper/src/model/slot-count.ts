/** Finds the processes that have yet to follow their role's slot count, so that `--wait` waits for them. */

import type { StoreReader } from '../store/types.js'
import { readLive } from './process.js'
import { isControlPaused, readRecords } from './read.js'
import type { LifeRecord } from './records/control.js'
import { DEFAULT_NAMESPACE } from './records.js'
import { readRole } from './role.js'

/** Maps the path of each process that must still stop or start to the reason. It leaves out stopped processes. */
export function readPendingForSlots(store: StoreReader, role: string): [path: string, reason: string][] {
  const { slots } = readRole(store, role)
  // Slot records outlive their holders, so a role that has lost its slots still has them.
  const assigned = readRecords(store, DEFAULT_NAMESPACE, 'slot', role).map(({ record }) => record)
  if (slots === undefined && assigned.length === 0) return []
  const currentEpochs = new Set(assigned.filter(({ of = slots }) => of === slots).map(({ epoch }) => epoch))
  const mayRun = ({ epoch }: LifeRecord): boolean =>
    slots === undefined ? epoch === undefined : epoch !== undefined && currentEpochs.has(epoch)

  const processes = readLive(store, role)
  const running = processes.filter(({ life }) => life && ['starting', 'active'].includes(life.state) && mayRun(life))
  const isPaused = isControlPaused(store)
  const mayStart = (life: LifeRecord): boolean =>
    slots === undefined ? !life.needsSlot : running.length < slots && !isPaused

  function reasonOf(life: LifeRecord): string | undefined {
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
