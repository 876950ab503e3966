/** The warnings of a plan and of a publish that need to read files: those that agents render, and overlays. */

import { type Clock, delay } from '../../../base/clock.js'
import { limits } from '../../../base/limits.js'
import { changedFileWarnings, type Pause } from '../../../compiler/render/role-needs.js'
import type { CompileOutput, Diagnostic } from '../../../compiler/types.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import type { PublishView } from '../types.js'
import { hiddenChanges } from './hidden-changes.js'

/** A config as it will be, and as it is. */
interface Edit {
  readonly record: ConfigRecord
  readonly before: { readonly record: ConfigRecord } | undefined
}

type Blob = (hash: string) => Uint8Array | undefined

export async function renderWarnings(
  view: Pick<PublishView, 'blob'>,
  output: CompileOutput,
  edits: readonly Edit[],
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
