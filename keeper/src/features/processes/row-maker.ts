/** Turns sessions and HTTP readers into the rows that one filter asks for. */

import type { ProcessUsage } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import type { Labels } from '../../model/audience.js'
import { type ErrorReport, latestOf, rateOf, rateOfShare, reportOfShares } from '../../model/error-periods.js'
import { pathOf, roleOf } from '../../model/process.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { decodeRole, keyOfSelectors, type RoleSpec, roleFileName } from '../../model/role.js'
import { desiredConfig, readRollout } from '../../model/rollout/record.js'
import { labelsOfPath } from '../../model/selector.js'
import { type ExpectedMetric, REQUEST_COUNT, UNCOUNTED } from '../../model/status/expect.js'
import type { Delivery, LiveRow, RowDetails, RowFilter } from '../../model/status/row.js'
import { OVERDUE_MS } from '../../model/verdict/types.js'
import type { RemoteSession } from '../../session/hub/remote-sessions.js'
import { type Revisions, workingSince } from '../../session/stream/row.js'
import type { Session } from '../../session/stream/session.js'
import type { LedgerEntry } from '../../session/types.js'
import type { StoreReader } from '../../store/types.js'
import type { Platform } from '../feature.js'
import { changedValuesOf, deliveryOf, unappliedOf } from './deliveries.js'

export interface RowMakerOptions extends Pick<Platform, 'member' | 'clock'> {
  /** The newest sample of a process, as clients get it. */
  usageOf(session: Session): ProcessUsage | undefined
}

const glances = { applied: 'fine', sent: 'updating', other: 'unclear' } as const

/** Create one for each query, because it reads the clock once and caches the role files. */
export class RowMaker {
  readonly #store: StoreReader
  readonly #filter: RowFilter
  readonly #usageOf: RowMakerOptions['usageOf']
  readonly #now: number
  readonly #nowMs: number
  readonly #changed: ReadonlySet<string>
  readonly #isReached: (labels: Labels) => boolean
  readonly #roleFiles = new Map<string, ReturnType<typeof desiredConfig>>()

  constructor({ member: { store }, clock, usageOf }: RowMakerOptions, filter: RowFilter) {
    this.#store = store
    this.#filter = filter
    this.#usageOf = usageOf
    this.#now = clock.monotonic()
    this.#nowMs = clock.wall()
    this.#changed = new Set(filter.change?.names)
    const id = filter.change?.rollout
    const rollout = id === undefined ? undefined : readRollout(store, DEFAULT_NAMESPACE, id)
    this.#isReached = (labels) => id === undefined || rollout?.reaches(labels) === true
  }

  /**
   * A cheap check that avoids building most rows. `fine`: no fault. `updating`: no fault except a push that waits for its ack. `unclear`: the row must be
   * built.
   */
  glanceAt(session: Session): 'fine' | 'updating' | 'unclear' {
    const { connected, life, samples, lastSeenAt, refusal, configs } = session
    const isResponsive = connected && this.#agoMs(lastSeenAt) <= 2 * limits.heartbeatIntervalMs
    const hasFault = refusal || samples?.slow || (life?.report.errors ?? 0) > 1 || this.#isTokenEnding(session)
    const { expect, errors } = this.#specOf(session)
    if (!isResponsive || hasFault || expect.length > 0 || errors) return 'unclear'
    return glances[configs?.progress() ?? 'applied']
  }

  /**
   * For a watch: a key that is equal for all healthy processes of a role with the same recent values, and the age of this process's last health check.
   * Undefined for any other process.
   */
  likenessOf(session: Session): { readonly key: string; readonly provenAgoMs: number } | undefined {
    const provenAgoMs = this.#provenAgoMsOf(session)
    const isPlain = provenAgoMs <= OVERDUE_MS && this.glanceAt(session) !== 'unclear' && !this.#specOf(session).slots
    if (!isPlain) return undefined
    let key = roleOf(session.path)
    for (const entry of session.configs?.listed() ?? []) {
      if (!this.#isChanged(entry)) continue
      if (!entry.current && this.#nowMs - entry.atUnixMs > OVERDUE_MS) return undefined
      key += ` ${entry.name} ${entry.wantedRevision} ${entry.runRevision}`
    }
    return { key, provenAgoMs }
  }

  ofSession(session: Session): LiveRow {
    const { path, member, connected, samples, lastSeenAt, refusal, rights } = session
    const { change, watch, withDetails, paths } = this.#filter
    const changed = change || watch ? session.ledger.filter((entry) => this.#isChanged(entry)) : []
    const { slow } = samples ?? {}
    return {
      path,
      member,
      connected,
      silentMs: this.#agoMs(lastSeenAt),
      provenAgoMs: this.#provenAgoMsOf(session),
      errors: this.#errorRateOf(session),
      errorReport: (change ?? watch) && this.#errorReportOf(session),
      slow: slow && { lagMs: slow.lagUs / 1_000, stallMs: slow.stallUs / 1_000, agoMs: this.#agoMs(slow.at) },
      unapplied: unappliedOf(session.configs?.unapplied() ?? []),
      expected: this.#expectedOf(session, changed),
      refusal,
      token:
        rights.token && this.#isTokenEnding(session)
          ? { principal: rights.principal, endsMs: rights.token.endsMs }
          : undefined,
      change: this.#deliveryTo(session.labels, changed),
      changed: watch && changedValuesOf(changed),
      details: withDetails && this.#detailsOf(session),
      uses: paths && this.#usesOf(session),
    }
  }

  /** `entries` are the ledger rows of one program that reads by HTTP. */
  ofReader(path: string, entries: readonly [LedgerEntry, ...LedgerEntry[]]): LiveRow {
    const polled = entries.filter((entry) => entry.connected && this.#isChanged(entry))
    return {
      path,
      member: entries[0].member,
      connected: entries.some(({ connected }) => connected),
      reader: true,
      atUnixMs: Math.max(...entries.map(({ atUnixMs }) => atUnixMs)),
      unapplied: unappliedOf(entries.filter(({ current }) => !current)),
      change: polled.length > 0 ? this.#deliveryTo(labelsOfPath(path), polled) : undefined,
      changed: this.#filter.watch && changedValuesOf(polled),
    }
  }

  /** A session of which this member has only the record. The row of its own member replaces this one. */
  ofRemote({ id, record: { identity, member, openedWallMs }, since }: RemoteSession): LiveRow {
    const unknown = { lagMs: 0, load: 0, configs: 0, configsCurrent: 0 }
    const details = { identity, sessionId: id, startedUnixMs: openedWallMs, ...unknown }
    return { path: pathOf(identity), member, connected: false, since, details }
  }

  #isChanged({ name, wantedRevision }: Pick<LedgerEntry, 'name' | 'wantedRevision'>): boolean {
    const { watch } = this.#filter
    return watch ? wantedRevision >= watch.since : this.#changed.has(name)
  }

  #provenAgoMsOf({ life, lastSeenAt }: Session): number {
    const provenAt = life?.report.probes ? life.probedAt : lastSeenAt
    return provenAt === undefined ? Number.MAX_SAFE_INTEGER : this.#agoMs(provenAt)
  }

  #isTokenEnding({ rights: { token } }: Session): boolean {
    return token !== undefined && token.warnFromMs <= this.#nowMs
  }

  #agoMs(at: number): number {
    return Math.ceil(this.#now - at)
  }

  #deliveryTo(labels: Labels, changed: readonly LedgerEntry[]): Delivery | undefined {
    const { change } = this.#filter
    return change && (this.#isReached(labels) ? deliveryOf(change.revision, changed) : { state: 'old' })
  }

  #detailsOf(session: Session): RowDetails {
    const { identity, id, openedWallMs, lagMs, life, configs } = session
    const ledger = configs?.listed() ?? []
    return {
      identity,
      sessionId: String(id),
      startedUnixMs: openedWallMs,
      lagMs,
      load: life?.report.load ?? 0,
      configs: ledger.length,
      configsCurrent: ledger.filter(({ current }) => current).length,
      usage: this.#usageOf(session),
    }
  }

  #usesOf({ openedWallMs, ledger, discovers }: Session): LiveRow['uses'] {
    // A process that has just joined may not have asked for all its configs yet.
    const hasSettled = openedWallMs < this.#nowMs - limits.warmUpMs
    return { configs: hasSettled ? ledger.map(({ name }) => name) : [], roles: discovers }
  }

  /** Uses the revision of the role file that the process should have, because a new metric may need a new program. */
  #specOf({ path, labels }: Session): RoleSpec {
    const role = roleOf(path)
    const desired = this.#roleFiles.get(role) ?? desiredConfig(this.#store, DEFAULT_NAMESPACE, roleFileName(role))
    this.#roleFiles.set(role, desired)
    return decodeRole(desired(labels)?.record, (hash) => this.#store.blob(hash))
  }

  /** Undefined if there are too few failures to give a rate. */
  #errorRateOf(session: Session): number | undefined {
    if (!this.#specOf(session).errors) return rateOfShare(session.life?.report.errors)
    const latest = latestOf(session.requests?.periods ?? [], this.#now)
    return latest.failed >= limits.errorFailuresMin ? rateOf(latest) : undefined
  }

  #errorReportOf(session: Session): ErrorReport | undefined {
    const [{ life }, { errors }] = [session, this.#specOf(session)]
    if (!errors) return life?.shares && life.report.errors > 0 ? reportOfShares(life.shares, this.#now) : undefined
    const selectors = keyOfSelectors(errors)
    const requests = session.requests?.key === selectors ? session.requests : undefined
    return {
      kind: 'counts',
      selectors,
      periods: (requests?.periods ?? []).map((one) => [
        this.#agoMs(one.fromMs),
        this.#agoMs(one.toMs),
        one.failed,
        one.all,
      ]),
      fault: requests?.fault,
    }
  }

  #expectedOf(session: Session, changed: readonly LedgerEntry[]): ExpectedMetric[] | undefined {
    const { expect, errors } = this.#specOf(session)
    const { requests } = session
    const workingAt = workingSince(session)
    if (expect.length === 0 && !errors) return undefined
    if (workingAt === undefined) return []
    const isSinceChange = (revisions: Revisions): boolean =>
      changed.every(({ name, revision }) => revisions.get(name) === revision)
    const expected = expect.map((expectation): ExpectedMetric => {
      const known = session.samples?.metrics?.get(expectation.metric)
      return {
        ...expectation,
        values: (known?.values ?? []).map(({ measure, revisions }) => ({
          ...measure,
          isSinceChange: isSinceChange(revisions),
        })),
        absentMs: this.#agoMs(Math.max(known?.at ?? 0, workingAt)),
        isNotANumber: known?.isNotANumber,
        fault: known?.fault,
        isReportedSinceChange: (known?.revisions && isSinceChange(known.revisions)) || undefined,
      }
    })
    const absentMs = this.#agoMs(Math.max(requests?.at ?? 0, workingAt))
    if (!errors || absentMs <= limits.metricMissingMs) return expected
    return [...expected, { metric: REQUEST_COUNT, values: [], absentMs, fault: requests ? requests.fault : UNCOUNTED }]
  }
}
