/**
 * Composes the platform and the features into a running keeper. The command line, `npm start` and programs that embed a
 * keeper begin here; nothing else imports it.
 */

import { uptime } from 'node:os'
import { assemble, raftIntervals, type Surroundings } from './assemble.js'
import { hostPortOf, isAnyAddress } from './base/address.js'
import { type CertificateFiles, FileCertificates } from './base/certificate-files.js'
import { CleanupStack } from './base/cleanup-stack.js'
import { type Clock, delay, systemClock } from './base/clock.js'
import { ClusterClock } from './base/cluster-clock.js'
import { previousRelease } from './base/cluster-versions.js'
import { Timings } from './base/durations.js'
import { invalidArgument, KeeperError } from './base/errors.js'
import { type Logger, silentLogger } from './base/logger.js'
import { systemRandom } from './base/random.js'
import { requireGuarded } from './features/access/exposure.js'
import { commonVersion } from './features/members/records.js'
import { setUpMember } from './features/members/setup.js'
import { hasAccessFile } from './features/members/snapshots/restore.js'
import { WaitingFor } from './features/members/waiting.js'
import { checkPortTls } from './features/zookeeper/listener.js'
import { certificateReadings, controllerReading, readings, timingReadings } from './http/keeper-metrics.js'
import { type HttpSources, listenHttp } from './http/listener.js'
import { LoopDelays } from './http/loop-delays.js'
import { createRegistry } from './http/metrics.js'
import { readRecord } from './model/read.js'
import { DEFAULT_NAMESPACE } from './model/records.js'
import { isUnready } from './node/health/trouble.js'
import { startMember } from './node/member/member.js'
import { oldDataReason } from './node/member/old-data.js'
import type { Member } from './node/types.js'
import { ClockSync } from './runtime/clock-sync.js'
import { requireSecure } from './session/grpc/listen-address.js'
import { startApi } from './session/grpc/start-api.js'
import type { KeeperOptions, RunningKeeper } from './types.js'

export { createLogger } from './base/json-logger.js'
export {
  examineRemains,
  examineSnapshot,
  recoverQuorum,
  restoreSnapshot,
} from './features/members/snapshots/restore.js'

export type { KeeperOptions, RunningKeeper }

/**
 * Starts a keeper; resolves when it serves. Rejects with E_DATA_…, E_CORRUPT, E_LOST_TAIL, E_ADDRESS_IN_USE,
 * E_INSECURE_LISTEN.
 */
export async function startKeeper(options: KeeperOptions): Promise<RunningKeeper> {
  const logger = options.logger ?? silentLogger
  const cleanup = new CleanupStack(logger)
  cleanup.onClose(holdProcess())
  try {
    return await compose(options, logger, cleanup)
  } catch (thrown) {
    await cleanup.close()
    throw thrown
  }
}

/** Keeps the Node process alive until the returned function is called. The keeper's own timers do not. */
function holdProcess(): () => void {
  const hold = setInterval(() => {}, 2 ** 30)
  return () => clearInterval(hold)
}

async function compose(options: KeeperOptions, logger: Logger, cleanup: CleanupStack): Promise<RunningKeeper> {
  const clock = new ClusterClock(systemClock)
  const random = systemRandom
  const startedAt = clock.monotonic()
  // Check the addresses before the data folder is created.
  const { tls, peerTls } = certificates(options, clock, logger, cleanup)
  const allCertificates = [tls, peerTls].filter((one) => one !== undefined)
  const { listenClient, listenPeer, listenHttp: listenWeb, insecure = false } = options
  for (const address of [listenClient, listenWeb]) requireSecure(address, { tls: tls !== undefined, insecure })
  if (options.zookeeper) checkPortTls(options.zookeeper, tls, insecure)
  requireSecure(listenPeer, { tls: peerTls !== undefined, insecure })
  await requireGuarded({ ...options, tls, peerTls }, () => hasAccessFile(options.dataDir))
  const waiting = new WaitingFor(logger, options.onWaiting)
  // The HTTP port opens first, so that monitoring works while new keepers wait for the other members.
  // The listener reads `web` at each request, so the real sources are assigned below, once they exist.
  const web: { -readonly [Key in keyof HttpSources]: HttpSources[Key] } = {
    logger,
    hosts: options.httpHosts,
    notReady: () => waiting.reason,
    metrics: async () => ({ contentType: 'text/plain', text: '' }),
  }
  const http = await listenHttp(listenWeb, web, tls)
  cleanup.onClose(() => http.close())
  const setup = await setUpMember({
    ...options,
    tls: peerTls,
    clock,
    random,
    logger: logger.child({ module: 'transport' }),
    onWaiting: (names) => waiting.set(names),
  })
  cleanup.onClose(() => setup.close())
  const timings = new Timings()
  const member = await startMember({
    timings,
    disk: setup.disk,
    transport: setup.transport,
    voters: setup.voters,
    ...timing(options),
    clock,
    random,
    logger: logger.child({ module: 'node' }),
  })
  cleanup.onClose(() => member.stop())
  // Connect to all voters, so that a removed or duplicate member learns of it even if it has nothing to send.
  setup.transport.connect(setup.voters)
  const time = new ClockSync({
    member,
    clock,
    logger: logger.child({ module: 'clock' }),
    uptimeMs: () => uptime() * 1_000,
  })
  await time.prime()

  const clients: string[] = []
  const host: Surroundings = {
    member,
    clock,
    random,
    logger,
    time,
    startedUnixMs: Math.round(clock.wall() - (clock.monotonic() - startedAt)),
    timings,
    place: setup,
    tls,
    peerTls,
    clients: () => clients,
    httpPort: http.port,
    // The ZooKeeper port and the gRPC port share one budget of file descriptors.
    reserveDescriptors: (descriptors) => api.reserveDescriptors(descriptors),
    onSilent: (names) => waiting.set(names),
  }
  const { platform, hub, features, localCalls, agreement, access, config, zooKeeper, start } = assemble(
    host,
    options,
    cleanup,
  )

  // Processes learn the addresses of the keepers from their records, and only when they connect.
  const isForming = (): boolean =>
    member.store.clusterVersion() < previousRelease.clusterVersion ||
    !readRecord(member.store, DEFAULT_NAMESPACE, 'member', String(member.status().identity.memberId))
  const isReady = (): boolean => {
    const { condition, leader, isStuck, trouble } = member.status()
    // `clean`: neither recovering nor halted. Leader 0: none is known. `isStuck`: no room for a needed snapshot.
    return condition === 'clean' && leader !== 0 && !isStuck && !(trouble && isUnready(trouble)) && !isForming()
  }
  const api = await startApi({
    hub,
    services: features.flatMap(({ services = [] }) => services),
    address: listenClient,
    tls,
    insecure,
    clock,
    logger,
    ready: isReady,
    access: platform.access,
    localCalls,
    timings,
  })
  cleanup.onClose(() => api.close())
  cleanup.onClose(member.onLeadership(() => api.refreshHealth()))
  if (isForming()) {
    const stop = member.onApplied(() => {
      if (!isForming()) stop()
      api.refreshHealth()
    })
    cleanup.onClose(member.onReplaced(() => api.refreshHealth()))
  }
  clients.push(...advertisedAddresses(options, api.port, logger))
  const loopDelays = new LoopDelays(clock)
  cleanup.onClose(() => loopDelays.close())
  const registry = createRegistry([
    ...loopDelays.readings,
    ...readings(member, hub),
    ...timingReadings(timings),
    ...certificateReadings(allCertificates),
    controllerReading(platform.controllers.failures),
    ...features.flatMap(({ metrics = [] }) => metrics),
  ])
  web.notReady = () => (isReady() ? reasonOf(agreement.notReady()) : notReady(member, waiting))
  web.metrics = async () => ({ contentType: registry.contentType, text: await registry.metrics() })
  web.access = platform.access
  web.clusterId = () => member.status().identity.clusterId
  web.routes = features.flatMap(({ routes = [] }) => routes)
  cleanup.onClose(
    member.onTrouble((trouble) => {
      api.refreshHealth()
      if (!trouble || trouble.clients === 'stay') return
      const error = new KeeperError('E_UNAVAILABLE', `ask another keeper than ${options.name}: ${trouble.reason}`)
      for (const route of web.routes ?? []) route.abandon?.(error)
    }),
  )
  // Cleanup runs in reverse order. Register this again, so that the port closes before the features behind its routes.
  cleanup.onClose(() => http.close())
  start()
  const zookeeper = await zooKeeper.listen()
  // Runs first on close, so that the other members take over while this one shuts down.
  cleanup.onClose(() => member.handOver())
  return {
    name: options.name,
    ...(options.configDir === undefined ? {} : { configDir: options.configDir }),
    addresses: {
      client: hostPortOf(listenClient.host, api.port),
      peer: setup.peerAddress || hostPortOf(listenPeer.host, listenPeer.port),
      http: hostPortOf(listenWeb.host, http.port),
      ...(zookeeper !== undefined && { zookeeper }),
    },
    member,
    ledger: (name) => config.ledger(name === undefined ? {} : { name }),
    onLedgerChange: (listener) => config.onLedgerChange(listener),
    onOutcome: config.onOutcome,
    onPublished: config.onPublished,
    credentialFor: access.credentialFor,
    maskOf: (process) => config.maskOfProcess(process),
    // A change that comes before the cluster has its version is not watched.
    ready: () => until(() => isReady() && commonVersion(member) <= member.store.clusterVersion(), clock),
    published: () => config.firstOutcome,
    failed: member.halted,
    failure: () => member.failure(),
    handOver: () => member.handOver(),
    close: () => cleanup.close(),
  }
}

function certificates({ tls, peerTls }: KeeperOptions, clock: Clock, logger: Logger, cleanup: CleanupStack) {
  const open = (files: CertificateFiles, clients?: FileCertificates) => {
    const opened = new FileCertificates(files, clock, logger.child({ module: 'certificates' }), clients)
    cleanup.onClose(() => opened.close())
    return opened
  }
  const clients = tls && open(tls)
  return { tls: clients, peerTls: peerTls && open({ ...peerTls, mutual: true }, clients) }
}

/** The client addresses advertised to processes. None for a wildcard address without --advertise-client. */
function advertisedAddresses(
  { advertiseClient, listenClient: { host } }: KeeperOptions,
  port: number,
  logger: Logger,
): string[] {
  if (advertiseClient !== undefined) return [advertiseClient]
  if (!isAnyAddress(host)) return [hostPortOf(host, port)]
  logger.warn(
    {},
    `this keeper is not advertised to processes: they cannot connect to ${host}; --advertise-client names one`,
  )
  return []
}

const reasonOf = (error: KeeperError | undefined): string | undefined => error && `${error.message} (${error.code})`

/** Converts the Raft intervals to ticks. One tick is one heartbeat interval. */
function timing(options: KeeperOptions) {
  const { heartbeatIntervalMs, electionTimeoutMs } = raftIntervals(options)
  const electionTimeoutTicks = Math.round(electionTimeoutMs / heartbeatIntervalMs)
  if (!(heartbeatIntervalMs >= 10 && electionTimeoutTicks >= 5))
    throw invalidArgument(
      `an election timeout of ${electionTimeoutMs} ms needs a heartbeat of at least 10 ms, and at most a fifth of the timeout`,
    )
  return { tickMs: heartbeatIntervalMs, electionTimeoutTicks }
}

async function until(holds: () => boolean, clock: Clock): Promise<void> {
  while (!holds()) await delay(clock, 10)
}

function notReady(member: Member, waiting: WaitingFor): string {
  const { condition, leader, isStuck, trouble } = member.status()
  if (isStuck) return 'member is behind, and its disk has no room for a snapshot'
  if (condition !== 'clean') return `member is ${condition}`
  const old = oldDataReason(member.store)
  if (old) return old
  if (leader === 0) return `no leader: ${waiting.reason}`
  if (trouble && isUnready(trouble)) return `${trouble.kind}: ${trouble.reason}`
  return 'the cluster has not committed its version and the address of this member yet'
}
