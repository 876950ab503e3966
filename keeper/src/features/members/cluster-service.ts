import type { ClusterHandlers, HeldName, StatusResponse } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { lastBackupMs } from '../../model/backup.js'
import { readHostStops } from '../../model/placements.js'
import { readMoves, readPaths, readRecords } from '../../model/read.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import { closureText } from '../../model/records/tree-move.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { Calls } from '../../session/grpc/calls.js'
import { wireStatus } from '../../session/grpc/wire-status.js'
import { AddressBook } from '../../session/hub/endpoints.js'
import type { HubStats, SessionHub } from '../../session/hub/hub.js'
import type { Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'
import type { ConfigStatus } from '../config/types.js'
import type { Platform } from '../feature.js'
import type { Agreement } from './agreement.js'

export interface ClusterContext extends Platform {
  readonly hub: Pick<SessionHub, 'nameOf' | 'sessions' | 'stats'>
  /** Reports the startup settings in which the members differ. */
  readonly agreement: Pick<Agreement, 'disagreements'>
  /** Warnings about this keeper, such as a certificate that expires soon. */
  readonly warnings: () => readonly string[]
  readonly configStatus: (namespace: string) => ConfigStatus
  /** The age at which a backup is too old; 0 if none is. */
  readonly backupMaxAgeMs: number
  /** 0 without an HTTP port. */
  readonly httpPort: number
}

/** keeper.v1.Cluster: the status of this member. */
export function clusterService(context: ClusterContext, calls: Calls): Pick<ClusterHandlers, 'Status' | 'Identify'> {
  return {
    Identify: calls.unary(async ({ tokenHash }) => {
      const { identity } = context.member.status()
      const isKnown = tokenHash !== '' && (await context.access.knowsToken(tokenHash))
      const endpoints = isKnown ? new AddressBook(context.member.store, identity.memberId).all() : []
      const isTokenUnknown = tokenHash !== '' && !isKnown
      return { clusterId: identity.clusterId, isTokenUnknown, endpoints, release: context.version.replace(/\+.*/, '') }
    }),
    Status: calls.unary(async (request, { rights }) => {
      const failing = await context.controllers.warnings()
      return status(context, request.namespace || DEFAULT_NAMESPACE, failing, rights)
    }),
  }
}

function status(
  context: ClusterContext,
  namespace: string,
  failing: readonly string[],
  rights: Rights,
): StatusResponse {
  const { store } = context.member
  const { identity, ...raft } = context.member.status()
  const closed = readMoves(store).flatMap(({ root, closure }) =>
    closure && rights.may('read', `zk:${root}`) ? closureText(root, closure) : [],
  )
  const agents = readPaths(store, DEFAULT_NAMESPACE, 'instance', AGENT_ROLE)
  return {
    version: context.version,
    clusterId: identity.clusterId,
    storeEpoch: identity.storeEpoch,
    memberName: context.memberName,
    memberId: identity.memberId,
    role: raft.role,
    term: raft.term,
    // Member id 0 means that no leader is known.
    leader: raft.leader === 0 ? '' : context.hub.nameOf(raft.leader),
    commitIndex: raft.commitIndex,
    appliedIndex: raft.appliedIndex,
    flushedIndex: raft.flushedIndex,
    systemRevision: store.revision('system'),
    userRevision: store.revision('user'),
    stateHash: store.hash(),
    condition: raft.condition,
    trouble: raft.trouble && raft.trouble.clients !== 'stay' ? raft.trouble.reason : '',
    sessions: context.hub.stats().sessionsEverywhere,
    sessionsHere: connectedHere(context.hub.stats()),
    agents: agents.length,
    agentsHere: agents.filter((path) => context.hub.sessions.at(path)?.connected).length,
    ...context.configStatus(namespace),
    warnings: [...context.warnings(), ...failing],
    noLeaderSinceMs: context.quorum.lostSince,
    waitsFor: raft.leader === 0 ? context.quorum.silent().map((id) => context.hub.nameOf(id)) : [],
    stopped: stopsOf(store, namespace),
    // The zxid is 0 until ZooKeeper's tree is written for the first time.
    zookeeper: store.tree.zxid > 0 ? { ...store.tree.size(), zxid: store.tree.zxid, closed } : null,
    logBytes: raft.logBytes,
    bytesInUse: store.bytesInUse(),
    startedUnixMs: context.startedUnixMs,
    disagreements: context.agreement.disagreements().map(({ code, text }) => wireStatus(new KeeperError(code, text))),
    lastBackupMs: lastBackupMs(store, identity.storeEpoch),
    backupMaxAgeMs: context.backupMaxAgeMs,
    clusterVersion: store.clusterVersion(),
    wallMs: Math.round(context.clock.wall()),
    httpPort: context.httpPort,
    alarms: [...raft.alarms],
    freeBytes: Number.isFinite(raft.freeBytes) ? raft.freeBytes : 0,
  }
}

/** The processes that operators have stopped: by `keeper stop`, or on a host. */
function stopsOf(store: StoreReader, namespace: string): HeldName[] {
  const byKeepers = readRecords(store, namespace, 'stopped')
    // A stop by an agent only drains one process. It is not an operator's stop.
    .filter(({ record }) => !record.byAgent)
    .map(({ path, record: { author, reason, wallMs } }) => ({ name: path, action: 'stop', author, reason, wallMs }))
  const onHosts = (namespace === DEFAULT_NAMESPACE ? readHostStops(store) : [])
    .filter(({ path }) => !byKeepers.some(({ name }) => name === path))
    .map(({ path, host, wallMs }) => ({
      name: path,
      action: 'stop',
      author: `somebody on ${host}`,
      reason: 'keeper agent stop',
      wallMs,
    }))
  return [...byKeepers, ...onHosts]
}

/** Counts the processes connected to this member. A stream whose hello frame is still queued does not count. */
const connectedHere = ({ streams, hellosWaiting, sessions }: HubStats): number =>
  Math.min(streams - hellosWaiting, sessions)
