import type { Plain } from '@keeper/proto'
import type { CancelTimer } from '../../../base/clock.js'
import { asKeeperError, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { hasRoom } from '../../../base/shares.js'
import { readStop } from '../../../model/process.js'
import { readRecords } from '../../../model/read.js'
import type { ServesRecord } from '../../../model/records/control.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { MemberCall } from '../../../runtime/member-call.js'
import type { Platform } from '../../feature.js'
import type { DiscoverQuestion } from '../service.js'
import { mayAnswer, rightsIn } from './permitted.js'
import type { Serving } from './serving.js'

const namespace = DEFAULT_NAMESPACE

interface Reply {
  /** The process is busy with another question, or not connected now: ask elsewhere. */
  readonly moved?: boolean
  readonly names?: readonly string[]
  readonly reason?: string
}

interface Asked {
  readonly session: string
  readonly question: DiscoverQuestion
}

interface Open {
  readonly session: string
  readonly resolve: (reply: Reply) => void
}

/** Asks named strategies: each question goes to a process that serves the strategy, wherever its stream is. */
export class Strategies {
  readonly #platform: Platform
  readonly #serving: Serving
  readonly #open = new Map<number, Open>()
  /** Sessions that did not answer in time → until when others are asked first, by the monotonic clock. */
  readonly #late = new Map<string, number>()
  #ids = 0
  #turn = 0
  readonly #call: MemberCall<Asked, Reply>

  constructor(platform: Platform, serving: Serving) {
    this.#platform = platform
    this.#serving = serving
    this.#call = new MemberCall(platform.member, 'control.strategy', (asked) => this.#askHere(asked))
  }

  stop(): void {
    for (const { resolve } of this.#open.values()) resolve({ moved: true })
  }

  /**
   * Names of instances, best first. Rejects E_NOT_FOUND when nobody serves the strategy, E_TIMEOUT, E_STRATEGY with what is
   * wrong with its answer.
   */
  async choose(question: DiscoverQuestion): Promise<readonly string[]> {
    const { strategy = '' } = question
    for (let turn = 0; turn < limits.strategyTurnsMax; turn++) {
      const { path, session } = this.#pick(strategy, question.role)
      const { names = [], reason, moved } = await this.#ask(path, { session, question })
      if (reason !== undefined) throw new KeeperError('E_STRATEGY', `strategy ${strategy}: ${reason}`)
      if (!moved) return names
      this.#isLate(session)
    }
    throw new KeeperError('E_UNAVAILABLE', `the processes that serve the strategy ${strategy} do not answer now`)
  }

  /** `strategy.answer` of a process. */
  answered(session: string, { id, names, reason }: Plain.StrategyAnswer): void {
    const asked = this.#open.get(id)
    if (asked?.session !== session) return
    asked.resolve(reason === undefined ? { names } : { reason: reason.slice(0, limits.reasonBytesMax) })
  }

  /** In turn; those that are stopped or owe an answer last. */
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
    const candidates = [working, quick].find(({ length }) => length > 0) ?? serving
    return candidates[this.#turn++ % candidates.length] ?? { path: '', session: '' }
  }

  #ask(path: string, asked: Asked): Promise<Reply> {
    return this.#call.memberOf(path, asked, limits.strategyMs + limits.commandGraceMs).catch((thrown: unknown) => {
      if (asKeeperError(thrown).code === 'E_TIMEOUT') this.#isLate(asked.session)
      throw thrown
    })
  }

  #openAt(session: string): Open[] {
    return [...this.#open.values()].filter((one) => one.session === session)
  }

  #isLate(session: string): void {
    this.#late.set(session, this.#platform.clock.monotonic() + limits.strategyLateMs)
  }

  #askHere({ session, question }: Asked): Promise<Reply> {
    const id = ++this.#ids
    return new Promise<Reply>((resolve, reject) => {
      let cancel: CancelTimer = () => {}
      const finish = (reply: Reply) => {
        cancel()
        this.#open.delete(id)
        resolve(reply)
      }
      if (!hasRoom(limits.strategyAsksMax, this.#open.size, () => this.#openAt(session).length))
        return reject(new KeeperError('E_TOO_MANY', `${limits.strategyAsksMax} questions wait for strategies already`))
      this.#open.set(id, { session, resolve: finish })
      cancel = this.#platform.clock.setTimer(limits.strategyMs, () => {
        this.#isLate(session)
        this.#open.delete(id)
        // Questions behind this one cost their callers nothing where another process serves the strategy.
        for (const other of this.#openAt(session)) other.resolve({ moved: true })
        reject(
          new KeeperError('E_TIMEOUT', `strategy ${question.strategy} did not answer within ${limits.strategyMs} ms`),
        )
      })
      const whole = { strategy: '', near: {}, except: {}, ...question }
      if (!this.#serving.ask(session, { id, question: whole })) finish({ moved: true })
    })
  }
}
