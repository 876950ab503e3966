/** The whole client port over the real store and the real hub, on a free port of loopback. */

import type { RequestListener } from 'node:http'
import * as grpc from '@grpc/grpc-js'
import { type ClientFrame, clientFrame, type ServerFrame__Output, serverFrame, services, status } from '@keeper/proto'
import { systemClock } from '../../../base/clock.js'
import { KeeperError } from '../../../base/errors.js'
import { silentLogger } from '../../../base/logger.js'
import { systemRandom } from '../../../base/random.js'
import type { SealingKeys } from '../../../base/sealing.js'
import { compileTree } from '../../../compiler/config/compiler.js'
import { tree } from '../../../compiler/testing/tree.js'
import type { ConfigContext } from '../../../features/config/context.js'
import { ConfigsHttp } from '../../../features/config/http/configs-http.js'
import { keyWarnings } from '../../../features/config/keys/key-warnings.js'
import { Publisher } from '../../../features/config/publish/publisher.js'
import { changesService } from '../../../features/config/service/changes-service.js'
import { configsService } from '../../../features/config/service/configs-service.js'
import { controlService } from '../../../features/config/service/control-service.js'
import { KnownParts } from '../../../features/config/service/known-parts.js'
import { secretCheck, secretReach, secretRollout } from '../../../features/config/service/secret-rollout.js'
import { configStatus } from '../../../features/config/service/status.js'
import { controlFeature } from '../../../features/control/feature.js'
import type { Platform } from '../../../features/feature.js'
import { kvFeature } from '../../../features/kv/feature.js'
import { createRequestExecutor } from '../../../features/kv/requests.js'
import { type ClusterContext, clusterService } from '../../../features/members/cluster-service.js'
import { Members } from '../../../features/members/members.js'
import { membersService } from '../../../features/members/service.js'
import { snapshotService } from '../../../features/members/snapshots/service.js'
import { processesFeature } from '../../../features/processes/feature.js'
import { ProcessRows, type RowsOptions } from '../../../features/processes/rows.js'
import { secretsFeature } from '../../../features/secrets/feature.js'
import { timelineFeature } from '../../../features/timeline/feature.js'
import { serveRoute } from '../../../http/route.js'
import { QuorumWatch } from '../../../node/events/quorum-watch.js'
import { SystemKeys } from '../../../node/events/system-keys.js'
import { UserEvents } from '../../../node/events/user-events.js'
import { Controllers } from '../../../runtime/controller.js'
import { allRights, openGate } from '../../rights.js'
import { type LogMember, SharedLog } from '../../testing/shared-log.js'
import { room } from '../../testing/test-client.js'
import { TestHub } from '../../testing/test-hub.js'
import type { Calls } from '../calls.js'
import { type Api, type ApiOptions, startApi } from '../start-api.js'

export interface ApiFixture {
  readonly api: Api
  readonly http: ConfigsHttp
  /** Serves `http` to a client that may do everything. */
  readonly serveHttp: RequestListener
  readonly member: LogMember
  readonly log: SharedLog
  readonly hub: TestHub
  readonly publisher: Publisher
  readonly address: string
  /** The services that it serves, besides sessions and health. */
  readonly served: readonly grpc.ServiceDefinition[]
  readonly client: grpc.Client
  publish(files: Record<string, string>): Promise<number>
  call<Response>(service: keyof typeof services, method: string, request: object): Promise<Response>
  stream<Response>(service: keyof typeof services, method: string, request: object): Stream<Response>
  attach(): SessionCall
  close(): Promise<void>
}

export interface ApiFixtureOptions extends Partial<ApiOptions> {
  readonly waitersMax?: number
  readonly keys?: SealingKeys
  /** Stand-ins that the services get in place of the real hub and config push. */
  readonly seen?: { readonly hub: object; readonly push: object }
}

export async function openApi(options: ApiFixtureOptions = {}): Promise<ApiFixture> {
  const { logger = silentLogger, access = openGate, waitersMax, keys, seen, ...rest } = options
  const log = new SharedLog(systemClock, ['n1'])
  const [member] = log.members
  if (!member) throw new Error('a fixture needs a member')
  const platform: Platform = {
    member,
    memberName: 'n1',
    version: '0.1.0',
    startedUnixMs: systemClock.wall(),
    clock: systemClock,
    random: systemRandom,
    logger,
    access,
    controllers: new Controllers({ member, clock: systemClock, logger }),
    systemKeys: new SystemKeys(member),
    quorum: new QuorumWatch(member, systemClock),
    userEvents: new UserEvents(member),
  }
  const sealing = keys && { sealingKeys: keys }
  const hub = new TestHub({ ...platform, executeRequests: createRequestExecutor(member, logger), ...sealing })
  const publisher = new Publisher({
    ...platform,
    ...sealing,
    keyWarnings: (view, change) => keyWarnings(hub.configs.keys, view, change),
  })
  const compiler = { compile: async (files: Parameters<typeof compileTree>[0]) => compileTree(files) }
  const readerRows: RowsOptions['readerRows'] = (names) => hub.configs.readerRows(names)
  const rows = new ProcessRows({ ...platform, hub, readerRows, usageOf: () => undefined })
  const real = { hub, rows, push: hub.configs }
  const configs: ConfigContext = {
    ...platform,
    ...real,
    ...(seen as typeof real),
    publisher,
    compiler,
    parts: new KnownParts(),
    sources: () => [],
  }
  const http = new ConfigsHttp(configs, waitersMax)
  const agreement = { disagreements: () => [] }
  const cluster: ClusterContext = {
    ...platform,
    hub,
    agreement,
    configStatus: configStatus(configs, {}),
    warnings: () => [],
    backupMaxAgeMs: 0,
    httpPort: 0,
  }
  const own = () => ({
    name: 'n1',
    folder: 'f',
    peer: '127.0.0.1:7401',
    clients: [],
    version: '0.1.0',
    format: 1,
    features: 0,
  })
  const members = new Members({ ...platform, own, founders: [] })
  const control = controlFeature(platform, hub.sessions)
  const sources = {
    hub,
    rows,
    lifecycles: control.lifecycles,
    placements: async () => [],
  }
  const served = [
    ...(kvFeature(platform).services ?? []),
    ...(secretsFeature(platform, {
      rollOut: secretRollout(publisher),
      reach: secretReach(member, hub.configs.cluster),
      checkOf: secretCheck(member, hub.configs.cluster),
      ...(keys && { keys }),
    }).services ?? []),
    ...(timelineFeature(platform).services ?? []),
    ...(control.services ?? []),
    ...(processesFeature(platform, sources).services ?? []),
    { definition: services.configs, handlers: (calls: Calls) => configsService(configs, calls) },
    { definition: services.changes, handlers: (calls: Calls) => changesService(configs, calls) },
    { definition: services.control, handlers: (calls: Calls) => controlService(configs, calls) },
    { definition: services.cluster, handlers: (calls: Calls) => clusterService(cluster, calls) },
    { definition: services.members, handlers: (calls: Calls) => membersService(platform, members, calls) },
    { definition: services.snapshots, handlers: (calls: Calls) => snapshotService(platform, calls) },
  ]
  const api = await startApi({
    hub,
    logger,
    access,
    clock: systemClock,
    address: { host: '127.0.0.1', port: 0 },
    ready: () => member.status().condition === 'clean',
    services: served,
    ...rest,
  })
  const client = new grpc.Client(`127.0.0.1:${api.port}`, grpc.credentials.createInsecure(), {
    'grpc.use_local_subchannel_pool': 1,
  })
  return {
    api,
    http,
    member,
    log,
    hub,
    publisher,
    address: `127.0.0.1:${api.port}`,
    served: served.map(({ definition }) => definition),
    client,
    async publish(files) {
      const output = compileTree(tree(files))
      const provenance = { source: 'test', author: 'ops', reason: 'because', action: 'apply' }
      return (await publisher.publish({ output, ...provenance })).revision
    },
    call: (service, method, request) => unary(client, service, method, request),
    stream: (service, method, request) => new Stream(serverStream(client, service, method, request)),
    attach: () => new SessionCall(client),
    serveHttp: (request, response) => serveRoute(http, { request, response, rights: allRights }, silentLogger),
    async close() {
      client.close()
      http.abandon(new KeeperError('E_STOPPED', 'this keeper stops'))
      await api.close({ drainMs: 200 })
      hub.close()
    },
  }
}

function definitionOf(service: keyof typeof services, method: string): grpc.MethodDefinition<object, unknown> {
  const definition = services[service][method]
  if (!definition) throw new Error(`no ${service}.${method}`)
  return definition as grpc.MethodDefinition<object, unknown>
}

function unary<Response>(client: grpc.Client, service: keyof typeof services, method: string, request: object) {
  const { path, requestSerialize, responseDeserialize } = definitionOf(service, method)
  return new Promise<Response>((resolve, reject) => {
    client.makeUnaryRequest(path, requestSerialize, responseDeserialize, request, (error, response) =>
      error ? reject(failureOf(error)) : resolve(response as Response),
    )
  })
}

function serverStream(client: grpc.Client, service: keyof typeof services, method: string, request: object) {
  const { path, requestSerialize, responseDeserialize } = definitionOf(service, method)
  return client.makeServerStreamRequest(path, requestSerialize, responseDeserialize, request)
}

export function bidi(client: grpc.Client, service: keyof typeof services, method: string) {
  const { path, requestSerialize, responseDeserialize } = definitionOf(service, method)
  return client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize)
}

/** A failed call as a client sees it: the gRPC status code, and Keeper's error code from the trailer. */
function failureOf(error: grpc.ServiceError): Error {
  const trailer = error.metadata?.get('keeper-error-bin')[0]
  const sent = trailer instanceof Buffer ? status.decode(trailer) : undefined
  return Object.assign(new Error(error.details), {
    grpc: error.code,
    code: sent?.code ?? '',
    details: sent?.detailsJson ?? '',
  })
}

/** Messages of a call, one by one; `next` rejects with the call's failure, and gives undefined at its end. */
export class Stream<Response> {
  readonly call: grpc.ClientReadableStream<unknown> | grpc.ClientDuplexStream<object, unknown>
  readonly #messages: Response[] = []
  /** Set once the call has ended. */
  #end: { readonly failure: Error | undefined } | undefined
  #wake: () => void = () => {}

  constructor(call: grpc.ClientReadableStream<unknown> | grpc.ClientDuplexStream<object, unknown>) {
    this.call = call
    call.on('data', (message: unknown) => {
      this.#messages.push(message as Response)
      this.#wake()
    })
    call.on('error', (error: grpc.ServiceError) => this.#finish(failureOf(error)))
    call.on('end', () => this.#finish(undefined))
  }

  async next(): Promise<Response | undefined> {
    while (this.#messages.length === 0 && !this.#end) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve
      })
    }
    if (this.#messages.length === 0 && this.#end?.failure) throw this.#end.failure
    return this.#messages.shift()
  }

  /** Skips messages until one matches. */
  async find(wanted: (message: Response) => boolean): Promise<Response> {
    for (;;) {
      const message = await this.next()
      if (message === undefined) throw new Error('the stream ended without it')
      if (wanted(message)) return message
    }
  }

  get waiting(): number {
    return this.#messages.length
  }

  cancel(): void {
    this.call.cancel()
  }

  #finish(failure: Error | undefined): void {
    // A failed call emits both `error` and `end`. The error takes precedence.
    setImmediate(() => {
      this.#end ??= { failure }
      this.#wake()
    })
  }
}

/** The session stream opened through grpc-js, as a third-party client would open it. */
export class SessionCall extends Stream<ServerFrame__Output> {
  readonly #call: grpc.ClientDuplexStream<Buffer, ServerFrame__Output>

  constructor(client: grpc.Client) {
    const call = client.makeBidiStreamRequest(
      '/keeper.v1.Sessions/Attach',
      (bytes: Buffer) => bytes,
      (bytes: Buffer) => serverFrame.decode(bytes),
    )
    super(call as unknown as grpc.ClientDuplexStream<object, unknown>)
    this.#call = call
  }

  write(frame: ClientFrame): void {
    this.#call.write(clientFrame.encode(frame))
  }

  end(): void {
    this.#call.end()
  }

  hello(instance: string, subscriptions: string[] = [], labels: Record<string, string> = {}): void {
    const identity = { ...room(instance, labels), host: 'h' }
    this.write({ hello: { protocol: 1, identity, subscriptions } })
  }
}
