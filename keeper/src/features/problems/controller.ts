/**
 * Opens and closes problems during one term of the leader. A *symptom* is one observed fault, and a *finding* groups
 * the symptoms of one problem. A *suspect* is a change that may have caused the problem.
 */

import { isDeepStrictEqual } from 'node:util'
import { delay } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import { batchesOf, groupBy } from '../../base/lists.js'
import { isFuture } from '../../model/clocks.js'
import { kindsByCause, problemOf, problemPath } from '../../model/problems/list.js'
import { withSpread } from '../../model/problems/spread.js'
import { readSession } from '../../model/process.js'
import { readMemberName, readNamespaces, readRecords } from '../../model/read.js'
import { FAILURE, type ProblemKind, type ProblemRecord } from '../../model/records/problem.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { Controller, Reconciler, Scope } from '../../runtime/controller.js'
import type { RecordChange } from '../../runtime/record-watch.js'
import type { Platform } from '../feature.js'
import { type BackupSources, backupSymptoms } from './backup-symptoms.js'
import { type ClockSources, ClockSymptoms } from './clock-symptoms.js'
import { ClusterSymptoms, clusterWatches } from './cluster-symptoms.js'
import { entriesOf } from './entries.js'
import { failedRoles, mayFollowFailure } from './failed-roles.js'
import { bounded, delayOf, keyOf, type Now, type ProblemFinding, ProblemFindings } from './findings.js'
import type { MemberReport } from './member-reports.js'
import { MemberPoller, type MemberPollerOptions } from './members.js'
import { isRecoveryUnproven, ProcessSymptoms, processWatches } from './process-symptoms.js'
import { ProblemProfiles, profileKindOf } from './profiles.js'
import { afterRepair, sinceOf } from './recurrence.js'
import { outageOf, withReports } from './reported.js'
import { Suspects } from './suspects.js'
import type { ProblemSources, Symptom } from './types.js'

export interface ProblemControllerOptions extends MemberPollerOptions {
  readonly platform: Platform
  readonly sources: ProblemSources & ClockSources & BackupSources
}

export const problemsController = (options: ProblemControllerOptions): Controller => ({
  name: 'problems',
  runsOn: 'leader',
  watches: [...new Set([...processWatches, ...clusterWatches])],
  open: (scope) => new Problems(options, scope),
})

/** These kinds follow from records in the store alone, so their evidence is never missing. */
const recordedKinds: readonly ProblemKind[] = ['paused', 'brake', 'restored', 'backup', 'reverted', 'bad-change']

interface StoredProblem {
  readonly namespace: string
  readonly record: ProblemRecord
}

/** A change of one problem record. An undefined `after` deletes the record. */
interface Write {
  readonly namespace: string
  readonly before: ProblemRecord | undefined
  readonly after: ProblemRecord | undefined
}

class Problems implements Reconciler {
  readonly #options: ProblemControllerOptions
  readonly #scope: Scope
  /** When this leader's term began. */
  readonly #opened: Now
  readonly #processes: ProcessSymptoms
  readonly #cluster: ClusterSymptoms
  readonly #clocks: ClockSymptoms
  readonly #profiles: ProblemProfiles
  readonly #members: MemberPoller
  readonly #findings = new ProblemFindings()
  /** The records by `keyOf`; undefined after a write whose outcome is unknown. */
  #stored: Map<string, StoredProblem> | undefined
  /** By `keyOf`: when each record was last written. */
  readonly #writtenAt = new Map<string, number>()
  /** By `keyOf`: when the symptoms of each open problem disappeared. */
  readonly #gone = new Map<string, Now>()
  /** By `keyOf` of a `slow` problem: the streams of its processes, and when one of those streams was last new. */
  readonly #streams = new Map<string, { readonly ids: readonly string[]; readonly newAt: number }>()
  /** The configs whose readers the members must count in the next round. */
  #counted: readonly string[] = []
  #reported = new Set<Symptom['item']>()
  #hasFindings = false

  constructor(options: ProblemControllerOptions, scope: Scope) {
    const { platform, sources } = options
    this.#options = options
    this.#scope = scope
    this.#opened = { at: platform.clock.monotonic(), wallMs: platform.clock.wall() }
    const lost = [...this.#records().values()].flatMap(({ record }) =>
      record.kind === 'lost' && !record.endedMs && record.storeEpoch === this.#storeEpoch
        ? record.processes.map((path) => [path, record.sinceMs] as const)
        : [],
    )
    this.#processes = new ProcessSymptoms(platform.member.store, sources, new Map(lost))
    this.#members = new MemberPoller(options, scope.wake)
    this.#cluster = new ClusterSymptoms(platform, sources)
    this.#clocks = new ClockSymptoms(platform, sources)
    const { member, clock } = platform
    this.#profiles = new ProblemProfiles({ store: member.store, clock, profiler: sources.profiles, scope })
  }

  /** Only a pause or a hold starts a round at once. The next periodic round covers all other changes. */
  changed(change: RecordChange): boolean {
    if (processWatches.some((kind) => kind === change.kind)) this.#processes.changed(change)
    this.#cluster.changed(change)
    return change.kind === 'paused' || change.kind === 'hold'
  }

  async reconcile(): Promise<number> {
    const { platform, sources } = this.#options
    const { clock, quorum } = platform
    const ofBackup = await backupSymptoms(platform, sources, this.#scope)
    const { answers, rows, unreachable } = await this.#members.ask(this.#counted, this.#needsEvidence)
    // Read in a limited number of batches, because changes may arrive faster than they are read.
    for (let batches = 0; this.#processes.readSome(quorum.moment()) && batches < 200; batches++)
      await delay(clock, 0, this.#scope.signal)
    const moment = quorum.moment()
    const now = { at: clock.monotonic(), wallMs: moment.nowMs }
    const own = [
      ...this.#processes.symptoms(moment, rows),
      ...this.#cluster.symptoms((host) => this.#processes.hasInstancesOn(host)),
      ...this.#clocks.symptoms(),
      ...ofBackup,
    ]
    const { symptoms, counted } = withReports(own, answers)
    this.#counted = counted
    const found = bounded(this.#findings.of(this.#withoutReported(symptoms), now), now)
    const openings = await this.#openings(found)
    // If two writes concern the same record, the later one wins.
    const writes = [...this.#updates(found, new Set(unreachable), now), ...openings, ...this.#outage(answers, now)]
    await this.#write(writes, now)
    this.#profiles.advance(
      [...this.#records().values()].flatMap(({ record }) => (record.profile ? record : [])),
      unreachable,
    )
    this.#hasFindings = found.size + this.#gone.size > 0
    return this.#hasFindings ? limits.problemCheckMs : this.#scope.untilNext(limits.problemIdleCheckMs)
  }

  /** A bad change gets no separate problem once a problem of its role's processes has reported it. */
  #withoutReported(symptoms: readonly Symptom[]): Symptom[] {
    const open = [...this.#records().values()].filter(({ record }) => !record.endedMs && record.processes.length > 0)
    const isReported = ({ kind, item, role }: Symptom): boolean =>
      kind === 'bad-change' && (this.#reported.has(item) || open.some(({ record }) => record.role === role))
    this.#reported = new Set(symptoms.filter(isReported).map(({ item }) => item))
    return symptoms.filter((one) => !isReported(one))
  }

  /** True while a problem may open or close, and while a new leader looks for an outage. */
  get #needsEvidence(): boolean {
    const isNew = this.#options.platform.clock.monotonic() - this.#opened.at <= limits.problemNewLeaderMs
    return isNew || this.#hasFindings || [...this.#records().values()].some(({ record }) => !record.endedMs)
  }

  get #storeEpoch(): number {
    return this.#options.platform.member.status().identity.storeEpoch
  }

  #records(): Map<string, StoredProblem> {
    const { store } = this.#options.platform.member
    this.#stored ??= new Map(
      readNamespaces(store).flatMap((namespace) =>
        readRecords(store, namespace, 'problem').map(({ record }) => [keyOf(namespace, record), { namespace, record }]),
      ),
    )
    return this.#stored
  }

  /** Returns the open or recently ended record for a finding. A record from before a restore does not count. */
  #continued(key: string): ProblemRecord | undefined {
    const record = this.#records().get(key)?.record
    return record?.storeEpoch === this.#storeEpoch ? record : undefined
  }

  /** Returns the writes for problems that open, recur, spread after a change, or concern another rollout than their record says. */
  async #openings(found: ReadonlyMap<string, ProblemFinding>): Promise<Write[]> {
    const { platform } = this.#options
    const opening = [...found].flatMap(([key, { namespace, problem, hasLasted }]) => {
      const before = this.#continued(key)
      const isOtherCrash = !!before && this.#isOtherCrash(namespace, before, problem)
      // A problem is new if it has no record, is another kind of crash, concerns another rollout, or recurs for another
      // config revision. Otherwise an ended record is reopened with its old suspects.
      const isNew =
        !before ||
        isOtherCrash ||
        before.rollout !== problem.rollout ||
        (!!before.endedMs && before.config?.wanted !== problem.config?.wanted)
      const isDue = isNew || before.endedMs || this.#mayHaveSpread(namespace, before, problem)
      return hasLasted && isDue ? { key, namespace, problem, before, isNew, isOtherCrash } : []
    })
    const processes = opening.flatMap(({ problem }) => (problem.role ? problem.processes : []))
    const uses = await this.#members.usesOf(processes)
    const configsOf = (path: string): readonly string[] => uses.get(path)?.configs ?? []
    const withFailures = (record: ProblemRecord): ProblemRecord => {
      const roles = mayFollowFailure(record) ? record.processes.flatMap((path) => uses.get(path)?.roles ?? []) : []
      const discovers = [...new Set(roles)].slice(0, limits.problemProcessesMax)
      return discovers.length > 0 ? this.#withFailures({ ...record, discovers }, found) : record
    }
    const writes: Write[] = []
    for (const [namespace, some] of groupBy(opening, (one) => one.namespace)) {
      const finder = new Suspects(platform.member.store, namespace, configsOf)
      for (const { key, problem, before, isNew, isOtherCrash } of some) {
        const fresh = before && !isNew && afterRepair(finder, before, problem, platform.clock.wall())
        if (fresh) {
          writes.push({ namespace, before, after: this.#withProfile(namespace, withFailures(fresh), undefined) })
          continue
        }
        const earlier = before ? [...finder.ofSpread(before, problem, platform.clock.wall()), ...before.suspects] : []
        const added = isNew ? finder.of(isOtherCrash ? { ...problem, sinceMs: platform.clock.wall() } : problem) : []
        const others = earlier.filter(({ revision }) => !added.some((one) => one.revision === revision))
        const suspects = [...added, ...others].slice(0, limits.suspectsMax)
        const sinceMs = sinceOf(before, problem, added, platform.clock.wall())
        const record = withFailures({ v: 1, storeEpoch: this.#storeEpoch, ...problem, sinceMs, suspects })
        const after = withSpread(before, this.#withProfile(namespace, record, before), platform.clock.wall())
        writes.push({ namespace, before: this.#records().get(key)?.record, after })
        if (added.length > 0) await delay(platform.clock, 0, this.#scope.signal)
      }
    }
    return writes
  }

  /** Puts the failures of the roles that the problem's processes discover before its other suspects. */
  #withFailures(record: ProblemRecord, found: ReadonlyMap<string, ProblemFinding>): ProblemRecord {
    const { discovers = [], suspects } = record
    const unnamed = discovers.filter(
      (role) => !suspects.some(({ action, name }) => action === FAILURE && name === role),
    )
    if (unnamed.length === 0) return record
    const others = [
      ...[...this.#records().values()].map((one) => one.record),
      ...[...found.values()].map((one) => one.problem),
    ]
    const failures = failedRoles(this.#options.platform.member.store, record, unnamed, others)
    return failures.length > 0
      ? { ...record, suspects: [...failures, ...suspects].slice(0, limits.suspectsMax) }
      : record
  }

  /** A cheap test that does not ask which configs the processes read, so it may have false positives. */
  #mayHaveSpread(namespace: string, before: ProblemRecord, problem: ProblemFinding['problem']): boolean {
    const { member, clock } = this.#options.platform
    return new Suspects(member.store, namespace, () => []).ofSpread(before, problem, clock.wall()).length > 0
  }

  /** True if the exits switched to or from out-of-memory kills, and the earlier suspect cannot be undone. */
  #isOtherCrash(namespace: string, before: ProblemRecord, problem: ProblemFinding['problem']): boolean {
    if (before.kind !== 'crashing' || profileKindOf(before) === profileKindOf(problem)) return false
    const [suspect] = before.suspects
    return !suspect || this.#options.sources.undoState(namespace, suspect.revision) !== 'possible'
  }

  /** Returns the record with its current `profile` field. Only processes of the default namespace get a profile. */
  #withProfile(namespace: string, record: ProblemRecord, before: ProblemRecord | undefined): ProblemRecord {
    const profile = namespace === DEFAULT_NAMESPACE && this.#profiles.of({ ...record, profile: before?.profile })
    const { profile: _earlier, ...bare } = record
    return profile ? { ...bare, profile } : bare
  }

  /** Updates open problems, closes resolved ones, and deletes ended ones after the relapse period. */
  #updates(found: ReadonlyMap<string, ProblemFinding>, unreachable: ReadonlySet<string>, now: Now): Write[] {
    return [...this.#records()].flatMap(([key, { namespace, record: before }]): Write[] => {
      const finding = found.get(key)
      const write = (after: ProblemRecord | undefined): Write[] => [{ namespace, before, after }]
      if (finding || before.endedMs) this.#gone.delete(key)
      // A record from before a restore is deleted, unless `#openings` replaces it in this round.
      if (!this.#continued(key)) return finding?.hasLasted ? [] : write(undefined)
      const writtenAgoMs = now.at - (this.#writtenAt.get(key) ?? this.#opened.at)
      if (before.endedMs) return !finding && writtenAgoMs > limits.problemRelapseMs ? write(undefined) : []
      const isUnsampled = before.kind === 'slow' && this.#hasNewStream(key, before, finding !== undefined, now)
      const profiled = this.#withProfile(namespace, before, before)
      if (!isDeepStrictEqual(profiled.profile, before.profile)) return write(profiled)
      if (!finding) {
        if (isUnsampled || this.#lacksEvidence(before, unreachable, now)) return []
        const gone = this.#gone.get(key) ?? now
        this.#gone.set(key, gone)
        if (this.#awaitsSuccessor(namespace, before, found)) return []
        // `slow` needs no debounce, because one sample already covers a longer time.
        const debounceMs = before.kind === 'slow' ? 0 : Math.min(delayOf(before.kind), limits.problemResolvedMs)
        return now.at - gone.at >= debounceMs ? write({ ...before, endedMs: gone.wallMs }) : []
      }
      // A failure may show later than the problem that it causes, as when a health check must fail three times.
      const explained =
        now.wallMs - before.sinceMs < limits.suspectFailureAgeMs ? this.#withFailures(before, found) : before
      if (explained !== before) return write(explained)
      const { v, storeEpoch, sinceMs, suspects, profile, discovers } = before
      const after = {
        v,
        storeEpoch,
        ...finding.problem,
        // The clock may have stepped back to before the problem began.
        sinceMs: isFuture(sinceMs, now.wallMs) ? finding.problem.sinceMs : sinceMs,
        suspects,
        ...(profile && { profile }),
        ...(discovers && { discovers }),
      }
      // Keep the count of readers, because those at an unreachable member still exist.
      if (after.config && before.config && unreachable.size > 0)
        after.config = { ...after.config, of: Math.max(after.config.of, before.config.of) }
      const isDue = writtenAgoMs >= limits.problemRewriteMs || after.count !== before.count
      // Another rollout or another kind of crash has other suspects, which `#openings` finds once it has lasted.
      if (!isDue || after.rollout !== before.rollout || this.#isOtherCrash(namespace, before, after)) return []
      const next = withSpread(before, after, now.wallMs)
      return isDeepStrictEqual(next, before) ? [] : write(next)
    })
  }

  /** True if one of its processes is unhealthy in another way, whose problem has not opened yet. */
  #awaitsSuccessor(namespace: string, record: ProblemRecord, found: ReadonlyMap<string, ProblemFinding>): boolean {
    return record.processes.some((path) => {
      const cause = this.#processes.healthOf(path)?.cause
      return cause && found.get(keyOf(namespace, { ...record, kind: kindsByCause[cause] }))?.hasLasted === false
    })
  }

  /** Whether a process recently reconnected or restarted. Its keeper then lacks the samples to tell if it is slow. */
  #hasNewStream(key: string, { processes }: ProblemRecord, isFound: boolean, now: Now): boolean {
    const ids = processes.flatMap((path) => {
      const session = readSession(this.#options.platform.member.store, path)
      return session ? `${path} ${session.modRevision}` : []
    })
    const known = this.#streams.get(key)
    const isNew = ids.some((id) => !known?.ids.includes(id))
    const newAt = isNew && !isFound ? now.at : (known?.newAt ?? Number.NEGATIVE_INFINITY)
    this.#streams.set(key, { ids, newAt })
    return now.at - newAt < limits.problemResampledMs
  }

  /** True if evidence is missing: the leader is new, a member did not report, or a process is not proven healthy. */
  #lacksEvidence(record: ProblemRecord, unreachable: ReadonlySet<string>, now: Now): boolean {
    const { store } = this.#options.platform.member
    const { kind, role, member, processes } = record
    if (recordedKinds.includes(kind)) return false
    if (member !== undefined) return unreachable.has(member)
    if (now.at - this.#opened.at < limits.problemNewLeaderMs) return true
    if (role === '') return false
    return processes.some((path) => {
      const state = this.#processes.healthOf(path)?.state
      if (state === 'unknown' || (state === 'starting' && kind !== 'not-running')) return true
      if (isRecoveryUnproven(store, record, path, now.wallMs)) return true
      const session = unreachable.size > 0 ? readSession(store, path) : undefined
      return session !== undefined && unreachable.has(readMemberName(store, session.record.member))
    })
  }

  /** Returns the write that records a past loss of quorum. The new leader does it: nothing can be written sooner. */
  #outage(reports: readonly MemberReport[], now: Now): Write[] {
    // Each member notices the new leader at its next quorum check.
    const ageMs = now.at - this.#opened.at
    if (ageMs < 2 * limits.quorumCheckMs || ageMs > limits.problemNewLeaderMs) return []
    const outage = outageOf(this.#options.platform.member.store, reports, this.#opened.wallMs)
    if (!outage) return []
    const problem = problemOf('no-leader', outage.silent.join(', '), { sinceMs: outage.sinceMs })
    const before = this.#records().get(keyOf(DEFAULT_NAMESPACE, problem))?.record
    // An earlier round has already recorded this outage.
    if ((before?.endedMs ?? 0) >= outage.sinceMs) return []
    const after = { v: 1, storeEpoch: this.#storeEpoch, ...problem, endedMs: outage.untilMs } as const
    return [{ namespace: DEFAULT_NAMESPACE, before, after }]
  }

  async #write(writes: readonly Write[], now: Now): Promise<void> {
    const stored = this.#records()
    // An outage may replace the record that this round deletes.
    const last = new Map(writes.map((one) => [keyOf(one.namespace, (one.after ?? one.before) as ProblemRecord), one]))
    this.#stored = undefined
    for (const [namespace, all] of groupBy([...last.values()], (one) => one.namespace))
      for (const batch of batchesOf(all, limits.holdersPerTxnMax))
        await this.#scope.transact((tx) => {
          for (const { before, after } of batch)
            tx.set('problem', problemPath((after ?? before) as ProblemRecord), after)
          tx.note(...batch.flatMap(({ before, after }) => entriesOf(before, after)))
        }, namespace)
    for (const [key, { namespace, after }] of last) {
      if (after) {
        stored.set(key, { namespace, record: after })
        this.#writtenAt.set(key, now.at)
      } else for (const map of [stored, this.#writtenAt, this.#gone, this.#streams]) map.delete(key)
    }
    this.#stored = stored
  }
}
