/** ZooKeeper's commands of four letters, in the forms that clients and monitoring parse. */

import type { Socket } from 'node:net'
import { limits } from '../../base/limits.js'
import type { Platform } from '../feature.js'
import type { Watches } from './watches.js'

export interface WordContext extends Pick<Platform, 'member' | 'clock' | 'version' | 'startedUnixMs'> {
  readonly port: number
  readonly timeoutMsMax: number
  readonly sockets: readonly Socket[]
  readonly watches: Watches
  readonly counts: { readonly received: number; readonly sent: number }
}

/** The word that stands in place of a connection's first length, if it is one. */
export function wordOf(length: number): string | undefined {
  const word = String.fromCharCode(length >>> 24, (length >>> 16) & 255, (length >>> 8) & 255, length & 255)
  return /^[a-z]{4}$/.test(word) ? word : undefined
}

/** Clients choose their features by the number, and some parse the date. */
const versionOf = ({ version }: WordContext): string => `3.8.0-keeper-${version}, built on 01/01/1970 00:00 UTC`

function modeOf({ member }: WordContext): string {
  const { role, identity } = member.status()
  const members = member.memberList()
  if (members.length === 1) return 'standalone'
  if (role === 'leader') return 'leader'
  return members.some(({ id, voter }) => id === identity.memberId && voter) ? 'follower' : 'observer'
}

/** Latency and outstanding requests are not measured, but parsers expect their lines. */
const summary = (context: WordContext): string[] => [
  'Latency min/avg/max: 0/0/0',
  `Received: ${context.counts.received}`,
  `Sent: ${context.counts.sent}`,
  `Connections: ${context.sockets.length}`,
  'Outstanding: 0',
  `Zxid: 0x${context.member.store.tree.zxid.toString(16)}`,
  `Mode: ${modeOf(context)}`,
  `Node count: ${context.member.store.tree.size().nodes}`,
]

function monitoring(context: WordContext): string[] {
  const { tree } = context.member.store
  const { nodes, bytes, sessions } = tree.size()
  return Object.entries({
    version: versionOf(context),
    server_state: modeOf(context),
    uptime: context.clock.wall() - context.startedUnixMs,
    packets_received: context.counts.received,
    packets_sent: context.counts.sent,
    num_alive_connections: context.sockets.length,
    global_sessions: sessions,
    znode_count: nodes,
    ephemerals_count: tree.ephemeralCount(),
    watch_count: context.watches.count(),
    approximate_data_size: bytes,
  }).map(([name, value]) => `zk_${name}\t${value}`)
}

const reports: Readonly<Record<string, (context: WordContext) => string[]>> = {
  envi: (context) => ['Environment:', `zookeeper.version=${versionOf(context)}`, `keeper.version=${context.version}`],
  srvr: (context) => [`Zookeeper version: ${versionOf(context)}`, ...summary(context)],
  stat: (context) => [
    `Zookeeper version: ${versionOf(context)}`,
    'Clients:',
    ...context.sockets.map(({ remoteAddress, remotePort }) => ` /${remoteAddress}:${remotePort}`),
    '',
    ...summary(context),
  ],
  mntr: monitoring,
  conf: ({ port, timeoutMsMax }) => [
    `clientPort=${port}`,
    `tickTime=${limits.zkTimeoutMsMin / 2}`,
    'maxClientCnxns=0',
    `minSessionTimeout=${limits.zkTimeoutMsMin}`,
    `maxSessionTimeout=${timeoutMsMax}`,
  ],
}

/** Probes and client libraries send `ruok`, `isro` and `envi` without credentials. The others need `mayRead`. */
export function answerWord(word: string, context: WordContext, mayRead: boolean): string {
  const serves = context.member.status().leader !== 0
  if (word === 'ruok') return 'imok'
  if (word === 'isro') return serves ? 'rw' : 'null'
  const report = reports[word]
  if (!report) return `${word} is not executed because it is not in the whitelist.\n`
  if (word !== 'envi' && !mayRead) return `${word} is not executed because it needs the permission read on zk:/.\n`
  if (word !== 'envi' && !serves) return 'This ZooKeeper instance is not currently serving requests\n'
  return `${report(context).join('\n')}\n`
}
