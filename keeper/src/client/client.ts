import * as grpc from '@grpc/grpc-js'
import {
  type Exact,
  type MethodOf,
  type RequestOf,
  type ResponseOf,
  type ServiceName,
  services,
  type TlsFiles,
  tlsTrouble,
} from '@keeper/proto'
import { readToken, type TokenSource, tokenHeader } from '@keeper/proto/wire'
import { invalidArgument, KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import { getOrInsert } from '../base/maps.js'
import { versionNumber } from '../base/version.js'
import { isReady, openChannel } from './channel.js'
import { fromGrpcError } from './grpc-errors.js'
import { oldKeeperError, requireRelease, unknownOptionError } from './release-check.js'
import { isKeeperFailure, newRequestId, withRetries } from './retry.js'
import { type ResponseStream, type StreamCall, wrapStream } from './streams.js'

/** The metadata key of the request id. It must match session/grpc/calls.ts. */
const REQUEST_ID = 'keeper-request-id'

/** The metadata that every call has. */
const OWN_RELEASE = { 'keeper-release': versionNumber }

/** The usual first calls of commands. They change nothing, so they need not wait for the check of the release. */
const reads: ReadonlySet<string> = new Set(['Status', 'List', 'Get', 'History', 'Ledger', 'Pending', 'Hosts', 'Range'])

/** The calls that `admit` may make to an endpoint. */
export interface EndpointQuestions {
  /** Sends no token. A keeper that does not know `tokenHash` needs a quorum to answer. */
  identity(endpoint: string, tokenHash?: string, waitMs?: number): Promise<ResponseOf<'cluster', 'Identify'>>
}

export interface ClientOptions extends TokenSource {
  readonly deadlineMs?: number
  readonly tls?: TlsFiles | undefined
  /** Runs for each endpoint before the token goes there. It rejects to refuse the endpoint. */
  readonly admit?: (endpoint: string, ask: EndpointQuestions) => Promise<void>
  /** Skips the refusal of keepers before 0.14.0. Only for requests that every release understands. */
  readonly takesAnyRelease?: boolean
}

interface UnaryCall {
  readonly service: ServiceName
  readonly method: string
  readonly request: object
  readonly requestId?: string
  readonly waitMs: number
  readonly isAnonymous?: boolean
}

/**
 * A gRPC client that fails over between keepers. Every failure is a KeeperError: the keeper's own if it sent one,
 * E_CONNECTION if no keeper responds, E_TLS if the certificates do not match, E_TIMEOUT after the deadline,
 * E_UNSUPPORTED at a keeper before 0.14.0.
 */
export class KeeperClient {
  /** In the order in which they are tried. An endpoint that fails moves to the end. */
  #endpoints: readonly string[]
  readonly #closed = new AbortController()
  readonly #failing = new Set<string>()
  readonly #passedOver = new Set<string>()
  #answeredLast = ''
  readonly #clients = new Map<string, grpc.Client>()
  readonly #options: ClientOptions
  readonly #deadlineMs: number
  readonly #admitted = new Set<string>()
  /** By endpoint, so that each is asked once. */
  readonly #identities = new Map<string, ResponseOf<'cluster', 'Identify'>>()
  readonly #releaseChecks = new Map<string, Promise<void>>()

  constructor(endpoints: readonly string[], options: ClientOptions = {}) {
    this.#options = options
    this.#endpoints = endpoints
    this.#deadlineMs = options.deadlineMs ?? 10_000
  }

  /** The endpoint that gave the last response. */
  get answeredLast(): string {
    return this.#answeredLast
  }

  /** Asks one endpoint for its cluster, and lets `admit` judge it. Rejects as a call does, without a retry. */
  async identify(endpoint: string): Promise<void> {
    await this.#admitAt(endpoint).catch(async (error: KeeperError) => {
      throw await this.#withTlsDiagnosis(error, endpoint)
    })
  }

  /** Makes later calls try this endpoint first. */
  prefer(endpoint: string): void {
    this.#endpoints = inFront(endpoint, this.#endpoints)
  }

  async #admitAt(endpoint: string): Promise<void> {
    const { admit } = this.#options
    if (!admit || this.#admitted.has(endpoint)) return
    await admit(endpoint, { identity: (...asked) => this.#identity(...asked) })
    this.#admitted.add(endpoint)
  }

  async #identity(at: string, tokenHash = '', waitMs = this.#deadlineMs): Promise<ResponseOf<'cluster', 'Identify'>> {
    const call = { service: 'cluster', method: 'Identify', request: { tokenHash }, waitMs, isAnonymous: true } as const
    const identity = await this.#unary<ResponseOf<'cluster', 'Identify'>>(at, call).catch((error: KeeperError) => {
      throw error.code === 'E_UNSUPPORTED' ? oldKeeperError(at, 'runs 0.12.0 or older') : error
    })
    this.#identities.set(at, identity)
    return identity
  }

  /** Concurrent calls share one release check for each endpoint. The next call repeats a check that has failed. */
  async #checkRelease(endpoint: string, waitMs = this.#deadlineMs): Promise<void> {
    if (this.#options.takesAnyRelease) return
    const call = { request: {}, waitMs }
    const check =
      this.#releaseChecks.get(endpoint) ??
      requireRelease(endpoint, {
        identity: async () => this.#identities.get(endpoint) ?? this.#identity(endpoint, '', waitMs),
        status: () => this.#unary(endpoint, { ...call, service: 'cluster', method: 'Status' }),
        newMethod: () => this.#unary(endpoint, { ...call, service: 'telemetry', method: 'MergeProfiles' }),
      })
    this.#releaseChecks.set(endpoint, check)
    await check.catch((error: KeeperError) => {
      this.#releaseChecks.delete(endpoint)
      this.#identities.delete(endpoint)
      throw error
    })
  }

  /** Sends a read in parallel with the release check, and returns its response only after the check has passed. */
  async #checkedCall<Response>(endpoint: string, call: UnaryCall): Promise<Response> {
    await this.#admitAt(endpoint)
    const early = reads.has(call.method) ? this.#unary<Response>(endpoint, call) : undefined
    early?.catch(() => {})
    await this.#checkRelease(endpoint, Math.min(call.waitMs, this.#deadlineMs))
    return early ?? this.#unary(endpoint, call)
  }

  /**
   * Tries the endpoints in order until one responds, each with a timeout of `waitMs`. All attempts share a request id,
   * so the request is executed once.
   */
  call<
    Service extends ServiceName,
    Method extends MethodOf<Service, 'unary'>,
    Given extends RequestOf<Service, Method>,
  >(
    service: Service,
    method: Method,
    request: Exact<Given, RequestOf<Service, Method>>,
    waitMs: number = this.#deadlineMs,
  ): Promise<ResponseOf<Service, Method>> {
    const requestId = newRequestId()
    return withRetries((reached) => this.#tryEndpoints({ service, method, request, requestId, waitMs }, reached), {
      client: this,
      signal: this.#closed.signal,
    })
  }

  /** True if a keeper that has not failed since the last response accepts a connection. */
  async hasAnother(): Promise<boolean> {
    return (await this.#firstReady(this.#endpoints.filter((each) => !this.#failing.has(each)))) !== undefined
  }

  /** Moves the keeper that answered last to the end of the order. False if no untried keeper connects. */
  async passOver(): Promise<boolean> {
    if (this.#passedOver.has(this.#answeredLast)) return false
    this.#moveToEnd(this.#answeredLast)
    this.#passedOver.add(this.#answeredLast)
    const others = this.#endpoints.filter((each) => !this.#passedOver.has(each))
    return (await this.#firstReady(others)) !== undefined
  }

  /** Calls `reached` if some keeper accepts a connection. That allows `withRetries` to retry. */
  async #tryEndpoints<Response>(unaryCall: UnaryCall, reached: () => void): Promise<Response> {
    const ready = await this.#firstReady()
    if (ready !== undefined) reached()
    let last = new KeeperError('E_CONNECTION', 'no endpoint given')
    // If no endpoint connects quickly, each is still tried, which yields the reason for the error.
    for (const endpoint of ready === undefined ? this.#endpoints : inFront(ready, this.#endpoints)) {
      try {
        const response = await this.#checkedCall<Response>(endpoint, unaryCall)
        this.#failing.clear()
        this.#answeredLast = endpoint
        return response
      } catch (error) {
        this.#markFailed(endpoint, error as KeeperError)
        last = await this.#withTlsDiagnosis(error as KeeperError, endpoint)
        // This keeper may have received the request, so the caller decides whether to retry.
        if (endpoint === ready && last.code !== 'E_TLS') throw last
        // Only an endpoint that is unreachable, stopping or failing TLS is skipped. Any other error is the answer.
        if (last.code !== 'E_CONNECTION' && last.code !== 'E_STOPPED' && last.code !== 'E_TLS') throw last
      }
    }
    throw last
  }

  /** Opens a server stream at the first endpoint that connects. */
  async watch<
    Service extends ServiceName,
    Method extends MethodOf<Service, 'serverStream'>,
    Given extends RequestOf<Service, Method>,
  >(
    service: Service,
    method: Method,
    request: Exact<Given, RequestOf<Service, Method>>,
  ): Promise<ResponseStream<ResponseOf<Service, Method>>> {
    const endpoint = await this.#checkedEndpoint()
    const definition = methodDefinition(service, method)
    const call = this.#client(endpoint).makeServerStreamRequest(
      definition.path,
      definition.requestSerialize,
      definition.responseDeserialize,
      request,
      this.#metadata(endpoint),
    )
    return wrapStream(call, (error) => this.#markFailed(endpoint, error))
  }

  /** Opens a bidirectional stream. With `requestId` the request can safely be sent again in another stream. */
  async stream<Service extends ServiceName, Method extends MethodOf<Service, 'clientStream' | 'bidi'>>(
    service: Service,
    method: Method,
    requestId?: string,
    /** An option of the request that a keeper of the previous release would ignore. */
    newOption?: string,
  ): Promise<StreamCall<RequestOf<Service, Method>, ResponseOf<Service, Method>>> {
    const endpoint = await this.#checkedEndpoint()
    const definition = methodDefinition(service, method)
    if (newOption && !(await this.#identity(endpoint)).release) throw unknownOptionError(endpoint, newOption)
    const call = this.#client(endpoint).makeBidiStreamRequest(
      definition.path,
      definition.requestSerialize,
      definition.responseDeserialize,
      this.#metadata(endpoint, requestId),
    )
    const release = this.#identities.get(endpoint)?.release
    return { ...wrapStream(call, (error) => this.#markFailed(endpoint, error)), release }
  }

  /** After a keeper failure, moves its endpoint to the end, because a hung keeper still looks connected. */
  #markFailed(endpoint: string, error: KeeperError): void {
    if (!isKeeperFailure(error)) return
    // The keeper may restart with another release.
    this.#identities.delete(endpoint)
    this.#releaseChecks.delete(endpoint)
    this.#failing.add(endpoint)
    this.#moveToEnd(endpoint)
  }

  #moveToEnd(endpoint: string): void {
    this.#endpoints = [...this.#endpoints.filter((each) => each !== endpoint), endpoint]
  }

  /** Closes all connections. Calls that are being retried fail. */
  close(): void {
    this.#closed.abort()
    for (const client of this.#clients.values()) client.close()
  }

  [Symbol.dispose](): void {
    this.close()
  }

  #unary<Response>(endpoint: string, call: UnaryCall): Promise<Response> {
    const { service, method, request, requestId, waitMs, isAnonymous } = call
    const definition = methodDefinition(service, method)
    return new Promise((resolve, reject) => {
      this.#client(endpoint).makeUnaryRequest(
        definition.path,
        definition.requestSerialize,
        definition.responseDeserialize,
        request,
        isAnonymous ? grpc.Metadata.fromHttp2Headers(OWN_RELEASE) : this.#metadata(endpoint, requestId),
        { deadline: Date.now() + waitMs },
        (error, response) => (error ? reject(fromGrpcError(error, endpoint)) : resolve(response as Response)),
      )
    })
  }

  /** Tries the next keeper if one fails during the checks. That is safe, because the request is not sent yet. */
  async #checkedEndpoint(): Promise<string> {
    for (let left = this.#endpoints.length; ; left--) {
      const endpoint = await this.#connectedEndpoint()
      try {
        await this.#admitAt(endpoint)
        await this.#checkRelease(endpoint)
        return endpoint
      } catch (thrown) {
        const error = thrown as KeeperError
        this.#markFailed(endpoint, error)
        if (left <= 1 || !isKeeperFailure(error) || !(await this.hasAnother())) throw error
      }
    }
  }

  async #connectedEndpoint(): Promise<string> {
    const ready = await this.#firstReady()
    if (ready !== undefined) return ready
    let last = new KeeperError('E_CONNECTION', 'no endpoint given')
    for (const endpoint of this.#endpoints) {
      const client = this.#client(endpoint)
      const error = await new Promise<Error | undefined>((done) =>
        client.waitForReady(Date.now() + this.#deadlineMs, done),
      )
      if (!error) return endpoint
      last = await this.#withTlsDiagnosis(
        new KeeperError('E_CONNECTION', `no keeper answers at ${endpoint}`, { endpoint }, { cause: error }),
        endpoint,
      )
    }
    throw last
  }

  /** The first endpoint that accepts a connection quickly; an endpoint that hangs is skipped. */
  async #firstReady(endpoints: readonly string[] = this.#endpoints): Promise<string | undefined> {
    for (const endpoint of endpoints) {
      const deadline = Date.now() + Math.min(limits.connectFirstMs, this.#deadlineMs)
      if (await isReady(this.#client(endpoint).getChannel(), deadline)) return endpoint
    }
    return undefined
  }

  /** Reads the token anew, because its file may change. Throws E_INVALID_ARGUMENT if that fails. */
  #metadata(endpoint: string, requestId?: string): grpc.Metadata {
    try {
      const header = tokenHeader(readToken(this.#options), endpoint, this.#options.tls !== undefined)
      return grpc.Metadata.fromHttp2Headers({
        ...OWN_RELEASE,
        ...header,
        ...(requestId !== undefined && { [REQUEST_ID]: requestId }),
      })
    } catch (cause) {
      throw invalidArgument(`--token-file, KEEPER_TOKEN_FILE, KEEPER_TOKEN: ${(cause as Error).message}`)
    }
  }

  /** Finds out whether TLS is the reason, because gRPC reports an untrusted certificate as a missing keeper. */
  async #withTlsDiagnosis(error: KeeperError, endpoint: string): Promise<KeeperError> {
    if (error.code !== 'E_CONNECTION') return error
    const tlsFault = await tlsTrouble(endpoint, this.#options.tls, limits.tlsDiagnosisMs)
    return tlsFault === undefined ? error : new KeeperError('E_TLS', tlsFault, { endpoint }, { cause: error })
  }

  #client(endpoint: string): grpc.Client {
    return getOrInsert(this.#clients, endpoint, () => openChannel(endpoint, this.#options.tls))
  }
}

const inFront = (first: string, all: readonly string[]): readonly string[] => [
  first,
  ...all.filter((each) => each !== first),
]

const methodDefinition = (service: ServiceName, method: string) => {
  const definition = services[service][method]
  if (!definition) throw new KeeperError('E_INTERNAL', `no method ${service}.${method}`)
  return definition
}
