import { setMaxListeners } from 'node:events'
import { asKeeperError, type KeeperError } from '../../base/errors.js'
import { KeeperClient } from '../client.js'
import type { ConnectionSettings } from '../connection.js'
import type { ClientContext, Notify } from '../types.js'
import { isInService, type SiteChoice } from './choice.js'
import type { Site } from './file.js'
import { type Claims, reach, siteConnection } from './link.js'
import { ALL_SITES } from './overview-types.js'

export interface SiteClient extends ClientContext {
  readonly site: Site
  readonly client: KeeperClient
  readonly connection: ConnectionSettings
}

export class Sites {
  readonly choice: SiteChoice
  readonly namespace: string
  readonly signal: AbortSignal
  readonly notify: Notify
  readonly #claims: Claims
  readonly #clients: Set<KeeperClient>

  /** With `whole`, closing `whole` also closes the connections of this object. */
  constructor(choice: SiteChoice, { namespace, signal, notify }: Omit<ClientContext, 'client'>, whole?: Sites) {
    this.#claims = whole ? whole.#claims : new Map()
    this.#clients = whole ? whole.#clients : new Set()
    this.choice = choice
    this.namespace = namespace
    this.signal = signal
    this.notify = notify
    // The streams of all sites listen to this signal.
    setMaxListeners(0, signal)
  }

  /** Names sites as `--site` takes them. */
  nameOf(names: readonly string[] = this.choice.sites.map(({ name }) => name)): string {
    const isAll = this.choice.file.sites.every((site) => names.includes(site.name) === isInService(site))
    return names.length > 1 && isAll ? ALL_SITES : names.join()
  }

  /** Asks all sites at once, and waits for each answer or error. */
  async askEach<Answer>(ask: (context: SiteClient) => Promise<Answer>): Promise<Map<Site, Answer | KeeperError>> {
    const askAt = async (site: Site) => [site, await this.open(site).then(ask).catch(asKeeperError)] as const
    return new Map(await Promise.all(this.choice.sites.map(askAt)))
  }

  /** Opens a new connection. Rejects unless a keeper of the site's own cluster answers in time. */
  async open(site: Site, notify: Notify = this.notify): Promise<SiteClient> {
    const connection = siteConnection(site, this.choice, this.#claims)
    const client = new KeeperClient(connection.endpoints, connection)
    this.#clients.add(client)
    await reach(client, connection).catch((thrown) => {
      this.disconnect({ client })
      throw thrown
    })
    return { site, client, connection, namespace: this.namespace, signal: this.signal, notify }
  }

  disconnect({ client }: Pick<SiteClient, 'client'>): void {
    this.#clients.delete(client)
    client.close()
  }

  close(): void {
    for (const client of this.#clients) this.disconnect({ client })
  }
}
