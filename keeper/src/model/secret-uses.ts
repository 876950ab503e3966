import type { StoreReader } from '../store/types.js'
import { readConfigs } from './read.js'
import type { ConfigRecord } from './records/config.js'
import { stagedOf } from './rollout/record.js'

/** Maps each secret's name to the sorted names of the live configs that reference it. */
export function secretUses(store: StoreReader, namespace: string): ReadonlyMap<string, readonly string[]> {
  const uses = new Map<string, string[]>()
  for (const { name: config, secrets = [] } of servedConfigs(store, namespace))
    for (const { name } of secrets) uses.set(name, [...new Set(uses.get(name)).add(config)].sort())
  return uses
}

/** The live configs. During a rollout some processes still have a config's previous revision, so that is listed too. */
export const servedConfigs = (store: StoreReader, namespace: string): ConfigRecord[] =>
  readConfigs(store, namespace).flatMap(({ record }) => {
    const staged = stagedOf(store, namespace, record)
    return staged?.before && !staged.rollout.record.ended ? [record, staged.before.record] : [record]
  })
