/** Guards: reasons to park a change set until it is approved. Without side effects. */

import { createHash } from 'node:crypto'
import { briefList } from '../../../base/brief-list.js'
import { hashFor } from '../../../model/audience.js'
import { BRIDGE_CONFIG } from '../../../model/bridge.js'
import { ACCESS_CONFIG } from '../../../model/records/access.js'
import type { ConfigRecord, Guard } from '../../../model/records/config.js'
import { listsRole } from '../../../model/records/deploy.js'
import { decodeRole, roleOfFile } from '../../../model/role.js'
import type { ConfigDraft, StagedChange } from '../../../model/rollout/staging.js'
import type { Touch } from '../../../model/touches/kinds.js'
import type { Touched, Touches } from '../../../model/touches.js'
import type { AffectedLimit, PublishView } from '../types.js'

/** No limit on the affected processes, for manual changes. */
export const noAffectedLimit: AffectedLimit = { share: 1, atLeast: 1 }

const emptyHashes = new Set(['{}', '[]', '""', 'null'].map((text) => createHash('sha256').update(text).digest('hex')))

/** The reasons to park a change set; empty if there are none. `limit` exempts `staged`, the roles with a rollout. */
export function guardsOf(
  drafts: readonly ConfigDraft[],
  touches: Touches,
  limit: AffectedLimit,
  staged: ReadonlySet<string> = new Set(),
): Guard[] {
  return [...removals(drafts, touches), ...emptied(drafts), ...tooManyAffected(touches, limit, staged)]
}

/** Returns a guard if live processes would lose a config, because it is removed or its audience shrinks. */
function removals(drafts: readonly ConfigDraft[], { byConfig }: Touches): Guard[] {
  const lost = drafts
    // No process holds a role file. Staging guards the removal of its `deploy`.
    .filter(({ record }) => roleOfFile(record.name) === undefined)
    .filter(({ record, before }) => record.removed || (before && !sameAudience(before.record, record)))
    .map(({ record }) => ({
      name: record.name,
      // `hashFor` gives '' for a process that does not get the config.
      holders: (byConfig.get(record.name) ?? []).filter(
        ({ labels, hasSession, reads }) => (hasSession || reads) && hashFor(record, labels) === '',
      ).length,
    }))
    .filter(({ holders }) => holders > 0)
  if (lost.length === 0) return []
  const descriptions = lost.map(
    ({ name, holders }) => `${name} (${holders === 1 ? '1 process' : `${holders} processes`})`,
  )
  return [{ kind: 'removes', message: `removes what live processes hold: ${briefList(descriptions)}` }]
}

const afterRemoval: ReadonlyMap<string, string> = new Map([
  [ACCESS_CONFIG, 'afterwards a keeper refuses all clients, or lets all do everything'],
  [BRIDGE_CONFIG, 'the bridge deletes all its nodes'],
])

/** Returns a guard if a source removes the access file or the ZooKeeper bridge's file, which may be an oversight. */
export const clusterFileGuards = (drafts: readonly ConfigDraft[]): Guard[] =>
  drafts
    .filter(({ record }) => record.removed && afterRemoval.has(record.name))
    .map(({ record: { name } }) => ({ kind: 'removes', message: `removes ${name}: ${afterRemoval.get(name)}` }))

/** Returns a guard for each config that still lists a role whose last instance the change takes away. */
export function listGuards(view: PublishView, { drafts, blobs }: Pick<StagedChange, 'drafts' | 'blobs'>): Guard[] {
  const blob = (hash: string): Uint8Array | undefined => blobs.get(hash) ?? view.blob(hash)
  const ending = drafts.flatMap(({ record, before }) => {
    const role = roleOfFile(record.name)
    return role && decodeRole(before?.record, blob).deploy?.count && !decodeRole(record, blob).deploy?.count ? role : []
  })
  if (ending.length === 0) return []
  const records = [...view.configs(), ...drafts].map(({ record }) => [record.name, record] as const)
  return [...new Map(records).values()].flatMap(({ name, variants }) =>
    ending.flatMap((role): Guard[] => {
      const message = `${name} still lists ${role}, and calls no instance of it once that stops`
      return variants.some(({ hash }) => listsRole(blob(hash), role)) ? [{ kind: 'empties', message }] : []
    }),
  )
}

const sameAudience = (a: ConfigRecord, b: ConfigRecord): boolean =>
  JSON.stringify(a.audience) === JSON.stringify(b.audience)

function emptied(drafts: readonly ConfigDraft[]): Guard[] {
  const names = drafts.flatMap(({ record, before }) => (isEmpty(record) && !isEmpty(before?.record) ? record.name : []))
  return names.length > 0 ? [{ kind: 'empties', message: `leaves nothing in ${briefList(names)}` }] : []
}

/** True if the record is missing or has a variant without content. False for a removed config. */
const isEmpty = (record: ConfigRecord | undefined): boolean =>
  record === undefined ? true : !record.removed && record.variants.some(({ hash }) => emptyHashes.has(hash))

/** When a touch disturbs the work of a process: `never`, `always`, or unless a rollout brings it step by step. */
const disturbs: Readonly<Record<Touch, 'never' | 'unless-staged' | 'always'>> = {
  // A revocation must not wait for an approval.
  'shut-out': 'never',
  stop: 'always',
  start: 'never',
  move: 'always',
  restart: 'unless-staged',
  reslot: 'always',
  undeploy: 'never',
  'needs-restart': 'unless-staged',
  signal: 'unless-staged',
  file: 'unless-staged',
  value: 'unless-staged',
  removal: 'unless-staged',
  settings: 'never',
  'next-run': 'never',
}

function tooManyAffected(
  { touched, existing }: Touches,
  { share, atLeast }: AffectedLimit,
  staged: ReadonlySet<string>,
): Guard[] {
  const isDisturbed = ({ subject, byRoleFile, byValues }: Touched): boolean =>
    [byRoleFile, byValues].some((how) => {
      const when = how ? disturbs[how] : 'never'
      return when === 'always' || (when === 'unless-staged' && !staged.has(subject.role))
    })
  // Jobs between runs are not among the existing processes, but the removal of one is a `stop`.
  const affected = Math.min(touched.filter(isDisturbed).length, existing)
  // The guard applies only if both limits are met: at least `atLeast` processes, and more than `share` of all.
  if (affected < atLeast || affected <= existing * share) return []
  const percent = Math.round((100 * affected) / existing)
  const message = `reaches ${affected} of ${existing} live processes (${percent} %), more than ${round(100 * share)} %`
  return [{ kind: 'affects', message }]
}

const round = (percent: number): number => Math.round(percent * 100) / 100
