import { numberOption, toolOptions } from '../../harness/tool-options.js'
import { ControlWorld } from './world.js'

const help = `npm run sim:control [-- OPTIONS]

Slots, commands and event handlers on three simulated keepers, with the real SDK. The leader is killed between the writes of its
controllers. Exit 1 when a slot had two holders, a command ran twice, or a slot, command or event was forgotten.

  --seeds N   run so many worlds (20)
  --from X    the first seed (1)
  --trace     print each step

Examples:
  npm run sim:control -- --seeds 500
  npm run sim:control -- --from 17 --seeds 1 --trace`

const name = 'sim:control'
const { values } = toolOptions({
  name,
  help,
  options: {
    seeds: { type: 'string', default: '20' },
    from: { type: 'string', default: '1' },
    trace: { type: 'boolean', default: false },
  },
})
const [from, seeds] = [numberOption(name, 'from', values.from), numberOption(name, 'seeds', values.seeds)]
const totals = { leadersKilled: 0, holds: 0, commands: 0 }
for (let seed = from; seed < from + seeds; seed++) {
  const verdict = await new ControlWorld(seed, values.trace ? console.log : undefined).run()
  for (const key of ['leadersKilled', 'holds', 'commands'] as const) totals[key] += verdict[key]
  if (!verdict.failure) continue
  console.error(`seed ${seed} failed: ${verdict.failure.message}`)
  process.exitCode = 1
}
console.log(
  `${seeds} seeds · ${totals.leadersKilled} leaders killed · ${totals.holds} slots given · ${totals.commands} commands`,
)
