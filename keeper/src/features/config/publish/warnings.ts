import { audienceText } from '../../../compiler/overlays/audience.js'
import type { CompileOutput, Diagnostic } from '../../../compiler/types.js'
import { isControlPaused } from '../../../model/read.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { plainName, SETTINGS_CONFIG, WAY_BACK_RULE } from '../../../model/sources.js'
import type { Touch } from '../../../model/touches/kinds.js'
import type { StoreReader } from '../../../store/types.js'
import type { KeysChange } from '../keys/key-warnings.js'
import { overlayWarnings, overriddenChanges } from '../plan/site-overlays.js'
import type { ChangeSetPlan, PublishResult, PublishView } from '../types.js'

export type KeyWarnings = (view: PublishView, change: KeysChange) => Promise<Diagnostic[]>

/** Await the result after the write, so that the members are asked for their processes' types meanwhile. */
export function warningsOf(
  view: PublishView,
  plan: ChangeSetPlan,
  output: CompileOutput,
  keyWarnings: KeyWarnings | undefined,
  more: readonly Diagnostic[] = [],
  later: Promise<Diagnostic[]> = Promise.resolve([]),
): Promise<Diagnostic[]> {
  const { drafts, wayBack, blobs = output.blobs } = plan
  const records = drafts.map(({ record }) => record)
  const notes = (wayBack?.texts ?? []).map(
    (message): Diagnostic => ({ severity: 'note', rule: WAY_BACK_RULE, file: '', message }),
  )
  const ofAudiences = [...lostAudiences(view, records), ...overlayWarnings(output), ...overriddenChanges(view, plan)]
  const known = [...output.diagnostics, ...notes, ...more, ...ofAudiences]
  const ofKeys = keyWarnings?.(view, { drafts, blobs }) ?? Promise.resolve([])
  // A change set that is published must not fail for a warning.
  return Promise.all([later, ofKeys].map((one) => one.catch(() => []))).then((found) => [...known, ...found.flat()])
}

const scheduled: ReadonlySet<Touch> = new Set(['start', 'stop', 'move', 'restart'])

/** A pause also delays the effects of an undo, which an operator does not expect. */
export function pauseWarnings(store: StoreReader, { touches, rollouts = [] }: ChangeSetPlan): Diagnostic[] {
  if (!isControlPaused(store) || !(rollouts[0] || touches.touched.some(({ how }) => scheduled.has(how)))) return []
  const message = 'control is paused, so starts, stops, restarts and steps wait for `keeper control resume`'
  return [{ severity: 'warning', rule: 'control/paused', file: '', message }]
}

export const withWarnings = (result: PublishResult, warnings: readonly Diagnostic[]): PublishResult => ({
  ...result,
  diagnostics: [...warnings, ...result.diagnostics],
})

/**
 * Warns of configs whose audience changes although the settings do not. Releases before 0.12.0 compiled an edit with
 * the settings of any source, so a live config may have an audience that its own source does not give it.
 */
export function lostAudiences(view: Pick<PublishView, 'config'>, records: readonly ConfigRecord[]): Diagnostic[] {
  if (records.some(({ name }) => plainName(name) === SETTINGS_CONFIG)) return []
  return records.flatMap(({ name, audience, files: [base] }): Diagnostic[] => {
    const live = view.config(name)?.record
    if (!base || !live || live.removed) return []
    const [before, after] = [audienceText(live.audience), audienceText(audience)]
    if (before === after) return []
    const message = `${name} was for ${before}, and the settings of its source make it for ${after}: to keep its audience, put it into _keeper/settings.yaml of this source`
    return [{ severity: 'warning', rule: 'settings/audience-lost', file: base.path, message }]
  })
}
