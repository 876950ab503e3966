/** Changes.Explain: the files and lines that live values come from. */

import type {
  ExplainedLayer,
  ExplainRequest__Output,
  ExplainResponse,
  Explanation as WireExplanation,
} from '@keeper/proto'
import { parseExact, plainJson } from '@keeper/proto/wire'
import { decodeText } from '../../../base/codec.js'
import { invalidArgument, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { audienceText } from '../../../compiler/overlays/audience.js'
import {
  type ExplainSource,
  type Explanation,
  explainValue,
  type Layer,
  leavesOf,
} from '../../../compiler/refs/explain.js'
import { at } from '../../../compiler/text/json.js'
import { inAudience, variantFor } from '../../../model/audience.js'
import { historyAt } from '../../../model/history.js'
import { readRecord } from '../../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { desiredConfig, stagedOf } from '../../../model/rollout/record.js'
import type { Rights } from '../../../session/rights.js'
import type { StoreReader } from '../../../store/types.js'
import type { ConfigContext } from '../context.js'
import { sourceFinder } from '../records/owners.js'
import { viewOf } from '../records/view.js'
import { viewerOf } from './effective.js'

/** Throws E_NOT_FOUND, E_NOT_IN_AUDIENCE, E_INVALID_ARGUMENT. */
export function explain({ member }: ConfigContext, request: ExplainRequest__Output, rights: Rights): ExplainResponse {
  const { store } = member
  const { name, pointer } = request
  const namespace = request.namespace || DEFAULT_NAMESPACE
  const labels = viewerOf(store, rights, namespace, request.asInstance, request.asLabels)
  const live = desiredConfig(store, namespace, name)(labels)
  if (!live || live.record.removed) throw new KeeperError('E_NOT_FOUND', `no config ${name}`, { name })
  if (labels && !inAudience(live.record.audience, labels))
    throw new KeeperError(
      'E_NOT_IN_AUDIENCE',
      `${name} is not meant for a process with these labels: it is for ${audienceText(live.record.audience)}`,
    )
  if (pointer !== '' && !pointer.startsWith('/'))
    throw invalidArgument(`a pointer begins with a slash, e.g. ${name}#/${pointer}`)
  const variant = labels ? variantFor(live.record, labels) : live.record.variants[0]
  const bytes = variant && store.blob(variant.hash)
  const value = bytes && at(parseExact(decodeText(bytes)), pointer)
  const pointers = value === undefined ? [pointer] : leavesOf(value, pointer, limits.explainValuesMax)
  const newest = readRecord(store, namespace, 'config', name)?.modRevision ?? 0
  // If the newest record is not the viewer's, it belongs to a rollout that has not reached the viewer.
  const source = sourceOf(store, namespace, newest > live.modRevision ? newest : 0)
  const asked = { name, ...(labels && { labels }) }
  return {
    values: pointers.map((leaf) => wireExplanation(explainValue({ ...asked, pointer: leaf }, source))),
    ...lastChangeOf(store, namespace, name, (variant?.revision ?? 0) || live.modRevision),
  }
}

/** The change set that last changed the value. */
function lastChangeOf(store: StoreReader, namespace: string, name: string, revision: number): ExplainResponse {
  const history = historyAt(store, namespace, name, revision)
  if (!history) return { revision }
  const { author, reason, source, action, wallMs } = history
  return { revision, author, reason, source, action, wallMs }
}

/** Reads the configs as they were before the rollout at `rolloutRevision`, or the newest ones if that is 0. */
const sourceOf = (store: StoreReader, namespace: string, rolloutRevision: number): ExplainSource => ({
  config: (name) => {
    const newest = readRecord(store, namespace, 'config', name)
    const staged = stagedOf(store, namespace, newest?.record)
    const record = (staged && staged.rollout.revision === rolloutRevision ? staged.before : newest)?.record
    return record?.removed ? undefined : record
  },
  sourceOf: sourceFinder(viewOf(store, namespace)),
  blob: (hash) => store.blob(hash),
})

const wireExplanation = ({ name, pointer, value, layers, refs }: Explanation): WireExplanation => ({
  name,
  pointer,
  valueJson: value === undefined ? '' : plainJson(value),
  layers: layers.map(wireLayer),
  refs: refs.map(({ text, from }) => ({ text, from: wireExplanation(from) })),
})

const wireLayer = ({ value, when, ...layer }: Layer): ExplainedLayer => ({
  ...layer,
  when: { ...when },
  valueJson: value === undefined ? '' : plainJson(value),
})
