import type { Durations, Timings } from '../base/durations.js'
import type { Member } from '../node/types.js'
import type { SessionHub } from '../session/hub/hub.js'
import type { HistogramReading, LabelledReading, ScrapedMetric } from './metrics.js'

/** A gauge of the earliest expiry among the certificates that this keeper presents or trusts; none without TLS. */
export function certificateReadings(certificates: readonly { readonly endsMs: number }[]): readonly ScrapedMetric[] {
  if (certificates.length === 0) return []
  const read = () => Math.min(...certificates.map(({ endsMs }) => endsMs)) / 1000
  const help = 'When the first certificate in this keeper’s chains and CA files ends, seconds since the Unix epoch.'
  return [{ name: 'keeper_certificate_end_seconds', help, type: 'gauge', read }]
}

/** The keeper's metrics in `/metrics`, besides the default metrics of the Node process. */
export function readings(member: Member, hub: SessionHub): readonly ScrapedMetric[] {
  const { store } = member
  const status = () => member.status()
  const gauge = (name: string, help: string, read: () => number): ScrapedMetric => ({ name, help, type: 'gauge', read })
  return [
    gauge('keeper_raft_term', 'Current term.', () => status().term),
    gauge('keeper_raft_is_leader', '1 on the leader.', () => (status().role === 'leader' ? 1 : 0)),
    gauge('keeper_raft_has_leader', '1 while this keeper knows a leader.', () => (status().leader === 0 ? 0 : 1)),
    gauge('keeper_raft_commit_index', 'Last committed entry.', () => status().commitIndex),
    gauge('keeper_raft_applied_index', 'Last applied entry.', () => status().appliedIndex),
    gauge('keeper_state_flushed_index', 'Entry up to which the state is on disk.', () => status().flushedIndex),
    gauge('keeper_raft_log_bytes', 'Bytes of the log in memory.', () => status().logBytes),
    gauge('keeper_member_is_clean', '0 while the member recovers or is halted.', () =>
      status().condition === 'clean' ? 1 : 0,
    ),
    gauge('keeper_store_revision_system', 'Revision of the system keyspace.', () => store.revision('system')),
    gauge('keeper_store_revision_user', 'Revision of the user keyspace.', () => store.revision('user')),
    gauge('keeper_store_bytes', 'Bytes of the store, with the history that is not compacted yet.', () =>
      store.bytesInUse(),
    ),
    gauge('keeper_disk_free_bytes', 'Free bytes of the disk under the data folder.', () => status().freeBytes),
    gauge('keeper_alarms', 'Alarms raised: quota, disk-low, cluster-disk-low.', () => status().alarms.length),
    gauge(
      'keeper_sessions',
      'Sessions with a stream here, or that had one and did not end.',
      () => hub.stats().sessions,
    ),
    gauge('keeper_streams', 'Attached streams.', () => hub.stats().streams),
    gauge('keeper_hellos_waiting', 'Processes that wait here to be admitted.', () => hub.stats().hellosWaiting),
    {
      ...gauge('keeper_hellos_total', 'Attempts of processes to open or resume a session.', () => hub.stats().hellos),
      type: 'counter',
    },
  ]
}

/** Returns the latency histograms. Those for the disk have the names and buckets of etcd's. */
export function timingReadings({ fsync, flush, commit, requests }: Timings): readonly HistogramReading[] {
  const plain = (name: string, help: string, durations: Durations): HistogramReading => ({
    name,
    help,
    histograms: () => [{ labels: {}, durations }],
  })
  return [
    plain('keeper_disk_wal_fsync_duration_seconds', 'Time of a synced write of the Raft log.', fsync),
    plain('keeper_disk_backend_commit_duration_seconds', 'Time of a synced write of the state.', flush),
    plain('keeper_raft_commit_duration_seconds', 'Time from a proposal at this keeper until it is applied.', commit),
    {
      name: 'keeper_request_duration_seconds',
      help: 'Time until the answer to a unary gRPC call, or to a request on a session stream.',
      histograms: () => Array.from(requests, ([method, durations]) => ({ labels: { method }, durations })),
    },
  ]
}

/** Returns the counter of controller failures. `failures` has the failed rounds by the controller's name. */
export const controllerReading = (failures: ReadonlyMap<string, number>): LabelledReading => ({
  name: 'keeper_controller_failures_total',
  help: 'Rounds of a controller that failed at this keeper.',
  type: 'counter',
  labels: ['controller'],
  readAll: () => Array.from(failures, ([controller, value]) => ({ labels: { controller }, value })),
})
