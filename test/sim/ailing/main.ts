/** Runs the worlds in which a keeper ails, and prints their figures. */

import { numberOption, toolOptions, wrongUsage } from '../../harness/tool-options.js'
import { ailments, cases } from './ailments.js'
import { AilingWorld, caseOf } from './world.js'

const names = Object.keys(ailments)

const help = `npm run sim:ailing [-- OPTIONS]

One of three keepers ails while holders, callers and agents work. Prints one line of figures for each seed. The seeds take the
${cases.length} cases in turn: each ailment at the leader and at a follower. Exit 1 when a process notices, or no problem names the keeper.

  --seeds N     run so many (${cases.length})
  --from X      the first seed (1)
  --only NAME   only the seeds of ${names.join(', ')}
  --trace       print each step as it happens

Examples:
  npm run sim:ailing -- --seeds 220
  npm run sim:ailing -- --from 7 --seeds 1 --trace`

const name = 'sim:ailing'
const { values } = toolOptions({
  name,
  help,
  options: {
    seeds: { type: 'string', default: String(cases.length) },
    from: { type: 'string', default: '1' },
    only: { type: 'string' },
    trace: { type: 'boolean', default: false },
  },
})
const from = numberOption(name, 'from', values.from)
const seeds = numberOption(name, 'seeds', values.seeds, 1)
if (values.only !== undefined && !names.includes(values.only))
  wrongUsage(name, `no ailment ${values.only}; there are ${names.join(', ')}`)

for (let seed = from; seed < from + seeds; seed++) {
  const { ailment, victim } = caseOf(seed)
  if (values.only !== undefined && values.only !== ailment) continue
  const { figures, failure } = await new AilingWorld({ seed, ...(values.trace && { print: console.log }) }).run()
  const words = Object.entries(figures).map(([figure, value]) => `${value} ${figure}`)
  console.log(`seed ${seed}, ${ailment} at the ${victim}: ${words.join(' · ')}`)
  if (!failure) continue
  console.error(`  FAILED ${failure.name === 'Violation' ? failure.message : failure.stack}`)
  process.exitCode = 1
}
