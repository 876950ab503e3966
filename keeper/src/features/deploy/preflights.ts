/**
 * Stores preflights and abilities. In a preflight, an agent checks that it can run a program. An ability record lists
 * what an agent supports and allows.
 */

import { isDeepStrictEqual } from 'node:util'
import type { Ability, Preflight, PreflightResult, Program } from '@keeper/agent'
import { limits } from '../../base/limits.js'
import { roleOf } from '../../model/process.js'
import { readRecord, readRecords } from '../../model/read.js'
import { type AbilityRecord, hostOfPreflight, preflightId, roleOfPreflight } from '../../model/records/placing.js'
import { DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import type { Tx } from '../../runtime/transact.js'
import type { StoreReader } from '../../store/types.js'
import { firstOf } from './batch-limit.js'
import type { Fleet } from './fleet.js'
import type { Agent } from './types.js'

/** Creates the preflight records that a plan needs, and deletes the others of the `planned` roles (default: all). */
export function writePreflights(
  tx: Tx,
  { preflights = new Map() }: Fleet,
  asked: ReadonlyMap<string, Program>,
  planned?: ReadonlySet<string>,
): void {
  const begun = [...asked].filter(([path]) => !preflights.has(path))
  const ended = [...preflights.keys()].filter(
    (path) => !asked.has(path) && (planned?.has(roleOfPreflight(path)) ?? true),
  )
  for (const [path, program] of firstOf(begun, limits.preflightsPerTxn))
    tx.set('trial', path, { v: 1, wallMs: tx.wallMs, program })
  for (const path of ended.slice(0, limits.placementsPerTxn)) tx.set('trial', path, undefined)
}

export const preflightsOf = (store: StoreReader, { host, mayRun }: Agent): Preflight[] =>
  readRecords(store, namespace, 'trial', host)
    .filter(({ path }) => mayRun(roleOfPreflight(path)))
    .map(({ path, record }) => ({ id: preflightId(path, record), program: record.program }))

/** Stores an agent's preflight results. It drops a result for a preflight that has ended or belongs to another host. */
export function writeResults(tx: Tx, host: string, results: readonly PreflightResult[]): void {
  for (const { id, ...result } of results) {
    // An id is the preflight's path, `@`, and the time of its creation, which tells repeated preflights apart.
    const path = id.slice(0, id.lastIndexOf('@'))
    const before = hostOfPreflight(path) === host ? readRecord(tx.store, namespace, 'trial', path)?.record : undefined
    if (before && preflightId(path, before) === id && !isDeepStrictEqual(before.result, result))
      tx.set('trial', path, { ...before, result })
  }
}

/** Stores what an agent supports and allows, and records which pinned data folders it has created. */
export function writeAbility(tx: Tx, { host, mayRun }: Agent, ability: Ability, storeEpoch: number): void {
  const { features, users, defaultUser, folders, memoryBytes, data, bindings } = ability
  const known = { features, users, ...(defaultUser !== undefined && { defaultUser }), folders, memoryBytes, data }
  const exits = ability.exits?.filter((path) => mayRun(roleOf(path))) ?? []
  const record: AbilityRecord = {
    v: 1,
    ...known,
    ...(bindings && { bindings }),
    ...(exits.length > 0 && { exits }),
    storeEpoch,
  }
  if (!isDeepStrictEqual(record, tx.get('ability', host))) tx.set('ability', host, record)
  const isPinUncreated = (path: string): boolean => {
    const pin = readRecord(tx.store, namespace, 'pin', path)?.record
    return pin?.host === host && !pin.isMade && mayRun(roleOf(path))
  }
  for (const path of data.filter(isPinUncreated)) tx.set('pin', path, { v: 1, host, isMade: true })
}
