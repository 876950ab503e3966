import { limits } from '../../../keeper/src/base/limits.js'
import { endAsyncContexts } from '../fleet/virtual-globals.js'
import { Violation } from '../trace.js'
import { Crowd, type CrowdOptions, type Figures } from './crowd.js'
import { scaleLimits } from './scaled-limits.js'

interface Scenario {
  run(crowd: Crowd): Promise<Figures>
  readonly atMost: Partial<Figures>
  /** In place of the default. */
  readonly scale?: number
}

export interface Outcome {
  /** Absent when the scenario did not come to its end. */
  readonly figures?: Figures
  /** A figure above its bound is a violation with the figure's name. */
  readonly failure?: Error | undefined
  readonly digest: string
}

/** The work of 4,000 real processes. */
export const defaultSize = { processes: 250, scale: 16 } as const

const TTL_MS = limits.sessionTtlMs
/** The crowd needs longer than this to return. */
const SHORT_TTL_MS = 4_000
const unharmed = { missing: 0, 'lost sessions': 0, 'failed joins': 0 } as const
const moved = { ...unharmed, 'hellos each': 1.1, 'all live ms': TTL_MS / 2 } as const

/** The crowd joins and comes to rest. Then `harm` is done. */
async function harmed(crowd: Crowd, harm: () => unknown, ttlMs: number = TTL_MS): Promise<Figures> {
  const { missing } = await crowd.measure(() => crowd.add(crowd.size, { ttlMs }))
  if (missing > 0) throw new Violation('missing', `${missing} before the harm`)
  await crowd.pass(6_000)
  return await crowd.measure(harm)
}

function killAll({ keepers }: Crowd): void {
  for (const process of keepers.processes) process.crash('kill')
}

const scenarios = {
  join: {
    run: (crowd) => crowd.join('current'),
    atMost: { ...unharmed, elections: 0, 'hellos each': 1.1, 'all live ms': 12_000, 'operator ms': 5_300 },
  },
  // A few newcomers, so that only the hung keeper can delay them.
  hung: {
    run: (crowd) =>
      crowd.measure(() => {
        crowd.follower?.pause(Number.MAX_SAFE_INTEGER)
        crowd.add(15)
      }),
    atMost: { ...unharmed, elections: 0, 'all live ms': 3_000 },
  },
  'released-sdk': { run: (crowd) => crowd.join('released'), atMost: { missing: 0, elections: 0, 'lost sessions': 0 } },
  // The supervisor starts the keepers again within 2.5 s.
  'all-restart': { run: (crowd) => harmed(crowd, () => killAll(crowd), SHORT_TTL_MS), atMost: unharmed, scale: 32 },
  'follower-killed': {
    run: (crowd) => harmed(crowd, () => crowd.follower?.depart()),
    atMost: { ...moved, elections: 0 },
  },
  'leader-killed': { run: (crowd) => harmed(crowd, () => crowd.leader?.depart()), atMost: { ...moved, elections: 1 } },
} satisfies Record<string, Scenario>

export type ScenarioName = keyof typeof scenarios
export const scenarioNames = Object.keys(scenarios) as ScenarioName[]

export async function runScenario(
  name: ScenarioName,
  given: Partial<CrowdOptions> & { readonly seed: number },
): Promise<Outcome> {
  const { run, atMost, ...size }: Scenario = scenarios[name]
  const options = { ...defaultSize, ...size, ...given }
  const crowd = new Crowd(options)
  const restoreLimits = scaleLimits(options.scale)
  try {
    await crowd.start()
    const figures = await run(crowd)
    return { figures, failure: firstAbove(atMost, figures), digest: crowd.keepers.trace.digest() }
  } catch (error) {
    return { failure: error as Error, digest: crowd.keepers.trace.digest() }
  } finally {
    restoreLimits()
    endAsyncContexts()
  }
}

/** A figure that is absent or not a number is above every bound. */
function firstAbove(atMost: Partial<Figures>, figures: Figures): Violation | undefined {
  for (const [name, bound] of Object.entries(atMost)) {
    const value = figures[name as keyof Figures] ?? Number.NaN
    if (!(value <= bound)) return new Violation(name, `${value}, but at most ${bound}`)
  }
  return undefined
}
