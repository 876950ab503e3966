/** Tells which instances a change concerns, where no ledger row says it: those without a session. */

import type { StoreReader } from '../../store/types.js'
import { inAudience, type Labels } from '../audience.js'
import { deliversSecret } from '../env-secrets.js'
import { readPlaced } from '../placements.js'
import { roleOf } from '../process.js'
import { readConfigs, readRecord, type Stored } from '../read.js'
import type { ChangeSetRecord, ConfigRecord } from '../records/config.js'
import { configsRead, type FinalStateRecord, labelsOf } from '../records/process.js'
import { DEFAULT_NAMESPACE } from '../records.js'
import { isDeployed, type RoleSpec, roleFileName } from '../role.js'
import { labelsOfPath } from '../selector.js'

/** The configs by which a change set reaches processes: its own, or those that name its secret. */
export function namesReachedBy(store: StoreReader, { names, removed, secret }: ChangeSetRecord): string[] {
  if (!secret) return [...names, ...removed]
  return readConfigs(store, DEFAULT_NAMESPACE).flatMap(({ record }) =>
    deliversSecret(record, secret.name) ? record.name : [],
  )
}

export class Concerned {
  readonly names: ReadonlySet<string>
  readonly #store: StoreReader
  /** 0 if nothing has changed. */
  readonly #revision: number
  #configs: readonly ConfigRecord[] | undefined
  /** By role, then by path: the labels that its host gives an instance. */
  readonly #placed = new Map<string, ReadonlyMap<string, Labels>>()

  constructor(store: StoreReader, names: readonly string[], revision: number) {
    this.names = new Set(names)
    this.#store = store
    this.#revision = revision
  }

  hasFileOf(role: string): boolean {
    return this.names.has(roleFileName(role))
  }

  /** True if agents should run the instance, and it gets the change. `isRead`: others of its role read a changed config. */
  reachesDeployed(path: string, spec: RoleSpec, isRead: boolean): boolean {
    const role = roleOf(path)
    if (!isDeployed(path, spec)) return false
    if (this.hasFileOf(role)) return true
    // A key of `render` is a config name, optionally followed by `#` and a pointer.
    const rendered = Object.keys(spec.deploy?.program.render ?? {}).map((key) => key.split('#')[0] ?? key)
    const read = [role, ...rendered, ...configsRead(this.#finalOf(path)?.record)]
    if (!isRead && !read.some((name) => this.names.has(name))) return false
    this.#configs ??= [...this.names].flatMap(
      (name) => readRecord(this.#store, DEFAULT_NAMESPACE, 'config', name)?.record ?? [],
    )
    const labels = this.labelsOf(path)
    return this.#configs.some(({ audience, removed }) => removed || inAudience(audience, labels))
  }

  /** The end of the instance's last process, if that process ended after it was sent the change. */
  endWithIt(path: string, isRead: boolean): FinalStateRecord | undefined {
    const final = this.#finalOf(path)
    if (!final || this.#revision === 0 || final.modRevision <= this.#revision) return undefined
    const { applied, configsBefore } = final.record
    const role = roleOf(path)
    const gotIt = Object.entries(applied).some(
      ([name, { state, revision }]) => this.names.has(name) && (state !== 'applied' || revision >= this.#revision),
    )
    // A dead keeper has not recorded what its processes read.
    const mayHaveIt = configsBefore && (isRead || [role, ...configsBefore].some((name) => this.names.has(name)))
    return gotIt || mayHaveIt || this.hasFileOf(role) ? final.record : undefined
  }

  labelsOf(path: string): Labels {
    const role = roleOf(path)
    const placed = this.#placed.get(role) ?? new Map(readPlaced(this.#store, role).map((one) => [one.path, one.labels]))
    this.#placed.set(role, placed)
    const known = readRecord(this.#store, DEFAULT_NAMESPACE, 'instance', path) ?? this.#finalOf(path)
    return { ...labelsOfPath(path), ...(known && labelsOf(known.record.identity)), ...placed.get(path) }
  }

  #finalOf(path: string): Stored<FinalStateRecord> | undefined {
    return readRecord(this.#store, DEFAULT_NAMESPACE, 'lastword', path)
  }
}
