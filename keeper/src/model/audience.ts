/** Matches the labels of processes against audiences and overlays. Pure. */

import type { ConfigRecord, ConfigVariant, Selector } from './records/config.js'

export type Labels = Readonly<Record<string, string>>

/** True if every label of `when` matches. */
export function matches(when: Selector['labels'], labels: Labels): boolean {
  for (const label in when) {
    const wanted = when[label]
    const value = labels[label] ?? ''
    if (!Object.hasOwn(labels, label)) return false
    if (typeof wanted === 'string' ? value !== wanted : !wanted?.includes(value)) return false
  }
  return true
}

/** Returns an audience's labels as text, with several values joined as `room|gate`. Empty for `nobody`. */
export const audienceLabels = ({ labels, nobody }: Selector): Record<string, string> =>
  Object.fromEntries(nobody ? [] : Object.entries(labels).map(([label, values]) => [label, [values].flat().join('|')]))

export const inAudience = (audience: Selector, labels: Readonly<Record<string, string>>): boolean =>
  !audience.nobody && matches(audience.labels, labels)

const isBase = ({ overlays }: Pick<ConfigVariant, 'overlays'>): boolean => overlays.length === 0

/** The variant for a process with these labels; undefined if the record has none for the matching overlays. */
export function variantFor<V extends Pick<ConfigVariant, 'overlays'>>(
  record: { readonly overlays: ConfigRecord['overlays']; readonly variants: readonly V[] },
  labels: Readonly<Record<string, string>>,
): V | undefined {
  // A publish asks this for every process, and most configs have no overlay.
  if (record.overlays.length === 0) return record.variants.find(isBase)
  const matched = record.overlays.flatMap((overlay, at) => (matches(overlay.when, labels) ? [at] : []))
  const wanted = matched.join(',')
  return record.variants.find((variant) => variant.overlays.join(',') === wanted)
}

export const nobody: Selector = { labels: {}, nobody: true }

/** The values that a selector allows for a label; undefined when it allows any. */
export function allowed({ labels }: Pick<Selector, 'labels'>, label: string): readonly string[] | undefined {
  if (!Object.hasOwn(labels, label)) return undefined
  const values = labels[label] as string | readonly string[]
  return typeof values === 'string' ? [values] : values
}

/** Simplifies an audience, given that every process has the labels `fixed`. A contradiction gives `nobody`. */
export function within(audience: Selector, fixed: Labels): Selector {
  const labels = Object.entries(audience.labels)
  const contradicts = labels.some(([label]) => {
    const value = fixed[label]
    return Object.hasOwn(fixed, label) && value !== undefined && !allowed(audience, label)?.includes(value)
  })
  if (contradicts) return nobody
  const rest = labels.filter(([label]) => !Object.hasOwn(fixed, label))
  return { ...audience, labels: Object.fromEntries(rest) }
}

/** The hash of the value that a process with these labels gets; empty if it gets none. */
export const hashFor = (record: ConfigRecord | undefined, labels: Labels): string =>
  record && !record.removed && inAudience(record.audience, labels) ? (variantFor(record, labels)?.hash ?? '') : ''
