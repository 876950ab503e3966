/** The HTTP server of `keeper console`. See README.md. */

import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { silentLogger } from '../../base/logger.js'
import { SITE_PATH } from '../../client/sites/overview-types.js'
import { pageRoute } from '../../features/console/page.js'
import { type Answer, emptyAnswer, errorAnswer, sendAnswer, valueAnswer } from '../../http/answer.js'
import { foreignRequest } from '../../http/browsers.js'
import { startListening } from '../../http/listener.js'
import { decodePath, readJson } from '../../http/query.js'
import { serveRoute } from '../../http/route.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { allRights, bearerToken } from '../../session/rights.js'
import type { Context } from '../types.js'
import { BrowserKeys } from './keys.js'
import type { SiteReadings } from './readings.js'
import type { Upstream } from './upstream.js'

const LOOPBACK = '127.0.0.1'

export interface ServedSites {
  /** By the name in the page's path. */
  readonly upstreams: ReadonlyMap<string, Upstream>
  /** The name in the path of the first view. */
  readonly first: string
  /** Undefined without a file of sites. */
  readonly readings?: SiteReadings
}

const json = (value: object): Answer => valueAnswer(Buffer.from(JSON.stringify(value)), { 'cache-control': 'no-store' })

/** Serves until the signal aborts. Rejects with E_ADDRESS_IN_USE. */
export async function serveConsole(
  { output, signal, namespace }: Omit<Context, 'client'>,
  port: number,
  served: ServedSites,
): Promise<void> {
  const keys = new BrowserKeys()
  const announce = (text: string): void => {
    const search = namespace === DEFAULT_NAMESPACE ? '' : `?${new URLSearchParams({ namespace })}`
    const path = `${SITE_PATH}${encodeURIComponent(served.first)}/`
    const url = `http://${LOOPBACK}:${(server.address() as AddressInfo).port}${path}${search}#key=${keys.next()}`
    if (output.json) output.value({ url })
    else output.line([text, `  ${url}`])
  }
  const answerOf = routes(served, keys, () => announce('A browser is in. For another one:'))
  const server = createServer((request, response) => {
    answerOf(request, response)
      .catch((thrown) => errorAnswer(asKeeperError(thrown)))
      .then((answer) => answer && sendAnswer(request, response, answer))
  })
  server.headersTimeout = limits.httpHeadersTimeoutMs
  server.maxConnections = limits.consoleRequestsMax
  await startListening(server, { host: LOOPBACK, port })
  announce('The console runs until Ctrl-C. This address works once:')
  if (!signal.aborted) await once(signal, 'abort')
  server.close()
  server.closeAllConnections()
  for (const upstream of served.upstreams.values()) upstream.close()
}

/** Resolves with undefined if it has sent the response itself. */
type Routes = (request: IncomingMessage, response: ServerResponse) => Promise<Answer | undefined>

function routes({ first, readings, upstreams }: ServedSites, keys: BrowserKeys, onAdmitted: () => void): Routes {
  const page = pageRoute()
  const redeem = async (request: IncomingMessage): Promise<Answer> => {
    const token = keys.redeem(String(((await readJson(request)) as { key?: unknown } | null)?.key))
    if (!token) throw notAdmitted()
    onAdmitted()
    return json({ token })
  }
  return async (request, response) => {
    // The URL has no `..` left, so the route below is the one that the site gets.
    const url = URL.parse(request.url ?? '', 'http://console')
    if (!url || foreignRequest(request, url.pathname, { listens: LOOPBACK, names: [], cert: undefined }))
      throw new KeeperError('E_PERMISSION', 'only the console’s own page may ask here')
    const [, name, route] = url.pathname.startsWith(SITE_PATH)
      ? (/^([^/]+)\/(.*)$/.exec(url.pathname.slice(SITE_PATH.length)) ?? [])
      : []
    if (name === undefined || route === undefined)
      return emptyAnswer(302, { location: `${SITE_PATH}${encodeURIComponent(first)}/${url.search}` })
    if (!route.startsWith('v1/')) {
      // The page is that of this command, and the same for every site.
      request.url = `/${route}`
      await serveRoute(page, { request, response, rights: allRights }, silentLogger)
      return undefined
    }
    if (route === 'v1/key') return redeem(request)
    if (!keys.admits(bearerToken(request.headers.authorization))) throw notAdmitted()
    const site = decodePath(name, 'a site')
    if (route === 'v1/names') return json({ names: readings ? [...upstreams.keys()] : [] })
    if (readings && route === 'v1/sites') return json(await readings.overview())
    if (readings && route === 'v1/spread')
      return json(await readings.spread(site, url.searchParams.get('target') ?? ''))
    const upstream = upstreams.get(site)
    if (!upstream) throw new KeeperError('E_NOT_FOUND', `this console has no site ${site}`)
    if (!route.startsWith('v1/console/')) throw new KeeperError('E_NOT_FOUND', 'no such route')
    await upstream.pass(`/${route}${url.search}`, request, response)
    return undefined
  }
}

const notAdmitted = (): KeeperError =>
  new KeeperError('E_UNAUTHENTICATED', 'Open the newest address that `keeper console` has printed.')
