/** The processes that a change set may touch, and what it does to the files of their roles. */

import { type Labels, within } from '../audience.js'
import type { Placed } from '../placements.js'
import type { Process } from '../process.js'
import type { Stored } from '../read.js'
import type { ConfigRecord, HistoryRecord } from '../records/config.js'
import { AGENT_ROLE } from '../records/deploy.js'
import { DEFAULT_NAMESPACE } from '../records.js'
import { decodeRole, deployedPaths, type RoleSpec, roleFileName, roleOfFile } from '../role.js'
import type { Rollout } from '../rollout/record.js'
import { labelsOfPath } from '../selector.js'

export interface TouchView {
  readonly namespace: string
  /** The programs that read by HTTP, with one entry per config read. Empty unless the members were queried. */
  readonly readers: readonly { readonly name: string; readonly labels: Labels; readonly secrets?: string | undefined }[]
  /** All labels of every process with a session, cluster, role and instance among them. */
  processes(): readonly Labels[]
  /** All labels of the processes and agents that this access file would shut out. */
  shutOutBy(accessFile: Uint8Array | undefined): readonly Labels[]
  process(path: string): Process
  /** True if the instance has or had a session. */
  hasJoined(path: string): boolean
  placed(role: string): readonly Placed[]
  unhealthy(role: string): ReadonlySet<string>
  config(name: string): Stored<ConfigRecord> | undefined
  /** Ascending. */
  historyRevisions(name: string): readonly number[]
  historyAt(name: string, revision: number): HistoryRecord | undefined
  blob(hash: string): Uint8Array | undefined
  respelling(before: ConfigRecord, after: ConfigRecord, blob: TouchView['blob']): Respelling
  rollouts(): readonly Rollout[]
  roleFiles(): readonly string[]
}

/** True if a process gets its file in another order or spelling. Without `file`, the format is that of the source. */
export type Respelling = (labels: Labels, file?: string) => boolean

export interface ConfigChange {
  readonly record: ConfigRecord
  readonly before: Stored<ConfigRecord> | undefined
  /** Set if a role file stays as it is, and a secret of its `deploy.env` changes: where the file names that secret. */
  readonly rotatedAt?: readonly string[]
}

/** A role file before and after a change set. Both are the same object if the change set lacks the file. */
export interface RoleSpecs {
  /** `cluster/role` */
  readonly role: string
  readonly before: RoleSpec
  readonly after: RoleSpec
  /** See `ConfigRecord.stopsRole`. */
  readonly stopsRole?: true | undefined
}

/** A process with a session, a reader by HTTP, or an instance that a role file wants or an agent has. */
export interface Subject {
  /** `cluster/role/instance` */
  readonly path: string
  /** `cluster/role` */
  readonly role: string
  readonly labels: Labels
  readonly hasSession: boolean
  /** The configs that it reads by HTTP. */
  readonly reads?: ReadonlySet<string>
}

/** The roles that have a file before or after the changes, sorted. */
export function roleSpecsOf(view: TouchView, changes: readonly ConfigChange[], blob: TouchView['blob']): RoleSpecs[] {
  // Role files count in the default namespace only.
  if (view.namespace !== DEFAULT_NAMESPACE) return []
  const files = changes.filter(({ record }) => roleOfFile(record.name) !== undefined)
  const changed = new Map(files.map(({ record }) => [record.name, record]))
  return [...new Set([...view.roleFiles(), ...changed.keys()])].sort().map((name) => {
    const before = decodeRole(view.config(name)?.record, blob)
    const after = changed.has(name) ? decodeRole(changed.get(name), blob) : before
    return { role: roleOfFile(name) ?? '', before, after, stopsRole: changed.get(name)?.stopsRole }
  })
}

/** Returns a test of whether a change is of the role's file, or of a config that its processes may get. */
export function concerns(role: string): (change: ConfigChange) => boolean {
  const labels = labelsOfPath(role)
  const file = roleFileName(role)
  const isFor = (record: ConfigRecord | undefined): boolean =>
    record !== undefined && !within(record.audience, labels).nobody
  return ({ record, before }) => record.name === file || isFor(record) || isFor(before?.record)
}

export const wantedBy = (role: string, { deploy }: RoleSpec): string[] => deployedPaths(role, deploy?.count ?? 0)

/** Cache by the labels of a session, because each publish looks at all sessions. */
const sessions = new WeakMap<Labels, Subject>()

/** The sessions and the readers by HTTP, by path. Agents are left out, because they read no config. */
export function liveSubjects(view: TouchView): Map<string, Subject> {
  const subjects = new Map<string, Subject>()
  for (const labels of view.processes()) {
    const subject = sessions.get(labels) ?? subjectOf(labels, true)
    sessions.set(labels, subject)
    if (subject.role !== AGENT_ROLE) subjects.set(subject.path, subject)
  }
  // The members list only the readers of the default namespace.
  for (const { name, labels } of view.namespace === DEFAULT_NAMESPACE ? view.readers : []) {
    const reader = subjectOf(labels, false)
    const known = subjects.get(reader.path) ?? reader
    subjects.set(known.path, { ...known, reads: new Set(known.reads).add(name) })
  }
  return subjects
}

export function subjectOf(labels: Labels, hasSession: boolean): Subject {
  const role = `${labels.cluster}/${labels.role}`
  return { path: `${role}/${labels.instance}`, role, labels, hasSession }
}
