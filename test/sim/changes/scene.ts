/** What a seed chooses. */

import { limits } from '../../../keeper/src/base/limits.js'
import type { Random } from '../../../keeper/src/base/random.js'
import { seededRandom } from '../../../keeper/src/base/testing/seeded-random.js'
import { pick } from '../swarm.js'

/** The ways to run a program. One without the SDK has a rendered file and an `up` probe. */
export const ways = {
  'agent+sdk': { hasAgent: true, hasSdk: true },
  'agent+signal': { hasAgent: true, hasSdk: false },
  'agent+restart': { hasAgent: true, hasSdk: false },
  sdk: { hasAgent: false, hasSdk: true },
  exec: { hasAgent: false, hasSdk: false },
} as const
export type Way = keyof typeof ways

export type Truth = 'good' | 'cure' | 'bad-for-all' | 'bad-for-a-zone' | 'bad-for-a-tenth'

export interface Ailment {
  /** `refuses` needs the SDK, and `answers-503` a probe. */
  readonly kind: 'refuses' | 'crashes' | 'hangs' | 'answers-503'
  /** From the moment at which the process meets the cause. */
  readonly afterMs: number
}

export const incidentKinds = ['crash', 'stall', 'lost-host', 'database', 'election', 'restore'] as const

/** It has nothing to do with the change. */
export interface Incident {
  readonly kind: (typeof incidentKinds)[number]
  readonly site: string
  /** From the moment at which the change comes to the site. */
  readonly afterMs: number
}

interface Setting {
  readonly truth: Truth
  readonly what: 'config' | 'program' | 'secret'
  readonly way: Way
  /** Something starts a process again that has ended: an agent, or an init system. */
  readonly isRestarted: boolean
  /** Processes at each site. */
  readonly count: number
  readonly slots: number | undefined
  readonly away: string | undefined
  /** Undefined: the role file has no `rollout`. */
  readonly steps: readonly (number | string)[] | undefined
  /** Of a step, and of a wave. */
  readonly watchMs: number
  readonly waves: readonly (readonly string[])[]
  /** The command has `--site all`, and otherwise `--wait`. */
  readonly isInWaves: boolean
}

export interface Scene extends Setting {
  /** What a bad change causes, or a cure ends. */
  readonly ailment: Ailment
  /** The share of the processes that need the cure. */
  readonly cured: number
  /** These are sick before the change and with it. */
  readonly sick: { readonly count: number; readonly sites: readonly string[]; readonly ailment: Ailment } | undefined
  readonly incident: Incident | undefined
  /** When a second, harmless change of the same config is applied, from the first one. */
  readonly secondAfterMs?: number | undefined
  /** True if the database fails once the change has its verdict, and programs restart meanwhile. */
  readonly hasLateOutage?: boolean
}

export const isBad = ({ truth }: Setting): boolean => truth !== 'good' && truth !== 'cure'

/** Without `rollout`, only a new program goes by steps. */
export const stepsOf = ({ steps, what }: Setting): Setting['steps'] => steps ?? (what === 'program' ? [1] : undefined)

const weighted = <Name extends string>(random: Random, weights: Record<Name, number>): Name =>
  pick(
    random,
    Object.entries<number>(weights).flatMap(([name, weight]) => Array<Name>(weight).fill(name as Name)),
  )

function settingOf(random: Random): Setting {
  const truth = weighted<Truth>(random, {
    good: 9,
    cure: 3,
    'bad-for-all': 4,
    'bad-for-a-zone': 2,
    'bad-for-a-tenth': 2,
  })
  const way = weighted<Way>(random, { 'agent+sdk': 3, 'agent+signal': 2, 'agent+restart': 1, sdk: 2, exec: 2 })
  const { hasAgent } = ways[way]
  const what = weighted(random, { config: 2, secret: 1, program: hasAgent ? 2 : 0 })
  const isSmall = truth !== 'bad-for-a-tenth' && random.unit() < 0.3
  const small = truth === 'bad-for-a-zone' ? [3, 6, 9] : [1, 2, 3, 4, 6, 9]
  // Large roles, many sites and the default watch of a program are rare, because they take long to simulate.
  const count = isSmall
    ? pick(random, small)
    : Number(weighted(random, { 10: 32, 11: 4, 12: 5, 15: 3, 20: 3, 30: 2, 50: 1 }))
  const hasRollout = random.unit() < (what === 'program' ? 0.98 : 0.8)
  const waves =
    random.unit() < 0.75
      ? [['bj']]
      : pick(random, [
          [['bj'], ['sh']],
          [['bj'], ['sh']],
          [['bj'], ['sh', 'gz']],
          [['bj'], ['sh'], ['gz']],
        ])
  const slots = random.unit() < 0.2 ? Math.max(1, Math.floor(count * 0.8)) : undefined
  // `keeper exec` ends when it loses its slot, so nobody runs it without an init system.
  const needsRestarts = truth === 'cure' || (way === 'exec' && slots !== undefined)
  return {
    truth,
    what,
    way,
    count,
    waves,
    isRestarted: hasAgent || needsRestarts || random.unit() < 0.4,
    slots,
    away: hasAgent ? pick(random, [undefined, '30%', '30%']) : undefined,
    steps: hasRollout ? pick(random, [[1], [1, '30%'], ['10%', '50%']]) : undefined,
    watchMs: pick(random, [10_000, 10_000, 10_000, 10_000, 15_000, 30_000]),
    isInWaves: waves.length > 1 || random.unit() < 0.2,
  }
}

export const hasStepsOrWaves = (setting: Setting): boolean => setting.isInWaves || stepsOf(setting) !== undefined

/** It shows within the watch. */
function flawOf(random: Random, setting: Setting): Ailment {
  const { way, what, watchMs } = setting
  const { hasSdk } = ways[way]
  const kind = weighted(random, {
    crashes: 2,
    hangs: 1,
    refuses: Number(hasSdk && what !== 'program'),
    'answers-503': Number(!hasSdk),
  })
  const mayBeLate = kind !== 'refuses' && hasStepsOrWaves(setting)
  return { kind, afterMs: mayBeLate ? pick(random, [0, 300, 2_000, watchMs * 0.7]) : 0 }
}

const sicknessOf = (random: Random, { way }: Setting, mayHang: boolean): Ailment => ({
  kind: weighted(random, { crashes: 2, hangs: Number(mayHang), 'answers-503': ways[way].hasSdk ? 0 : 2 }),
  afterMs: pick(random, [0, 300, 3_000]),
})

/** It comes while the change is likely to be on its way. */
function incidentOf(random: Random, setting: Setting): Incident {
  const { watchMs, waves, isInWaves } = setting
  const steps = stepsOf(setting)
  const watches = isBad(setting) ? 0.3 : (steps ? steps.length + 1 : 0) + Number(isInWaves)
  return {
    kind: pick(random, incidentKinds),
    site: pick(random, waves.slice(0, isBad(setting) ? 1 : undefined).flat()),
    afterMs: hasStepsOrWaves(setting) ? random.below(watches * watchMs) : 0,
  }
}

/** With `isBasic`, a scene lacks the twists. The seeds that tests name keep their scenes that way. */
export function sceneOf(seed: number, isBasic = false): Scene {
  const random = seededRandom(seed)
  const basic = basicSceneOf(random)
  return isBasic ? basic : withTwists(random, basic)
}

/** More roles lose their `rollout`. Their flaws and incidents come at any time of the watch. */
function withTwists(random: Random, basic: Scene): Scene {
  const steps = basic.what === 'program' || random.unit() < 0.75 ? basic.steps : undefined
  const scene = {
    ...basic,
    steps,
    secondAfterMs: !basic.isInWaves && random.unit() < 0.2 ? 500 + random.below(20_000) : undefined,
    hasLateOutage: random.unit() < 0.25,
  }
  if (hasStepsOrWaves(scene)) return scene
  const { ailment, incident } = scene
  const isLate = isBad(scene) && ailment.kind !== 'refuses'
  return {
    ...scene,
    ailment: isLate ? { ...ailment, afterMs: pick(random, [0, 300, 2_000, 0.5 * limits.changeWatchMs]) } : ailment,
    incident: incident && { ...incident, afterMs: random.below((isBad(scene) ? 0.3 : 1) * limits.changeWatchMs) },
  }
}

function basicSceneOf(random: Random): Scene {
  const setting = settingOf(random)
  const { truth, what, count, waves } = setting
  const sick = {
    count: 1 + random.below(Math.floor(count / 10)),
    sites: pick(random, [waves.flat(), [pick(random, waves.flat())]]),
    ailment: sicknessOf(random, setting, true),
  }
  return {
    ...setting,
    // No value reaches a process that hangs.
    ailment: truth === 'cure' ? sicknessOf(random, setting, what === 'program') : flawOf(random, setting),
    cured: pick(random, [0.1, 0.5, 1, 1]),
    sick: count > 2 && random.unit() < 0.4 ? sick : undefined,
    // Some changes are over before their incident, so a third meet one.
    incident: random.unit() < 0.38 ? incidentOf(random, setting) : undefined,
  }
}

const spoken = ({ kind, afterMs }: Ailment | Incident): string => `${kind} after ${afterMs / 1_000} s`

export function describe(scene: Scene): string {
  const { truth, what, way, count, slots, away, steps, sick, incident } = scene
  return [
    `${truth} ${what}`,
    truth !== 'good' && `${truth === 'cure' ? `${scene.cured * 100}% ` : ''}${spoken(scene.ailment)}`,
    `${count} by ${way}${scene.isRestarted ? '' : ', not restarted'}`,
    slots && `slots ${slots}`,
    ways[way].hasAgent && `away ${away ?? 'default'}`,
    steps ? `steps ${steps}` : 'no rollout',
    (steps || scene.isInWaves) && `watch ${scene.watchMs / 1_000} s`,
    scene.isInWaves ? `waves ${scene.waves.join(' ')}` : 'plain wait',
    sick && `${sick.count} sick at ${sick.sites}: ${spoken(sick.ailment)}`,
    scene.secondAfterMs && `a second change after ${scene.secondAfterMs / 1_000} s`,
    scene.hasLateOutage && 'a late outage',
    incident && `incident ${spoken(incident)} at ${incident.site}`,
  ]
    .filter(Boolean)
    .join(' · ')
}
