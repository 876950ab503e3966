import type { Keeper } from '../../../sdk/src/keeper.js'
import type { Keepers } from '../keepers.js'
import { Violation } from '../trace.js'
import { SimService } from './service.js'

const ROOMS = 4
const TTL_MS = 3_000
/** Rooms never lose their sessions, so each of them must run each command. */
const ROOM_TTL_MS = 120_000

interface Hold {
  readonly number: number
  readonly epoch: number
  readonly isOver: () => boolean
}

/**
 * The users of control, and the checker of what they see. Registers hold slots. A handler sends a command to all rooms for
 * each visitor that ends.
 */
export class PushCluster {
  readonly services: SimService[] = []
  /** By instance name. */
  readonly registers = new Map<string, SimService>()
  readonly handlers = new Map<string, SimService>()
  readonly holds: Hold[] = []
  /** What a command is about → the rooms that ran it. */
  readonly commands = new Map<string, Set<string>>()
  readonly #keepers: Keepers
  #visitors = 0

  constructor(keepers: Keepers) {
    this.#keepers = keepers
    for (let at = 0; at < ROOMS; at++) this.#startRoom(`room-${at}`)
    for (let at = 0; at < 4; at++) this.startRegister(`register-${at}`)
    for (let at = 0; at < 2; at++) this.startHandler(`handler-${at}`)
  }

  startRegister(name: string): void {
    const service = this.#start('register', name, (keeper) =>
      keeper.run({
        needsSlot: true,
        start: async ({ slot: { number, epoch }, signal }) => {
          this.#started(name, { number, epoch, isOver: () => signal.aborted || service.owner.dead })
          await this.#tellRooms(keeper, `slot-${number}-${epoch}`)
        },
        drain: () => service.sleep(100),
      }),
    )
    this.registers.set(name, service)
  }

  startHandler(name: string): void {
    const service = this.#start('handler', name, (keeper) => {
      for (const kind of ['instance.left', 'instance.lost'])
        keeper.onEvent({ kind, role: 'push/visitor' }, async ({ id, instance = '' }) => {
          await this.#tellRooms(keeper, instance, id)
          await service.sleep(200)
        })
    })
    this.handlers.set(name, service)
  }

  /** A process joins, and then leaves or dies. */
  visit(how: 'leaves' | 'dies'): void {
    const name = `visitor-${++this.#visitors}`
    const service = this.#start('visitor', name, async (keeper) => {
      this.commands.set(name, new Set())
      if (how === 'leaves') await keeper.leave()
      service.kill()
    })
  }

  /** What is still missing, with so many slots. */
  unfinished(slots: number): string | undefined {
    const held = this.holds.filter((hold) => !hold.isOver()).map(({ number }) => number)
    if (held.length !== slots || held.some((number) => number >= slots)) return `of ${slots} slots, [${held}] are held`
    for (const [about, rooms] of this.commands) if (rooms.size < ROOMS) return `only [${[...rooms]}] heard of ${about}`
    return undefined
  }

  #startRoom(name: string): void {
    const service = this.#start('room', name, (keeper) => {
      keeper.onCommand<string>('note', (about) => {
        const rooms = this.commands.get(about) ?? new Set()
        if (rooms.has(name)) this.#fail(`${name} ran the command for ${about} twice`)
        this.commands.set(about, rooms.add(name))
        return service.sleep(50)
      })
      keeper.run({ stop: () => this.#fail(`${name} was stopped`) })
    })
  }

  async #tellRooms(keeper: Keeper, about: string, id = about): Promise<void> {
    const answers = await keeper.command('push/room', 'note', about, { id, atOnce: 2 }).catch((error) => {
      if (error.code !== 'E_FENCED' && error.code !== 'E_STOPPED') this.#fail(`the command for ${about}: ${error.code}`)
      throw error
    })
    const bad = answers.find(({ state }) => state !== 'done')
    if (bad) this.#fail(`the command for ${about}: ${JSON.stringify(bad)}`)
  }

  #started(name: string, hold: Hold): void {
    const { number, epoch } = hold
    this.#keepers.trace.note(`${name} starts with slot ${number}, epoch ${epoch}`)
    const rival = this.holds.find((one) => one.number === number && (one.epoch >= epoch || !one.isOver()))
    if (rival && !hold.isOver())
      this.#fail(`slot ${number}: epoch ${epoch} starts beside or after epoch ${rival.epoch}`)
    this.holds.push(hold)
  }

  #start(role: string, instance: string, body: (keeper: Keeper) => unknown): SimService {
    const service = new SimService(this.#keepers, { role, instance, ttlMs: role === 'room' ? ROOM_TTL_MS : TTL_MS })
    this.services.push(service)
    service.joined.then(body).catch((error) => this.#keepers.fail(error))
    return service
  }

  #fail(message: string): void {
    this.#keepers.fail(new Violation('control', message))
  }
}
