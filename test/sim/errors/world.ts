/** One change in a role whose requests arrive and fail by chance. The leader's own `RoleErrors` judges it. */

import { limits } from '../../../keeper/src/base/limits.js'
import type { Random } from '../../../keeper/src/base/random.js'
import type { ErrorPeriod } from '../../../keeper/src/model/error-periods.js'
import { RoleErrors } from '../../../keeper/src/model/verdict/role-errors.js'
import type { Witness } from '../../../keeper/src/model/verdict/types.js'

export interface World {
  /** Requests a second, of all processes together. */
  readonly rate: number
  /** The share that fails without the change, and what the change adds to it. */
  readonly base: number
  readonly rise: number
  /** How many processes have the change in each step. The last is all. */
  readonly steps: readonly number[]
  readonly watchMs: number
  /** Each process then has a base of its own, up to twice `base`, and fails all for a second about every 5 minutes. */
  readonly isRough: boolean
}

const LOOK_MS = 1_000
const BURST_EVERY_MS = 300_000
const BURST_MS = 1_000

function poisson(random: Random, mean: number): number {
  if (mean > 50) {
    const normal = Math.sqrt(-2 * Math.log(1 - random.unit())) * Math.cos(2 * Math.PI * random.unit())
    return Math.max(0, Math.round(mean + normal * Math.sqrt(mean)))
  }
  let count = 0
  for (let product = random.unit(); product > Math.exp(-mean); product *= random.unit()) count++
  return count
}

/** The time after which the change goes back for its errors; undefined if it stays. */
export function wentBackAfterMs(
  { rate, base, rise, steps, watchMs, isRough }: World,
  random: Random,
): number | undefined {
  const { errorPeriodMs, errorWindowMs } = limits
  const count = steps.at(-1) ?? 1
  const processes = Array.from({ length: count }, (_, at) => ({
    name: `web-${at}`,
    base: isRough ? 2 * base * random.unit() : base,
    changedMs: steps.findIndex((reached) => at < reached) * watchMs,
    reportedMs: -errorWindowMs - random.below(errorPeriodMs),
    periods: [] as ErrorPeriod[],
  }))
  const errors = new RoleErrors('shop/web', () => false)
  for (let nowMs = 0; nowMs <= steps.length * watchMs; nowMs += LOOK_MS) {
    const witnesses = processes.map((one) => {
      for (; one.reportedMs + errorPeriodMs <= nowMs; one.reportedMs += errorPeriodMs) {
        const [fromMs, toMs] = [one.reportedMs, one.reportedMs + errorPeriodMs]
        const changedShare = Math.min(1, Math.max(0, (toMs - one.changedMs) / errorPeriodMs))
        const burst = isRough && random.unit() < errorPeriodMs / BURST_EVERY_MS ? BURST_MS / errorPeriodMs : 0
        const share = Math.min(1, one.base + rise * changedShare + burst)
        const mean = ((rate / count) * errorPeriodMs) / 1_000
        const failed = poisson(random, mean * share)
        const period = { fromMs, toMs, failed, all: failed + poisson(random, mean * (1 - share)) }
        one.periods = [...one.periods.slice(1 - errorWindowMs / errorPeriodMs), period]
      }
      const isChanged = nowMs >= one.changedMs
      const periods = one.periods.map(({ fromMs, toMs, failed, all }) => [nowMs - fromMs, nowMs - toMs, failed, all])
      return {
        path: `shop/web/${one.name}`,
        instance: one.name,
        isConcerned: true,
        reachedMs: one.changedMs,
        arrival: isChanged ? 'applied' : 'not-reached',
        says: isChanged ? 'well' : 'without',
        errorReport: { kind: 'counts', periods },
      } as unknown as Witness
    })
    errors.learn(witnesses, new Set(), nowMs)
    const step = steps.length > 1 ? Math.min(steps.length, 1 + Math.floor(nowMs / watchMs)) : undefined
    if (errors.judge(step, nowMs)?.fault) return nowMs
  }
  return undefined
}

/** The ways in which a change arrives. */
export const shapes: Readonly<Record<string, Pick<World, 'steps' | 'watchMs'>>> = {
  '1 process, at once': { steps: [1], watchMs: limits.changeWatchMs },
  '10 processes, at once': { steps: [10], watchMs: limits.changeWatchMs },
  '3 processes, 1 first, 10 min a step': { steps: [1, 3], watchMs: 600_000 },
  '10 processes, 1 first, 10 min a step': { steps: [1, 10], watchMs: 600_000 },
}

export const rates: readonly number[] = [1, 10, 50, 1_000, 10_000]
export const bases: readonly number[] = [0, 0.001, 0.01, 0.05]
