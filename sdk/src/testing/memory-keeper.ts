import { type ClientFrame__Output, type Hello__Output, Serves } from '@keeper/proto/wire'
import { KeeperClientError } from '../errors.js'
import { Deliveries } from './deliveries.js'
import { Idle } from './idle.js'
import { keeperLimits } from './keeper-limits.js'
import { MemoryCalls, type Methods } from './memory-calls.js'
import { MemoryCommands } from './memory-commands.js'
import { MemoryConfigs, type TestAck } from './memory-configs.js'
import { MemoryEvents } from './memory-events.js'
import { MemoryKv } from './memory-kv.js'
import { MemoryLocks } from './memory-locks.js'
import { MemoryPresence } from './memory-presence.js'
import { MemorySlots } from './memory-slots.js'
import { MemoryStrategies } from './memory-strategies.js'
import type { Peer, PeerHandler } from './memory-transport.js'
import { type Process, Processes } from './processes.js'
import { statusOf } from './refusals.js'
import { Serving } from './serving.js'
import { Timers } from './timers.js'

/** One keeper's side of the session protocol, in memory. It connects the parts and hands each frame to its part. */
export class MemoryKeeper {
  readonly timers = new Timers()
  readonly idle = new Idle()
  readonly processes = new Processes(this.timers)
  readonly configs = new MemoryConfigs(this.processes)
  // These parts react to a change in this order, so that lists and events include the slots just assigned.
  readonly slots = new MemorySlots(this.processes, this.idle, (role) => this.configs.roleFile(role))
  readonly presence = new MemoryPresence(this.processes, this.slots)
  readonly #serving = new Serving()
  readonly events = new MemoryEvents(this.processes, this.#serving, this.timers)
  readonly deliveries = new Deliveries(this.processes, this.timers)
  readonly commands = new MemoryCommands(this)
  readonly #strategies = new MemoryStrategies(this.#serving, this.presence, this.timers)
  readonly #locks = new MemoryLocks(this.processes)
  readonly #kv = new MemoryKv(this.timers)
  #isDown = false

  readonly #methods: Methods = {
    'command.run': (call) => this.commands.run(call),
    'lock.acquire': (call) => this.#locks.acquire(call),
    'lock.release': (call) => this.#locks.release(call),
    'kv.watch': (call) => this.#kv.watch(call),
    // Answers at once: every discovery list already hides the draining process.
    'life.hidden': () => {},
    'handlers.serve': async (call) => {
      const replaced = this.#serving.open(call)
      this.events.serves(call)
      await replaced
    },
    'handlers.done': ({ process, body }) => this.events.done(process, body),
    'strategy.answer': ({ body }) => this.#strategies.answered(body),
    'discover.ask': async ({ body }) => ({
      instances: (await this.#strategies.choose(body)).map((one) => ({ metadata: {}, ...one })),
    }),
  }

  /** As `MemoryConfigs.publish`. */
  publish(values: Readonly<Record<string, unknown>>): number {
    return this.configs.publish(values)
  }

  /** As `MemoryConfigs.settled`. */
  settled(names: readonly string[], revision: number): Promise<TestAck[]> {
    return this.configs.settled(names, revision)
  }

  /** Breaks every stream and takes no new one. No session or lease ends meanwhile. */
  goDown(): void {
    this.#isDown = true
    this.#kv.pause()
    for (const process of this.processes.all()) {
      process.cancelExpiry()
      process.peer?.end()
      process.peer = undefined
    }
    this.processes.changed()
  }

  /** Accepts streams again. Each session and lease gets a full TTL, as with a new leader. */
  comeBack(): void {
    if (!this.#isDown) return
    this.#isDown = false
    this.#kv.resume()
    for (const process of this.processes.all()) this.processes.renew(process)
  }

  /** Throws E_CONNECTION while the keeper is down. */
  attach(peer: Peer): PeerHandler {
    if (this.#isDown) throw new KeeperClientError('E_CONNECTION', 'the test keeper is disconnected')
    const calls = new MemoryCalls(this.#methods, peer)
    const stream: Peer = {
      send: (frame) => peer.send(frame),
      end: (error) => {
        calls.close()
        peer.end(error)
      },
    }
    let process: Process | undefined
    return {
      onFrame: (frame) => {
        this.idle.interrupt()
        if (frame.hello) process = this.#hello(stream, frame.hello)
        else if (process?.peer === stream) this.#onFrame(process, stream, calls, frame)
        // Heartbeats and key-value requests change nothing that the listeners depend on.
        if (!frame.heartbeat && !frame.requests) this.processes.changed()
      },
      onClosed: () => {
        calls.close()
        if (process?.peer === stream) this.processes.detach(process)
      },
    }
  }

  #hello(peer: Peer, hello: Hello__Output): Process | undefined {
    try {
      if (this.#isDown) throw new KeeperClientError('E_UNAVAILABLE', 'the test keeper is disconnected')
      const process = this.processes.admit(peer, hello)
      this.#welcome(process, peer, hello)
      return process
    } catch (error) {
      peer.send({ goodbye: { status: statusOf(error) } })
      peer.end()
      return undefined
    }
  }

  #welcome(process: Process, peer: Peer, { sessionId: given, subscriptions: names, held }: Hello__Output): void {
    const { sessionId, ttlMs } = process
    const session = { sessionId, attachment: 1, resumed: given === sessionId, ttlMs }
    const heartbeatIntervalMs = Math.floor(Math.min(keeperLimits.heartbeatIntervalMs, ttlMs / 3))
    const place = { clusterId: 'test', memberName: 'test', storeEpoch: 1, revision: this.configs.revision }
    const serves = String(Serves.control | Serves.receipts | Serves.typed | Serves.adverts | Serves.verdicts)
    this.configs.attach(process, peer)
    this.configs.subscribe(process, { names, held, cancel: [] }, (answer) =>
      peer.send({ welcome: { ...session, ...place, ...answer, serves, heartbeatIntervalMs, reconnectDelayMs: 100 } }),
    )
  }

  #onFrame(process: Process, peer: Peer, calls: MemoryCalls, frame: ClientFrame__Output): void {
    const { heartbeat, life, discover, subscribe, requests } = frame
    if (heartbeat) {
      this.processes.renew(process)
      peer.send({ heartbeat: { sequence: heartbeat.sequence, confirmed: heartbeat.sequence, ttlMs: process.ttlMs } })
    }
    if (life) this.processes.report(process, life)
    if (discover?.cancel) this.presence.unfollow(peer, discover.role)
    else if (discover) this.presence.follow(peer, discover.role)
    if (subscribe)
      this.configs.subscribe(process, subscribe, (answer) => peer.send({ subscribed: { id: subscribe.id, ...answer } }))
    if (requests) peer.send({ replies: { replies: this.#kv.answer(process, requests) } })
    for (const ack of frame.acks?.acks ?? []) this.configs.onAck(process, ack)
    for (const ack of frame.commandAcks?.acks ?? []) this.deliveries.onAck(process, ack)
    for (const call of frame.calls?.calls ?? []) void calls.take(process, call)
    if (frame.leave) this.processes.end(process, 'left')
  }
}
