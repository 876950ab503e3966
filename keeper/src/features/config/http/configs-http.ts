import { asKeeperError, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import {
  type Answer,
  emptyAnswer,
  errorAnswer,
  knownTags,
  methodNotAllowed,
  sendAnswer,
  valueAnswer,
} from '../../../http/answer.js'
import { LongPolls } from '../../../http/long-polls.js'
import { readJson } from '../../../http/query.js'
import { type Asked, isRead, type Route } from '../../../http/route.js'
import { recordKey } from '../../../model/records.js'
import { isOwnFile } from '../../../model/sources.js'
import { publicError } from '../../../session/grpc/wire-status.js'
import { askWhileOpen, type Rights } from '../../../session/rights.js'
import { revisionSuffix } from '../../../store/keys/key-range.js'
import type { StoreReader } from '../../../store/types.js'
import type { ConfigContext } from '../context.js'
import type { Reader } from '../ledger/http-readers.js'
import { type Effective, effective, valueBytes, viewerOf, watchEffective } from '../service/effective.js'
import { isNamed, takeAcks } from './acks.js'
import { type ConfigQuery, readConfigQuery } from './question.js'

/** The hash of a config's value, or why there is none. The value itself is read when it is sent. */
type Lookup = Found | Refusal
interface Found {
  readonly revision: number
  readonly hash: string
  readonly etag: string
  readonly namesSecrets: boolean
}
interface Refusal {
  readonly error: KeeperError
  readonly answer: Answer
}

const configs = '/v1/configs/'
const newest = { revision: 0, stepsBack: 0 } as const
const acks = '/v1/acks'

/** Configs for programs without the SDK: `GET /v1/configs/NAME`, with a long poll, and `POST /v1/acks`. */
export class ConfigsHttp implements Route {
  readonly paths = ['/v1/configs/NAME', acks]
  readonly takesPost = true
  readonly #context: ConfigContext
  readonly #polls: LongPolls<Lookup>
  readonly #bodies: Bodies

  constructor(context: ConfigContext, waitersMax: number = limits.httpWaitersMax) {
    this.#context = context
    this.#bodies = new Bodies(context.member.store)
    this.#polls = new LongPolls(context.clock, waitersMax)
  }

  /** Long polls that wait now. */
  get waiting(): number {
    return this.#polls.waiting
  }

  answer(asked: Asked): Promise<Answer> {
    return asked.path === acks ? this.#ack(asked) : this.#read(asked)
  }

  abandon(error: KeeperError): void {
    this.#polls.close({ error, answer: errorAnswer(error) })
  }

  async #ack({ request, rights }: Asked): Promise<Answer> {
    if (request.method !== 'POST') return methodNotAllowed('POST')
    takeAcks(this.#context, rights, await readJson(request))
    return emptyAnswer(204)
  }

  async #read({ request, response, path, query, rights }: Asked): Promise<Answer> {
    if (!isRead(request)) return methodNotAllowed('GET, HEAD')
    const question = readConfigQuery(path.slice(configs.length), query)
    const { member, push } = this.#context
    response.once(
      'close',
      askWhileOpen(rights, 'http config', question, (refusal) => sendAnswer(request, response, errorAnswer(refusal))),
    )
    const signal = AbortSignal.timeout(limits.httpReadTimeoutMs)
    await member.linearizableRead({ signal }).catch((error) => {
      throw signal.aborted ? new KeeperError('E_UNAVAILABLE', 'no quorum can confirm the newest value') : error
    })
    const tags = knownTags(request)
    const reader = readerOf(question)
    const current = this.#lookupFor(question, rights)
    const first = current()
    // A client that names its process gets a ledger row. `after` or its ETag tells which revision it has.
    if (reader && !('error' in first)) push.readers.onRequest(reader, question.after ?? revisionOfTag(tags[0]))
    const isChanged = changeTestFor(question, tags, this.#context)
    const seen = isChanged(first)
      ? first
      : await this.#polls.next(
          { ...this.#pollTarget(question, current), principal: rights.principal },
          isChanged,
          question.waitMs,
          response,
        )
    // No result means that the long poll ended without a change.
    if (!seen) return notModified(first)
    // One of Keeper's own files may move to another source during the wait, so access is checked again.
    if (isOwnFile(question.name)) rights.ask('http config', question)
    if (reader && !('error' in seen)) push.readers.sent(reader, seen)
    return this.#answer(question.name, seen)
  }

  #answer(name: string, lookup: Lookup): Answer {
    if ('error' in lookup) return lookup.answer
    const { etag, revision, namesSecrets } = lookup
    // HTTP never delivers secrets. `keeper-secrets: unopened` says that the value still has its `${secret:…}` text.
    const headers = { etag, 'keeper-revision': String(revision), ...(namesSecrets && { 'keeper-secrets': 'unopened' }) }
    return valueAnswer(this.#bodies.of(name, lookup), headers)
  }

  #lookupFor({ namespace, name, instance, labels }: ConfigQuery, rights: Rights): () => Lookup {
    const { member } = this.#context
    // The viewer is read once, so it stays the same if its instance record changes meanwhile.
    const viewer = viewerOf(member.store, rights, namespace, instance, labels)
    return () => {
      try {
        const { storeEpoch } = member.status().identity
        const { revision, hash, removed, namesSecrets } = effective(
          member.store,
          { namespace, name, ...newest },
          viewer,
        )
        if (removed) throw new KeeperError('E_NOT_FOUND', `${name} was removed at r${revision}`, { name })
        return { revision, hash, namesSecrets, etag: `"${storeEpoch}.${revision}.${hash.slice(0, 16)}"` }
      } catch (thrown) {
        const error = asKeeperError(thrown)
        return { error, answer: errorAnswer(publicError(error, this.#context.logger)) }
      }
    }
  }

  #pollTarget({ namespace, name, as }: ConfigQuery, current: () => Lookup) {
    const key = [namespace, name, as].join('\0')
    return { key, current, listen: (changed: () => void) => watchEffective(this.#context, namespace, name, changed) }
  }
}

/** Returns a test of whether a lookup differs from the client's value. An error always does. */
function changeTestFor(
  { namespace, after }: ConfigQuery,
  tags: readonly string[],
  { member }: ConfigContext,
): (lookup: Lookup) => boolean {
  const { storeEpoch } = member.status().identity
  // A revision above the newest, or an ETag of another store epoch, is from before a restore.
  const isFromBeforeRestore =
    (after !== undefined && after > member.store.revision('system')) ||
    (tags.length > 0 && tags.every((tag) => revisionOfTag(tag) > 0 && !tag.startsWith(`"${storeEpoch}.`)))
  const isPublish = (revision: number): boolean =>
    member.store.get('system', recordKey(namespace, 'changeset', revisionSuffix(revision))) !== undefined
  return (lookup) => {
    if ('error' in lookup || isFromBeforeRestore) return true
    if (tags.includes(lookup.etag) || tags.includes('*')) return false
    if (after === undefined || lookup.revision > after) return true
    // After a restore or a rollback the keepers reuse revision numbers. The ETag of `after` then has another hash,
    if (tags.some((tag) => revisionOfTag(tag) === after) && lookup.revision === after) return true
    // or `after` is the revision of no publish.
    return lookup.revision < after && (storeEpoch > 1 || !isPublish(after))
  }
}

const readerOf = ({ namespace, name, labels }: ConfigQuery): Reader | undefined =>
  isNamed(labels) ? { namespace, name, labels } : undefined

/** The revision in an ETag, `"STORE_EPOCH.REVISION.HASH"`; 0 for any other tag. */
const revisionOfTag = (tag = ''): number => Number(/^"\d+\.(\d{1,15})\./.exec(tag)?.[1] ?? 0)

const notModified = (lookup: Lookup): Answer =>
  'error' in lookup
    ? lookup.answer
    : emptyAnswer(304, { etag: lookup.etag, 'keeper-revision': String(lookup.revision) })

const entriesMax = 256
const newline = Buffer.from('\n')

/** Response bodies. While a body is sent to one client, all others with the same value share it. */
export class Bodies {
  readonly #store: StoreReader
  readonly #bodies = new Map<string, WeakRef<Buffer>>()

  constructor(store: StoreReader) {
    this.#store = store
  }

  /** Throws E_NOT_FOUND when the value is deleted. */
  of(name: string, value: Pick<Effective, 'hash' | 'revision'>): Buffer {
    const known = this.#bodies.get(value.hash)?.deref()
    if (known) return known
    const body = Buffer.concat([valueBytes(this.#store, name, value), newline])
    this.#dropCollected()
    this.#bodies.set(value.hash, new WeakRef(body))
    return body
  }

  /** Drops the entries whose bodies were garbage-collected. */
  #dropCollected(): void {
    if (this.#bodies.size < entriesMax) return
    for (const [hash, body] of this.#bodies) if (!body.deref()) this.#bodies.delete(hash)
  }
}
