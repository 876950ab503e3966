/** The warnings of a plan and of a publish that need to read files: those that agents render, and overlays. */

import { isDeepStrictEqual } from 'node:util'
import { parseExact } from '@keeper/proto/wire'
import { briefList } from '../../../base/brief-list.js'
import { type Clock, delay } from '../../../base/clock.js'
import { decodeText } from '../../../base/codec.js'
import { limits } from '../../../base/limits.js'
import { changedFileWarnings, type Pause } from '../../../compiler/render/role-needs.js'
import { below, child, type Json } from '../../../compiler/text/json.js'
import type { CompileOutput, Diagnostic } from '../../../compiler/types.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import type { ConfigChange } from '../../../model/touches/subjects.js'
import { hashAt } from '../plan/folder.js'
import { inForce, overlayWarning } from '../plan/site-overlays.js'
import { changesOf, parsed } from '../site-edit.js'
import type { PublishView } from '../types.js'

export async function renderWarnings(
  view: Pick<PublishView, 'blob'>,
  output: CompileOutput,
  edits: readonly Pick<ConfigChange, 'record' | 'before'>[],
  clock: Clock,
): Promise<Diagnostic[]> {
  if (edits.length === 0) return []
  const changed = new Set(edits.map(({ record }) => record.name))
  const blob: Blob = (hash) => output.blobs.get(hash) ?? view.blob(hash)
  const pause = pauseOf(clock)
  const hidden: Diagnostic[] = []
  for (const { record, before } of edits) {
    if (before) hidden.push(...hiddenChanges(record, before.record, blob))
    await pause()
  }
  return [...hidden, ...(await changedFileWarnings(output, changed, pause))]
}

/** Pauses after each slice of work, because this thread also runs Raft. */
function pauseOf(clock: Clock): Pause {
  let since = clock.monotonic()
  return async () => {
    if (clock.monotonic() - since < limits.renderCheckSliceMs) return
    await delay(clock, 0)
    since = clock.monotonic()
  }
}

type Blob = (hash: string) => Uint8Array | undefined

/** Warns of a change of a base file that has no effect at this site, because an overlay of the site replaces it. */
function hiddenChanges(record: ConfigRecord, before: ConfigRecord, blob: Blob): Diagnostic[] {
  const overlay = inForce(record).at(-1)
  const [base] = record.files
  const earlier = base && hashAt(before, base.path)
  if (!overlay || !base || !earlier || earlier === base.hash) return []
  const [oldHash = '', newHash = ''] = [before, record].map(({ variants }) => variants[0]?.hash)
  const warning = (what: string): Diagnostic[] => [
    overlayWarning(base.path, `its change${what} does not count here, because ${overlay} replaces it`),
  ]
  const [oldBase, newBase, oldValue, newValue] = [earlier, base.hash, oldHash, newHash].map((hash) => {
    const bytes = blob(hash)
    return bytes && bytes.length <= limits.renderCheckBytesMax ? bytes : undefined
  })
  // A large file is not parsed on the thread that runs Raft.
  if (!oldBase || !newBase || !oldValue || !newValue) return oldHash === newHash ? warning('') : []
  const [from, to] = [oldBase, newBase].map((bytes) => parsed({ ...base, bytes }, 'base').value)
  const values = [oldValue, newValue].map((bytes) => parseExact(decodeText(bytes)) as Json)
  const hidden = changesOf([], from, to).flatMap(([path, wanted]) => {
    const [was, is] = values.map((value) => path.reduce<Json | undefined>(below, value))
    return isDeepStrictEqual(was, is) && !isDeepStrictEqual(is, wanted) && !path[0]?.startsWith('$') ? [path] : []
  })
  const pointers = hidden.map((path) => path.reduce<string>(child, ''))
  return pointers.length === 0 ? [] : warning(pointers[0] ? ` of ${briefList(pointers)}` : '')
}
