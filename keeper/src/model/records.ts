/**
 * The records of the system keyspace: their keys, kinds and JSON. All of a keeper's state except the users' own keys is
 * such a record. The types are here and in `records/`.
 * Keys begin with `/<namespace>/`; values are JSON with a format version `v`.
 */

import type { ProcessCause } from '@keeper/agent'
import { decodeText, encodeText } from '../base/codec.js'
import { KeeperError } from '../base/errors.js'
import type { StoreReader } from '../store/types.js'
import { upgraded } from './old-records.js'
import type { CredentialRecord, TokenRecord } from './records/access.js'
import type { BackupRecord } from './records/backup.js'
import type {
  ApprovalRecord,
  ChangeSetRecord,
  ConfigRecord,
  HistoryRecord,
  HoldRecord,
  PendingRecord,
  PublisherLeaseRecord,
  SourceRecord,
  WaveRecord,
} from './records/config.js'
import type {
  AnswerRecord,
  CommandRecord,
  DemotedRecord,
  HandlingRecord,
  LifeRecord,
  LockRecord,
  PausedRecord,
  ProfilingRecord,
  ServesRecord,
  SlotRecord,
  StoppedRecord,
  TaskRecord,
} from './records/control.js'
import type { FetchedRecord, HostRecord, PlacementRecord, RunRecord } from './records/deploy.js'
import type { JobRunRecord } from './records/jobs.js'
import type { AbilityRecord, PinRecord, PreflightRecord } from './records/placing.js'
import type { ProblemRecord } from './records/problem.js'
import type {
  Ending,
  FilesRecord,
  FinalStateRecord,
  InstanceRecord,
  RestartRecord,
  RestoredRecord,
  SessionRecord,
  SilentRecord,
  UnlistedRecord,
} from './records/process.js'
import type { RequestRecord } from './records/request.js'
import type { RolloutRecord } from './records/rollout.js'
import type { RetiredRecord, SecretRecord } from './records/secret.js'
import type { TreeMoveRecord } from './records/tree-move.js'
import type { VerdictRecord } from './records/verdict.js'

export const DEFAULT_NAMESPACE = 'default'

/** The kinds of timeline entries. `gap` marks missing entries. */
export const timelineKinds = [
  ...(['published', 'refused', 'parked', 'rejected', 'superseded', 'expired', 'rollout', 'verdict'] as const),
  ...(['held', 'released', 'takeover', 'source', 'secret', 'token'] as const),
  ...(['joined', 'left', 'process-rejected', 'process-failed'] as const),
  ...(['host', 'member', 'leader', 'gap'] as const),
  ...(['active', 'draining', 'lost', 'slot', 'stopped', 'started', 'slow'] as const),
  ...(['problem', 'resolved', 'zookeeper'] as const),
]
export type TimelineKind = (typeof timelineKinds)[number]

export interface TimelineEntry {
  readonly kind: TimelineKind
  /** For people, one line, no secrets. */
  readonly text: string
  readonly author?: string
  readonly reason?: string
  readonly source?: string
  /** The configs, instances or members that the entry is about. A long list is truncated. */
  readonly names?: readonly string[]
  /** The role or config that a client must be allowed to read to see the entry. Absent: all of `names`. */
  readonly about?: string
  readonly changeSet?: string
  readonly code?: string
  /** For the kind `left`. Read it with `endingOf`. */
  readonly ending?: Ending
  /** `reason` as data, if a process ended or is restarted. Read it with `causeOf`. */
  readonly cause?: ProcessCause
}

/** `/<ns>/event/<revision>`: what happened, in the order of the log; kept by number and age. */
export interface EventRecord {
  readonly v: 1
  readonly wallMs: number
  readonly entries: readonly TimelineEntry[]
}

/**
 * `/<ns>/member/<id>`, in the default namespace: one keeper. `member add` writes it, and the member
 * keeps it current. It stays after a removal, so that the removed member can be notified.
 */
export interface MemberRecord {
  readonly v: 1
  readonly id: number
  readonly name: string
  /** The random id of its data folder; empty until a keeper has joined under the name. */
  readonly folder: string
  /** Where the other members reach it, `host:port`. */
  readonly peer: string
  /** Where clients reach it; empty until it has announced itself. */
  readonly clients: readonly string[]
  /** The version of its binary; empty until it has announced itself. */
  readonly version: string
  /** The newest cluster version that it understands. */
  readonly format: number
  /** Bit flags of further features that it supports. */
  readonly features: number
  /** Its startup settings; absent until it has announced itself. */
  readonly settings?: MemberSettings
  /** Its desired state, committed before the Raft configuration changes. Absent for the founders. */
  readonly wanted?: 'learner' | 'voter' | 'removed'
}

/** The type of each kind of record. The kinds are part of stored keys, so they cannot be renamed. */
export interface RecordTypes {
  config: ConfigRecord
  history: HistoryRecord
  changeset: ChangeSetRecord
  source: SourceRecord
  /** The lease of the member that publishes a source's watched directory. */
  seat: PublisherLeaseRecord
  hold: HoldRecord
  wave: WaveRecord
  approval: ApprovalRecord
  pending: PendingRecord
  rollout: RolloutRecord
  verdict: VerdictRecord
  event: EventRecord
  request: RequestRecord
  session: SessionRecord
  instance: InstanceRecord
  /** How an instance's last session ended. */
  lastword: FinalStateRecord
  silent: SilentRecord
  restored: RestoredRecord
  member: MemberRecord
  secret: SecretRecord
  retired: RetiredRecord
  token: TokenRecord
  credential: CredentialRecord
  host: HostRecord
  placement: PlacementRecord
  run: RunRecord
  jobrun: JobRunRecord
  fetched: FetchedRecord
  /** What a host's agent can run. */
  ability: AbilityRecord
  /** A request that an agent checks whether its host can run a program. */
  trial: PreflightRecord
  pin: PinRecord
  /** The lifecycle state of a process. */
  life: LifeRecord
  restart: RestartRecord
  /** Only 0.14.0 writes it: a value that a role has refused. Nothing reads it. */
  refused: { readonly v: 1 }
  files: FilesRecord
  unlisted: UnlistedRecord
  slot: SlotRecord
  demoted: DemotedRecord
  stopped: StoppedRecord
  command: CommandRecord
  lock: LockRecord
  profiling: ProfilingRecord
  answer: AnswerRecord
  serves: ServesRecord
  handling: HandlingRecord
  task: TaskRecord
  paused: PausedRecord
  problem: ProblemRecord
  'tree-move': TreeMoveRecord
  backup: BackupRecord
}
export type RecordKind = keyof RecordTypes

/** The key of a record. Keys are short-lived, and a slice of Node's pool costs a fraction of `encodeText`. */
export const recordKey = (namespace: string, kind: RecordKind, ...path: string[]): Uint8Array =>
  Buffer.from(`/${namespace}/${kind}/${path.join('/')}`)

/** The prefix of all records of a kind (below `path`), and the first key after them. */
export function recordRange(
  namespace: string,
  kind: RecordKind,
  ...path: string[]
): { key: Uint8Array; rangeEnd: Uint8Array } {
  const prefix = `/${namespace}/${kind}/${path.map((part) => `${part}/`).join('')}`
  // `0` is the character after `/`, so it ends the range of keys with this prefix.
  return { key: encodeText(prefix), rangeEnd: encodeText(`${prefix.slice(0, -1)}0`) }
}

/** Splits a key: `/default/config/push/room` has the kind `config` and the path `push/room`. */
export function recordPath(key: Uint8Array): { namespace: string; kind: string; path: string } {
  const text = decodeText(key)
  const [, namespace = '', kind = ''] = text.split('/', 3)
  return { namespace, kind, path: text.slice(namespace.length + kind.length + 3) }
}

export const encodeRecord = <K extends RecordKind>(_kind: K, record: RecordTypes[K]): Uint8Array =>
  Buffer.from(JSON.stringify(record))

/** Throws E_CORRUPT for invalid JSON, E_DATA_VERSION for a newer format. */
export function decodeRecord<K extends RecordKind>(kind: K, bytes: Uint8Array): RecordTypes[K] {
  let record: RecordTypes[K]
  try {
    record = JSON.parse(decodeText(bytes))
  } catch (cause) {
    throw new KeeperError('E_CORRUPT', `${kind} record is not JSON`, {}, { cause })
  }
  if (record.v !== 1) throw new KeeperError('E_DATA_VERSION', `${kind} record has format ${String(record.v)}`)
  return upgraded(kind, record)
}

/** True if the member was removed from the keeper cluster, or is about to be. */
export function wasRemoved(store: Pick<StoreReader, 'get'>, id: number): boolean {
  const kv = store.get('system', recordKey(DEFAULT_NAMESPACE, 'member', String(id)))
  return kv !== undefined && decodeRecord('member', kv.value).wanted === 'removed'
}

/** The startup settings that must be equal on all members. */
export interface MemberSettings {
  /** The ids of the member's encryption keys for secrets. The ids reveal no key material. The first key encrypts. */
  readonly sealingKeys: readonly string[]
  readonly labels: Readonly<Record<string, string>>
  readonly heartbeatIntervalMs: number
  readonly electionTimeoutMs: number
  readonly clientTls: 'off' | 'on' | 'mutual'
  /** 0 if no backup is too old. A keeper of 0.12.0 or older lacks it. */
  readonly backupMaxAgeMs?: number
}
