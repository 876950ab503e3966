import type { ListProcessesRequest, ProcessList__Output } from '@keeper/proto'
import { asKeeperError } from '../../base/errors.js'
import { joinProcesses } from '../../model/process-list.js'
import { parseSelector } from '../../model/selector.js'
import type { Context } from './context.js'
import { placementsOf } from './placements.js'

type ListRequest = Pick<ListProcessesRequest, 'orOld' | 'sessionsOnly' | 'withAgentUsage'> & { readonly target: string }

/** The keeper's list of processes, in the natural order of their names. */
export async function listProcesses(context: Context, request: ListRequest): Promise<ProcessList__Output> {
  const { client, namespace } = context
  const list = await client.call('operations', 'List', { ...request, namespace }).catch((thrown: unknown) => {
    if (asKeeperError(thrown).code !== 'E_UNSUPPORTED') throw thrown
    return fromOlderKeeper(context, request).then((parts) => ({ ...parts, roles: [], oldSinceMs: '0' }))
  })
  const { compare } = new Intl.Collator('en', { numeric: true })
  list.processes.sort((a, b) => compare(`${a.role}/${a.name}`, `${b.role}/${b.name}`))
  return list
}

/** Builds the process list from separate calls, for a keeper before 0.12.0, which has no `List` call. */
async function fromOlderKeeper(
  context: Context,
  { target, sessionsOnly }: ListRequest,
): Promise<Omit<ProcessList__Output, 'roles' | 'oldSinceMs'>> {
  const { client, namespace } = context
  const none = { sessions: [], lifecycles: [], placements: [], usage: [] }
  if (sessionsOnly) {
    const { cluster = '', role = '' } = target === '' ? {} : parseSelector(target).labels
    const { instances, unreachableMembers } = await client.call('cluster', 'Instances', {
      namespace,
      cluster,
      role,
    })
    return { processes: joinProcesses({ ...none, sessions: instances }), unreachableMembers, membersWithoutUsage: [] }
  }
  const [lifecycles, usage, placements] = await Promise.all([
    client.call('operations', 'Processes', { namespace, target }),
    client.call('telemetry', 'Usage', { namespace, target }),
    placementsOf(context, target, true),
  ])
  const processes = joinProcesses({ ...none, lifecycles: lifecycles.processes, usage: usage.processes, placements })
  return { processes, unreachableMembers: [], membersWithoutUsage: usage.unreachableMembers }
}
