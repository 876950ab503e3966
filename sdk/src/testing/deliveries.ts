import type { CommandAck__Output } from '@keeper/proto/wire'
import type { Answer } from '../control/types.js'
import type { CancelTimer } from '../runtime.js'
import { faultOfArguments } from './argument-check.js'
import { keeperLimits } from './keeper-limits.js'
import type { Peer } from './memory-transport.js'
import type { Process, Processes } from './processes.js'
import type { Timers } from './timers.js'

/** One attempt at a command. */
export interface Delivery {
  /** `id/attempt` */
  readonly id: string
  readonly name: string
  /** JSON; empty: none. */
  readonly args: string
  /** The limit on time without progress; 0: none. */
  readonly timeoutMs: number
  readonly checksSchema: boolean
}

type Outcome = Omit<Answer, 'instance'>

/** Hands commands to processes, again on each new stream, and waits for their answers. */
export class Deliveries {
  readonly #processes: Processes
  readonly #timers: Timers
  /** By session and the id of the delivery. */
  readonly #open = new Map<string, (ack: CommandAck__Output) => void>()

  constructor(processes: Processes, timers: Timers) {
    this.#processes = processes
    this.#timers = timers
  }

  onAck({ sessionId }: Process, ack: CommandAck__Output): void {
    this.#open.get(`${sessionId} ${ack.id}`)?.(ack)
  }

  /** Delivers a command, and resolves with the answer. Rejects with E_UNSUPPORTED for a schema that it cannot check. */
  async ask(process: Process, delivery: Delivery): Promise<Answer> {
    const { instance } = process.identity
    if (process.ended) return { instance, state: 'refused', reason: 'it ended before it was asked' }
    const { id, name, args, timeoutMs } = delivery
    const command = { id, kind: name, payload: Buffer.from(args), timeoutMs }
    const key = `${process.sessionId} ${id}`
    let outcome: Outcome | undefined
    let sentTo: Peer | undefined
    let cancel: CancelTimer = () => {}
    const expire = (): void => {
      sentTo?.send({ commands: { commands: [{ ...command, cancel: true }] } })
      outcome = { state: 'unknown', reason: `no answer within ${timeoutMs} ms` }
      this.#processes.changed()
    }
    const startDeadline = (): void => {
      cancel()
      if (timeoutMs > 0) cancel = this.#timers.set(timeoutMs + keeperLimits.commandGraceMs, expire)
    }
    // Runs after each change. It sends the command once per stream, when the process has reported its commands.
    const advance = (): Outcome | undefined => {
      if (outcome) return outcome
      if (process.ended) return { state: 'unknown', reason: 'it ended while it ran the command' }
      if (!process.peer || !process.hasReported || process.peer === sentTo) return undefined
      const schema = process.commands.find((one) => one.name === name)?.schemaJson ?? ''
      const reason = delivery.checksSchema ? faultOfArguments(schema, args) : undefined
      if (reason !== undefined) return { state: 'refused', reason }
      sentTo = process.peer
      sentTo.send({ commands: { commands: [command] } })
      return undefined
    }
    this.#open.set(key, (ack) => {
      // `RECEIVED` is a report of progress, which restarts the timeout.
      if (ack.state === 'ACK_STATE_RECEIVED') startDeadline()
      else outcome = outcomeOf(ack)
    })
    startDeadline()
    try {
      return { instance, ...(await this.#processes.until(advance)) }
    } finally {
      cancel()
      this.#open.delete(key)
    }
  }
}

function outcomeOf({ state, reason, result }: CommandAck__Output): Outcome {
  if (state === 'ACK_STATE_APPLIED')
    return { state: 'done', ...(result.length > 0 && { result: JSON.parse(result.toString()) }) }
  return { state: state === 'ACK_STATE_FAILED' ? 'failed' : 'refused', ...(reason !== '' && { reason }) }
}
