/** Finds the value that a role runs in place of a published one which it has refused. Pushes and moves both ask here. */

import { hashFor, variantFor } from '../../../model/audience.js'
import { historyAt, historyRevisions } from '../../../model/history.js'
import { pathOf, roleOf } from '../../../model/process.js'
import { readRecord } from '../../../model/read.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { labelsOf, type ProcessIdentity } from '../../../model/records/process.js'
import type { RefusedRecord, RunValue } from '../../../model/records/refused.js'
import { DEFAULT_NAMESPACE as namespace } from '../../../model/records.js'
import { type ConfigUse, readRefusedConfigs, refusedPath } from '../../../model/refused.js'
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

const isFor = ({ record, target }: Resolved, labels: Labels): boolean =>
  hashFor(record, labels) === (target.storedHash ?? target.hash)

export class LastRuns {
  readonly #store: StoreReader
  readonly #secrets: SecretValues

  constructor(store: StoreReader, secrets: SecretValues) {
    this.#store = store
    this.#secrets = secrets
  }

  /** `ConfigChange.last_run` for the subscriptions of a process that have no value. */
  targetsFor({ session, subscriptions, support }: Outbox): LastRunTargets {
    const targets = new Map<Subscription, Target>()
    if (session.namespace !== namespace) return targets
    const configs = readRefusedConfigs(this.#store, roleOf(session.path))
    for (const row of subscriptions) {
      const found = row.hash === '' && configs.has(row.interest.name) ? this.#find(row.use) : undefined
      // During a rollout the process may get another value than the newest.
      if (!found || found.published.target.hash !== row.group.target.hash) continue
      // A part would make a set that has never run, such as the old certificate with the new key.
      if (!found.lastRun) return new Map()
      targets.set(row, support.takesSpellings ? this.#spelled(found.lastRun, row.labels) : found.lastRun.target)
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

  #find(use: ConfigUse): Found | undefined {
    const store = this.#store
    const labels = labelsOf(use.identity)
    const live = readRecord(store, namespace, 'config', use.config)
    const published = live && this.#resolve(live.record, live.modRevision, labels)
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
      // A secret that the config no longer names is withdrawn from this role, and a new host would not mask it.
      if (earlier?.target.hash === hash && earlier.secrets.every((secret) => published.secrets.includes(secret)))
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
