/**
 * Finds the earlier value for a process without state: the one that its role runs in place of a refused one, or else the
 * one with which its instance came up on its last host. Pushes and moves both ask here.
 */

import { hashFor, inAudience, variantFor } from '../../../model/audience.js'
import { historyAt, historyRevisions } from '../../../model/history.js'
import { pathOf, roleOf } from '../../../model/process.js'
import { readConfigs, readRecord, readRecords } from '../../../model/read.js'
import type { ConfigRecord, HistoryRecord } from '../../../model/records/config.js'
import { DEPLOYED_LABEL, lastUpOf } from '../../../model/records/deploy.js'
import { labelsOf, type ProcessIdentity } from '../../../model/records/process.js'
import type { RefusedRecord, RunValue, ValueReader } from '../../../model/records/refused.js'
import { DEFAULT_NAMESPACE as namespace, recordKey } from '../../../model/records.js'
import { type ConfigUse, readRanInstead, readRefusedConfigs, refusedPath } from '../../../model/refused.js'
import { readRollout, rolloutIdOf } from '../../../model/rollout/record.js'
import type { StoreReader } from '../../../store/types.js'
import type { RefusedValue, StartValues, UntriedValue, ValueOfStart } from '../../deploy/types.js'
import { Spellings } from '../compile/formats/spelling.js'
import { groupKey } from './interest.js'
import type { LastRunTargets, Outbox, Subscription } from './outbox.js'
import type { SecretValues } from './secret-values.js'
import { type Target, targetOf, withSecrets, withSyntax } from './target.js'

type Labels = Readonly<Record<string, string>>

/** The value of one revision of a config for one process, with today's secrets. */
interface Resolved {
  readonly record: ConfigRecord
  /** Its revision is that of the publish, whatever has happened to its secrets since. */
  readonly target: Target
  readonly secrets: readonly string[]
}

interface Found {
  readonly refused: RefusedRecord
  readonly published: Resolved
  /** Undefined if none of the values that ran may be sent. */
  readonly lastRun: Resolved | undefined
}

const readers: readonly ValueReader[] = ['agent', 'process']

/** A subscription that needs an earlier value, with that value if it may be sent. */
type Need = readonly [Subscription, Resolved | undefined]

const isFor = ({ record, target }: Resolved, labels: Labels): boolean =>
  hashFor(record, labels) === (target.storedHash ?? target.hash)

/** A secret that the config no longer names is withdrawn from this role, and a new host would not mask it. */
const keepsSecrets = (published: Resolved, earlier: Resolved): boolean =>
  earlier.secrets.every((secret) => published.secrets.includes(secret))

/** `none`: the process had no value of that config. `lost`: the keepers cannot send the one that it had. */
type LastStart = Resolved | 'none' | 'lost'

export class LastRuns implements StartValues {
  readonly #store: StoreReader
  readonly #secrets: SecretValues
  /** One scan serves all moves of a plan. */
  #audiences:
    | { readonly revision: number; readonly all: readonly Pick<ConfigRecord, 'name' | 'audience'>[] }
    | undefined

  constructor(store: StoreReader, secrets: SecretValues) {
    this.#store = store
    this.#secrets = secrets
  }

  /** `ConfigChange.last_run` for the subscriptions of a process that have no value. */
  targetsFor(outbox: Outbox): LastRunTargets {
    const { session, subscriptions, support } = outbox
    const rows = session.namespace === namespace ? subscriptions.filter(({ hash }) => hash === '') : []
    const refused = rows.length > 0 ? this.#inPlaceOfRefused(roleOf(session.path), rows) : []
    const targets = new Map<Subscription, Target>()
    for (const [row, earlier] of refused.length > 0 ? refused : this.#ofLastStart(outbox, rows)) {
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
      return { ...refused, ...this.#valueOfStart(published, role), reader: use.reader, hasLastRunFor }
    })
  }

  untriedValuesOf(identity: ProcessIdentity, lastUpAtMs: number): UntriedValue[] {
    const [role, labels] = [roleOf(pathOf(identity)), labelsOf(identity)]
    const untried = this.#configsFor(labels).flatMap((name) => {
      const published = this.#published(name, labels)
      if (!published) return []
      const earlier = this.#asOf(lastUpAtMs, role, published, labels)
      if (earlier === 'none') return []
      // The keepers hand no former secret over.
      const neededFormerSecrets = this.#neededFormerSecrets(identity, lastUpAtMs, published)
      const isLost = earlier === 'lost' || this.#secretsWallMs(earlier, role) > lastUpAtMs || neededFormerSecrets
      const isUntried = isLost || earlier.target.hash !== published.target.hash
      return isUntried ? { ...this.#valueOfStart(published, role), isLost, neededFormerSecrets } : []
    })
    // As in `targetsFor`, the values that replace refused ones come alone.
    const refused = untried.length > 0 ? this.refusedValuesOf(identity) : []
    const isHandedOver = ({ config, isLost }: UntriedValue): boolean =>
      refused.length > 0 ? refused.some((one) => one.config === config && one.hasLastRunFor(labels)) : !isLost
    return untried.every(isHandedOver) ? [] : untried
  }

  /** As `UntriedValue.neededFormerSecrets`, for a start at that time. */
  #neededFormerSecrets(identity: ProcessIdentity, wallMs: number, published: Resolved): boolean {
    const [path, labels, { name }] = [pathOf(identity), labelsOf(identity), published.record]
    const role = roleOf(path)
    if (published.secrets.length === 0 || this.#secretsWallMs(published, role) > wallMs) return false
    const [first] = this.#historyUntil(wallMs, role, name)
    if (!first) return false
    // A push may have reached the process during its start.
    const later = readRecords(this.#store, namespace, 'refused', `${role}/${name}`)
      .map(({ record }) => record.revision)
      .filter((revision) => revision > first.revision)
    return [first.revision, ...later].some((revision) => {
      const config = historyAt(this.#store, namespace, name, revision)?.config
      const value = config && this.#resolve(config, revision, labels)
      return readers.some((reader) => {
        const found = value && this.#refusalOf({ identity, config: name, reader }, value)
        return found !== undefined && !found.lastRun && !found.refused.appliedBy.includes(path)
      })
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
    const { record, target } = published
    // The history may have lost the revision of this variant, and the next one is the cautious guess.
    const at = historyRevisions(this.#store, namespace, record.name).find((one) => one >= target.revision) ?? 0
    const entry = historyAt(this.#store, namespace, record.name, at)
    const sinceWallMs = Math.max(entry ? this.#publishedWallMs(entry, role) : 0, this.#secretsWallMs(published, role))
    return { config: record.name, sinceWallMs, isFor: (labels) => isFor(published, labels) }
  }

  #publishedWallMs({ config, wallMs }: HistoryRecord, role: string): number {
    return this.#certainWallMs(wallMs, config.stagedFrom === undefined ? undefined : rolloutIdOf(config), role)
  }

  /** As `#certainWallMs`, for the newest of its secrets; 0 if it has none. */
  #secretsWallMs({ secrets }: Resolved, role: string): number {
    const records = secrets.flatMap((name) => readRecord(this.#store, namespace, 'secret', name)?.record ?? [])
    return Math.max(0, ...records.map(({ wallMs, changeSet }) => this.#certainWallMs(wallMs, changeSet, role)))
  }

  /** The time from which each start in the role has had a change. During its rollout, a push may bring it later. */
  #certainWallMs(storedWallMs: number, changeSet: string | undefined, role: string): number {
    const rollout = changeSet === undefined ? undefined : readRollout(this.#store, namespace, changeSet)
    const part = rollout?.part(role)
    if (!part || part.restarts || part.hasStartOnly) return storedWallMs
    return rollout?.record.ended?.wallMs ?? Number.POSITIVE_INFINITY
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
  #ofLastStart({ session: { path, labels } }: Outbox, rows: readonly Subscription[]): Need[] {
    const store = this.#store
    if (rows.length === 0 || !(DEPLOYED_LABEL in labels)) return []
    const { lastUpAtMs, job } = readRecord(store, namespace, 'placement', path)?.record ?? {}
    if (!lastUpAtMs || job || lastUpOf(readRecord(store, namespace, 'run', path)?.record)) return []
    return rows.flatMap((row): Need[] => {
      const { target } = row.group
      const published = target.kind === 'value' ? this.#published(row.interest.name, labels) : undefined
      if (!published) return []
      const earlier = this.#asOf(lastUpAtMs, roleOf(path), published, labels)
      if (earlier === 'lost') return [[row, undefined]]
      // A rollout may have kept the process on a value from before that time.
      if (earlier === 'none' || earlier.target.hash === target.hash || earlier.target.revision >= target.revision)
        return []
      return [[row, { ...earlier, target: { ...earlier.target, isLastStart: true } }]]
    })
  }

  /** The value that a role ran at that time, with today's secrets. */
  #asOf(wallMs: number, role: string, published: Resolved, labels: Labels): LastStart {
    const store = this.#store
    const { name } = published.record
    let newestRevision = Number.POSITIVE_INFINITY
    for (const { config, revision } of this.#historyUntil(wallMs, role, name)) {
      if (revision > newestRevision) continue
      if (hashFor(config, labels) === '') return 'none'
      const earlier = this.#resolve(config, revision, labels)
      if (!earlier) return 'lost'
      const ran = readRanInstead(store, role, name, earlier.target.revision)
      if (ran === undefined) return keepsSecrets(published, earlier) ? earlier : 'lost'
      newestRevision = ran
    }
    const [oldest] = historyRevisions(store, namespace, name)
    const isWhole = oldest === store.get('system', recordKey(namespace, 'config', name))?.createRevision
    return isWhole && !Number.isFinite(newestRevision) ? 'none' : 'lost'
  }

  /** The revisions of a config that a role had at that time or before, newest first. */
  *#historyUntil(wallMs: number, role: string, name: string): Generator<{ config: ConfigRecord; revision: number }> {
    for (const revision of historyRevisions(this.#store, namespace, name).toReversed()) {
      const entry = historyAt(this.#store, namespace, name, revision)
      if (entry && this.#publishedWallMs(entry, role) <= wallMs) yield { config: entry.config, revision }
    }
  }

  #published(name: string, labels: Labels): Resolved | undefined {
    const live = readRecord(this.#store, namespace, 'config', name)
    return live && this.#resolve(live.record, live.modRevision, labels)
  }

  #find(use: ConfigUse): Found | undefined {
    const published = this.#published(use.config, labelsOf(use.identity))
    return published && this.#refusalOf(use, published)
  }

  #refusalOf(use: ConfigUse, published: Resolved): Found | undefined {
    const store = this.#store
    const labels = labelsOf(use.identity)
    const refused = readRecord(store, namespace, 'refused', refusedPath(store, use, published.target))?.record
    return refused && { refused, published, lastRun: this.#firstSendable(refused.ran, published, labels) }
  }

  #firstSendable(ran: readonly RunValue[], published: Resolved, labels: Labels): Resolved | undefined {
    const { name } = published.record
    const revisions = historyRevisions(this.#store, namespace, name)
    for (const { revision, hash } of ran) {
      // The revision that a process reports may be that of a secret.
      const at = revisions.findLast((one) => one <= revision) ?? 0
      const record = historyAt(this.#store, namespace, name, at)?.config
      const earlier = record && this.#resolve(record, at, labels)
      if (earlier?.target.hash === hash && keepsSecrets(published, earlier))
        return { ...earlier, target: { ...earlier.target, revision } }
    }
    return undefined
  }

  #resolve(record: ConfigRecord, modRevision: number, labels: Labels): Resolved | undefined {
    const bare = targetOf(record.name, groupKey(record, labels), record, modRevision, () => 0)
    if (bare.kind !== 'value' || !this.#store.hasBlob(bare.hash)) return undefined
    const filled = record.secrets && this.#secrets.fill(namespace, bare.hash)
    if (filled?.error) return undefined
    const target = { ...withSecrets(bare, filled, 0), revision: bare.revision }
    return { record, target, secrets: filled?.names ?? [] }
  }

  #spelled({ record, target }: Resolved, labels: Labels): Target {
    const variant = target.syntax === undefined ? undefined : variantFor(record, labels)
    return withSyntax(target, variant && new Spellings(record, (hash) => this.#store.blob(hash)).syntaxOf(variant))
  }
}
