/** Stores the results of publish requests, so that a retried request gets the same result. */

import { mapYielding } from '../../../base/map-yielding.js'
import { answerOf } from '../../../model/answers.js'
import { readRecord } from '../../../model/read.js'
import type { ClientRequest } from '../../../model/records/request.js'
import type { RoleRollout } from '../../../model/records/rollout.js'
import { readRollout } from '../../../model/rollout/record.js'
import { readWatched } from '../../../model/verdict/stored.js'
import { revisionSuffix } from '../../../store/keys/key-range.js'
import type { StoreReader } from '../../../store/types.js'
import { secretDelta } from '../plan/deltas.js'
import { pendingPlan } from '../plan/parking.js'
import { deltaAt } from '../plan/past.js'
import { watchField } from '../plan/watch.js'
import { viewOf } from '../records/view.js'
import type { ConfigDelta, FilesState, PublishResult } from '../types.js'

/** A stored result. It omits what other records hold, because with 50,000 configs that would be megabytes. */
interface StoredResult
  extends Pick<PublishResult, 'changed' | 'changeSet' | 'held' | 'files' | 'secret' | 'parked' | 'touches'> {
  /** Set only for a parked change set. Otherwise the revision is that of this record. */
  readonly revision?: number
  /** For each delta, how many processes it reached. */
  readonly reaches: readonly number[]
  /** The indices of the deltas that are removals. */
  readonly removals: readonly number[]
  /** Set for the change of a secret, because no other record lists the configs that name it. */
  readonly users?: readonly Pick<ConfigDelta, 'name' | 'fromRevision' | 'reaches'>[]
}

const storedFiles = ({ toCommit: _lines, leftOut: _names, ...rest }: FilesState): FilesState => rest

export function storedResultOf(result: PublishResult): StoredResult {
  const { changed, revision, changeSet, deltas, held, files, secret, parked, touches } = result
  return {
    changed,
    changeSet,
    reaches: deltas.map((delta) => delta.reaches),
    removals: deltas.flatMap(({ kind }, at) => (kind === 'removed' ? [at] : [])),
    ...(touches && { touches }),
    ...(held && { held }),
    ...(files && { files: storedFiles(files) }),
    ...(secret && {
      secret,
      users: deltas.map(({ name, fromRevision, reaches }) => ({ name, fromRevision, reaches })),
    }),
    ...(parked && { parked, revision }),
  }
}

/** Rebuilds the result of a request that was executed before; undefined for a new one. Rejects if it was refused. */
export async function publishAnswerOf(
  store: StoreReader,
  namespace: string,
  request: ClientRequest | undefined,
): Promise<PublishResult | undefined> {
  const found = answerOf<StoredResult>(store, namespace, request)
  if (!found) return undefined
  const { reaches, removals, users, ...answer } = found.answer
  const deltas = answer.parked
    ? parkedDeltas(store, namespace, answer.parked.id)
    : await publishedDeltas(store, namespace, found.revision, removals)
  return {
    revision: found.revision,
    ...answer,
    deltas: (users?.map(secretDelta) ?? deltas).map((delta, at) => ({
      ...delta,
      reaches: reaches[at] ?? delta.reaches,
    })),
    diagnostics: [],
    ...(answer.changed && watchField(readWatched(store, found.revision)?.record)),
    ...stepsOf(readRollout(store, namespace, answer.changeSet)?.record.roles),
  }
}

export const stepsOf = (rollouts: readonly RoleRollout[] = []): Pick<PublishResult, 'rollouts'> =>
  rollouts.length > 0 ? { rollouts } : {}

/** Returns what a parked change set would change. Empty if it is no longer parked. */
function parkedDeltas(store: StoreReader, namespace: string, id: string): readonly ConfigDelta[] {
  const view = viewOf(store, namespace)
  const found = view.pending().find(({ record }) => record.id === id)
  return found ? pendingPlan(view, found.record).deltas : []
}

/** Rebuilds what the change set at `revision` changed, in the order of the original response. */
async function publishedDeltas(
  store: StoreReader,
  namespace: string,
  revision: number,
  removals: readonly number[],
): Promise<readonly ConfigDelta[]> {
  const record = readRecord(store, namespace, 'changeset', revisionSuffix(revision))?.record
  if (!record) return []
  const [names, removed] = [record.names.values(), record.removed.values()]
  const isRemoval = new Set(removals)
  const ordered = Array.from({ length: record.names.length + record.removed.length }, (_, at) => {
    const next = isRemoval.has(at) ? removed.next() : names.next()
    return next.value ?? ''
  })
  return (await mapYielding(ordered, (name) => deltaAt(store, namespace, name, revision) ?? [])).flat()
}
