/**
 * The interest index: config → groups of subscribers that get the same value → subscribers. Which group a process
 * belongs to is computed once per process and config, and again only when the config's audience or overlays change.
 */

import { isDeepStrictEqual } from 'node:util'
import type { ConfigSelectors } from '@keeper/proto'
import { hasExactIntegers } from '@keeper/proto/wire'
import type { MonotonicMs } from '../../../base/clock.js'
import { limits } from '../../../base/limits.js'
import type { Logger } from '../../../base/logger.js'
import { getOrInsert } from '../../../base/maps.js'
import { inAudience, matches } from '../../../model/audience.js'
import { historyAt } from '../../../model/history.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { decodeRecord, recordKey } from '../../../model/records.js'
import { isAtLastStep, type Staged, stagedOf } from '../../../model/rollout/record.js'
import type { StoreReader } from '../../../store/types.js'
import type { Filled, SecretValues } from './secret-values.js'
import type { DeliveryWindow } from './staggering.js'
import { EXCLUDED, type PushTarget, targetOf, variantOf, withSecrets, withSource } from './target.js'

/** One process that wants one config. The index sets `group` and `at`. */
export interface Subscriber {
  readonly labels: Readonly<Record<string, string>>
  /** True if it writes the value to a file, and so takes its spelling. */
  readonly writesFiles: boolean
  group: SubscriberGroup<this>
  /** Index in `group.members`. */
  at: number
}

/** Subscribers that get the same value. */
export interface SubscriberGroup<S> {
  readonly key: string
  target: PushTarget
  readonly members: S[]
}

export interface InterestSource {
  readonly store: StoreReader
  readonly logger: Logger
  readonly secrets: SecretValues
}

/** Key prefix of a group that the running rollout has not reached yet. */
const BEFORE = 'before:'
/** Key suffix of a group whose members write files. */
const FILES = ':files'

/** All processes that want one config. */
export class Interest<S extends Subscriber> {
  /** Text of the record's key: `/default/config/push/room`. */
  readonly key: string
  readonly namespace: string
  readonly name: string
  readonly groups = new Map<string, SubscriberGroup<S>>()
  count = 0
  /** Ledger rows of the config changed since its listeners were called. */
  ledgerDirty = false
  /** Set while the newest change is delivered in a staggered way. */
  window: DeliveryWindow | undefined
  /** The labels on which the value depends, as `ConfigSelectors.labels`. */
  selectors: string[] = []
  readonly #source: InterestSource
  #record: ConfigRecord | undefined
  /** Set if the record is being rolled out. */
  #staged: Staged | undefined
  #modRevision = 0
  #wallMs = 0
  /** Groups with an equal value share one `PushTarget` (the value to send), and so share its encoded bytes. */
  #targets = new Map<string, PushTarget>()
  /** Values with their secrets in place, by the hash of the value that names them. `BEFORE` marks the old ones. */
  #filled = new Map<string, Filled>()
  /** The answers of `hasExactIntegers`, by hash. */
  readonly #isExact = new Map<string, boolean>()

  constructor(source: InterestSource, namespace: string, name: string) {
    this.#source = source
    this.namespace = namespace
    this.name = name
    this.key = configKey(namespace, name)
    this.#read()
  }

  /** Revision of the last change; 0 for a config that never existed. */
  get modRevision(): number {
    return this.#modRevision
  }

  get rollout(): string | undefined {
    return this.#staged?.rollout.record.id
  }

  /** True if this process has the newest revision by a step of its rollout before the last. */
  isCanary({ key }: SubscriberGroup<S>, { cluster, role }: Readonly<Record<string, string>>): boolean {
    const rollout = this.#staged?.rollout
    if (!rollout || rollout.record.ended || key.startsWith(BEFORE)) return false
    const part = rollout.part(`${cluster}/${role}`)
    return part !== undefined && !isAtLastStep(part)
  }

  /** The group of such processes; made if there is none yet. */
  groupFor(labels: Subscriber['labels'], writesFiles = false): SubscriberGroup<S> {
    const staged = this.#staged
    const waits = staged !== undefined && !staged.rollout.reaches(labels)
    const variant = waits ? `${BEFORE}${groupKey(staged.before?.record, labels)}` : groupKey(this.#record, labels)
    const key = writesFiles ? variant + FILES : variant
    return getOrInsert(this.groups, key, () => ({ key, target: this.#target(key), members: [] }))
  }

  add(subscriber: S, group: SubscriberGroup<S>): void {
    subscriber.group = group
    subscriber.at = group.members.length
    group.members.push(subscriber)
    this.count++
  }

  remove(subscriber: S): void {
    const { group, at } = subscriber
    const last = group.members.pop()
    if (last && last !== subscriber) {
      group.members[at] = last
      last.at = at
    }
    if (group.members.length === 0) this.groups.delete(group.key)
    this.count--
  }

  get secrets(): ReadonlySet<string> {
    return new Set(
      this.#records()
        .flatMap(({ secrets = [] }) => secrets)
        .map(({ name }) => name),
    )
  }

  /** Whether a target's value has an integer beyond 2^53. */
  hasExactIntegers({ kind, hash, opened }: PushTarget): boolean {
    if (kind !== 'value') return false
    const known = this.#isExact.get(hash)
    if (known !== undefined) return known
    try {
      const isExact = hasExactIntegers(opened ?? this.#source.store.blob(hash) ?? new Uint8Array())
      this.#isExact.set(hash, isExact)
      return isExact
    } catch {
      // The push of a value that cannot be read fails too, and reports the error.
      return false
    }
  }

  /** Forgets a group without members. */
  discard(group: SubscriberGroup<S>): this {
    if (group.members.length === 0) this.groups.delete(group.key)
    return this
  }

  /**
   * Reads the record from the store again. If the log entry that changed it is known, `wallMs` is the leader's clock at
   * that entry, and `appliedAt` is when it was applied here. Staggered delivery begins at `appliedAt`.
   */
  refresh(wallMs = 0, appliedAt?: MonotonicMs): void {
    const before = this.#record
    const wasStaged = this.#staged !== undefined
    this.#read(wallMs)
    const spreadMs = this.#record?.spreadMs ?? 0
    this.window = appliedAt !== undefined && spreadMs > 0 ? { startedAt: appliedAt, ms: spreadMs } : undefined
    if (!wasStaged && !this.#staged && shapeOf(before) === shapeOf(this.#record)) {
      for (const group of this.groups.values()) group.target = this.#target(group.key, group.target)
    } else this.#regroup()
  }

  #read(wallMs = 0): void {
    const kv = this.#source.store.get('system', recordKey(this.namespace, 'config', this.name))
    // A record that was deleted from the store is treated as a removed config, so that its subscribers are told.
    const gone = this.#record && !kv
    if (gone && this.#record) this.#record = { ...this.#record, removed: true, variants: [] }
    else this.#record = kv && decodeRecord('config', kv.value)
    this.#modRevision = kv?.modRevision ?? (gone ? this.#source.store.revision('system') : 0)
    this.#staged = stagedOf(this.#source.store, this.namespace, this.#record)
    this.selectors = selectorsOf(this.#records())
    this.#wallMs = wallMs
    this.#targets = new Map()
    this.#isExact.clear()
    this.#fillSecrets()
  }

  /** The live record, and during a rollout also the previous one. */
  #records(): ConfigRecord[] {
    return [this.#record, this.#staged?.before?.record].filter((record) => record !== undefined)
  }

  #fillSecrets(): void {
    const filledOf = (record: ConfigRecord | undefined, prefix: string, awaited?: string): [string, Filled][] =>
      [...new Set(record?.secrets && record.variants.map(({ hash }) => hash))].flatMap((hash) => {
        const filled = this.#source.secrets.fill(this.namespace, hash, awaited)
        return filled ? [[prefix + hash, filled]] : []
      })
    this.#filled = new Map([
      ...filledOf(this.#record, ''),
      ...filledOf(this.#staged?.before?.record, BEFORE, this.rollout),
    ])
  }

  /** Computes a group's target. If the store lacks the value, logs an error and keeps the previous target. */
  #target(key: string, before?: PushTarget): PushTarget {
    const desired = key.startsWith(BEFORE)
      ? this.#staged?.before
      : { record: this.#record, modRevision: this.#modRevision }
    const { record, modRevision = 0 } = desired ?? {}
    const { store } = this.#source
    const overlays = key.replace(BEFORE, '').replace(FILES, '')
    const bare = targetOf(this.name, overlays, record, modRevision, (revision) => this.#committedMs(revision), store)
    const filled = this.#withSecrets(bare, key.startsWith(BEFORE) ? BEFORE : '')
    const variant = record && key.endsWith(FILES) && filled.kind === 'value' && variantOf(record, overlays)
    const next = variant ? withSource(filled, { record, variant }, modRevision, store) : filled
    if (next.refusal) {
      const { code, message } = next.refusal
      this.#source.logger.error({ config: this.name, code }, `no value to send: ${message}`)
      return before?.kind === 'value' ? before : next
    }
    if (next.kind === 'value' && !this.#source.store.hasBlob(bare.hash)) {
      this.#source.logger.error({ config: this.name, hash: next.hash }, 'a live value is missing from the store')
      return before ?? { ...next, kind: 'absent', hash: '' }
    }
    const id = `${next.source ? key : ''} ${next.kind} ${next.revision} ${next.hash} ${next.units?.hash}`
    const same = before && isSame(before, next)
    return getOrInsert(this.#targets, id, () => (same ? before : next))
  }

  #withSecrets(bare: PushTarget, prefix: string): PushTarget {
    const { size } = this.#filled
    if (size === 0) return bare
    const secretsRevision = Math.max(...[...this.#filled.values()].map(({ revision }) => revision))
    // A secret that changes during a rollout gives the old value a newer revision than the change set has. The
    // revision of the rollout's record is included, because it rises with each step.
    const stepRevision = this.#staged?.rollout.modRevision ?? 0
    return withSecrets(bare, this.#filled.get(prefix + bare.hash), Math.max(secretsRevision, stepRevision))
  }

  #regroup(): void {
    const all = [...this.groups.values()].flatMap((group) => group.members)
    this.groups.clear()
    this.count = 0
    for (const subscriber of all) this.add(subscriber, this.groupFor(subscriber.labels, subscriber.writesFiles))
  }

  #committedMs(revision: number): number {
    if (revision === this.#modRevision && this.#wallMs > 0) return this.#wallMs
    return historyAt(this.#source.store, this.namespace, this.name, revision)?.wallMs ?? 0
  }
}

export class InterestIndex<S extends Subscriber> {
  readonly #source: InterestSource
  readonly #interests = new Map<string, Interest<S>>()

  constructor(source: InterestSource) {
    this.#source = source
  }

  find(namespace: string, name: string): Interest<S> | undefined {
    return this.#interests.get(configKey(namespace, name))
  }

  all(): Iterable<Interest<S>> {
    return this.#interests.values()
  }

  /** Finds or creates the interest in a config. Call `dropIfUnused` if no process is added to it. */
  open(namespace: string, name: string): Interest<S> {
    return getOrInsert(
      this.#interests,
      configKey(namespace, name),
      () => new Interest<S>(this.#source, namespace, name),
    )
  }

  dropIfUnused(interest: Interest<S>): void {
    if (interest.count === 0) this.#interests.delete(interest.key)
  }
}

const isSame = (a: PushTarget, b: PushTarget): boolean =>
  a.hash === b.hash &&
  a.kind === b.kind &&
  a.syntax === b.syntax &&
  a.units?.hash === b.units?.hash &&
  a.revision === b.revision &&
  a.late?.revision === b.late?.revision &&
  isDeepStrictEqual(a.startOnly, b.startOnly)

const configKey = (namespace: string, name: string): string => `/${namespace}/config/${name}`

/** What the grouping of processes depends on, as text. */
const shapeOf = (record: ConfigRecord | undefined): string =>
  record
    ? JSON.stringify([
        record.audience.labels,
        record.audience.nobody ?? false,
        record.overlays.map((overlay) => overlay.when),
        record.variants.length === 0,
      ])
    : ''

/** Which variant a process gets, as a key: the overlays that match it, `0,2`; EXCLUDED outside the audience. */
export function groupKey(record: ConfigRecord | undefined, labels: Readonly<Record<string, string>>): string {
  if (!record || record.removed) return ''
  if (!inAudience(record.audience, labels)) return EXCLUDED
  return record.overlays.flatMap((overlay, at) => (matches(overlay.when, labels) ? [at] : [])).join(',')
}

/** These labels are in the name of the file of last good values, so they are the same in each run that reads it. */
const fixedLabels: ReadonlySet<string> = new Set(['cluster', 'role', 'instance'])
const ALL_LABELS = '*'

/**
 * The labels on which the value of these records depends, so that a process knows whether its last good value fits
 * other labels. The result is `ConfigSelectors.labels`, in the most exact form that fits the limit.
 */
export function selectorsOf(records: readonly ConfigRecord[]): NonNullable<ConfigSelectors['labels']> {
  const named = records
    .flatMap(({ audience, overlays }) => [audience.labels, ...overlays.map(({ when }) => when)])
    .flatMap((labels) => Object.entries(labels))
    .filter(([label]) => !fixedLabels.has(label))
  const withValues = named.flatMap(([label, values]) => [values].flat().map((value) => `${label}=${value}`))
  const forms = [withValues, named.map(([label]) => label)].map((form) => [...new Set(form)].sort())
  return forms.find((form) => Buffer.byteLength(form.join()) <= limits.selectorsBytesMax) ?? [ALL_LABELS]
}
