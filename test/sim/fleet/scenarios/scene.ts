/** What the scripted scenarios share. */

import type { ApplyHeader, MethodOf, PublishResult__Output, RequestOf, ResponseOf, ServiceName } from '@keeper/proto'
import { Archivist, restore } from '../../archivist.js'
import { Fleet, type FleetOptions } from '../fleet.js'
import { MEMBERS } from '../keeper.js'
import type { Files } from '../operator.js'
import { Room } from '../room.js'

/** A fleet whose operator waits for each answer while time passes. */
export class Scene extends Fleet {
  readonly rooms: Room[] = []

  apply(files: Files, header?: ApplyHeader): Promise<PublishResult__Output> {
    return this.awaited(this.operator.apply(files, header))
  }

  ask<Service extends ServiceName, Method extends MethodOf<Service>>(
    service: Service,
    method: Method,
    request: RequestOf<Service, Method>,
  ): Promise<ResponseOf<Service, Method>[]> {
    return this.awaited(this.operator.call(service, method, request))
  }

  /** Makes rooms without agents: room-0 and so on. They do not run yet. */
  add(count: number, role = 'room'): Room[] {
    const first = this.rooms.filter((room) => room.role === role).length
    const rooms = Array.from({ length: count }, (_, at) => new Room(this, first + at, role))
    this.rooms.push(...rooms)
    return rooms
  }

  /** Starts rooms, and waits for their first values. */
  async join(rooms: readonly Room[]): Promise<readonly Room[]> {
    for (const room of rooms) room.start()
    await this.until('the first values', () => rooms.every(({ value }) => value))
    return rooms
  }

  /** Lets time pass until no rollout has been open for three seconds. Gives how the newest one ended. */
  async rolloutsEnded(withinMs?: number): Promise<string> {
    const { time } = this.keepers
    let openAt = time.now
    await this.settle(() => {
      if (this.rollouts.some(({ record }) => !record.ended)) openAt = time.now
      return time.now - openAt < 3_000 && 'a rollout goes on'
    }, withinMs)
    const { as, reason } = this.rollouts[0]?.record.ended ?? {}
    return `${as} ${reason}`.trim()
  }
}

/** Starts the keepers, and publishes `files`. */
export async function openScene(files: Files, seed = 1, options: Pick<FleetOptions, 'ttlMs'> = {}): Promise<Scene> {
  const scene = new Scene({ seed, ...options })
  await scene.start()
  await scene.apply(files)
  return scene
}

/** Saves a snapshot. The result loses all keepers, and goes on from it. */
export async function backUp(fleet: Scene, goBack = restore): Promise<() => Promise<void>> {
  const { keepers } = fleet
  const acknowledged = () => ({ userRevision: 0, systemRevision: 0 })
  const over = () => archivist.saved.length > 0
  const archivist = new Archivist({ keepers, random: keepers.random, everyMs: 100, acknowledged, over })
  await fleet.awaited(archivist.run())
  return async () => {
    for (const process of keepers.processes) process.depart()
    await fleet.pass(1_000)
    await goBack(keepers, archivist.saved[0] as Parameters<typeof restore>[1], MEMBERS)
    await fleet.settle(() => keepers.unwell())
    await fleet.pass(40_000)
  }
}

/** Kills all keepers, starts them again, and lets the processes recover. */
export async function restartKeepers(fleet: Scene): Promise<void> {
  for (const keeper of fleet.keepers.processes) keeper.crash('kill')
  for (const keeper of fleet.keepers.processes) keeper.start()
  await fleet.pass(90_000)
}
