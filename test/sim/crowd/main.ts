/** Runs the scenarios of a crowd, and prints their figures. */

import { numberOption, toolOptions, wrongUsage } from '../../harness/tool-options.js'
import { defaultSize, runScenario, scenarioNames } from './scenarios.js'

const help = `npm run sim:crowd [-- OPTIONS]

A crowd of processes with the real SDK, and three keepers whose work costs virtual time. Prints one line of figures for each
scenario and seed. Exit 1 when a figure is above its bound. The bounds are made for the default size.

  --only NAME     one of ${scenarioNames.join(', ')}; may be given several times
  --processes N   (${defaultSize.processes})
  --scale N       each is as much work for the keepers as so many real ones (${defaultSize.scale}; all-restart: 32)
  --seeds N       for each scenario (1)
  --from X        the first seed (1)
  --trace         print each step as it happens

Examples:
  npm run sim:crowd -- --seeds 10
  npm run sim:crowd -- --only join --processes 4000 --scale 1`

const name = 'sim:crowd'
const { values } = toolOptions({
  name,
  help,
  options: {
    only: { type: 'string', multiple: true },
    processes: { type: 'string', default: String(defaultSize.processes) },
    scale: { type: 'string' },
    seeds: { type: 'string', default: '1' },
    from: { type: 'string', default: '1' },
    trace: { type: 'boolean', default: false },
  },
})
const positive = (flag: 'processes' | 'scale' | 'seeds'): number => numberOption(name, flag, values[flag] ?? '', 1)
const seeds = positive('seeds')
const size = { processes: positive('processes'), ...(values.scale !== undefined && { scale: positive('scale') }) }
const from = numberOption(name, 'from', values.from)
const chosen = (values.only ?? scenarioNames).map(
  (only) =>
    scenarioNames.find((one) => one === only) ??
    wrongUsage(name, `no scenario ${only}; there are ${scenarioNames.join(', ')}`),
)

for (const scenario of chosen)
  for (let seed = from; seed < from + seeds; seed++) {
    const options = { seed, ...size, ...(values.trace && { print: console.log }) }
    const { figures = {}, failure } = await runScenario(scenario, options)
    const words = Object.entries<number>(figures).map(([figure, value]) => `${Number(value.toFixed(2))} ${figure}`)
    console.log(`${scenario}, seed ${seed}: ${words.join(' · ')}`)
    if (!failure) continue
    console.error(`  FAILED ${failure.name === 'Violation' ? failure.message : failure.stack}`)
    process.exitCode = 1
  }
