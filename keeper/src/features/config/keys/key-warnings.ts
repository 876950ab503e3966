/** Warns of changed keys that no running process takes. That catches a misspelled key without a schema. */

import { parseExact } from '@keeper/proto/wire'
import { decodeText } from '../../../base/codec.js'
import { limits } from '../../../base/limits.js'
import type { Json } from '../../../compiler/text/json.js'
import type { Diagnostic } from '../../../compiler/types.js'
import { BRIDGE_CONFIG, configOfLine, decodeLines, isConfigLine } from '../../../model/bridge.js'
import type { ConfigRecord, ConfigVariant } from '../../../model/records/config.js'
import { plainName } from '../../../model/sources.js'
import type { ConfigChange } from '../../../model/touches/subjects.js'
import { shortKey } from '../../../session/wire/names.js'
import type { PublishView } from '../types.js'
import type { Shape } from './config-types.js'
import { misfitsOf } from './misfits.js'
import type { TakenKeys } from './taken-keys.js'

/** New config records, and the values that the store may lack. */
export interface KeysChange {
  readonly drafts: readonly ConfigChange[]
  readonly blobs: ReadonlyMap<string, Uint8Array>
}

export async function keyWarnings(
  keys: Pick<TakenKeys, 'shapes'>,
  view: PublishView,
  { drafts, blobs }: KeysChange,
): Promise<Diagnostic[]> {
  const changed = drafts.filter(({ record }) => !record.removed)
  if (changed.length === 0) return []
  const shapes = await keys.shapes({ namespace: view.namespace, names: changed.map(({ record }) => record.name) })
  if (shapes.size === 0) return []
  const others = readByOthers(view, changed)
  const read = (hash: string | undefined): Json | undefined => {
    const bytes = hash === undefined ? undefined : (blobs.get(hash) ?? view.blob(hash))
    return bytes && parseExact(decodeText(bytes))
  }
  return changed.flatMap((draft) => {
    const roots = shapes.get(draft.record.name)
    return roots && !others.has(plainName(draft.record.name)) ? warningsOf(draft, roots, read) : []
  })
}

/** The configs of which any key may be read by HTTP, through the bridge, or by a config that changes with them. */
function readByOthers(view: PublishView, changed: readonly ConfigChange[]): Set<string> {
  const bridged = decodeLines(view.config(BRIDGE_CONFIG)?.record, view.blob).filter(isConfigLine)
  return new Set([
    ...view.readers.map(({ name }) => name),
    ...bridged.map((line) => configOfLine(line).name),
    ...changed.flatMap(({ record }) => record.refs ?? []),
  ])
}

/** Identifies a variant across revisions, in which the numbers of its overlays may differ. */
const variantId = ({ overlays }: ConfigRecord, variant: ConfigVariant): string =>
  JSON.stringify(variant.overlays.map((at) => overlays[at]?.when))

function warningsOf(
  { record, before }: ConfigChange,
  roots: readonly Shape[],
  read: (hash: string | undefined) => Json | undefined,
): Diagnostic[] {
  const earlier = new Map(before?.record.variants.map((one) => [variantId(before.record, one), one.hash]))
  const steps = record.variants
    .map((variant) => ({ variant, from: earlier.get(variantId(record, variant)) ?? before?.record.variants[0]?.hash }))
    .filter(({ variant, from }) => variant.hash !== from)
    // The variant with the fewest overlays names the file of a key.
    .sort((a, b) => a.variant.overlays.length - b.variant.overlays.length)
  const found = new Map<string, () => Diagnostic>()
  for (const { variant, from } of steps.slice(0, limits.comparedValuesMax)) {
    const file = record.overlays[variant.overlays.at(-1) ?? -1]?.file ?? record.files[0]?.path ?? ''
    const { ignored } = misfitsOf(roots, read(variant.hash) ?? null, read(from))
    for (const [key, nearest] of ignored) {
      const place = { severity: 'warning', rule: 'keys/not-taken', file, pointer: shortKey(key) } as const
      if (!found.has(key)) found.set(key, () => ({ ...place, message: notTaken(nearest()) }))
    }
  }
  const shown = [...found.values()].slice(0, limits.reportedKeysMax).map((make) => make())
  if (found.size === shown.length) return shown
  const message = `${found.size - shown.length} more changed keys do not fit the types of the running processes`
  return [...shown, { severity: 'warning', rule: 'keys/not-taken', file: record.files[0]?.path ?? '', message }]
}

const notTaken = (nearest: string | undefined): string =>
  `no running process takes this key${nearest === undefined ? '' : `; the nearest field is ${shortKey(nearest)}`}`
