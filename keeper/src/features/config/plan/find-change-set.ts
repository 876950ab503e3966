import { invalidArgument, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { Stored } from '../../../model/read.js'
import type { ChangeSetRecord } from '../../../model/records/config.js'
import type { Rollout } from '../../../model/rollout/record.js'
import { isFromFiles } from '../../../model/sources.js'
import type { PublishView } from '../types.js'
import { configsMeantBy } from './undo-part.js'

export type ChangeHistory = Pick<PublishView, 'changeSets' | 'changeSetAt' | 'rollouts' | 'config' | 'configs'>

export interface KnownChangeSet extends Stored<ChangeSetRecord> {
  /** Its configs, without those that were undone by their name. */
  readonly open: readonly string[]
  readonly isUndone: boolean
  /** The id of the newest undo of it, or of a part of it; '' without one. */
  readonly undoneBy: string
}

export interface FoundChangeSet extends KnownChangeSet {
  /** True if a config, a role or a secret has selected it. */
  readonly isByName: boolean
}

export const namesOf = ({ names, removed }: ChangeSetRecord): string[] => [...names, ...removed]

/** True for an undo command. A publish of files that revert a change also has `undoes`, but is a change of its own. */
export const isUndo = (record: ChangeSetRecord): boolean => record.undoes !== undefined && !isFromFiles(record)

/**
 * Finds a change set by its id, a unique id prefix, or a revision such as `r12`. The name of a config, a role or a secret
 * selects the newest change of it that was not undone. '' selects the newest of all that was not undone.
 * Throws E_NOT_FOUND, E_INVALID_ARGUMENT.
 */
export function findChangeSet(view: ChangeHistory, which: string): FoundChangeSet {
  const known = knownChangeSets(view)
  if (which === '') return newestNotUndone(known, '', () => true)
  const revision = /^r(\d{1,15})$/.exec(which)?.[1]
  const found = known.filter(({ record, modRevision }) =>
    revision === undefined ? record.id.startsWith(which) : modRevision === Number(revision),
  )
  const [only] = found
  // An exact id wins. A text that is both a name and the start of an id is refused as ambiguous.
  if (only?.record.id === which) return only
  const matches = matcherOf(view, which)
  if (known.some(({ record }) => matches(record, namesOf(record)))) {
    if (!only) return { ...newestNotUndone(known, which, matches), isByName: true }
    const message = `${which} is a config, and the id of a change set begins with it: give r${only.modRevision}, or more of the id`
    throw invalidArgument(message)
  }
  if (only && found.length === 1) return only
  const some = known.slice(0, 5).map(({ record, modRevision }) => `${record.id} (r${modRevision}, ${record.action})`)
  if (found.length > 1) throw invalidArgument(`${which} matches several change sets: give more of the id`)
  const hint = some.length > 0 ? `; the newest are ${some.join(', ')}` : ''
  const message = `no change set ${which}, and none that touched a config, role or secret of this name${hint}`
  throw new KeeperError('E_NOT_FOUND', message, { changeSet: which })
}

/** The newest change set of a config, role or secret, also if it is an undo. */
export function newestOfName(view: ChangeHistory, name: string): Stored<ChangeSetRecord> | undefined {
  const matches = matcherOf(view, name)
  return view.changeSets(limits.undoChangeSetsMax).find(({ record }) => matches(record, namesOf(record)))
}

/** The change sets that an undo searches, newest first. */
export function knownChangeSets(view: ChangeHistory): FoundChangeSet[] {
  const newest = view.changeSets(limits.undoChangeSetsMax)
  // A running rollout can always be undone, however many change sets came after it.
  const older = view
    .rollouts()
    .filter(({ record, revision }) => !record.ended && revision < (newest.at(-1)?.modRevision ?? 0))
    .map((rollout) => view.changeSetAt(rollout.revision) ?? changeSetOf(rollout))
  return withUndos([...newest, ...older]).map((known) => ({ ...known, isByName: false }))
}

/** Adds to each change set what later ones have undone. The newest must come first. */
export function withUndos(changeSets: readonly Stored<ChangeSetRecord>[]): KnownChangeSet[] {
  /** Ids, and the revisions that undone change sets have adopted. */
  const undone = new Set<string | number>()
  const undoers = new Map<string, string>()
  const undoneNames = new Map<string, Set<string>>()
  return changeSets.map((changeSet) => {
    const { id, undoes, alsoUndoes = [], isPart, secret } = changeSet.record
    const names = namesOf(changeSet.record)
    const open = names.filter((name) => !undoneNames.get(id)?.has(name))
    const isUndone = undone.has(id) || undone.has(changeSet.modRevision) || (names.length > 0 && open.length === 0)
    if (isUndone && secret?.adopts) undone.add(secret.adopts)
    // An undo that was itself undone does not count, so its target counts again.
    if (undoes !== undefined && !isUndone) {
      if (!undoers.has(undoes)) undoers.set(undoes, id)
      if (isPart) undoneNames.set(undoes, new Set([...(undoneNames.get(undoes) ?? []), ...open]))
      else undone.add(undoes)
      for (const older of alsoUndoes) {
        undone.add(older)
        if (!undoers.has(older)) undoers.set(older, id)
      }
    }
    return { ...changeSet, open, isUndone, undoneBy: undoers.get(id) ?? '' }
  })
}

const changeSetOf = ({ record, revision }: Rollout): Stored<ChangeSetRecord> => ({
  record: { ...record, removed: [], action: 'apply' },
  modRevision: revision,
})

type Matcher = (record: ChangeSetRecord, names: readonly string[]) => boolean

/** Returns a test of whether a change set with these configs changed the config, role or secret `which`. */
function matcherOf(view: ChangeHistory, which: string): Matcher {
  const configs = configsMeantBy(view, which)
  const secrets = new Set(
    [...configs].flatMap((name) => view.config(name)?.record.secrets?.map((use) => use.name) ?? []),
  )
  const ofRole = view.rollouts().find((rollout) => !rollout.record.ended && rollout.part(which))?.record.id
  return ({ id, secret }, names) =>
    id === ofRole ||
    (secret
      ? secret.name === which || (secrets.has(secret.name) && !secret.isNew)
      : names.some((name) => configs.has(name)))
}

function newestNotUndone(known: readonly FoundChangeSet[], name: string, matches: Matcher): FoundChangeSet {
  const byRevision = new Map(known.map((one) => [one.modRevision, one]))
  // A repeated rotation selects the first one, because undoing only the repeat would keep the secret's value.
  const firsts = known.map((one) => byRevision.get(one.record.secret?.repeats ?? one.modRevision) ?? one)
  const found = firsts.find(({ record, open, isUndone }) => !isUndone && !isUndo(record) && matches(record, open))
  if (found) return found
  const last = known.find(({ record }) => isUndo(record) && matches(record, namesOf(record)))?.record.id
  const redo = last === undefined ? '' : `: all were; \`keeper undo ${last}\` takes the last undo back`
  throw new KeeperError('E_NOT_FOUND', `there is no change set${name === '' ? '' : ` of ${name}`} to take back${redo}`)
}
