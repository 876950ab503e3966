/** Finds a site's earlier publishes whose content the waves would bring to later sites. They need a `good` verdict too. No I/O. */

import { plainName } from '../../model/sources.js'
import { type ChangeSet, subjectOf } from '../sites/history.js'
import { namesOf } from '../undoing.js'
import type { Checked } from './change.js'

interface Passage {
  readonly id: string
  readonly subject: string
  /** The configs that would change at the sites of later waves. */
  readonly lacking: readonly string[]
}

/**
 * Returns the publishes newest first. Each lists only the configs that later sites lack. At a site that already has the files, the
 * configs of its last publish count too. Finished waves, reverts and undos need no further verdict.
 */
export function earlierAt(
  sets: readonly ChangeSet[],
  { isLive, names, leftOut = [] }: Pick<Checked, 'isLive' | 'names' | 'leftOut'>,
  { id, subject, lacking }: Passage,
): ChangeSet[] {
  const last = sets.find((set) => subjectOf(set) === undefined || subjectOf(set) === subject)
  const open = new Set([...lacking, ...(isLive && last && subjectOf(last) === subject ? namesOf(last) : [])])
  for (const name of names) open.delete(name)
  const undos = new Set(sets.map(({ undoneBy }) => undoneBy))
  const left = new Set(leftOut)
  return sets.flatMap((set) => {
    const own = namesOf(set).filter((name) => open.delete(name) && !left.has(plainName(name)))
    const isSettled = set.id === id || set.waveEnded || set.isRevert || undos.has(set.id)
    return own.length === 0 || isSettled ? [] : { ...set, names: own, removed: [] }
  })
}

/**
 * The newest publish since the last finished waves that has failed and was not undone, if later sites lack one of its configs. The
 * processes that it broke count as sick before the next change. So a `good` verdict on that change does not prove a fix.
 */
export function failedAt(sets: readonly ChangeSet[], { id, subject, lacking }: Passage): ChangeSet | undefined {
  const isFailed = (set: ChangeSet): boolean =>
    set.isDoubted && !set.undone && set.id !== id && namesOf(set).some((name) => lacking.includes(name))
  const found = sets.find((set) => subjectOf(set) === subject && (set.waveEnded || isFailed(set)))
  return found?.waveEnded ? undefined : found
}
