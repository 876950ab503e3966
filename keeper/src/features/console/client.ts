import { type EventBatch__Output, type EventsRequest, services } from '@keeper/proto'
import type { LocalCaller, LocalCalls } from '../../session/grpc/local-calls.js'
import type { TimelineEvent } from './types.js'

/** Asks this keeper what the command line would ask it, with the permissions of one caller. */
export class Client {
  readonly namespace: string
  readonly #calls: LocalCalls
  readonly #caller: LocalCaller

  constructor(calls: LocalCalls, caller: LocalCaller, namespace: string) {
    this.#calls = calls
    this.#caller = caller
    this.namespace = namespace
  }

  /** The first answer. Rejects with the handler's KeeperError. */
  call<Response>(service: keyof typeof services, method: string, request: object = {}): Promise<Response> {
    return this.#calls.unary(this.#caller, services[service], method, { ...request, namespace: this.namespace })
  }

  /** Lines of the timeline, newest first. */
  async events(range: Pick<EventsRequest, 'after' | 'last'>): Promise<TimelineEvent[]> {
    const all: TimelineEvent[] = []
    const request = { ...range, namespace: this.namespace, orOld: true }
    await this.#calls.stream<EventBatch__Output>(this.#caller, services.control, 'Events', request, ({ events }) => {
      for (const event of events) all.push(withNumbers(event))
    })
    return all.reverse()
  }
}

/** The wire has 64-bit numbers as text. */
export const withNumbers = <T extends { revision: string; wallMs: string }>(
  message: T,
): Omit<T, 'revision' | 'wallMs'> & { revision: number; wallMs: number } => ({
  ...message,
  revision: Number(message.revision),
  wallMs: Number(message.wallMs),
})
