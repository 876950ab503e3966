import { decodeText } from '../../../base/codec.js'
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
import { invalid, readJson } from '../../../http/query.js'
import { type Asked, isRead, type Route } from '../../../http/route.js'
import { recordKey } from '../../../model/records.js'
import { isOwnFile } from '../../../model/sources.js'
import { publicError } from '../../../session/grpc/wire-status.js'
import { askWhileOpen } from '../../../session/rights.js'
import { revisionSuffix } from '../../../store/keys/key-range.js'
import type { StoreReader } from '../../../store/types.js'
import type { ConfigContext } from '../context.js'
import type { HttpReader } from '../ledger/http-readers.js'
import { secretMark } from '../push/secret-values.js'
import { dueTarget } from '../push/target.js'
import { effective, type Viewer, valueBytes, viewerOf, watchEffective } from '../service/effective.js'
import { isNamed, takeAcks } from './acks.js'
import { requireSecretReader, secretsUnasked, withInstance } from './process-answers.js'
import { type ConfigQuery, readConfigQuery } from './question.js'

/** The hash of a config's value, or why there is none. The value itself is read when it is sent. */
type Lookup = Found | Refusal
interface Found {
  readonly revision: number
  readonly hash: string
  readonly etag: string
  readonly namesSecrets: boolean
  /** The JSON with its secrets. `hash` is then salted, so that the ETag confirms no guess. */
  readonly opened?: Uint8Array | undefined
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
    const { namespace, name, secrets } = question
    // The viewer is read once, so it stays the same if its instance record changes meanwhile.
    const viewer = viewerOf(member.store, rights, namespace, question.instance, question.labels)
    const process = viewer && isNamed(viewer) ? { namespace, name, labels: viewer, secrets } : undefined
    const reader = question.instance === '' ? process : undefined
    const requireRights = (): void => {
      // One of Keeper's own files may move to another source during the wait.
      if (isOwnFile(name)) rights.ask('http config', question)
      if (secrets !== 'values') return
      if (!process) throw invalid('secrets=values is for a process: add as=cluster=…,role=…,instance=…')
      requireSecretReader(request, rights, process)
    }
    requireRights()
    // An ETag tells two values of one revision apart. Without one, the value with secrets needs a newer revision.
    const held = secrets === 'values' && tags.length === 0 ? (question.after ?? 0) : 0
    const current = this.#lookupFor(question, viewer, held)
    const first = current()
    const isChanged = changeTestFor(question, tags, this.#context)
    // A client that names its process gets a ledger row. `after` or its ETag tells which revision it has.
    // Without either, the row is added with the answer, so that a refused request leaves no row.
    const holding = question.after ?? revisionOfTag(tags[0])
    if (reader && !('error' in first) && (holding > 0 || !isChanged(first))) push.readers.onRequest(reader, holding)
    const seen = isChanged(first)
      ? first
      : await this.#polls.next(
          { ...this.#pollTarget(question, current, held), principal: rights.principal },
          isChanged,
          question.waitMs,
          response,
        )
    // No result means that the long poll ended without a change.
    if (!seen) return notModified(first)
    requireRights()
    if ('error' in seen) return seen.answer
    const answer = this.#answer(name, seen, process)
    if (reader) push.readers.sent(reader, { revision: seen.revision, hash: seen.hash })
    return answer
  }

  #answer(name: string, found: Found, process: HttpReader | undefined): Answer {
    const body = this.#bodies.of(name, found)
    const hasNames = found.namesSecrets && !found.opened && body.includes(secretMark)
    if (hasNames && process && process.secrets !== 'names') throw secretsUnasked(name)
    const headers = { ...headersOf(found), ...(hasNames && { 'keeper-secrets': 'unopened' }) }
    return valueAnswer(process ? withInstance(body, process.labels.instance ?? '') : body, headers)
  }

  #lookupFor({ namespace, name, secrets }: ConfigQuery, viewer: Viewer, held: number): () => Lookup {
    const { member, push } = this.#context
    return () => {
      try {
        const { storeEpoch } = member.status().identity
        const stored = effective(member.store, { namespace, name, ...newest }, viewer)
        if (stored.removed) throw new KeeperError('E_NOT_FOUND', `${name} was removed at r${stored.revision}`, { name })
        const { namesSecrets } = stored
        const opens = secrets === 'values' && viewer
        const target = opens ? push.readers.opened(namespace, name).groupFor(viewer).target : undefined
        if (target?.refusal) throw target.refusal
        const { revision, hash } = target?.kind === 'value' ? dueTarget(target, held) : stored
        return {
          revision,
          hash,
          namesSecrets,
          opened: target?.opened,
          etag: `"${storeEpoch}.${revision}.${hash.slice(0, 16)}"`,
        }
      } catch (thrown) {
        const error = asKeeperError(thrown)
        return { error, answer: errorAnswer(publicError(error, this.#context.logger)) }
      }
    }
  }

  #pollTarget({ namespace, name, as, secrets }: ConfigQuery, current: () => Lookup, held: number) {
    const { push, systemKeys } = this.#context
    const names = secrets === 'values' ? [...push.readers.opened(namespace, name).secrets] : []
    const listen = (changed: () => void) => {
      const stops = names.map((secret) => systemKeys.listen(recordKey(namespace, 'secret', secret), changed))
      stops.push(watchEffective(this.#context, namespace, name, changed))
      return () => {
        for (const stop of stops) stop()
      }
    }
    return { key: [namespace, name, as, secrets, held, ...names].join('\0'), current, listen }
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
    // A restore or a rollback reuses revision numbers. One sign is that the ETag of `after` has another hash.
    if (tags.some((tag) => revisionOfTag(tag) === after) && lookup.revision === after) return true
    // The other sign is that `after` is not the revision of a publish.
    return lookup.revision < after && (storeEpoch > 1 || !isPublish(after))
  }
}

/** The revision in an ETag, `"STORE_EPOCH.REVISION.HASH"`; 0 for any other tag. */
const revisionOfTag = (tag = ''): number => Number(/^"\d+\.(\d{1,15})\./.exec(tag)?.[1] ?? 0)

const headersOf = ({ etag, revision, opened }: Found): Answer['headers'] => ({
  etag,
  'keeper-revision': String(revision),
  ...(opened && { 'cache-control': 'no-store' }),
})

const notModified = (lookup: Lookup): Answer =>
  'error' in lookup ? lookup.answer : emptyAnswer(304, headersOf(lookup))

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
  of(name: string, value: Pick<Found, 'hash' | 'revision' | 'opened'>): Buffer {
    const known = this.#bodies.get(value.hash)?.deref()
    if (known) return known
    const body = Buffer.concat([
      value.opened ? Buffer.from(decodeText(value.opened).trimEnd()) : valueBytes(this.#store, name, value),
      newline,
    ])
    this.#dropCollected()
    this.#bodies.set(value.hash, new WeakRef(body))
    return body
  }

  #dropCollected(): void {
    if (this.#bodies.size < entriesMax) return
    for (const [hash, body] of this.#bodies) if (!body.deref()) this.#bodies.delete(hash)
  }
}
