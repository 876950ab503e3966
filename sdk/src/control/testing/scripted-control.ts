import type { Assignment, Command } from '@keeper/proto/wire'
import { ScriptedKeeper } from '../../testing/scripted-keeper.js'

export const ttlMs = 10_000
const stepMs = 50

/** A call that the process sent, with its body parsed. */
export interface SentCall {
  readonly id: string
  readonly method: string
  readonly body: Record<string, unknown>
}

/** A scripted keeper with the feature bits `Serves.control` and `Serves.receipts`. */
export class ScriptedControl extends ScriptedKeeper {
  override welcome(welcome: Parameters<ScriptedKeeper['welcome']>[0] = {}): Promise<void> {
    return super.welcome({ serves: 5, ttlMs, silenceMs: 600, ...welcome })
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
  calls(wanted: string): SentCall[] {
    return this.sent('calls')
      .flatMap(({ calls }) => calls)
      .filter(({ method }) => method === wanted)
      .map(({ id, method, body }) => ({ id, method, body: JSON.parse(body.toString()) }))
  }

  /** Answers the newest call of a method. With `more`, it sends a part. */
  async answer(method: string, value?: unknown, more = false): Promise<void> {
    const bytes = Buffer.isBuffer(value) ? value : Buffer.from(JSON.stringify(value) ?? '')
    await this.send({ results: { results: [{ id: await this.#idOf(method), value: bytes, more }] } })
  }

  async refuse(method: string, code: string): Promise<void> {
    await this.send({ results: { results: [{ id: await this.#idOf(method), error: { code, message: code } }] } })
  }

  async fence(): Promise<void> {
    await this.send({ goodbye: { status: { code: 'E_FENCED', message: 'replaced' } } })
  }

  async #idOf(method: string): Promise<string> {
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
  let open = (_value?: unknown): void => {}
  const opened = new Promise((resolve) => {
    open = resolve
  })
  return { opened, open }
}
