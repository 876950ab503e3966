/** A program that crashes under `keeper exec` and is not started again opens no problem. Only the timeline has it. */

import { roleOf } from '../../model/process.js'
import { roleOfFile } from '../../model/role.js'
import { isBad, processesOf } from '../../model/timeline/folding.js'
import { listProcesses } from '../client/processes.js'
import { followStream } from '../client/repeating.js'
import type { Context } from '../client/types.js'
import type { Changed } from '../client/waiting.js'
import type { EventLine } from '../output/timeline-view.js'

/** Describes a process that the change is meant for, that has crashed since, and that is not back. */
export async function crashAfter(context: Context, changed: Changed): Promise<string | undefined> {
  const exits = (await eventsAfter(context, Number(changed.revision))).filter(
    (event) => event.kind === 'left' && isBad(event),
  )
  if (exits.length === 0) return undefined
  const [isConcerned, { processes }] = await Promise.all([
    concernedRoles(context, changed),
    listProcesses(context, { target: '' }),
  ])
  const present = new Set(processes.map(({ role, name }) => `${role}/${name}`))
  for (const exit of exits) {
    const path = processesOf(exit).find((one) => !present.has(one) && isConcerned(roleOf(one)))
    if (path) return `${path} has ended and is not back: ${exit.reason || exit.text}`
  }
  return undefined
}

async function eventsAfter(context: Context, after: number): Promise<EventLine[]> {
  const { namespace } = context
  const events: EventLine[] = []
  for await (const batch of followStream(
    context,
    'control',
    'Events',
    () => ({ namespace, after }),
    () => false,
  )) {
    events.push(...batch.events.map((one) => ({ ...one, revision: Number(one.revision), wallMs: Number(one.wallMs) })))
    if (batch.caughtUp) break
  }
  return events
}

/** Returns a test of whether a role has its file among the changed configs, or is in the audience of one. */
async function concernedRoles({ client, namespace }: Context, { names }: Changed): Promise<(role: string) => boolean> {
  const changed = new Set(names)
  const { configs } = await client.call('configs', 'List', { namespace })
  // A config for nobody has no labels. `|` separates the values of one label.
  const audiences = configs.flatMap(({ name, audience }) =>
    changed.has(name) && Object.keys(audience).length > 0 ? [audience] : [],
  )
  const allows = (values: string | undefined, value = ''): boolean => values?.split('|').includes(value) ?? true
  return (role) => {
    const [cluster, name] = role.split('/')
    const isInAudience = audiences.some((audience) => allows(audience.cluster, cluster) && allows(audience.role, name))
    return isInAudience || names.some((one) => roleOfFile(one) === role)
  }
}
