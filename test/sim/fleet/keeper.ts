import { EventEmitter } from 'node:events'
import type { Socket } from 'node:net'
import { Metadata, type ServiceDefinition, type ServiceError } from '@grpc/grpc-js'
import { status } from '@keeper/proto'
import { type Assembly, assemble, type Surroundings } from '../../../keeper/src/assemble.js'
import { CleanupStack } from '../../../keeper/src/base/cleanup-stack.js'
import type { KeeperError } from '../../../keeper/src/base/errors.js'
import { limits } from '../../../keeper/src/base/limits.js'
import { type Logger, silentLogger } from '../../../keeper/src/base/logger.js'
import { SealingKeys } from '../../../keeper/src/base/sealing.js'
import { IncrementalCompiler } from '../../../keeper/src/compiler/config/compiler.js'
import { outputOf } from '../../../keeper/src/compiler/config/result.js'
import { watchBacklog } from '../../../keeper/src/session/grpc/acceptor.js'
import { CALL_NUMBER, Calls, REQUEST_ID } from '../../../keeper/src/session/grpc/calls.js'
import type { StreamHandler } from '../../../keeper/src/session/grpc/types.js'
import { ERROR_TRAILER, publicError, statusBytes } from '../../../keeper/src/session/grpc/wire-status.js'
import type { Rights } from '../../../keeper/src/session/rights.js'
import { PeerBook } from '../../../keeper/src/transport/peer-book.js'
import type { KeeperOptions } from '../../../keeper/src/types.js'
import { errorOfStatus, type KeeperClientError } from '../../../sdk/src/errors.js'
import type { Booted } from '../features.js'
import type { Keepers } from '../keepers.js'
import type { Pipe } from '../pipe.js'
import type { SimProcess } from '../process.js'
import { Violation } from '../trace.js'
import type { Owner, VirtualTime } from '../virtual-time.js'
import { SimSocket } from './socket.js'

export const MEMBERS = 3

/** The members of a restored cluster have the addresses of those that were lost. */
export const endpointOf = ({ id }: Pick<SimProcess, 'id'>): string => `keeper-${(id - 1) % MEMBERS}:7400`

export const clientError = (bytes: Buffer): KeeperClientError => errorOfStatus(status.decode(bytes))

/** One gRPC call. Its requests have passed through their codec, so they have all their fields. */
export interface Call {
  readonly service: ServiceDefinition
  readonly path: string
  readonly method: string
  readonly requests: readonly object[]
  readonly requestId: string
  readonly token: string | undefined
  /** Gets each answer of a stream as it comes. The result of the call then lacks them. */
  readonly onAnswer?: (answer: object) => void
}

/** Its results depend on the tree alone. All worlds share it, because it compiles the schemas of role files only once. */
const compiler = new IncrementalCompiler()
const loopback = { host: '127.0.0.1', port: 0 }
/** Tokens count only over TLS or loopback. */
const localSocket = { remoteAddress: loopback.host } as Socket

/** All features of one keeper, as `assemble` connects them, behind simulated ports. */
export class SimKeeper {
  readonly #time: VirtualTime
  readonly #owner: Owner
  /** The real one. It does not listen, and is only told of connections. */
  readonly #hasBacklog = watchBacklog()
  readonly #assembly: Assembly
  readonly #logger: Logger
  readonly #parts: CleanupStack
  readonly #rights = new Map<string, Rights>()
  readonly #handlers = new Map<ServiceDefinition, Record<string, (call: object, respond: unknown) => void>>()

  constructor(keepers: Keepers, { process, member, disk, owner }: Booted) {
    const { random } = keepers
    const { name } = process
    const clock = process.clock.for(owner)
    const logger = loggerOf(keepers, name)
    // A member without a folder counts as one that has never started.
    const recovered = { ...disk.recovered, home: { folder: name, founders: [] } }
    const host: Surroundings = {
      member,
      clock,
      random,
      logger,
      startedUnixMs: clock.wall(),
      place: { disk: { recovered }, book: new PeerBook(), peerAddress: `${name}:7401`, answerJoins() {} },
      tls: undefined,
      peerTls: undefined,
      clients: () => [endpointOf(process)],
      reserveDescriptors() {},
      onSilent() {},
      compiler: { compile: async (tree) => outputOf(compiler.compile(tree)) },
      isVolatile: true,
    }
    const options: KeeperOptions = {
      name,
      dataDir: `/nonexistent/${name}`,
      listenPeer: loopback,
      listenClient: loopback,
      listenHttp: loopback,
      zookeeper: { listen: loopback },
      sealingKeys: new SealingKeys([new Uint8Array(32)], random),
    }
    this.#logger = logger
    this.#parts = new CleanupStack(logger)
    this.#assembly = assemble(host, options, this.#parts)
    const { features, hub, start } = this.#assembly
    this.#time = keepers.time
    this.#owner = owner
    const calls = new Calls(logger, (number) => this.#rights.get(number))
    for (const { definition, handlers } of features.flatMap(({ services = [] }) => services))
      this.#handlers.set(definition, Object.assign(this.#handlers.get(definition) ?? {}, handlers(calls)))
    this.#parts.onClose(() => hub.drain({ reconnectAfterMs: limits.drainReconnectMs }))
    start()
    this.#parts.onClose(() => member.handOver())
  }

  close(): Promise<void> {
    return this.#parts.close()
  }

  /** A connection waits in the kernel until the event loop accepts it. The next turn reads what its client has sent. */
  enqueue(connection: { onAccepted?(): void; onRead(): void }): void {
    const accept = (): void => {
      this.#owner.loop?.spend('accept')
      if (this.#hasBacklog()) this.#assembly.hub.yieldToBacklog()
      connection.onAccepted?.()
      this.#time.after(0, connection.onRead, this.#owner)
    }
    this.#time.after(0, accept, this.#owner, 'accept')
  }

  /** A session stream. Resolves with undefined when the client is refused. */
  async attach(pipe: Pipe, token: string | undefined): Promise<StreamHandler | undefined> {
    const refuse = (thrown: unknown): undefined => void pipe.fail(publicError(thrown, this.#logger))
    const rights = await this.#identify(token).catch(refuse)
    const stream = rights && this.#assembly.hub.attach(pipe, rights)
    if (!stream) return undefined
    return {
      onFrame(bytes) {
        try {
          stream.onFrame(bytes)
        } catch (thrown) {
          refuse(thrown)
        }
      },
      onClosed: () => stream.onClosed(),
    }
  }

  /** A connection to the ZooKeeper port. */
  async accept(pipe: Pipe): Promise<StreamHandler> {
    const socket = new SimSocket(pipe)
    this.#assembly.zooKeeper.accept(socket as unknown as Socket)
    return { onFrame: (bytes) => socket.emit('data', Buffer.from(bytes)), onClosed: () => socket.destroy() }
  }

  /** Runs the handler that the gRPC port would run. Rejects with the error that a client would see. */
  async call(
    { service, path, method, requests, requestId, token, onAnswer }: Call,
    signal: AbortSignal,
  ): Promise<object[]> {
    const rights = await this.#identify(token).catch((error: KeeperError) => {
      throw clientError(statusBytes(error))
    })
    const number = String(this.#rights.size)
    this.#rights.set(number, rights)
    const metadata = new Metadata()
    metadata.set(CALL_NUMBER, number)
    metadata.set(REQUEST_ID, requestId)
    return await new Promise((resolve, reject) => {
      const answers: object[] = []
      const fail = (error: ServiceError): void => reject(clientError(error.metadata.get(ERROR_TRAILER)[0] as Buffer))
      const call = Object.assign(new EventEmitter().on('error', fail), {
        metadata,
        request: requests[0],
        getPath: () => path,
        iterator: async function* () {
          yield* requests
        },
        write(answer: object) {
          if (onAnswer) onAnswer(answer)
          else answers.push(answer)
          return true
        },
        end: () => resolve(answers),
      })
      signal.addEventListener('abort', () => call.emit('cancelled'))
      const respond = (error: ServiceError | null, answer: object): void => (error ? fail(error) : resolve([answer]))
      const handler = this.#handlers.get(service)?.[method]
      if (!handler) throw new Error(`no feature serves ${path}`)
      handler(call, respond)
    })
  }

  #identify(token: string | undefined): Promise<Rights> {
    return this.#assembly.platform.access.identify({ socket: localSocket, mutual: false, token })
  }
}

/** Warnings go into the trace. An error in the log is a defect of the keeper. */
function loggerOf(keepers: Keepers, name: string): Logger {
  const logger: Logger = {
    ...silentLogger,
    warn: (fields: { err?: Error }, message) => keepers.trace.note(`${name} warns: ${message} ${fields.err ?? ''}`),
    error: (fields: { err?: Error }, message) =>
      keepers.fail(new Violation('defect', `${name}: ${message} ${fields.err?.stack ?? ''}`)),
    child: () => logger,
  }
  return logger
}
