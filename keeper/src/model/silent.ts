/**
 * Active processes whose sessions ended in silence. Keeper cannot tell whether they died or only lost their path to the
 * keepers, so discovery lists them as unknown while they are part of a majority of their role.
 */

import type { Operation, StoreReader } from '../store/types.js'
import { currentRun, heldSlotOf, isAgentsSession, type LiveProcess, pathOf, readProcess, roleOf } from './process.js'
import { readPaths, readRecord, readRecords } from './read.js'
import type { LifeRecord, LifeStateName } from './records/control.js'
import type { RunRecord } from './records/deploy.js'
import { labelsOf } from './records/process.js'
import { DEFAULT_NAMESPACE, encodeRecord, recordKey } from './records.js'
import { readRole } from './role.js'
import { parseSelector, selects } from './selector.js'
import { putOf } from './writes.js'

/** A process as discovery sees it. An `unknown` one has the last records of its expired session. */
export type ListedProcess = LiveProcess & { readonly unknown?: true }

/**
 * The writes for the expiry of a lease in the system keyspace. They share the log entry of the expiry, so that no list
 * lacks the process for a moment. A slot's holder is not kept, because its slot has expired too.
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

/** The process of an instance, with a session or silent. After a reconnect it is unknown until it reports its state. */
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

const statesOfJoin: ReadonlySet<LifeStateName> = new Set(['joined', 'standby', 'starting'])

/**
 * The process as discovery sees it. An agent keeps the session of a program without the SDK. When the agent restarts,
 * that session breaks while the program keeps serving. Discovery then follows the agent's last report of the program.
 */
function throughAgentRestart(store: StoreReader, process: LiveProcess): LiveProcess {
  const { path, live, life } = process
  const run = isAgentsSession(live.identity) ? servingRunOf(process) : undefined
  if (!run) return process
  const { away: _, ...connected }: LifeRecord = life ?? { v: 1, session: live.session, state: 'joined' }
  if (connected.state === 'active') return { ...process, life: connected }
  // A new session has not probed the program yet, so only the report knows its fault. Refused settings are no fault.
  const isHealthy = run.reason === '' || run.reason === run.keysFault
  // A slot's holder resumes its session, so a new session has no slot.
  const isRejoining = statesOfJoin.has(connected.state) && readRole(store, roleOf(path)).slots === undefined
  return isRejoining && isHealthy ? { ...process, life: { ...connected, state: 'active' } } : process
}

/** The agent's report, if the program is up and has no order to stop. */
function servingRunOf(process: LiveProcess): RunRecord | undefined {
  const run = currentRun(process)
  return run?.state === 'running' && run.pid > 0 && !process.stopped && !process.placement?.leaving ? run : undefined
}
