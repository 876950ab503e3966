/** Sets a keeper up as a member: opens its data folder and peer port, and finds the other members. */

import { createHash } from 'node:crypto'
import { type HostPort, hostPortOf, isAnyAddress } from '../../base/address.js'
import { type Clock, delay } from '../../base/clock.js'
import { CLUSTER_VERSION } from '../../base/cluster-versions.js'
import { asKeeperError, invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Logger } from '../../base/logger.js'
import type { Random } from '../../base/random.js'
import type { Certificates } from '../../base/tls.js'
import { checkPeerMessage } from '../../raft/check-message.js'
import { LevelDisk } from '../../storage/files/level-disk.js'
import { claimFolder } from '../../storage/member-disk.js'
import { openReopeningDisk } from '../../storage/reopening-disk.js'
import type { Home, MemberDisk } from '../../storage/types.js'
import { isNewest } from '../../store/tables.js'
import { askAddress, dialTimeoutMs } from '../../transport/dial.js'
import { type Formed, type Founder, findCluster, formationTopic, type KnownFounder } from '../../transport/formation.js'
import { PeerBook } from '../../transport/peer-book.js'
import { PeerListener } from '../../transport/peer-listener.js'
import { TcpTransport } from '../../transport/tcp-transport.js'
import type { JoinAnswer, JoinRequest } from './types.js'

export interface ClusterOptions {
  readonly name: string
  readonly dataDir: string
  /** The address of the peer port. Port 0 selects a free port. */
  readonly listenPeer: HostPort
  /** The address at which the other members reach this one, if it differs from `listenPeer`. */
  readonly advertisePeer?: string
  /** The members of a new cluster and their peer addresses, including this one. Ignored once there is data. */
  readonly initialCluster?: readonly { readonly name: string; readonly peer: string }[]
  /** The peer address of any member of a cluster to which this one was added. Ignored once there is data. */
  readonly join?: string
  readonly tls?: Certificates | undefined
  /** See `TcpTransportOptions`. */
  readonly electionTimeoutMs?: number | undefined
  readonly clock: Clock
  readonly random: Random
  readonly logger: Logger
  /** Called while a new cluster waits for members, with their names. */
  readonly onWaiting?: (names: readonly string[]) => void
  /** Aborts the wait for the other members. */
  readonly signal?: AbortSignal | undefined
}

export interface MemberSetup {
  readonly disk: MemberDisk
  readonly transport: TcpTransport
  readonly book: PeerBook
  /** The address at which the other members reach this one; empty if it is unknown. */
  readonly peerAddress: string
  /** The ids of the voters that founded the keeper cluster. */
  readonly voters: readonly number[]
  answerJoins(join: (request: JoinRequest) => Promise<JoinAnswer>): void
  /** Closes the peer port. The member closes the transport. */
  close(): Promise<void>
}

/** The id of a founding member, which is derived from its name. */
export const idOfName = (name: string): number =>
  Number.parseInt(createHash('sha256').update(name).digest('hex').slice(0, 12), 16)

/**
 * Opens the peer port and the data folder. With a new folder, it waits until the keeper cluster is found. Rejects as
 * openMemberDisk, PeerListener.open and findCluster do.
 */
export async function setUpMember(options: ClusterOptions): Promise<MemberSetup> {
  const { clock, random, logger, tls, listenPeer } = options
  // Claiming and opening share one LevelDisk, because it remembers what it has already scanned.
  const disk = new LevelDisk(options.dataDir)
  const folder = await claimFolder(disk, options.name, () => Buffer.from(random.bytes(16)).toString('hex'))
  const listener = await PeerListener.open({ ...listenPeer, tls, clock, random, logger })
  try {
    const { join } = options
    const joined = join === undefined || folder.identity ? undefined : await askToJoin(join, folder.folder, options)
    const own = joined?.members.find(({ id }) => id === joined.id)
    const peerAddress = options.advertisePeer ?? own?.peer ?? advertised(options, listener.port)
    const opened = await openDisk(options, { ...folder, disk }, listener, peerAddress, joined)
    return openTransport(options, opened, listener, peerAddress, joined?.members)
  } catch (thrown) {
    await listener.close()
    throw thrown
  }
}

function advertised({ name, initialCluster, listenPeer }: ClusterOptions, port: number): string {
  const founder = initialCluster?.find((one) => one.name === name)
  if (founder) return founder.peer
  // An empty address keeps the one that the cluster has stored.
  return isAnyAddress(listenPeer.host) ? '' : hostPortOf(listenPeer.host, port)
}

async function openDisk(
  options: ClusterOptions,
  { folder, identity, disk }: Awaited<ReturnType<typeof claimFolder>> & { disk: LevelDisk },
  listener: PeerListener,
  peer: string,
  joined: JoinAnswer | undefined,
): Promise<MemberDisk> {
  const { name, random, clock, logger } = options
  const parts = { clock, logger: logger.child({ module: 'storage' }) }
  // A folder with an `identity` has been used before, so the member simply restarts.
  if (identity)
    return await openReopeningDisk(disk, { identity: { ...identity, memberName: name }, keep: isNewest }, parts)
  const memberId = joined?.id ?? idOfName(name)
  const formed = joined ?? (await findOthers(options, { id: memberId, name, peer, folder }, listener))
  // `formed` is undefined for a new cluster of one, which makes up its own id.
  const { clusterId, storeEpoch, founders, lostDisk } = formed ?? {
    clusterId: Buffer.from(random.bytes(8)).toString('hex'),
    storeEpoch: 1,
    founders: [],
    lostDisk: false,
  }
  const home: Home = { folder, founders }
  const condition = lostDisk ? 'recovering' : 'clean'
  const own = { clusterId, storeEpoch, memberId, memberName: name }
  return await openReopeningDisk(disk, { identity: own, home, condition }, parts)
}

/** Waits for the other founding members, and forms the keeper cluster with them. Undefined for a cluster of one. */
async function findOthers(
  { name, initialCluster = [], clock, logger, tls, signal, electionTimeoutMs, onWaiting }: ClusterOptions,
  own: KnownFounder,
  listener: PeerListener,
): Promise<Formed | undefined> {
  if (initialCluster.length === 0) return undefined
  if (!initialCluster.some((founder) => founder.name === name))
    throw invalidArgument(`--initial-cluster does not name ${name}, this member`)
  if (initialCluster.length === 1) return undefined
  const planned = initialCluster.map((founder) => ({ ...founder, id: idOfName(founder.name) }))
  const timeoutMs = dialTimeoutMs(electionTimeoutMs)
  return await findCluster({ own, planned, listener, clock, logger, tls, signal, timeoutMs, onWaiting })
}

function openTransport(
  options: ClusterOptions,
  disk: MemberDisk,
  listener: PeerListener,
  peerAddress: string,
  others: readonly Founder[] = [],
): MemberSetup {
  const { clock, random, logger, tls, electionTimeoutMs, initialCluster = [] } = options
  const { identity, home } = disk.recovered
  const { clusterId, storeEpoch, memberId, memberName } = identity
  const book = new PeerBook()
  book.learn(home.founders)
  book.learn(others)
  // The addresses on this command line are newer than the founding ones.
  book.learn(
    initialCluster.map((founder) => ({ ...founder, id: idOfName(founder.name) })).filter(({ id }) => book.knows(id)),
  )
  listener.onQuestion(formationTopic, (asking) => ({
    state: 'formed',
    clusterId,
    storeEpoch,
    founders: home.founders,
    folder: book.folderOf(asking),
  }))
  const transport = new TcpTransport({
    own: { clusterId, id: memberId, name: memberName, folder: home.folder, address: peerAddress },
    listener,
    clock,
    random,
    logger,
    tls,
    electionTimeoutMs,
    addressOf: (id) => book.addressOf(id),
    nameOf: (id) => book.nameOf(id),
    admit: (hello) => book.admit(hello),
    check: checkPeerMessage,
  })
  const voters = home.founders.length > 0 ? home.founders.map(({ id }) => id) : [memberId]
  return {
    disk,
    transport,
    book,
    peerAddress,
    voters,
    answerJoins: (join) => answerJoins(listener, join),
    close: () => listener.close(),
  }
}

// The join protocol: a keeper that was added to a cluster gets its identity from the peer port of any member.

const topic = 'join'

/**
 * Requests this member's identity at the peer address of any member, and retries for limits.memberJoinTimeoutMs while
 * none answers. Rejects with E_MEMBER_UNKNOWN (this member was not added), E_MEMBER_DUPLICATE, E_UNSUPPORTED (this
 * version is too old), E_CONNECTION (no answer) or E_STOPPED.
 */
async function askToJoin(address: string, folder: string, options: ClusterOptions): Promise<JoinAnswer> {
  const { name, clock, logger, tls, signal } = options
  const request: JoinRequest = { name, folder, format: CLUSTER_VERSION }
  const timeoutMs = dialTimeoutMs(options.electionTimeoutMs)
  const until = clock.monotonic() + limits.memberJoinTimeoutMs
  for (let loggedCode = ''; ;) {
    if (signal?.aborted) throw new KeeperError('E_STOPPED', 'stopped while it was discovering its cluster')
    try {
      return (await askAddress({ address, clock, tls, signal, timeoutMs }, topic, request)) as unknown as JoinAnswer
    } catch (thrown) {
      const error = asKeeperError(thrown)
      if (!error.kind.retry) throw error
      if (clock.monotonic() > until)
        throw new KeeperError('E_CONNECTION', `--join ${address}: no member answers there (${error.message})`)
      if (loggedCode !== error.code) logger.info({ code: error.code }, `waits for an answer of ${address}`)
      loggedCode = error.code
    }
    await delay(clock, limits.joinRetryMs, signal).catch(() => {})
  }
}

function answerJoins(listener: PeerListener, join: (request: JoinRequest) => Promise<JoinAnswer>): void {
  listener.onQuestion(topic, async ({ name, folder, format }) => {
    if (typeof name !== 'string' || typeof folder !== 'string' || typeof format !== 'number')
      throw new KeeperError('E_FRAME_GARBAGE', 'a request to join without name, folder or format')
    return await join({ name, folder, format })
  })
}
