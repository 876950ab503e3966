/** Makes the values of a config for one process from the history, and says since when a role has had them. */

import { historyAt, historyRevisions } from '../../../model/history.js'
import { readRecord } from '../../../model/read.js'
import type { ConfigRecord, HistoryRecord } from '../../../model/records/config.js'
import type { RunValue } from '../../../model/records/refused.js'
import { DEFAULT_NAMESPACE as namespace } from '../../../model/records.js'
import { readRollout, rolloutIdOf } from '../../../model/rollout/record.js'
import type { StoreReader } from '../../../store/types.js'
import { groupKey } from './interest.js'
import type { SecretValues } from './secret-values.js'
import { type Target, targetOf, withSecrets } from './target.js'

export type Labels = Readonly<Record<string, string>>

/** The value of one revision of a config for one process. */
export interface Resolved {
  readonly record: ConfigRecord
  /** Its revision is that of the publish, whatever has happened to its secrets since. */
  readonly target: Target
  readonly secrets: readonly string[]
  /** As `Filled.formerSecrets`. Only a value that a process has reported has any. */
  readonly formerSecrets: readonly string[]
}

/** A secret that the config no longer names is withdrawn from this role. */
export const keepsSecrets = (published: Resolved, earlier: Resolved): boolean =>
  earlier.secrets.every((secret) => published.secrets.includes(secret))

export class PastValues {
  readonly #store: StoreReader
  readonly #secrets: SecretValues

  constructor(store: StoreReader, secrets: SecretValues) {
    this.#store = store
    this.#secrets = secrets
  }

  published(name: string, labels: Labels): Resolved | undefined {
    const live = readRecord(this.#store, namespace, 'config', name)
    return live && this.resolve(live.record, live.modRevision, labels)
  }

  /** The value with today's secrets, or with those of the revision `secretsAt`. */
  resolve(record: ConfigRecord, modRevision: number, labels: Labels, secretsAt?: number): Resolved | undefined {
    const bare = targetOf(record.name, groupKey(record, labels), record, modRevision, () => 0)
    if (bare.kind !== 'value' || !this.#store.hasBlob(bare.hash)) return undefined
    const filled = record.secrets && this.#secrets.fillAsOf(namespace, bare.hash, secretsAt)
    if (filled?.error) return undefined
    const target = { ...withSecrets(bare, filled, 0), revision: bare.revision }
    return { record, target, secrets: filled?.names ?? [], formerSecrets: filled?.formerSecrets ?? [] }
  }

  /** The first value of `ran` that the keepers can make again, byte for byte, and may send in place of `published`. */
  firstSendable(ran: readonly RunValue[], published: Resolved, labels: Labels): Resolved | undefined {
    const { name } = published.record
    const revisions = historyRevisions(this.#store, namespace, name)
    for (const { revision, hash } of ran) {
      // The revision that a process reports may be that of a secret.
      const at = revisions.findLast((one) => one <= revision) ?? 0
      const record = historyAt(this.#store, namespace, name, at)?.config
      const earlier = [undefined, revision]
        .map((secretsAt) => record && this.resolve(record, at, labels, secretsAt))
        .find((one) => one?.target.hash === hash)
      if (earlier && keepsSecrets(published, earlier)) return { ...earlier, target: { ...earlier.target, revision } }
    }
    return undefined
  }

  /** The revisions of a config that a role had at that time or before, newest first. */
  *historyUntil(wallMs: number, role: string, name: string): Generator<{ config: ConfigRecord; revision: number }> {
    for (const revision of historyRevisions(this.#store, namespace, name).toReversed()) {
      const entry = historyAt(this.#store, namespace, name, revision)
      if (entry && this.#publishedWallMs(entry, role) <= wallMs) yield { config: entry.config, revision }
    }
  }

  /** The time from which each start in the role has had this value, with its secrets. */
  sinceWallMs(value: Resolved, role: string): number {
    const { record, target } = value
    // The history may have lost the revision of this variant, and the next one is the cautious guess.
    const at = historyRevisions(this.#store, namespace, record.name).find((one) => one >= target.revision) ?? 0
    const entry = historyAt(this.#store, namespace, record.name, at)
    return Math.max(entry ? this.#publishedWallMs(entry, role) : 0, this.secretsWallMs(value, role))
  }

  /** As `sinceWallMs`, for the newest of its secrets; 0 if it has none. */
  secretsWallMs({ secrets }: Resolved, role: string): number {
    const records = secrets.flatMap((name) => readRecord(this.#store, namespace, 'secret', name)?.record ?? [])
    return Math.max(0, ...records.map(({ wallMs, changeSet }) => this.#certainWallMs(wallMs, changeSet, role)))
  }

  hasReplacedSecrets({ secrets }: Resolved, sinceRevision: number): boolean {
    return secrets.some((name) => this.#secrets.formerAt(namespace, name, sinceRevision) !== undefined)
  }

  #publishedWallMs({ config, wallMs }: HistoryRecord, role: string): number {
    return this.#certainWallMs(wallMs, config.stagedFrom === undefined ? undefined : rolloutIdOf(config), role)
  }

  /** During the rollout of a change, a push may bring it after a start. */
  #certainWallMs(storedWallMs: number, changeSet: string | undefined, role: string): number {
    const rollout = changeSet === undefined ? undefined : readRollout(this.#store, namespace, changeSet)
    const part = rollout?.part(role)
    if (!part || part.restarts || part.hasStartOnly) return storedWallMs
    return rollout?.record.ended?.wallMs ?? Number.POSITIVE_INFINITY
  }
}
