import type { CompiledConfig } from '../../../compiler/types.js'
import type { Labels } from '../../../model/audience.js'
import { matches } from '../../../model/audience.js'
import type { Stored } from '../../../model/read.js'
import type { ConfigRecord, ConfigVariant } from '../../../model/records/config.js'

type Shape = { readonly overlays: readonly { readonly when: Labels }[] }

/**
 * The variants of a new record, with their revisions. A variant keeps its revision if every process that gets it
 * has the same value already. Otherwise it gets 0, which stands for the revision of the record. So the revision of
 * a process' value never goes back, even if an overlay vanishes and the process gets the old base value.
 */
export function carryRevisions(
  next: Pick<CompiledConfig, 'overlays' | 'variants'>,
  live: Stored<ConfigRecord> | undefined,
): ConfigVariant[] {
  if (!live || live.record.removed) return next.variants.map((variant) => ({ ...variant, revision: 0 }))
  const before = live.record
  const same = sameOverlays(next, before)
  return next.variants.map((variant) => {
    const oldVariants = same
      ? before.variants.filter((old) => old.overlays.join() === variant.overlays.join())
      : before.variants.filter((old) => someProcessGetsBoth(next, variant.overlays, before, old.overlays))
    const unchanged = oldVariants.length > 0 && oldVariants.every((old) => old.hash === variant.hash)
    // An old revision of 0 stands for the revision of the live record.
    const revision = unchanged ? Math.max(...oldVariants.map((old) => old.revision || live.modRevision)) : 0
    return { ...variant, revision }
  })
}

const whenText = (when: Labels): string => JSON.stringify(Object.entries(when).sort())

const sameOverlays = (a: Shape, b: Shape): boolean =>
  a.overlays.length === b.overlays.length &&
  a.overlays.every((overlay, at) => whenText(overlay.when) === whenText(b.overlays[at]?.when ?? {}))

/**
 * True if some labels match exactly `chosenA` of a's overlays and exactly `chosenB` of b's. It is enough to test
 * the smallest set of labels that contains both.
 */
function someProcessGetsBoth(a: Shape, chosenA: readonly number[], b: Shape, chosenB: readonly number[]): boolean {
  const labels: Record<string, string> = {}
  const overlays = [...chosenA.map((at) => a.overlays[at]), ...chosenB.map((at) => b.overlays[at])]
  for (const [label, value] of overlays.flatMap((overlay) => Object.entries(overlay?.when ?? {}))) {
    if (Object.hasOwn(labels, label) && labels[label] !== value) return false
    labels[label] = value
  }
  return matchesExactly(a, chosenA, labels) && matchesExactly(b, chosenB, labels)
}

const matchesExactly = (shape: Shape, chosen: readonly number[], labels: Labels): boolean =>
  shape.overlays.every(({ when }, at) => chosen.includes(at) === matches(when, labels))
