import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { getOrInsert } from '../../../base/maps.js'
import { everything, readRecords } from '../../../model/read.js'
import { recordRange } from '../../../model/records.js'
import { markOperating } from '../../../model/rollout/operating.js'
import { type ConfigDraft, rolloutConflicts } from '../../../model/rollout/staging.js'
import { prefixOf } from '../../../model/sources.js'
import type { StoreReader } from '../../../store/types.js'
import type { UndoState } from '../../problems/types.js'
import { viewOf } from '../records/view.js'
import type { PublishView } from '../types.js'
import { type FoundChangeSet, findChangeSet } from './find-change-set.js'
import { valueBefore } from './secret-change.js'
import { undoableNames, undoDrafts } from './undo.js'

/** Tells whether the change set at a revision is worth undoing. Results are cached until the next change set. */
export function undoCheck(store: StoreReader): (namespace: string, revision: number) => UndoState {
  const answers = new Map<string, UndoState>()
  return (namespace, revision) => {
    const range = { ...everything, ...recordRange(namespace, 'changeset'), keysOnly: true, limit: 1 }
    const [newest] = store.range('system', { ...range, sortTarget: 'key', sortOrder: 'descend' }).kvs
    const key = `${namespace} ${revision} ${newest?.modRevision}`
    // Callers ask about one change set for each problem, so that limit bounds the cache.
    if (answers.size >= limits.problemsMax) answers.clear()
    return getOrInsert(answers, key, () => undoStateOf(store, namespace, revision))
  }
}

function undoStateOf(store: StoreReader, namespace: string, revision: number): UndoState {
  const view = viewOf(store, namespace)
  let target: FoundChangeSet | undefined
  try {
    target = findChangeSet(view, `r${revision}`)
    if (hasDrafts(store, namespace, view, target)) return 'possible'
  } catch (thrown) {
    if (!(thrown instanceof KeeperError)) throw thrown
  }
  return target?.isUndone ? 'done' : 'useless'
}

/** True if the undo would change a config or a secret, takes back no first publish, and conflicts with no other running rollout. */
function hasDrafts(store: StoreReader, namespace: string, view: PublishView, target: FoundChangeSet): boolean {
  const { id, secret } = target.record
  if (secret) return valueBefore(view, target, secret) !== undefined
  const { drafts, blobs } = undoDrafts(view, target, undoableNames(view, target), '')
  const others = view.rollouts().filter(({ record }) => !record.ended && record.id !== id)
  if (drafts.length === 0 || isFirstPublish(store, namespace, target.modRevision, drafts)) return false
  return rolloutConflicts(others, markOperating(view, { drafts, blobs })).length === 0
}

/** True if the undo only removes configs, and their clusters had no configs before this change set. */
function isFirstPublish(
  store: StoreReader,
  namespace: string,
  revision: number,
  drafts: readonly ConfigDraft[],
): boolean {
  if (!drafts.every(({ record }) => record.removed)) return false
  const prefixes = new Set(drafts.map(({ record }) => prefixOf(record.name)))
  return !readRecords(store, namespace, 'config').some(
    ({ kv, record }) => kv.createRevision < revision && prefixes.has(prefixOf(record.name)),
  )
}
