/** Derives handler events from record changes. It uses only the log, so that each leader finds the same events. */

import { plainWords } from '../../../model/problems/texts.js'
import { instanceOf, roleOf } from '../../../model/process.js'
import { readRecord, readRecords } from '../../../model/read.js'
import type { HandlerEvent, SlotRecord } from '../../../model/records/control.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordKey, recordPath } from '../../../model/records.js'
import type { Event, StoreReader } from '../../../store/types.js'

/** An event, and the slot, instance or change that it is about: events of one subject come in order. */
export interface SubjectEvent {
  readonly subject: string
  readonly event: HandlerEvent
}

type Finder = (event: Event, path: string, store: StoreReader, batch: readonly Event[]) => SubjectEvent[]

export const eventSourceKinds = ['life', 'instance', 'slot', 'event', 'problem'] as const

/** The events of one change of the system keyspace. `batch` has all changes of its revision. */
export function eventsOf(event: Event, store: StoreReader, batch: readonly Event[]): SubjectEvent[] {
  const { namespace, kind, path } = recordPath(event.kv.key)
  return namespace === DEFAULT_NAMESPACE ? (finders[`${event.type} ${kind}`]?.(event, path, store, batch) ?? []) : []
}

const finders: Readonly<Record<string, Finder>> = {
  'put life': lifeEvents,
  'delete instance': exitEvents,
  'put slot': slot,
  'put event': timelineEvents,
  'put problem': problem,
}

/** Returns the event for a problem that opens or closes. An outage is recorded after its end, so it only closes. */
function problem({ kv, prevKv }: Event, path: string): SubjectEvent[] {
  const now = decodeRecord('problem', kv.value)
  const before = prevKv && decodeRecord('problem', prevKv.value)
  const { subject, role, sinceMs, endedMs, processes, count } = now
  if (before?.sinceMs === sinceMs && before.endedMs === endedMs) return []
  const kind = endedMs ? 'problem.closed' : 'problem.opened'
  const { title } = plainWords(now)
  const details = { kind: now.kind, subject, title, sinceMs, processes, count, ...(endedMs && { endedMs }) }
  const event = { id: `${kind}:${kv.modRevision}`, kind, ...(role !== '' && { role }), problem: details, labels: {} }
  return [{ subject: `problem/${path}`, event }]
}

function lifeEvents({ kv, prevKv }: Event, path: string, store: StoreReader): SubjectEvent[] {
  const now = decodeRecord('life', kv.value)
  const before = prevKv && decodeRecord('life', prevKv.value)
  if (before?.session === now.session && before.state === now.state) return []
  if (now.state === 'active' || now.state === 'draining')
    return [instanceEvent(`instance.${now.state}`, path, kv.modRevision, labelsOf(store, path))]
  // A standby reports the epoch of the slot that it last released. Without an epoch, it has released none.
  if (now.state !== 'standby' || now.epoch === undefined) return []
  const wasHeld = ({ epoch, instance }: SlotRecord): boolean => epoch === now.epoch && instance === instanceOf(path)
  return freedSlotEvents(path, kv.modRevision, store, wasHeld)
}

/**
 * Returns the events for a process that has ended. A clean leave writes its final state (`lastword`) in the revision
 * that deletes its instance. The final state of a lost process is written later, or never if its keeper dies, so the
 * event cannot wait for that record.
 */
function exitEvents({ kv, prevKv }: Event, path: string, store: StoreReader, batch: readonly Event[]): SubjectEvent[] {
  if (!prevKv) return []
  const { identity } = decodeRecord('instance', prevKv.value)
  const key = recordKey(DEFAULT_NAMESPACE, 'lastword', path)
  const final = batch.find(
    (one) => one.type === 'put' && one.kv.modRevision === kv.modRevision && Buffer.compare(one.kv.key, key) === 0,
  )
  const hasLeft = final !== undefined && decodeRecord('lastword', final.kv.value).why === 'left'
  return [
    instanceEvent(hasLeft ? 'instance.left' : 'instance.lost', path, kv.modRevision, identity.labels),
    ...freedSlotEvents(path, kv.modRevision, store, ({ incarnation }) => incarnation === identity.incarnation),
  ]
}

function slot({ kv, prevKv }: Event, path: string, store: StoreReader): SubjectEvent[] {
  const { epoch, instance } = decodeRecord('slot', kv.value)
  if (prevKv && decodeRecord('slot', prevKv.value).epoch === epoch) return []
  const role = roleOf(path)
  const number = Number(instanceOf(path))
  const labels = labelsOf(store, `${role}/${instance}`)
  return [slotEvent('slot.taken', role, instance, { number, epoch }, kv.modRevision, labels)]
}

/** Returns a `slot.free` event for each slot of the process that has not passed to a new holder yet. */
function freedSlotEvents(
  path: string,
  revision: number,
  store: StoreReader,
  wasHeld: (slot: SlotRecord) => boolean,
): SubjectEvent[] {
  const role = roleOf(path)
  return readRecords(store, DEFAULT_NAMESPACE, 'slot', ...role.split('/'))
    .filter(({ record }) => wasHeld(record))
    .map(({ path: slotPath, record: { epoch, instance } }) =>
      slotEvent('slot.free', role, instance, { number: Number(instanceOf(slotPath)), epoch }, revision, {}),
    )
}

type Details = Omit<HandlerEvent, 'id' | 'labels'>

/** By the kind of a timeline entry: a function that returns the entry's handler event, if there is one. */
const ofEntry: Readonly<Record<string, (names: readonly string[], code?: string) => Details | undefined>> = {
  published: (configs) => ({ kind: 'config.published', configs }),
  'process-rejected': ([config = '', instance = '']) => ({ kind: 'config.refused', configs: [config], instance }),
  rollout: ([role = '', ...configs], code) =>
    code === 'done' || code === 'reverted' ? { kind: `rollout.${code}`, role, configs } : undefined,
  host: ([host = ''], code) => (code === 'lost' ? { kind: 'host.lost', host } : undefined),
}

function timelineEvents({ kv }: Event, _path: string, store: StoreReader): SubjectEvent[] {
  const revision = kv.modRevision
  return decodeRecord('event', kv.value).entries.flatMap(({ kind, names = [], code }, at): SubjectEvent[] => {
    const details = names.length > 0 ? ofEntry[kind]?.(names, code) : undefined
    if (!details) return []
    const { host } = details
    const labels = (host && readRecord(store, DEFAULT_NAMESPACE, 'host', host)?.record.labels) || {}
    const event = { ...details, id: `${details.kind}:${revision}:${at}`, revision, labels }
    return [{ subject: host === undefined ? `config/${revision}-${at}` : `host/${host}`, event }]
  })
}

function instanceEvent(kind: string, path: string, revision: number, labels: HandlerEvent['labels']): SubjectEvent {
  const role = roleOf(path)
  const instance = path.slice(role.length + 1)
  return { subject: `instance/${path}`, event: { id: `${kind}:${revision}`, kind, role, instance, labels } }
}

const slotEvent = (
  kind: string,
  role: string,
  instance: string,
  slot: { readonly number: number; readonly epoch: number },
  revision: number,
  labels: HandlerEvent['labels'],
): SubjectEvent => ({
  subject: `slot/${role}/${slot.number}`,
  event: { id: `${kind}:${revision}:${slot.number}`, kind, role, instance, slot, labels },
})

const labelsOf = (store: StoreReader, path: string): HandlerEvent['labels'] =>
  readRecord(store, DEFAULT_NAMESPACE, 'instance', ...path.split('/'))?.record.identity.labels ?? {}
