import type {
  AutomationView__Output,
  ChangeSetView__Output,
  HostsResponse__Output,
  KeyReport__Output,
  LedgerRow__Output,
  MemberStatus__Output,
  PendingSet__Output,
  ProcessEntry__Output,
  RoleSummary__Output,
  StatusResponse__Output,
} from '@keeper/proto'
import { asKeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { problemOf, worstFirst } from '../../model/problems/list.js'
import { problemOfView } from '../../model/problems/wire.js'
import type { Problem } from '../../model/records/problem.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { type VersionGroup, versionGroups } from '../../model/versions.js'
import { type Client, withNumbers } from './client.js'
import type { ListName, ShownRollout, TimelineEvent } from './types.js'

/** The gRPC responses from which all live views are computed. */
export interface Facts {
  readonly nowMs: number
  /** The lists that could not be read. They are empty here. */
  readonly unknown: readonly ListName[]
  readonly status: StatusResponse__Output
  readonly members: readonly MemberStatus__Output[]
  readonly versions: readonly VersionGroup[]
  /** Members that have processes and did not report their state. */
  readonly unreachable: ReadonlySet<string>
  readonly processes: readonly ProcessEntry__Output[]
  readonly roles: readonly RoleSummary__Output[]
  readonly ledger: readonly LedgerRow__Output[]
  readonly keys: readonly KeyReport__Output[]
  readonly automation: AutomationView__Output | undefined
  readonly pending: readonly PendingSet__Output[]
  readonly fleet: HostsResponse__Output | undefined
  readonly rollouts: readonly ShownRollout[]
  /** Newest first, as are `events`. */
  readonly changeSets: readonly ChangeSetView__Output[]
  readonly events: readonly TimelineEvent[]
  /** The keeper's open problems, plus one if a request for these facts failed. */
  readonly problems: readonly Problem[]
}

/** `brief` leaves out the processes and the ledger, which are most of the work. */
export type Depth = 'brief' | 'whole'

/** Collects the facts. It tolerates failed requests, because the page matters most when some keepers are down. */
export async function readFacts(client: Client, nowMs: number, depth: Depth): Promise<Facts> {
  const status = await client.call('cluster', 'Status', {})
  const unread: string[] = []
  const failed = (thrown: unknown): undefined => {
    const { code, message } = asKeeperError(thrown)
    // A missing permission is expected and is not reported.
    if (code !== 'E_PERMISSION') unread.push(message)
  }
  const ask = async <Answer>(isPossible: boolean, call: () => Promise<Answer>): Promise<Answer | undefined> =>
    isPossible ? call().catch(failed) : undefined
  // Roles and samples exist only in the default namespace.
  const hasRoles = client.namespace === DEFAULT_NAMESPACE
  const [members, list, ledger, events, automation, pending, changeSets, rollouts, fleet, listed] = await Promise.all([
    ask(true, () => client.call('members', 'List', { orOld: true })),
    ask(depth === 'whole', () => client.call('operations', 'List', { orOld: true, withReaders: true })),
    ask(depth === 'whole', () => client.call('configs', 'Ledger', { orOld: true })),
    client.events(0, limits.consoleRecentEvents).catch(failed),
    ask(hasRoles, () => client.call('operations', 'Automation', { orOld: true })),
    ask(true, () => client.call('control', 'Pending', { orOld: true })),
    ask(true, () => client.call('control', 'ChangeSets', { limit: limits.consoleRecentChanges, orOld: true })),
    ask(hasRoles, () => client.call('rollouts', 'List', { orOld: true })),
    ask(hasRoles, () => client.call('deploy', 'Hosts', { orOld: true })),
    ask(true, () => client.call('problems', 'List', {})),
  ])
  const incomplete = unread.slice(0, 1).map((reason) => problemOf('unread', status.memberName, { reason }))
  const lists = {
    pending,
    ...(depth === 'whole' && { processes: list, ledger }),
    ...(hasRoles && { rollouts, hosts: fleet }),
  }
  return {
    nowMs,
    unknown: Object.entries(lists).flatMap(([name, answer]) => (answer ? [] : (name as ListName))),
    status,
    members: members?.members ?? [],
    versions: versionGroups(members, fleet?.hosts),
    unreachable: new Set([list, ledger].flatMap((answer) => answer?.unreachableMembers ?? [])),
    processes: list?.processes ?? [],
    roles: list?.roles ?? [],
    ledger: ledger?.rows ?? [],
    keys: ledger?.keys ?? [],
    automation,
    fleet,
    pending: pending?.sets ?? [],
    rollouts: rollouts?.rollouts.map((one) => ({ ...withNumbers(one), stateMs: Number(one.stateMs) })) ?? [],
    changeSets: changeSets?.sets ?? [],
    events: events ?? [],
    problems: worstFirst([...(listed?.problems.map(problemOfView) ?? []), ...incomplete]),
  }
}
