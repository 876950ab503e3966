import type { ClientOptions, KeeperClient, ServiceName, StreamCall } from './client.js'

/** The client's interface for commands. */
export type Client = Pick<KeeperClient, 'call' | 'watch' | 'stream' | 'hasAnother'>

/** Loads the client and gRPC at the first call, so that commands without a call start faster. */
export class LateClient implements Client {
  readonly #endpoints: readonly string[]
  readonly #options: ClientOptions
  #client: Promise<KeeperClient> | undefined

  constructor(endpoints: readonly string[], options: ClientOptions = {}) {
    this.#endpoints = endpoints
    this.#options = options
  }

  async call<Response>(service: ServiceName, method: string, request: object, waitMs?: number): Promise<Response> {
    return (await this.#loaded()).call<Response>(service, method, request, waitMs)
  }

  async watch<Response>(service: ServiceName, method: string, request: object): Promise<StreamCall<never, Response>> {
    return (await this.#loaded()).watch<Response>(service, method, request)
  }

  async stream<Request extends object, Response>(
    service: ServiceName,
    method: string,
    requestId?: string,
  ): Promise<StreamCall<Request, Response>> {
    return (await this.#loaded()).stream<Request, Response>(service, method, requestId)
  }

  async hasAnother(): Promise<boolean> {
    return (await this.#loaded()).hasAnother()
  }

  /** Closes what was loaded. */
  async close(): Promise<void> {
    ;(await this.#client)?.close()
  }

  #loaded(): Promise<KeeperClient> {
    this.#client ??= import('./client.js').then(({ KeeperClient }) => new KeeperClient(this.#endpoints, this.#options))
    return this.#client
  }
}
