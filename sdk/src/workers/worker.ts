import { EventEmitter, once } from 'node:events'
import type { Socket } from 'node:net'
import type { ClientFrame, Life, ServerFrame__Output } from '@keeper/proto/wire'
import { within } from '../control/task.js'
import { Client } from '../core/client.js'
import type { ClientDeps } from '../core/client-deps.js'
import { KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'
import { link, type Send, type Succession, type Tap, type ToLead, type ToWorker, tapped } from './link.js'

/** Connects to the next lead, which this process may have to become. */
export type Reconnect = (succession: Succession) => Promise<Socket>

/**
 * A process of an instance whose session another process has. It gets configs, lists and keys through a companion
 * session of its own, so that it depends on no other process for them. It reports to the lead.
 */
export class Worker implements Tap {
  readonly client: Client
  readonly #deps: ClientDeps
  readonly #reconnect: Reconnect
  readonly #events = new EventEmitter()
  #send: Send<ToLead> = () => {}
  #succession: Succession = { pids: [] }
  #life: Life = {}
  #membership: 'staying' | 'leaving' | 'ended' = 'staying'

  constructor(deps: ClientDeps, socket: Socket, reconnect: Reconnect) {
    this.#deps = deps
    this.#reconnect = reconnect
    const worker = {
      offered: (names: readonly string[]) => this.#report(names),
      hidden: (signal: AbortSignal) => once(this.#events, 'hidden', { signal }),
    }
    this.client = new Client({ ...deps, worker, isCompanion: true, transport: tapped(deps.transport, this) })
    this.#attach(socket)
  }

  sent(frame: ClientFrame): ClientFrame | undefined {
    const { life, telemetry, requests } = frame
    if (life) this.#life = life
    if (telemetry) this.#send({ telemetry })
    else if (!requests) this.#report()
    return life || telemetry ? undefined : frame
  }

  received({ welcome, subscribed }: ServerFrame__Output): void {
    // A last good value that is still live is adopted without an ack.
    if (welcome || subscribed) this.#deps.runtime.defer(() => this.#report())
  }

  /** Resolves when a lead knows that this worker has not died, or after a timeout. */
  async leave(): Promise<void> {
    if (this.#membership === 'ended') return
    this.#membership = 'leaving'
    this.#send({ leaves: true })
    await within(this.#deps.runtime, limits.workerLeaveMs, once(this.#events, 'released'))
    this.#membership = 'ended'
  }

  #attach(socket: Socket): void {
    this.#send = link<ToWorker, ToLead>(socket, (message) => this.#take(message))
    this.#report()
    if (this.#membership === 'leaving') this.#send({ leaves: true })
    socket.on('close', () => {
      if (this.#membership === 'ended') return
      this.#reconnect(this.#succession).then(
        (next) => this.#attach(next),
        (error: unknown) => this.#fence(`it lost the other processes of its instance: ${messageOf(error)}`),
      )
    })
  }

  #take({ assignment, succession, event }: ToWorker): void {
    if (succession) this.#succession = succession
    if (assignment) this.client.control.receive({ assignment })
    if (event === 'sample') this.client.control.sampler.now()
    if (event === 'fenced') this.#fence('a newer process has the name of its instance')
    if (event) this.#events.emit(event)
  }

  #fence(why: string): void {
    if (this.#membership === 'staying') this.client.fence(new KeeperClientError('E_FENCED', why))
    this.#membership = 'ended'
  }

  /** `pushed` names the configs whose new values are about to be tried, which may hang or end this process. */
  #report(pushed: readonly string[] = []): void {
    const configs = this.client.configs.entries().map((entry) => ({
      ...entry.asHeld(),
      name: entry.name,
      offered: entry.offered?.hash ?? entry.held?.hash ?? '',
      ...(pushed.includes(entry.name) && { state: 'ACK_STATE_RECEIVED' as const }),
    }))
    this.#send({ report: { pid: process.pid, configs, life: this.#life } })
  }
}
