/**
 * Finds the earlier value for a process without state: the one that its role runs in place of a refused one, or else the
 * one with which its instance came up on its last host. Pushes and moves both ask here.
 */

import { limits } from '../../../base/limits.js'
import { Spellings } from '../../../compiler/formats/spelling.js'
import { hashFor, inAudience, variantFor } from '../../../model/audience.js'
import { historyAt, historyRevisions } from '../../../model/history.js'
import { pathOf, roleOf } from '../../../model/process.js'
import { readConfigs, readRecord, readRecords } from '../../../model/read.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { DEPLOYED_LABEL, lastUpOf } from '../../../model/records/deploy.js'
import { labelsOf, type ProcessIdentity } from '../../../model/records/process.js'
import type { RefusedRecord, ValueReader } from '../../../model/records/refused.js'
import { DEFAULT_NAMESPACE as namespace, recordKey } from '../../../model/records.js'
import { type ConfigUse, readRanInstead, readRefusedConfigs, refusedPath } from '../../../model/refused.js'
import type { StoreReader } from '../../../store/types.js'
import type { RefusedValue, StartValues, UntriedValue, ValueOfStart } from '../../deploy/types.js'
import type { LastRunTargets, Outbox, Subscription } from './outbox.js'
import { keepsSecrets, type Labels, PastValues, type Resolved } from './past-values.js'
import type { SecretValues } from './secret-values.js'
import { type Target, withSyntax } from './target.js'

interface Found {
  readonly refused: RefusedRecord
  readonly published: Resolved
  /** Undefined if none of the values that ran may be sent. */
  readonly lastRun: Resolved | undefined
}

/** The keepers know when a process was up. It has got its values before that, and a push may have come in between. */
const beganAt = (upWallMs: number): number => upWallMs - limits.startLeadMs

const readers: readonly ValueReader[] = ['agent', 'process']

/** A subscription that needs an earlier value, with that value if it may be sent. */
type Need = readonly [Subscription, Resolved | undefined]

const isFor = ({ record, target }: Resolved, labels: Labels): boolean =>
  hashFor(record, labels) === (target.storedHash ?? target.hash)

/**
 * - `none`: the process had no value of that config.
 * - `lost`: the keepers cannot send the one that it had.
 * - `lost-fallback`: nor can they here, and its start has failed with the value that was published then.
 */
type LastStart = Resolved | 'none' | 'lost' | 'lost-fallback'

export class LastRuns implements StartValues {
  readonly #store: StoreReader
  readonly #past: PastValues
  /** One scan serves all moves of a plan. */
  #audiences:
    | { readonly revision: number; readonly all: readonly Pick<ConfigRecord, 'name' | 'audience'>[] }
    | undefined

  constructor(store: StoreReader, secrets: SecretValues) {
    this.#store = store
    this.#past = new PastValues(store, secrets)
  }

  /** `ConfigChange.last_run` for the subscriptions of a process that have no value. */
  targetsFor(outbox: Outbox): LastRunTargets {
    const { session, subscriptions, support } = outbox
    const rows = session.namespace === namespace ? subscriptions.filter(({ hash }) => hash === '') : []
    const refused = rows.length > 0 ? this.#inPlaceOfRefused(roleOf(session.path), rows) : []
    const others = rows.filter((row) => !refused.some(([one]) => one === row))
    // Older values have not run with those that replace refused ones, unless the last start has refused them too.
    const started = this.#ofLastStart(outbox, others).filter(
      ([, one]) => refused.length === 0 || one?.formerSecrets.length,
    )
    const targets = new Map<Subscription, Target>()
    for (const [row, earlier] of [...refused, ...started]) {
      // A part would make a set that has never run, such as the old certificate with the new key.
      if (!earlier) return new Map()
      targets.set(row, support.takesSpellings ? this.#spelled(earlier, row.labels) : earlier.target)
    }
    return targets
  }

  refusedValuesOf(identity: ProcessIdentity): RefusedValue[] {
    const role = roleOf(pathOf(identity))
    const uses = [...readRefusedConfigs(this.#store, role)].flatMap((config) =>
      readers.map((reader) => ({ identity, config, reader })),
    )
    return uses.flatMap((use) => {
      const found = this.#find(use)
      if (!found) return []
      const { refused, published, lastRun } = found
      const hasLastRunFor = (labels: Labels): boolean =>
        lastRun !== undefined && isFor(published, labels) && isFor(lastRun, labels)
      const hasFormerSecrets = lastRun !== undefined && lastRun.formerSecrets.length > 0
      return { ...refused, ...this.#valueOfStart(published, role), reader: use.reader, hasLastRunFor, hasFormerSecrets }
    })
  }

  untriedValuesOf(identity: ProcessIdentity, lastUpAtMs: number): UntriedValue[] {
    const [role, labels] = [roleOf(pathOf(identity)), labelsOf(identity)]
    const untried = this.#configsFor(labels).flatMap((name) => {
      const published = this.#past.published(name, labels)
      if (!published) return []
      const earlier = this.#asOf(lastUpAtMs, identity, published)
      if (earlier === 'none') return []
      // Without a refusal, the keepers hand no former secret over.
      const isLost = typeof earlier === 'string' || this.#past.secretsWallMs(earlier, role) > lastUpAtMs
      const isUntried = isLost || earlier.target.hash !== published.target.hash
      const isLostFallback = earlier === 'lost-fallback'
      return isUntried ? { ...this.#valueOfStart(published, role), isLost, isLostFallback } : []
    })
    // As in `targetsFor`, the values that replace refused ones come alone.
    const refused = untried.length > 0 ? this.refusedValuesOf(identity) : []
    const isHandedOver = ({ config, isLost }: UntriedValue): boolean =>
      refused.length > 0 ? refused.some((one) => one.config === config && one.hasLastRunFor(labels)) : !isLost
    return untried.every(isHandedOver) ? [] : untried
  }

  formerSecretsOf(path: string, labels: Labels): string[] {
    const [store, role] = [this.#store, roleOf(path)]
    const refusals = readRecords(store, namespace, 'refused', role)
    if (refusals.length === 0 || lastUpOf(readRecord(store, namespace, 'run', path)?.record)) return []
    const lastUpAtMs = readRecord(store, namespace, 'placement', path)?.record.lastUpAtMs
    return refusals.flatMap(({ record: { config, revision, ran }, kv }) => {
      const published = this.#past.published(config, labels)
      if (!published || this.#past.hasReplacedSecrets(published, kv.createRevision)) return []
      const met = lastUpAtMs ? this.#metAt(beganAt(lastUpAtMs), role, config, labels) : published
      if (met && revision < met.target.revision) return []
      return this.#past.firstSendable(ran, published, labels)?.formerSecrets ?? []
    })
  }

  #configsFor(labels: Labels): string[] {
    const revision = this.#store.revision('system')
    if (this.#audiences?.revision !== revision) {
      const all = readConfigs(this.#store, namespace).map(({ record: { name, audience } }) => ({ name, audience }))
      this.#audiences = { revision, all }
    }
    return this.#audiences.all.flatMap(({ name, audience }) => (inAudience(audience, labels) ? name : []))
  }

  #valueOfStart(published: Resolved, role: string): ValueOfStart {
    const sinceWallMs = this.#past.sinceWallMs(published, role)
    return { config: published.record.name, sinceWallMs, isFor: (labels) => isFor(published, labels) }
  }

  #inPlaceOfRefused(role: string, rows: readonly Subscription[]): Need[] {
    const configs = readRefusedConfigs(this.#store, role)
    return rows.flatMap((row): Need[] => {
      const found = configs.has(row.interest.name) ? this.#find(row.use) : undefined
      // During a rollout the process may get another value than the newest.
      return found && found.published.target.hash === row.group.target.hash ? [[row, found.lastRun]] : []
    })
  }

  /** For an instance that has moved, and has not been up since: the configs that have changed since it last came up. */
  #ofLastStart({ session: { path, labels, identity } }: Outbox, rows: readonly Subscription[]): Need[] {
    const store = this.#store
    if (rows.length === 0 || !(DEPLOYED_LABEL in labels)) return []
    const { lastUpAtMs, job } = readRecord(store, namespace, 'placement', path)?.record ?? {}
    if (!lastUpAtMs || job || lastUpOf(readRecord(store, namespace, 'run', path)?.record)) return []
    return rows.flatMap((row): Need[] => {
      const { target } = row.group
      const published = target.kind === 'value' ? this.#past.published(row.interest.name, labels) : undefined
      if (!published) return []
      const earlier = this.#asOf(lastUpAtMs, identity, published)
      if (earlier === 'lost' || earlier === 'lost-fallback') return [[row, undefined]]
      // A rollout may have kept the process on a value from before that time.
      if (earlier === 'none' || earlier.target.hash === target.hash || earlier.target.revision >= target.revision)
        return []
      return [[row, { ...earlier, target: { ...earlier.target, isLastStart: true } }]]
    })
  }

  /** The value with which a process has come up at that time. It has today's secrets, unless it has refused them. */
  #asOf(wallMs: number, identity: ProcessIdentity, published: Resolved): LastStart {
    const store = this.#store
    const [path, labels, { name }] = [pathOf(identity), labelsOf(identity), published.record]
    const role = roleOf(path)
    const withFormerSecrets = this.#refusalsSince(beganAt(wallMs), identity, published).find(
      ({ lastRun }) => lastRun?.formerSecrets.length,
    )?.lastRun
    if (withFormerSecrets) return withFormerSecrets
    const refusals =
      this.#past.secretsWallMs(published, role) > wallMs ? [] : this.#refusalsSince(wallMs, identity, published)
    if (refusals.some(({ lastRun, refused }) => !lastRun && !refused.appliedBy.includes(path))) return 'lost-fallback'
    let newestRevision = Number.POSITIVE_INFINITY
    for (const { config, revision } of this.#past.historyUntil(wallMs, role, name)) {
      if (revision > newestRevision) continue
      if (hashFor(config, labels) === '') return 'none'
      const earlier = this.#past.resolve(config, revision, labels)
      if (!earlier) return 'lost'
      const ran = readRanInstead(store, role, name, earlier.target.revision)
      if (ran === undefined) return keepsSecrets(published, earlier) ? earlier : 'lost'
      newestRevision = ran
    }
    const [oldest] = historyRevisions(store, namespace, name)
    const isWhole = oldest === store.get('system', recordKey(namespace, 'config', name))?.createRevision
    return isWhole && !Number.isFinite(newestRevision) ? 'none' : 'lost'
  }

  /** The value that was published for a role at that time, with today's secrets. */
  #metAt(wallMs: number, role: string, name: string, labels: Labels): Resolved | undefined {
    const [entry] = this.#past.historyUntil(wallMs, role, name)
    return entry && this.#past.resolve(entry.config, entry.revision, labels)
  }

  /** The refusals of the value of that time and of later ones, with today's secrets. */
  #refusalsSince(wallMs: number, identity: ProcessIdentity, published: Resolved): Found[] {
    const [role, labels, { name }] = [roleOf(pathOf(identity)), labelsOf(identity), published.record]
    const revisions = readRecords(this.#store, namespace, 'refused', `${role}/${name}`).map(
      ({ record }) => record.revision,
    )
    if (revisions.length === 0) return []
    const met = this.#metAt(wallMs, role, name, labels)
    const later = revisions.flatMap((revision) => {
      const entry =
        revision > (met?.target.revision ?? 0) ? historyAt(this.#store, namespace, name, revision) : undefined
      return (entry && this.#past.resolve(entry.config, revision, labels)) ?? []
    })
    return [...(met ? [met] : []), ...later].flatMap((value) =>
      readers.flatMap((reader) => this.#refusalOf({ identity, config: name, reader }, value, published) ?? []),
    )
  }

  #find(use: ConfigUse): Found | undefined {
    const published = this.#past.published(use.config, labelsOf(use.identity))
    return published && this.#refusalOf(use, published, published)
  }

  #refusalOf(use: ConfigUse, value: Resolved, published: Resolved): Found | undefined {
    const store = this.#store
    const labels = labelsOf(use.identity)
    const refused = readRecord(store, namespace, 'refused', refusedPath(store, use, value.target))?.record
    return refused && { refused, published, lastRun: this.#past.firstSendable(refused.ran, published, labels) }
  }

  #spelled({ record, target }: Resolved, labels: Labels): Target {
    const variant = target.syntax === undefined ? undefined : variantFor(record, labels)
    return withSyntax(target, variant && new Spellings(record, (hash) => this.#store.blob(hash)).syntaxOf(variant))
  }
}
