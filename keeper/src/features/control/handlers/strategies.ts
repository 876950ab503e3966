import type { CancelTimer } from '../../../base/clock.js'
import { asKeeperError, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { readRecord, readRecords } from '../../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import type { Platform } from '../../feature.js'
import { decode, encode } from '../commands/messages.js'
import type { DiscoverQuestion } from '../service.js'
import type { Serving } from './serving.js'

const namespace = DEFAULT_NAMESPACE
const ASK = 'control.strategy'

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

/** Asks named strategies: each question goes to a process that serves the strategy, wherever its stream is. */
export class Strategies {
  readonly #platform: Platform
  readonly #serving: Serving
  readonly #open = new Map<number, { readonly session: string; readonly resolve: (reply: Reply) => void }>()
  /** Sessions that did not answer in time → until when others are asked first, by the monotonic clock. */
  readonly #late = new Map<string, number>()
  #ids = 0
  #turn = 0
  #stop: () => void = () => {}

  constructor(platform: Platform, serving: Serving) {
    this.#platform = platform
    this.#serving = serving
  }

  start(): void {
    this.#stop = this.#platform.member.onAsk(ASK, async (body) => encode(await this.#askHere(decode<Asked>(body))))
  }

  stop(): void {
    this.#stop()
    for (const { resolve } of this.#open.values()) resolve({ moved: true })
  }

  /**
   * Names of instances, best first. Rejects E_NOT_FOUND when nobody serves the strategy, E_TIMEOUT, E_STRATEGY with what is
   * wrong with its answer.
   */
  async choose(question: DiscoverQuestion): Promise<readonly string[]> {
    const { strategy = '' } = question
    for (let turn = 0; turn < limits.strategyTurnsMax; turn++) {
      const session = this.#pick(strategy)
      const { names = [], reason, moved } = await this.#ask({ session, question })
      if (reason !== undefined) throw new KeeperError('E_STRATEGY', `strategy ${strategy}: ${reason}`)
      if (!moved) return names
      this.#isLate(session)
    }
    throw new KeeperError('E_UNAVAILABLE', `the processes that serve the strategy ${strategy} do not answer now`)
  }

  /** `strategy.answer` of a process. */
  answered(session: string, { id, names, reason }: Readonly<Record<string, unknown>>): void {
    const asked = this.#open.get(Number(id))
    if (asked?.session !== session) return
    if (typeof reason === 'string') asked.resolve({ reason: reason.slice(0, limits.reasonBytesMax) })
    else if (Array.isArray(names)) asked.resolve({ names: names.map(String) })
    else asked.resolve({ reason: 'its answer is no list of names' })
  }

  /** In turn; those that owe an answer last. */
  #pick(strategy: string): string {
    const { store } = this.#platform.member
    const all = readRecords(store, namespace, 'serves').map(({ record }) => record)
    const serving = all.filter(({ strategies }) => strategies.includes(strategy)).map(({ session }) => session)
    if (serving.length === 0) {
      const known = [...new Set(all.flatMap(({ strategies }) => strategies))].sort().join(', ') || 'none'
      throw new KeeperError('E_NOT_FOUND', `no process serves the strategy ${strategy}; there are: ${known}`)
    }
    const now = this.#platform.clock.monotonic()
    for (const [session, until] of this.#late) if (until <= now) this.#late.delete(session)
    const quick = serving.filter((session) => !this.#late.has(session))
    const candidates = quick.length > 0 ? quick : serving
    return candidates[this.#turn++ % candidates.length] ?? ''
  }

  async #ask(asked: Asked): Promise<Reply> {
    const { member } = this.#platform
    const at = readRecord(member.store, namespace, 'session', asked.session)?.record.member
    if (at === undefined || at === member.status().identity.memberId) return await this.#askHere(asked)
    const timeoutMs = limits.strategyMs + limits.commandGraceMs
    try {
      return decode<Reply>(await member.ask(at, ASK, encode(asked), { timeoutMs }))
    } catch (thrown) {
      const error = asKeeperError(thrown)
      if (error.code === 'E_TIMEOUT') this.#isLate(asked.session)
      throw error
    }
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
      if (this.#open.size >= limits.strategyAsksMax)
        return reject(new KeeperError('E_TOO_MANY', `${limits.strategyAsksMax} questions wait for strategies already`))
      this.#open.set(id, { session, resolve: finish })
      cancel = this.#platform.clock.setTimer(limits.strategyMs, () => {
        this.#isLate(session)
        this.#open.delete(id)
        // Questions behind this one cost their callers nothing where another process serves the strategy.
        for (const other of [...this.#open.values()]) if (other.session === session) other.resolve({ moved: true })
        reject(
          new KeeperError('E_TIMEOUT', `strategy ${question.strategy} did not answer within ${limits.strategyMs} ms`),
        )
      })
      if (!this.#serving.tell(session, { ask: id, question })) finish({ moved: true })
    })
  }
}
