import { readRecord } from '../../../../keeper/src/model/read.js'
import type { Event, Peers } from '../../../../sdk/src/control/types.js'
import type { Keeper } from '../../../../sdk/src/keeper.js'
import { LeaseChecker } from '../../checkers/leases.js'
import type { CommandChecker } from '../checkers/commands.js'
import { Computer } from '../computer.js'
import { Service } from '../service.js'
import { REGISTERS, type Registers } from './registers.js'
import { joinOrExit, Units } from './units.js'
import { type Acts, byChance, type Stage, type Users, unlessRefused } from './users.js'

const WORKERS = 'jobs/worker'
const VISITORS = 'web/visitor'

/**
 * Visitors come under ever new names, and leave or die. Workers handle these events, and send a command to the rooms for
 * each. Only worker-1 handles `instance.lost`. Workers also discover the registers, and keep leases.
 */
export class Workers implements Users {
  readonly acts: Acts
  readonly #stage: Stage
  readonly #commands: CommandChecker
  readonly #registers: Registers
  readonly #units: Units
  readonly #lists = new Map<Service, Peers>()
  /** Visitors whose end is in the log → the revision of that end, until a handler has finished. */
  readonly #unhandled = new Map<string, number>()
  #leases: LeaseChecker
  #visitors = 0
  handled = 0

  constructor(stage: Stage, commands: CommandChecker, registers: Registers) {
    const { fleet } = stage
    this.#stage = stage
    this.#commands = commands
    this.#registers = registers
    this.#leases = new LeaseChecker(() => fleet.keepers.time.now)
    this.#units = new Units(stage, WORKERS, 2, (service, keeper) => this.#live(service, keeper))
    this.acts = {
      ...this.#units.acts,
      'a visitor leaves': () =>
        this.#visit(async (keeper) => {
          const stop = { target: `${WORKERS}/worker-${stage.random.below(2)}`, stopped: true }
          if (byChance(stage, 0.3)) await fleet.operator.call('operations', 'SetStopped', stop)
          await keeper.leave()
        }),
      'a visitor dies': () => this.#visit(async () => {}),
      'a visitor dies with a lock': () => this.#visit((keeper) => keeper.lock(keeper.self.name)),
      'a visitor is stopped and dies': () =>
        this.#visit(({ self }) =>
          fleet.operator.call('operations', 'SetStopped', { target: self.name, stopped: true }),
        ),
      'a worker keeps a lease': () => void this.#keepLease().catch((error) => fleet.keepers.fail(error)),
    }
    fleet.onEntry.add((changes) => {
      this.#leases.applied((id) => fleet.store.lease('user', id) !== undefined)
      for (const { type, kind, path, kv } of changes)
        if (type === 'delete' && kind === 'instance' && path.startsWith(VISITORS))
          this.#unhandled.set(path.slice(VISITORS.length + 1), kv.modRevision)
    })
  }

  async start(): Promise<void> {
    this.#units.start()
  }

  unfinished(): string | undefined {
    const { fleet } = this.#stage
    const [visitor] = fleet.records('instance', VISITORS)
    if (visitor) return `${visitor.path} still has its session`
    if (Object.keys(fleet.record('handling', WORKERS)?.events ?? {}).length < 2) return 'a handler is not registered'
    if (this.#unhandled.size > 0) return `no handler has finished for ${[...this.#unhandled.keys()]}`
    const [task] = fleet.records('task')
    return task ? `the task ${task.path} is open` : this.unfinishedOnLowDisk()
  }

  unfinishedOnLowDisk(): string | undefined {
    const { holders } = this.#registers
    for (const service of this.#units.living) {
      const active = this.#lists.get(service)?.all.filter(({ state }) => state === 'active') ?? []
      const found = active.map(({ name, slot }) => `${slot?.number}:${name}`).sort()
      if (found.join() !== holders.join()) return `${service} finds the registers [${found}], not [${holders}]`
    }
    return this.#units.unfinished()
  }

  restoring(): void {
    this.#unhandled.clear()
    this.#leases = new LeaseChecker(() => this.#stage.fleet.keepers.time.now)
  }

  async #visit(act: (keeper: Keeper) => Promise<unknown>): Promise<void> {
    const name = `visitor-${++this.#visitors}`
    const service = new Service(new Computer(this.#stage.fleet, name), name)
    const keeper = await joinOrExit(this.#stage, service, VISITORS)
    if (keeper) await unlessRefused(act(keeper), 'E_NOT_FOUND')
    service.exit()
  }

  async #live(service: Service, keeper: Keeper): Promise<void> {
    const kinds = service.name === 'worker-1' ? ['instance.left', 'instance.lost'] : ['instance.left']
    for (const kind of kinds) keeper.onEvent({ kind, role: VISITORS }, (event) => this.#handle(service, keeper, event))
    keeper.run()
    const list = await keeper
      .discover(REGISTERS)
      .catch((error: Error) => service.note(`finds nobody: ${error.message}`))
    if (list) this.#lists.set(service, list)
    else service.exit(1)
  }

  async #handle(service: Service, keeper: Keeper, { id, kind, instance = '' }: Event): Promise<void> {
    const { fleet, random } = this.#stage
    const ended = this.#unhandled.get(instance)
    service.note(`handles ${kind} of ${instance}`)
    for (const path of [WORKERS, `${WORKERS}/${service.name}`])
      if ((readRecord(fleet.store, 'default', 'stopped', path)?.modRevision ?? Infinity) < (ended ?? 0))
        fleet.fail('events', `${service} was stopped before ${instance} ended, and got the event`)
    const about = `${id} of ${instance}`
    this.#commands.answered(
      about,
      await keeper.command('push/room', 'note', about, { id, atOnce: 2, timeoutMs: 1_500 }),
    )
    await service.sleep(random.below(200))
    if (byChance(this.#stage, 0.15)) throw new Error('this handler fails')
    if (this.#unhandled.delete(instance)) this.handled++
  }

  /** Renews a lease a few times, and then lets it run out. */
  async #keepLease(): Promise<void> {
    const { fleet, random } = this.#stage
    const { time } = fleet.keepers
    const leases = this.#leases
    const service = this.#units.living.find(({ keeper }) => keeper)
    await service?.sleep(0)
    let askedAt = time.now
    const lease = await service?.keeper?.kv.grantLease(1 + random.below(3)).catch(() => undefined)
    if (!lease) return
    leases.granted(lease.id, lease.ttlSeconds, askedAt)
    for (let left = random.below(8); left > 0; left--) {
      await service?.sleep(lease.ttlSeconds * 300)
      askedAt = time.now
      const renewed = await service?.keeper?.kv.renewLease(lease.id).catch(() => undefined)
      // A restore brings back a lease that has ended since its snapshot.
      if (renewed && leases === this.#leases) leases.renewed(lease.id, askedAt)
    }
  }
}
