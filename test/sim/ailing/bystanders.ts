/** Healthy processes that must not notice a keeper's trouble, and the checker `bystanders`. */

import type { Peers } from '../../../sdk/src/control/types.js'
import type { Keeper } from '../../../sdk/src/keeper.js'
import { HoldChecker } from '../fleet/checkers/holds.js'
import { Computer } from '../fleet/computer.js'
import type { Fleet } from '../fleet/fleet.js'
import type { Files } from '../fleet/operator.js'
import { Service } from '../fleet/service.js'

export const SLOTS = 6
const counts = { shard: SLOTS + 2, gate: 6, caller: 6 }
const CALL_EVERY_MS = 100
const WRITE_EVERY_MS = 1_000
/** A process that moves to another keeper is not picked meanwhile. */
const MOVE_MS = 2_000
/** A change, or a new instance, reaches every process within this time. */
export const CHANGE_MS = 10_000

export const sharedFiles = (n: number): Files => ({
  '_keeper/roles/chat/shard.json': JSON.stringify({ slots: SLOTS }),
  'chat/common.json': JSON.stringify({ n }),
})

export interface Bystander {
  readonly role: keyof typeof counts
  readonly service: Service
  /** The `n` of `chat/common`. */
  version: number
  /** Since when it serves; undefined from its `drain` on. */
  activeSince: number | undefined
  /** The world has asked for it to stop. */
  mayStop: boolean
}

/** Shards hold slots and write keys. Callers pick gates. All follow one config. */
export class Bystanders {
  readonly all: Bystander[] = []
  readonly #fleet: Fleet
  readonly #holds: HoldChecker
  readonly #areGatesHealthy: boolean

  constructor(fleet: Fleet, { areGatesHealthy }: { areGatesHealthy: boolean }) {
    this.#areGatesHealthy = areGatesHealthy
    this.#fleet = fleet
    this.#holds = new HoldChecker(fleet)
  }

  of(role: Bystander['role']): Bystander[] {
    return this.all.filter((one) => one.role === role && one.service.isAlive)
  }

  active(role: Bystander['role']): Bystander[] {
    return this.of(role).filter(({ activeSince }) => activeSince !== undefined)
  }

  /** The processes of each role are spread over all keepers. */
  async start(): Promise<void> {
    const fleet = this.#fleet
    for (const role of ['shard', 'gate', 'caller'] as const)
      for (let at = 0; at < counts[role]; at++) {
        const service = new Service(new Computer(fleet, `${role}-${at}`), `${role}-${at}`)
        const one: Bystander = { role, service, version: 0, activeSince: undefined, mayStop: false }
        this.all.push(one)
        service.run(() => this.#live(one, fleet.endpoints[at % fleet.endpoints.length] as string))
      }
    await fleet.settle(() => this.unfinished(1))
  }

  unfinished(version: number): string | undefined {
    const late = this.all.find((one) => one.service.isAlive && one.version < version)
    if (late) return `${late.service} has version ${late.version}, not ${version}`
    if (this.active('shard').length !== SLOTS) return `${this.active('shard').length} slots are held`
    return this.active('gate').length === counts.gate ? undefined : 'a gate is not active'
  }

  get #now(): number {
    return this.#fleet.keepers.time.now
  }

  async #live(one: Bystander, endpoint: string): Promise<void> {
    const { role, service } = one
    const keeper = await service.join({ cluster: 'chat', role, instance: service.name, endpoints: [endpoint] })
    const config = await keeper.config<{ n: number }>('chat/common')
    const take = ({ n }: { n: number }): void => {
      one.version = n
    }
    config.onUpdate(take, { initial: true })
    if (role === 'caller') return await this.#call(service, await keeper.discover('chat/gate'))
    const end = (): void => {
      one.activeSince = undefined
      service.note('drains or stops')
      if (!one.mayStop) this.#fleet.fail('bystanders', `${service} is stopped, and nobody has asked for that`)
    }
    keeper.run({
      start: ({ slot }) => {
        if (slot) this.#holds.began(`slot ${slot.number}`, service, slot)
        one.activeSince = this.#now
      },
      drain: end,
      stop: end,
    })
    // Half of the shards are idle, because the SDK leaves a keeper sooner while a request waits.
    if (role === 'shard' && this.of('shard').indexOf(one) % 2 === 0) await this.#write(service, keeper)
  }

  async #write(service: Service, keeper: Keeper): Promise<void> {
    for (; ; await service.sleep(WRITE_EVERY_MS))
      await keeper.kv.put(service.name, 'x').catch((error: Error) => service.note(error.message))
  }

  async #call(service: Service, gates: Peers): Promise<void> {
    const listedAt = new Map<Bystander, number>()
    for (; ; await service.sleep(CALL_EVERY_MS)) {
      const listed = new Set(gates.pickMany(counts.gate).map(({ name }) => name))
      if (listed.size === 0 && listedAt.size > 0) this.#fleet.fail('bystanders', `${service} lists no gate`)
      for (const gate of this.of('gate')) {
        const { activeSince, mayStop } = gate
        const isListed = listed.has(gate.service.name)
        if (isListed || mayStop) listedAt.set(gate, this.#now)
        if (isListed && activeSince === undefined)
          this.#fleet.fail('bystanders', `${service} may call ${gate.service}, which has drained`)
        const dueAt = Math.max((listedAt.get(gate) ?? this.#now) + MOVE_MS, (activeSince ?? this.#now) + CHANGE_MS)
        if (this.#now > dueAt && this.#areGatesHealthy)
          this.#fleet.fail('bystanders', `${service} does not list ${gate.service}, which serves`)
      }
    }
  }
}
