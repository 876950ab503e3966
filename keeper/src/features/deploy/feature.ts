import type { Used } from '@keeper/agent'
import type { PlacementView } from '@keeper/proto'
import { services } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { AGENT_ROLE, isSilent } from '../../model/records/deploy.js'
import type { Crowding } from '../../model/records/problem.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { Wait } from '../../model/verdict/types.js'
import { agentTooOld, outdatedOf } from '../../model/versions.js'
import { Leading } from '../../runtime/controller.js'
import type { Rights } from '../../session/rights.js'
import type { Session } from '../../session/stream/session.js'
import type { GuardedChange } from '../access/types.js'
import type { Feature, Platform } from '../feature.js'
import type { Deployments } from '../rollout/types.js'
import { readHosts } from './fleet.js'
import { endHostStops } from './host-stops.js'
import { loginFor } from './logins.js'
import { maskOfInstance } from './masking.js'
import { sendOrders } from './orders.js'
import { AgentQuestions } from './questions.js'
import { drain, takeReports } from './reports.js'
import { Scheduler } from './scheduler.js'
import { addUsage, deployService, placementViews } from './service.js'
import type { Agent, Agents, DeployOptions } from './types.js'
import { deployments } from './views.js'
import { hostWarnings } from './warnings.js'

export interface DeployFeature extends Feature {
  readonly deployments: Deployments
  readonly agents: Agents
  /** On the leader: by instance path, why its next step must wait. */
  waits(): ReadonlyMap<string, Wait>
  /** On the leader: by role, how its processes are closer together than `place.apart` would place them. */
  crowdedRoles(): ReadonlyMap<string, Crowding>
  /** The resource usage of a host's processes, by path. Rejects like `agents.ask`. */
  usageAt(host: string): Promise<Record<string, Used>>
  /** Starts the instances that were stopped on their hosts. Rejects with E_CONFLICT if one stays stopped. */
  endHostStops(paths: readonly string[]): Promise<void>
  checkChange(change: GuardedChange): readonly string[]
  /** The deployed instances of a target that the client may read. `withUsage` queries their agents. */
  placements(target: string, rights: Rights, withUsage: boolean): Promise<PlacementView[]>
}

export function deployFeature(base: Platform, options: DeployOptions): DeployFeature {
  const platform = { ...base, ...options }
  const { member, hostRule } = platform
  const questions = new AgentQuestions(platform)
  const scheduler = new Leading('scheduler', Scheduler.watches, (scope) => new Scheduler(platform, scope))
  /** Returns the agent behind a session. Its hello frame has already passed the permission check for this host. */
  const agentOf = ({ identity, namespace, rights }: Session): Agent => {
    if (`${identity.cluster}/${identity.role}` !== AGENT_ROLE || namespace !== DEFAULT_NAMESPACE)
      throw new KeeperError('E_PERMISSION', `only a process that joined as ${AGENT_ROLE} may call this`)
    const { instance: host, labels } = identity
    return { host, labels, mayRun: (role) => !hostRule(host, rights.principals).bars(role) }
  }
  return {
    deployments: deployments(platform, (path) => scheduler.current?.waits.get(path)),
    waits: () => scheduler.current?.waits ?? new Map(),
    crowdedRoles: () => scheduler.current?.crowded ?? new Map(),
    agents: {
      agentOf,
      ask: (host, question) => questions.ask(host, question),
      maskOf: (host, path) => maskOfInstance(member.store, options.masks, host, path),
    },
    usageAt: (host) => questions.ask(host, { kind: 'usage' }),
    endHostStops: (paths) => endHostStops(member.store, questions, paths),
    checkChange: (change) => hostWarnings(member.store, hostRule, change),
    async placements(target, rights, withUsage) {
      const views = placementViews(platform, target, rights)
      if (withUsage) await addUsage(questions, views)
      return views
    },
    services: [{ definition: services.deploy, handlers: (calls) => deployService({ ...platform, questions }, calls) }],
    metrics: [
      {
        name: 'keeper_hosts_silent',
        help: 'Hosts whose agent and processes are all silent, without drained ones; the same at every keeper.',
        type: 'gauge',
        read: () => [...readHosts(member.store).values()].filter((host) => isSilent(host) && !host.drained).length,
      },
    ],
    sessions: {
      calls: {
        'agent.follow'(session, following, stream) {
          const [agent, hosts] = [agentOf(session), readHosts(member.store)]
          const { host } = agent
          const outdated = outdatedOf(session.identity)
          if (outdated?.isRefused)
            throw new KeeperError('E_UNSUPPORTED', `${host} gets no orders: ${agentTooOld(outdated)}`)
          if (!hosts.has(host) && hosts.size >= limits.hostsMax)
            throw new KeeperError('E_TOO_MANY', `there are ${limits.hostsMax} hosts already: keeper host remove`)
          questions.attach(host, stream)
          return sendOrders(platform, agent, following, stream)
        },
        'agent.report': (session, body) => takeReports(platform, agentOf(session), session, body),
        'agent.drain': (session, body, { signal }) => drain(platform, agentOf(session), body, signal),
        'agent.login': (session, body) => loginFor(platform, agentOf(session), body),
        'agent.answer': (session, body) => questions.answered(agentOf(session).host, body),
      },
    },
    controllers: [scheduler],
  }
}
