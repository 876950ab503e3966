/** Builds the platform and the features of a keeper, without ports. `main.ts` and the simulator both call it. */

import { join } from 'node:path'
import type { FileCertificates } from './base/certificate-files.js'
import type { CleanupStack } from './base/cleanup-stack.js'
import { ClusterClock } from './base/cluster-clock.js'
import { type Timings, timed } from './base/durations.js'
import { limits } from './base/limits.js'
import { version } from './base/version.js'
import { printPart } from './compiler/formats/print.js'
import type { TreeCompiler } from './compiler/types.js'
import { type AccessFeature, accessFeature } from './features/access/feature.js'
import * as editing from './features/config/editing.js'
import { type ConfigFeature, configFeature } from './features/config/feature.js'
import { consoleFeature } from './features/console/feature.js'
import { controlFeature } from './features/control/feature.js'
import { vacantSlotsOf } from './features/control/slots.js'
import { deployFeature } from './features/deploy/feature.js'
import type { Feature, Platform } from './features/feature.js'
import { kvFeature } from './features/kv/feature.js'
import { createRequestExecutor } from './features/kv/requests.js'
import { Agreement } from './features/members/agreement.js'
import { type MembersFeatureOptions, membersFeature } from './features/members/feature.js'
import { problemsFeature } from './features/problems/feature.js'
import { processesFeature } from './features/processes/feature.js'
import { ProcessRows } from './features/processes/rows.js'
import { rolloutFeature } from './features/rollout/feature.js'
import { secretsFeature } from './features/secrets/feature.js'
import { stacksFeature } from './features/stacks/feature.js'
import { telemetryFeature } from './features/telemetry/feature.js'
import type { ProcessRefusal } from './features/timeline/feature.js'
import { timelineFeature } from './features/timeline/feature.js'
import { surplusEvents } from './features/timeline/timeline.js'
import { verdictsFeature } from './features/verdicts/feature.js'
import { bridgeFeature } from './features/zookeeper/bridge/feature.js'
import { type ZooKeeperFeature, zooKeeperFeature } from './features/zookeeper/feature.js'
import { readMemberName } from './model/read.js'
import type { MemberSettings } from './model/records.js'
import type { LeaderProgress } from './model/verdict/read.js'
import { QuorumWatch } from './node/events/quorum-watch.js'
import { SystemKeys } from './node/events/system-keys.js'
import { UserEvents } from './node/events/user-events.js'
import { oldDataReason } from './node/member/old-data.js'
import { futureStamps } from './runtime/clock-steps.js'
import { ClockSync } from './runtime/clock-sync.js'
import { Controllers } from './runtime/controller.js'
import { retention } from './runtime/retention.js'
import { LocalCalls } from './session/grpc/local-calls.js'
import { SessionHub } from './session/hub/hub.js'
import type { Gate } from './session/rights.js'
import type { LedgerEntry } from './session/types.js'
import type { KeeperOptions } from './types.js'

export interface Surroundings extends Pick<Platform, 'member' | 'clock' | 'random' | 'logger' | 'startedUnixMs'> {
  readonly place: MembersFeatureOptions['place']
  readonly tls: FileCertificates | undefined
  readonly peerTls: FileCertificates | undefined
  /** Where processes reach this member. */
  readonly clients: () => readonly string[]
  readonly httpPort?: number
  /** Reserves file descriptors for the ZooKeeper port. They are deducted from the gRPC port's share. */
  readonly reserveDescriptors: (descriptors: number) => void
  /** Reports the unresponsive members when the quorum is lost. */
  readonly onSilent: (names: readonly string[]) => void
  /** The source of the cluster time, if the member uses it already. Default: a new one on top of `clock`. */
  readonly time?: ClockSync
  /** Compiles what clients apply. Default: a worker thread. */
  readonly compiler?: TreeCompiler
  /** Records the latency of session requests. */
  readonly timings?: Timings
  /** If true, telemetry keeps its totals in memory and does not save them to a file. */
  readonly isVolatile?: boolean
}

export interface Assembly {
  readonly platform: Platform
  readonly hub: SessionHub
  readonly features: readonly Feature[]
  readonly localCalls: LocalCalls
  readonly agreement: Agreement
  readonly access: AccessFeature
  readonly config: ConfigFeature
  readonly zooKeeper: ZooKeeperFeature
  readonly start: () => void
}

/** Connects the features. Closing `parts` stops them. */
export function assemble(host: Surroundings, options: KeeperOptions, parts: CleanupStack): Assembly {
  const { member, logger, place, tls, peerTls, reserveDescriptors, clients } = host
  const time = host.time ?? new ClockSync({ member, logger, clock: new ClusterClock(host.clock) })
  parts.onClose(() => time.close())
  const { clock } = time
  const access = accessFeature({ member, clock, logger }, { ...options, tls, peerTls })
  const platform = openPlatform({ ...host, clock }, options, access.gate, parts)
  const [execute, requestTimes] = [createRequestExecutor(member, logger), host.timings?.request('Session.Request')]
  const hub = new SessionHub({
    ...platform,
    executeRequests: (session, batch) => timed(requestTimes, execute(session, batch), batch.requests.length),
  })
  const localCalls = new LocalCalls()
  const agreement = new Agreement({ member, logger, name: options.name, settings: settingsOf(options) })
  // The features that write into the rows are built below.
  const rows: ProcessRows = new ProcessRows({
    member,
    clock,
    hub,
    readerRows: (names) => config.readerRows(names),
    usageOf: (session) => telemetry.usageOf(session),
  })
  parts.onClose(() => rows.close())

  const timeline = timelineFeature(platform)
  const bridge = bridgeFeature(platform, printPart, options.zookeeper?.requestBytesMax)
  const config = configFeature(platform, {
    ...options,
    hub,
    rows,
    compiler: host.compiler,
    surplusEvents,
    // `deploy` is built below. Callbacks like this one run later, which lets features depend on each other.
    checkChange(change): readonly string[] {
      return [...access.checkChange(change), ...deploy.checkChange(change), ...bridge.checkChange(change)]
    },
    async collectChangeWarnings(change): Promise<readonly string[]> {
      // If the change has a new access file, lists the ZooKeeper clients that it would shut out.
      const lines = access.linesAfter(change)
      return lines ? await zooKeeper.shutOutBy(lines) : []
    },
    unbridged: bridge.unbridged,
    progressAtLeader: (revisions): Promise<LeaderProgress> => verdicts.progressAtLeader(revisions),
    refusedHere: () => agreement.labelMismatch(),
    onRefused: (row, namespace) => timeline.refused(refusalOf(row, namespace)),
  })
  const secrets = secretsFeature(platform, {
    ...(options.sealingKeys && { keys: options.sealingKeys }),
    rollOut: config.rollOutSecret,
    reach: config.secretReach,
    checkOf: config.secretCheck,
    requireOpenable: () => agreement.requireOpenable(),
  })
  const deploy = deployFeature(platform, {
    fillSecrets: config.fillSecrets,
    masks: config.masks,
    hostRule: access.hostRule,
    sealingKeys: options.sealingKeys,
  })
  const control = controlFeature(
    platform,
    hub.sessions,
    (author, reason): Promise<void> => rollout.liftBrakes(author, reason),
    bridge.registry,
    deploy.endHostStops,
  )
  const rollout = rolloutFeature(platform, {
    configs: config.forRollouts,
    rows,
    deployments: deploy.deployments,
    watchProgress: (revisions): Promise<LeaderProgress> => verdicts.progressAtLeader(revisions),
    compareCanary: (pair, seconds) => telemetry.compareCanary(pair, seconds),
  })
  const telemetry = telemetryFeature(platform, {
    file: host.isVolatile ? undefined : join(options.dataDir, 'telemetry.json'),
    profilesFolder: join(options.dataDir, 'profiles'),
    usageAt: deploy.usageAt,
    maskOf: (path) => deploy.agents.maskOf('', path),
    sessions: hub.sessions,
  })
  const processes = processesFeature(platform, {
    hub,
    rows,
    lifecycles: control.lifecycles,
    placements: deploy.placements,
  })
  const verdicts = verdictsFeature(platform, {
    rows,
    configs: config.forRollouts,
    deployments: deploy.deployments,
    notHealthy: processes.notHealthy,
    steps: rollout.progress,
  })
  const certificates = (): string[] => [tls, peerTls].flatMap((one) => one?.ending() ?? [])
  const warnings = (): string[] => [
    ...access.warnings(),
    ...secrets.warnings(),
    ...[oldDataReason(member.store) ?? []].flat(),
    ...(hub.stats().crowd > 0 ? [joinBurstWarning] : []),
  ]
  const members = membersFeature(platform, {
    hub,
    agreement,
    place,
    clients,
    httpPort: host.httpPort ?? 0,
    configStatus: config.status,
    backupMaxAgeMs: backupMaxAgeOf(options),
    warnings: () => [...certificates(), ...warnings()],
  })
  const problems = problemsFeature(platform, {
    ...config.forProblems,
    rows,
    time,
    backupMaxAgeMs: backupMaxAgeOf(options),
    hostTime: (name) => deploy.agents.ask(name, { kind: 'clock' }),
    tokenUses: access.tokenUses,
    mayUndoSecret: access.mayUndoSecret,
    profiles: telemetry.forProblems,
    rollouts: rollout.progress,
    waits: deploy.waits,
    crowdedRoles: deploy.crowdedRoles,
    bridgeFaults: bridge.faults,
    accessWarnings: access.fileWarnings,
    vacantSlots: (role) => vacantSlotsOf(member.store, role),
    keeperState: () => ({
      disagreements: agreement.disagreements().map(({ code, text }) => ({ code, message: text })),
      certificates: certificates(),
      warnings: warnings(),
      sources: config.watched(),
      wentBack: config.wentBack(),
    }),
  })
  const streams = (): number => hub.stats().streams
  const zooKeeper = zooKeeperFeature(
    platform,
    options.zookeeper && { ...options.zookeeper, tls, streams, reserveDescriptors },
  )

  const features: readonly Feature[] = [
    access,
    // Before `config`, which forgets the configs of a session that ends.
    telemetry,
    config,
    deploy,
    kvFeature(platform),
    zooKeeper,
    bridge,
    secrets,
    members,
    consoleFeature(platform, localCalls, editing),
    timeline,
    control,
    rollout,
    verdicts,
    stacksFeature(platform, { ...deploy.agents, ...telemetry.forStacks }),
    processes,
    problems,
  ]
  for (const feature of features) {
    parts.onClose(() => feature.close?.())
    if (feature.sessions) hub.add(feature.sessions)
  }
  const start = (): void => {
    for (const feature of features) {
      parts.onClose(() => feature.stop?.())
      feature.start?.()
    }
    const controllers = [
      time.controller,
      futureStamps(platform, time),
      retention(platform),
      ...features.flatMap((feature) => feature.controllers ?? []),
    ]
    const stops = controllers.map((controller) => platform.controllers.run(controller))
    // All at once, because each may wait for a write that has no quorum.
    parts.onClose(() => Promise.all(stops.map((stop) => stop())))
  }
  return { platform, hub, features, localCalls, agreement, access, config, zooKeeper, start }
}

function openPlatform(host: Surroundings, options: KeeperOptions, access: Gate, parts: CleanupStack): Platform {
  const { member, clock, random, logger, startedUnixMs } = host
  const watches = {
    systemKeys: new SystemKeys(member),
    userEvents: new UserEvents(member),
    quorum: new QuorumWatch(member, clock, (silent) =>
      host.onSilent(silent.map((id) => readMemberName(member.store, id))),
    ),
  }
  for (const watch of Object.values(watches)) parts.onClose(() => watch.close())
  return {
    member,
    memberName: options.name,
    version,
    startedUnixMs,
    clock,
    random,
    logger: logger.child({ module: 'features' }),
    access,
    controllers: new Controllers({ member, clock, logger: logger.child({ module: 'controllers' }) }),
    ...watches,
  }
}

const refusalOf = (row: LedgerEntry, namespace: string): ProcessRefusal => ({
  namespace,
  name: row.name,
  revision: row.wantedRevision,
  instance: row.instance,
  reason: row.reason,
  state: row.state === 'failed' ? 'failed' : 'rejected',
})

/** The options that must be equal on all members. */
const settingsOf = (options: KeeperOptions): MemberSettings => ({
  sealingKeys: options.sealingKeys?.ids ?? [],
  labels: options.labels ?? {},
  ...raftIntervals(options),
  clientTls: options.tls ? (options.tls.mutual ? 'mutual' : 'on') : 'off',
  backupMaxAgeMs: backupMaxAgeOf(options),
})

/** Closed keepers are set up for production. Nobody backs up the keeper on a laptop. */
const backupMaxAgeOf = ({ backupMaxAgeMs, closed }: KeeperOptions): number =>
  backupMaxAgeMs ?? (closed ? limits.backupMaxAgeMs : 0)

export const raftIntervals = ({ heartbeatIntervalMs = 50, electionTimeoutMs = 600 }: KeeperOptions) => ({
  heartbeatIntervalMs,
  electionTimeoutMs,
})

const joinBurstWarning =
  'a crowd of processes is joining: wait for it, because those that seem gone may be in its queue'
