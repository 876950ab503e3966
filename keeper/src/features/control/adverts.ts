import { isDeepStrictEqual } from 'node:util'
import type { Life__Output } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Advert } from '../../model/records/control.js'
import type { RowLife } from '../../session/stream/row.js'
import { checkMap } from '../../session/wire/names.js'

/** Throws E_BAD_NAME or E_TOO_LARGE. */
export function checkAdvert({ metadata, weight = 0 }: Life__Output): void {
  if (weight > limits.weightMax)
    throw new KeeperError('E_TOO_LARGE', `the weight is ${weight}; the limit is ${limits.weightMax}`)
  checkMap('metadata key', metadata, limits)
  const bytes = Buffer.byteLength(Object.entries(metadata).flat().join(''))
  if (bytes > limits.metadataBytesMax)
    throw new KeeperError('E_TOO_LARGE', `the metadata has ${bytes} bytes; the limit is ${limits.metadataBytesMax}`)
}

const advertIn = ({ metadata, weight }: Life__Output): Advert => ({
  // Go sends a map in random order. Sorted, equal metadata gives an equal record.
  ...(Object.keys(metadata).length > 0 && {
    metadata: Object.fromEntries(Object.entries(metadata).sort(([a], [b]) => (a < b ? -1 : 1))),
  }),
  ...(weight !== undefined && { weight }),
})

export function hasNewAdvert({ report, advert }: RowLife): boolean {
  if (advert) return !isDeepStrictEqual(advertIn(report), advert.value)
  return report.weight !== undefined || Object.keys(report.metadata).length > 0
}

/** The time until a new advert may be accepted. Each one costs a write to the log, and a frame to every caller. */
export const advertWaitMs = ({ advert }: RowLife, now: number): number =>
  advert ? Math.max(0, advert.at + limits.advertEveryMs - now) : 0

export function acceptAdvert(life: RowLife, now: number): void {
  if (hasNewAdvert(life)) life.advert = { value: advertIn(life.report), at: now }
}
