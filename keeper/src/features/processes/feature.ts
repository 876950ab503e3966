import type {
  ClusterHandlers,
  InstanceView,
  ListProcessesRequest__Output,
  OperationsHandlers,
  PlacementView,
  ProcessHealth,
  ProcessList,
  ProcessUsage,
  ProcessView,
} from '@keeper/proto'
import { services } from '@keeper/proto'
import { type Moment, NOT_CHECKED, readHealth, runsWantedProgram } from '../../model/health.js'
import { registeredLabels } from '../../model/presence.js'
import { pathOf, readProcess, roleOf } from '../../model/process.js'
import { joinProcesses } from '../../model/process-list.js'
import { readRecord } from '../../model/read.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import type { FinalStateRecord, ProcessIdentity } from '../../model/records/process.js'
import { labelsOf } from '../../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { readRole } from '../../model/role.js'
import type { ProcessSelector } from '../../model/selector.js'
import { parseSelector, selects } from '../../model/selector.js'
import { fencedProcesses } from '../../session/fenced.js'
import type { Caller, Calls } from '../../session/grpc/calls.js'
import type { SessionHub } from '../../session/hub/hub.js'
import type { Rights } from '../../session/rights.js'
import type { InstanceEntry } from '../../session/types.js'
import type { StoreReader } from '../../store/types.js'
import type { Feature, Platform } from '../feature.js'
import { HealthCounts } from './health-counts.js'
import { roleMetrics, roleSummaries } from './role-metrics.js'

/** Other features' data about the processes of a target. An empty target means all processes. */
export interface ProcessSources {
  readonly hub: Pick<SessionHub, 'clusterInstances' | 'nameOf'>
  /** The lifecycle states of the processes. */
  lifecycles(target: string): Promise<{ processes: ProcessView[]; unreachableMembers: string[] }>
  placements(target: string, rights: Rights, withUsage: boolean): Promise<PlacementView[]>
  usage(target: string): Promise<{ processes: ProcessUsage[]; unreachableMembers?: string[] }>
}

/** The one list of processes that `keeper ps`, `keeper instances` and the console read. */
export function processesFeature(platform: Platform, sources: ProcessSources): Feature {
  const operations = (calls: Calls): Pick<OperationsHandlers, 'List'> => ({
    List: calls.unary((request, caller) => list(platform, sources, request, caller)),
  })
  const cluster = (calls: Calls): Pick<ClusterHandlers, 'Instances'> => ({
    Instances: calls.unary(({ namespace, cluster, role }) => {
      const labels = { ...(cluster && { cluster }), ...(role && { role }) }
      const selector = cluster || role ? { ...parseSelector(labels), withAgents: true } : undefined
      return sessions(platform, sources, namespace, selector)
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

async function list(
  platform: Platform,
  sources: ProcessSources,
  { namespace, target, orOld, sessionsOnly, withAgentUsage }: ListProcessesRequest__Output,
  { rights, signal }: Caller,
): Promise<ProcessList> {
  const selector = target === '' ? undefined : parseSelector(target)
  // Only the default namespace has roles and samples.
  // `isWhole` adds lifecycles, placements, usage and health to the sessions.
  const isWhole = !sessionsOnly && ['', DEFAULT_NAMESPACE].includes(namespace)
  const oldSinceMs = isWhole ? await platform.quorum.read({ orOld, signal }) : 0
  const [{ instances, unreachableMembers }, lifecycles, placements, usage] = await Promise.all([
    sessions(platform, sources, namespace, selector),
    isWhole ? sources.lifecycles(target) : undefined,
    isWhole ? sources.placements(target, rights, withAgentUsage) : [],
    isWhole ? sources.usage(target) : undefined,
  ])
  const processes = joinProcesses({
    sessions: instances,
    lifecycles: lifecycles?.processes ?? [],
    placements,
    usage: usage?.processes ?? [],
  })
  const moment = platform.quorum.moment()
  return {
    processes: processes.map((entry) =>
      isWhole && (entry.session || entry.life || entry.placement)
        ? { ...entry, health: healthView(platform.member.store, `${entry.role}/${entry.name}`, entry.life, moment) }
        : entry,
    ),
    roles: isWhole ? roleSummaries(platform.member.store).filter(({ role }) => rights.may('read', role)) : [],
    oldSinceMs,
    unreachableMembers,
    membersWithoutUsage: [...new Set([lifecycles, usage].flatMap((part) => part?.unreachableMembers ?? []))],
  }
}

function healthView(store: StoreReader, path: string, life: ProcessView | null, moment: Moment): ProcessHealth {
  const [process, role] = [readProcess(store, path), readRole(store, roleOf(path))]
  // An instance that registered through ZooKeeper's protocol has no health check. It is healthy while a quorum exists.
  if (!process.live && life?.labels?.via === registeredLabels.via) {
    // Without a quorum, `ledSinceMs` is infinite.
    const withoutQuorum = moment.ledSinceMs > moment.nowMs ? readHealth(store, process, moment, role) : undefined
    return {
      state: 'healthy',
      reason: NOT_CHECKED,
      sinceMs: life.startedMs ?? 0,
      ...withoutQuorum,
      wantedProgram: true,
    }
  }
  return { ...readHealth(store, process, moment, role), wantedProgram: runsWantedProgram(process, role) }
}

/** Lists the sessions from all members, followed by the fenced processes: those that a newer process replaced. */
async function sessions(
  platform: Platform,
  { hub }: ProcessSources,
  asked: string,
  selector: ProcessSelector | undefined,
): Promise<{ instances: InstanceView[]; unreachableMembers: string[] }> {
  const namespace = asked || DEFAULT_NAMESPACE
  const isWanted = ({ identity }: { identity: ProcessIdentity }): boolean =>
    !selector || selects(selector, labelsOf(identity))
  const { rows, unreachable } = await hub.clusterInstances()
  const live = rows.filter((entry) => entry.namespace === namespace && isWanted(entry))
  const fenced = fencedProcesses(platform, namespace).filter(isWanted)
  return {
    instances: [
      ...live.map((entry) => viewOf(withProgramPid(platform.member.store, entry), hub.nameOf(entry.member))),
      ...fenced.map(fencedView),
    ],
    unreachableMembers: unreachable.map((member) => hub.nameOf(member)),
  }
}

/** Replaces the agent's pid by the program's, in a session that an agent keeps for a program without the SDK. */
function withProgramPid(store: StoreReader, entry: InstanceEntry): InstanceEntry {
  const { identity, namespace } = entry
  const { host, deployed } = identity.labels
  const agent = deployed && readRecord(store, namespace, 'instance', `${AGENT_ROLE}/${host}`)?.record.identity
  if (!agent || agent.pid !== identity.pid || agent.host !== identity.host) return entry
  const pid = readRecord(store, namespace, 'run', pathOf(identity))?.record.pid ?? 0
  return { ...entry, identity: { ...identity, pid } }
}

const viewOf = (entry: InstanceEntry, member: string): InstanceView => ({
  identity: entry.identity,
  sessionId: entry.sessionId.toString(),
  connected: entry.connected,
  member,
  startedUnixMs: entry.startedUnixMs,
  eventLoopLagMs: Math.round(entry.lagMs),
  silentMs: Number.isFinite(entry.silentMs) ? Math.round(entry.silentMs) : 0,
  configs: entry.configs,
  configsCurrent: entry.configsCurrent,
})

const fencedView = ({ identity, endedWallMs, applied }: FinalStateRecord): InstanceView => ({
  identity,
  fenced: true,
  startedUnixMs: endedWallMs,
  configs: Object.keys(applied).length,
})
