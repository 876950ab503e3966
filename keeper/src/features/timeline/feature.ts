import { services } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import type { TimelineEntry } from '../../model/records.js'
import { TimelineNotes } from '../../runtime/notes.js'
import type { Feature, Platform } from '../feature.js'
import { eventsService } from './events.js'
import { recorder } from './recorder.js'

export interface TimelineFeature extends Feature {
  refused(fact: ProcessRefusal): void
}

export function timelineFeature(platform: Platform): TimelineFeature {
  const refusals = refusalNotes()
  return {
    services: [{ definition: services.control, handlers: (calls) => eventsService(platform, calls) }],
    controllers: [recorder(platform, platform.memberName), refusals],
    refused: (fact) => refusals.add(fact),
  }
}

export interface ProcessRefusal {
  readonly namespace: string
  readonly name: string
  readonly revision: number
  /** `rejected`: the process applied none of the pushed configs. `failed`: a callback failed on the new value. */
  readonly state: 'rejected' | 'failed'
  readonly instance: string
  readonly reason: string
}

/**
 * Writes config refusals to the timeline, because acks are not stored. The refusals of one revision are one line,
 * and a second has at most `rejectionsPerSecond` lines.
 */
export const refusalNotes = (batchMs = 1_000): TimelineNotes<ProcessRefusal> =>
  new TimelineNotes('refusals', batchMs, (facts, dropped) => {
    const entries = linesOf(facts)
    const shown = entries.slice(0, limits.rejectionsPerSecond)
    const left = entries.length - shown.length + dropped
    return left > 0 ? [...shown, { kind: 'process-rejected', text: `and ${left} more refusals: keeper ledger` }] : shown
  })

const linesOf = (facts: readonly ProcessRefusal[]): TimelineEntry[] =>
  [...groupBy(facts, ({ name, revision, state }) => `${name} ${revision} ${state}`).values()].map(lineOf)

function lineOf(facts: readonly [ProcessRefusal, ...ProcessRefusal[]]): TimelineEntry {
  const [{ name, revision, state, reason }] = facts
  const instances = [...new Set(facts.map(({ instance }) => instance))]
  const verb = state === 'rejected' ? 'rejected' : 'failed on'
  const text = `${briefList(instances)} ${verb} ${name} r${revision}${reason === '' ? '' : `: ${reason}`}`
  return { kind: `process-${state}`, text, names: [name, ...instances], about: name, reason }
}
