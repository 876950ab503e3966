import { inAudience } from '../../../model/audience.js'
import type { Selector } from '../../../model/records/config.js'
import type { LiveProcess } from './types.js'

/** Indexes live processes by cluster and role, so that a review need not scan all processes for each config. */
export class ProcessIndex {
  readonly all: readonly LiveProcess[]
  readonly #groups = new Map<string, LiveProcess[]>()

  constructor(processes: readonly LiveProcess[]) {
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

  /** The processes in at least one of the audiences, each once. */
  of(...audiences: readonly (Selector | undefined)[]): LiveProcess[] {
    const found = audiences.flatMap((audience) => (audience ? [this.#in(audience)] : []))
    return found.length < 2 ? (found[0] ?? []) : [...new Set(found.flat())]
  }

  #in(audience: Selector): LiveProcess[] {
    // A label of an audience has one value or a list of values. A group's key is `cluster` or `cluster/role`.
    const { cluster, role } = audience.labels
    const roles = role === undefined ? [''] : [role].flat().map((one) => `/${one}`)
    const keys = cluster === undefined ? [] : [cluster].flat().flatMap((one) => roles.map((rest) => one + rest))
    const some = cluster === undefined ? this.all : keys.flatMap((key) => this.#groups.get(key) ?? [])
    return some.filter(({ labels }) => inAudience(audience, labels))
  }
}
