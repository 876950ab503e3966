import type { ProcessUsage, RevisionsResponse, RevisionUsage, SeriesResponse, UsageResponse } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { pathOf, roleOf } from '../../model/process.js'
import { roleOfFile } from '../../model/role.js'
import { selectLive } from '../../model/selector.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { Session } from '../../session/stream/session.js'
import type { LedgerEntry } from '../../session/types.js'
import type { Platform } from '../feature.js'
import { isHistogram, shownMetrics, shownReadings } from './readings.js'
import { mergeRevisions, type RevisionSums, type SumList } from './revisions.js'
import { Series } from './series.js'
import { isSlow, SlowNotes } from './slow.js'
import type { Sample } from './types.js'

interface Process {
  readonly session: Session
  readonly series: Series
  /** Config → the revision that the process ran at its last sample. */
  revisions: ReadonlyMap<string, number>
  /** The stall of the sample before the newest. A process that stalls every 11 s has samples without a stall. */
  earlierStallUs: number
  /** The newest sample after the warm-up in which it was slow, with its monotonic time. A calm sample ends it from `staysUntil` on. */
  slow?: (Pick<Sample, 'lagUs' | 'stallUs'> & { readonly at: number; readonly staysUntil: number }) | undefined
}

/** Takes the samples of the processes at this member, and answers for the processes of all members. */
export class Samples {
  readonly #platform: Platform
  readonly #sums: RevisionSums
  readonly slow: SlowNotes
  /** By path. */
  readonly #processes = new Map<string, Process>()
  readonly #usage: MemberCall<string, ProcessUsage[]>
  readonly #series: MemberCall<string, SeriesResponse>
  readonly #revisions: MemberCall<string, { revisions: SumList; versions: SumList }>

  constructor(platform: Platform, sums: RevisionSums) {
    const { member } = platform
    this.#platform = platform
    this.#sums = sums
    this.slow = new SlowNotes(platform.clock)
    this.#usage = new MemberCall(member, 'telemetry.usage', (target) => this.#usageHere(target))
    this.#series = new MemberCall(member, 'telemetry.series', (path) => this.#seriesHere(path))
    this.#revisions = new MemberCall(member, 'telemetry.revisions', (name) => ({
      revisions: sums.of(name),
      versions: sums.of(`${roleOf(roleOfFile(name) ?? name)}@version`),
    }))
  }

  /** `configs`: the configs that the process runs with. */
  take(session: Session, sample: Sample, configs: readonly LedgerEntry[]): void {
    const { clock } = this.#platform
    const path = pathOf(session.identity)
    const revisions = new Map(configs.map(({ name, revision }) => [name, revision]))
    const known = this.#processes.get(path)
    if (!known) {
      this.#processes.set(path, {
        session,
        series: new Series(sample, clock.monotonic()),
        revisions,
        earlierStallUs: 0,
      })
      return
    }
    const before = known.revisions
    known.revisions = revisions
    // Starting costs CPU whatever the configs say. The session may have opened by the clock of another member.
    const wasStarting = (agoMs: number): boolean =>
      Math.abs(clock.wall() - agoMs - session.openedWallMs) < limits.warmUpMs
    known.earlierStallUs = wasStarting(clock.monotonic() - known.series.at) ? 0 : known.series.newest.stallUs
    known.series.add(sample, clock.monotonic())
    if (wasStarting(0)) return
    const { cluster, role, instance, version } = session.identity
    const { lagUs, stallUs } = sample
    const at = clock.monotonic()
    const staysUntil = isSlow({ lagUs: 0, stallUs }) ? at - (sample.stallAgoMs ?? 0) + limits.stallGapMs : at
    if (isSlow(sample)) known.slow = { lagUs, stallUs, at, staysUntil }
    else if (at >= (known.slow?.staysUntil ?? 0)) known.slow = undefined
    this.slow.note({ namespace: session.namespace, role: `${cluster}/${role}`, instance, lagUs, stallUs })
    // A sample that spans two revisions would charge each with the cost of the other.
    for (const [name, revision] of revisions)
      if (revision > 0 && before.get(name) === revision) this.#sums.add(name, String(revision), path, sample)
    if (version) this.#sums.add(`${cluster}/${role}@version`, version, path, sample)
  }

  ended(session: Session): void {
    if (this.#processes.get(pathOf(session.identity))?.session === session)
      this.#processes.delete(pathOf(session.identity))
  }

  /** The processes here that are slow, each with the sample that shows it. */
  *slowHere(): Iterable<{ session: Session; lagUs: number; stallUs: number; at: number }> {
    for (const { session, slow } of this.#processes.values()) if (slow) yield { session, ...slow }
  }

  /** The newest sample of each process of a target; of all processes when it is empty. */
  async usage(target: string): Promise<UsageResponse & { processes: ProcessUsage[] }> {
    const { answers, unreachable: unreachableMembers } = await this.#usage.all(target)
    return { processes: answers.flat(), unreachableMembers }
  }

  /** The last hour of a process; no points when it has sent no sample. */
  series(path: string): Promise<SeriesResponse> {
    return this.#series.memberOf(path, path)
  }

  /** The sums of a config by revision, and of the role of that name by version; newest first. */
  async revisions(name: string): Promise<RevisionsResponse> {
    const { answers, unreachable: unreachableMembers } = await this.#revisions.all(name)
    const revisions = viewsOf(
      'revision',
      answers.map((one) => one.revisions),
    )
    return {
      revisions: revisions.sort((a, b) => Number(b.revision) - Number(a.revision)),
      versions: viewsOf(
        'version',
        answers.map((one) => one.versions),
      ).reverse(),
      unreachableMembers,
    }
  }

  #usageHere(target: string): ProcessUsage[] {
    const { member, clock } = this.#platform
    const found =
      target === ''
        ? [...this.#processes.values()]
        : selectLive(member.store, target).flatMap(({ path }) => this.#processes.get(path) ?? [])
    return found.map(({ session: { identity }, series, earlierStallUs }) => {
      const { cpu, rssBytes, lagUs, metrics } = series.newest
      const stallUs = Math.max(series.newest.stallUs, earlierStallUs)
      return {
        role: `${identity.cluster}/${identity.role}`,
        name: identity.instance,
        version: identity.version ?? '',
        cpu,
        rssBytes,
        lagUs,
        stallUs,
        ageMs: Math.round(clock.monotonic() - series.at),
        metricsJson: JSON.stringify(shownReadings(metrics)),
        slow: isSlow({ lagUs, stallUs }),
      }
    })
  }

  #seriesHere(path: string): SeriesResponse {
    const { clock } = this.#platform
    const series = this.#processes.get(path)?.series
    const wallOffset = clock.wall() - clock.monotonic()
    const points = (series?.all() ?? []).map(({ at, cpu, rssBytes, lagUs, stallUs, metric }) => ({
      wallMs: Math.round(at + wallOffset),
      cpu: Math.round(cpu),
      rssBytes: Math.round(rssBytes),
      lagUs: Math.round(lagUs),
      stallUs,
      metric,
    }))
    return { points, metric: series?.metric ?? '' }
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
    metricsJson: JSON.stringify(shownMetrics(sum.metrics)),
    histograms: Object.entries(sum.metrics).flatMap(([name, one]) => (isHistogram(one) ? [name] : [])),
  }))
