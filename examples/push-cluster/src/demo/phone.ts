import { setTimeout as sleep } from 'node:timers/promises'
import type { Peers } from '@keeper/sdk'
import { Channel, dial } from '../shared/channel.js'
import type { FromPhone, Message, Route, ToPhone } from '../shared/protocol.js'
import { ask } from './ask.js'

type Line = Channel<ToPhone, FromPhone>

/** Real phones ping every few minutes. These are quick, so that a scene takes seconds. */
const PING_MS = 2_000
const UNANSWERED_PINGS_MAX = 2
const LOGIN_MS = 3_000

/** Resolves when the room welcomes the user. Rejects with the reason of its refusal. */
export function logIn(
  address: string,
  user: string,
  receive: (frame: ToPhone, line: Line) => void = () => {},
): Promise<Line> {
  return new Promise((resolve, reject) => {
    const line: Line = new Channel(dial(address), 2 ** 20, (frame) => {
      clearTimeout(timer)
      if (frame.type === 'welcome') resolve(line)
      if (frame.type === 'bye') reject(new Error(frame.reason))
      receive(frame, line)
    })
    const timer = setTimeout(() => line.socket.destroy(), LOGIN_MS)
    line.socket.on('close', () => reject(new Error('no answer')))
    line.send({ type: 'hello', user, login: Date.now() })
  })
}

/** A simulated phone with a real connection. */
export class Phone {
  readonly user: string
  /** How often it lost its connection, and how often it changed rooms without a gap. */
  drops = 0
  moves = 0
  lastBroadcast = ''
  /** Whether its room refused the last location. */
  wasRefused = false
  readonly #query: string
  readonly #dispatchers: Peers
  readonly #onUnicast: (user: string, message: Message) => void
  #current: { readonly line: Line; readonly route: Route } | undefined
  #isConnecting = false
  #unansweredPings = 0

  /** `dispatchers` stands for the DNS name that a real phone would resolve. */
  constructor(number: number, dispatchers: Peers, onUnicast: (user: string, message: Message) => void) {
    this.user = `user-${number}`
    const [region, network] = [['north', 'south'][number % 2], ['telecom', 'unicom', 'mobile'][number % 3]]
    this.#query = `user=${this.user}&region=${region}&network=${network}`
    this.#dispatchers = dispatchers
    this.#onUnicast = onUnicast
    setTimeout(() => setInterval(() => this.#ping(), PING_MS), Math.random() * PING_MS)
    void this.#connect()
  }

  /** Undefined while it is offline. */
  get zone(): string | undefined {
    return this.#current?.route.zone
  }

  get isSettled(): boolean {
    return this.#current !== undefined && !this.#isConnecting
  }

  sendLocation(): void {
    this.wasRefused = false
    this.#current?.line.send({ type: 'upstream', topic: 'location', data: '{"lat":39.9042,"lon":116.4074}' })
  }

  #ping(): void {
    if (this.#unansweredPings++ >= UNANSWERED_PINGS_MAX) this.#current?.line.socket.destroy()
    else this.#current?.line.send({ type: 'ping' })
  }

  #receive(frame: ToPhone, line: Line): void {
    this.#unansweredPings = 0
    if (frame.type === 'unicast') {
      this.#onUnicast(this.user, frame.message)
      line.send({ type: 'ack', id: frame.message.id })
    } else if (frame.type === 'broadcast') this.lastBroadcast = frame.message.id
    else if (frame.type === 'move') void this.#connect()
    else if (frame.type === 'error') this.wasRefused = true
    else if (
      frame.type === 'bye' &&
      frame.reason === 'replaced' &&
      this.#isConnecting &&
      line === this.#current?.line
    ) {
      // The new room has this phone already, and its welcome is on the way.
      this.#current = undefined
      this.moves++
    }
  }

  /** Tries until it is in a room, with growing pauses. `failed` is the zone in which the last attempt failed. */
  async #connect(failed = ''): Promise<void> {
    if (this.#isConnecting) return
    this.#isConnecting = true
    for (let pauseMs = 200, zone = failed; ; pauseMs = Math.min(2 * pauseMs, 5_000)) {
      const key = this.user
      const dispatcher = this.#dispatchers.pickMany(1, { key, except: { zone } })[0] ?? this.#dispatchers.pick(key)
      const routes = await ask<Route[]>(dispatcher?.addresses.http, `/routes?${this.#query}&failed=${zone}`).catch(
        () => [],
      )
      if (await this.#enterAny(routes)) break
      zone = routes[0]?.zone ?? zone
      await sleep(Math.random() * pauseMs)
    }
    this.#isConnecting = false
  }

  /** Keeps the old connection until a new one stands. */
  async #enterAny(routes: readonly Route[]): Promise<boolean> {
    for (const route of routes) {
      if (route.address === this.#current?.route.address) return true
      const line = await logIn(route.address, this.user, (frame, from) => this.#receive(frame, from)).catch(() => {})
      if (!line) continue
      if (this.#current) this.moves++
      this.#current?.line.socket.destroySoon()
      this.#current = { line, route }
      line.socket.on('close', () => {
        if (this.#current?.line !== line) return
        this.#current = undefined
        this.drops++
        void this.#connect(route.zone)
      })
      return true
    }
    return false
  }
}
