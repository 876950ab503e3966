/** For each kind of record: whether a full store accepts it, and when it is deleted. The table is exhaustive. */

import { limits } from '../base/limits.js'
import type { StoreReader } from '../store/types.js'
import { raiseFloor } from './epoch.js'
import { instanceOf, isFenced, roleOf } from './process.js'
import { hasRecord, readPaths, readRecords } from './read.js'
import type { HostRecord } from './records/deploy.js'
import { isSilent } from './records/deploy.js'
import type { FinalStateRecord } from './records/process.js'
import type { RecordKind, RecordTypes } from './records.js'
import { DEFAULT_NAMESPACE, recordPath, recordRange } from './records.js'
import { readRole } from './role.js'
import { readRollouts } from './rollout/record.js'
import type { Writes } from './writes.js'

interface Deleted<Value> {
  readonly path: string
  readonly record: Value
}

/** A rule by which the leader deletes records that are no longer in use. */
export interface Sweep<Value> {
  /** Called once for each sweep. Returns a test of whether a record is unused. Default: all are. */
  readonly unused?: (store: StoreReader, nowMs: number) => (record: Value, path: string) => boolean
  /** The most unused records to keep. The oldest are deleted first. */
  readonly keptMax?: number
  /** A record is deleted once one leader has seen it unused for this long. */
  readonly keptMs?: number
  /** Adds what must be written with the deletion. */
  readonly also?: (store: StoreReader, writes: Writes, deleted: readonly Deleted<Value>[]) => void
}

export interface KindPolicy<Value> {
  /** Whether it may be written on a low disk or over the quota. Failover, stop, release, revoke and pause must be. */
  readonly whenFull: 'allow' | 'refuse'
  /** The sweep rules, or a note on what else deletes the records or bounds their number. */
  readonly retention: string | readonly Sweep<Value>[]
}

const LEASE = 'It ends with its lease.'

/** How long an unused slot record stays. A replaced holder may work for a whole lease after its session has ended. */
const LONGEST_HOLD_MS = 2 * limits.sessionTtlMsMax

/**
 * Builds the `unused` test for final states, the records of ended sessions. One is in use while a rollout awaits its
 * instance, the instance is placed on a host, or `isShown` returns true.
 */
function finalStates(
  isShown: (record: FinalStateRecord, nowMs: number) => boolean,
): Required<Sweep<FinalStateRecord>>['unused'] {
  return (store, nowMs) => {
    const running = readRollouts(store, DEFAULT_NAMESPACE).flatMap(({ record }) => (record.ended ? [] : record.roles))
    const awaited = new Set(running.flatMap(({ role, turns }) => turns.flat().map((name) => `${role}/${name}`)))
    return (record, path) => !awaited.has(path) && !hasRecord(store, 'placement', path) && !isShown(record, nowMs)
  }
}

/** True if a view still shows the ended process: `/sd` lists expired ones, and `instances` lists fenced ones. */
const isListed = (record: FinalStateRecord, nowMs: number): boolean =>
  isFenced(record, nowMs) || (record.why === 'expired' && nowMs - record.endedWallMs < limits.silentTargetMs)

/** Builds the `unused` test for silent hosts without instances or data. It matches drained hosts, or the others. */
function emptyHosts(isDrained: boolean): Required<Sweep<HostRecord>>['unused'] {
  return (store) => {
    const used = new Set(
      (['placement', 'pin'] as const).flatMap((kind) =>
        readRecords(store, DEFAULT_NAMESPACE, kind).map(({ record }) => record.host),
      ),
    )
    return (host, name) => isSilent(host) && !used.has(name) && (host.drained !== undefined) === isDrained
  }
}

function deleteBelow(writes: Writes, kind: RecordKind, deleted: readonly Deleted<unknown>[]): void {
  for (const { path } of deleted) writes.deleteRange(recordRange(DEFAULT_NAMESPACE, kind, path))
}

/** The instances and roles that have a session or a placement. */
function pathsInUse(store: StoreReader): Set<string> {
  const paths = (['instance', 'placement'] as const).flatMap((kind) => readPaths(store, DEFAULT_NAMESPACE, kind))
  return new Set([...paths, ...paths.map(roleOf)])
}

const withItsHost: KindPolicy<unknown> = {
  whenFull: 'allow',
  retention: [{ unused: (store) => (_record, host) => !hasRecord(store, 'host', host), keptMs: limits.sweepAllMs }],
}

/** `RecordTypes` in records.ts gives the type of each kind. The type's comment says what the record is. */
export const kinds: { readonly [Kind in RecordKind]: KindPolicy<RecordTypes[Kind]> } = {
  config: { whenFull: 'refuse', retention: 'One for each config. Only users add them, and the quota bounds them.' },
  history: { whenFull: 'refuse', retention: 'The config feature deletes it after `historyAgeMs`.' },
  changeset: { whenFull: 'refuse', retention: 'A publish deletes those beyond `changeSetsMax`.' },
  source: { whenFull: 'refuse', retention: 'One for each source. Only users add sources, and the quota bounds them.' },
  hold: { whenFull: 'refuse', retention: 'At most one for each config; `keeper release` deletes it.' },
  wave: { whenFull: 'allow', retention: [{ keptMax: limits.undoChangeSetsMax }] },
  approval: { whenFull: 'refuse', retention: [{ keptMax: limits.pendingMax, keptMs: limits.pendingAgeMs }] },
  pending: { whenFull: 'refuse', retention: 'At most `pendingMax`; it expires after `pendingAgeMs`.' },
  secret: { whenFull: 'refuse', retention: 'At most `secretsMax`.' },
  // The former values of a secret. Removing a secret writes this record, and must work on a full store.
  retired: {
    whenFull: 'allow',
    retention: [
      {
        unused: (_store, nowMs) => (retired) =>
          nowMs - (retired.values.at(-1)?.untilWallMs ?? 0) > limits.retiredKeptMs,
        keptMs: limits.sweepAllMs,
      },
      { keptMax: limits.secretsMax },
    ],
  },
  // The lease of the member that publishes a source.
  seat: { whenFull: 'allow', retention: LEASE },
  rollout: { whenFull: 'allow', retention: 'A new rollout deletes the ended ones beyond `endedRolloutsMax`.' },
  verdict: { whenFull: 'allow', retention: [{ keptMax: limits.verdictsKeptMax }] },
  event: { whenFull: 'allow', retention: 'The timeline deletes those beyond `eventsMax` or `eventAgeMs`.' },
  request: { whenFull: 'allow', retention: [{ keptMax: limits.requestsMax, keptMs: limits.requestAgeMs }] },
  member: { whenFull: 'allow', retention: 'One for each member that an operator added.' },
  session: { whenFull: 'allow', retention: LEASE },
  instance: { whenFull: 'allow', retention: LEASE },
  // The lifecycle state of a process.
  life: { whenFull: 'allow', retention: LEASE },
  restart: { whenFull: 'allow', retention: LEASE },
  refused: { whenFull: 'allow', retention: [{ keptMs: limits.sweepAllMs }] },
  unlisted: { whenFull: 'allow', retention: LEASE },
  serves: { whenFull: 'allow', retention: LEASE },
  // The final state of an ended session.
  lastword: {
    whenFull: 'allow',
    retention: [
      { unused: finalStates(isListed), keptMax: limits.finalStatesKeptMax, keptMs: limits.finalStateKeptMs },
      { unused: finalStates(() => false), keptMax: limits.finalStatesMax },
    ],
  },
  // It is written when a session expires. `features/control/silent-reaper.ts` deletes most of them much sooner.
  silent: { whenFull: 'allow', retention: [{ keptMax: limits.unknownMax, keptMs: limits.unknownKeptMs }] },
  restored: { whenFull: 'allow', retention: LEASE },
  token: {
    whenFull: 'allow',
    retention: [
      {
        unused: (_store, nowMs) => (token) => token.revokedMs !== undefined || token.endsMs <= nowMs,
        keptMax: limits.tokensMax,
        keptMs: limits.endedTokenKeptMs,
      },
    ],
  },
  credential: { whenFull: 'allow', retention: 'One for each run, and for each process that a keeper starts.' },
  host: {
    whenFull: 'allow',
    retention: [
      { unused: emptyHosts(false), keptMax: limits.emptyHostsKeptMax, keptMs: limits.emptyHostKeptMs },
      { unused: emptyHosts(true), keptMax: limits.emptyHostsKeptMax },
    ],
  },
  fetched: withItsHost,
  // What a host's agent can run.
  ability: withItsHost,
  trial: { whenFull: 'allow', retention: 'The scheduler deletes it when no instance waits for it.' },
  pin: {
    whenFull: 'allow',
    retention: 'One for each instance that a role with `data` has had; `keeper data remove` deletes it.',
  },
  placement: { whenFull: 'allow', retention: 'The scheduler deletes it when its role no longer has the instance.' },
  files: {
    whenFull: 'allow',
    retention: [{ unused: (store) => (_, path) => !hasRecord(store, 'placement', path), keptMax: 0 }],
  },
  run: { whenFull: 'allow', retention: 'It goes with its placement.' },
  // Each new run record of an instance also deletes its records beyond `jobRunsKept`.
  jobrun: {
    whenFull: 'allow',
    retention: [
      {
        unused: (store) => (_run, path) => !hasRecord(store, 'placement', path.slice(0, path.lastIndexOf('/'))),
        keptMs: limits.removedJobKeptMs,
      },
      { keptMax: limits.jobRunsMax },
    ],
  },
  demoted: {
    whenFull: 'allow',
    retention: [{ unused: (store) => (_, path) => !hasRecord(store, 'instance', path), keptMs: limits.demotedKeptMs }],
  },
  slot: {
    whenFull: 'allow',
    retention: [
      {
        // Unused: the slot's number is beyond the role's `slots`, and its last holder has no session.
        unused: (store) => (slot, path) =>
          Number(instanceOf(path)) >= (readRole(store, roleOf(path)).slots ?? 0) &&
          !hasRecord(store, 'session', slot.session),
        keptMs: LONGEST_HOLD_MS,
        also: raiseFloor,
      },
    ],
  },
  lock: {
    whenFull: 'allow',
    // Unused: nobody holds the lock. The epoch floor preserves its epoch.
    retention: [{ unused: () => (lock) => lock.session === '', keptMax: 0, also: raiseFloor }],
  },
  stopped: {
    whenFull: 'allow',
    retention: [
      {
        unused(store) {
          const used = pathsInUse(store)
          return (_stop, path) => !used.has(path)
        },
        keptMax: limits.unusedStopsKeptMax,
      },
    ],
  },
  // A holder's `start` may send commands, so failover needs them.
  command: {
    whenFull: 'allow',
    retention: [
      {
        unused: () => (command) => command.endedWallMs !== undefined,
        keptMax: limits.commandsKeptMax,
        also: (_store, writes, deleted) => deleteBelow(writes, 'answer', deleted),
      },
    ],
  },
  answer: { whenFull: 'allow', retention: 'It goes with its command.' },
  // The event queue also deletes it, after `handlingKeptMs` without a handler.
  handling: {
    whenFull: 'allow',
    retention: [
      {
        unused(store) {
          const served = new Set(readPaths(store, DEFAULT_NAMESPACE, 'serves').map(roleOf))
          return (_handling, role) => !served.has(role)
        },
        keptMax: limits.unservedRolesKeptMax,
        also: (_store, writes, deleted) => deleteBelow(writes, 'task', deleted),
      },
    ],
  },
  task: { whenFull: 'allow', retention: 'At most `eventsWaitingMax` for a role; it goes with its `handling`.' },
  paused: { whenFull: 'allow', retention: 'At most three records: control, brake and restore.' },
  problem: {
    whenFull: 'allow',
    retention: 'At most `problemsMax` are open; each goes `problemRelapseMs` after its end.',
  },
  'tree-move': { whenFull: 'allow', retention: 'At most `zkMovesMax`.' },
  backup: { whenFull: 'allow', retention: 'One for the cluster.' },
  profiling: { whenFull: 'allow', retention: 'One for the cluster, and one for each name in the access file.' },
}

/** True if this system key may be written when the store is full. Keys below `/_keeper/` may: they are small. */
export function isWrittenWhenFull(key: Uint8Array): boolean {
  const { namespace, kind } = recordPath(key)
  return namespace === '_keeper' || (Object.hasOwn(kinds, kind) && kinds[kind as RecordKind].whenFull === 'allow')
}
