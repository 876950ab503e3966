/** Keeps two instances that render the same file off one host. The agent checks again, because only it can follow links. */

import { posix } from 'node:path'
import type { Program } from '@keeper/agent'
import { ownFileAdvice, sharedPathsOf, shareOf } from '@keeper/agent/programs'
import { getOrInsert } from '../../base/maps.js'
import { roleOf } from '../../model/process.js'
import type { Fleet } from './fleet.js'

export class FileOwners {
  readonly #fleet: Fleet
  /** `HOST FILE` → the paths of the instances that render it, or will. */
  #owners: Map<string, Set<string>> | undefined

  constructor(fleet: Fleet) {
    this.#fleet = fleet
  }

  /** Why the instance cannot have its files on this host, if it cannot. */
  whyTaken(host: string, path: string, program: Program): string | undefined {
    for (const file of sharedPathsOf(program)) {
      const owner = [...this.#ownersOf(host, path, file)].find((one) => one !== path)
      if (owner) return `${file} is a file of ${owner}: ${ownFileAdvice(file)}`
    }
    return undefined
  }

  take(host: string, path: string, program: Program): void {
    for (const file of sharedPathsOf(program)) this.#ownersOf(host, path, file).add(path)
  }

  #ownersOf(host: string, path: string, file: string): Set<string> {
    const { abilities, instances } = this.#fleet
    if (!this.#owners) {
      this.#owners = new Map()
      for (const { path: one, placement } of [...instances.values()].flat())
        for (const at of [placement?.host, placement?.movesTo])
          if (placement && at) this.take(at, one, placement.program)
    }
    const ability = abilities?.get(host)
    const [folder = '/'] = ability ? shareOf(ability, roleOf(path)).folders : []
    const key = `${host} ${posix.resolve(folder, file)}`
    return getOrInsert(this.#owners, key, () => new Set())
  }
}
