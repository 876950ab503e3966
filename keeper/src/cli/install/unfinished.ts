/** Remembers an install from the change of the links until its end, in case it is interrupted. */

import { readFile, rename, rm, writeFile } from 'node:fs/promises'
import { UNFINISHED } from './layout.js'
import type { Links } from './versions.js'

/** Later releases read it, so its keys must not change. */
export interface UnfinishedUpgrade {
  readonly command: string
  /** True for `--back`. Without this flag, a repeated `--back` would follow the swapped links to the newer version. */
  readonly isBack: boolean
  /** The links before the install. */
  readonly from: Links
  /** The units that were ready before it. If they do not get ready again, the host goes back. */
  readonly served: readonly string[]
}

export const readUnfinished = (): Promise<UnfinishedUpgrade | undefined> =>
  readFile(UNFINISHED, 'utf8').then(JSON.parse, () => undefined)

export async function writeUnfinished(install: UnfinishedUpgrade): Promise<void> {
  await writeFile(`${UNFINISHED}.new`, JSON.stringify(install), { flush: true })
  await rename(`${UNFINISHED}.new`, UNFINISHED)
}

export const forgetUnfinished = (): Promise<void> => rm(UNFINISHED, { force: true })
