import { type ClusterHandlers, type InstanceView, type OperationsHandlers, services } from '@keeper/proto'
import { matches } from '../../model/audience.js'
import { parseSelector } from '../../model/selector.js'
import type { Calls } from '../../session/grpc/calls.js'
import type { Feature, Platform } from '../feature.js'
import { HealthCounts } from './health-counts.js'
import { type ListSources, listProcesses, listSessions } from './list.js'
import { roleMetrics } from './role-metrics.js'

/** The one list of processes that `keeper ps` and the console read. */
export function processesFeature(platform: Platform, sources: ListSources): Feature {
  const context = { ...platform, ...sources }
  const operations = (calls: Calls): Pick<OperationsHandlers, 'List'> => ({
    List: calls.unary((request, caller) => listProcesses(context, request, caller)),
  })
  const cluster = (calls: Calls): Pick<ClusterHandlers, 'Instances'> => ({
    Instances: calls.unary(async ({ namespace, cluster, role }) => {
      const { instances, unreachableMembers } = await listSessions(context, namespace, '')
      const selector =
        cluster || role ? parseSelector({ ...(cluster && { cluster }), ...(role && { role }) }) : undefined
      const isWanted = ({ identity }: InstanceView): boolean =>
        !selector || matches(selector.labels, { cluster: identity?.cluster ?? '', role: identity?.role ?? '' })
      return { instances: instances.filter(isWanted), unreachableMembers }
    }),
  })
  const counts = new HealthCounts(platform.member.store)
  return {
    controllers: [counts],
    services: [
      { definition: services.operations, handlers: operations },
      { definition: services.cluster, handlers: cluster },
    ],
    metrics: roleMetrics(platform, counts),
  }
}
