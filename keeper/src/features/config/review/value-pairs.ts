/** Chooses the old and new values that a diff of a config with overlays compares. */

import { type Labels, variantFor } from '../../../model/audience.js'
import type { ConfigOverlay, ConfigRecord, Selector } from '../../../model/records/config.js'
import { labelText } from '../../../model/selector.js'
import type { ValuePair } from './types.js'

/** Builds labels that match the selector, from the first allowed value of each label. */
const firstOf = ({ labels }: Selector): Record<string, string> =>
  Object.fromEntries(Object.entries(labels).map(([label, values]) => [label, [values].flat()[0] ?? '']))

/** The smallest set of labels for each combination of overlays that either side has, those with few overlays first. */
export function variantLabels(before: ConfigRecord | undefined, after: ConfigRecord | undefined): Labels[] {
  const audience = (after ?? before)?.audience ?? { labels: {} }
  const whens = [after, before].flatMap(
    (record) => record?.variants.map(({ overlays }) => overlays.map((at) => record.overlays[at]?.when ?? {})) ?? [],
  )
  return whens.sort((a, b) => a.length - b.length).map((all) => Object.assign(firstOf(audience), ...all))
}

/** An overlay's file. One that shares its file with others also names its labels. */
export const overlayName = ({ file, at, when }: ConfigOverlay): string =>
  at === undefined ? file : `${file} (${labelText(when)})`

/**
 * The values to compare for some labels, or for the base if `labels` is undefined. The audience is ignored. The
 * overlays of a new config are compared with its base. Undefined if there is nothing to show.
 */
export function pairFor(
  before: ConfigRecord | undefined,
  after: ConfigRecord | undefined,
  labels: Labels | undefined,
): ValuePair | undefined {
  if (labels && !after) return undefined
  const side = (record: ConfigRecord | undefined): { hash: string; overlays: string[] } => {
    const variant = record && (labels ? variantFor(record, labels) : record.variants[0])
    const overlays = variant?.overlays.flatMap((at) => record?.overlays[at] ?? []) ?? []
    return { hash: variant?.hash ?? '', overlays: overlays.map(overlayName) }
  }
  const old = side(before)
  const fresh = side(after)
  const from = labels && !before ? (after?.variants[0]?.hash ?? '') : old.hash
  const overlays = [...new Set([...fresh.overlays, ...old.overlays])]
  return from === fresh.hash ? undefined : { from, to: fresh.hash, overlays }
}

/** Every pair of values that a change has to show, the base first. */
export function changedPairs(before: ConfigRecord | undefined, after: ConfigRecord | undefined): ValuePair[] {
  const repeats = new Repeats()
  return [undefined, ...variantLabels(before, after)]
    .flatMap((labels) => pairFor(before, after, labels) ?? [])
    .filter(({ from, to, overlays }) => !repeats.isRepeat(`${from}>${to}`, overlays))
}

/** Recognises a change that combinations of overlays inherit from the base or from some of their overlays. */
export class Repeats {
  readonly #seen = new Map<string, (readonly string[])[]>()

  /** True if the change `key` was seen for a subset of `overlays`. Otherwise it remembers the change. */
  isRepeat(key: string, overlays: readonly string[]): boolean {
    const earlier = this.#seen.get(key) ?? []
    if (earlier.some((some) => some.every((overlay) => overlays.includes(overlay)))) return true
    earlier.push(overlays)
    this.#seen.set(key, earlier)
    return false
  }
}
