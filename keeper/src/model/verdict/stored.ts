import { sinceVersion } from '../../base/cluster-versions.js'
import { limits } from '../../base/limits.js'
import { revisionSuffix } from '../../store/keys/key-range.js'
import type { StoreReader } from '../../store/types.js'
import { changeSetAt } from '../history.js'
import { readRecord, readRecords, type Stored } from '../read.js'
import type { StoredVerdict, VerdictRecord } from '../records/verdict.js'
import { DEFAULT_NAMESPACE, recordKey } from '../records.js'
import type { Writes } from '../writes.js'
import type { Judged } from './examination.js'

export interface Watched extends Stored<VerdictRecord> {
  /** The revision of its subject. */
  readonly revision: number
}

/** Only the default namespace has processes that count. */
export const storesVerdicts = (store: StoreReader, namespace: string): boolean =>
  namespace === DEFAULT_NAMESPACE && store.clusterVersion() >= sinceVersion.verdicts

export function readWatched(store: StoreReader, revision: number): Watched | undefined {
  const stored = readRecord(store, DEFAULT_NAMESPACE, 'verdict', revisionSuffix(revision))
  return stored && { ...stored, revision }
}

/** A rotation that repeats the live value has the verdict of the first one. */
export function judgedRevisionOf(store: StoreReader, revision: number): number {
  const { repeats, adopts } = changeSetAt(store, revision)?.secret ?? {}
  return repeats ?? adopts ?? revision
}

/** True while the leader looks at its processes. */
export const isOpen = ({ subject, result, end }: VerdictRecord): boolean =>
  subject.kind === 'change' ? !end && result?.is !== 'good' : !result

/** The oldest first. */
export const readOpenVerdicts = (store: StoreReader): Watched[] =>
  readRecords(store, DEFAULT_NAMESPACE, 'verdict').flatMap(({ path, record, kv }) =>
    isOpen(record) ? { record, modRevision: kv.modRevision, revision: Number(path) } : [],
  )

export function writeWatch(writes: Writes, record: Omit<VerdictRecord, 'v'>): void {
  writes.put(recordKey(DEFAULT_NAMESPACE, 'verdict', ''), 'verdict', { v: 1, ...record }, true)
}

export type VerdictUpdate = Pick<VerdictRecord, 'result' | 'end' | 'errorDoubts'>

/** Adds to the record, provided that it is unchanged. */
export function writeVerdict(writes: Writes, watched: Watched, update: VerdictUpdate): void {
  const key = recordKey(DEFAULT_NAMESPACE, 'verdict', revisionSuffix(watched.revision))
  writes.expect(key, watched)
  writes.put(key, 'verdict', { ...watched.record, ...update })
  const { result } = update
  // An operator's undo has its own entry.
  if (!result || result.is === 'good' || result.cause === 'went-back' || result.is === watched.record.result?.is) return
  const { is, role, reason, wallMs } = result
  const { subject } = watched.record
  const text =
    subject.kind === 'change'
      ? `r${watched.revision} is ${is}${role && ` for ${role}`}, and ${update.end ? 'goes back' : 'stays'}`
      : `the ${subject.kind} of ${subject.target} is ${is}`
  const about = role === '' ? {} : { about: role, names: [role] }
  writes.addToTimeline(DEFAULT_NAMESPACE, wallMs, { kind: 'verdict', code: is, text, reason, ...about })
}

/** The result for a subject that concerns no process. */
export const untried = (wallMs: number): StoredVerdict => ({
  is: 'good',
  cause: 'untried',
  reason: '',
  role: '',
  wallMs,
})

export const resultOf = (
  { cause, reason, role, doubted, tally }: Judged,
  is: StoredVerdict['is'],
  wallMs: number,
): StoredVerdict => ({
  is,
  cause,
  role,
  tally,
  wallMs,
  reason: reason.slice(0, limits.eventTextChars),
  doubted: doubted?.slice(0, limits.problemProcessesMax),
})
