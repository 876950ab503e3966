import { decodeText, encodeText } from '../../base/codec.js'
import { limits } from '../../base/limits.js'
import { readRecord, readRecords } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { Topic } from '../../node/member/topics.js'
import type { Member } from '../../node/types.js'

/** A question that each member answers from its own memory or folder. Questions and answers travel as JSON. */
export class MemberQuestion<Question, Answer> {
  /** Stops answering other members. */
  readonly close: () => void
  readonly #member: Member
  readonly #topic: Topic
  readonly #answer: (question: Question) => Answer | Promise<Answer>

  constructor(member: Member, topic: Topic, answer: (question: Question) => Answer | Promise<Answer>) {
    this.#member = member
    this.#topic = topic
    this.#answer = answer
    this.close = member.onAsk(topic, async (body) =>
      encodeText(JSON.stringify(await answer(JSON.parse(decodeText(body)) as Question))),
    )
  }

  /** The answers of all members, and the names of the members that gave none in time. */
  async askAll(question: Question): Promise<{ answers: Answer[]; unreachableMembers: string[] }> {
    const member = this.#member
    const others = member.memberList().filter(({ id }) => id !== member.status().identity.memberId)
    const [own, ...theirs] = await Promise.all([
      this.#answer(question),
      ...others.map(({ id }) => this.#ask(id, question, limits.ledgerAskMs).catch(() => undefined)),
    ])
    const names = new Map(
      readRecords(member.store, DEFAULT_NAMESPACE, 'member').map(({ path, record }) => [path, record.name]),
    )
    return {
      answers: [own, ...theirs.filter((answer) => answer !== undefined)],
      unreachableMembers: others
        .filter((_, at) => theirs[at] === undefined)
        .map(({ id }) => names.get(String(id)) ?? String(id)),
    }
  }

  /** Asks the member that has the stream of the process `cluster/role/instance`. Rejects as `Member.ask`. */
  async askMemberOf(path: string, question: Question, timeoutMs: number = limits.peerAskTimeoutMs): Promise<Answer> {
    const { store } = this.#member
    const instance = readRecord(store, DEFAULT_NAMESPACE, 'instance', path)?.record
    const id = instance && readRecord(store, DEFAULT_NAMESPACE, 'session', instance.session)?.record.member
    const isHere = id === undefined || id === this.#member.status().identity.memberId
    return await (isHere ? this.#answer(question) : this.#ask(id, question, timeoutMs))
  }

  async #ask(id: number, question: Question, timeoutMs: number): Promise<Answer> {
    const bytes = await this.#member.ask(id, this.#topic, encodeText(JSON.stringify(question)), { timeoutMs })
    return JSON.parse(decodeText(bytes)) as Answer
  }
}
