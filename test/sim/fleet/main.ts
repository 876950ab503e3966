/** Runs the world of all features, one seed after another. */

import { numberOption, toolOptions } from '../../harness/tool-options.js'
import { FleetWorld } from './world.js'

const help = `npm run sim:fleet [-- OPTIONS]

Three keepers with all features, agents, services with the SDK, ZooKeeper clients and operators, in one thread and in virtual time.
The same seed gives the same run. Exit 1 when a checker fires, with the seed and the end of its trace.

  --seeds N      run so many worlds (20)
  --from X       the first seed (1)
  --seed X       run only this seed, and print the digest of its trace
  --trace        print each step as it happens
  --tail N       lines of the trace to print when a seed fails (40)
  --keep-going   run the other seeds after one has failed

Examples:
  npm run sim:fleet -- --from 1 --seeds 2000
  npm run sim:fleet -- --seed 17 --trace`

const name = 'sim:fleet'
const { values } = toolOptions({
  name,
  help,
  options: {
    seeds: { type: 'string', default: '20' },
    from: { type: 'string', default: '1' },
    seed: { type: 'string' },
    tail: { type: 'string', default: '40' },
    trace: { type: 'boolean', default: false },
    'keep-going': { type: 'boolean', default: false },
  },
})
const isOne = values.seed !== undefined
const first = numberOption(name, isOne ? 'seed' : 'from', values.seed ?? values.from)
const seeds = isOne ? 1 : numberOption(name, 'seeds', values.seeds, 1)
const tailLines = numberOption(name, 'tail', values.tail)
const totals = new Map<string, number>()
let seed = first
let failed = 0

process.on('unhandledRejection', (error) => {
  console.error(error)
  console.error(`seed ${seed} left a rejection unhandled · replay: npm run ${name} -- --seed ${seed} --trace`)
  process.exit(1)
})

for (; seed < first + seeds && (failed === 0 || values['keep-going']); seed++) {
  const { counts, digest, failure, tail } = await new FleetWorld({
    seed,
    ...(values.trace && { print: console.log }),
  }).run()
  for (const [what, count] of Object.entries(counts)) totals.set(what, (totals.get(what) ?? 0) + count)
  if (isOne) console.log(`seed ${seed} · trace ${digest}`)
  if (!failure) continue
  failed++
  if (!values.trace && tailLines > 0) console.error(tail.slice(-tailLines).join('\n'))
  console.error(`seed ${seed} failed: ${failure.name === 'Violation' ? failure.message : failure.stack}`)
}
console.log([...totals].map(([what, count]) => `${Math.round(count)} ${what}`).join(' · '))
console.log(`${seed - first - failed} of ${seed - first} seeds from ${first} pass`)
if (failed > 0) console.error(`replay a seed: npm run ${name} -- --seed N --trace`)
process.exitCode = failed > 0 ? 1 : 0
