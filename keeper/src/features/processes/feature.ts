import { type OperationsHandlers, services } from '@keeper/proto'
import type { Calls } from '../../session/grpc/calls.js'
import type { Feature, Platform } from '../feature.js'
import { HealthCounts } from './health-counts.js'
import { type ListSources, listProcesses } from './list.js'
import { roleMetrics } from './role-metrics.js'
import type { NotHealthy } from './types.js'

/** The one list of processes that `keeper ps` and the console read. */
export function processesFeature(
  platform: Platform,
  sources: ListSources,
): Feature & { readonly notHealthy: NotHealthy } {
  const context = { ...platform, ...sources }
  const operations = (calls: Calls): Pick<OperationsHandlers, 'List'> => ({
    List: calls.unary((request, caller) => listProcesses(context, request, caller)),
  })
  const counts = new HealthCounts(platform.member.store)
  return {
    notHealthy: (moment) => counts.notHealthy(moment),
    controllers: [counts],
    services: [{ definition: services.operations, handlers: operations }],
    metrics: roleMetrics(platform, counts),
  }
}
