/** Finds the earlier publishes at a site that its wave passes on to other sites, because they need a verdict too. No I/O. */

import { limits } from '../../base/limits.js'
import { isWaveId } from '../../model/waves.js'
import { isInProgress } from '../rollouts.js'
import { type ChangeSet, subjectOf } from '../sites/history.js'
import { namesOf } from '../undoing.js'
import type { Seen } from './decision.js'

export interface Forerunner {
  /** The publishes, newest first. */
  readonly all: readonly ChangeSet[]
  /** The oldest of them, with the names of all. */
  readonly set: ChangeSet
  /** The part of the watch that has not passed since the last of them. */
  readonly watchMs: number
}

interface Passage {
  readonly id: string
  readonly subject: string
  readonly watchMs: number
  /** The sites of the later waves, each with the configs that would change there. */
  readonly later: readonly (Pick<Seen, 'history'> & { readonly names: readonly string[] })[]
}

/** An old publish is not judged again, nor one that later waves have brought to their end. */
export function forerunnerAt(
  { history, nowMs }: Pick<Seen, 'history' | 'nowMs'>,
  changing: readonly string[],
  { id, subject, watchMs, later }: Passage,
): Forerunner | undefined {
  let lacking = new Set(later.flatMap(({ names }) => names))
  const replaced = new Set(changing)
  const ageOf = ({ wallMs }: ChangeSet): number => nowMs - Number(wallMs)
  const sets: ChangeSet[] = []
  for (const set of history.sets) {
    if (lacking.size === 0) break
    const isOurs = subjectOf(set) === subject
    if (isOurs && set.waveEnded) {
      // What the sites of those waves still lack, a hold has kept out of them.
      const reached = later.filter(({ history }) => history.sets.some((one) => one.id === set.id))
      const done = new Set([...replaced, ...namesOf(set)])
      lacking = new Set(reached.flatMap(({ names }) => names.filter((name) => lacking.has(name) && !done.has(name))))
      continue
    }
    // A later edit of the same config carries halted waves on. Of other publishes, only the newest is known to go on.
    const isHalted = isWaveId(set.id) && later.some((site) => site.history.sets.every((one) => one.id !== set.id))
    const names = namesOf(set).filter((name) => lacking.has(name) && (isHalted || !replaced.has(name)))
    for (const name of names) replaced.add(name)
    const isRecent =
      ageOf(set) <= watchMs + (isHalted ? limits.waveResumeMs : limits.waveFinishedMs) ||
      (isHalted && history.rollouts.some((one) => one.changeSet === set.id && isInProgress(one)))
    if (isOurs && isRecent && names[0] && set.id !== id && set.undoneBy === '' && !set.isRevert)
      sets.push({ ...set, names, removed: [] })
  }
  const [first, last] = [sets.at(-1), sets[0]]
  if (!first || !last) return undefined
  return {
    all: sets,
    set: { ...first, names: [...new Set(sets.flatMap(namesOf))] },
    watchMs: Math.max(0, watchMs - ageOf(last)),
  }
}

/**
 * The configs to wait for at a site that has the files already: those that no waves have proved and that later sites
 * would get, and those of its last change, if that is a publish without an end.
 * A sick process of any other role says nothing about this run.
 */
export function unprovenAt(
  { sets, rollouts }: Seen['history'],
  { subject, later }: Pick<Passage, 'subject' | 'later'>,
): Set<string> {
  const lacking = new Set(later.flatMap(({ names }) => names))
  const undos = new Set(sets.map(({ undoneBy }) => undoneBy))
  const isProven = ({ id, waveEnded, isRevert }: ChangeSet): boolean => waveEnded || isRevert || undos.has(id)
  const names = rollouts.filter(isInProgress).flatMap((one) => one.names)
  for (const set of sets) for (const name of namesOf(set)) if (lacking.delete(name) && !isProven(set)) names.push(name)
  const last = sets.find((set) => subjectOf(set) === undefined || subjectOf(set) === subject)
  return new Set([...names, ...(last && subjectOf(last) === subject && !isProven(last) ? namesOf(last) : [])])
}
