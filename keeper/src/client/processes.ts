import type { ListProcessesRequest, ProcessList__Output } from '@keeper/proto'
import type { ClientContext } from './types.js'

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
