import { createHash } from 'node:crypto'
import type { Instance } from '@keeper/sdk'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { type Answer, emptyAnswer, knownTags, valueAnswer } from '../../http/answer.js'
import { LongPolls } from '../../http/long-polls.js'
import { checkParameters, decodePath, invalid, readWait } from '../../http/query.js'
import type { Asked, Route } from '../../http/route.js'
import type { Registry } from '../../model/presence.js'
import { roleOf } from '../../model/process.js'
import { hasRecord, readRecords } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { isJustRestored, listsWithheld } from '../../model/restored.js'
import { roleFileName } from '../../model/role.js'
import { parseLabels } from '../../model/selector.js'
import { listKinds } from '../../model/silent.js'
import { watchRecords } from '../../runtime/record-watch.js'
import type { Platform } from '../feature.js'
import type { PolledMembers } from './polled-members.js'
import type { DiscoverQuery } from './service.js'

const prefix = '/v1/discover/'
const parameters = ['key', 'count', 'strategy', 'near', 'except', 'wait']

interface HttpQuery extends DiscoverQuery {
  readonly waitMs: number
}

/** Changes whenever the role's list may have changed. An error ends all long polls. */
type Version = string | KeeperError

/** Discovery for programs without the SDK: `GET /v1/discover/ROLE`, with a long poll. */
export class DiscoverHttp implements Route {
  readonly paths = ['/v1/discover/ROLE']
  readonly #platform: Platform
  readonly #find: (question: DiscoverQuery) => Promise<readonly Instance[]>
  readonly #registry: Registry
  readonly #polled: PolledMembers
  readonly #polls: LongPolls<Version>

  constructor(
    platform: Platform,
    find: (question: DiscoverQuery) => Promise<readonly Instance[]>,
    registry: Registry,
    polled: PolledMembers,
  ) {
    this.#registry = registry
    this.#polled = polled
    this.#platform = platform
    this.#find = find
    this.#polls = new LongPolls(platform.clock, limits.httpWaitersMax)
  }

  abandon(error: KeeperError): void {
    this.#polls.close(error)
  }

  async answer({ request, response, path, query, rights: { principal } }: Asked): Promise<Answer> {
    const question = readQuery(path.slice(prefix.length), query)
    const { member, clock } = this.#platform
    const signal = AbortSignal.timeout(limits.httpReadTimeoutMs)
    await member.linearizableRead({ signal }).catch((error) => {
      throw signal.aborted ? new KeeperError('E_UNAVAILABLE', 'no quorum can confirm the instances') : error
    })
    if (question.waitMs > 0) this.#polled.note(question.waitMs)
    const known = knownTags(request)
    const wanted = { ...this.#wanted(question.role), principal }
    const until = clock.monotonic() + question.waitMs
    if (isJustRestored(member.store)) {
      const isOver = (version: Version) => version instanceof KeeperError || !isJustRestored(member.store)
      const ended = await this.#polls.next(wanted, isOver, question.waitMs, response)
      if (ended instanceof KeeperError) throw ended
      if (ended === undefined) throw listsWithheld()
    }
    for (;;) {
      const seen = wanted.current()
      const found = await this.#find(question)
      const etag = tagOf(found)
      // `known` has the ETags of `If-None-Match`, where `*` matches any list.
      if (!known.includes(etag) && !known.includes('*'))
        return valueAnswer(Buffer.from(`${JSON.stringify(found)}\n`), { etag })
      const hasChanged = (version: Version) => version !== seen
      const leftMs = until - clock.monotonic()
      // The role may have changed while `#find` built the list.
      const next = hasChanged(wanted.current())
        ? wanted.current()
        : await this.#polls.next(wanted, hasChanged, leftMs, response)
      // `next` is undefined if the wait ended without a change.
      if (next instanceof KeeperError) throw next
      if (next === undefined || leftMs <= 0) return emptyAnswer(304, { etag })
    }
  }

  /** Describes a role for `LongPolls`: `current` reads its version, and `listen` reports possible changes. */
  #wanted(role: string) {
    const { member } = this.#platform
    return {
      key: role,
      current: (): Version => {
        const path = role.split('/')
        const records = listKinds.flatMap((kind) => readRecords(member.store, DEFAULT_NAMESPACE, kind, ...path))
        const newest = records.reduce((most, { kv }) => Math.max(most, kv.modRevision), 0)
        const isStopped = hasRecord(member.store, 'stopped', role)
        return `${this.#registry.version} ${records.length} ${newest} ${isStopped}`
      },
      listen: (changed: () => void) => {
        const unlisten = this.#registry.onChange((name) => name === role && changed())
        const unwatch = watchRecords(member, DEFAULT_NAMESPACE, [...listKinds, 'config', 'restored'], (change) => {
          const isForAll = change.kind === '' || change.kind === 'restored'
          if (isForAll || roleOf(change.path) === role || change.path === roleFileName(role)) changed()
        })
        return (): void => {
          unlisten()
          unwatch()
        }
      },
    }
  }
}

/** The ETag of a list. It excludes the loads, because they change all the time. */
const tagOf = (found: readonly Instance[]): string => {
  const withoutLoads = found.map(({ load, ...rest }) => rest)
  return `"${createHash('sha256').update(JSON.stringify(withoutLoads)).digest('hex').slice(0, 32)}"`
}

function readQuery(path: string, query: URLSearchParams): HttpQuery {
  checkParameters(query, parameters)
  const role = decodePath(path, 'a role: /v1/discover/CLUSTER/ROLE')
  if (!/^[^/]+\/[^/]+$/.test(role)) throw new KeeperError('E_BAD_NAME', `role "${role}": expected CLUSTER/ROLE`)
  const [key, strategy] = [query.get('key'), query.get('strategy')]
  const labels = (name: 'near' | 'except') => {
    const text = query.get(name)
    return text ? { [name]: parseLabels(name, text) } : {}
  }
  return {
    role,
    count: readCount(query.get('count'), key !== null),
    waitMs: readWait(query.get('wait')),
    ...(key !== null && { key }),
    ...(strategy && { strategy }),
    ...labels('near'),
    ...labels('except'),
  }
}

/** Parses `count`. As in `keeper discover`, the default is 1 if a key is given, and otherwise 0, which means all. */
function readCount(text: string | null, hasKey: boolean): number {
  if (text === null || text === '') return hasKey ? 1 : 0
  if (!/^[1-9]\d{0,5}$/.test(text)) throw invalid(`count: expected a whole number of at least 1, got "${text}"`)
  return Number(text)
}
