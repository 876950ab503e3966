/** Typed RPC between members, for state that is not in the log. */

import { decodeText, encodeText } from '../base/codec.js'
import { KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import { readSession } from '../model/process.js'
import { readMemberName } from '../model/read.js'
import type { Topic } from '../node/member/topics.js'
import type { Member } from '../node/types.js'

export type CallingMember = Pick<Member, 'ask' | 'onAsk' | 'memberList' | 'status' | 'store'>

export interface AllAnswers<Answer> {
  readonly answers: Answer[]
  /** The names of the members that did not answer in time. */
  readonly unreachable: string[]
}

/** Lists the other members. Only the leader knows which are unreachable, so a follower reports all as active. */
export function otherMembers(member: Pick<Member, 'memberList' | 'status'>): { id: number; active: boolean }[] {
  const { role, identity } = member.status()
  return member
    .memberList()
    .filter(({ id }) => id !== identity.memberId)
    .map(({ id, active }) => ({ id, active: active || role !== 'leader' }))
}

/** Encodes a value as JSON, and undefined as no bytes. Bytes pass unchanged, because they are JSON already. */
const encode = (value: unknown): Uint8Array =>
  value instanceof Uint8Array ? value : encodeText(JSON.stringify(value) ?? '')

const decode = <Value>(bytes: Uint8Array): Value =>
  (bytes.length === 0 ? undefined : JSON.parse(decodeText(bytes))) as Value

/**
 * An RPC that every member serves. Requests and responses travel as JSON; a request to this member is a plain call.
 * `node/member/topics.ts` lists the cluster version that a topic needs.
 */
export class MemberCall<Request, Answer> {
  readonly close: () => void
  readonly #member: CallingMember
  readonly #topic: Topic
  readonly #answer: (request: Request) => Answer | Promise<Answer>
  readonly #isText: boolean

  /** With `isText` the request is a string, and travels without JSON quotes. */
  constructor(
    member: CallingMember,
    topic: Topic,
    answer: (request: Request) => Answer | Promise<Answer>,
    { isText = false } = {},
  ) {
    this.#member = member
    this.#topic = topic
    this.#answer = answer
    this.#isText = isText
    this.close = member.onAsk(topic, async (body) =>
      encode(await answer(isText ? (decodeText(body) as Request) : decode(body))),
    )
  }

  /** Asks one member. Rejects with E_TIMEOUT, E_CONNECTION, E_UNSUPPORTED, and with the member's own error. */
  async at(id: number, request: Request, timeoutMs: number = limits.peerAskTimeoutMs): Promise<Answer> {
    if (id === this.#ownId) return await this.#answer(request)
    const body = this.#isText ? encodeText(String(request)) : encode(request)
    return decode(await this.#member.ask(id, this.#topic, body, { timeoutMs }))
  }

  /** Asks the leader. Rejects with E_UNAVAILABLE while there is none, and otherwise like `at`. */
  async leader(request: Request, timeoutMs?: number): Promise<Answer> {
    const { leader } = this.#member.status()
    if (leader === 0) throw new KeeperError('E_UNAVAILABLE', 'there is no leader')
    return await this.at(leader, request, timeoutMs)
  }

  /** Asks the member that the process `cluster/role/instance` is connected to, or this member if it has no session. */
  memberOf(path: string, request: Request, timeoutMs?: number): Promise<Answer> {
    return this.at(readSession(this.#member.store, path)?.record.member ?? this.#ownId, request, timeoutMs)
  }

  /** Asks every member. This member's answer comes last, and its error rejects the call. */
  async all(request: Request, timeoutMs: number = limits.ledgerAskMs): Promise<AllAnswers<Answer>> {
    const [own, { answers, unreachable }] = await Promise.all([
      this.#answer(request),
      this.others((id) => this.at(id, request, timeoutMs)),
    ])
    return { answers: [...answers, own], unreachable }
  }

  /** Runs `ask` for each other member that may answer. Never rejects. */
  async others<Result>(ask: (id: number) => Promise<Result>): Promise<AllAnswers<Result>> {
    const others = otherMembers(this.#member)
    const settled = await Promise.allSettled(others.map(({ id, active }) => (active ? ask(id) : Promise.reject())))
    return {
      answers: settled.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : [])),
      unreachable: others.flatMap(({ id }, at) =>
        settled[at]?.status === 'rejected' ? [readMemberName(this.#member.store, id)] : [],
      ),
    }
  }

  get #ownId(): number {
    return this.#member.status().identity.memberId
  }
}
