/**
 * Derives timeline entries from changed records of processes, members and publisher leases. It uses only the log, so
 * every member derives the same entries. A config change writes its entries in its own transaction.
 */

import { briefList } from '../../base/brief-list.js'
import { groupBy } from '../../base/lists.js'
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
import { causeOf } from '../../model/sentences.js'
import { endingTexts } from '../../model/timeline/folding.js'
import type { Event } from '../../store/types.js'

/** An entry. Entries of one batch with the same `group.key` are merged. */
export interface NewEntry {
  readonly namespace: string
  readonly entry: TimelineEntry
  /** `of` is the role and `name` is the instance. A merged entry reads "3 of push/room joined: a, b, c". */
  readonly group?: { readonly key: string; readonly of: string; readonly verb: string; readonly name: string }
}

type Made = Omit<NewEntry, 'namespace'>
type EntryMaker = (event: Event, path: string) => Made | undefined

export function entriesOf(events: readonly Event[]): NewEntry[] {
  // A clean leave or a replacement also writes a `lastword` or `instance` record. Its deletions are then no loss.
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

/**
 * The entry makers by record kind. `lastword` is the final state of a session, `life` is a process's lifecycle state,
 * and `seat` is the publisher lease of a source.
 */
const entryMakers: Readonly<Record<string, EntryMaker>> = {
  instance: (event) => (event.type === 'put' ? joined(event) : undefined),
  lastword: (event) => (event.type === 'put' ? left(event) : undefined),
  member: (event) => (event.type === 'put' ? memberChange(event) : undefined),
  secret: secretChange,
  life: lifeChange,
  slot: slotTaken,
  seat: (event, path) => (event.type === 'put' ? leaseTaken(decodeRecord('seat', event.kv.value), path) : undefined),
}

export const recordedKinds = Object.keys(entryMakers) as RecordKind[]

function joined({ kv, prevKv }: Event): Made | undefined {
  const record: InstanceRecord = decodeRecord('instance', kv.value)
  // An update within the same session is no new join.
  if (prevKv && decodeRecord('instance', prevKv.value).session === record.session) return undefined
  return ofProcess('joined', 'joined', pathOf(record.identity))
}

const endingBy = { left: 'left', expired: 'silent', replaced: 'replaced' } as const

function left({ kv, prevKv }: Event): Made | undefined {
  const final = decodeRecord('lastword', kv.value)
  const { identity, why, reason, endedWallMs } = final
  // An agent reports an exit with its reason. A keeper later adds the configs to the record, which is not a new exit.
  if (reason && prevKv && decodeRecord('lastword', prevKv.value).endedWallMs === endedWallMs) return undefined
  if (why === 'replaced' && isAgentsSession(identity)) return undefined
  const ending = reason && why === 'expired' ? 'exited' : (endingBy[why] ?? 'left')
  const made = ofProcess('left', endingTexts[ending], pathOf(identity), reason)
  return { ...made, entry: { ...made.entry, ending, ...(reason && { cause: causeOf(final) }) } }
}

const verbs = { active: 'became active', draining: 'drains' } as const

/** Returns the entry for a process that becomes active, begins to drain, or is lost while it works. */
function lifeChange({ type, kv, prevKv }: Event, path: string): Made | undefined {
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

function slotTaken({ type, kv, prevKv }: Event, path: string): Made | undefined {
  if (type === 'delete') return undefined
  const { instance, epoch } = decodeRecord('slot', kv.value)
  // Each new holder gets a greater epoch, so an unchanged epoch means the same holder.
  if (prevKv && decodeRecord('slot', prevKv.value).epoch === epoch) return undefined
  const text = `${instance} got slot ${instanceOf(path)} of ${roleOf(path)}, epoch ${epoch}`
  return { entry: { kind: 'slot', text, names: [instance], about: roleOf(path) } }
}

function ofProcess(kind: TimelineKind, verb: string, path: string, reason?: string): Made {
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

function memberChange({ kv, prevKv }: Event): Made | undefined {
  const now = decodeRecord('member', kv.value)
  const text = memberChangeText(now, prevKv && decodeRecord('member', prevKv.value))
  return text === undefined ? undefined : { entry: { kind: 'member', text, names: [now.name] } }
}

function memberChangeText(now: MemberRecord, before: MemberRecord | undefined): string | undefined {
  if (!before) return now.wanted ? `member ${now.name} is added, to be a ${now.wanted}` : `member ${now.name} is there`
  if (now.wanted !== before.wanted && now.wanted === 'removed') return `member ${now.name} is removed`
  if (now.wanted !== before.wanted && now.wanted) return `member ${now.name} is to be a ${now.wanted}`
  if (now.folder !== before.folder) return `member ${now.name} has a new data folder`
  if (now.version !== before.version) return `member ${now.name} runs ${now.version || 'an unknown version'}`
  return undefined
}

/** Records the secret's name and author, never its value. */
function secretChange({ type, kv, prevKv }: Event, name: string): Made {
  if (type === 'delete') return { entry: { kind: 'secret', text: `secret ${name} is removed`, names: [name] } }
  const { author, reason } = decodeRecord('secret', kv.value)
  const text = `secret ${name} is ${prevKv ? 'changed' : 'there'}, by ${author}`
  return { entry: { kind: 'secret', text, author, reason, names: [name] } }
}

const leaseTaken = ({ name, directory }: PublisherLeaseRecord, source: string): Made => ({
  entry: { kind: 'source', text: `${name} publishes for ${source}, from ${directory}`, source, names: [name] },
})

/** The number of names that a merged entry shows. */
const SHOWN = 5

/** The entries of one batch by namespace. Each group is merged at the position of its first entry. */
export function mergeEntries(all: readonly NewEntry[]): Map<string, TimelineEntry[]> {
  const merged = new Map<string, TimelineEntry[]>()
  for (const [namespace, some] of groupBy(all, (one) => one.namespace))
    merged.set(namespace, Array.from(groupBy(some, (one) => one.group?.key ?? one).values(), grouped))
  return merged
}

function grouped(some: readonly [NewEntry, ...NewEntry[]]): TimelineEntry {
  const [{ entry, group }] = some
  if (!group || some.length === 1) return entry
  const names = some.flatMap((one) => one.group?.name ?? [])
  return { ...entry, text: `${names.length} of ${group.of} ${group.verb}: ${briefList(names, SHOWN)}`, names }
}
