import type { ClientOptions, KeeperClient } from './client.js'

export type CommandClient = Pick<KeeperClient, 'call' | 'watch' | 'stream' | 'hasAnother' | 'passOver'>

/** Loads the client and gRPC at the first call, so that commands without a call start faster. */
export class LazyClient implements CommandClient {
  readonly #endpoints: readonly string[]
  readonly #options: ClientOptions
  #client: Promise<KeeperClient> | undefined

  constructor(endpoints: readonly string[], options: ClientOptions = {}) {
    this.#endpoints = endpoints
    this.#options = options
  }

  readonly call: CommandClient['call'] = async (service, method, request, waitMs) =>
    (await this.#loaded()).call(service, method, request, waitMs)

  readonly watch: CommandClient['watch'] = async (service, method, request) =>
    (await this.#loaded()).watch(service, method, request)

  readonly stream: CommandClient['stream'] = async (...args) => (await this.#loaded()).stream(...args)

  readonly passOver: CommandClient['passOver'] = async () => (await this.#loaded()).passOver()

  readonly hasAnother: CommandClient['hasAnother'] = async () => (await this.#loaded()).hasAnother()

  async close(): Promise<void> {
    ;(await this.#client)?.close()
  }

  #loaded(): Promise<KeeperClient> {
    this.#client ??= import('./client.js').then(({ KeeperClient }) => new KeeperClient(this.#endpoints, this.#options))
    return this.#client
  }
}
