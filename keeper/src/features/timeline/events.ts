/** Control.Events: streams the timeline from a revision on, each record once and in order. */

import type { ControlHandlers, EventBatch, EventsRequest__Output, EventView } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { ChangeFlag } from '../../base/change-flag.js'
import { changeSetAt, publishedText } from '../../model/history.js'
import { principalOf } from '../../model/records/access.js'
import { type ChangeSetRecord, KEEPER_AUTHOR } from '../../model/records/config.js'
import { DEFAULT_NAMESPACE, type TimelineEntry } from '../../model/records.js'
import { reasonFor } from '../../model/revert-reasons.js'
import { endingOf } from '../../model/sentences.js'
import { watchRecords } from '../../runtime/record-watch.js'
import { type Caller, type Calls, type Sink, uint } from '../../session/grpc/calls.js'
import { causeOnWire } from '../../session/grpc/cause-on-wire.js'
import { ALL_NAMES, type Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'
import type { Platform } from '../feature.js'
import { type EntryFilter, processFilter } from './process-filter.js'
import { eventsAfter, oldestEvent, startOfLast, startOfLastShown, type TimelineRecord } from './timeline.js'

export function eventsService(platform: Platform, calls: Calls): Pick<ControlHandlers, 'Events'> {
  return { Events: calls.serverStream((request, sink, caller) => streamEvents(platform, request, sink, caller)) }
}

async function streamEvents(
  { member, quorum }: Platform,
  request: EventsRequest__Output,
  sink: Sink<EventBatch>,
  { signal, rights }: Caller,
): Promise<void> {
  const namespace = request.namespace || DEFAULT_NAMESPACE
  const oldSinceMs = await quorum.read({ orOld: request.orOld && !request.follow, signal })
  const { store } = member
  const changes = new ChangeFlag(signal)
  const stop = watchRecords(member, namespace, ['event'], () => changes.note())
  signal.addEventListener('abort', stop, { once: true })
  const byProcess = request.process !== ''
  const filterNow = (): EntryFilter => (byProcess ? processFilter(store, namespace, rights, request) : () => true)
  let passes = filterNow()
  const shown = (one: TimelineRecord): EventView[] => viewsOf(one, store, namespace, rights, passes)
  let after = uint('after', request.after)
  if (after === 0 && request.last > 0)
    // An admin (`all` on all names) sees every record, so no filter is needed to count them.
    after =
      rights.may('all', ALL_NAMES) && !byProcess
        ? startOfLast(store, namespace, request.last)
        : await startOfLastShown(store, namespace, request.last, (one) => shown(one).length > 0)
  let oldest = oldestEvent(store, namespace)
  for (;;) {
    for (let records = eventsAfter(store, namespace, after); records.length > 0;) {
      after = records.at(-1)?.revision ?? after
      sink.send({
        events: records.flatMap(shown),
        byProcess,
        revision: after,
        caughtUp: false,
        oldest,
        oldSinceMs,
      })
      // Only the first batch reports the oldest revision that is kept.
      oldest = 0
      await sink.writable()
      records = eventsAfter(store, namespace, after)
    }
    sink.send({ events: [], revision: after, caughtUp: true, byProcess, oldest, oldSinceMs })
    if (!request.follow) return
    await sink.writable()
    await changes.wait()
    // Rebuild the filter, because the set of processes changes.
    passes = filterNow()
  }
}

/** Filters an entry to the parts that the client may read. */
function shownTo(rights: Rights, entry: TimelineEntry, changeSet: () => ChangeSetRecord | undefined): TimelineEntry[] {
  const { kind, about, names = [], author = 'a keeper' } = entry
  if (kind === 'secret') return rights.may('read', `secret:${names[0]}`) ? [entry] : []
  if (kind === 'token') return rights.may('all', ALL_NAMES) ? [entry] : []
  if (kind === 'refused' && principalOf(author) === rights.principal) return [entry]
  // Every client sees the events of the keepers themselves, and problems without a subject.
  if ((kind === 'problem' || kind === 'resolved') && about === undefined) return [entry]
  if (kind === 'member' || kind === 'leader' || kind === 'gap' || rights.may('read', about ?? '')) return [entry]
  // The entry has no single subject, so show only the configs among its names that the client may read.
  const readable = about === undefined ? names.filter((name) => name.includes('/') && rights.may('read', name)) : []
  if (readable.length === 0) return []
  if (readable.length === names.length) return [entry]
  const some = `${briefList(readable)} and others`
  const set = kind === 'published' ? changeSet() : undefined
  return [{ ...entry, names: readable, text: set ? publishedText(set, some) : `${some}, by ${author}` }]
}

/** Hides why a change was reverted, if the reason quotes a process of another team. */
function withReason(rights: Rights, store: StoreReader, entry: TimelineEntry): TimelineEntry {
  const { kind, code, reason } = entry
  // In other entries, a keeper's reason is only about the entry's own subject.
  const isOfChange = code === 'reverted' || kind === 'published' || kind === 'held' || kind === 'secret'
  const author = isOfChange ? (entry.author ?? KEEPER_AUTHOR) : undefined
  return { ...entry, reason: reasonFor(rights, store, { author, reason }) }
}

const viewsOf = (
  { revision, record }: TimelineRecord,
  store: StoreReader,
  namespace: string,
  rights: Rights,
  passes: EntryFilter,
): EventView[] =>
  record.entries
    .flatMap((entry) => shownTo(rights, entry, () => changeSetAt(store, revision, namespace)))
    .filter((entry) => passes(entry, revision))
    .map((entry) => viewOf(withReason(rights, store, entry), revision, record.wallMs))

function viewOf(entry: TimelineEntry, revision: number, wallMs: number): EventView {
  const { kind, text, author = '', reason = '', source = '', names = [], changeSet = '', code = '', about = '' } = entry
  const ending = endingOf(entry) ?? ''
  const hasCause = entry.cause !== undefined || (ending !== '' && reason !== '')
  const cause = hasCause ? causeOnWire(entry) : null
  return {
    revision,
    wallMs,
    kind,
    text,
    author,
    reason,
    source,
    names: [...names],
    changeSet,
    code,
    about,
    ending,
    cause,
  }
}
