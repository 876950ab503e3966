/** The warnings of a plan and of a publish that need to read files: those that agents render, and overlays. */

import { type Clock, delay } from '../../../base/clock.js'
import { limits } from '../../../base/limits.js'
import { Spellings } from '../../../compiler/formats/spelling.js'
import { syntaxOf } from '../../../compiler/formats/syntax.js'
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
  return [...hidden, ...(await changedFileWarnings(output, changed, pause)), ...(await respelled(edits, blob, pause))]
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

/** A push and a rollout go by the value, so a new spelling alone reaches no running host. */
async function respelled(edits: readonly Edit[], blob: Blob, pause: Pause): Promise<Diagnostic[]> {
  const found: Diagnostic[] = []
  let comparisons = 0
  for (const { record, before } of edits) {
    const [base] = record.files
    if (!before || !base || syntaxOf(base) === undefined) continue
    const live = new Map(before.record.variants.map((variant) => [variant.overlays.join(), variant]))
    const spellings = new Spellings(record, blob)
    const liveSpellings = new Spellings(before.record, blob)
    for (const variant of record.variants) {
      const same = live.get(variant.overlays.join())
      if (same?.hash !== variant.hash) continue
      if (++comparisons > limits.renderChecksMax) return found
      await pause()
      if (spellings.syntaxOf(variant) === liveSpellings.syntaxOf(same)) continue
      const message =
        'quotes or order change while the values stay, so running hosts keep their rendered files: change a value too, or give the file the format text'
      found.push({ severity: 'warning', rule: 'render/respelled', file: base.path, message })
      break
    }
  }
  return found
}
