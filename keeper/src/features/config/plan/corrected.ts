/** Finds the held configs whose files have been corrected since their hold was set. */

import { groupBy } from '../../../base/lists.js'
import { valuesOf } from '../records/digest.js'
import type { PublishView } from '../types.js'
import { withDependents } from './dependents.js'
import type { Folder, JudgedEdit, Past } from './folder.js'

/** `follower`: no intervention changed the config's own files. */
type Verdict = 'corrected' | 'uncorrected' | 'follower'

/**
 * Returns those of the `held` configs that may be published:
 *
 * - All configs of a rollout that went back, once the files give one of them other values. They go by steps again.
 * - Any other config, if its files bring back nothing that the undo, rollback or edit changed.
 * - A config that went back only because of one that it depends on follows that config.
 */
export function correctedOf(view: PublishView, folder: Folder, held: readonly string[]): string[] {
  const pasts = new Map(held.map((name) => [name, sinceFiles(folder.pastOf(name))]))
  const hasOtherValues = (name: string): boolean =>
    valuesOf(folder.configs.get(name)) !== valuesOf(pasts.get(name)?.[0]?.entry.config)
  const rolloutOf = (name: string): string | undefined => view.hold(name)?.record.rollout
  const retried = new Set(held.filter(hasOtherValues).flatMap((name) => rolloutOf(name) ?? []))

  const verdictOf = (name: string): Verdict => {
    const rollout = rolloutOf(name)
    if (rollout !== undefined) return retried.has(rollout) ? 'corrected' : 'uncorrected'
    const edits = editsOf(folder, name, pasts.get(name) ?? [])
    if (edits.length === 0) return 'follower'
    return edits.some(({ fate }) => fate === 'taken-back') ? 'uncorrected' : 'corrected'
  }
  const byVerdict = groupBy(held, verdictOf)
  const reachOf = (verdict: Verdict): Set<string> =>
    withDependents(byVerdict.get(verdict) ?? [], [...folder.configs.values()])
  const going = reachOf('corrected')
  const staying = reachOf('uncorrected')
  return held.filter((name) => going.has(name) && !staying.has(name))
}

/** The newest revision that the files had, and the interventions after it. */
const sinceFiles = (past: readonly Past[]): Past[] =>
  past.slice(
    Math.max(
      0,
      past.findLastIndex(({ wasInFiles }) => wasInFiles),
    ),
  )

/** The edits of files by each of the interventions. */
function editsOf(folder: Folder, name: string, past: readonly Past[]): JudgedEdit[] {
  const configs = past.map(({ entry }) => entry.config)
  return configs.slice(1).flatMap((after, at) => folder.judge(name, configs[at], after, configs.at(-1)))
}
