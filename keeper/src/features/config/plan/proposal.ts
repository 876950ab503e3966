/**
 * Chooses the configs that a folder publishes.
 *
 * - A folder publishes each config whose files have changed since the source's last publish. A config that it lacks is
 *   removed.
 * - It also restores a config whose files are unchanged, but differ from what is live since a hold was released.
 * - A held config stays unchanged, also in the source's record. Its hold ends when the files give the live values.
 */

import type { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { CompileOutput } from '../../../compiler/types.js'
import type { Guard, PublishedTree, SourceRecord } from '../../../model/records/config.js'
import type { ConfigDraft } from '../../../model/rollout/staging.js'
import { isFromFiles, lastPublisherOf } from '../../../model/sources.js'
import { digestOf } from '../records/digest.js'
import { type OtherOwner, otherOwnersOf, sourceFinder, staleProblems, treeDigest } from '../records/owners.js'
import type { FilesState, HeldName, PublishOptions, PublishView } from '../types.js'
import { withDependents } from './dependents.js'
import { draftOf, removalOf } from './drafts.js'
import { Folder } from './folder.js'
import { heldName, holdsOf } from './holds.js'
import { leftOutOf } from './left-out.js'
import { LostUpdates } from './lost-updates.js'
import { overlayGuards, readsAllOverlays } from './site-overlays.js'

type Digests = SourceRecord['published']

export interface Proposal extends Pick<PublishedTree, 'tree' | 'adopted'> {
  readonly drafts: readonly ConfigDraft[]
  /** The configs in which a hold keeps a change of the files from being live: a new one, or one that was taken back. */
  readonly held: readonly HeldName[]
  readonly heldDrafts: readonly ConfigDraft[]
  readonly files: FilesState
  /** For the source's record. */
  readonly published: Digests
  readonly readsRoleOverlays?: boolean
  /** Guards beyond those that follow from the drafts. */
  readonly guards?: readonly Guard[]
  /** Other sources that own prefixes of the configs that the folder changes. */
  readonly otherOwners: readonly OtherOwner[]
  /** E_STALE_SOURCE, if the folder lacks a change that the source has published. */
  readonly stale: readonly KeeperError[]
}

const digestIn = (digests: Digests, name: string): string => (Object.hasOwn(digests, name) && digests[name]) || ''

export function propose(
  view: PublishView,
  output: CompileOutput,
  source: SourceRecord | undefined,
  options: PublishOptions,
): Proposal {
  const { checkout, takeover, place, restorable, mayPublish = () => true } = options
  const folder = new Folder(view, output, source)
  const digests = Object.fromEntries(output.configs.map((config) => [config.name, digestOf(config)]))
  const before = source?.published ?? {}
  const known = new Set([...folder.configs.keys(), ...Object.keys(before)])
  const names = [...known, ...revivedNames(view, folder, known, options)]
  const losses = checkout && !takeover ? new LostUpdates(view, folder, checkout, place) : undefined
  const isIntervened = (name: string): boolean => view.content(name) !== digestIn(before, name)
  const { released, holdOf, doubts, forPeople } = holdsOf(view, { folder, names, losses, isIntervened }, options)

  // Releasing an edited config also publishes the configs that depend on it, because the edit changed them too.
  const freed = withDependents([...options.release, ...released], output.configs)
  const isRestorable = (name: string): boolean => (restorable?.includes(name) ?? true) && mayPublish(name)
  const isChanged = (name: string): boolean => digestIn(digests, name) !== digestIn(before, name)
  const differs = (name: string): boolean => view.content(name) !== digestIn(digests, name)
  const isClaimed = (name: string): boolean =>
    isChanged(name) || (!holdOf.has(name) && (freed.has(name) || (isRestorable(name) && differs(name))))
  const leftOut = leftOutOf(view, { folder, names, differs }, [...holdOf.keys()], options.leftOut ?? [])
  const stays = (name: string): boolean => holdOf.has(name) || (options.leftOut !== undefined && leftOut.has(name))
  const claimed = names.filter(isClaimed)
  const present = claimed.filter((name) => folder.configs.has(name))
  const otherOwners = otherOwnersOf(view, present, options.source)
  const wanted = [...claimed, ...otherOwners.flatMap(({ ownFiles }) => ownFiles)].flatMap((name) => {
    const config = folder.configs.get(name)
    return config ? draftOf(view, config, digestOf(config), options) : removalOf(view, name, options)
  })
  // A takeover removes the former owner's own files, unless they are held.
  const isHeld = ({ record: { name } }: ConfigDraft): boolean =>
    stays(name) || (!known.has(name) && !freed.has(name) && view.hold(name) !== undefined)
  const drafts = wanted.filter((draft) => !isHeld(draft))
  const heldDrafts = wanted.filter(isHeld)
  const written = new Set(drafts.map(({ record }) => record.name))
  const tree = treeDigest(digests)
  const claimedDigests = Object.fromEntries(present.map((name) => [name, digestIn(digests, name)]))
  // A watched directory does not read all configs at each edit, so it knows only of the held ones.
  const compared = restorable ? [...holdOf.keys()] : names
  const adopted = claimed.filter((name) => !written.has(name) && !stays(name))
  const wantedNames = wanted.map(({ record }) => record.name)
  const differing = compared.filter((name) => !written.has(name) && differs(name))
  const waiting = heldDrafts.map(({ record }) => record.name)
  const undone = differing.filter(
    (name) => holdOf.has(name) && view.hold(holdOf.get(name) ?? name)?.record.action !== 'edit',
  )
  return {
    drafts,
    heldDrafts,
    held: [...new Set([...waiting, ...undone])].flatMap((name) => heldName(view, name, holdOf.get(name) ?? name)),
    files: {
      differing,
      released,
      ...forPeople,
      ...(leftOut.size > 0 && { leftOut: [...leftOut] }),
      ...(waiting.length > 0 && { waiting }),
      restored: claimed.filter((name) => written.has(name) && !isChanged(name) && !freed.has(name)),
    },
    published: Object.fromEntries([
      ...Object.entries(digests).filter(([name]) => !stays(name)),
      ...Object.entries(before).filter(([name]) => stays(name)),
    ]),
    tree,
    ...adoptedOf(view, adopted),
    readsRoleOverlays: readsAllOverlays(heldDrafts),
    guards: overlayGuards(drafts, source),
    otherOwners,
    stale: losses
      ? losses.refusalsOf(wantedNames, doubts)
      : staleProblems(view, source, { tree, claimed: claimedDigests }, options),
  }
}

/** The configs that neither the folder nor the source's record has, and that an intervention has revived or removed. */
function revivedNames(
  view: PublishView,
  folder: Folder,
  known: ReadonlySet<string>,
  options: PublishOptions,
): string[] {
  const { source, restorable } = options
  const candidates = restorable ? [...new Set([...restorable, ...view.heldNames()])] : view.configNames()
  const others = candidates.filter((name) => !known.has(name))
  if (others.length === 0) return []
  const sourceOf = sourceFinder(view)
  return others.filter((name) => {
    if (sourceOf(name) !== source) return false
    const isHeld = view.hold(name) !== undefined
    if ((!isHeld && view.config(name)?.record.removed) || lastPublisherOf(view, name) !== source) return false
    // A takeover leaves configs of the former owner live, and no folder may remove those.
    const published = folder.pastOf(name).findLast(({ entry }) => isFromFiles(entry))
    return published?.entry.config.removed === true || (isHeld && view.config(name)?.record.removed === true)
  })
}

/** The live revisions of the configs whose files were changed to match the live value. */
function adoptedOf(view: PublishView, names: readonly string[]): Pick<PublishedTree, 'adopted'> {
  const revisions = names.slice(0, limits.adoptedNamesMax).map((name) => [name, view.config(name)?.modRevision ?? 0])
  return revisions.length > 0 ? { adopted: Object.fromEntries(revisions) } : {}
}
