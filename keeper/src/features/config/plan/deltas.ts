import { parseExact, plainJson } from '@keeper/proto/wire'
import { decodeText } from '../../../base/codec.js'
import { limits } from '../../../base/limits.js'
import { getOrInsert } from '../../../base/maps.js'
import { diffValues } from '../../../compiler/diff/diff.js'
import { type TypeChange, typeChanges } from '../../../compiler/diff/type-changes.js'
import type { Json } from '../../../compiler/text/json.js'
import type { Stored } from '../../../model/read.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import type { Touches } from '../../../model/touches.js'
import type { ConfigDelta, PathDelta, PublishView, Sides } from '../types.js'

/** Where the canonical JSON of values is found, by hash. */
export interface ValueSource {
  readonly fresh: ReadonlyMap<string, Uint8Array>
  readonly stored: Pick<PublishView, 'blob'>
}

/** Describes the change from `before` to `after`: its kind, the changed paths, and how many processes it touches. */
export function deltaOf(
  before: Stored<ConfigRecord> | undefined,
  after: ConfigRecord,
  { byConfig }: Touches,
  values: ValueSource,
): ConfigDelta {
  const live = before?.record.removed ? undefined : before?.record
  // The first variant is the base value. `paths` covers only that, while `reaches` includes the overlays.
  const [from, to] = [live?.variants[0]?.hash, after.variants[0]?.hash]
  return {
    name: after.name,
    kind: after.removed ? 'removed' : live ? 'changed' : 'added',
    fromRevision: before?.modRevision ?? 0,
    paths: from === undefined || to === undefined || from === to ? [] : comparisonOf(values).paths(from, to).paths,
    reaches: byConfig.get(after.name)?.length ?? 0,
    sides: new RecordSides(live, after, values),
  }
}

/** The sides of a change from one record to another. Only the records are its data, so equal changes are equal. */
export class RecordSides implements Sides {
  readonly before: ConfigRecord | undefined
  readonly after: ConfigRecord | undefined
  readonly #values: ValueSource

  constructor(before: ConfigRecord | undefined, after: ConfigRecord, values: ValueSource) {
    this.before = before?.removed ? undefined : before
    this.after = after.removed ? undefined : after
    this.#values = values
  }

  blob(hash: string): Uint8Array | undefined {
    return this.#values.fresh.get(hash) ?? this.#values.stored.blob(hash)
  }
}

/** Compares two values, given by their hashes. If either is missing, there are no differences. */
export interface ValueComparer {
  /** The first `limits.deltaPathsMax` paths, and the number of all. */
  readonly paths: (from: string, to: string) => { readonly paths: readonly PathDelta[]; readonly total: number }
  readonly types: (from: string, to: string) => readonly TypeChange[]
}

/** Creates a `ValueComparer` that caches parsed values. Use one per config: 10,000 configs do not fit in memory. */
export function comparisonOf({ fresh, stored }: ValueSource): ValueComparer {
  const parsed = new Map<string, Json | undefined>()
  const read = (hash: string): Json | undefined =>
    getOrInsert(parsed, hash, () => {
      const bytes = fresh.get(hash) ?? stored.blob(hash)
      return bytes && (parseExact(decodeText(bytes)) as Json)
    })
  return {
    paths: (from, to) => changedPaths(read(from), read(to)),
    types: (from, to) => {
      const [before, after] = [read(from), read(to)]
      return before === undefined || after === undefined ? [] : typeChanges(before, after)
    },
  }
}

function changedPaths(before: Json | undefined, after: Json | undefined): { paths: PathDelta[]; total: number } {
  if (before === undefined || after === undefined) return { paths: [], total: 0 }
  const changes = diffValues(before, after)
  const paths = changes.slice(0, limits.deltaPathsMax).map((change) => ({
    pointer: change.pointer,
    ...(change.before !== undefined && { before: shortJson(change.before) }),
    ...(change.after !== undefined && { after: shortJson(change.after) }),
  }))
  return { paths, total: changes.length }
}

function shortJson(value: Json): string {
  const text = plainJson(value)
  return text.length <= limits.deltaValueChars ? text : JSON.stringify(`… ${text.length} characters`)
}

/** The delta of a config whose secret changes. It has no sides, because no diff may show that. */
export const secretDelta = (delta: Pick<ConfigDelta, 'name' | 'fromRevision' | 'reaches'>): ConfigDelta => ({
  ...delta,
  kind: 'changed',
  paths: [],
  sides: { before: undefined, after: undefined, blob: () => undefined },
})
