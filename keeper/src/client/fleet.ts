/** Fetches the lists of keepers, hosts and processes. The functions `…IfKnown` return undefined if their call fails. */

import type {
  HostsResponse__Output,
  ListProcessesRequest,
  MembersResponse__Output,
  ProcessList__Output,
} from '@keeper/proto'
import type { Asking, ClientContext } from './types.js'

export const membersIfKnown = ({
  client,
}: Pick<ClientContext, 'client'>): Promise<MembersResponse__Output | undefined> =>
  client.call('members', 'List', { orOld: true }).catch(() => undefined)

export const hostsIfKnown = ({ client, namespace }: Asking): Promise<HostsResponse__Output | undefined> =>
  client.call('deploy', 'Hosts', { namespace, orOld: true }).catch(() => undefined)

type ListRequest = Pick<ListProcessesRequest, 'orOld' | 'withAgentUsage' | 'withoutSession'> & {
  readonly target: string
}

/** The keeper's list of processes, in the natural order of their names. */
export async function listProcesses(context: ClientContext, request: ListRequest): Promise<ProcessList__Output> {
  const { client, namespace } = context
  const list = await client.call('operations', 'List', { ...request, namespace })
  const { compare } = new Intl.Collator('en', { numeric: true })
  list.processes.sort((a, b) => (a.role === b.role ? compare(a.name, b.name) : compare(`${a.role}/`, `${b.role}/`)))
  return list
}
