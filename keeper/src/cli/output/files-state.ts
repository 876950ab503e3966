/** Says how the files of a directory relate to the live configs after a plan or an apply. */

import type { Diagnostic__Output } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'

export interface FilesReport {
  readonly differing: readonly string[]
  readonly diagnostics: readonly Diagnostic__Output[]
}

/** True if some files differ from what is live. */
export const hasDiffering = ({ differing, diagnostics }: FilesReport): boolean =>
  differing.length > 0 || diagnostics.some(({ rule }) => rule === 'source/differs')

/** The words for a change set without configs. `isHeld` says that a hold keeps changed files out of it. */
export const idleText = (report: FilesReport, isHeld: boolean): string =>
  isHeld || hasDiffering(report) ? 'nothing to publish, but the files differ from what is live' : 'nothing to change'

/** The words for the holds that end because of the files. */
export const releasedText = (released: readonly string[]): string => `the hold on ${briefList(released, NAMES_SHOWN)}`

const NAMES_SHOWN = 10

export const NOTHING_REVERTED = 'the files revert no change that is on its way'
