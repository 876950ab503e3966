import type { ProcessUsage, RevisionsResponse, RevisionUsage, SeriesResponse, UsageResponse } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { pathOf, roleOf } from '../../model/process.js'
import { readMemberName, readRecord } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { roleOfFile } from '../../model/role.js'
import { selectLive } from '../../model/selector.js'
import { MemberCall, otherMembers } from '../../runtime/member-call.js'
import type { Rights } from '../../session/rights.js'
import type { Session } from '../../session/stream/session.js'
import type { LedgerEntry } from '../../session/types.js'
import type { Platform } from '../feature.js'
import type { LastHour } from './last-hour.js'
import { mergeHour } from './merged-hour.js'
import { isHistogram, shownMetrics, shownReadings } from './readings.js'
import { mergeRevisions, type RevisionSums, type SumList } from './revisions.js'
import { isSlow, SlowNotes } from './slow.js'
import type { HourPart, Sample } from './types.js'

interface Process {
  readonly session: Session
  newest: Sample
  /** When the newest sample arrived, by the monotonic clock. */
  at: number
  /** When the last long stall ended, and how long after the previous stall that was. */
  stall?: { readonly at: number; readonly intervalMs: number }
  /** Config → the revision that the process ran at its last sample. */
  revisions: ReadonlyMap<string, number>
  /** The stall of the sample before the newest. A process that stalls every 11 s has samples without a stall. */
  earlierStallUs: number
  /** The latest slow sample after warm-up, with monotonic times. A normal sample after `staysUntil` clears it. */
  slow?: (Pick<Sample, 'lagUs' | 'stallUs'> & { readonly at: number; readonly staysUntil: number }) | undefined
}

/** Stores the samples of this member's processes, and answers queries for the whole cluster. */
export class Samples {
  readonly #platform: Platform
  readonly #sums: RevisionSums
  readonly #hour: LastHour
  readonly slow: SlowNotes
  /** By path. */
  readonly #processes = new Map<string, Process>()
  readonly #usage: MemberCall<string, ProcessUsage[]>
  readonly #series: MemberCall<string, HourPart>
  readonly #revisions: MemberCall<string, { revisions: SumList; versions: SumList }>

  /** `loaded` resolves when the saved sums and samples have been read from disk. */
  constructor(platform: Platform, sums: RevisionSums, hour: LastHour, loaded: Promise<void> = Promise.resolve()) {
    const { member } = platform
    this.#platform = platform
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

  /** Records a sample. `configs` are the configs that the process runs with. */
  take(session: Session, sample: Sample, configs: readonly LedgerEntry[]): void {
    const { clock } = this.#platform
    const path = pathOf(session.identity)
    const revisions = new Map(configs.map(({ name, revision }) => [name, revision]))
    if (session.namespace === DEFAULT_NAMESPACE) this.#hour.add(path, sample)
    const known = this.#processes.get(path)
    // The first sample only serves as the base for the next one.
    if (!known) {
      this.#processes.set(path, {
        session,
        newest: sample,
        at: clock.monotonic(),
        revisions,
        earlierStallUs: 0,
      })
      return
    }
    const before = known.revisions
    known.revisions = revisions
    // Skip start-up, which costs CPU under any config. `Math.abs` tolerates clock skew between members.
    const wasStarting = (agoMs: number): boolean =>
      Math.abs(clock.wall() - agoMs - session.openedWallMs) < limits.warmUpMs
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

  /** The time between the last two long stalls of a slow process here; 0 if it is unknown. */
  stallIntervalMs(path: string): number {
    const process = this.#processes.get(path)
    return (process?.slow && process.stall?.intervalMs) ?? 0
  }

  /** The last hour of an instance, with the configs that the client may read. */
  async series(path: string, rights: Rights): Promise<SeriesResponse> {
    const { member, clock } = this.#platform
    const others = otherMembers(member).map(({ id }) => readMemberName(member.store, id))
    const { answers: parts, unreachable: unreachableMembers } = await this.#series.all(path)
    const members = others.filter((name) => !unreachableMembers.includes(name))
    // The `lastword` record holds the final state of the instance's last session.
    const final = readRecord(member.store, DEFAULT_NAMESPACE, 'lastword', path)?.record
    const { configs, ...hour } = mergeHour({ parts, members, final, nowMs: clock.wall() })
    return { ...hour, configs: configs.filter(({ name }) => rights.may('read', name)), unreachableMembers }
  }

  /** Returns a config's usage by revision, and the usage by version of the role that its name implies. Newest first. */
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
    return found.map(({ session: { identity }, newest, at, earlierStallUs }) => {
      const { cpu, rssBytes, lagUs, metrics } = newest
      const stallUs = Math.max(newest.stallUs, earlierStallUs)
      return {
        role: `${identity.cluster}/${identity.role}`,
        name: identity.instance,
        version: identity.version ?? '',
        cpu,
        rssBytes,
        lagUs,
        stallUs,
        ageMs: Math.round(clock.monotonic() - at),
        metricsJson: JSON.stringify(shownReadings(metrics)),
        slow: isSlow({ lagUs, stallUs }),
      }
    })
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
