/** Passes the page's requests on to the HTTP port of one site, with that site's credentials. */

import {
  Agent,
  type IncomingMessage,
  type OutgoingHttpHeaders,
  request as plainRequest,
  type ServerResponse,
} from 'node:http'
import { Agent as SecureAgent, request as secureRequest } from 'node:https'
import { pipeline } from 'node:stream/promises'
import { expecting, readToken, secureContext, tokenHeader } from '@keeper/proto/wire'
import { hostPortOf, parseHostPort } from '../../base/address.js'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { KeeperClient } from '../../client/client.js'
import type { ConnectionSettings } from '../../client/connection.js'
import { readStatus } from '../../client/keeper-state.js'
import { within } from '../../client/sites/link.js'
import { CLUSTER_HEADER } from '../../http/listener.js'

/** A new gRPC connection to a site, and how to end it. */
export interface Dialled {
  readonly client: KeeperClient
  readonly connection: ConnectionSettings
  /** The HTTP addresses that the file names. */
  readonly http: readonly string[]
  close(): void
}

interface Target {
  readonly address: string
  readonly connection: ConnectionSettings
}

/** Only these headers are forwarded, so the site gets neither the browser's token nor its cookies. */
const requestHeaders = ['content-type', 'content-length', 'if-none-match']
const responseHeaders = ['content-length', 'etag', 'date', 'keeper-read-ms', 'keeper-revision', 'retry-after']

const picked = ({ headers }: IncomingMessage, names: readonly string[]): OutgoingHttpHeaders =>
  Object.fromEntries(names.flatMap((name) => (headers[name] === undefined ? [] : [[name, headers[name]]])))

export class Upstream {
  readonly #dial: () => Promise<Dialled>
  #agent: Agent | undefined
  #target: { readonly found: Promise<Target>; readonly untilMs: number } | undefined

  constructor(dial: () => Promise<Dialled>) {
    this.#dial = dial
  }

  /** Rejects if no answer has begun. */
  async pass(path: string, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const target = await this.#found()
    const { connection, address } = target
    const gone = new AbortController()
    response.once('close', () => gone.abort())
    const headers = {
      ...picked(request, requestHeaders),
      ...tokenHeader(readToken(connection), address, connection.tls !== undefined),
    }
    const answer = await this.#send(
      target,
      { method: request.method ?? 'GET', path, headers, signal: gone.signal },
      request,
    ).catch((thrown) => {
      if (!gone.signal.aborted) this.#target = undefined
      throw thrown
    })
    // All sites share the page's origin, so a site must not be able to send a page or a script.
    const type = /^application\/json\b/.test(answer.headers['content-type'] ?? '')
      ? 'application/json'
      : 'application/octet-stream'
    const own = { 'content-type': type, 'x-content-type-options': 'nosniff', 'cache-control': 'no-store' }
    response.writeHead(answer.statusCode ?? 502, { ...picked(answer, responseHeaders), ...own })
    await pipeline(answer, response).catch(() => {})
  }

  close(): void {
    this.#agent?.destroy()
  }

  /** The target is cached only for a while, because a keeper may hang or lose its quorum. */
  #found(): Promise<Target> {
    if (this.#target && performance.now() < this.#target.untilMs) return this.#target.found
    const target = { found: this.#find(), untilMs: performance.now() + limits.siteUpstreamMs }
    this.#target = target
    target.found.catch(() => {
      if (this.#target === target) this.#target = undefined
    })
    return target.found
  }

  async #find(): Promise<Target> {
    const { client, connection, http, close } = await this.#dial()
    const status = await within(limits.consoleReadMs, readStatus({ client, namespace: '' })).finally(close)
    const { host } = parseHostPort(client.answeredLast)
    const own = hostPortOf(host, status.httpPort)
    const addresses = http.length > 0 ? http : [own]
    const verify = async (address: string): Promise<Target> => {
      const target = { address, connection }
      const answer = await this.#send(target, {
        method: 'GET',
        path: '/healthz',
        signal: AbortSignal.timeout(limits.siteAnswerMs),
      })
      answer.resume()
      // Any server can claim the cluster id. So the address must be the keeper's own, or one that this machine has confirmed for the
      // token.
      const refusal = address !== own && connection.refusalOf?.(address)
      if (answer.headers[CLUSTER_HEADER] === status.clusterId) return refusal ? Promise.reject(refusal) : target
      throw new KeeperError(
        'E_WRONG_SITE',
        `${address} is no HTTP port of the cluster ${status.clusterId}: name the right ones in the site’s key http`,
      )
    }
    return Promise.any(addresses.map(verify)).catch(({ errors }: AggregateError) =>
      Promise.reject(asKeeperError(errors[0])),
    )
  }

  #send(
    { address, connection: { tls } }: Target,
    options: { method: string; path: string; signal: AbortSignal; headers?: OutgoingHttpHeaders },
    body?: IncomingMessage,
  ): Promise<IncomingMessage> {
    const { host, port } = parseHostPort(address)
    this.#agent ??= tls ? new SecureAgent({ keepAlive: true }) : new Agent({ keepAlive: true })
    const name = tls?.serverName ?? host
    const secure = tls && { secureContext: secureContext(tls), ...expecting(name) }
    return new Promise((resolve, reject) => {
      // A keeper checks `Host`, and knows itself by the names in its certificate.
      const headers = { ...options.headers, host: hostPortOf(name, port) }
      const sent = (tls ? secureRequest : plainRequest)(
        { ...options, ...secure, host, port, headers, agent: this.#agent },
        resolve,
      )
      sent.on('error', (cause) => {
        const message = `the HTTP port at ${address} does not answer (${cause.message}): check the keepers’ --listen-http, or the site’s key http`
        reject(new KeeperError('E_CONNECTION', message, {}, { cause }))
      })
      if (body) body.pipe(sent)
      else sent.end()
    })
  }
}
