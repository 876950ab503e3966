import { once } from 'node:events'
import type { Plain } from '@keeper/proto/wire'
import { KeeperClientError } from '../errors.js'
import { keeperLimits } from './keeper-limits.js'
import type { OpenCall } from './memory-calls.js'
import type { Process } from './processes.js'

export type Served = Plain.HandlersServe

/** The open calls by which processes get their events and the questions for their strategies. */
export class Serving {
  /** The newest call of each process; the process that has served longest comes first. */
  readonly #calls = new Map<Process, OpenCall<'handlers.serve'>>()

  /** Serves `handlers.serve` until the process replaces the call. Throws E_TOO_MANY. */
  open(call: OpenCall<'handlers.serve'>): Promise<unknown> {
    const { strategies, events, schedules } = call.body
    const max = keeperLimits.handlersPerProcessMax
    if (strategies.length + events.length + schedules.length > max)
      throw new KeeperClientError('E_TOO_MANY', `a process serves at most ${max} strategies and handlers`)
    this.#calls.set(call.process, call)
    return once(call.signal, 'abort')
  }

  /** The calls of processes that have a session, with or without a stream. */
  all(): OpenCall<'handlers.serve'>[] {
    return [...this.#calls.values()].filter(({ process }) => !process.ended)
  }

  /** Sends an event or a strategy request to a process. Without a stream the message is lost. */
  send(process: Process, work: Plain.HandlersWork): void {
    this.#calls.get(process)?.send(work)
  }
}
