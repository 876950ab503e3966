/** Decides which holds a folder ends, and which configs the remaining ones keep as they are. */

import { briefList } from '../../../base/brief-list.js'
import { limits } from '../../../base/limits.js'
import { valuesOf } from '../records/digest.js'
import type { HeldName, PublishOptions, PublishView } from '../types.js'
import { correctedOf, undoneLinesOf } from './corrected.js'
import { withDependents } from './dependents.js'
import type { Folder } from './folder.js'
import type { Loss, LostUpdates } from './lost-updates.js'

export interface Holds {
  /** The holds that end because of the files, without being named in `release`. */
  readonly released: readonly string[]
  /** Maps each config that stays as it is to the held config that is the reason. */
  readonly holdOf: ReadonlyMap<string, string>
  /** The undone publishes that the checkout has not seen. Their holds stay, although its files give the live values. */
  readonly doubts: readonly Loss[]
  /** As `FilesState.uncorrected`. */
  readonly uncorrected: string | undefined
}

export interface HeldSource {
  readonly folder: Folder
  /** The source's configs, live or not. */
  readonly names: readonly string[]
  /** Undefined for a folder without a known git history. */
  readonly losses: LostUpdates | undefined
  /** True if the live config is not what the source published last. */
  readonly isIntervened: (name: string) => boolean
}

export function holdsOf(
  view: PublishView,
  { folder, names, losses, isIntervened }: HeldSource,
  { release, releasesCorrected, mayPublish = () => true }: PublishOptions,
): Holds {
  const all = new Set(view.heldNames())
  const held = names.filter((name) => all.has(name) && !release.includes(name))
  const endable = held.filter(mayPublish)
  const agreeing = endable.filter((name) => valuesOf(folder.configs.get(name)) === valuesOf(view.config(name)?.record))
  const doubts = agreeing.flatMap((name) => losses?.ofNewest(name) ?? [])
  const doubted = new Set(doubts.map(({ name }) => name))
  const released = new Set([
    ...agreeing.filter((name) => !doubted.has(name)),
    ...(releasesCorrected ? correctedOf(view, folder, endable) : []),
  ])
  const staying = held.filter((name) => !released.has(name))
  const holdOf = new Map(staying.map((name) => [name, name]))
  // An edit or a rollback holds only its own config. But it changed the dependents too, and their files would take that back.
  for (const name of staying.filter((one) => view.hold(one)?.record.action !== 'undo'))
    for (const dependent of withDependents([name], [...folder.configs.values()]))
      if (!holdOf.has(dependent) && !release.includes(dependent) && isIntervened(dependent)) holdOf.set(dependent, name)
  const uncorrected = releasesCorrected ? uncorrectedText(folder, staying.filter(mayPublish)) : undefined
  return { released: [...released], holdOf, doubts, uncorrected }
}

function uncorrectedText(folder: Folder, held: readonly string[]): string | undefined {
  const texts = held.slice(0, limits.uncorrectedNamesMax).flatMap((name) => {
    const lines = [...new Set(undoneLinesOf(folder, name))]
    return lines.length > 0 ? `${briefList(lines)} (if that is right, add \`--release ${name}\` to this command)` : []
  })
  return texts.length > 0 ? `the files keep what was undone: ${texts.join('; ')}` : undefined
}

/** Describes the hold on `heldConfig` as the reason why `name` stays. */
export function heldName(view: PublishView, name: string, heldConfig: string): HeldName[] {
  const hold = view.hold(heldConfig)?.record
  if (!hold) return []
  const { author, reason, wallMs, action } = hold
  return [{ name, author, reason, wallMs, ...(action !== undefined && { action }) }]
}
