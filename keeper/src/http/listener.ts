import { createServer, type IncomingMessage, type RequestListener, type Server, type ServerResponse } from 'node:http'
import { createServer as createSecureServer } from 'node:https'
import type { AddressInfo, Socket } from 'node:net'
import { ownShares } from '../base/descriptors.js'
import { asKeeperError, KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import { type Logger, silentLogger } from '../base/logger.js'
import { hasRoom, Shares } from '../base/shares.js'
import { type Certificates, serverTls } from '../base/tls.js'
import { ANONYMOUS, askWhileOpen, bearerToken, type Gate, openGate } from '../session/rights.js'
import { challenge, errorAnswer, sendAnswer } from './answer.js'
import { foreignRequest } from './browsers.js'
import { isRead, type Route, serveRoute } from './route.js'

export interface HttpSources {
  /** Undefined when ready; otherwise why not, in one line. */
  notReady(): string | undefined
  /** Prometheus' text format and its content type. */
  metrics(): Promise<{ contentType: string; text: string }>
  /** Undefined while the keeper starts. Requests for routes then get 503 with the reason from `notReady`. */
  readonly routes?: readonly Route[]
  readonly logger?: Logger
  /** Default: open to all. */
  readonly access?: Gate
  /** Further host names that the `Host` header may have. */
  readonly hosts?: readonly string[] | undefined
  /** Undefined while the keeper starts. */
  readonly clusterId?: () => string
}

/** `/healthz` names the keeper cluster in this header, so that a client can ask before it sends its token. */
export const CLUSTER_HEADER = 'keeper-cluster-id'

export interface HttpListener {
  readonly port: number
  /** Idempotent. */
  close(): Promise<void>
}

type Answer = { status: number; contentType?: string; body: string }

/** These paths need no authentication, because health checkers have no client certificate. */
const openPaths: ReadonlySet<string> = new Set(['/healthz', '/readyz'])

/**
 * Serves `/healthz`, `/readyz` and `/metrics`, over TLS where there are certificates. `sources` is read at each
 * request. Rejects with E_ADDRESS_IN_USE.
 */
export async function listenHttp(
  listen: { host: string; port: number },
  sources: HttpSources,
  tls?: Certificates,
  connectionsMax: number = Math.min(limits.httpConnectionsMax, Math.floor(ownShares.http * 0.9)),
): Promise<HttpListener> {
  const server = httpServer(tls, (request, response) => {
    const path = pathOf(request)
    const foreign = foreignRequest(request, path, { listens: listen.host, names: sources.hosts ?? [], cert: tls?.cert })
    if (foreign) return sendText(request, response, foreign)
    if (path === '/healthz' && sources.clusterId) response.setHeader(CLUSTER_HEADER, sources.clusterId())
    if (openPaths.has(path)) return sendText(request, response, refuseUnlessGet(request) ?? health(path, sources))
    if (limiter.isExcess(request.socket)) response.shouldKeepAlive = false
    serve({ request, response, path, limiter, mutual: tls?.mutual ?? false }, sources).catch((thrown) =>
      refuse(request, response, asKeeperError(thrown)),
    )
  })
  const limiter = new ConnectionLimiter(server, tls ? 'secureConnection' : 'connection', connectionsMax)
  server.headersTimeout = limits.httpHeadersTimeoutMs
  await startListening(server, listen)
  let closed: Promise<void> | undefined
  const close = () =>
    new Promise<void>((resolve) => {
      for (const route of sources.routes ?? []) route.abandon?.(new KeeperError('E_STOPPED', 'this keeper stops'))
      server.close(() => resolve())
      // Lets the responses that were just written go out first.
      setImmediate(() => server.closeAllConnections())
    })
  return {
    port: (server.address() as AddressInfo).port,
    close() {
      closed ??= close()
      return closed
    },
  }
}

/** Returns the request's path. For an absolute URL it also rewrites `url` and the Host header (RFC 9112, 3.2.2). */
function pathOf(request: IncomingMessage): string {
  const [, host, rest] = /^https?:\/\/([^/?]*)\/?(.*)$/is.exec(request.url ?? '') ?? []
  if (host !== undefined) {
    request.headers.host = host
    request.url = `/${rest}`
  }
  return (request.url ?? '').split('?', 1)[0] ?? ''
}

interface Exchange {
  readonly request: IncomingMessage
  readonly response: ServerResponse
  readonly path: string
  readonly mutual: boolean
  readonly limiter: ConnectionLimiter
}

/** Checks the permission for the path, then passes the request to its route. */
async function serve({ request, response, path, mutual, limiter }: Exchange, sources: HttpSources): Promise<void> {
  const { routes = [], access = openGate, logger = silentLogger, metrics } = sources
  // A starting keeper knows no token yet, and a client may treat a 401 as final.
  if (!sources.routes && path !== '/metrics') return sendText(request, response, noRoute([], sources))
  const known = ['/metrics', ...routes.flatMap(({ paths }) => paths)].find((one) => matchesPath(one, path))
  const route = routes.find(({ paths }) => paths.some((one) => one === known))
  const { authorization } = request.headers
  const token = bearerToken(authorization) ?? (route?.takesBasic ? basicPassword(authorization) : undefined)
  const rights = await access.identify({ socket: request.socket, mutual, token })
  if (response.destroyed) return
  const tooMany = limiter.refusal(request.socket, rights.principal)
  if (known !== undefined) {
    const end = (refusal: KeeperError): void => refuse(request, response, refusal)
    // Check the path's permission now and while the response is open. Closing the response ends the checks.
    response.once('close', askWhileOpen(rights, `http ${known}`, path, end))
    if (route) return serveRoute(route, { request, response, rights, refusal: tooMany }, logger)
  }
  if (tooMany) return sendText(request, response, { status: 503, body: `${tooMany.message} (${tooMany.code})\n` })
  if (path !== '/metrics') return sendText(request, response, noRoute([...openPaths, '/metrics'], sources))
  const { contentType, text } = await metrics()
  sendText(request, response, refuseUnlessGet(request) ?? { status: 200, contentType, body: text })
}

function basicPassword(header = ''): string | undefined {
  const pair = Buffer.from(/^Basic +(\S+) *$/i.exec(header)?.[1] ?? '', 'base64').toString()
  return /:(\S+)$/.exec(pair)?.[1]
}

function matchesPath(known: string, path: string): boolean {
  const start = known.replace(/[A-Z]+$/, '')
  return start === known ? path === known : path.startsWith(start)
}

function health(path: string, sources: HttpSources): Answer {
  const reason = path === '/readyz' ? sources.notReady() : undefined
  return reason === undefined ? { status: 200, body: 'ok\n' } : { status: 503, body: `${reason}\n` }
}

const refuseUnlessGet = (request: IncomingMessage): Answer | undefined =>
  isRead(request) ? undefined : { status: 405, body: 'GET only\n' }

function refuse(request: IncomingMessage, response: ServerResponse, error: KeeperError): void {
  if (response.headersSent) response.destroy()
  else if (error.code === 'E_TLS')
    sendText(request, response, { status: 401, body: 'present a certificate that this keeper accepts (E_TLS)\n' })
  else if (error.code === 'E_INTERNAL') sendText(request, response, { status: 500, body: 'failed\n' })
  else sendAnswer(request, response, errorAnswer(error))
}

function sendText(request: IncomingMessage, response: ServerResponse, { status, contentType, body }: Answer): void {
  if (response.headersSent) return
  response.writeHead(status, {
    'content-type': contentType ?? 'text/plain; charset=utf-8',
    'x-content-type-options': 'nosniff',
    ...(status === 401 && challenge),
    ...(status === 405 && { allow: 'GET, HEAD' }),
    ...(status === 503 && { 'retry-after': '1' }),
  })
  response.end(request.method === 'HEAD' ? undefined : body)
}

const noRoute = (own: readonly string[], { routes, notReady }: HttpSources): Answer =>
  routes
    ? { status: 404, body: `not here; there are ${[...own, ...routes.flatMap(({ paths }) => paths)].join(', ')}\n` }
    : { status: 503, body: `${notReady()}\n` }

/** Limits open connections. A few connections above the limit are still accepted, so that they get an HTTP error. */
class ConnectionLimiter {
  readonly #max: number
  /** The sockets that were accepted above the limit. */
  readonly #excess = new WeakSet<Socket>()
  /** The sockets that already count against a principal's share. */
  readonly #counted = new WeakSet<Socket>()
  readonly #shares = new Shares()
  /** How many connections above the limit are still accepted. */
  readonly #spare: number
  #open = 0

  constructor(server: Server, event: 'connection' | 'secureConnection', max: number) {
    this.#max = max
    server.maxConnections = Math.min(ownShares.http, max + limits.httpRefusalsMax)
    this.#spare = server.maxConnections - max
    server.on(event, (socket: Socket) => {
      if (++this.#open > max) this.#excess.add(socket)
      socket.once('close', () => this.#open--)
    })
  }

  isExcess(socket: Socket): boolean {
    return this.#excess.has(socket)
  }

  /** The error for a connection above the limit. A principal with few connections still gets one request served. */
  refusal(socket: Socket, principal: string): KeeperError | undefined {
    // Anonymous clients cannot be told apart, so all open connections count as theirs.
    const own = (): number => (principal === ANONYMOUS ? this.#open : this.#shares.of(principal))
    // Serve small clients on only half of the spare connections. The other half stays free for sending refusals.
    const isSmallClient =
      this.#open <= this.#max + this.#spare / 2 && hasRoom(this.#max, Math.max(this.#max, this.#open - 1), own)
    if (!this.#excess.has(socket) || isSmallClient) {
      if (!this.#counted.has(socket) && !socket.destroyed) socket.once('close', this.#shares.add(principal))
      this.#counted.add(socket)
      return undefined
    }
    return new KeeperError('E_TOO_MANY', `this keeper has ${this.#max} HTTP connections already`)
  }
}

function httpServer(tls: Certificates | undefined, listener: RequestListener): Server {
  const options = { maxHeaderSize: 16 * 1024 }
  if (!tls) return createServer(options, listener)
  const handshakeTimeout = limits.httpHeadersTimeoutMs
  const server = createSecureServer({ ...options, ...serverTls(tls), handshakeTimeout }, listener)
  const stop = tls.onRenewed(() => server.setSecureContext(serverTls(tls)))
  return server.on('close', stop)
}

/** Rejects with E_ADDRESS_IN_USE or E_INVALID_ARGUMENT. */
export const startListening = (server: Server, { host, port }: { host: string; port: number }): Promise<void> =>
  new Promise((resolve, reject) => {
    server.once('error', (cause: NodeJS.ErrnoException) =>
      reject(
        cause.code === 'EADDRINUSE'
          ? new KeeperError('E_ADDRESS_IN_USE', `${host}:${port} is in use`, { host, port }, { cause })
          : new KeeperError(
              'E_INVALID_ARGUMENT',
              `cannot listen on ${host}:${port}: ${cause.message}`,
              { host, port },
              { cause },
            ),
      ),
    )
    server.listen({ port, host, backlog: limits.acceptBacklog }, () => resolve())
  })
