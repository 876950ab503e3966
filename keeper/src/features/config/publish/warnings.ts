/** The warnings that come with the result of a publish or an edit. */

import { WAY_BACK_RULE } from '../../../model/sources.js'
import type { CompileOutput, Diagnostic } from '../compile/types.js'
import type { KeysChange } from '../keys/key-warnings.js'
import { lostAudiences } from '../plan/lost-audiences.js'
import type { ChangeSetPlan, PublishResult, PublishView } from '../types.js'

export type KeyWarnings = (view: PublishView, change: KeysChange) => Promise<Diagnostic[]>

/** Await the result after the write, so that the members are asked for their processes' types meanwhile. */
export function warningsOf(
  view: PublishView,
  { drafts, wayBack }: ChangeSetPlan,
  { diagnostics, blobs }: CompileOutput,
  keyWarnings: KeyWarnings | undefined,
  more: readonly Diagnostic[] = [],
): Promise<Diagnostic[]> {
  const records = drafts.map(({ record }) => record)
  const notes = (wayBack?.texts ?? []).map(
    (message): Diagnostic => ({ severity: 'note', rule: WAY_BACK_RULE, file: '', message }),
  )
  const known = [...diagnostics, ...notes, ...more, ...lostAudiences(view, records)]
  const ofKeys = keyWarnings?.(view, { drafts, blobs }) ?? Promise.resolve([])
  // A change set that is published must not fail for a warning.
  return ofKeys.catch(() => []).then((found) => [...known, ...found])
}

export const withWarnings = (result: PublishResult, warnings: readonly Diagnostic[]): PublishResult => ({
  ...result,
  diagnostics: [...warnings, ...result.diagnostics],
})
