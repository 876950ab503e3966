/** Tracks which processes could receive which secrets, and when. It reads the history, so all members agree. */

import { asBuffer, decodeText } from '../../../base/codec.js'
import { limits } from '../../../base/limits.js'
import { getOrInsert } from '../../../base/maps.js'
import { hashFor, type Labels } from '../../../model/audience.js'
import { everything, readPaths, readRecord } from '../../../model/read.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { hasPlaceholderOf } from '../../../model/records/secret.js'
import { decodeRecord, recordRange } from '../../../model/records.js'
import { envPointersOf, roleFileName } from '../../../model/role.js'
import { stagedOf } from '../../../model/rollout/record.js'
import type { StoreReader } from '../../../store/types.js'

/** A period in which a process could receive a secret, in wall time. `untilMs` is infinite while it still can. */
export interface Use {
  readonly secret: string
  readonly fromMs: number
  readonly untilMs: number
  /** The revisions of the publishes that began and ended it. */
  readonly fromRevision: number
  readonly untilRevision: number
  /** True if the secret is the login for the role's artefact URL, which only the agent gets. */
  readonly isLogin: boolean
}

/** Revisions in a row that give the same secrets to the same processes. */
interface Period {
  readonly record: ConfigRecord
  readonly fromMs: number
  readonly fromRevision: number
  /** The revision that ended it. */
  next?: { readonly record: ConfigRecord; readonly wallMs: number; readonly revision: number }
  /** Cache of the secrets that each variant names, by the variant's hash. */
  readonly named: Map<string, readonly string[]>
}

const namesOf = ({ secrets = [], removed }: ConfigRecord): string[] => (removed ? [] : secrets.map(({ name }) => name))

/** A key for which processes get which secrets. Revisions in a row with the same key form one period. */
const shapeOf = (record: ConfigRecord): string =>
  JSON.stringify([
    record.audience,
    namesOf(record),
    namesOf(record).map((name) => envPointersOf(record, name).length > 0),
    record.overlays.length > 0 && [record.overlays, record.variants],
  ])

const contains = (bytes: Uint8Array | undefined, text: string): boolean =>
  bytes !== undefined && asBuffer(bytes).includes(text)

export class SecretUses {
  readonly #store: StoreReader
  readonly #namespace: string
  /** By config, oldest first. Configs that never named a secret are absent. */
  readonly #periods = new Map<string, readonly Period[]>()
  /** The configs to read again; undefined: all. */
  #stale: Set<string> | undefined

  constructor(store: StoreReader, namespace: string) {
    this.#store = store
    this.#namespace = namespace
  }

  /** Marks a config as stale. Without an argument, marks all configs. */
  changed(config?: string): void {
    if (config === undefined) this.#stale = undefined
    else this.#stale?.add(config)
  }

  of(labels: Labels): Use[] {
    if (!this.#stale) this.#periods.clear()
    for (const name of this.#stale ?? readPaths(this.#store, this.#namespace, 'config')) this.#read(name)
    this.#stale = new Set()
    const roleFile = roleFileName(`${labels.cluster}/${labels.role}`)
    return [...this.#periods].flatMap(([name, periods]) =>
      periods.flatMap((period) => {
        const isOfRole = name === roleFile
        const isLogin = (secret: string): boolean => isOfRole && envPointersOf(period.record, secret).length === 0
        const secrets = isOfRole ? namesOf(period.record) : this.#named(period, labels)
        const { fromMs, fromRevision, next } = period
        const span = { fromMs, fromRevision, untilRevision: next?.revision ?? Number.POSITIVE_INFINITY }
        return secrets.map((secret) => ({ secret, ...span, untilMs: this.#endOf(period), isLogin: isLogin(secret) }))
      }),
    )
  }

  /** The secrets in the variant for these labels. Those in other variants do not count. */
  #named({ record, named }: Period, labels: Labels): readonly string[] {
    const hash = hashFor(record, labels)
    if (hash === '') return []
    if (record.overlays.length === 0) return namesOf(record)
    return getOrInsert(named, hash, () => {
      const json = decodeText(this.#store.blob(hash) ?? new Uint8Array())
      return namesOf(record).filter((one) => hasPlaceholderOf(json, one))
    })
  }

  /** Returns when a period ends. Processes still get a replaced revision until the rollout of the next one ends. */
  #endOf({ next }: Period): number {
    const rollout = next && stagedOf(this.#store, this.#namespace, next.record)?.rollout.record
    return (rollout ? rollout.ended?.wallMs : next?.wallMs) ?? Number.POSITIVE_INFINITY
  }

  #read(name: string): void {
    const { kvs } = this.#store.range('system', { ...everything, ...recordRange(this.#namespace, 'history', name) })
    const live = readRecord(this.#store, this.#namespace, 'config', name)?.record
    // Most revisions name no secret, and need no decoding.
    const revisions = kvs
      // The revision after one with secrets is kept too, because it ends that period.
      .filter(({ value }, at) => contains(value, '"secrets"') || contains(kvs[at - 1]?.value, '"secrets"'))
      .map(({ value, createRevision }) => ({ ...decodeRecord('history', value), revision: createRevision }))
      .flatMap(({ config, wallMs, revision }) => (config.name === name ? [{ record: config, wallMs, revision }] : []))
    // Add the live record, because the history of a config that has not changed for a long time is deleted.
    if (live) revisions.push({ wallMs: 0, revision: 0, ...revisions.at(-1), record: live })
    const periods: Period[] = []
    for (const { record, wallMs, revision } of revisions) {
      const open = periods.at(-1)?.next ? undefined : periods.at(-1)
      if (open && shapeOf(open.record) === shapeOf(record)) continue
      if (open) open.next = { record, wallMs, revision }
      if (namesOf(record).length > 0) periods.push({ record, fromMs: wallMs, fromRevision: revision, named: new Map() })
    }
    if (periods.length > 0) this.#periods.set(name, periods.slice(-limits.maskedRevisionsMax))
    else this.#periods.delete(name)
  }
}
