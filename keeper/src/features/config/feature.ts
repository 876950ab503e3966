import { join, resolve } from 'node:path'
import { services } from '@keeper/proto'
import type { KeeperError } from '../../base/errors.js'
import { author, placeOf } from '../../base/host.js'
import { Listeners } from '../../base/listeners.js'
import type { SealingKeys } from '../../base/sealing.js'
import { hereLabels } from '../../compiler/overlays/audience.js'
import { gitCommitOf } from '../../compiler/source/git.js'
import { watchTree } from '../../compiler/source/watcher.js'
import type { TreeCompiler } from '../../compiler/types.js'
import { ResultCache } from '../../compiler/worker/result-cache.js'
import { CompileWorker } from '../../compiler/worker/worker.js'
import { readJoinedLabels } from '../../model/process.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { labelsOfPath } from '../../model/selector.js'
import { watchRecords } from '../../runtime/record-watch.js'
import type { SessionHub } from '../../session/hub/hub.js'
import type { Masking } from '../../session/wire/free-text.js'
import type { ProcessSecrets } from '../deploy/types.js'
import type { Feature, Platform } from '../feature.js'
import type { ProblemSources } from '../problems/types.js'
import { blobCollector } from './cleanup/blob-collector.js'
import { Sweeper, type SweeperOptions } from './cleanup/sweeper.js'
import type { ConfigContext } from './context.js'
import { ConfigsHttp } from './http/configs-http.js'
import { keyWarnings } from './keys/key-warnings.js'
import { undoCheck } from './plan/undo-check.js'
import { Publisher } from './publish/publisher.js'
import { ConfigPush } from './push/config-push.js'
import type { ConfigPushOptions } from './push/parts.js'
import { SecretValues } from './push/secret-values.js'
import { changeMetrics } from './service/change-metrics.js'
import { changesService } from './service/changes-service.js'
import { configsService } from './service/configs-service.js'
import { controlService } from './service/control-service.js'
import { KnownParts } from './service/known-parts.js'
import { secretCheck, secretReach, secretRollout } from './service/secret-rollout.js'
import { configStatus } from './service/status.js'
import type { ConfigStatus, Published, RollOutSecret, RolloutConfigs, SecretCheck, SecretReach } from './types.js'
import { DirectorySource } from './watched-directory/directory-source.js'
import { PublisherLease } from './watched-directory/publisher-lease.js'
import type { DirectoryState, SourceOutcome } from './watched-directory/types.js'

export interface ConfigFeatureOptions
  extends WatchedOptions,
    Pick<SweeperOptions, 'surplusEvents'>,
    Pick<ConfigContext, 'rows' | 'checkChange' | 'collectChangeWarnings' | 'unbridged' | 'progressAtLeader'> {
  readonly hub: SessionHub
  readonly dataDir: string
  /** Compiles what clients apply. Default: a worker thread. */
  readonly compiler?: TreeCompiler | undefined
  readonly onRefused: NonNullable<ConfigPushOptions['onRefused']>
  readonly sealingKeys?: SealingKeys | undefined
  /** Labels that every process of this keeper cluster has, e.g. `env`. */
  readonly labels?: Readonly<Record<string, string>> | undefined
  readonly neverTakesBack?: boolean | undefined
  /** Why this member publishes nothing; undefined when it may. */
  readonly refusedHere: () => KeeperError | undefined
}

export interface ConfigFeature extends Feature {
  status(namespace: string): ConfigStatus
  /** Which value of each config the processes run, as far as this member knows. */
  readonly ledger: ConfigPush['ledger']
  readonly onLedgerChange: ConfigPush['onLedgerChange']
  readonly readerRows: ConfigPush['readerRows']
  readonly forRollouts: RolloutConfigs
  readonly rollOutSecret: RollOutSecret
  readonly secretReach: SecretReach
  readonly secretCheck: SecretCheck
  /** Fills the secrets into a string of a role file. Throws E_SECRET_UNKNOWN, E_SECRET_KEY, E_CORRUPT. */
  fillSecrets(text: string, awaited?: string): string
  readonly masks: ProcessSecrets
  /** The secret mask for the process at `cluster/role/instance`, by the labels of its session if it has one. */
  maskOfProcess(path: string): Masking
  readonly forProblems: Pick<ProblemSources, 'sessionsOf' | 'readerRows' | 'undoState'>
  /** Why this member believes that the keepers have lost changes; undefined if it does not. */
  wentBack(): string | undefined
  watched(): readonly DirectoryState[]
  /** Listens for change sets published through this member. Returns the unsubscribe function. */
  onPublished(listener: (published: Published) => void): () => void
  /** Listens for the outcome of each tree of the watched directory. Returns the unsubscribe function. */
  onOutcome(listener: (outcome: SourceOutcome) => void): () => void
  /** Resolves once the watched directory was published, refused or left to another member; at once without one. */
  readonly firstOutcome: Promise<void>
}

export function configFeature(platform: Platform, options: ConfigFeatureOptions): ConfigFeature {
  const published = new Listeners<[published: Published]>()
  const outcomes = new Listeners<[outcome: SourceOutcome]>()
  const labels = hereLabels(options.labels ?? {})
  const cache = new ResultCache({ file: join(options.dataDir, 'compiled.cache') })
  const compiler = new CompileWorker({ labels, cache })
  // The watched directory has a thread of its own, which has its files already when one of them is saved.
  const watchedCompiler = new CompileWorker({ labels, cache })
  const { hub, sealingKeys, onRefused, refusedHere, checkChange, collectChangeWarnings } = options
  const push = new ConfigPush({ ...platform, hub, onRefused, ...(sealingKeys && { sealingKeys }) })
  const publisher = new Publisher({
    ...platform,
    sealingKeys,
    refusedHere,
    neverTakesBack: options.neverTakesBack,
    checkChange,
    collectChangeWarnings,
    onPublished: (one) => published.call(one),
    readers: () => push.cluster.readers(),
    keyWarnings: (view, change) => keyWarnings(push.keys, view, change),
  })
  const source = watchedSource({ ...platform, publisher, compiler: watchedCompiler, outcomes }, options)
  const context: ConfigContext = {
    ...platform,
    hub,
    push,
    rows: options.rows,
    publisher,
    compiler: options.compiler ?? compiler,
    parts: new KnownParts(),
    checkChange,
    collectChangeWarnings,
    unbridged: options.unbridged,
    progressAtLeader: options.progressAtLeader,
    sources: () => (source ? [source.state()] : []),
  }
  const http = new ConfigsHttp(context)
  const firstOutcome = new Promise<void>((resolve) => {
    if (!source) resolve()
    outcomes.add(({ kind }) => {
      // The directory may be read before any member has taken the publisher lease.
      if (kind !== 'standby' || source?.isPublishedElsewhere()) resolve()
    })
  })
  return {
    services: [
      { definition: services.configs, handlers: (calls) => configsService(context, calls) },
      { definition: services.changes, handlers: (calls) => changesService(context, calls) },
      { definition: services.control, handlers: (calls) => controlService(context, calls) },
    ],
    sessions: push,
    routes: [http],
    metrics: [
      {
        name: 'keeper_http_polls_waiting',
        help: 'Long polls of configs that wait.',
        type: 'gauge',
        read: () => http.waiting,
      },
      ...push.metrics,
      ...changeMetrics({ ...platform, push, publisher }),
    ],
    status: configStatus(context, labels),
    fillSecrets: (text, awaited) =>
      new SecretValues(platform.member.store, sealingKeys).fillText(DEFAULT_NAMESPACE, text, awaited),
    masks: push.masks,
    maskOfProcess: (path) =>
      push.masks.of(DEFAULT_NAMESPACE, labelsOfPath(path), ...readJoinedLabels(platform.member.store, path)),
    ledger: (query) => push.ledger(query),
    readerRows: (names) => push.readerRows(names),
    onLedgerChange: (listener) => push.onLedgerChange(listener),
    onPublished: (listener) => published.add(listener),
    onOutcome: (listener) => outcomes.add(listener),
    firstOutcome,
    watched: context.sources,
    wentBack: () => push.wentBack.reason,
    forProblems: {
      sessionsOf: (namespace, name) => push.sessionsOf(namespace, name),
      readerRows: (namespace, name) => push.readers.entries(namespace, name, new Set()),
      undoState: undoCheck(platform.member.store),
    },
    rollOutSecret: secretRollout(publisher),
    secretReach: secretReach(platform.member, push.cluster),
    secretCheck: secretCheck(platform.member, push.cluster),
    forRollouts: {
      takeBack: (ids, verdict, guardedBy) => publisher.takeBack(ids, verdict, guardedBy),
      resume: (id, guardedBy) => publisher.resume(id, guardedBy),
    },
    controllers: [
      push.restartRequests,
      push.fileReports,
      blobCollector(platform),
      new Sweeper({ ...platform, surplusEvents: options.surplusEvents }),
    ],
    start: () => source?.start(),
    stop: () => source?.close(),
    async close() {
      push.close()
      await compiler.close()
      await watchedCompiler.close()
      await cache.save()
    },
  }
}

interface WatchedOptions {
  /** The directory to watch; none when absent. */
  readonly configDir?: string
  readonly configPollMs?: number | undefined
  readonly configSource?: string
  readonly configTakeover?: boolean
  readonly maxAffected?: number
}

interface SourceDeps extends Platform {
  readonly publisher: Publisher
  readonly compiler: CompileWorker
  readonly outcomes: Listeners<[outcome: SourceOutcome]>
}

/** The source for the directory that this keeper watches; undefined without one. */
function watchedSource(deps: SourceDeps, options: WatchedOptions): DirectorySource | undefined {
  const directory = options.configDir
  if (directory === undefined) return undefined
  const { publisher, compiler, clock, logger, outcomes, member } = deps
  // The default is as in `keeper apply`.
  const source = options.configSource ?? `dir:${resolve(directory)}`
  return new DirectorySource({
    directory,
    source,
    author: author(),
    place: placeOf(directory),
    takeover: options.configTakeover ?? false,
    ...(options.maxAffected !== undefined && { affected: { share: options.maxAffected, atLeast: 1 } }),
    publisher,
    compiler,
    clock,
    logger,
    watch: (dir, given) => watchTree(dir, { ...given, pollMs: options.configPollMs }),
    commitOf: gitCommitOf,
    records: (listener) => watchRecords(member, DEFAULT_NAMESPACE, ['hold', 'pending', 'source', 'member'], listener),
    lease: (onChange) => new PublisherLease({ ...deps, source, directory: resolve(directory), onChange }),
    onOutcome: (outcome) => outcomes.call(outcome),
  })
}
