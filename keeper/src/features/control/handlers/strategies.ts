import type { Plain } from '@keeper/proto'
import { asKeeperError, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { hasRoom } from '../../../base/shares.js'
import { readStop } from '../../../model/process.js'
import { readRecords } from '../../../model/read.js'
import type { ServesRecord } from '../../../model/records/control.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { MemberCall } from '../../../runtime/member-call.js'
import type { Platform } from '../../feature.js'
import type { DiscoverQuery } from '../service.js'
import { mayAnswer, rightsIn } from './permitted.js'
import type { Serving } from './serving.js'

const namespace = DEFAULT_NAMESPACE

interface Reply {
  /** The process is busy or disconnected: retry with another one. */
  readonly moved?: boolean
  readonly names?: readonly string[]
  readonly reason?: string
}

interface StrategyRequest {
  readonly session: string
  readonly question: DiscoverQuery
}

interface PendingRequest {
  readonly session: string
  readonly resolve: (reply: Reply) => void
}

/** Routes each request for a named discovery strategy to a process that serves the strategy, on any member. */
export class Strategies {
  readonly #platform: Platform
  readonly #serving: Serving
  readonly #pending = new Map<number, PendingRequest>()
  /** Sessions that timed out → the monotonic time until which other sessions are preferred. */
  readonly #late = new Map<string, number>()
  #ids = 0
  #roundRobin = 0
  readonly #call: MemberCall<StrategyRequest, Reply>

  constructor(platform: Platform, serving: Serving) {
    this.#platform = platform
    this.#serving = serving
    this.#call = new MemberCall(platform.member, 'control.strategy', (asked) => this.#askHere(asked))
  }

  stop(): void {
    for (const { resolve } of this.#pending.values()) resolve({ moved: true })
  }

  /**
   * Returns instance names, best first. Rejects with E_NOT_FOUND if no process serves the strategy, with E_TIMEOUT, or
   * with E_STRATEGY for an invalid answer.
   */
  async choose(question: DiscoverQuery): Promise<readonly string[]> {
    const { strategy = '' } = question
    for (let attempt = 0; attempt < limits.strategyAttemptsMax; attempt++) {
      const { path, session } = this.#pick(strategy, question.role)
      const { names = [], reason, moved } = await this.#ask(path, { session, question })
      if (reason !== undefined) throw new KeeperError('E_STRATEGY', `strategy ${strategy}: ${reason}`)
      if (!moved) return names
      this.#markLate(session)
    }
    throw new KeeperError('E_UNAVAILABLE', `the processes that serve the strategy ${strategy} do not answer now`)
  }

  answered(session: string, { id, names, reason }: Plain.StrategyAnswer): void {
    const asked = this.#pending.get(id)
    if (asked?.session !== session) return
    asked.resolve(reason === undefined ? { names } : { reason: reason.slice(0, limits.reasonBytesMax) })
  }

  /** Round robin. Processes that are stopped or timed out recently are the last resort. */
  #pick(strategy: string, role: string): { path: string; session: string } {
    const { member, access } = this.#platform
    const { store } = member
    const all = readRecords(store, namespace, 'serves').map(({ path, record }) => ({ path, ...record }))
    const serves = (one: ServesRecord, name: string): boolean =>
      one.strategies.includes(name) && mayAnswer(rightsIn(access, one), name, role)
    const serving = all.filter((one) => serves(one, strategy))
    if (serving.length === 0) {
      const names = all.flatMap((one) => one.strategies.filter((name) => serves(one, name)))
      const known = [...new Set(names)].sort().join(', ') || 'none'
      const whose = access.isEnforced ? ` with the permission command on ${role}` : ''
      throw new KeeperError('E_NOT_FOUND', `no process${whose} serves the strategy ${strategy}; there are: ${known}`)
    }
    const now = this.#platform.clock.monotonic()
    for (const [session, until] of this.#late) if (until <= now) this.#late.delete(session)
    const quick = serving.filter(({ session }) => !this.#late.has(session))
    const working = quick.filter(({ path }) => !readStop(store, path))
    // Use the first list that is not empty.
    const candidates = [working, quick].find(({ length }) => length > 0) ?? serving
    return candidates[this.#roundRobin++ % candidates.length] ?? { path: '', session: '' }
  }

  #ask(path: string, asked: StrategyRequest): Promise<Reply> {
    return this.#call.memberOf(path, asked, limits.strategyMs + limits.commandGraceMs).catch((thrown: unknown) => {
      if (asKeeperError(thrown).code === 'E_TIMEOUT') this.#markLate(asked.session)
      throw thrown
    })
  }

  #pendingAt(session: string): PendingRequest[] {
    return [...this.#pending.values()].filter((one) => one.session === session)
  }

  #markLate(session: string): void {
    this.#late.set(session, this.#platform.clock.monotonic() + limits.strategyLateMs)
  }

  async #askHere({ session, question }: StrategyRequest): Promise<Reply> {
    const id = ++this.#ids
    if (!hasRoom(limits.strategyAsksMax, this.#pending.size, () => this.#pendingAt(session).length))
      throw new KeeperError('E_TOO_MANY', `${limits.strategyAsksMax} requests wait for strategies already`)
    return new Promise<Reply>((resolve, reject) => {
      const cancel = this.#platform.clock.setTimer(limits.strategyMs, () => {
        this.#markLate(session)
        this.#pending.delete(id)
        // Retry the requests queued behind this one at another process.
        for (const other of this.#pendingAt(session)) other.resolve({ moved: true })
        reject(
          new KeeperError('E_TIMEOUT', `strategy ${question.strategy} did not answer within ${limits.strategyMs} ms`),
        )
      })
      const finish = (reply: Reply) => {
        cancel()
        this.#pending.delete(id)
        resolve(reply)
      }
      this.#pending.set(id, { session, resolve: finish })
      const whole = { strategy: '', near: {}, except: {}, ...question }
      if (!this.#serving.ask(session, { id, question: whole })) finish({ moved: true })
    })
  }
}
