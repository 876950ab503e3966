/** Decides what an approval covers, and applies its `--stop`. */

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

/** A digest of the files alone. It is equal at all sites, even if their labels compile the files differently. */
export function filesDigestOf(source: string, configs: readonly Pick<CompiledConfig, 'files'>[]): string {
  const files = configs.flatMap(({ files }) => files.map(({ path, hash }) => `${hash} ${path}`)).sort()
  return createHash('sha256')
    .update(JSON.stringify([source, files]))
    .digest('hex')
}

/** The approval that was given before this change arrived. It does not end a wait for a rollout or a hold. */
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
