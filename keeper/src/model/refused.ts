/** Finds the deployed processes that run their last good values, because they have refused the published ones. */

import type { StoreReader } from '../store/types.js'
import { currentRun, type Process } from './process.js'
import { readRecord } from './read.js'
import { DEFAULT_NAMESPACE } from './records.js'

/** True if the instance depends on last good values or proven files, which only its host has. */
export function hasRefusedValues(store: StoreReader, process: Process): boolean {
  const { path, live } = process
  if (live && readRecord(store, DEFAULT_NAMESPACE, 'refused', path)?.record.session === live.session) return true
  if (live && currentRun(process)?.state === 'running') return false
  // It is stopped, or has not reported since a crash. Its last session counts, unless the config has changed since.
  const last = readRecord(store, DEFAULT_NAMESPACE, 'lastword', path)
  if (!last) return false
  return Object.entries(last.record.applied).some(
    ([name, { state, hash }]) =>
      (state === 'rejected' || state === 'failed') &&
      hash !== '' &&
      (readRecord(store, DEFAULT_NAMESPACE, 'config', name)?.modRevision ?? last.modRevision) < last.modRevision,
  )
}
