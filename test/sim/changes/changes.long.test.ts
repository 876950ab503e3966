import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { largeYoungGeneration } from '../../harness/node-flags.js'
import { bundleProgram } from '../bundle.js'
import { incidentKinds, type Scene, sceneOf, ways } from './scene.js'
import { standIns } from './stand-ins/plugin.js'

let bundle: string
beforeAll(async () => {
  bundle = await bundleProgram('changes-test', join(import.meta.dirname, 'main.ts'), { plugins: [standIns()] })
})

/** The first seed that fits, among those of a small, healthy role with steps. */
function seedOf(fits: (scene: Scene) => boolean): number {
  for (let seed = 1; ; seed++) {
    const scene = sceneOf(seed, true)
    if (scene.count <= 3 && scene.watchMs <= 15_000 && scene.steps && !scene.sick && fits(scene)) return seed
  }
}

/** The line of each seed. */
const linesOf = (seeds: number[], ...flags: string[]): Promise<string[]> => twistedLinesOf(seeds, '--basic', ...flags)

const twistedLinesOf = (seeds: number[], ...flags: string[]): Promise<string[]> =>
  new Promise((resolve) => {
    execFile(
      process.execPath,
      [...largeYoungGeneration, bundle, '--seed', seeds.join(), ...flags],
      (_error, stdout, stderr) => resolve(`${stdout}${stderr}`.split('\n').slice(0, seeds.length)),
    )
  })

test.each([
  ['good', 'right (good) done'],
  ['bad-for-all', 'right (bad for all) back'],
])('a change that is %s gets its verdict, however its program runs', async (truth, verdict) => {
  const isPlain = ({ incident, isRestarted, ailment }: Scene): boolean =>
    !incident && isRestarted && ailment.kind === 'crashes' && ailment.afterMs <= 2_000
  const seeds = Object.keys(ways).map((way) => seedOf((one) => one.way === way && one.truth === truth && isPlain(one)))
  expect(await linesOf(seeds)).toEqual(seeds.map(() => expect.stringContaining(verdict)))
})

test.each([
  ['a standby without a program is no canary', 226],
  ['a holder that fails does not recover by standing by', 132],
  ['a crash loop without an agent does not brake its cure', 140],
  ['a chronic case stays one on its next host', 100_268],
  ['a program whose `keeper exec` has started again after its handover is still sick', 100_115],
  ['a restore does not hold the restarts of a later step', 200_211],
  ['exits count again once most processes have recovered', 300_105],
  ['a process that is about to recover takes no canary’s place', 321_365],
  ['a stall before the change is no crash', 322_361],
  ['a canary that has recovered from a common failure gives evidence', 300_561],
  ['a slot that is given up in an outage is no failure', 400_919],
  ['a process of a small role that hangs in its callback halts the change', 400_629],
  ['a command that lasts through a restore, or is repeated after it, knows the victim of its change', 340_008],
  ['nor was the victim of a change that has just gone back', 700_006],
  ['a cure goes on when its canary recovers from a stall in its reload', 700_123],
  ['a standby confirms the cure that came during its failed start', 1_200_084],
  ['a victim does not recover by moving out of its zone', 1_400_516],
  ['a crash loop that was between two starts at the change was sick', 1_500_571],
  ['a holder that fails as its database does is not cleared by standing by', 300_347],
  ['a failed reload counts for a sick process only after a good probe', 1_500_676],
])('%s', async (_, seed) => {
  expect(await linesOf([seed])).toEqual([expect.stringMatching(/ right \((bad for|(good|cure)\) done)/)])
})

test.each([
  ['a holder that has failed still counts between its two sessions', 3_400_687],
  ['a restored rollout that goes back holds its files', 3_400_701],
])('%s', async (_, seed) => {
  expect(await twistedLinesOf([seed])).toEqual([expect.stringContaining(' right (bad for some) ')])
})

test('a common failure does not clear a holder that stands by since', async () => {
  expect(await linesOf([310_344])).toEqual([expect.stringMatching(/ halted .* it stands by after a failure/)])
})

test.each([
  ['a process hangs in its callback', 400_629],
  ['it has crashed under `keeper exec`', 1145],
  ['it has handed its slot over', 372],
  ['it has failed in the last wave', 101],
  ['its crash loop began with a common failure', 710_033],
])('a halt outlasts a restart of all keepers and a rerun: %s', async (_, seed) => {
  expect(await linesOf([seed], '--again')).toEqual([expect.stringContaining(' right (bad for some) halted')])
})

test('a seed gives the same trace each time, whatever ran before it', async () => {
  const all = Object.keys(ways)
  const seeds = incidentKinds.map((kind, at) =>
    seedOf(({ truth, way, incident }) => truth === 'good' && way === all[at % all.length] && incident?.kind === kind),
  )
  const [lines, backwards] = await Promise.all([linesOf(seeds), linesOf(seeds.toReversed())])
  expect(lines).toEqual(seeds.map(() => expect.stringMatching(/ trace [\da-f-]+$/)))
  expect(backwards.toReversed()).toEqual(lines)
})
