import type { PlacementView } from '@keeper/proto'
import { services } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { AGENT_ROLE, agentsSince, isSilent } from '../../model/records/deploy.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { Leading } from '../../runtime/controller.js'
import type { Rights } from '../../session/rights.js'
import type { Session } from '../../session/stream/session.js'
import type { Change } from '../access/types.js'
import type { Feature, Platform } from '../feature.js'
import type { Deployments } from '../rollout/types.js'
import { requireDataKnown } from './data-service.js'
import { readHosts } from './fleet.js'
import { type FillSecrets, loginFor } from './logins.js'
import { sendOrders } from './orders.js'
import { Questions } from './questions.js'
import { drain, takeReports } from './reports.js'
import { Scheduler } from './scheduler.js'
import { addUsage, deployService, placementViews } from './service.js'
import { deployments } from './views.js'

export interface DeployFeature extends Feature {
  readonly deployments: Deployments
  /** Throws for a role that some member would run wrongly. */
  checkChange(change: Change): void
  /** The deployed names of a target that the client may read. `withUsage` asks their agents. */
  placements(target: string, rights: Rights, withUsage: boolean): Promise<PlacementView[]>
}

/** Places the processes of roles on hosts, and tells their agents. */
export function deployFeature(platform: Platform, fillSecrets: FillSecrets): DeployFeature {
  const { member } = platform
  const questions = new Questions(platform)
  const scheduler = new Leading('scheduler', Scheduler.watches, (scope) => new Scheduler(platform, scope))
  /** The hello of a session has proven that it may be the agent of this host. */
  const hostOf = ({ identity, namespace }: Session): string => {
    if (`${identity.cluster}/${identity.role}` !== AGENT_ROLE || namespace !== DEFAULT_NAMESPACE)
      throw new KeeperError('E_PERMISSION', `only a process that joined as ${AGENT_ROLE} may call this`)
    if (member.store.clusterVersion() < agentsSince)
      throw new KeeperError('E_UNSUPPORTED', 'agents wait until every keeper is upgraded')
    return identity.instance
  }
  return {
    deployments: deployments(platform, (path) => scheduler.current?.waits.get(path)),
    checkChange: (change) => requireDataKnown(member.store, change),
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
          const [host, hosts] = [hostOf(session), readHosts(member.store)]
          if (!hosts.has(host) && hosts.size >= limits.hostsMax)
            throw new KeeperError('E_TOO_MANY', `there are ${limits.hostsMax} hosts already: keeper host forget`)
          questions.attach(host, stream)
          return sendOrders(platform, { host, labels: session.identity.labels }, following, stream)
        },
        'agent.report': (session, body) => takeReports(platform, hostOf(session), session, body),
        'agent.drain': (session, body, { signal }) => drain(platform, hostOf(session), body, signal),
        'agent.login': (session, body) => loginFor(platform, fillSecrets, hostOf(session), body),
        'agent.answer': (session, body) => questions.answered(hostOf(session), body),
      },
    },
    controllers: [scheduler],
  }
}
