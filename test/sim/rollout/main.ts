/** Runs simulated rollouts, one seed after another. */

import { numberOption, toolOptions } from '../../harness/tool-options.js'
import { dyingProgram, harmedRollouts } from './worlds.js'

const help = `npx tsx test/sim/rollout/main.ts [OPTIONS]

Rollouts in virtual time while leaders die and processes come and go. Exit 1 when a process has half of a change set, or a
change before its turn.

  --seeds N   so many runs (20)
  --from X    the first seed (1)
  --program   in place of that: a program that dies after four minutes on 3 hosts of 10`

const { values } = toolOptions({
  name: 'rollouts',
  help,
  options: {
    seeds: { type: 'string', default: '20' },
    from: { type: 'string', default: '1' },
    program: { type: 'boolean', default: false },
  },
})
for (const flag of ['seeds', 'from'] as const) numberOption('rollouts', flag, values[flag])

const counts = new Map<string, number>()
for (let seed = Number(values.from); seed < Number(values.from) + Number(values.seeds); seed++) {
  try {
    const ends = values.program ? [`reached ${await dyingProgram(seed)} of 30`] : await harmedRollouts(seed)
    for (const end of ends) counts.set(end, (counts.get(end) ?? 0) + 1)
  } catch (error) {
    console.error(`seed ${seed} failed:`, error)
    process.exit(1)
  }
}
for (const [end, count] of counts) console.log(`${count} rollouts: ${end}`)
