/** The keys of a role file that say how a role is operated, such as `count`. They wait for no rollout, and do not go back with one. */

import type { ConfigRecord } from '../records/config.js'
import { decodeRole, type RoleSpec, roleOfFile } from '../role.js'
import type { Change, Draft, StagingView } from './staging.js'

/** An older member would take the role file for the end of its rollout, and give every process the new program. */
export const operatingKeysSince = 9

/** All of a role file that a rollout tries on its processes. */
const triedOf = ({ deploy }: RoleSpec): string =>
  JSON.stringify(deploy && [{ ...deploy.program, logs: undefined }, deploy.schedule !== undefined])

/** Marks the drafts that change only operating keys of a role file, while a rollout of that role or file is under way. */
export function markOperating(
  view: StagingView,
  { drafts, blobs }: Pick<Change, 'drafts' | 'blobs'>,
): readonly Draft[] {
  const running = view.rollouts().filter(({ record }) => !record.ended)
  if (running.length === 0 || view.clusterVersion < operatingKeysSince) return drafts
  const tried = (record: ConfigRecord): string =>
    triedOf(decodeRole(record, (hash) => blobs.get(hash) ?? view.blob(hash)))
  return drafts.map((draft): Draft => {
    const { record, before } = draft
    const role = roleOfFile(record.name)
    if (role === undefined || !before || record.removed || before.record.removed) return draft
    const bringing = running.find((rollout) => rollout.record.names.includes(record.name))
    if (!(bringing || running.some((rollout) => rollout.part(role))) || tried(record) !== tried(before.record))
      return draft
    const { stagedFrom = 0 } = before.record
    const staging = bringing && { stagedFrom, stagedBy: { id: bringing.record.id, revision: bringing.revision } }
    return { ...draft, operating: staging ?? {} }
  })
}

/** The revisions before a record that its rollout needs to go on and to go back. The history must keep them. */
export const revisionsNeededBy = (record: ConfigRecord | undefined): number[] =>
  record?.stagedBy ? [record.stagedFrom ?? 0, record.stagedBy.revision] : []
