import { inAudience } from '../audience.js'
import type { Selector } from '../records/config.js'

/** Indexes processes by cluster and role, so that a plan need not scan all processes for each config. */
export class ProcessIndex<Item extends { readonly labels: Readonly<Record<string, string>> }> {
  readonly all: readonly Item[]
  readonly #groups = new Map<string, Item[]>()

  constructor(processes: readonly Item[]) {
    this.all = processes
    for (const process of processes) {
      const { cluster = '', role = '' } = process.labels
      for (const key of [`${cluster}`, `${cluster}/${role}`]) {
        const group = this.#groups.get(key) ?? []
        this.#groups.set(key, group)
        group.push(process)
      }
    }
  }

  /** The processes of `cluster/role`. */
  ofRole(role: string): readonly Item[] {
    return this.#groups.get(role) ?? []
  }

  /** The processes in at least one of the audiences, each once. */
  of(...audiences: readonly (Selector | undefined)[]): Item[] {
    const distinct = new Map(audiences.map((audience) => [JSON.stringify(audience), audience]))
    const found = [...distinct.values()].flatMap((audience) => (audience ? [this.#in(audience)] : []))
    return found.length < 2 ? (found[0] ?? []) : [...new Set(found.flat())]
  }

  #in(audience: Selector): Item[] {
    // A label of an audience has one value or a list of values. A group's key is `cluster` or `cluster/role`.
    const { cluster, role } = audience.labels
    const roles = role === undefined ? [''] : [role].flat().map((one) => `/${one}`)
    const keys = cluster === undefined ? [] : [cluster].flat().flatMap((one) => roles.map((rest) => one + rest))
    const some = cluster === undefined ? this.all : keys.flatMap((key) => this.#groups.get(key) ?? [])
    return some.filter(({ labels }) => inAudience(audience, labels))
  }
}
