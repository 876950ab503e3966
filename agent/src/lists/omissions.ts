/** Decides which instances of a role a program's files leave out by mistake. */

import type { Omission } from '@keeper/sdk'
import { limits } from '../limits.js'
import type { FilledList } from '../protocol.js'

/**
 * An instance whose values do not fit a list is always a mistake. A selector omits instances on purpose. So an unselected instance is a mistake only if that
 * selector has listed it before, and no other list has it.
 */
export class Omissions {
  /** By selector: the names that it has listed, the most recent first. */
  #had = new Map<string, ReadonlySet<string>>()

  /** `lists` are all lists of the role in the program's files. */
  of(lists: readonly FilledList[]): Omission[] {
    const inAnyList = new Set(lists.flatMap(({ listed }) => listed))
    const found = new Map<string, Omission>()
    const had = new Map<string, ReadonlySet<string>>()
    for (const { selector, listed, unfit, missed } of lists) {
      const before = had.get(selector) ?? this.#had.get(selector) ?? new Set<string>()
      const dropped = [...missed].filter(([name]) => before.has(name) && !inAnyList.has(name))
      for (const [instance, reason] of [...unfit, ...dropped]) found.set(instance, { instance, reason })
      if (selector !== '')
        had.set(selector, new Set([...new Set([...listed, ...before])].slice(0, limits.listedNamesMax)))
    }
    this.#had = had
    return [...found.values()].slice(0, limits.omissionsMax)
  }
}
