/** Decides which holds a folder ends, and which configs the remaining ones keep as they are. */

import { briefList } from '../../../base/brief-list.js'
import { limits } from '../../../base/limits.js'
import { changedLines } from '../../../compiler/diff/hunks.js'
import { sourceText } from '../../../compiler/text/text.js'
import type { Diagnostic } from '../../../compiler/types.js'
import { TO_COMMIT_RULE } from '../../../model/sources.js'
import type { FilesState, HeldName, PublishOptions, PublishView } from '../types.js'
import { correctedOf, sinceFiles, undoneLinesOf } from './corrected.js'
import { withDependents } from './dependents.js'
import { type Folder, hashAt } from './folder.js'
import type { LostEdits, LostUpdates } from './lost-updates.js'

export interface Holds {
  /** The holds that end because of the files, without being named in `release`. */
  readonly released: readonly string[]
  /** Maps each config that stays as it is to the held config that is the reason. */
  readonly holdOf: ReadonlyMap<string, string>
  /** The undone publishes that the checkout has not seen. Their holds stay, although its files lack the mistake. */
  readonly doubts: readonly LostEdits[]
  readonly forPeople: Pick<FilesState, 'advice' | 'toCommit'>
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
  { release, mayPublish = () => true, mayRead = () => false }: PublishOptions,
): Holds {
  const all = new Set(view.heldNames())
  const held = names.filter((name) => all.has(name) && !release.includes(name))
  const endable = held.filter(mayPublish)
  const agreeing = endable.filter((name) => {
    const meaningOf = folder.meaningOf(name)
    return meaningOf(folder.configs.get(name)) === meaningOf(view.config(name)?.record)
  })
  const corrected = correctedOf(view, folder, endable)
  const isAgreeing = new Set(agreeing)
  // A checkout from before a pushed mistake does not count as its correction, whatever else it changes.
  const isFromBefore = ({ tree, edits }: LostEdits): boolean =>
    !tree.git?.isUnpushed && edits.every(({ fate }) => fate === 'taken-back')
  const ending = [...new Set([...agreeing, ...corrected])]
  const doubts = ending
    .flatMap((name) => losses?.ofNewest(name) ?? [])
    .filter((loss) => isAgreeing.has(loss.name) || isFromBefore(loss))
  const doubted = new Set(doubts.map(({ name }) => name))
  const released = new Set(ending.filter((name) => !doubted.has(name)))
  const staying = held.filter((name) => !released.has(name))
  const holdOf = new Map(staying.map((name) => [name, name]))
  // An edit or a rollback holds only its own config. But it changed the dependents too, and their files would take that back.
  for (const name of staying.filter((one) => view.hold(one)?.record.action !== 'undo'))
    for (const dependent of withDependents([name], [...folder.configs.values()]))
      if (!holdOf.has(dependent) && !release.includes(dependent) && isIntervened(dependent)) holdOf.set(dependent, name)
  const undone = staying.filter((name) => mayPublish(name) && view.hold(name)?.record.action !== 'edit')
  const advice = uncorrectedText(folder, undone)
  const toCommit = staying
    .filter((name) => mayRead(name) && !isAgreeing.has(name))
    .slice(0, limits.uncorrectedNamesMax)
    .flatMap((name) => linesToCommit(view, folder, name))
  const forPeople = { ...(advice && { advice }), ...(toCommit.length > 0 && { toCommit }) }
  return { released: [...released], holdOf, doubts, forPeople }
}

/** What has changed in each file of a held config since its source last had it. */
function linesToCommit(view: PublishView, folder: Folder, name: string): Diagnostic[] {
  const [before, live] = [sinceFiles(folder.pastOf(name))[0]?.entry.config, view.config(name)?.record]
  const textIn = (config: typeof live, path: string): string =>
    sourceText(view.blob(hashAt(config, path) ?? '') ?? new Uint8Array())
  const paths = new Set([before, live].flatMap((config) => config?.files.map(({ path }) => path) ?? []))
  return [...paths].flatMap((file): Diagnostic[] => {
    const hash = hashAt(live, file)
    if (hash === hashAt(before, file) || hash === hashAt(folder.configs.get(name), file)) return []
    const isShared = view.hold(name)?.record.action === 'edit' && file === live?.files[0]?.path
    const head = `commit these lines to end the hold${isShared ? '; in this file they count for all sites' : ''}`
    const lines = hash
      ? [head, ...changedLines(textIn(before, file), textIn(live, file))]
      : ['remove this file to end the hold']
    return [{ severity: 'warning', rule: TO_COMMIT_RULE, file, message: lines.join('\n') }]
  })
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
