/** `Operations.List`: one entry for each instance, with its status. */

import type {
  InstanceView,
  ListProcessesRequest__Output,
  PlacementView,
  ProcessEntry,
  ProcessList,
  ProcessView,
} from '@keeper/proto'
import { getOrInsert } from '../../base/maps.js'
import { hasQuorum, runsWantedProgram, uncheckedHealth } from '../../model/health.js'
import { registeredLabels } from '../../model/presence.js'
import { instanceOf, readProcess, readProgramPid, roleOf } from '../../model/process.js'
import { joinProcesses } from '../../model/process-list.js'
import { hasRecord, inOnePass, readAhead } from '../../model/read.js'
import { type FinalStateRecord, labelsOf } from '../../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { parseSelector, selects } from '../../model/selector.js'
import { StatusReader } from '../../model/status/read.js'
import type { LiveRow } from '../../model/status/row.js'
import { reasonWithRefusals, shownHealth } from '../../model/status/status.js'
import { fencedProcesses } from '../../session/fenced.js'
import type { Caller } from '../../session/grpc/calls.js'
import type { SessionHub } from '../../session/hub/hub.js'
import type { Rights } from '../../session/rights.js'
import type { Platform } from '../feature.js'
import { roleSummaries } from './role-metrics.js'
import type { Rows } from './types.js'

export interface ListSources {
  readonly rows: Rows
  readonly hub: Pick<SessionHub, 'nameOf'>
  /** The lifecycle states of a target's processes, without their loads. An empty target means all processes. */
  lifecycles(target: string): ProcessView[]
  placements(target: string, rights: Rights, withUsage: boolean): Promise<PlacementView[]>
}

export type ListContext = Platform & ListSources

/** The `silent` members that have sessions. For the other silent members, only samples and loads are missing. */
const withSessions = (rows: readonly LiveRow[], silent: readonly number[]): number[] =>
  silent.filter((id) => rows.some(({ member }) => member === id))

/** Only the default namespace has sessions. */
const isDefault = (namespace: string): boolean => namespace === '' || namespace === DEFAULT_NAMESPACE

export async function listProcesses(
  context: ListContext,
  request: ListProcessesRequest__Output,
  { rights, signal }: Caller,
): Promise<ProcessList> {
  const { namespace, target, orOld, sessionsOnly, withAgentUsage, withReaders, withoutSession } = request
  const { member, quorum, hub } = context
  // A wrong target is refused here, before a member is asked.
  if (target !== '') parseSelector(target)
  if (!isDefault(namespace)) return {}
  if (sessionsOnly) {
    const { rows, silent } = await context.rows.gather({ target, withDetails: true })
    return {
      processes: joinProcesses({ sessions: sessionViews(context, rows, target) }),
      unreachableMembers: withSessions(rows, silent).map((id) => hub.nameOf(id)),
    }
  }
  const oldSinceMs = await quorum.read({ orOld, signal })
  if (withoutSession) {
    const statuses = new StatusReader(member.store, quorum.moment())
    const all = await context.placements(target, rights, false)
    const placements = all.filter(({ role, name }) => !hasRecord(member.store, 'instance', `${role}/${name}`))
    const processes = joinProcesses({ sessions: [], placements }).map((entry) => withStatus(context, statuses, entry))
    return { processes, oldSinceMs }
  }
  const [gathered, placements] = await Promise.all([
    context.rows.gather({ target, withDetails: true, ...(withReaders && { withReaders }) }),
    context.placements(target, rights, withAgentUsage),
  ])
  const rows = gathered.rows.map((row) => readableBy(rights, row))
  const unreachable = withSessions(rows, gathered.silent)
  const entries = (): ProcessEntry[] => {
    if (target === '') readAhead(member.store, 'instance', 'life')
    const loads = new Map(rows.flatMap(({ path, details }) => (details ? [[path, details.load]] : [])))
    const lifecycles = context.lifecycles(target)
    for (const life of lifecycles) life.load = loads.get(`${life.role}/${life.name}`) ?? 0
    const usage = rows.flatMap(({ details }) => details?.usage ?? [])
    const joined = joinProcesses({ sessions: sessionViews(context, rows, target), lifecycles, placements, usage })
    const listed = new Set(withReaders ? joined.map(({ role, name }) => `${role}/${name}`) : [])
    const readers = rows.filter(({ path, reader }) => withReaders && reader && !listed.has(path))
    const statuses = new StatusReader(member.store, quorum.moment(), rows, unreachable)
    return [
      ...joined.map((entry) =>
        entry.session || entry.life || entry.placement ? withStatus(context, statuses, entry) : entry,
      ),
      ...readers.map(({ path }) => withStatus(context, statuses, { role: roleOf(path), name: instanceOf(path) })),
    ]
  }
  return {
    processes: inOnePass(member.store, entries),
    roles: roleSummaries(member.store).filter(({ role }) => rights.may('read', role)),
    oldSinceMs,
    unreachableMembers: unreachable.map((id) => hub.nameOf(id)),
    membersWithoutUsage: gathered.silent.map((id) => hub.nameOf(id)),
  }
}

/** Leaves out the configs that the client may not read, because a refusal may quote them. */
const readableBy = (rights: Rights, row: LiveRow): LiveRow =>
  row.unapplied ? { ...row, unapplied: row.unapplied.filter(({ name }) => rights.may('read', name)) } : row

function withStatus(
  { member: { store }, quorum }: ListContext,
  statuses: StatusReader,
  entry: ProcessEntry,
): ProcessEntry {
  const process = readProcess(store, `${entry.role}/${entry.name}`)
  // An instance that registered through ZooKeeper's protocol has no health check. It is healthy while a quorum exists.
  const isRegistered = !process.live && entry.life?.labels?.via === registeredLabels.via
  const given = isRegistered && hasQuorum(quorum.moment()) ? uncheckedHealth(Number(entry.life?.startedMs)) : undefined
  const status = statuses.of(process, given)
  const { level, condition, warnings } = status
  return {
    ...entry,
    health: {
      ...shownHealth(status),
      wantedProgram: isRegistered || runsWantedProgram(process, statuses.roleAt(process.path)),
    },
    status: {
      level,
      condition: given ? 'active' : condition,
      reason: reasonWithRefusals(status),
      warnings: [...warnings],
    },
  }
}

/** The sessions from all members, followed by the fenced processes: those that a newer process replaced. */
function sessionViews(context: ListContext, rows: readonly LiveRow[], target: string): InstanceView[] {
  const selector = target === '' ? undefined : parseSelector(target)
  const names = new Map<number, string>()
  const live = rows.flatMap(({ details, connected, member, silentMs = 0 }): InstanceView[] => {
    if (!details) return []
    const { identity, sessionId, startedUnixMs, lagMs, configs, configsCurrent } = details
    const pid = readProgramPid(context.member.store, identity)
    const seen = { eventLoopLagMs: Math.round(lagMs), silentMs: Math.round(silentMs), configs, configsCurrent }
    return [
      {
        identity: { ...identity, pid },
        sessionId,
        connected,
        member: getOrInsert(names, member, () => context.hub.nameOf(member)),
        startedUnixMs,
        ...seen,
      },
    ]
  })
  const fenced = fencedProcesses(context, DEFAULT_NAMESPACE)
  return [
    ...live,
    ...fenced.filter(({ identity }) => !selector || selects(selector, labelsOf(identity))).map(fencedView),
  ]
}

const fencedView = ({ identity, endedWallMs, applied }: FinalStateRecord): InstanceView => ({
  identity,
  fenced: true,
  startedUnixMs: endedWallMs,
  configs: Object.keys(applied).length,
})
