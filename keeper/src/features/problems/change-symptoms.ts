/** Finds the symptoms of changes that went back, or that stay although they are bad. */

import { limits } from '../../base/limits.js'
import { changeSetAt, newestChangeSets } from '../../model/history.js'
import { readRecords } from '../../model/read.js'
import { KEEPER_AUTHOR } from '../../model/records/config.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { readRollout } from '../../model/rollout/record.js'
import { readOpenVerdicts } from '../../model/verdict/stored.js'
import type { StoreReader } from '../../store/types.js'
import type { Symptom } from './types.js'

export const changeSymptoms = (store: StoreReader): Symptom[] => [...ofTakeBacks(store), ...ofVerdicts(store)]

/** A take-back by the keepers is a problem until its holds end. */
function ofTakeBacks(store: StoreReader): Symptom[] {
  const holds = readRecords(store, DEFAULT_NAMESPACE, 'hold').filter(({ record }) => record.author === KEEPER_AUTHOR)
  if (holds.length === 0) return []
  const sets = newestChangeSets(store, DEFAULT_NAMESPACE, limits.undoChangeSetsMax)
  // A take-back writes all its holds at its own revision.
  return [...new Map(holds.map((hold) => [hold.kv.modRevision, hold.record]))].flatMap(([at, hold]) => {
    const { rollout: id = '', reason, wallMs: sinceMs } = hold
    const rollout = readRollout(store, DEFAULT_NAMESPACE, id)
    const revision = rollout?.revision ?? sets.find(({ record }) => record.id === id)?.modRevision
    const failed = changeSetAt(store, at)?.reasonOf
    const roles = rollout?.record.roles.map(({ role }) => role) ?? (failed ? [failed] : [])
    const about = { item: id, reason, sinceMs, count: 0, ...(revision && { facts: { rollout: revision } }) }
    return roles.map((role): Symptom => ({ kind: 'reverted', subject: role, role, ...about }))
  })
}

/** A bad undo is not reported here, because it cannot be taken back. Its processes have their own problems. */
function ofVerdicts(store: StoreReader): Symptom[] {
  return readOpenVerdicts(store).flatMap(({ revision, record: { result } }): Symptom[] => {
    if (result?.is !== 'bad' || changeSetAt(store, revision)?.undoes !== undefined) return []
    const { role, reason, wallMs: sinceMs } = result
    const about = { item: `r${revision}`, reason, sinceMs, count: 0, facts: { rollout: revision } }
    return [{ kind: 'bad-change', subject: role, role, ...about }]
  })
}
