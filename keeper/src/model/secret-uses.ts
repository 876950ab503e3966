import type { StoreReader } from '../store/types.js'
import { readConfigs } from './read.js'
import { stagedOf } from './rollout/record.js'

/** Maps each secret's name to the sorted names of the live configs that reference it. */
export function secretUses(store: StoreReader, namespace: string): ReadonlyMap<string, readonly string[]> {
  const uses = new Map<string, string[]>()
  for (const { record } of readConfigs(store, namespace)) {
    // During a rollout some processes still have the config's previous revision, so its secrets are in use too.
    const staged = stagedOf(store, namespace, record)
    const before = staged?.rollout.record.ended ? undefined : staged?.before?.record
    const names = [...(record.secrets ?? []), ...(before?.secrets ?? [])].map(({ name }) => name)
    for (const name of new Set(names)) uses.set(name, [...(uses.get(name) ?? []), record.name].sort())
  }
  return uses
}
