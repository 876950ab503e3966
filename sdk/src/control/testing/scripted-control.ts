import { type Assignment, type Command, type Method, methodOf, type Plain, typedCalls } from '@keeper/proto/wire'
import { ScriptedKeeper } from '../../testing/scripted-keeper.js'

export const ttlMs = 10_000
const stepMs = 50

/** A call that the process sent, with its request as a plain value. */
export interface SentCall {
  readonly id: string
  readonly body: Plain.Requests[Method]
}

export class ScriptedControl extends ScriptedKeeper {
  override welcome(welcome: Parameters<ScriptedKeeper['welcome']>[0] = {}): Promise<void> {
    return super.welcome({ ttlMs, silenceMs: 600, ...welcome })
  }

  /** Lets time pass, and confirms each heartbeat. */
  async live(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += stepMs) {
      const before = this.sent('heartbeat').length
      await this.runtime.advance(stepMs)
      for (const { sequence } of this.sent('heartbeat').slice(before))
        await this.send({ heartbeat: { sequence, confirmed: sequence } })
    }
  }

  /** Breaks the stream, and welcomes the next one. */
  async reconnect(welcome: Parameters<ScriptedKeeper['welcome']>[0] = { resumed: true }): Promise<void> {
    const before = this.now
    await this.breakStream()
    while (this.now === before) await this.runtime.advance(stepMs)
    await this.welcome(welcome)
  }

  /** Every attempt to connect is refused from now on. */
  async goDown(): Promise<void> {
    this.down.add(this.now.endpoint)
    await this.breakStream()
  }

  async comeBack(welcome: Parameters<ScriptedKeeper['welcome']>[0] = { resumed: true }): Promise<void> {
    this.down.clear()
    while (this.now.closed) await this.runtime.advance(stepMs)
    await this.welcome(welcome)
  }

  assign(assignment: Assignment = {}): Promise<void> {
    return this.send({ assignment })
  }

  /** `id` is `id/attempt`. */
  deliver(id: string, kind: string, more: Command = {}): Promise<void> {
    return this.send({ commands: { commands: [{ id, kind, ...more }] } })
  }

  /** The final answers to commands on the newest stream: `a/1 APPLIED "ok"`. */
  get answers(): string[] {
    return this.sent('commandAcks')
      .flatMap(({ acks }) => acks)
      .filter(({ state }) => state !== 'ACK_STATE_RECEIVED')
      .map(({ id, state, result, reason }) => `${id} ${state.slice('ACK_STATE_'.length)} ${result}${reason}`.trim())
  }

  /** The newest lifecycle report of the process, as state and epoch: `STANDBY 7`. */
  get life(): string {
    const { state = '', epoch } = this.sent('life').at(-1) ?? {}
    return `${state.slice('LIFE_STATE_'.length)} ${epoch}`
  }

  /** The calls of a method on the newest stream. */
  calls(method: Method): SentCall[] {
    return this.sent('calls')
      .flatMap(({ calls }) => calls)
      .filter((call) => methodOf(call) === method)
      .map((call) => ({ id: call.id, body: typedCalls.readCall(method, call) }))
  }

  /** Answers the newest call of a method. With `more`, it sends a part. */
  async answer<M extends Method>(method: M, value?: Plain.Responses[M], more = false): Promise<void> {
    const result = typedCalls.writeResult(method, value)
    await this.send({ results: { results: [{ id: await this.#idOf(method), ...result, more }] } })
  }

  async refuse(method: Method, code: string, retryable = false): Promise<void> {
    const error = { code, message: code, retryable }
    await this.send({ results: { results: [{ id: await this.#idOf(method), error }] } })
  }

  async fence(): Promise<void> {
    await this.send({ goodbye: { status: { code: 'E_FENCED', message: 'replaced' } } })
  }

  async #idOf(method: Method): Promise<string> {
    await this.runtime.settle()
    const call = this.calls(method).at(-1)
    if (!call) throw new Error(`the process has not called ${method}`)
    return call.id
  }
}

/** Shows how a promise has settled so far: `pending`, its value, or the code or name of its error. */
export function outcomeOf(promise: Promise<unknown>): { now: unknown } {
  const outcome: { now: unknown } = { now: 'pending' }
  promise.then(
    (value) => Object.assign(outcome, { now: value }),
    (error: Error & { code?: unknown }) =>
      Object.assign(outcome, { now: typeof error.code === 'string' ? error.code : error.name }),
  )
  return outcome
}

/** A promise that the test settles. */
export function gate(): { readonly opened: Promise<unknown>; open(value?: unknown): void } {
  const { promise: opened, resolve: open } = Promise.withResolvers<unknown>()
  return { opened, open }
}
