import type { JobRun, RunsRequest__Output, RunsResponse } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { attemptsOf, endOf } from '../../model/job.js'
import { currentRun, instanceOf, type Process, readProcess, roleOf } from '../../model/process.js'
import { readPaths, readRecord, readRecords } from '../../model/read.js'
import type { PlacementRecord } from '../../model/records/deploy.js'
import type { JobRunRecord } from '../../model/records/jobs.js'
import { DEFAULT_NAMESPACE as namespace, recordKey } from '../../model/records.js'
import { readRole } from '../../model/role.js'
import { selectPlaced } from '../../model/selector.js'
import type { Tx } from '../../runtime/transact.js'
import { causeOnWire } from '../../session/grpc/cause-on-wire.js'
import type { Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'

/** Records the runs that end with this change of a placement, and deletes the instance's oldest records. */
export function writeJobRuns(
  tx: Tx,
  path: string,
  before: PlacementRecord,
  next: PlacementRecord | undefined,
  isAdopted: boolean,
): void {
  const records = (['last', 'skipped'] as const).flatMap((key) =>
    JSON.stringify(next?.job?.[key]) === JSON.stringify(before.job?.[key]) ? [] : (next?.job?.[key] ?? []),
  )
  const isRestore = isAdopted || (next !== undefined && next.storeEpoch !== before.storeEpoch)
  // `isDue` is true during a run. The run continues, unless a restore replaced it with another generation.
  const continues = next?.job?.isDue === true && !(isRestore && next.generation !== before.generation)
  // jobs.ts records runs that end normally. Here the instance was removed, or the run had ended before a restore.
  if (before.job?.isDue && !continues && records.length === 0) {
    const instance = { path, placement: before, run: readRecord(tx.store, namespace, 'run', path)?.record }
    records.push(
      isRestore
        ? endOf(instance, 'unknown', { reason: 'the restored state does not have its end' }, tx.wallMs)
        : currentRun(instance)?.state === 'done'
          ? endOf(instance, instance.run?.job?.result ?? 'succeeded', instance.run?.job ?? { reason: '' }, tx.wallMs)
          : endOf(instance, 'stopped', { reason: 'its role file no longer has this job' }, tx.wallMs),
    )
  }
  if (records.length === 0) return
  const written = new Map(records.map((one) => [`${path}/${String(one.firingWallMs).padStart(15, '0')}`, one]))
  for (const [key, record] of written) tx.put(recordKey(namespace, 'jobrun', key), 'jobrun', record)
  const others = readPaths(tx.store, namespace, 'jobrun', path).filter((key) => !written.has(key))
  // The end index is negative, so the slice leaves the newest records, up to `jobRunsKept` with the new ones.
  for (const key of others.slice(0, written.size - limits.jobRunsKept)) tx.delete(recordKey(namespace, 'jobrun', key))
}

/** The newest runs of a target's jobs that the client may read. Throws E_NOT_FOUND. */
export function listRuns(store: StoreReader, { target, limit }: RunsRequest__Output, rights: Rights): RunsResponse {
  const named = new Set(target === '' ? [] : selectPlaced(store, target))
  const isSelected = (path: string): boolean =>
    rights.may('read', path) &&
    (target === '' || named.has(path) || [path, roleOf(path), instanceOf(path)].includes(target))
  const nameOf = (key: string): string => key.slice(0, key.lastIndexOf('/'))
  const jobs = readRecords(store, namespace, 'placement').flatMap(({ path, record }) => (record.job ? path : []))
  const paths = [...new Set([...jobs, ...readPaths(store, namespace, 'jobrun').map(nameOf)])].filter(isSelected)
  const isUnplacedJob = (): boolean => rights.may('read', target) && !!readRole(store, target).deploy?.schedule
  if (paths.length === 0 && target !== '' && !isUnplacedJob()) {
    const message = `there is no job ${target}: a job is a role with deploy.at, and \`keeper ps\` lists it`
    throw new KeeperError('E_NOT_FOUND', message)
  }
  const all = paths
    .flatMap((path) => [
      ...inProgress(readProcess(store, path)),
      ...readRecords(store, namespace, 'jobrun', path).map(({ record }) => wireRun(path, record)),
    ])
    .sort((a, b) => Number(b.firingMs) - Number(a.firingMs))
  const runs = all.slice(0, Math.min(limit || limits.jobRunsKept, limits.jobRunsListedMax))
  return { runs, more: all.length - runs.length }
}

function inProgress({ path, placement, run }: Process): JobRun[] {
  if (!placement?.job?.isDue) return []
  const instance = { path, placement, run }
  const { attempts, failures, reason, cause } = attemptsOf(instance)
  const report = currentRun(instance)
  const result = report?.pid ? 'running' : failures > 0 ? 'retrying' : attempts > 0 ? 'running' : 'pending'
  const why = reason || (placement.host === '' ? 'no host takes it' : (report?.reason ?? ''))
  const asIfEnded = endOf(instance, 'unknown', { reason: why, cause: reason ? cause : report?.cause }, 0)
  return [{ ...wireRun(path, asIfEnded), result, endedMs: 0 }]
}

const wireRun = (path: string, record: JobRunRecord): JobRun => ({
  role: roleOf(path),
  name: instanceOf(path),
  firingMs: record.firingWallMs,
  cause: record.cause ?? '',
  host: record.host,
  attempts: record.attempts,
  startedMs: record.startedWallMs ?? 0,
  endedMs: record.endedWallMs ?? 0,
  result: record.result,
  reason: record.reason,
  endCause: causeOnWire({ reason: record.reason, cause: record.endCause }),
  skipped: record.skipped ?? 0,
})
