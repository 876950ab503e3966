/** Says which processes a change set touches, and how. Plans, publishes, guards and rollouts all ask here. Pure. */

import { limits } from '../base/limits.js'
import { groupBy } from '../base/lists.js'
import { ACCESS_CONFIG } from './records/access.js'
import { roleFileName } from './role.js'
import { stronger, type Touch, type TouchGroup, touchKinds } from './touches/kinds.js'
import { ProcessIndex } from './touches/process-index.js'
import { RoleTouches } from './touches/role.js'
import {
  type ConfigChange,
  concerns,
  liveSubjects,
  roleSpecsOf,
  type Subject,
  subjectOf,
  type TouchView,
  wantedBy,
} from './touches/subjects.js'
import { Values } from './touches/values.js'

export interface Touched {
  readonly subject: Subject
  /** `shut-out`, or else the stronger of `byRoleFile` and `byValues`. */
  readonly how: Touch
  readonly byRoleFile?: Touch | undefined
  /** The strongest touch by the configs that it reads. */
  readonly byValues?: Touch | undefined
  /** The changed start-only keys that it reads, by config. */
  readonly startOnly?: ReadonlyMap<string, readonly string[]> | undefined
}

export interface Touches {
  readonly touched: readonly Touched[]
  /** The processes that each changed config or role file touches. */
  readonly byConfig: ReadonlyMap<string, readonly Subject[]>
  /** How many processes there are: sessions, readers by HTTP, and the instances that services should have. */
  readonly existing: number
  /** `existing`, the touched instances that are new or are jobs between runs, and the agents that are shut out. */
  readonly total: number
}

export const noTouches: Touches = { touched: [], byConfig: new Map(), existing: 0, total: 0 }

/** Says how `drafts` touch each process, if they took effect at once. `blobs` has the values that the store lacks. */
export function touchesOf(
  view: TouchView,
  { drafts, blobs }: { readonly drafts: readonly ConfigChange[]; readonly blobs: ReadonlyMap<string, Uint8Array> },
): Touches {
  if (drafts.length === 0) return noTouches
  const blob = (hash: string): Uint8Array | undefined => blobs.get(hash) ?? view.blob(hash)
  const values = new Values(view, drafts, blob)
  const live = liveSubjects(view)
  const liveByRole = groupBy([...live.values()], ({ role }) => role)
  const allSpecs = roleSpecsOf(view, drafts, blob)
  const roles = new Map(
    allSpecs
      .filter(({ role }) => drafts.some(concerns(role)))
      .map((specs) => [specs.role, new RoleTouches(view, values, specs, liveByRole.get(specs.role) ?? [])]),
  )
  const roleOfFile = new Map([...roles.keys()].map((role) => [roleFileName(role), role]))
  const index = new ProcessIndex([...live.values(), ...[...roles.values()].flatMap((role) => role.absent())])

  const touched = new Map<Subject, Touched>()
  const note = (subject: Subject, how: Touch | undefined, by: 'role-file' | 'value'): boolean => {
    if (how === undefined) return false
    const known = touched.get(subject)
    const byRoleFile = by === 'role-file' ? how : known?.byRoleFile
    const byValues = by === 'value' ? stronger(how, known?.byValues) : known?.byValues
    touched.set(subject, { ...known, subject, how: stronger(how, known?.how), byRoleFile, byValues })
    return true
  }
  const noteKeys = (subject: Subject, how: Touch | undefined, name: string, keys: readonly string[]): boolean => {
    const known = keys.length > 0 && note(subject, how, 'value') && touched.get(subject)
    if (known) touched.set(subject, { ...known, startOnly: new Map(known.startOnly).set(name, keys) })
    return Boolean(known)
  }
  const noteStartOnly = (subject: Subject, name: string): void => {
    // A reader by HTTP does not say when it has started.
    if (subject.reads && !subject.hasSession) return
    const { how, keys } = roles.get(subject.role)?.byStartOnly(subject, name) ?? {
      how: 'needs-restart',
      keys: values.startOnlyKeys(name, subject.labels, false),
    }
    noteKeys(subject, how, name, keys)
  }
  /** Notes the touches of one config, and returns the processes that it touches. */
  const touchedBy = ({ record: { name, audience }, before, rotatedAt }: ConfigChange): Subject[] => {
    const role = roleOfFile.get(name)
    if (role !== undefined && rotatedAt)
      return index.ofRole(role).filter((one) => noteKeys(one, roles.get(role)?.byEnvSecret(one), name, rotatedAt))
    if (role !== undefined)
      return index.ofRole(role).filter((one) => note(one, roles.get(role)?.byFile(one), 'role-file'))
    const readers = index
      .of(before?.record.audience, audience, values.previous(name)?.audience)
      .filter((one) => note(one, byValue(one, name, values, roles.get(one.role)), 'value'))
    for (const one of readers) noteStartOnly(one, name)
    return readers
  }
  const byConfig = new Map(drafts.map((draft) => [draft.record.name, touchedBy(draft)]))
  const shutOut = shutOutBy(view, drafts, blob).map((one) => live.get(one.path) ?? one)
  for (const subject of shutOut) touched.set(subject, { ...touched.get(subject), subject, how: 'shut-out' })
  if (shutOut.length > 0) byConfig.set(ACCESS_CONFIG, shutOut)
  const agents = shutOut.filter(({ path }) => !live.has(path))

  const services = allSpecs.flatMap(({ role, before }) => (before.deploy?.schedule ? [] : wantedBy(role, before)))
  const down = new Set(services.filter((path) => !live.has(path)))
  const existing = live.size + down.size
  const others = [...touched.keys()].filter(({ path, hasSession, reads }) => !hasSession && !reads && !down.has(path))
  return { touched: [...touched.values()], byConfig, existing, total: existing + others.length + agents.length }
}

/** The sessions that a new access file ends. Only here do agents count as processes. */
function shutOutBy(view: TouchView, drafts: readonly ConfigChange[], blob: TouchView['blob']): Subject[] {
  const file = drafts.find(({ record }) => record.name === ACCESS_CONFIG && !record.removed)?.record
  return file ? view.shutOutBy(blob(file.variants[0]?.hash ?? '')).map((labels) => subjectOf(labels, true)) : []
}

/** What the change of one config does to a process. A session counts as reading every config that is meant for it. */
function byValue(subject: Subject, name: string, values: Values, role: RoleTouches | undefined): Touch | undefined {
  const after = values.after(name, subject.labels)
  if (after === values.before(name, subject.labels)) {
    if (after === '') return undefined
    if (role) return role.byRespelling(subject, name)
    return subject.hasSession && values.isRespelled(name, subject) ? 'value' : undefined
  }
  const plain = after === '' ? 'removal' : 'value'
  const byHttp = subject.reads?.has(name) ? plain : undefined
  if (role) return stronger(role.byValue(subject, name, plain), byHttp)
  return subject.hasSession ? plain : byHttp
}

/** Groups the touched processes by their touch, the strongest first. */
export function touchGroupsOf({ touched }: Touches): TouchGroup[] {
  const groups = groupBy(touched, ({ how }) => how)
  return touchKinds.flatMap((how) => {
    const group = groups.get(how)
    if (!group) return []
    const processes = firstByName(group.map(({ subject }) => subject)).map(({ path }) => path)
    const startOnly = startOnlyKeysOf(group)
    return { how, count: group.length, processes, ...(startOnly.length > 0 && { startOnly }) }
  })
}

function startOnlyKeysOf(group: readonly Touched[]): string[] {
  // Processes with the same values share one list.
  const lists = new Map<readonly string[], string>()
  for (const { startOnly } of group) for (const [name, keys] of startOnly ?? []) lists.set(keys, name)
  const all = [...lists].flatMap(([keys, name]) => keys.map((key) => (key === '' ? name : `${name}#${key}`)))
  return [...new Set(all)].slice(0, limits.touchedNamesMax)
}

/** The first subjects by name. Sorting thousands would delay each publish. */
function firstByName(subjects: readonly Subject[]): Subject[] {
  const first: Subject[] = []
  for (const subject of subjects) {
    const last = first[limits.touchedNamesMax - 1]
    if (last && byName(subject, last) > 0) continue
    first.push(subject)
    first.sort(byName).splice(limits.touchedNamesMax)
  }
  return first
}

/** Sorts by role, and puts `room-2` before `room-10`. */
const byName = (a: Subject, b: Subject): number =>
  a.role === b.role ? a.path.length - b.path.length || (a.path < b.path ? -1 : 1) : a.role < b.role ? -1 : 1
