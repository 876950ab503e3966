/** What an approval covers, and what it does beyond letting a change set through. */

import { createHash } from 'node:crypto'
import { limits } from '../../../base/limits.js'
import type { CompiledConfig } from '../../../compiler/types.js'
import type { Decision } from '../../../model/records/config.js'
import { roleOfFile } from '../../../model/role.js'
import type { ConfigDraft } from '../../../model/rollout/staging.js'
import { plainName } from '../../../model/sources.js'
import type { DecisionRequest } from '../requests.js'
import type { ChangeSetPlan, PublishOptions, PublishView } from '../types.js'

export const decisionFor = ({ author, reason, stop }: DecisionRequest, wallMs: number): Decision => ({
  author,
  reason,
  wallMs,
  ...(stop && { stops: true }),
})

/** Equal at all sites for the same files, whatever their keepers' labels make of them. */
export function filesDigestOf(source: string, configs: readonly Pick<CompiledConfig, 'files'>[]): string {
  const files = configs.flatMap(({ files }) => files.map(({ path, hash }) => `${hash} ${path}`)).sort()
  return createHash('sha256')
    .update(JSON.stringify([source, files]))
    .digest('hex')
}

/** The approval that was given for this change before it came. It ends no wait for a rollout or a hold. */
export function approvedAhead(
  view: PublishView,
  { guards, drafts }: ChangeSetPlan,
  configs: readonly CompiledConfig[],
  { changeSet, source, wallMs }: PublishOptions,
): Decision | undefined {
  const approval = guards.length > 0 && !guards.some(({ behind }) => behind) && view.approval(changeSet)
  if (!approval || approval.verdict.wallMs < wallMs - limits.pendingAgeMs) return undefined
  const names = new Set(approval.names)
  const isCovered = drafts.every(({ record }) => names.has(plainName(record.name)))
  return isCovered && approval.filesDigest === filesDigestOf(source, configs) ? approval.verdict : undefined
}

export const withStops = (drafts: readonly ConfigDraft[], approved: Decision | undefined): readonly ConfigDraft[] =>
  drafts.map((draft) =>
    approved?.stops && roleOfFile(draft.record.name) !== undefined
      ? { ...draft, record: { ...draft.record, stopsRole: true } }
      : draft,
  )
