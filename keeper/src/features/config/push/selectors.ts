/** Tells processes on which labels their values depend, so that they know whether a last good value fits other labels. */

import type { ConfigSelectors } from '@keeper/proto'
import { limits } from '../../../base/limits.js'
import type { ConfigRecord } from '../../../model/records/config.js'

/** These labels name a file of last good values, so they are the same in each run that reads it. */
const fixedLabels: ReadonlySet<string> = new Set(['cluster', 'role', 'instance'])
const ALL_LABELS = '*'

/** `ConfigSelectors.labels` for these records of one config, in the most exact form that fits the limit. */
export function selectorsOf(records: readonly ConfigRecord[]): NonNullable<ConfigSelectors['labels']> {
  const named = records
    .flatMap(({ audience, overlays }) => [audience.labels, ...overlays.map(({ when }) => when)])
    .flatMap((labels) => Object.entries(labels))
    .filter(([label]) => !fixedLabels.has(label))
  const withValues = named.flatMap(([label, values]) => [values].flat().map((value) => `${label}=${value}`))
  const forms = [withValues, named.map(([label]) => label)].map((form) => [...new Set(form)].sort())
  return forms.find((form) => Buffer.byteLength(form.join()) <= limits.selectorsBytesMax) ?? [ALL_LABELS]
}
