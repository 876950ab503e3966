import { decodeRecord } from '../../../../keeper/src/model/records.js'
import type { DeployedRoom } from '../deployed-room.js'
import type { Change, Fleet } from '../fleet.js'

/**
 * A restore itself stops no room. A room that outlived the keepers ends only by a new order, and one whose program the
 * snapshot does not know gets none before `keeper control resume`.
 */
export class RestoreChecker {
  readonly #fleet: Fleet
  /** The rooms that served by the last order of the lost keepers, until the restored ones have a cause to end them. */
  readonly #survivors = new Set<DeployedRoom>()
  #isForeign: (program: string) => boolean = () => false
  #hasResumed: () => boolean = () => true

  constructor(fleet: Fleet) {
    this.#fleet = fleet
    fleet.onEntry.add((changes) => {
      for (const change of changes) for (const room of this.#survivors) this.#changed(room, change)
    })
  }

  /** The store is still that of the lost keepers. */
  restoring(living: readonly DeployedRoom[]): void {
    // A host that was cut off still runs a name that has moved. The first agent to claim the name keeps it.
    const isAlone = (room: DeployedRoom): boolean => living.every((other) => other === room || other.path !== room.path)
    for (const room of living) if (room.isServing && this.#isInPlace(room) && isAlone(room)) this.#survivors.add(room)
  }

  /** `isForeign`: the program is newer than the snapshot. */
  restored(isForeign: (program: string) => boolean, hasResumed: () => boolean): void {
    this.#isForeign = isForeign
    this.#hasResumed = hasResumed
  }

  /** The room has got SIGTERM. */
  terminated(room: DeployedRoom): void {
    const stopped = this.#fleet.record('stopped', room.path)
    // An agent drains a room by a stop of its own.
    if (this.#survivors.delete(room) && (!stopped || stopped.byAgent))
      this.#fleet.fail(
        'restore',
        `${room.service} runs ${room.program}, and is stopped without an order of the new keepers`,
      )
  }

  #isInPlace({ path, generation }: DeployedRoom): boolean {
    return this.#fleet.record('placement', path)?.generation === generation && !this.#fleet.record('stopped', path)
  }

  #changed(room: DeployedRoom, { kind, type, path, kv, prevKv }: Change): void {
    if (path !== room.path) return
    const versions = kind === 'stopped' ? [type === 'put' ? kv : undefined, prevKv] : []
    if (versions.some((one) => one && !decodeRecord('stopped', one.value).byAgent)) this.#survivors.delete(room)
    if (kind !== 'placement' || type !== 'put' || !prevKv) return
    const [before, next] = [decodeRecord('placement', prevKv.value), decodeRecord('placement', kv.value)]
    // The keepers have given up a silent host.
    if (next.host === '') this.#survivors.delete(room)
    if (next.generation === before.generation || next.generation === room.generation) return
    this.#survivors.delete(room)
    if (!room.isServing || before.generation !== room.generation || before.host === '') return
    const fail = (why: string): void => this.#fleet.fail('restore', `${room.service} is restarted (${next.why}) ${why}`)
    if (this.#isForeign(room.program) && !this.#hasResumed()) fail('before keeper control resume')
    if (next.why.includes('another program') && next.program.command[1] === room.program) fail('with its own program')
  }
}
