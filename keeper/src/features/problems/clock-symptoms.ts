/** Finds the keepers and hosts whose wall clocks differ from the cluster time. */

import { spokenDuration } from '../../base/duration-text.js'
import { limits } from '../../base/limits.js'
import { differs, measure, nearest } from '../../model/clocks.js'
import { readMemberName, readRecords } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { ClockSync } from '../../runtime/clock-sync.js'
import type { Platform } from '../feature.js'
import type { Symptom } from './types.js'

export interface ClockSources {
  readonly time: Pick<ClockSync, 'machines' | 'willStep'>
  /** The wall time of a host, from its agent. Rejects if the agent does not answer. */
  hostTime(host: string): Promise<number>
}

interface HostClock {
  readonly askedAt: number
  /** The host's clock minus the cluster time. */
  aheadMs: number
}

/** Lives for one term of the leader. */
export class ClockSymptoms {
  readonly #platform: Pick<Platform, 'member' | 'clock'>
  readonly #sources: ClockSources
  #hosts = new Map<string, HostClock>()
  #askedAt = Number.NEGATIVE_INFINITY

  constructor(platform: Pick<Platform, 'member' | 'clock'>, sources: ClockSources) {
    this.#platform = platform
    this.#sources = sources
  }

  symptoms(): Symptom[] {
    const { store } = this.#platform.member
    const { time } = this.#sources
    // The clocks of hosts are not compared with a cluster time that is about to step.
    if (time.willStep) this.#hosts.clear()
    else this.#askHosts()
    const keepers = Array.from(time.machines(), ([id, aheadMs]) => [readMemberName(store, id), aheadMs] as const)
    const hosts = Array.from(this.#hosts, ([name, { aheadMs }]) => [name, aheadMs] as const)
    const outlook = time.willStep
      ? `most keepers have this time, so the cluster time steps to it after ${spokenDuration(limits.clockStepAfterMs)}, when no rollout, start or job is in progress`
      : 'Keeper goes by the cluster time'
    return [...keepers, ...hosts]
      .filter(([, aheadMs]) => differs(aheadMs))
      .map(([subject, aheadMs]) => ({
        kind: 'clock',
        subject,
        role: '',
        reason: `it is ${spokenDuration(Math.abs(aheadMs))} ${aheadMs > 0 ? 'ahead of' : 'behind'} the cluster time; ${outlook}`,
        count: 0,
      }))
  }

  /** Asks the hosts that have waited longest. A later round sees their answers. */
  #askHosts(): void {
    const { member, clock } = this.#platform
    const askedAt = clock.monotonic()
    if (askedAt - this.#askedAt < limits.clockHostsMs) return
    this.#askedAt = askedAt
    const unasked = { askedAt: 0, aheadMs: 0 }
    const hosts = readRecords(member.store, DEFAULT_NAMESPACE, 'host')
      .filter(({ record }) => record.state === 'up')
      .map(({ path }) => [path, this.#hosts.get(path) ?? unasked] as const)
      .sort(([, a], [, b]) => a.askedAt - b.askedAt)
    this.#hosts = new Map(hosts)
    for (const [name, { aheadMs }] of hosts.slice(0, limits.clockHostsMax)) {
      const host: HostClock = { askedAt, aheadMs }
      this.#hosts.set(name, host)
      this.#sources.hostTime(name).then(
        (wallMs) => {
          const measurement = measure(wallMs, clock.wall(), clock.monotonic() - askedAt)
          host.aheadMs = nearest(measurement, differs(nearest(measurement, 0)) ? aheadMs : 0)
        },
        // A host that does not answer is another kind of problem.
        () => {},
      )
    }
  }
}
