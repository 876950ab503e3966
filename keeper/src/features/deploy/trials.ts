/**
 * Stores trials and abilities. In a trial, an agent checks that it can run a program. An ability record lists what an
 * agent supports and allows.
 */

import { isDeepStrictEqual } from 'node:util'
import type { Ability, Program, Trial, TrialResult } from '@keeper/agent'
import { limits } from '../../base/limits.js'
import { roleOf } from '../../model/process.js'
import { readRecord, readRecords } from '../../model/read.js'
import { hostRightsSince } from '../../model/records/deploy.js'
import { type AbilityRecord, hostOfTrial, roleOfTrial, trialId } from '../../model/records/placing.js'
import { DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import type { Tx } from '../../runtime/transact.js'
import type { StoreReader } from '../../store/types.js'
import type { Fleet } from './fleet.js'
import { firstOf } from './portions.js'
import type { Agent } from './types.js'

/** Creates the trial records that a plan needs, and deletes the other trials of the `planned` roles (default: all). */
export function writeTrials(
  tx: Tx,
  { trials = new Map() }: Fleet,
  asked: ReadonlyMap<string, Program>,
  planned?: ReadonlySet<string>,
): void {
  const begun = [...asked].filter(([path]) => !trials.has(path))
  const ended = [...trials.keys()].filter((path) => !asked.has(path) && (planned?.has(roleOfTrial(path)) ?? true))
  for (const [path, program] of firstOf(begun, limits.trialsPerTxn))
    tx.set('trial', path, { v: 1, wallMs: tx.wallMs, program })
  for (const path of ended.slice(0, limits.placementsPerTxn)) tx.set('trial', path, undefined)
}

export const trialsOf = (store: StoreReader, { host, mayRun }: Agent): Trial[] =>
  readRecords(store, namespace, 'trial', host)
    .filter(({ path }) => mayRun(roleOfTrial(path)))
    .map(({ path, record }) => ({
      id: trialId(path, record),
      program: record.program,
    }))

/** Stores an agent's trial results. It drops a result for a trial that has ended or belongs to another host. */
export function writeResults(tx: Tx, host: string, results: readonly TrialResult[]): void {
  for (const { id, ...result } of results) {
    // An id is the trial's path, `@`, and the time of its creation, which tells repeated trials apart.
    const path = id.slice(0, id.lastIndexOf('@'))
    const before = hostOfTrial(path) === host ? readRecord(tx.store, namespace, 'trial', path)?.record : undefined
    if (before && trialId(path, before) === id && !isDeepStrictEqual(before.result, result))
      tx.set('trial', path, { ...before, result })
  }
}

/** Stores what an agent supports and allows, and records which pinned data folders it has created. */
export function writeAbility(tx: Tx, { host, mayRun }: Agent, ability: Ability, storeEpoch: number): void {
  const { features, users, defaultUser, folders, memoryBytes, data } = ability
  const known = { features, users, ...(defaultUser !== undefined && { defaultUser }), folders, memoryBytes, data }
  const bindings = tx.store.clusterVersion() >= hostRightsSince && ability.bindings
  const exits = ability.exits?.filter((path) => mayRun(roleOf(path))) ?? []
  const record: AbilityRecord = {
    v: 1,
    ...known,
    ...(bindings && { bindings }),
    ...(exits.length > 0 && { exits }),
    storeEpoch,
  }
  if (!isDeepStrictEqual(record, tx.get('ability', host))) tx.set('ability', host, record)
  const isUnmade = (path: string): boolean => {
    const pin = readRecord(tx.store, namespace, 'pin', path)?.record
    return pin?.host === host && !pin.isMade && mayRun(roleOf(path))
  }
  for (const path of data.filter(isUnmade)) tx.set('pin', path, { v: 1, host, isMade: true })
}
