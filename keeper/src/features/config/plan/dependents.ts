import { groupBy } from '../../../base/lists.js'
import type { CompiledConfig } from '../../../compiler/types.js'
import { plainName, SETTINGS_CONFIG } from '../../../model/sources.js'

/** The transitive closure of `names` under `next`. */
export function reach(names: Iterable<string>, next: (name: string) => readonly string[]): Set<string> {
  const found = new Set(names)
  // Iterating a Set also visits the items that are added meanwhile.
  for (const name of found) for (const one of next(name)) found.add(one)
  return found
}

/** Returns `names` plus every config of the source that depends on one of them, by a reference or by the settings. */
export function withDependents(
  names: readonly string[],
  configs: readonly Pick<CompiledConfig, 'name' | 'refs'>[],
): Set<string> {
  if (names.length === 0) return new Set()
  const pairs = configs.flatMap(({ name, refs = [] }) => refs.map((target) => ({ name, target })))
  const readers = groupBy(pairs, ({ target }) => target)
  const own = new Set(configs.map(({ name }) => name))
  return reach(names, (target) => {
    if (!own.has(target)) return []
    const plain = plainName(target)
    return plain === SETTINGS_CONFIG ? [...own] : (readers.get(plain)?.map(({ name }) => name) ?? [])
  })
}
