/**
 * Finds the earlier value for a process without state: the one that its role runs in place of a refused one, or else the
 * one with which its instance came up on its last host. Pushes and moves both ask here.
 */

import { hashFor, variantFor } from '../../../model/audience.js'
import { historyAt, historyRevisions } from '../../../model/history.js'
import { pathOf, roleOf } from '../../../model/process.js'
import { readRecord } from '../../../model/read.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { DEPLOYED_LABEL, lastUpOf } from '../../../model/records/deploy.js'
import { labelsOf, type ProcessIdentity } from '../../../model/records/process.js'
import type { RefusedRecord, RunValue } from '../../../model/records/refused.js'
import { DEFAULT_NAMESPACE as namespace } from '../../../model/records.js'
import { type ConfigUse, readRanInstead, readRefusedConfigs, refusedPath } from '../../../model/refused.js'
import type { StoreReader } from '../../../store/types.js'
import type { RefusedValue } from '../../deploy/types.js'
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

/** A subscription that needs an earlier value, with that value if it may be sent. */
type Need = readonly [Subscription, Resolved | undefined]

const isFor = ({ record, target }: Resolved, labels: Labels): boolean =>
  hashFor(record, labels) === (target.storedHash ?? target.hash)

/** A secret that the config no longer names is withdrawn from this role, and a new host would not mask it. */
const keepsSecrets = (published: Resolved, earlier: Resolved): boolean =>
  earlier.secrets.every((secret) => published.secrets.includes(secret))

const takingBack: ReadonlySet<string> = new Set(['undo', 'rollback'])

export class LastRuns {
  readonly #store: StoreReader
  readonly #secrets: SecretValues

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

  /** The published values of a process that its role has refused. */
  refusedValuesOf(identity: ProcessIdentity): RefusedValue[] {
    const uses = [...readRefusedConfigs(this.#store, roleOf(pathOf(identity)))].flatMap((config) =>
      (['agent', 'process'] as const).map((reader) => ({ identity, config, reader })),
    )
    return uses.flatMap((use) => {
      const found = this.#find(use)
      if (!found) return []
      const { refused, published, lastRun } = found
      const hasLastRunFor = (labels: Labels): boolean =>
        lastRun !== undefined && isFor(published, labels) && isFor(lastRun, labels)
      return { ...refused, reader: use.reader, hasLastRunFor }
    })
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
      if (earlier?.target.hash === target.hash) return []
      // A rollout may have kept the process on a value from before that time.
      if (!earlier || earlier.target.revision >= target.revision) return [[row, undefined]]
      return [[row, { ...earlier, target: { ...earlier.target, isLastStart: true } }]]
    })
  }

  /** The value that a role ran at that time, with today's secrets. Undefined if somebody has taken it back. */
  #asOf(wallMs: number, role: string, published: Resolved, labels: Labels): Resolved | undefined {
    const store = this.#store
    const { name } = published.record
    let newestRevision = Number.POSITIVE_INFINITY
    let nextAction = ''
    for (const at of historyRevisions(store, namespace, name).reverse()) {
      const entry = historyAt(store, namespace, name, at)
      if (entry && entry.wallMs <= wallMs && at <= newestRevision) {
        const earlier = this.#resolve(entry.config, at, labels)
        const ran = earlier && readRanInstead(store, role, name, earlier.target.revision)
        if (ran === undefined)
          return earlier && !takingBack.has(nextAction) && keepsSecrets(published, earlier) ? earlier : undefined
        newestRevision = ran
      }
      nextAction = entry?.action ?? ''
    }
    return undefined
  }

  #published(name: string, labels: Labels): Resolved | undefined {
    const live = readRecord(this.#store, namespace, 'config', name)
    return live && this.#resolve(live.record, live.modRevision, labels)
  }

  #find(use: ConfigUse): Found | undefined {
    const store = this.#store
    const labels = labelsOf(use.identity)
    const published = this.#published(use.config, labels)
    if (!published) return undefined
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
