/** Serves the console's JSON at `/v1/console/…`: live views (long polls), details (plain GETs) and actions (POSTs). */

import { createHash, randomUUID } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import { delay } from '../../base/clock.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { Shares } from '../../base/shares.js'
import { type Answer, emptyAnswer, knownTags, methodNotAllowed, valueAnswer } from '../../http/answer.js'
import { checkParameters, readJson, readWait } from '../../http/query.js'
import type { Asked, Route } from '../../http/route.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { LocalCaller, LocalCalls } from '../../session/grpc/local-calls.js'
import { ANONYMOUS, type Rights } from '../../session/rights.js'
import type { Editing } from '../config/types.js'
import type { Platform } from '../feature.js'
import { type Action, actions, readActionRequest } from './actions.js'
import { Client } from './client.js'
import { type Detail, details } from './details.js'
import { type Depth, readFacts } from './facts.js'
import { type LiveView, liveViews, type Overview, overviewOf, summaryOf } from './live-views.js'
import type { Query } from './query.js'
import type { RequestContext } from './question.js'
import { Readings } from './readings.js'
import { routeParameters } from './routes.js'

const prefix = '/v1/console/'
const noStore = { 'cache-control': 'no-store' }

const endpoints = new Map<string, LiveView<object> | Detail<object> | Action>([
  ...Object.entries(liveViews),
  ...Object.entries(details),
  ...Object.entries(actions).map(([name, action]) => [`actions/${name}`, action] as const),
])

const parameters = new Map<string, readonly string[]>(Object.entries(routeParameters))

interface Exchange extends LocalCaller {
  readonly request: IncomingMessage
  readonly namespace: string
  readonly query: Query & { readonly wait?: string }
}

const jsonOf = (data: object): Buffer => Buffer.from(`${JSON.stringify(data)}\n`)

const tooMany = (): KeeperError =>
  new KeeperError('E_TOO_MANY', `${limits.consoleRequestsMax} requests of the console are open already`)

export class DataRoute implements Route {
  readonly paths = [`${prefix}VIEW`]
  readonly takesPost = true
  readonly #platform: Platform
  readonly #calls: LocalCalls
  readonly #editing: Editing
  readonly #readings: Readonly<Record<Depth, Readings<Overview>>>
  readonly #shares = new Shares()

  constructor(platform: Platform, calls: LocalCalls, editing: Editing) {
    this.#editing = editing
    this.#platform = platform
    this.#calls = calls
    const readings = (): Readings<Overview> =>
      new Readings({
        clock: platform.clock,
        revision: () => this.#revision(),
        // The handlers go through all processes and configs, also for a caller that may see few of them.
        rowsOf: ({ facts: { status, ledger, events, processes, fleet, rollouts } }) =>
          status.configs +
          ledger.length +
          events.length +
          (processes.length || [...(fleet?.hosts ?? []), ...rollouts].reduce((sum, one) => sum + one.processes, 0)),
      })
    this.#readings = { brief: readings(), whole: readings() }
  }

  answer(asked: Asked): Promise<Answer> {
    return this.#shares.run(asked.rights.principal, limits.consoleRequestsMax, tooMany, () => this.#answer(asked))
  }

  async #answer({ request, path, query: searchParams, rights, signal }: Asked): Promise<Answer> {
    const name = path.slice(prefix.length)
    const endpoint = endpoints.get(name)
    if (!endpoint)
      throw new KeeperError(
        'E_NOT_FOUND',
        `no such route; below ${prefix} there are ${[...endpoints.keys()].join(', ')}`,
      )
    // Only an action has `run`, and only a live view has `of`.
    const methods = 'run' in endpoint ? ['POST'] : ['GET', 'HEAD']
    if (!methods.includes(request.method ?? '')) return methodNotAllowed(methods.join(', '))
    checkParameters(searchParams, ['namespace', ...(parameters.get(name) ?? []), ...('of' in endpoint ? ['wait'] : [])])
    const query = Object.fromEntries([...searchParams].filter(([, value]) => value !== ''))
    const exchange = { rights, signal, request, query, namespace: query.namespace ?? DEFAULT_NAMESPACE }
    if ('run' in endpoint) return this.#act(endpoint, exchange)
    return 'of' in endpoint ? this.#poll(endpoint, exchange) : this.#detail(endpoint, exchange)
  }

  /** Answers when the view differs from the one that the client has, or after `wait`. */
  async #poll(view: LiveView<object>, exchange: Exchange): Promise<Answer> {
    const { clock, access } = this.#platform
    const { request, query, rights, signal } = exchange
    const end = clock.monotonic() + readWait(query.wait ?? null)
    for (let overview = await this.#overview(exchange, view.depth); ;) {
      const body = jsonOf({
        summary: summaryOf(overview, this.#loginOf(rights), access.isEnforced),
        ...view.of(overview, query),
      })
      const etag = `"${createHash('sha256').update(body).digest('base64url')}"`
      const headers = { ...noStore, etag, 'keeper-read-ms': overview.facts.nowMs, 'keeper-revision': overview.revision }
      if (!knownTags(request).includes(etag)) return valueAnswer(body, headers)
      // Overviews are cached, so the same object means that nothing has been read since.
      for (const seen = overview; overview === seen; overview = await this.#overview(exchange, view.depth)) {
        if (clock.monotonic() >= end) return emptyAnswer(304, headers)
        await delay(clock, limits.consolePollMs, signal)
      }
    }
  }

  async #detail(read: Detail<object>, exchange: Exchange): Promise<Answer> {
    const data = await read(this.#contextOf(exchange))
    if (Buffer.isBuffer(data)) return valueAnswer(data, { ...noStore, 'content-type': 'application/octet-stream' })
    return valueAnswer(jsonOf(data), noStore)
  }

  async #act(action: Action, exchange: Exchange): Promise<Answer> {
    const isLoggedIn = this.#loginOf(exchange.rights) !== ''
    // JSON writes a line end, a tab and a quote as two bytes.
    const textBytes = isLoggedIn && action.needs.includes('text') ? 2 * limits.consoleEditBytesMax : 0
    const asked = readActionRequest(await readJson(exchange.request, limits.httpBodyBytesMax + textBytes), action)
    if (action.needs.includes('login') && !isLoggedIn)
      throw new KeeperError(
        'E_PERMISSION',
        'the console does this only after a login: set up access, or use the command line',
      )
    const { seenRevision, requestId = seenRevision ? randomUUID() : undefined } = asked
    const result = await action.run(this.#contextOf({ ...exchange, requestId, seenRevision }), asked)
    // A plan changes nothing. After any other action the page must see the new state at once.
    if (!result.plan) for (const readings of Object.values(this.#readings)) readings.refill()
    return valueAnswer(jsonOf(result), noStore)
  }

  #contextOf(exchange: Exchange): RequestContext {
    const { rights, query, namespace } = exchange
    const client = new Client(this.#calls, exchange, namespace)
    return {
      client,
      rights,
      query,
      nowMs: this.#platform.clock.wall(),
      revision: this.#revision(),
      editing: this.#editing,
      overview: () => this.#overview(exchange),
    }
  }

  #revision(): number {
    return this.#platform.member.store.revision('system')
  }

  /** Returns the caller's principal; empty if the caller has not logged in. */
  #loginOf({ principal }: Rights): string {
    return this.#platform.access.isEnforced && principal !== ANONYMOUS ? principal : ''
  }

  /**
   * Returns a cached overview of the keeper cluster. Callers with the same read permissions share one read. That read
   * therefore has its own timeout, and is not cancelled with the request that started it.
   */
  #overview({ rights, namespace }: Exchange, depth: Depth = 'whole'): Promise<Overview> {
    const { clock } = this.#platform
    const read = async (): Promise<Overview> => {
      const late = new AbortController()
      const cancel = clock.setTimer(limits.consoleReadMs, () =>
        late.abort(new KeeperError('E_TIMEOUT', 'the other keepers did not answer in time')),
      )
      const client = new Client(this.#calls, { rights, signal: late.signal }, namespace)
      return overviewOf(await readFacts(client, clock.wall(), depth).finally(cancel), this.#revision())
    }
    return this.#readings[depth].get(JSON.stringify([namespace, rights.readScope()]), read, rights.principal)
  }
}
