import type { LogPage, Question } from '@keeper/agent'
import type { Plain } from '@keeper/proto'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { Shares } from '../../base/shares.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { CallStream } from '../../session/stream/calls.js'
import type { Platform } from '../feature.js'

/** An agent's reply as members exchange it. It is empty when the agent does not answer. */
interface Reply {
  readonly answer?: LogPage | Plain.AgentUsageMap | Plain.KeptExitList | number | true
  readonly error?: string
}

export type AgentStream = Pick<CallStream<'agent.follow'>, 'signal' | 'send'>

/** Queries agents for logs, exits, usage and their time, which keepers do not store. Requests go via the agent's member. */
export class AgentQuestions {
  readonly #platform: Platform
  readonly #streams = new Map<string, AgentStream>()
  /** Fallback streams (`Deploy.Questions`) from agents without a session, for use without a quorum. */
  readonly #fallbackStreams = new Map<string, AgentStream>()
  /** By `host/id`. */
  readonly #waiting = new Map<string, (reply: Reply) => void>()
  /** Limits the pending requests of each host, so that one hung agent cannot use up the limit for all. */
  readonly #shares = new Shares()
  readonly #call: MemberCall<{ readonly host: string; readonly question: Question }, Reply>

  constructor(platform: Platform) {
    this.#platform = platform
    this.#call = new MemberCall(platform.member, 'deploy.ask', ({ host, question }) => this.#askHere(host, question))
  }

  attach(host: string, stream: AgentStream, isFallback = false): void {
    const streams = isFallback ? this.#fallbackStreams : this.#streams
    streams.set(host, stream)
    stream.signal.addEventListener('abort', () => streams.get(host) === stream && streams.delete(host))
  }

  answered(host: string, { id, error, logs, usage, exits, wallMs }: Plain.AgentAnswer): void {
    const page = logs && { base64: logs.text.toString('base64'), cursor: logs.cursor, more: logs.more }
    // `true` acknowledges a request that returns no data.
    this.#waiting.get(`${host}/${id}`)?.(
      error === undefined ? { answer: page ?? usage ?? exits ?? wallMs ?? true } : { error },
    )
  }

  /** Sends a request to a host's agent. Rejects with E_HOST_SILENT, E_TOO_MANY, or E_NOT_FOUND for an agent's error. */
  async ask<Answer>(host: string, question: Question): Promise<Answer> {
    // Member id 0 means that no leader is known.
    const isLeaderless = this.#platform.member.status().leader === 0
    const fallback =
      isLeaderless && ['logs', 'exits', 'usage'].includes(question.kind) && this.#fallbackStreams.get(host)
    const asked = fallback
      ? this.#askHere(host, question, fallback)
      : this.#call.memberOf(`${AGENT_ROLE}/${host}`, { host, question }, limits.agentAnswerMs)
    const { answer, error } = await asked.catch((thrown: unknown): Reply => {
      if (asKeeperError(thrown).code === 'E_TOO_MANY') throw thrown
      return {}
    })
    if (error !== undefined) throw new KeeperError('E_NOT_FOUND', error)
    if (!answer)
      throw new KeeperError(
        'E_HOST_SILENT',
        `the agent of ${host} does not answer${isLeaderless ? ', and the keepers have no quorum: keeper agent logs works on that host' : ''}`,
      )
    return answer as Answer
  }

  /** Resolves with an empty reply when the agent gives none. */
  async #askHere(host: string, question: Question, stream = this.#streams.get(host)): Promise<Reply> {
    const { clock, random } = this.#platform
    if (!stream) return {}
    if (!this.#shares.hasRoom(host, limits.agentQuestionsMax))
      throw new KeeperError('E_TOO_MANY', `${limits.agentQuestionsMax} requests to agents wait already`)
    const id = Buffer.from(random.bytes(8)).toString('hex')
    const free = this.#shares.add(host)
    return new Promise((resolve) => {
      const end = (reply: Reply): void => {
        cancel()
        free()
        this.#waiting.delete(`${host}/${id}`)
        resolve(reply)
      }
      const cancel = clock.setTimer(limits.agentAnswerMs, () => end({}))
      this.#waiting.set(`${host}/${id}`, end)
      stream.send({ ask: { id, question } })
    })
  }
}
