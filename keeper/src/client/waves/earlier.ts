/** Finds the earlier publishes at a site that its wave passes on, because they need a `good` verdict too. No I/O. */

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
 * Newest first, each with only the configs that count: those that later sites lack, and at a site that has the files
 * already, those of its last publish. Waves that are done and ways back need no further verdict.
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
 * The newest publish since the last finished waves that has failed and stayed, if later sites lack one of its configs.
 * Its victims count as sick before the next edit, so a `good` verdict on that edit does not show that it is the cure.
 */
export function failedAt(sets: readonly ChangeSet[], { id, subject, lacking }: Passage): ChangeSet | undefined {
  const isFailed = (set: ChangeSet): boolean =>
    set.isDoubted && !set.undone && set.id !== id && namesOf(set).some((name) => lacking.includes(name))
  const found = sets.find((set) => subjectOf(set) === subject && (set.waveEnded || isFailed(set)))
  return found?.waveEnded ? undefined : found
}
