import { groupBy } from '../../base/lists.js'
import { allowed, inAudience } from '../audience.js'
import type { Selector } from '../records/config.js'
import { labelsOfPath } from '../selector.js'

/** Indexes processes by cluster and role, so that a plan need not scan all processes for each config. */
export class ProcessIndex<Item extends { readonly labels: Readonly<Record<string, string>> }> {
  /** By cluster, then by role. */
  readonly #clusters = new Map<string, ReadonlyMap<string, readonly Item[]>>()

  constructor(processes: readonly Item[]) {
    for (const [cluster, some] of groupBy(processes, ({ labels }) => labels.cluster ?? ''))
      this.#clusters.set(
        cluster,
        groupBy(some, ({ labels }) => labels.role ?? ''),
      )
  }

  ofRole(path: string): readonly Item[] {
    const { cluster = '', role = '' } = labelsOfPath(path)
    return this.#clusters.get(cluster)?.get(role) ?? []
  }

  /** The processes in at least one of the audiences, each once. */
  of(...audiences: readonly (Selector | undefined)[]): Item[] {
    const distinct = new Map(audiences.map((audience) => [JSON.stringify(audience), audience]))
    const found = [...distinct.values()].flatMap((audience) => (audience ? [this.#in(audience)] : []))
    return found.length < 2 ? (found[0] ?? []) : [...new Set(found.flat())]
  }

  #in(audience: Selector): Item[] {
    const groups = (allowed(audience, 'cluster') ?? [...this.#clusters.keys()]).flatMap((cluster) => {
      const roles = this.#clusters.get(cluster)
      return (allowed(audience, 'role') ?? [...(roles?.keys() ?? [])]).map((role) => roles?.get(role) ?? [])
    })
    const found: Item[] = []
    for (const group of new Set(groups)) for (const one of group) if (inAudience(audience, one.labels)) found.push(one)
    return found
  }
}
