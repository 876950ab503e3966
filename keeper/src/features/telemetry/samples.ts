import type { ProcessUsage, RevisionsResponse, RevisionUsage, SeriesResponse, UsageResponse } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { roleOf } from '../../model/process.js'
import { readRecord } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { roleOfFile } from '../../model/role.js'
import type { Sample } from '../../model/samples.js'
import { selectLive } from '../../model/selector.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { Rights } from '../../session/rights.js'
import type { LocalSessions, Session } from '../../session/stream/session.js'
import type { Platform } from '../feature.js'
import type { LastHour } from './last-hour.js'
import { mergeHour } from './merged-hour.js'
import { isHistogram, shownMetrics, shownReadings } from './readings.js'
import { recordMetrics } from './recent-metrics.js'
import { mergeRevisions, type RevisionSums, type SumList } from './revisions.js'
import { isSlow, SlowNotes } from './slow.js'
import type { HourPart } from './types.js'

/** Writes the samples of this member's processes into their rows, and answers queries for the whole cluster. */
export class Samples {
  readonly #platform: Platform
  readonly #sums: RevisionSums
  readonly #hour: LastHour
  readonly slow: SlowNotes
  readonly #sessions: LocalSessions
  readonly #usage: MemberCall<string, ProcessUsage[]>
  readonly #series: MemberCall<string, HourPart>
  readonly #revisions: MemberCall<string, { revisions: SumList; versions: SumList }>

  /** `loaded` resolves when the saved sums and samples have been read from disk. */
  constructor(
    platform: Platform,
    sessions: LocalSessions,
    sums: RevisionSums,
    hour: LastHour,
    loaded: Promise<void> = Promise.resolve(),
  ) {
    const { member } = platform
    this.#platform = platform
    this.#sessions = sessions
    this.#sums = sums
    this.#hour = hour
    this.slow = new SlowNotes(platform.clock)
    this.#usage = new MemberCall(member, 'telemetry.usage', (target) => this.#usageHere(target))
    this.#series = new MemberCall(member, 'telemetry.series', (path) => loaded.then(() => hour.of(path)))
    this.#revisions = new MemberCall(member, 'telemetry.revisions', (name) =>
      loaded.then(() => ({
        revisions: sums.of(name),
        versions: sums.of(`${roleOf(roleOfFile(name) ?? name)}@version`),
      })),
    )
  }

  /** Records a sample. `notNumbers` names the gauges that it left out because they were NaN or infinite. */
  take(
    session: Session,
    sample: Sample,
    notNumbers: readonly string[],
    faults: ReadonlyMap<string, string> = new Map(),
  ): void {
    const { clock } = this.#platform
    const { path, samples: known } = session
    const revisions = new Map(session.configs?.listed().map(({ name, runRevision }) => [name, runRevision]))
    if (session.namespace === DEFAULT_NAMESPACE) this.#hour.add(path, sample)
    // The first sample only serves as the base for the next one.
    if (!known) {
      session.samples = { newest: sample, at: clock.monotonic(), revisions, earlierStallUs: 0 }
      return
    }
    // Skip start-up, which costs CPU under any config. `Math.abs` tolerates clock skew between members.
    const wasStarting = (agoMs: number): boolean =>
      Math.abs(clock.wall() - agoMs - session.openedWallMs) < limits.warmUpMs
    if (!wasStarting(0)) recordMetrics(session, known, { sample, notNumbers, faults, at: clock.monotonic() })
    const before = known.revisions
    known.revisions = revisions
    known.earlierStallUs = wasStarting(clock.monotonic() - known.at) ? 0 : known.newest.stallUs
    const grownBytes = sample.rssBytes - known.newest.rssBytes
    known.newest = sample
    known.at = clock.monotonic()
    if (wasStarting(0)) return
    const { cluster, role, instance, version } = session.identity
    const { lagUs, stallUs } = sample
    const at = clock.monotonic()
    // With a lag of 0, `isSlow` checks the stall alone.
    const [hasStalled, stalledAt] = [isSlow({ lagUs: 0, stallUs }), at - (sample.stallAgoMs ?? 0)]
    if (hasStalled) known.stall = { at: stalledAt, intervalMs: stalledAt - (known.stall?.at ?? stalledAt) }
    const staysUntil = hasStalled ? stalledAt + limits.stallGapMs : at
    if (isSlow(sample)) known.slow = { lagUs, stallUs, at, staysUntil }
    else if (at >= (known.slow?.staysUntil ?? 0)) known.slow = undefined
    this.slow.note({ namespace: session.namespace, role: `${cluster}/${role}`, instance, lagUs, stallUs })
    // A sample that spans two revisions would charge each with the cost of the other.
    // Revision 0 means that the process has applied no value of the config yet.
    for (const [name, revision] of revisions)
      if (revision > 0 && before.get(name) === revision)
        this.#sums.add(name, String(revision), path, sample, grownBytes)
    if (version) this.#sums.add(`${cluster}/${role}@version`, version, path, sample, grownBytes)
  }

  /** The newest sample of each process of a target; of all processes when it is empty. */
  async usage(target: string): Promise<UsageResponse & { processes: ProcessUsage[] }> {
    const { answers, unreachable: unreachableMembers } = await this.#usage.all(target)
    return { processes: answers.flat(), unreachableMembers }
  }

  /** The time between the last two long stalls of a slow process here; 0 if it is unknown. */
  stallIntervalMs(path: string): number {
    const samples = this.#sessions.at(path)?.samples
    return (samples?.slow && samples.stall?.intervalMs) ?? 0
  }

  /** The last hour of an instance, with the configs that the client may read. */
  async series(path: string, rights: Rights): Promise<SeriesResponse> {
    const { member, clock } = this.#platform
    const { answers: parts, unreachable: unreachableMembers } = await this.#series.all(path)
    // The `lastword` record holds the final state of the instance's last session.
    const final = readRecord(member.store, DEFAULT_NAMESPACE, 'lastword', path)?.record
    const { configs, ...hour } = mergeHour({ parts, final, nowMs: clock.wall() })
    return { ...hour, configs: configs.filter(({ name }) => rights.may('read', name)), unreachableMembers }
  }

  /** Returns a config's usage by revision, and the usage by version of the role that its name implies. Newest first. */
  async revisions(name: string): Promise<RevisionsResponse> {
    const { answers, unreachable: unreachableMembers } = await this.#revisions.all(name)
    const ofRevisions = answers.map((one) => one.revisions)
    const ofVersions = answers.map((one) => one.versions)
    return {
      revisions: viewsOf('revision', ofRevisions).sort((a, b) => Number(b.revision) - Number(a.revision)),
      versions: viewsOf('version', ofVersions).reverse(),
      unreachableMembers,
    }
  }

  #usageHere(target: string): ProcessUsage[] {
    const { member, clock } = this.#platform
    const sessions = this.#sessions
    const found =
      target === ''
        ? [...sessions.all()]
        : selectLive(member.store, target).flatMap(({ path }) => sessions.at(path) ?? [])
    return found.flatMap((session) => usageOf(session, clock.monotonic()) ?? [])
  }
}

const viewsOf = (by: 'revision' | 'version', lists: readonly SumList[]): RevisionUsage[] =>
  mergeRevisions(lists).map(([key, sum]) => ({
    [by]: key,
    processes: sum.processes.length,
    samples: sum.samples,
    cpu: Math.round(sum.cpu / sum.samples),
    rssBytes: Math.round(sum.rssBytes / sum.samples),
    lagUs: Math.round(sum.lagUs / sum.samples),
    stallUs: sum.stallUs ?? 0,
    rssGrowthBytes: Math.round((sum.rssGrowthBytes ?? 0) / Math.max(1, sum.processes.length)),
    metricsJson: JSON.stringify(shownMetrics(sum.metrics)),
    histograms: Object.entries(sum.metrics).flatMap(([name, one]) => (isHistogram(one) ? [name] : [])),
  }))

/** The newest sample of a process, as clients get it. `now` is monotonic. */
export function usageOf({ path, identity, samples }: Session, now: number): ProcessUsage | undefined {
  if (!samples) return undefined
  const { cpu, rssBytes, lagUs, metrics, heapBytes = 0, gcPauseUs = 0, goroutines = 0, mutexWait = 0 } = samples.newest
  const stallUs = Math.max(samples.newest.stallUs, samples.earlierStallUs)
  return {
    role: roleOf(path),
    name: identity.instance,
    version: identity.version ?? '',
    cpu,
    rssBytes,
    lagUs,
    stallUs,
    heapBytes,
    gcPauseUs,
    goroutines,
    mutexWait,
    ageMs: Math.round(now - samples.at),
    metricsJson: JSON.stringify(shownReadings(metrics)),
    slow: isSlow({ lagUs, stallUs }),
  }
}
