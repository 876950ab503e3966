/** ZooKeeper's four-letter words (`ruok`, `mntr`, …), in the formats that clients and monitoring parse. */

import type { Socket } from 'node:net'
import { limits } from '../../base/limits.js'
import type { Platform } from '../feature.js'
import type { Credentials } from './credentials.js'
import type { SessionLease } from './liveness.js'
import type { ConnectedClient } from './lockout-check.js'
import { type SessionPaths, sessionDump, watchesByPath, watchesBySession } from './path-listings.js'
import type { Meter, Traffic } from './traffic.js'
import type { ZnodeWatches } from './watches.js'
import { hexOf, Op } from './wire.js'

export interface ConnectionFigures {
  readonly socket: Socket
  readonly meter: Meter
  readonly session: SessionLease | undefined
  /** When the connection opened, by the monotonic clock. */
  readonly openedAt: number
  /** Requests that have arrived and have no answer yet. */
  readonly queued: number
}

export interface WordContext extends Pick<Platform, 'member' | 'clock' | 'version' | 'startedUnixMs'> {
  readonly port: number
  readonly timeoutMsMax: number
  readonly isTls: boolean
  readonly requestBytesMax: number
  readonly watches: ZnodeWatches
  readonly traffic: Traffic
  connections(): readonly ConnectionFigures[]
  clients(): Iterable<ConnectedClient>
}

/** Decodes a connection's first length field as a four-letter word; undefined if it is none. */
export function wordOf(length: number): string | undefined {
  const word = String.fromCharCode(length >>> 24, (length >>> 16) & 255, (length >>> 8) & 255, length & 255)
  return /^[a-z]{4}$/.test(word) ? word : undefined
}

/**
 * Returns a version in ZooKeeper's format. Clients choose their features by the number, and some parse the date.
 * go-zookeeper takes only letters, digits, dots and hyphens.
 */
const versionOf = ({ version }: WordContext): string =>
  `3.8.0-keeper-${version.replace(/[^a-z\d.]+/gi, '-')}, built on 01/01/1970 00:00 UTC`

function modeOf({ member }: WordContext): string {
  const { role, identity } = member.status()
  const members = member.memberList()
  if (members.length === 1) return 'standalone'
  if (role === 'leader') return 'leader'
  return members.some(({ id, voter }) => id === identity.memberId && voter) ? 'follower' : 'observer'
}

/** Parsers expect whole milliseconds, except for the average. */
const latencyOf = ({ latency: { min, avg, max } }: Traffic): [min: number, avg: number, max: number] => [
  Math.floor(min),
  Number(avg.toFixed(4)),
  Math.ceil(max),
]

const outstanding = (connections: readonly ConnectionFigures[]): number =>
  connections.reduce((sum, { queued }) => sum + queued, 0)

const summary = (context: WordContext, connections = context.connections()): string[] => [
  `Latency min/avg/max: ${latencyOf(context.traffic).join('/')}`,
  `Received: ${context.traffic.received}`,
  `Sent: ${context.traffic.sent}`,
  `Connections: ${connections.length}`,
  `Outstanding: ${outstanding(connections)}`,
  `Zxid: ${hexOf(context.member.store.tree.zxid)}`,
  `Mode: ${modeOf(context)}`,
  `Node count: ${context.member.store.tree.size().nodes}`,
]

const assignments = (values: object): string[] => Object.entries(values).map(([name, value]) => `${name}=${value}`)

/** Formats one client for `stat` and `cons`. The number in brackets is 1 while the keeper reads from the socket. */
function clientLine({ socket, meter: { own }, queued }: ConnectionFigures, more: object = {}): string {
  const values = assignments({ queued, recved: own.received, sent: own.sent, ...more })
  return ` /${socket.remoteAddress ?? '0.0.0.0'}:${socket.remotePort ?? 0}[${socket.isPaused() ? 0 : 1}](${values.join()})`
}

const typeNames = new Map<number, string>(Object.entries(Op).map(([name, type]) => [type, name.toUpperCase()]))

/** What `cons` adds to the line of a client. */
function sessionFigures(
  { session, meter: { own, last }, openedAt }: ConnectionFigures,
  { clock }: WordContext,
): object {
  if (!session) return {}
  const wallOf = (at: number): number => Math.round(clock.wall() - clock.monotonic() + at)
  const [minlat, avg, maxlat] = latencyOf(own)
  return {
    sid: hexOf(session.session),
    lop: typeNames.get(last.type) ?? 'NA',
    est: wallOf(openedAt),
    to: session.timeoutMs,
    lcxid: hexOf(last.xid),
    lzxid: hexOf(last.zxid),
    lresp: wallOf(last.answeredAt || openedAt),
    llat: Math.round(own.latency.last),
    minlat,
    avglat: Math.round(avg),
    maxlat,
  }
}

/** Counts the followers, on the leader. `followers` includes learners: Solr compares it with all other servers. */
function followers({ member }: WordContext): object {
  const others = member.memberList().filter(({ leads, active }) => active && !leads)
  const synced = others.filter(({ state }) => state === 'replicate')
  return {
    learners: others.length,
    followers: others.length,
    synced_followers: synced.filter(({ voter }) => voter).length,
    synced_observers: synced.filter(({ voter }) => !voter).length,
  }
}

function monitoring(context: WordContext): string[] {
  const { tree } = context.member.store
  const { nodes, bytes, sessions } = tree.size()
  const connections = context.connections()
  const [min, avg, max] = latencyOf(context.traffic)
  return Object.entries({
    version: versionOf(context),
    server_state: modeOf(context),
    uptime: context.clock.wall() - context.startedUnixMs,
    avg_latency: avg,
    max_latency: max,
    min_latency: min,
    packets_received: context.traffic.received,
    packets_sent: context.traffic.sent,
    num_alive_connections: connections.length,
    outstanding_requests: outstanding(connections),
    global_sessions: sessions,
    znode_count: nodes,
    ephemerals_count: tree.ephemeralCount(),
    watch_count: context.watches.count(),
    approximate_data_size: bytes,
    ...(modeOf(context) === 'leader' && followers(context)),
  }).map(([name, value]) => `zk_${name}\t${value}`)
}

/** The last part of `dump`: which client of this member has which session. */
function connectionDump(context: WordContext): string[] {
  const lines = context.connections().map(({ socket, session }) => {
    const address = `/${socket.remoteAddress ?? '0.0.0.0'}:${socket.remotePort ?? 0}`
    return `\tip: ${address} sessionId: ${hexOf(session?.session ?? 0)}`
  })
  return ['Connections dump:', `Connections Sets (1)/(${lines.length}):`, ...lines]
}

function* watchedPaths(context: WordContext): Generator<SessionPaths> {
  for (const { session, watched } of context.clients()) yield { session, paths: watched }
}

function watchSummary({ watches }: WordContext): string[] {
  const { connections, paths } = watches.spread()
  return [`${connections} connections watching ${paths} paths`, `Total watches:${watches.count()}`]
}

const reports: Readonly<Record<string, (context: WordContext, client: Credentials) => string[]>> = {
  envi: (context) => ['Environment:', `zookeeper.version=${versionOf(context)}`, `keeper.version=${context.version}`],
  srvr: (context) => [`Zookeeper version: ${versionOf(context)}`, ...summary(context)],
  stat: (context) => [
    `Zookeeper version: ${versionOf(context)}`,
    'Clients:',
    ...context.connections().map((one) => clientLine(one)),
    '',
    ...summary(context),
  ],
  mntr: monitoring,
  dump: (context, client) => [...sessionDump(context.member.store.tree, client), ...connectionDump(context)],
  wchs: watchSummary,
  wchc: (context, client) => watchesBySession(watchedPaths(context), context.member.store.tree, client),
  wchp: (context, client) => watchesByPath(watchedPaths(context), context.member.store.tree, client),
  cons: (context) => [...context.connections().map((one) => clientLine(one, sessionFigures(one, context))), ''],
  conf: ({ member, port, isTls, timeoutMsMax, requestBytesMax }) =>
    assignments({
      clientPort: port,
      secureClientPort: isTls ? port : -1,
      tickTime: limits.zkTimeoutMsMin / 2,
      maxClientCnxns: 0,
      minSessionTimeout: limits.zkTimeoutMsMin,
      maxSessionTimeout: timeoutMsMax,
      serverId: member.status().identity.memberId,
      'jute.maxbuffer': requestBytesMax,
    }),
}

/** Monitoring needs `read` on this path, which has no data of applications. */
const MONITORED = '/zookeeper'

/** Answers a four-letter word. `ruok`, `isro` and `envi` need no permission, because probes send no credentials. */
export function answerWord(word: string, context: WordContext, client: Credentials): string {
  // Leader 0 means that this member knows no leader.
  const serves = context.member.status().leader !== 0
  if (word === 'ruok') return 'imok'
  if (word === 'isro') return serves ? 'rw' : 'null'
  const report = reports[word]
  if (!report) {
    // Tools detect an unsupported word by the first line, so that line is ZooKeeper's.
    const known = ['ruok', 'isro', ...Object.keys(reports)].sort().join(', ')
    return `${word} is not executed because it is not in the whitelist.\nKeeper has no setting for that list, and answers ${known}.\n`
  }
  if (word !== 'envi' && !client.may('read', MONITORED)) {
    client.refuse('read', MONITORED)
    return `${word} is not executed because it needs the permission read on zk:${MONITORED}.\n`
  }
  if (word !== 'envi' && !serves) return 'This ZooKeeper instance is not currently serving requests\n'
  return `${report(context, client).join('\n')}\n`
}
