/** Records the types that processes report, and gathers them from all members. */

import type { ConfigType__Output, ConfigTypes__Output, KeyList, KeyReport } from '@keeper/proto'
import { parseExact } from '@keeper/proto/wire'
import { decodeText, encodeText } from '../../../base/codec.js'
import { limits } from '../../../base/limits.js'
import { groupBy } from '../../../base/lists.js'
import { getOrInsert } from '../../../base/maps.js'
import { sha256 } from '../../../compiler/text/canonical.js'
import { roleOf } from '../../../model/process.js'
import { MemberCall } from '../../../runtime/member-call.js'
import { shortKey } from '../../../session/wire/names.js'
import type { Interest } from '../push/interest.js'
import type { Outbox, Subscription } from '../push/outbox.js'
import type { PushParts } from '../push/parts.js'
import { ConfigTypes, type Shape, sizeOf } from './config-types.js'
import { misfitsOf } from './misfits.js'

interface Question {
  readonly namespace: string
  /** Absent: all configs. */
  readonly names?: readonly string[] | undefined
}

/** The processes of one role at one member that decode one value of a config into the same types. */
interface Readers {
  readonly name: string
  readonly role: string
  /** The stored value that is live for them; empty if there is none. */
  readonly hash: string
  readonly typesId: string
  readonly count: number
  readonly instances: readonly string[]
}

interface Answer {
  readonly readers: Readers[]
  readonly types: Record<string, readonly ConfigType__Output[]>
  /** The configs of which some process takes every key. */
  readonly whole: string[]
}

type Fit = Required<Pick<KeyReport, 'ignored' | 'unset'>>

const keyList = (keys: readonly string[]): KeyList => ({
  first: keys.slice(0, limits.reportedKeysMax).map(shortKey),
  count: keys.length,
})

/** Returns the cached entry, or makes it. A full cache starts anew. */
function cached<Value>(cache: Map<string, Value>, key: string, make: () => Value): Value {
  if (cache.size >= limits.typesCachedMax) cache.clear()
  return getOrInsert(cache, key, make)
}

export class TakenKeys {
  readonly #parts: Pick<PushParts, 'member' | 'index'>
  readonly #call: MemberCall<Question, Answer>
  /** By id, so that the processes of one program share their types. */
  readonly #types = new Map<string, ConfigTypes>()
  /** By the id of the types and the hash of the value. */
  readonly #fits = new Map<string, Fit>()

  constructor(parts: Pick<PushParts, 'member' | 'index'>) {
    this.#parts = parts
    this.#call = new MemberCall(parts.member, 'push.types', (question) => this.#answer(question))
  }

  close(): void {
    this.#call.close()
  }

  /** Records what a process reports. Beyond the limit, a config counts as taken whole. */
  record(outbox: Outbox, reports: readonly ConfigTypes__Output[]): void {
    if (reports.length === 0) return
    let size = outbox.subscriptions.reduce((sum, { types }) => sum + (types?.size ?? 0), 0)
    for (const { name, types } of reports) {
      const subscription = outbox.find(name)
      if (!subscription) continue
      size -= subscription.types?.size ?? 0
      const fits = types.length > 0 && size + sizeOf(types) <= limits.typeFieldsMax && hasShortKeys(types)
      subscription.types = fits ? this.#shared(sha256(encodeText(JSON.stringify(types))), types) : undefined
      subscription.interest.ledgerDirty = true
      size += subscription.types?.size ?? 0
    }
  }

  /**
   * By config: the types of all its processes. It lacks a config without processes, and one of which some process
   * takes every key. It is empty if a member does not answer, because that member's processes may take any key.
   */
  async shapes(question: Question): Promise<Map<string, Shape[]>> {
    const { answers, unreachable } = await this.#call.all(question)
    if (unreachable.length > 0) return new Map()
    const whole = new Set(answers.flatMap((answer) => answer.whole))
    const typed = this.#withTypes(answers).filter(({ name }) => !whole.has(name))
    const byName = [...groupBy(typed, ({ name }) => name)]
    return new Map(byName.map(([name, some]) => [name, [...new Set(some.flatMap(({ types }) => types.roots))]]))
  }

  /** Where the live values and the types of processes differ. The ledger names the members that do not answer. */
  async reports(question: Question): Promise<KeyReport[]> {
    const readers = this.#withTypes((await this.#call.all(question)).answers)
    const fitting = readers.map((one) => ({ ...one, fit: this.#fitOf(one.types, one.hash) }))
    const groups = groupBy(fitting, ({ name, role, fit }) => JSON.stringify([name, role, fit]))
    return [...groups]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .flatMap(([, group]) => {
        const [{ name, role, fit }] = group
        if (!Object.values(fit ?? {}).some((keys) => keys?.count)) return []
        const instances = group.flatMap((one) => one.instances).sort()
        const processes = group.reduce((sum, { count }) => sum + count, 0)
        return { name, role, processes, instances: instances.slice(0, limits.touchedNamesMax), ...fit }
      })
  }

  #withTypes(answers: readonly Answer[]): (Readers & { readonly types: ConfigTypes })[] {
    return answers.flatMap(({ readers, types }) =>
      readers.map((one) => ({ ...one, types: this.#shared(one.typesId, types[one.typesId] ?? []) })),
    )
  }

  #shared(id: string, types: readonly ConfigType__Output[]): ConfigTypes {
    return cached(this.#types, id, () => new ConfigTypes(id, types))
  }

  /** Undefined if this member lacks the value. */
  #fitOf({ id, roots }: ConfigTypes, hash: string): Fit | undefined {
    const { store } = this.#parts.member
    if (hash === '' || !store.hasBlob(hash)) return undefined
    return cached(this.#fits, id + hash, () => {
      const { ignored, unset } = misfitsOf(roots, parseExact(decodeText(store.blob(hash) as Uint8Array)))
      return { ignored: keyList([...ignored.keys()]), unset: keyList([...unset]) }
    })
  }

  #answer({ namespace, names }: Question): Answer {
    const { index } = this.#parts
    const interests = names?.flatMap((name) => index.find(namespace, name) ?? []) ?? [...index.all()]
    const answer: Answer = { readers: [], types: {}, whole: [] }
    for (const interest of interests) if (interest.namespace === namespace) addReaders(answer, interest)
    return answer
  }
}

const hasShortKeys = (types: readonly ConfigType__Output[]): boolean =>
  types.every(({ nodes }) =>
    nodes.every(({ fields }) => fields.every(({ keys }) => keys.every((key) => shortKey(key) === key))),
  )

function addReaders(answer: Answer, { name, groups }: Interest<Subscription>): void {
  for (const { target, members } of groups.values()) {
    if (target.kind === 'excluded') continue
    if (members.some(({ types }) => !types)) answer.whole.push(name)
    const typed = members.filter(({ types }) => types)
    for (const [types, some] of groupBy(typed, (one) => one.types as ConfigTypes)) {
      answer.types[types.id] = types.types
      const sessions = some.map(({ outbox }) => outbox.session)
      for (const [role, ofRole] of groupBy(sessions, ({ path }) => roleOf(path))) {
        const instances = ofRole.slice(0, limits.touchedNamesMax).map(({ identity }) => identity.instance)
        const hash = target.storedHash ?? target.hash
        answer.readers.push({ name, role, hash, typesId: types.id, count: ofRole.length, instances })
      }
    }
  }
}
