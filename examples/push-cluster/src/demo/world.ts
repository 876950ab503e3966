import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { type Instance, Keeper, type Peers, silentLogger } from '@keeper/sdk'
import type { Message } from '../shared/protocol.js'
import { Rpc } from '../shared/rpc.js'
import { ask, until } from './ask.js'
import { Phone } from './phone.js'
import { Tally } from './tally.js'

/** How many processes of each role are active in a whole cluster. */
const activeCounts = { redis: 1, saver: 2, register: 2, coordinator: 2, room: 4, dispatcher: 2, center: 2 }
type Role = keyof typeof activeCounts
const roles = Object.keys(activeCounts) as Role[]

const LOCATIONS_PER_SECOND = 40

function repeat(perSecond: number, action: () => unknown): void {
  const beganMs = performance.now()
  let done = 0
  setInterval(() => {
    const due = ((performance.now() - beganMs) * perSecond) / 1_000
    // After a suspension it makes up for one second at most.
    for (done = Math.max(done, due - perSecond); done < due; done++) action()
  }, 20)
}

/** Everything around the push cluster: the phones, and an application that sends unicasts and gets their locations. */
export class World {
  readonly phones: Phone[] = []
  locations = 0
  readonly #peers = new Map<Role, Peers>()
  #tally: Tally | undefined
  #isCounting = false

  async join(endpoints: readonly string[]): Promise<void> {
    const rpc = new Rpc({ value: { callTimeoutMs: 2_000, openCallsMax: 5_000 } })
    const backend = rpc.server({ 'backend.upstream': () => void this.locations++ })
    await once(backend.listen(0, '127.0.0.1'), 'listening')
    const keeper = await Keeper.join({
      cluster: 'app',
      role: 'backend',
      instance: 'backend',
      labels: { zone: 'bj' },
      addresses: { rpc: `127.0.0.1:${(backend.address() as AddressInfo).port}` },
      endpoints,
      joinTimeoutMs: 90_000,
      stateDir: false,
      logger: silentLogger,
    })
    keeper.run()
    for (const role of roles) this.#peers.set(role, await keeper.discover(`push/${role}`))
  }

  async start(phones: number, unicastsPerSecond: number): Promise<void> {
    await this.whole()
    const arrived = (user: string, message: Message): void => this.#tally?.arrived(user, message)
    for (let at = 0; at < phones; at++) this.phones.push(new Phone(at, this.peers('dispatcher'), arrived))
    await this.whole()
    repeat(unicastsPerSecond, () => this.unicast())
    repeat(LOCATIONS_PER_SECOND, () => this.#anyPhone().sendLocation())
    await until('a location reaches the application', () => this.locations > 0)
  }

  peers(role: Role): Peers {
    return this.#peers.get(role) as Peers
  }

  active(role: Role): Instance[] {
    return this.peers(role).all.filter(({ state }) => state === 'active')
  }

  /** Waits until every service is active and every phone is connected. */
  async whole(): Promise<void> {
    for (const role of roles)
      await until(`push/${role} has ${activeCounts[role]} active`, () => this.active(role).length >= activeCounts[role])
    await until(
      'two registers stand by',
      () => this.peers('register').all.filter(({ state }) => state === 'standby').length >= 2,
    )
    await until('all phones are connected', () => this.phones.every(({ isSettled }) => isSettled))
  }

  get drops(): number {
    return this.phones.reduce((sum, phone) => sum + phone.drops, 0)
  }

  center<Answer>(path: string, body?: string): Promise<Answer> {
    return ask(this.peers('center').pick()?.addresses.http, path, body)
  }

  /** Sends a message to some phone. It never repeats a request, so that every failure shows. */
  unicast(): Promise<void> {
    const { user } = this.#anyPhone()
    const tally = (this.#isCounting && this.#tally) || new Tally()
    return tally.send(user, ({ id, text }) => this.center(`/unicast?user=${user}&id=${id}`, text))
  }

  /** Counts the unicasts that are sent during `work`, and waits for them. Those that are then `missing` are lost. */
  async count(work: () => Promise<void>): Promise<Tally> {
    const tally = new Tally()
    this.#tally = tally
    this.#isCounting = true
    try {
      await work()
      await until('a unicast is acknowledged', () => tally.acknowledged > 0)
    } finally {
      this.#isCounting = false
    }
    await until('the centers have answered', () => tally.open === 0)
    await until('all unicasts have arrived', () => tally.missing === 0).catch(() => {})
    return tally
  }

  #anyPhone(): Phone {
    return this.phones[Math.floor(Math.random() * this.phones.length)] as Phone
  }
}
