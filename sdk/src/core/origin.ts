/** Decides whether last good values fit this run. They depend on one keeper cluster, and on some of the labels. */

import { type ConfigSelectors__Output, toSafe, type Welcome__Output } from '@keeper/proto/wire'
import type { Logger } from '../logger.js'
import type { Memory, Origin } from './client-deps.js'
import type { ConfigVersion } from './config-version.js'

type Labels = Origin['labels']

const overlap = (some: readonly string[], others: readonly string[]): boolean =>
  some.some((one) => others.includes(one))

/** True for a process that an agent has started. */
export const isDeployed = (labels: Readonly<Record<string, string>>): boolean => 'deployed' in labels

/** True if the file may be used before a keeper has said which cluster it belongs to. */
export const isOfEndpoints = ({ clusterId, origin }: Memory, endpoints: readonly string[]): boolean =>
  clusterId !== '' && (!origin || overlap(origin.endpoints, endpoints))

/** Leaves out the values that depend on a label which has changed since they were saved. */
export function forLabels(memory: Memory, labels: Labels, log: Logger): Memory {
  const { labels: before = labels, selectors = [] } = memory.origin ?? {}
  const changed = Object.keys({ ...before, ...labels })
    .filter((label) => before[label] !== labels[label])
    .flatMap((label) => ['*', label, `${label}=${before[label]}`, `${label}=${labels[label]}`])
  const good = new Map(memory.good)
  for (const [config, named] of selectors)
    if (overlap(named, changed) && good.delete(config))
      log.warn({ config }, `keeper: the last good value of ${config} is for other labels, and is not used`)
  return { ...memory, good }
}

/** Follows the origin of a process's values through its welcomes. */
export class OriginTracker {
  readonly #labels: Labels
  readonly #configured: readonly string[]
  readonly #selectors: Map<string, readonly string[]>
  /** The keeper cluster of the last welcome, and those from which it was restored. */
  #lineage: string[]
  /** Undefined until a file or a welcome has named them. */
  #keepers: Pick<Origin, 'endpoints' | 'storeEpoch'> | undefined
  readonly #released: Pick<Origin, 'endpoints' | 'storeEpoch'>

  constructor({ clusterId, endpoint = '', good, origin }: Memory, labels: Labels, configured: readonly string[]) {
    this.#labels = labels
    this.#configured = configured
    this.#selectors = new Map(origin?.selectors)
    this.#lineage = [clusterId]
    this.#keepers = origin
    const storeEpoch = Math.max(1, ...[...good.values()].map((value) => value.storeEpoch))
    this.#released = { endpoints: [endpoint], storeEpoch }
  }

  /** Returns true if the remembered values belong to another keeper cluster. */
  welcomed(welcome: Welcome__Output): boolean {
    const { clusterId } = welcome
    const before = this.#keepers ?? this.#released
    const endpoints = [...new Set([...this.#configured, ...welcome.endpoints])]
    const storeEpoch = toSafe(welcome.storeEpoch)
    this.#keepers = { endpoints, storeEpoch }
    if (this.#lineage[0] === clusterId) return false
    // A restore gives a new id and a greater epoch. A process under an agent may need its values at new addresses, too.
    const isRestored =
      storeEpoch > before.storeEpoch && (isDeployed(this.#labels) || overlap(before.endpoints, endpoints))
    this.#lineage = isRestored ? [clusterId, ...this.#lineage] : [clusterId]
    return !isRestored
  }

  /** Returns true if the selectors of a config have changed. */
  select(all: readonly ConfigSelectors__Output[]): boolean {
    const changed = all.filter(({ name, labels }) => labels.join() !== (this.#selectors.get(name) ?? []).join())
    for (const { name, labels } of changed) this.#selectors.set(name, labels)
    return changed.length > 0
  }

  isOwn({ clusterId }: ConfigVersion): boolean {
    return this.#lineage.includes(clusterId)
  }

  /** The part of the last-good file that has these values. */
  saved(values: readonly ConfigVersion[]): Pick<Memory, 'good' | 'origin'> {
    const good = new Map(values.map((value) => [value.name, value]))
    const selectors = [...this.#selectors].filter(([name, labels]) => good.has(name) && labels.length > 0)
    return { good, origin: this.#keepers && { ...this.#keepers, labels: this.#labels, selectors } }
  }
}
