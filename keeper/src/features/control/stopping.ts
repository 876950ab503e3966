/** Decides whether a stopped process has ended. Only its agent, its own report or its leave is evidence. */

import { currentRun, lifeStateOf, type Process, readProcess } from '../../model/process.js'
import { readRecord } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { StoreReader } from '../../store/types.js'

/** As `StoppingProcess` on the wire. */
export interface Unended {
  readonly state: 'stopping' | 'unknown' | 'lost' | 'started'
  readonly reason: string
}

/** Why the process at `path` may still work after the stop of `revision`; undefined if it has ended. */
export function readUnended(store: StoreReader, path: string, revision: number): Unended | undefined {
  const process = readProcess(store, path)
  const { placement, live, stopped } = process
  if (!stopped || stopped.byAgent) return { state: 'started', reason: 'it was started again' }
  // A process that no agent started may have the name of a placed instance.
  if (placement?.host) return byAgent(store, process, placement.host) ?? (live && bySession(process))
  if (live) return bySession(process)
  const final = readRecord(store, DEFAULT_NAMESPACE, 'lastword', path)
  const hasLeft = final?.record.why === 'left' && final.modRevision > revision
  // If the role has no `deploy`, the placement of a stopped process is deleted only after the process has ended.
  const isUnplaced = placement ? final?.record.why !== 'expired' : (final?.record.why ?? 'left') === 'left'
  if (hasLeft || isUnplaced) return undefined
  return { state: 'lost', reason: 'its session ended in silence, so look on its host whether it still runs' }
}

function byAgent(store: StoreReader, process: Process, host: string): Unended | undefined {
  const run = currentRun(process)
  if (run?.state === 'stopped' || run?.state === 'done') return undefined
  if (readRecord(store, DEFAULT_NAMESPACE, 'host', host)?.record.state !== 'up')
    return { state: 'unknown', reason: `the agent of ${host} does not answer` }
  return { state: 'stopping', reason: process.life?.state === 'draining' ? 'it drains' : 'it has not exited' }
}

/** A process with the SDK keeps running after its `stop` callback, as a standby. */
function bySession(process: Process): Unended | undefined {
  const state = lifeStateOf(process)
  if (process.life?.away) return { state: 'unknown', reason: 'its connection is lost' }
  if (state === 'joined') return { state: 'stopping', reason: 'it has not called run, so end it on its host' }
  return state === 'standby' ? undefined : { state: 'stopping', reason: `it is ${state}` }
}
