import type { OfferStackRequest__Output, OfferStackResponse, Plain } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { Shares } from '../../base/shares.js'
import { roleOf } from '../../model/process.js'
import type { Platform } from '../feature.js'

export interface StackRequest {
  readonly path: string
  /** The instance's current process, if any. An earlier process may still be hung and offer its stack. */
  readonly holder?: { readonly host: string; readonly pid: number } | undefined
}

/** The stack that a blocked process has sent. */
export interface Offered {
  readonly frames: readonly Plain.StackFrame[]
  readonly blockedMs: number
  readonly error: string
}

interface Offer {
  readonly request: OfferStackRequest__Output
  answer(id: string): void
}

interface Capture extends StackRequest {
  readonly result: Promise<Offered | undefined>
  /** Set once the process has been asked. */
  id?: string
  cancelTimer(): void
  end(offered?: Offered): void
}

const isFrom = ({ path, holder }: StackRequest, { instance, host, pid }: OfferStackRequest__Output): boolean =>
  instance === path && (!holder || (holder.host === host && holder.pid === pid))

/**
 * Tracks offers. A process with a blocked event loop cannot be reached through its session, so it keeps a
 * `Stacks.Offer` long poll open. Answering that poll requests its stack, which arrives in the next poll.
 */
export class Offers {
  readonly #platform: Pick<Platform, 'clock' | 'random'>
  readonly #open = new Set<Offer>()
  /** Limits the open offers of each role, so that one role cannot use up the limit for all. */
  readonly #shares = new Shares()
  /** By path. Concurrent callers share one capture. */
  readonly #captures = new Map<string, Capture>()

  constructor(platform: Pick<Platform, 'clock' | 'random'>) {
    this.#platform = platform
  }

  get paths(): string[] {
    return [...this.#open].map(({ request }) => request.instance)
  }

  /** Accepts the request's stack, if any. Resolves when another is wanted, or on timeout. Rejects with E_TOO_MANY. */
  async hold({ frames, error, ...rest }: OfferStackRequest__Output, signal: AbortSignal): Promise<OfferStackResponse> {
    const { instance, id, blockedMs } = rest
    if ([instance, id, rest.host].some(({ length }) => length > limits.reasonBytesMax))
      throw new KeeperError('E_TOO_LARGE', `a name has more than ${limits.reasonBytesMax} characters`)
    const answered = this.#captures.get(instance)
    if (answered?.id === id) answered.end({ frames, error, blockedMs: Number(blockedMs) })
    if (!this.#shares.hasRoom(roleOf(instance), limits.stackOffersMax))
      throw new KeeperError('E_TOO_MANY', `${limits.stackOffersMax} blocked processes offer a stack already`)
    if (signal.aborted) return {}
    const free = this.#shares.add(roleOf(instance))
    return new Promise((resolve) => {
      const answer = (id: string): void => {
        if (!this.#open.delete(offer)) return
        cancel()
        free()
        resolve({ id })
      }
      // An answer with an empty id ends the poll without asking for a stack.
      const offer = { request: { ...rest, frames: [], error: '' }, answer }
      const cancel = this.#platform.clock.setTimer(limits.stackOfferMs, () => answer(''))
      signal.addEventListener('abort', () => answer(''), { once: true })
      this.#open.add(offer)
      this.#match(this.#captures.get(instance), offer)
    })
  }

  /** Requests a process's stack. Resolves with undefined if no offer or no stack arrives at this member in time. */
  take(wanted: StackRequest): Promise<Offered | undefined> {
    const running = this.#captures.get(wanted.path)
    if (running) {
      // A second caller shares the capture. If the process has not been asked yet, the wait starts again.
      if (running.id === undefined) this.#endIn(Object.assign(running, { holder: wanted.holder }), limits.stackWaitMs)
      return running.result
    }
    const { promise: result, resolve } = Promise.withResolvers<Offered | undefined>()
    const capture: Capture = {
      ...wanted,
      result,
      cancelTimer() {},
      end: (offered) => {
        capture.cancelTimer()
        this.#captures.delete(wanted.path)
        resolve(offered)
      },
    }
    this.#captures.set(wanted.path, capture)
    this.#endIn(capture, limits.stackWaitMs)
    for (const offer of this.#open) this.#match(capture, offer)
    return capture.result
  }

  stop(): void {
    for (const offer of this.#open) offer.answer('')
    for (const capture of this.#captures.values()) capture.end()
  }

  /** Requests the stack from each matching offer, because an earlier one may be left over from a previous hang. */
  #match(capture: Capture | undefined, offer: Offer): void {
    if (!capture || !isFrom(capture, offer.request)) return
    if (capture.id === undefined) this.#endIn(capture, limits.stackCaptureMs)
    capture.id ??= Buffer.from(this.#platform.random.bytes(8)).toString('hex')
    offer.answer(capture.id)
  }

  #endIn(capture: Capture, delayMs: number): void {
    capture.cancelTimer()
    capture.cancelTimer = this.#platform.clock.setTimer(delayMs, () => capture.end())
  }
}
