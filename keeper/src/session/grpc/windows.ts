import type { Http2Session, ServerHttp2Stream } from 'node:http2'
import { ReceiveWindow } from '@keeper/proto/wire'
import type { Clock } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import { ANONYMOUS, type Gate, type Rights } from '../rights.js'

/**
 * Lets the receive windows of a connection grow while all its open calls have proved an identity. Without access
 * control, no proof is needed. A connection that sends little has no entry here, and gets no extra frame.
 */
export class Windows {
  readonly #access: Pick<Gate, 'isEnforced'>
  readonly #clock: Pick<Clock, 'monotonic'>
  readonly #windows = new WeakMap<Http2Session, ReceiveWindow>()
  readonly #unprovenCalls = new WeakMap<Http2Session, number>()

  constructor(access: Pick<Gate, 'isEnforced'>, clock: Pick<Clock, 'monotonic'>) {
    this.#access = access
    this.#clock = clock
  }

  /** Call it for each call before its data is read. */
  admit(stream: ServerHttp2Stream, { principals }: Rights): void {
    const { session } = stream
    if (!session || !this.#access.isEnforced || principals.some((one) => one !== ANONYMOUS)) return
    // All streams of a connection have the same window, and a proxy may put several clients on one connection.
    this.#windows.get(session)?.narrow()
    this.#countUnproven(session, 1)
    stream.once('close', () => this.#countUnproven(session, -1))
  }

  /** Counts data that was read from an admitted call. */
  received({ session }: ServerHttp2Stream, bytes: number): void {
    if (!session || this.#unprovenCalls.get(session)) return
    const window = this.#windows.get(session) ?? new ReceiveWindow(session, limits.receiveWindowBytesMax)
    this.#windows.set(session, window)
    window.received(bytes, this.#clock.monotonic())
  }

  #countUnproven(session: Http2Session, change: number): void {
    this.#unprovenCalls.set(session, (this.#unprovenCalls.get(session) ?? 0) + change)
  }
}
