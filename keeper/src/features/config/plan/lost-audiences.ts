import { audienceText } from '../../../compiler/overlays/audience.js'
import type { Diagnostic } from '../../../compiler/types.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { plainName, SETTINGS_CONFIG } from '../../../model/sources.js'
import type { PublishView } from '../types.js'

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
