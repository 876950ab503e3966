import type { RolloutRecord } from '../../../../keeper/src/model/records/rollout.js'
import { decodeRecord } from '../../../../keeper/src/model/records.js'
import { clockDriftMax } from '../../machine-clock.js'
import type { Fleet } from '../fleet.js'
import type { RoomConfigs } from '../room.js'

interface Progress {
  readonly step: number
  readonly steps: number
  /** When the step began, by true time. */
  readonly at: number
  readonly allowed: readonly string[] | 'all'
  readonly ended: 'done' | 'reverted' | undefined
}

/**
 * A rollout takes its steps one by one and watches each. A room gets a version whole, and not before its step. The reason
 * of a change set is its version.
 */
export class StepChecker {
  readonly #fleet: Fleet
  readonly #versions = new Map<number, Progress>()
  /** Versions that were parked when a hold began. They commit without the names that are still held then. */
  readonly #partial = new Set<number>()
  /** Older versions are not checked. */
  firstVersion = 0

  constructor(fleet: Fleet) {
    this.#fleet = fleet
    fleet.onEntry.add((changes) => {
      for (const { kind, type, kv } of changes) {
        if (kind === 'rollout' && type === 'put') this.#moved(decodeRecord('rollout', kv.value))
        if (kind === 'hold' && type === 'put')
          for (const { record } of fleet.records('pending')) this.#partial.add(Number(record.reason))
      }
    })
  }

  get ended(): number {
    return [...this.#versions.values()].filter(({ ended }) => ended).length
  }

  took({ name, seen }: RoomConfigs, own: number, common: number): void {
    if (own !== common && !this.#partial.has(Math.max(own, common)))
      this.#fail(`${name} has half of a change set: ${own} and ${common}`)
    const last = seen.at(-2) ?? 0
    if (own < this.firstVersion) return
    // A change that no process would notice has no rollout.
    const allowed = this.#versions.get(own)?.allowed ?? 'all'
    if (allowed !== 'all' && !allowed.includes(name)) this.#fail(`${name} has version ${own} before its step`)
    if (last > own && this.#versions.get(last)?.ended !== 'reverted') this.#fail(`${name} lost version ${last}`)
    if (this.#versions.get(own)?.ended === 'reverted' && seen.indexOf(own) < seen.length - 1)
      this.#fail(`${name} got version ${own} twice`)
  }

  #moved({ reason, roles, ended }: RolloutRecord): void {
    const { step = 0, turns = [], watchMs = 0 } = roles[0] ?? {}
    const version = Number(reason)
    const { now } = this.#fleet.keepers.time
    const before = this.#versions.get(version)
    const allowed = step === turns.length ? 'all' : turns.slice(0, step).flat()
    if (version < this.firstVersion) return
    if (before?.step === step && !ended) {
      // An unhealthy room takes the place of another in the step.
      if (allowed !== 'all' && allowed.length > before.allowed.length) this.#fail(`step ${step} grew to ${allowed}`)
      this.#versions.set(version, { ...before, allowed })
      return
    }
    if (this.#fleet.rollouts.filter(({ record }) => !record.ended).length > 1) this.#fail('one role has two rollouts')
    if (before?.ended) this.#fail(`version ${version} moves after its end`)
    if (before && ended?.as === 'reverted') {
      this.#versions.set(version, { ...before, ended: ended.as })
      return
    }
    const isNext = ended ? before?.step === before?.steps : step === (before ? before.step + 1 : Math.min(step, 1))
    if (!isNext) this.#fail(`version ${version} went from step ${before?.step} to ${ended?.as ?? step}`)
    if (before?.step && now - before.at < watchMs * (1 - clockDriftMax))
      this.#fail(`step ${before.step} of version ${version} was watched for ${Math.round(now - before.at)} ms`)
    this.#versions.set(version, { step, steps: turns.length, at: now, allowed, ended: ended?.as })
  }

  #fail(message: string): void {
    this.#fleet.fail('rollout', message)
  }
}
