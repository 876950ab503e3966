/** Profiles a process whose goroutines, heap or waits for mutexes rise suddenly, because that may be over soon. */

import { limits } from '../../base/limits.js'
import { roleOf } from '../../model/process.js'
import type { Sample } from '../../model/samples.js'
import type { Session } from '../../session/stream/session.js'
import type { Platform } from '../feature.js'
import { runtimeOf } from './captures.js'
import type { UnaskedProfiles } from './unasked.js'

const MB = 1024 * 1024

/**
 * A value rises if it exceeds its level by half of that level, with the half clamped between `least` and `most`. For `restMs` after a profile, the level is at
 * least the value at that profile.
 */
const rules = {
  goroutine: { least: 500, most: 10_000, restMs: 120_000 },
  // A heap goes up and down with its collections.
  heap: { least: 16 * MB, most: 512 * MB, restMs: 3_600_000 },
  // In thousandths of a goroutine that waits all the time.
  mutex: { least: 1_000, most: Infinity, restMs: 600_000 },
} as const

type RiseKind = keyof typeof rules
const kinds = Object.keys(rules) as RiseKind[]

/** With each sample, the level follows the value by this share of the distance. A slow change is then no rise. */
const FOLLOWING = 0.1
/** The time between two profiles of one kind, for each goroutine, and for each MB if it is of the heap. */
const GAP_MS_PER_GOROUTINE = 1
const GAP_MS_PER_MB = 100

interface Watched {
  level: number
  /** The last profile. Times are monotonic. */
  taken?: { readonly value: number; readonly at: number; readonly gapMs: number } | undefined
}

export interface RisesOptions extends Pick<Platform, 'clock'> {
  readonly unasked: Pick<UnaskedProfiles, 'refusal' | 'takeHere'>
}

export class Rises {
  readonly #options: RisesOptions
  readonly #watched = new WeakMap<Session, Partial<Record<RiseKind, Watched>>>()
  /** The captures of the last minute. */
  #recent: { readonly role: string; readonly kind: RiseKind; readonly at: number }[] = []

  constructor(options: RisesOptions) {
    this.#options = options
  }

  /** Looks at a sample, and starts the captures that it calls for. */
  note(session: Session, sample: Sample): void {
    const all = this.#watched.get(session) ?? {}
    this.#watched.set(session, all)
    const now = this.#options.clock.monotonic()
    for (const kind of kinds) {
      const value = measuredOf(kind, session, sample)
      if (value === undefined) continue
      const watched = all[kind] ?? { level: value }
      all[kind] = watched
      if (isRise(kind, watched, value, now) && this.#admits(session.path, kind, now)) {
        const heapGapMs = kind === 'heap' ? ((sample.heapBytes ?? 0) / MB) * GAP_MS_PER_MB : 0
        const gapMs = (sample.goroutines ?? 0) * GAP_MS_PER_GOROUTINE + heapGapMs
        watched.taken = { value, at: now, gapMs }
        void this.#take(session, kind, watched)
      }
      watched.level += (value - watched.level) * FOLLOWING
    }
  }

  /** Limits the captures. When many processes rise at once, only a few of each role are profiled. */
  #admits(path: string, kind: RiseKind, now: number): boolean {
    this.#recent = this.#recent.filter(({ at }) => now - at < limits.riseWindowMs)
    const role = roleOf(path)
    const same = this.#recent.filter((one) => one.role === role && one.kind === kind)
    if (same.length >= limits.riseProfilesMax || this.#recent.length >= limits.backgroundProfilesMax) return false
    if (this.#options.unasked.refusal(path)) return false
    this.#recent.push({ role, kind, at: now })
    return true
  }

  async #take({ path: instance }: Session, kind: RiseKind, watched: Watched): Promise<void> {
    const request = {
      instance,
      kind,
      seconds: limits.backgroundProfileSeconds,
      background: { purpose: 'rise' },
    } as const
    // Another capture was running, so the next sample tries again.
    if ((await this.#options.unasked.takeHere(request)).isBusy) watched.taken = undefined
  }
}

/** Undefined if the process gives no automatic profile of this kind. If a Go program reports no heap size, its RSS is used. */
function measuredOf(kind: RiseKind, { identity }: Session, sample: Sample): number | undefined {
  const { goroutines, heapBytes, mutexWait, rssBytes } = sample
  if (kind === 'goroutine') return goroutines || undefined
  if (kind === 'mutex') return goroutines && heapBytes ? mutexWait : undefined
  if (runtimeOf(identity) === 'node') return undefined
  return heapBytes || (goroutines ? rssBytes : undefined)
}

function isRise(kind: RiseKind, { level, taken }: Watched, value: number, now: number): boolean {
  const { least, most, restMs } = rules[kind]
  if (taken && now - taken.at < taken.gapMs) return false
  const base = taken && now - taken.at < restMs ? Math.max(level, taken.value) : level
  return value - base >= Math.min(most, Math.max(least, base / 2))
}
