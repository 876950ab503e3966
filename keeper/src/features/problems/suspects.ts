/** Finds a problem's suspects: the changes that reached its processes shortly before it began, or since their last good start. */

import { isDeepStrictEqual } from 'node:util'
import { limits } from '../../base/limits.js'
import { getOrInsert } from '../../base/maps.js'
import { hashFor } from '../../model/audience.js'
import { deliversSecret } from '../../model/env-secrets.js'
import { instanceOf, readProcess } from '../../model/process.js'
import { everything, readConfigs, readPaths, readRecord, readRecords } from '../../model/read.js'
import { ACCESS_CONFIG } from '../../model/records/access.js'
import { type ChangeSetRecord, type ConfigRecord, KEEPER_AUTHOR } from '../../model/records/config.js'
import { lastGoodStart } from '../../model/records/deploy.js'
import { FAILURE, type Problem, type ProblemKind, type Suspect } from '../../model/records/problem.js'
import { configsRead, labelsOf } from '../../model/records/process.js'
import { SECRET_ACTION } from '../../model/records/secret.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordKey, recordRange } from '../../model/records.js'
import { decodeRole, roleFileName } from '../../model/role.js'
import { readRollout } from '../../model/rollout/record.js'
import { labelsOfPath } from '../../model/selector.js'
import { readWatched } from '../../model/verdict/stored.js'
import { revisionSuffix } from '../../store/keys/key-range.js'
import type { StoreReader } from '../../store/types.js'

type ProblemScope = Pick<
  Problem,
  'kind' | 'subject' | 'role' | 'sinceMs' | 'processes' | 'config' | 'rollout' | 'cause' | 'isOfCredential'
>

interface Affected {
  readonly instance: string
  readonly labels: Readonly<Record<string, string>>
  /** The configs that the process reads; empty if unknown. */
  readonly reads: ReadonlySet<string>
  /** Known only under an agent. */
  readonly goodStartMs?: number | undefined
}

interface StoredChangeSet {
  readonly revision: number
  readonly record: ChangeSetRecord
}

/** A change that breaks only the start of a process causes these problems at the next start, however old it is. */
const kindsOfStarts: ReadonlySet<ProblemKind> = new Set(['crashing', 'start-failed'])

/** The time of the oldest change that can be a suspect. */
function earliestMs({ kind, sinceMs }: ProblemScope, affected: readonly Affected[]): number {
  const goodStarts = kindsOfStarts.has(kind) ? affected.flatMap(({ goodStartMs }) => goodStartMs ?? []) : []
  return Math.min(sinceMs - limits.suspectAgeMs, ...goodStarts)
}

/** Finds suspects for the problems that open in one round and namespace, and caches their common reads. */
export class Suspects {
  readonly #store: StoreReader
  readonly #namespace: string
  readonly #configsOf: (path: string) => readonly string[]
  #sets: StoredChangeSet[] | undefined
  #withSecrets: ConfigRecord[] | undefined
  readonly #versions = new Map<string, readonly (ConfigRecord | undefined)[]>()

  /** `configsOf`: the configs that a live process reads, as its member reported them. */
  constructor(store: StoreReader, namespace: string, configsOf: (path: string) => readonly string[]) {
    this.#store = store
    this.#namespace = namespace
    this.#configsOf = configsOf
  }

  /** Returns the suspects, newest first. If the problem names a revision or a rollout, that is the first. */
  of(problem: ProblemScope): Suspect[] {
    if (problem.kind === 'refused') return this.#ofAccess(problem)
    if (problem.role === '' || ['token', 'crowded', 'fenced'].includes(problem.kind)) return []
    // If a revert is stuck, the newest change is the undo, which must not be undone.
    if (problem.kind === 'rollout-stuck' && !problem.rollout) return []
    // A process that is behind may hang on an earlier revision than the wanted one.
    const own = problem.kind === 'behind' ? undefined : this.#own(problem)
    if (!own) return this.#reaching(problem).slice(0, limits.suspectsMax)
    const runs = problem.config?.runs
    if (!runs) return [own]
    // The refused value also contains the earlier changes that the process has never run.
    const neverRun = this.#reaching(problem).filter(({ revision }) => revision > runs && revision < own.revision)
    return [own, ...neverRun].slice(0, limits.suspectsMax)
  }

  #reaching(problem: ProblemScope): Suspect[] {
    const affected = this.#affected(problem)
    return [...this.#changeSets(problem, affected), ...this.#ofList(problem), ...this.#secrets(problem, affected)]
      .filter(({ revision }) => revision <= (problem.config?.failingSince ?? revision))
      .filter(({ revision }, at, all) => all.findIndex((other) => other.revision === revision) === at)
      .sort((a, b) => b.reachedMs - a.reachedMs || b.revision - a.revision)
  }

  /**
   * The new suspects of an open problem that has spread: the changes that have just reached its added processes. Without
   * them, one process with an old fault would hide the cause of its role's outage.
   */
  ofSpread(before: Problem, problem: ProblemScope & Pick<Problem, 'count'>, nowMs: number): Suspect[] {
    if (problem.count <= before.count || before.suspects[0]?.action === FAILURE) return []
    const processes = problem.processes.filter((path) => !before.processes.includes(path))
    return this.of({ ...problem, processes, sinceMs: nowMs }).filter(
      ({ revision, action, wallMs, reachedMs }) =>
        action !== 'undo' &&
        wallMs > before.sinceMs &&
        nowMs - reachedMs <= limits.suspectSpreadAgeMs &&
        before.suspects.every((known) => known.revision < revision),
    )
  }

  /** The changes of the config whose list leaves the processes out. */
  #ofList({ kind, subject, sinceMs }: ProblemScope): Suspect[] {
    return kind === 'unlisted' ? this.#changesOf(subject, sinceMs) : []
  }

  /** The access file applies at once, so only its last change can be the cause. */
  #ofAccess({ role, sinceMs, isOfCredential }: ProblemScope): Suspect[] {
    // A refusal without a role is about an expired or revoked token.
    return role === '' || isOfCredential ? [] : this.#changesOf(ACCESS_CONFIG, sinceMs).slice(0, 1)
  }

  /** The recent changes of a config that the problem's processes do not read themselves. */
  #changesOf(name: string, sinceMs: number): Suspect[] {
    return this.#setsBefore(sinceMs)
      .filter(({ record }) => record.names.includes(name) && sinceMs - record.wallMs <= limits.suspectAgeMs)
      .map((set) => suspectOf(set, name, set.record.wallMs))
  }

  #setsBefore(sinceMs: number): StoredChangeSet[] {
    return this.#newestSets().filter(({ record }) => record.wallMs <= sinceMs && !this.#isRevert(record))
  }

  /** The undo of a change that was never proven is no suspect, because it restores the values that worked. */
  #isRevert({ undoes, author }: ChangeSetRecord): boolean {
    if (undoes === undefined) return false
    const undone = this.#newestSets().find(({ record }) => record.id === undoes)
    const isUnproven = undone && readWatched(this.#store, undone.revision)?.record.end?.as === 'went-back'
    return author === KEEPER_AUTHOR || !!isUnproven
  }

  /** The change set that the problem itself names: the revision that a process refuses, or the rollout. */
  #own({ config, rollout, subject, role }: ProblemScope): Suspect | undefined {
    const revision = config?.failingSince ?? config?.wanted ?? rollout
    if (revision === undefined) return undefined
    // The revision that a process refuses may also be that of a step of a rollout.
    const record = readRecord(this.#store, this.#namespace, 'changeset', revisionSuffix(revision))?.record
    if (!record || this.#isRevert(record)) return undefined
    const name = config ? subject : readRollout(this.#store, this.#namespace, record.id)?.part(role)?.names[0]
    return suspectOf({ revision, record }, name ?? record.names[0] ?? '', record.wallMs)
  }

  /** Returns the problem's processes. If it names none, as for a vacant slot, it returns those of the whole role. */
  #affected({ role, processes, sinceMs }: ProblemScope): Affected[] {
    const [store, namespace] = [this.#store, this.#namespace]
    const ofRole = (): string[] =>
      (['instance', 'placement', 'lastword'] as const).flatMap((kind) =>
        readPaths(store, namespace, kind, role).slice(0, limits.problemProcessesMax),
      )
    const paths = new Set(processes.length > 0 ? processes : ofRole())
    if (paths.size === 0) return [{ instance: '', labels: labelsOfPath(role), reads: new Set() }]
    return Array.from(paths, (path) => {
      // The `lastword` record is the final state of the instance's last session.
      const final = readRecord(store, namespace, 'lastword', path)?.record
      const live = readRecord(store, namespace, 'instance', path)?.record
      const identity = (live ?? final)?.identity
      const { placement, run } = readProcess(store, path)
      const host = placement?.host ?? ''
      const ofHost = readRecord(store, DEFAULT_NAMESPACE, 'host', host)?.record.labels
      return {
        instance: instanceOf(path),
        labels: identity ? labelsOf(identity) : { ...ofHost, host, ...labelsOfPath(path) },
        reads: new Set([...this.#configsOf(path), ...configsRead(final)]),
        goodStartMs: lastGoodStart(placement, run, sinceMs),
      }
    })
  }

  #changeSets(problem: ProblemScope, all: readonly Affected[]): Suspect[] {
    const { kind, role, sinceMs, config, subject, cause } = problem
    const fromMs = earliestMs(problem, all)
    const found: Suspect[] = []
    const isOfMemory = kind === 'memory' || cause?.kind === 'memory-limit'
    for (const set of this.#setsBefore(sinceMs)) {
      const { id, names, removed, wallMs } = set.record
      const rollout = readRollout(this.#store, this.#namespace, id)
      const part = rollout?.part(role)
      const reachedMs = Math.min(part?.stepWallMs ?? wallMs, sinceMs)
      if (reachedMs < fromMs) continue
      const affected =
        rollout && !rollout.record.ended ? all.filter((one) => rollout.hasReached(role, one.instance)) : all
      const reaching = [...names, ...removed].filter(
        (name) =>
          // A refusal of one config can only be caused by a change of that config.
          (!config || kind === 'behind' || name === subject) &&
          this.#reaches(name, set.revision, role, affected) &&
          !(isOfMemory && name === roleFileName(role) && this.#onlyAddsMemory(name, set.revision)),
      )
      // Prefer a config that existed before. A newly added config is a suspect only for a shorter time.
      const changed = reaching.find((name) => this.#versionsAt(name, set.revision)[1] !== undefined)
      const name = changed ?? (sinceMs - reachedMs <= limits.suspectAddedAgeMs ? reaching[0] : undefined)
      if (name !== undefined) found.push(suspectOf(set, name, reachedMs))
    }
    return found
  }

  /** Did the revision change the role's file, or the value that one of the processes gets and reads? */
  #reaches(name: string, revision: number, role: string, affected: readonly Affected[]): boolean {
    if (name === roleFileName(role)) return affected.length > 0
    return affected.some(({ labels, reads }) => {
      const isRead = reads.size === 0 || reads.has(name)
      if (!isRead && !readRecord(this.#store, this.#namespace, 'config', name)?.record.removed) return false
      const [after, before] = this.#versionsAt(name, revision)
      return hashFor(after, labels) !== hashFor(before, labels)
    })
  }

  /** Did the revision give the role's program more memory, and leave it as it was otherwise? */
  #onlyAddsMemory(name: string, revision: number): boolean {
    const [after, before] = this.#versionsAt(name, revision).map(
      (version) => decodeRole(version, (hash) => this.#store.blob(hash)).deploy?.program,
    )
    const [now, was] = [after?.limits?.memory, before?.limits?.memory]
    if (!before || now === undefined || was === undefined) return false
    return now > was && isDeepStrictEqual(after, { ...before, limits: { ...before.limits, memory: now } })
  }

  /** Returns a config as the revision wrote it, followed by its previous version. */
  #versionsAt(name: string, revision: number): readonly (ConfigRecord | undefined)[] {
    return getOrInsert(this.#versions, `${revision} ${name}`, () => {
      const { key } = recordRange(this.#namespace, 'history', name)
      const rangeEnd = recordKey(this.#namespace, 'history', name, revisionSuffix(revision + 1))
      const range = { ...everything, key, rangeEnd, limit: 2 }
      const { kvs } = this.#store.range('system', { ...range, sortTarget: 'key', sortOrder: 'descend' })
      // The key range of the config `a/b` also contains the history of `a/b/1`.
      return kvs.map(({ value }) => decodeRecord('history', value).config).filter((config) => config.name === name)
    })
  }

  #secrets(problem: ProblemScope, affected: readonly Affected[]): Suspect[] {
    const fromMs = earliestMs(problem, affected)
    return readRecords(this.#store, this.#namespace, 'secret').flatMap(({ path: name, kv, record }) => {
      const { version, wallMs, author, reason } = record
      // The first version of a secret replaced no value, and an automatic revert restores one that worked.
      if (version < 2 || author === KEEPER_AUTHOR || wallMs > problem.sinceMs || wallMs < fromMs) return []
      this.#withSecrets ??= readConfigs(this.#store, this.#namespace).flatMap((one) =>
        one.record.secrets ? one.record : [],
      )
      const isRead = (config: ConfigRecord): boolean =>
        affected.some(({ labels, reads }) => (reads.size === 0 || reads.has(config.name)) && hashFor(config, labels))
      const isOfRole = (config: ConfigRecord): boolean =>
        affected.some(({ labels }) => config.name === roleFileName(`${labels.cluster}/${labels.role}`))
      if (!this.#withSecrets.some((config) => deliversSecret(config, name) && (isRead(config) || isOfRole(config))))
        return []
      const revision = kv.modRevision
      return { revision, wallMs, reachedMs: wallMs, action: SECRET_ACTION, author, reason, name, others: 0 }
    })
  }

  #newestSets(): StoredChangeSet[] {
    const range = { ...everything, ...recordRange(this.#namespace, 'changeset'), limit: limits.suspectChangeSetsMax }
    this.#sets ??= this.#store
      .range('system', { ...range, sortTarget: 'key', sortOrder: 'descend' })
      .kvs.map(({ modRevision, value }) => ({ revision: modRevision, record: decodeRecord('changeset', value) }))
    return this.#sets
  }
}

function suspectOf({ revision, record }: StoredChangeSet, name: string, reachedMs: number): Suspect {
  const { wallMs, action, author, names, removed, secret } = record
  const reason = record.reason.slice(0, limits.eventTextChars)
  if (secret)
    return { revision, wallMs, reachedMs, action: SECRET_ACTION, author, reason, name: secret.name, others: 0 }
  return { revision, wallMs, reachedMs, action, author, reason, name, others: names.length + removed.length - 1 }
}
