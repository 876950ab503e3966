/** Stands in for the verdict of keepers up to 0.13.0, which give none. */

import type { ChangeVerdict__Output, EventsRequest, FollowView__Output, PlacementView__Output } from '@keeper/proto'
import { isBad, processesOf } from '../../model/timeline/folding.js'
import type { EventLine } from '../output/timeline-view.js'
import { summary } from '../output/wait-view.js'
import type { ChangeSet } from '../sites/history.js'
import { neededOf } from './following.js'
import { listProcesses } from './processes.js'
import { followStream } from './repeating.js'
import type { Context } from './types.js'
import type { Wait } from './waiting.js'

export type Verdict = Pick<ChangeVerdict__Output, 'state' | 'cause' | 'reason' | 'role'>

/** Such a keeper cannot say who was sick before. So ill health counts only if its problem suspects the change. */
export async function olderVerdict(
  context: Context,
  set: ChangeSet | undefined,
  view: FollowView__Output,
  wait: Wait,
  isFinal: boolean,
): Promise<Verdict> {
  const as = (state: string, reason = summary(view), role = ''): Verdict => ({ state, reason, role, cause: '' })
  const { problems } = await context.client.call('problems', 'List', { namespace: context.namespace })
  const problem = problems.find(
    ({ kind, suspects }) => kind !== 'slow' && suspects.some(({ revision }) => revision === set?.revision),
  )
  if (problem) return as('bad', `is a suspect of: ${problem.title} ${problem.detail}`, problem.role)
  const refused = view.rejected + view.failed
  if (
    refused > Math.max(0, view.processes - neededOf(view.processes, wait)) ||
    view.unbridged.some(({ failed }) => failed)
  )
    return as('bad')
  if (!isFinal || view.waiting > 0 || (view.settling?.deploying && !view.settling.unhealthy && !view.enough))
    return as('pending')
  const crash = set && (await crashAfter(context, set))
  return crash ? as('bad', crash) : as(view.enough ? 'good' : 'inconclusive')
}

/** For a keeper that reports no health: why a restarted process fails. Two restarts count as a crash loop. */
export const olderFault = ({ state, reason, restarts, exits }: PlacementView__Output): string | undefined =>
  state === 'failed' ? reason : restarts >= 2 ? exits.at(-1)?.reason : undefined

/** Describes a process that reads what `set` has changed, that has crashed since, and that is not back. */
async function crashAfter(context: Context, set: ChangeSet): Promise<string | undefined> {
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
