/**
 * Finds the publishes of a source that a folder would take back, although its git history does not contain them. The
 * keeper has the published files, and the client has the history. If the client's list of commits does not settle it,
 * the keeper asks the client, which sends the folder again with its answer.
 */

import { briefList } from '../../../base/brief-list.js'
import { KeeperError } from '../../../base/errors.js'
import { groupBy, pathsDownTo } from '../../../base/lists.js'
import { oneLine } from '../../../base/one-line.js'
import { commitIdOf, hasUncommittedEdits, incompleteError, NAMES_DETAILED } from '../../../model/commits.js'
import type { Checkout, ConfigRecord, PublishedTree } from '../../../model/records/config.js'
import { quotesProcess } from '../../../model/revert-reasons.js'
import { isFromFiles } from '../../../model/sources.js'
import type { PublishView } from '../types.js'
import type { Folder, JudgedEdit, PastRevision } from './folder.js'

/** The edits of one config that a publish made, and that the folder lacks. */
export interface LostEdits {
  readonly name: string
  readonly past: PastRevision
  readonly tree: PublishedTree
  readonly edits: readonly JudgedEdit[]
}

/** Identifies a publish in the messages between client and keeper. */
export const idOf = ({ changeSet, wallMs }: PublishedTree): string => changeSet ?? String(wallMs)

export class LostUpdates {
  readonly #view: PublishView
  readonly #folder: Folder
  readonly #commits: ReadonlySet<string>
  readonly #lacking: ReadonlySet<string>
  readonly #checkout: Checkout
  readonly #place: string | undefined

  constructor(view: PublishView, folder: Folder, checkout: Checkout, place: string | undefined) {
    this.#view = view
    this.#folder = folder
    this.#checkout = checkout
    this.#commits = new Set(checkout.commits)
    this.#lacking = new Set(checkout.lacking)
    this.#place = place
  }

  /** E_STALE_SOURCE if publishing these configs would lose a change. The client is first asked, also about `doubts`. */
  refusalsOf(names: readonly string[], doubts: readonly LostEdits[]): KeeperError[] {
    const harmed = names.filter((name) => this.#lacksFilesOf(name, this.#view.config(name)?.record))
    if (harmed.length > 0) return [incompleteError(harmed, [...this.#lacking])]
    const lost = this.#lostIn(names)
    if (!this.#checkout.seen && lost.length + doubts.length > 0) return [new UnseenQuestion([...lost, ...doubts])]
    return lost.length > 0 ? [lostUpdateError(lost)] : []
  }

  #lacksFilesOf(name: string, config: ConfigRecord | undefined): boolean {
    const isLacking = (path: string): boolean => ['.', ...pathsDownTo(path)].some((one) => this.#lacking.has(one))
    return this.#lacking.size > 0 && this.#folder.differingPaths(name, config).some(isLacking)
  }

  /** The live changes of these configs that the folder lacks and has not seen. */
  #lostIn(names: readonly string[]): LostEdits[] {
    const { trees } = this.#folder
    // Each publish passed this check too. So a checkout with its commit has also seen the publishes before it.
    const vouching = trees.findIndex((tree) => this.#isAncestor(tree))
    const unseen = new Set(trees.slice(0, vouching < 0 ? undefined : vouching).filter((tree) => !this.#hasSeen(tree)))
    if (unseen.size === 0) return []
    return names.flatMap((name) => {
      const line = this.#lineOf(name)
      const live = this.#view.config(name)?.record
      const isUnseen = ({ tree }: PastRevision): boolean => tree !== undefined && unseen.has(tree)
      const losses = line.flatMap((past, at) => (isUnseen(past) ? this.#lossAt(name, line, at, live) : []))
      return losses.length > 0 ? this.#lasting(name, losses, line[line.findIndex(isUnseen) - 1]) : []
    })
  }

  /**
   * The lost edits of a config's newest publish, even if that was undone. A folder from before that publish matches the
   * live value, but must not end the hold, because the repository still has the mistake.
   */
  ofNewest(name: string): LostEdits[] {
    const line = this.#lineOf(name)
    const newest = line.at(-1)
    if (!newest?.tree || (this.#hasSeen(newest.tree) && !this.#lacksFilesOf(name, newest.entry.config))) return []
    return this.#lossAt(name, line, line.length - 1, newest.entry.config)
  }

  /**
   * Omits the edits of an unseen experiment: a value was published and reverted, and the folder has a third value. A
   * squashed commit has no trace of either edit. `base` is the revision before the unseen ones.
   */
  #lasting(name: string, losses: readonly LostEdits[], base: PastRevision | undefined): LostEdits[] {
    const live = this.#view.config(name)?.record
    const net = this.#folder.judge(name, base?.entry.config, live, live)
    const lost = new Set(net.flatMap(({ path, fate }) => (fate === 'kept' ? [] : path)))
    return losses
      .map((loss) => ({
        ...loss,
        edits: loss.edits.filter(({ path, fate }) => fate === 'taken-back' || lost.has(path)),
      }))
      .filter(({ edits }) => edits.length > 0)
  }

  /** The revisions of a config that the source's files had, oldest first. */
  #lineOf(name: string): PastRevision[] {
    return this.#folder.pastOf(name).filter(({ wasInFiles }) => wasInFiles)
  }

  #lossAt(name: string, line: readonly PastRevision[], at: number, newest: ConfigRecord | undefined): LostEdits[] {
    const past = line[at]
    const before = line[at - 1]?.entry.config
    // Without the revision before, only a new config has a known edit.
    if (!past?.tree || (!before && past.revision !== this.#view.createRevision(name))) return []
    const edits = this.#folder.judge(name, before, past.entry.config, newest).filter(({ fate }) => fate !== 'kept')
    return edits.length > 0 ? [{ name, past, tree: past.tree, edits }] : []
  }

  #isAncestor({ gitCommit }: PublishedTree): boolean {
    return !hasUncommittedEdits(gitCommit) && this.#commits.has(commitIdOf(gitCommit))
  }

  #hasSeen(tree: PublishedTree): boolean {
    const { place, gitCommit } = tree
    // The same place without the commit may be another clone, as on a runner of a pipeline.
    const isOwn = place === this.#place && (gitCommit === '' || this.#commits.has(commitIdOf(gitCommit)))
    return isOwn || this.#isAncestor(tree) || this.#checkout.seen?.includes(idOf(tree)) === true
  }
}

/** E_STALE_SOURCE that asks the client to look for `losses` in its history. */
export class UnseenQuestion extends KeeperError {
  readonly losses: readonly LostEdits[]

  constructor(losses: readonly LostEdits[]) {
    const { message, details } = lostUpdateError(losses)
    super('E_STALE_SOURCE', message, details)
    this.losses = losses
  }
}

const PUBLISHES_NAMED = 3
const REASON_CHARS = 80

function lostUpdateError(losses: readonly LostEdits[]): KeeperError {
  const newestFirst = losses.toSorted((a, b) => b.past.revision - a.past.revision)
  const publishes = [...groupBy(newestFirst, ({ tree }) => idOf(tree)).values()]
  const more = publishes.length - PUBLISHES_NAMED
  const which = `${publishes.slice(0, PUBLISHES_NAMED).map(describe).join('; ')}${more > 0 ? `; and ${more} more` : ''}`
  const message = `this checkout would take back what it has never seen: ${which}. Run \`git pull\` or merge that commit, or ask the author to push`
  const { place = '', author = '', wallMs = 0, gitCommit = '' } = newestFirst[0]?.tree ?? {}
  const names = [...new Set(losses.map(({ name }) => name))].slice(0, NAMES_DETAILED)
  const since = new Date(wallMs).toISOString()
  return new KeeperError('E_STALE_SOURCE', message, { place, author, since, gitCommit, names })
}

/** `r12 of push/room.yaml by ops ("more rooms", commit 3f2a9c1b7d40)`, for the losses of one publish. */
function describe(losses: readonly LostEdits[]): string {
  const [first] = losses
  if (!first) return ''
  const { revision, entry } = first.past
  const files = briefList([...new Set(losses.flatMap(({ edits }) => edits.map(({ path }) => path)))])
  const reason =
    entry.reason === '' || quotesProcess(entry) ? '' : `"${oneLine(entry.reason).slice(0, REASON_CHARS)}", `
  const adopter = isFromFiles(entry) ? '' : `${entry.action}, put into the files by ${first.tree.author}, `
  return `r${revision} of ${files} by ${entry.author} (${reason}${adopter}${originText(first.tree)})`
}

function originText({ gitCommit, place }: PublishedTree): string {
  if (gitCommit === '') return `from ${place || 'a folder'} without git`
  return hasUncommittedEdits(gitCommit) ? `uncommitted in ${place}` : `commit ${commitIdOf(gitCommit)}`
}
