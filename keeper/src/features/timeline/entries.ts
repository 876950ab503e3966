/**
 * Timeline entries for changed records of processes, members and publisher leases. They follow from the log alone, so that
 * every member that reads the same revisions writes the same. Changes of configs write theirs in their own step.
 */

import { few } from '../../base/few.js'
import { instanceOf, isAgentsSession, pathOf, roleOf } from '../../model/process.js'
import type { PublisherLeaseRecord } from '../../model/records/config.js'
import type { InstanceRecord } from '../../model/records/process.js'
import type { RecordKind } from '../../model/records.js'
import {
  decodeRecord,
  type MemberRecord,
  recordPath,
  type TimelineEntry,
  type TimelineKind,
} from '../../model/records.js'
import type { Event } from '../../store/types.js'

/** An entry, and the words under which several of one batch become one. */
export interface NewEntry {
  readonly namespace: string
  readonly entry: TimelineEntry
  readonly group?: { readonly key: string; readonly of: string; readonly verb: string; readonly name: string }
}

type EntryMaker = (event: Event, path: string) => Omit<NewEntry, 'namespace'> | undefined

/** The changes of one revision of the system keyspace; nothing for what is not news. */
export function entriesOf(events: readonly Event[]): NewEntry[] {
  // A process that leaves, or gives way to a newer one, says so in the revision that ends its life.
  const ended = new Set(
    events.flatMap(({ type, kv }) => {
      const { kind, path } = recordPath(kv.key)
      return type === 'put' && (kind === 'lastword' || kind === 'instance') ? [path] : []
    }),
  )
  return events.flatMap((event) => {
    const { namespace, kind, path } = recordPath(event.kv.key)
    if (event.type === 'delete' && ended.has(path)) return []
    const made = Object.hasOwn(entryMakers, kind) ? entryMakers[kind]?.(event, path) : undefined
    return made ? [{ namespace, ...made }] : []
  })
}

const entryMakers: Readonly<Record<string, EntryMaker>> = {
  instance: (event) => (event.type === 'put' ? joined(event) : undefined),
  lastword: (event) => (event.type === 'put' ? left(event) : undefined),
  member: (event) => (event.type === 'put' ? memberChange(event) : undefined),
  secret: secretChange,
  life: lifeChange,
  slot: slotTaken,
  seat: (event, path) => (event.type === 'put' ? leaseTaken(decodeRecord('seat', event.kv.value), path) : undefined),
}

/** Kinds of records whose changes the timeline has. */
export const recordedKinds = Object.keys(entryMakers) as RecordKind[]

function joined({ kv, prevKv }: Event): Omit<NewEntry, 'namespace'> | undefined {
  const record: InstanceRecord = decodeRecord('instance', kv.value)
  if (prevKv && decodeRecord('instance', prevKv.value).session === record.session) return undefined
  return ofProcess('joined', 'joined', pathOf(record.identity))
}

const leftBy = { left: 'left', expired: 'fell silent', replaced: 'gave way to a newer process' } as const

function left({ kv, prevKv }: Event): Omit<NewEntry, 'namespace'> | undefined {
  const { identity, why, reason, endedWallMs } = decodeRecord('lastword', kv.value)
  // An agent reports an exit with its reason. The process' keeper then adds its configs to the record.
  if (reason && prevKv && decodeRecord('lastword', prevKv.value).endedWallMs === endedWallMs) return undefined
  if (why === 'replaced' && isAgentsSession(identity)) return undefined
  if (reason && why === 'expired') return ofProcess('left', 'exited', pathOf(identity), reason)
  return ofProcess('left', leftBy[why] ?? 'left', pathOf(identity), reason)
}

const verbs = { active: 'became active', draining: 'drains' } as const

/** A process begins or ends its work, or is lost during it. */
function lifeChange({ type, kv, prevKv }: Event, path: string): Omit<NewEntry, 'namespace'> | undefined {
  const before = prevKv && decodeRecord('life', prevKv.value)
  if (type === 'delete')
    return before && before.state !== 'joined' && before.state !== 'standby'
      ? ofProcess('lost', `was lost while ${before.state}`, path)
      : undefined
  const { state, session } = decodeRecord('life', kv.value)
  if ((state !== 'active' && state !== 'draining') || (before?.state === state && before.session === session))
    return undefined
  return ofProcess(state, verbs[state], path)
}

function slotTaken({ type, kv, prevKv }: Event, path: string): Omit<NewEntry, 'namespace'> | undefined {
  if (type === 'delete') return undefined
  const { instance, epoch } = decodeRecord('slot', kv.value)
  if (prevKv && decodeRecord('slot', prevKv.value).epoch === epoch) return undefined
  const text = `${instance} got slot ${instanceOf(path)} of ${roleOf(path)}, epoch ${epoch}`
  return { entry: { kind: 'slot', text, names: [instance], about: roleOf(path) } }
}

function ofProcess(kind: TimelineKind, verb: string, path: string, reason?: string): Omit<NewEntry, 'namespace'> {
  const [of, instance] = [roleOf(path), instanceOf(path)]
  const entry = {
    kind,
    text: `${instance} of ${of} ${verb}`,
    names: [instance],
    about: of,
    ...(reason !== undefined && { reason }),
  }
  return { entry, group: { key: `${kind} ${of} ${verb} ${reason ?? ''}`, of, verb, name: instance } }
}

function memberChange({ kv, prevKv }: Event): Omit<NewEntry, 'namespace'> | undefined {
  const now = decodeRecord('member', kv.value)
  const text = memberWords(now, prevKv && decodeRecord('member', prevKv.value))
  return text === undefined ? undefined : { entry: { kind: 'member', text, names: [now.name] } }
}

function memberWords(now: MemberRecord, before: MemberRecord | undefined): string | undefined {
  if (!before) return now.wanted ? `member ${now.name} is added, to be a ${now.wanted}` : `member ${now.name} is there`
  if (now.wanted !== before.wanted && now.wanted === 'removed') return `member ${now.name} is removed`
  if (now.wanted !== before.wanted && now.wanted) return `member ${now.name} is to be a ${now.wanted}`
  if (now.folder !== before.folder) return `member ${now.name} has a new data folder`
  if (now.version !== before.version) return `member ${now.name} runs ${now.version || 'an unknown version'}`
  return undefined
}

/** Its name and who, never what it is. */
function secretChange({ type, kv, prevKv }: Event, name: string): Omit<NewEntry, 'namespace'> {
  if (type === 'delete') return { entry: { kind: 'secret', text: `secret ${name} is removed`, names: [name] } }
  const { author, reason } = decodeRecord('secret', kv.value)
  const text = `secret ${name} is ${prevKv ? 'changed' : 'there'}, by ${author}`
  return { entry: { kind: 'secret', text, author, reason, names: [name] } }
}

const leaseTaken = ({ name, directory }: PublisherLeaseRecord, source: string): Omit<NewEntry, 'namespace'> => ({
  entry: { kind: 'source', text: `${name} publishes for ${source}, from ${directory}`, source, names: [name] },
})

/** Names shown of a group. */
const SHOWN = 5

/** The entries of one batch, those of a kind told together where the first of them stood. */
export function together(all: readonly NewEntry[]): Map<string, TimelineEntry[]> {
  const byNamespace = new Map<string, TimelineEntry[]>()
  const groups = new Map<string, { at: number; names: string[]; told: NewEntry }>()
  for (const told of all) {
    const entries = byNamespace.get(told.namespace) ?? []
    byNamespace.set(told.namespace, entries)
    const key = told.group && `${told.namespace} ${told.group.key}`
    const group = key === undefined ? undefined : groups.get(key)
    if (group && told.group) {
      group.names.push(told.group.name)
      entries[group.at] = grouped(group.told, group.names)
    } else {
      if (key !== undefined && told.group) groups.set(key, { at: entries.length, names: [told.group.name], told })
      entries.push(told.entry)
    }
  }
  return byNamespace
}

function grouped({ entry, group }: NewEntry, names: readonly string[]): TimelineEntry {
  const shown = few(names, SHOWN)
  return {
    kind: entry.kind,
    text: `${names.length} of ${group?.of} ${group?.verb}: ${shown}`,
    names,
    ...(group && { about: group.of }),
    ...(entry.reason !== undefined && { reason: entry.reason }),
  }
}
