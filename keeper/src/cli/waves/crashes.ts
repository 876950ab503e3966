/** A program that crashes under `keeper exec` and is not started again opens no problem. Only the timeline has it. */

import type { EventsRequest } from '@keeper/proto'
import { isBad, processesOf } from '../../model/timeline/folding.js'
import { listProcesses } from '../client/processes.js'
import { followStream } from '../client/repeating.js'
import type { Context } from '../client/types.js'
import type { EventLine } from '../output/timeline-view.js'
import type { ChangeSet } from '../sites/history.js'

/** Describes a process that reads what `set` has changed, that has crashed since, and that is not back. */
export async function crashAfter(context: Context, set: ChangeSet): Promise<string | undefined> {
  const revision = Number(set.revision)
  const exits = (await eventsOf(context, { after: revision })).filter((event) => event.kind === 'left' && isBad(event))
  if (exits.length === 0) return undefined
  const { processes } = await listProcesses(context, { target: '' })
  const present = new Set(processes.map(({ role, name }) => `${role}/${name}`))
  const lastExits = new Map(exits.flatMap((exit) => processesOf(exit).map((path) => [path, exit])))
  for (const [path, exit] of lastExits) {
    if (present.has(path)) continue
    // The timeline of a process has the changes of its configs, its secrets and its role.
    const own = await eventsOf(context, { after: revision - 1, process: path })
    if (own.some((event) => isOf(set, event))) return `${path} has ended and is not back: ${exit.reason || exit.text}`
  }
  return undefined
}

/** The event of a secret is written after its change set, at a later revision. */
const isOf = ({ revision, secret }: ChangeSet, event: EventLine): boolean =>
  secret ? event.kind === 'secret' && event.names.includes(secret.name) : event.revision === Number(revision)

async function eventsOf(context: Context, request: Pick<EventsRequest, 'after' | 'process'>): Promise<EventLine[]> {
  const { namespace } = context
  const events: EventLine[] = []
  for await (const batch of followStream(
    context,
    'control',
    'Events',
    () => ({ ...request, namespace }),
    () => false,
  )) {
    events.push(...batch.events.map((one) => ({ ...one, revision: Number(one.revision), wallMs: Number(one.wallMs) })))
    if (batch.caughtUp) break
  }
  return events
}
