/** Which scene of which contender is played when, and on which cluster. */

import { once } from 'node:events'
import { inTurn, progress } from '../report.js'
import { Cluster } from '../subjects/cluster.js'
import { withEach, withScratch } from '../subjects/scratch.js'
import { type Contender, publish } from './contenders.js'
import { Crowd } from './crowd.js'
import { rest } from './rest.js'
import { type Figures, fail, faults, join, type Scene, type Settings, type Stage, scenes } from './scenes.js'
import { type Measured, summary } from './tables.js'

export interface Plan extends Settings {
  readonly scenes: readonly Scene[]
  readonly rounds: number
  /** The clusters of all contenders rest at the same time. */
  readonly together: boolean
  /** Ends the servers after a round. */
  readonly stopSignal: NodeJS.Signals
}

type Note = (contender: Contender, scene: Scene, figures: Figures) => void

/** Plays all rounds. */
export async function measure(all: readonly Contender[], plan: Plan): Promise<Measured[]> {
  const played: { subject: string; scene: Scene; figures: Figures }[] = []
  const apart = plan.scenes.filter((scene) => scene !== 'rest' || !plan.together)
  for (let round = 0; round < plan.rounds; round++) {
    const note: Note = ({ name: subject }, scene, figures) => {
      const shown = Object.entries(figures).map(([name, value]) => `${name} ${Number(value.toFixed(2))}`)
      progress(`round ${round + 1}, ${subject}, ${scene}: ${shown.join(', ')}`)
      played.push({ subject, scene, figures })
    }
    const inOrder = inTurn(all, round)
    for (const contender of inOrder)
      for (const onOneCluster of grouped(apart, contender)) await play(contender, onOneCluster, plan, note)
    if (apart.length < plan.scenes.length) await restTogether(inOrder, plan, note)
  }
  return scenes.flatMap((scene) =>
    all.flatMap((contender) => {
      const rounds = played
        .filter((one) => one.scene === scene && one.subject === contender.name)
        .map((one) => one.figures)
      return rounds.length > 0 ? [summary(scene, contender, rounds)] : []
    }),
  )
}

/** The scenes by cluster. A fault leaves the sessions unevenly spread, so no scene follows it. */
function grouped(wanted: readonly Scene[], { hasSdk }: Contender): Scene[][] {
  const calm = wanted.filter((scene) => scene === 'join' || scene === 'rest')
  const [first = [], ...further] = faults.filter((one) => hasSdk && wanted.includes(one)).map((one) => [one])
  return [[...calm, ...first], ...further].filter((group) => group.length > 0)
}

const play = (contender: Contender, wanted: readonly Scene[], plan: Plan, note: Note): Promise<void> =>
  withStage(contender, plan, async (stage) => {
    const joined = await join(stage)
    if (wanted.includes('join')) note(contender, 'join', joined)
    if (wanted.includes('rest')) note(contender, 'rest', await rest(stage, Promise.resolve()))
    for (const fault of faults) if (wanted.includes(fault)) note(contender, fault, await fail(stage, fault))
  })

/** The crowds join one after the other, and each stays until the last has rested. These joins share the CPU, and do not count. */
async function restTogether(all: readonly Contender[], plan: Plan, note: Note): Promise<void> {
  const joins = new EventTarget()
  const allJoined = once(joins, 'done')
  const withResting = (one: Contender, body: (resting: Promise<void>) => Promise<void>): Promise<void> =>
    withStage(one, plan, async (stage) => {
      await join(stage)
      await body(rest(stage, allJoined).then((figures) => note(one, 'rest', figures)))
    })
  await withEach(all, withResting, async (resting) => {
    joins.dispatchEvent(new Event('done'))
    await Promise.all(resting)
  })
}

/** A fresh cluster that has the config, and a crowd that is ready to join it. */
function withStage(contender: Contender, plan: Plan, body: (stage: Stage) => Promise<void>): Promise<void> {
  const { make, generator, client, tree, hasSdk } = contender
  return withScratch(async (folder) => {
    const blueprint = await make(folder)
    const { kind, endpoints, ca } = blueprint
    const cluster = await Cluster.start(blueprint)
    let crowd: Crowd | undefined
    try {
      await publish(blueprint, 1)
      crowd = await Crowd.start(generator, { kind, client, endpoints, ca, tree, retryMs: plan.retryMs }, plan)
      const again = (running: readonly string[]): Promise<void> => publish({ ...blueprint, endpoints: running }, 2)
      await body({ cluster, crowd, settings: plan, hasOperator: hasSdk, publish: again })
    } finally {
      // The servers stop first, so that their profiles do not show the crowd's leaving.
      await cluster.stop(plan.stopSignal)
      await crowd?.end()
    }
  })
}
