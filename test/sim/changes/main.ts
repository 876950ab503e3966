/** Makes one change after another, and prints how often Keeper has judged them rightly. */

import { numberOption, toolOptions, wrongUsage } from '../../harness/tool-options.js'
import { reaches, reachOf } from './reach.js'
import { describe, sceneOf } from './scene.js'
import { ChangeWorld, type Result } from './world.js'

const help = `npm run sim:changes [-- OPTIONS]

Good, bad and curing changes go through the real command line, keepers and agents, in virtual time. The simulated programs
know the truth. Prints each change that was misjudged, and a table. Exit 1 when a reach is missed, or a world breaks.

  --seeds N      make so many changes (100)
  --from X       the first seed (1)
  --seed X,Y     only these seeds; prints each outcome, and the digest of its trace
  --only TEXT    only the seeds whose scene has this text; may be given several times
  --again        after a halt or a failure, restart all keepers and repeat the command
  --basic        without second changes, late outages, and the further roles that lack \`rollout\`
  --trace        print what the programs do, the rollouts, and the output of the command line
  --records      with --trace: also what the keepers do and write

Examples:
  npm run sim:changes -- --from 1 --seeds 250
  npm run sim:changes -- --seeds 500 --only cure --only 'by exec'
  npm run sim:changes -- --seed 17 --trace`

const name = 'sim:changes'
const { values } = toolOptions({
  name,
  help,
  options: {
    seeds: { type: 'string', default: '100' },
    from: { type: 'string', default: '1' },
    seed: { type: 'string' },
    only: { type: 'string', multiple: true, default: [] },
    again: { type: 'boolean', default: false },
    basic: { type: 'boolean', default: false },
    trace: { type: 'boolean', default: false },
    records: { type: 'boolean', default: false },
  },
})
const first = numberOption(name, 'from', values.from)
const named = values.seed?.split(',').map((seed) => numberOption(name, 'seed', seed))
const range = Array.from({ length: numberOption(name, 'seeds', values.seeds, 1) }, (_, at) => first + at)
const seeds = (named ?? range).filter((seed) =>
  values.only.every((text) => describe(sceneOf(seed, values.basic)).includes(text)),
)
if (seeds.length === 0) wrongUsage(name, `no scene of these seeds has ${values.only.join(' and ')}`)

// Each call ends with an abort, whose stack costs much. A world that breaks shows its stack with --trace.
if (!values.trace) Error.stackTraceLimit = 0

/** A long run shows its table so far after so many changes. */
const TABLE_EVERY = 100
const SAID_CHARS = 240
/** After the site and the time, a process or the world has brackets in its name. */
const ofStory = /^\D+[\d.]+ [\w-]*\[/
const print = (line: string): unknown => (values.records || ofStory.test(line)) && console.log(line)
const results: Result[] = []
const broken = new Set<number>()
let seed = first

function breaks(error: unknown): void {
  broken.add(seed)
  console.log(
    `seed ${seed} BROKE · ${describe(sceneOf(seed, values.basic))}\n${error instanceof Error ? error.stack : error}`,
  )
}
process.on('unhandledRejection', breaks)

const staleCount = (): number => results.filter(({ staleStarts }) => staleStarts[0]).length

function printTable(): void {
  const { lines } = reachOf(results)
  const { user, system } = process.cpuUsage()
  const totals = [
    `${results.length} changes`,
    `${results.filter(({ scene }) => scene.sick).length} with sick processes`,
    `${results.filter(({ hadIncident }) => hadIncident).length} with an incident`,
    `${results.filter(({ scene }) => !scene.steps).length} without a rollout`,
    `${staleCount()} started with what was not live`,
    `${broken.size} worlds broke`,
    `${Math.round(results.reduce((sum, { virtualMs }) => sum + virtualMs, 0) / 60_000)} virtual minutes`,
    `${Math.round((user + system) / 1e6)} CPU s`,
  ]
  console.log(['', ...lines, '', totals.join(' · ')].join('\n'))
}

for (seed of seeds) {
  if (results.length > 0 && results.length % TABLE_EVERY === 0) printTable()
  // Node frees what weak references hold only in a new turn.
  await new Promise((resolve) => setImmediate(resolve))
  if (values.trace) console.log(describe(sceneOf(seed, values.basic)))
  const result = await new ChangeWorld(seed, values.trace ? print : undefined, values).run().catch(breaks)
  if (!result) continue
  results.push(result)
  const { row, miss, outcome, scene, said, digest, staleStarts } = result
  if (staleStarts[0]) console.log(`seed ${seed} STALE START of ${staleStarts.join(', ')} — ${describe(scene)}`)
  const verdict = miss ? `${reaches[row].goal ? 'MISS' : 'apart'} (${row}) ${miss}` : `right (${row}) ${outcome}`
  if (miss || named)
    console.log(
      `seed ${seed} ${verdict} — ${describe(scene)} — ${said.slice(0, SAID_CHARS)}${named ? ` — trace ${digest}` : ''}`,
    )
}

if (seeds.length > 1) printTable()
process.exitCode = reachOf(results).isMet && broken.size + staleCount() === 0 ? 0 : 1
