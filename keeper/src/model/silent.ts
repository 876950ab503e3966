/**
 * Active processes whose sessions ended in silence. Keeper cannot tell whether they died or only lost their path to the
 * keepers, so discovery lists them as unknown while they are part of a majority of their role.
 */

import type { Operation, StoreReader } from '../store/types.js'
import { throughAgentRestart } from './agent-restart.js'
import { heldSlotOf, type LiveProcess, pathOf, readProcess } from './process.js'
import { readPaths, readRecord, readRecords } from './read.js'
import { labelsOf } from './records/process.js'
import { DEFAULT_NAMESPACE, encodeRecord, recordKey } from './records.js'
import { parseSelector, selects } from './selector.js'
import { putOf } from './writes.js'

/** A process as discovery sees it. An `unknown` one has the last records of its expired session. */
export type ListedProcess = LiveProcess & { readonly unknown?: true }

/**
 * What must be written with the expiry of a lease of the system keyspace. One entry has both, so that no list lacks the
 * process for a moment. A slot's holder is not kept, because its time is over.
 */
export function writesAtExpiry(store: StoreReader, lease: bigint): Operation[] {
  const session = readRecord(store, DEFAULT_NAMESPACE, 'session', String(lease))?.record
  if (!session) return []
  const process = readProcess(store, pathOf(session.identity))
  const { path, live, life, stopped } = process
  if (live?.session !== String(lease) || life?.state !== 'active' || stopped || heldSlotOf(process)) return []
  return [putOf(recordKey(DEFAULT_NAMESPACE, 'silent', path), encodeRecord('silent', { v: 1, instance: live, life }))]
}

/** The kinds of records that `readListed` reads. Their paths are those of instances, or of a role for `stopped`. */
export const listKinds = ['instance', 'life', 'silent', 'run', 'placement', 'stopped'] as const

/** The process of an instance, with a session or silent. One that is back stays unknown until it reports its state. */
export function readListed(store: StoreReader, path: string): ListedProcess | undefined {
  const { live, ...process } = readProcess(store, path)
  const silent = process.life ? undefined : readRecord(store, DEFAULT_NAMESPACE, 'silent', path)?.record
  if (silent && (!live || live.identity.incarnation === silent.instance.identity.incarnation))
    return { path, live: silent.instance, life: { ...silent.life, away: true }, unknown: true }
  return live && throughAgentRestart(store, { ...process, live })
}

/** The instances of a role that have a session or are silent. */
export const readListedPaths = (store: StoreReader, role: string): string[] => [
  ...new Set((['instance', 'silent'] as const).flatMap((kind) => readPaths(store, DEFAULT_NAMESPACE, kind, role))),
]

/** The paths of the silent instances that a target selects. Throws as `parseSelector`. */
export function selectSilent(store: StoreReader, target: string): string[] {
  const selector = parseSelector(target)
  return readRecords(store, DEFAULT_NAMESPACE, 'silent').flatMap(({ path, record }) =>
    selects(selector, labelsOf(record.instance.identity)) ? path : [],
  )
}
