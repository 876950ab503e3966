import { type handleUnaryCall, Server, status, type UntypedServiceImplementation } from '@grpc/grpc-js'
import { services } from '@keeper/proto'
import { previousRelease } from '../../base/cluster-versions.js'
import type { Timings } from '../../base/durations.js'
import { limits } from '../../base/limits.js'
import type { SessionHub } from '../hub/hub.js'
import { Calls } from './calls.js'
import { GrpcListener, type GrpcListenerOptions } from './grpc-listener.js'
import { GrpcHealth } from './health-service.js'
import type { LocalCalls } from './local-calls.js'
import { addReflection } from './reflection.js'
import type { Service } from './types.js'

export interface ApiOptions extends Omit<GrpcListenerOptions, 'server' | 'accept' | 'onBacklog'> {
  readonly hub: Pick<SessionHub, 'attach' | 'drain' | 'yieldToBacklog'>
  readonly services: readonly Service[]
  /** The readiness that the gRPC health service reports. */
  readonly ready: () => boolean
  readonly timings?: Timings
  /** The handlers are also registered here, for in-process calls. */
  readonly localCalls?: LocalCalls
  /** Default: limits.watchersMax. */
  readonly watchersMax?: number
}

export interface Api {
  readonly port: number
  /** HTTP/2 connections and attached session streams. */
  stats(): { connections: number; streams: number }
  /** Lowers the connection limit of the port, so that another port can use these file descriptors. */
  readonly reserveDescriptors: GrpcListener['reserveDescriptors']
  /** Notifies the clients that watch health if readiness has changed. */
  refreshHealth(): void
  /**
   * Reports NOT_SERVING, says goodbye to sessions, gives calls in flight `drainMs`, then closes all connections.
   */
  close(drain?: { drainMs?: number; reconnectAfterMs?: number }): Promise<void>
}

/**
 * Starts the client port, which serves sessions, the features' services, health and reflection on one address.
 * Rejects with E_INSECURE_LISTEN, E_ADDRESS_IN_USE or E_INVALID_ARGUMENT.
 */
export async function startApi(options: ApiOptions): Promise<Api> {
  const { hub, logger } = options
  const health = new GrpcHealth(options.ready)
  const calls = new Calls(logger, (call) => listener.rightsOf(call), options.watchersMax, options.timings)
  const server = makeServer(options, calls, health)
  const listener: GrpcListener = new GrpcListener({
    ...options,
    server,
    accept: (connection, rights) => hub.attach(connection, rights),
    onBacklog: () => hub.yieldToBacklog(),
  })
  const port = await listener.listen()
  return {
    port,
    stats: () => ({ connections: listener.connections, streams: listener.streams }),
    reserveDescriptors: (descriptors) => listener.reserveDescriptors(descriptors),
    refreshHealth: () => health.refresh(),
    async close({ drainMs = limits.drainMs, reconnectAfterMs = limits.drainReconnectMs } = {}) {
      listener.refuse()
      health.close()
      hub.drain({ reconnectAfterMs })
      await listener.close(drainMs)
      server.forceShutdown()
    },
  }
}

/** Only command lines before 0.12.0 need these. gRPC's own answer would make them blame the keeper's age. */
const removedCalls = [
  '/keeper.v1.Cluster/Instances',
  '/keeper.v1.Operations/Processes',
  '/keeper.v1.ZooKeeper/PrepareImport',
]

const refuseRemoved: handleUnaryCall<unknown, never> = (_call, answer) =>
  answer({
    code: status.FAILED_PRECONDITION,
    details: `this keeper does not serve a command line that is so old: upgrade it to ${previousRelease.number} or later`,
  })

function makeServer({ localCalls, services: ours }: ApiOptions, calls: Calls, health: GrpcHealth): Server {
  const server = new Server({
    'grpc.enable_channelz': 0,
    'grpc.max_receive_message_length': limits.messageBytesMax,
    'grpc.max_send_message_length': limits.treeBytesMax,
  })
  // gRPC accepts each service once, so the handlers of all features that share a definition are merged.
  const definitions = new Set(ours.map((service) => service.definition))
  for (const one of definitions) {
    const parts = ours.filter((service) => service.definition === one).map(({ handlers }) => handlers(calls))
    const handlers: UntypedServiceImplementation = Object.assign({}, ...parts)
    server.addService(one, handlers)
    localCalls?.serve(one, calls, handlers)
  }
  server.addService(services.health, health.service(calls))
  for (const path of removedCalls) server.register(path, refuseRemoved, Buffer.from, (bytes) => bytes, 'unary')
  addReflection(server)
  return server
}
