/**
 * Plants known bugs one at a time in the real source and lets the simulation look for them; then runs the seeds
 * that were used without any bug.
 */

import { numberOption, toolOptions, wrongUsage } from '../harness/tool-options.js'
import { bundle } from './bundle.js'
import { mutants } from './catalogue.js'
import { type Mutant, type WorldName, worldOf, worlds } from './mutant.js'
import { type Outcome, run } from './run.js'

const help = `npm run mutants [-- OPTIONS]

Known bugs, planted one at a time in the real source: the simulation must find each of them, by the checkers it is
meant for, and the same seeds must pass without any. Exit 1 otherwise. Sources must not be edited while it runs.

  --only NAME    this one; may be given several times
  --world NAME   only those of one world: consensus (npm run sim), fleet (npm run sim:fleet), crowd (npm run sim:crowd),
                 ailing (npm run sim:ailing), changes (npm run sim:changes),
                 or sweeps: the fleet, whose store must return to its size
  --seeds N      to look for each (1000; with --quick 10)
  --from S       the first seed (1)
  --quick        only those that some ten seeds find
  --at-once N    processes (2)
  --verbose      what each bug is, or how it was noticed

Examples:
  npm run mutants -- --quick
  npm run mutants -- --only vote-not-persisted --verbose`

const { values } = toolOptions({
  name: 'mutants',
  help,
  options: {
    only: { type: 'string', multiple: true },
    world: { type: 'string' },
    seeds: { type: 'string' },
    from: { type: 'string', default: '1' },
    quick: { type: 'boolean', default: false },
    'at-once': { type: 'string', default: '2' },
    verbose: { type: 'boolean', default: false },
  },
})
/** Seeds within which the short form must find each of its mutants. */
const quickSeeds = 10
const childrenMax = numberOption('mutants', 'at-once', values['at-once'], 1)

const from = numberOption('mutants', 'from', values.from)
const seeds = numberOption('mutants', 'seeds', values.seeds ?? String(values.quick ? quickSeeds : 1_000), 1)

function chosen(): readonly Mutant[] {
  const { only, quick, world } = values
  if (world !== undefined && !worlds.some((one) => one === world))
    wrongUsage('mutants', `no world ${world}; there are ${worlds.join(', ')}`)
  if (only) {
    const unknown = only.filter((name) => !mutants.some((mutant) => mutant.name === name))
    if (unknown.length > 0) wrongUsage('mutants', `no mutant ${unknown.join(', ')}; there are ${names(mutants)}`)
  }
  return mutants.filter(
    (mutant) =>
      (!world || worldOf(mutant) === world) && (!only || only.includes(mutant.name)) && (!quick || mutant.quick),
  )
}

const names = (some: readonly Mutant[]) => some.map(({ name }) => name).join(', ')

/** So many at a time, in order. */
async function eachOf<T>(work: readonly T[], act: (one: T) => Promise<void>): Promise<void> {
  const left = [...work]
  const worker = async () => {
    for (let one = left.shift(); one !== undefined; one = left.shift()) await act(one)
  }
  await Promise.all(Array.from({ length: childrenMax }, worker))
}

const right = ({ noticed }: Mutant, { failed }: Outcome) =>
  failed !== undefined && noticed.includes(failed.checker ?? '')

function row(mutant: Mutant, outcome: Outcome): string {
  const { failed } = outcome
  const found = failed ? (failed.checker ?? '') : 'NOT FOUND'
  const after = failed ? `seed ${failed.seed}` : `${outcome.seeds} seeds`
  const wrong = failed && !right(mutant, outcome) ? `  UNEXPECTED, wanted ${mutant.noticed.join(' or ')}` : ''
  const line = [mutant.name.padEnd(46), found.padEnd(20), after.padStart(10), outcome.cpuSeconds.toFixed(1).padStart(8)]
  return line.join(' ') + wrong
}

/** The seeds that were used, without any bug. */
async function unmutated(world: WorldName, count: number): Promise<Outcome> {
  const path = await bundle(world)
  const share = Math.ceil(count / childrenMax)
  const starts = Array.from({ length: childrenMax }, (_, at) => at * share).filter((start) => start < count)
  const parts = await Promise.all(starts.map((start) => run(path, from + start, Math.min(share, count - start))))
  const failed = parts.find((part) => part.failed)?.failed
  return {
    seeds: parts.reduce((sum, part) => sum + part.seeds, 0),
    cpuSeconds: parts.reduce((sum, part) => sum + part.cpuSeconds, 0),
    ...(failed && { failed }),
  }
}

async function main(): Promise<number> {
  const missed: Mutant[] = []
  const used = new Map<WorldName, number>()
  let cpuSeconds = 0
  const tested = chosen()
  console.log(`${'mutant'.padEnd(46)} ${'found by'.padEnd(20)} ${'at'.padStart(10)} ${'CPU s'.padStart(8)}`)
  await eachOf(tested, async (mutant) => {
    const { skippedSeeds = 0 } = mutant
    const outcome = await run(await bundle(worldOf(mutant), mutant), from + skippedSeeds, seeds)
    console.log(row(mutant, outcome))
    const ok = right(mutant, outcome)
    if (!ok || values.verbose) console.log(`  ${outcome.failed?.message ?? mutant.bug}`)
    if (!ok) missed.push(mutant)
    used.set(worldOf(mutant), Math.max(used.get(worldOf(mutant)) ?? 0, skippedSeeds + outcome.seeds))
    cpuSeconds += outcome.cpuSeconds
  })
  let isClean = true
  for (const [world, count] of used) {
    const { failed, cpuSeconds: spent } = await unmutated(world, count)
    cpuSeconds += spent
    isClean &&= !failed
    if (failed) console.log(`unmutated ${world}, seed ${failed.seed} FAILED\n  ${failed.message}`)
    else
      console.log(
        `${`unmutated ${world}, seeds ${from} to ${from + count - 1} pass`.padEnd(78)} ${spent.toFixed(1).padStart(8)}`,
      )
  }
  console.log(`${tested.length - missed.length} of ${tested.length} mutants found · ${cpuSeconds.toFixed(0)} CPU s`)
  if (missed.length > 0) console.log(`not found as they should be: ${names(missed)}`)
  return missed.length === 0 && isClean ? 0 : 1
}

process.exitCode = await main()
