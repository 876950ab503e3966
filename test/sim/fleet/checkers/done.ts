import type { RolloutRecord } from '../../../../keeper/src/model/records/rollout.js'
import { decodeRecord } from '../../../../keeper/src/model/records.js'
import type { DeployedRoom } from '../deployed-room.js'
import type { Fleet } from '../fleet.js'

/** The evidence of a process may be so old: a heartbeat, a report and the commit of the decision take time. */
const EVIDENCE_MS = 2_000

interface Ailment {
  /** The program, or the version of the config. */
  readonly by: string | number
  readonly room: DeployedRoom
  /** By true time. */
  readonly since: number
  /** It is up between its exits. */
  readonly isLoop: boolean
}

/** No rollout is done while a room is unhealthy by it. The rooms themselves say what ails them. */
export class DoneChecker {
  readonly #fleet: Fleet
  /** By `name@host`, because a name that has moved may have two processes. */
  readonly #ailments = new Map<string, Ailment>()
  /** The generations that have exited once after they were up, as `name@host generation`. */
  readonly #diedOnce = new Set<string>()
  /** Host or path → when it last came up, was placed, stopped or started. */
  readonly #changedAt = new Map<string, number>()

  /** `programOf` gives the program of a version. */
  constructor(fleet: Fleet, programOf: (version: number) => string | undefined) {
    this.#fleet = fleet
    fleet.onEntry.add((changes) => {
      for (const { kind, type, path, kv, prevKv } of changes) {
        if (kind === 'host' || kind === 'stopped') this.#changedAt.set(path, fleet.keepers.time.now)
        if (kind !== 'rollout' || type !== 'put' || !prevKv) continue
        // The record of an ended rollout names no processes.
        const before = decodeRecord('rollout', prevKv.value)
        if (!before.ended && decodeRecord('rollout', kv.value).ended?.as === 'done')
          this.#done(before, programOf(Number(before.reason)))
      }
    })
  }

  watch(room: DeployedRoom): void {
    const key = `${room.name}@${room.service.computer.name}`
    const ail = (by: string | number, isLoop = false): void => {
      const known = this.#ailments.get(key)
      const since = known?.by === by ? known.since : this.#fleet.keepers.time.now
      this.#ailments.set(key, { by, room, since, isLoop })
    }
    const before = this.#ailments.get(key)
    // Only a loop of exits outlasts its process.
    if (before && (before.room.generation !== room.generation || (before.room.isActive && !before.isLoop)))
      this.#ailments.delete(key)
    room.onRefusal = (version) => ail(version)
    room.onActive.add(() => this.#ailments.get(key)?.isLoop || this.#ailments.delete(key))
    room.onFlaw = (flaw) => {
      const generation = `${key} ${room.generation}`
      if (flaw !== 'dies' || this.#diedOnce.has(generation)) ail(room.program, flaw === 'dies')
      else this.#diedOnce.add(generation)
    }
  }

  #done({ reason, roles }: RolloutRecord, program: string | undefined): void {
    const fleet = this.#fleet
    const { now } = fleet.keepers.time
    const [part] = roles
    for (const { by, room, since } of this.#ailments.values()) {
      const isByIt = by === Number(reason) || (by === program && part?.restarts !== undefined)
      // A change does not answer for a room that was unhealthy before it.
      if (!isByIt || now - since < EVIDENCE_MS || room.name in (part?.unhealthy ?? {}) || !this.#isHeard(room)) continue
      const what = by === program ? `fails with ${program}` : 'refuses it'
      fleet.fail('done', `version ${reason} is done, but ${room.service} ${what}, for ${Math.round(now - since)} ms`)
    }
  }

  /** A rollout passes over a room that is stopped, or whose host is silent. */
  #isHeard({ path, generation, service }: DeployedRoom): boolean {
    const fleet = this.#fleet
    const host = service.computer.name
    const changedAt = Math.max(...[path, host].map((one) => this.#changedAt.get(one) ?? 0))
    return (
      fleet.keepers.time.now - changedAt >= EVIDENCE_MS &&
      fleet.record('host', host)?.state === 'up' &&
      fleet.record('placement', path)?.generation === generation &&
      !fleet.record('stopped', path)
    )
  }
}
