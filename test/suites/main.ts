/** The program behind `.ci/run`. It imports nothing that needs a build. */

import { randomInt } from 'node:crypto'
import { delimiter, dirname, join } from 'node:path'
import { Command } from 'commander'
import { pinnedNode, productionNode } from '../harness/pinned-node.js'
import { root } from './files.js'
import { type NamedSuite, partOf, setUpOf, suiteOf, vitestOf } from './plan.js'
import { type PartResult, type RunContext, runPart, summaryOf } from './run.js'
import { gate, type Suite, suites } from './table.js'

const goFolder = 'node_modules/.cache/keeper-go'
const hangsAfterMs = 30 * 60_000
const seedsEnd = 1_000_000_000
const wrongUsage = 2

const listOf = (table: Readonly<Record<string, Suite>>): string =>
  Object.entries(table)
    .map(([name, { about }]) => `  ${name.padEnd(11)}${about}`)
    .join('\n')

const program = new Command('.ci/run')
  .description('Runs the gate, or the named suites and test files. As root on Debian it installs what they need.')
  .argument('[names...]', 'suites, or paths of test files from the root')
  .option('--full', 'add new seeds to the fixed ones; without names, run all suites')
  .option('--list', 'print the names of the suites as JSON')
  .addHelpText(
    'after',
    `
Suites:
${listOf(suites)}

The gate runs:
${Object.values(gate)
  .map(({ about }) => `  ${about}`)
  .join('\n')}

Examples:
  .ci/run
  .ci/run rollouts sites
  .ci/run test/cluster/wait.long.test.ts
  SEED=4711 .ci/run --full fleet    # repeats the new seeds of an earlier run`,
  )
  .showHelpAfterError('See .ci/run --help')
  .exitOverride(({ exitCode }) => process.exit(exitCode && wrongUsage))
  .parse()
const { full, list } = program.opts<{ full?: true; list?: true }>()
if (list) {
  console.log(JSON.stringify(Object.keys(suites)))
  process.exit(0)
}

const named = program.args.map(
  (word): NamedSuite =>
    suiteOf(word) ??
    program.error(`${word} is no suite, and no test file of one. The suites: ${Object.keys(suites).join(', ')}`),
)
const chosen = named.length > 0 ? [...new Map(named)] : Object.entries(full ? suites : gate)
const seed = process.env.SEED || (full && String(randomInt(seedsEnd)))
if (seed !== undefined && !/^\d{1,9}$/.test(seed)) program.error(`SEED must be a whole number below ${seedsEnd}`)
const notes =
  seed === undefined ? [] : [`New seeds begin at ${seed}. To repeat them: SEED=${seed} .ci/run --full SUITE`]
for (const note of notes) console.log(note)

const interruption = new AbortController()
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => interruption.abort())
// A closed pipe must not end this process before its steps.
process.stdout.on('error', () => interruption.abort())
const context: RunContext = {
  cwd: root,
  print: console.log,
  interrupted: interruption.signal,
  hangsAfterMs,
  commandFor: (file) => vitestOf([file]),
}

const envWith = (...folders: string[]): NodeJS.ProcessEnv => ({
  // The Go of conda-forge would look for a compiler of its own.
  CC: 'gcc',
  ...process.env,
  GOROOT: undefined,
  PATH: [...folders, join(root, goFolder, 'bin'), process.env.PATH].join(delimiter),
  KEEPER_SKIPS: 'fail',
  KEEPER_COSTS: 'on',
})

const results: PartResult[] = []
const fail = (name: string, why: string): void => {
  results.push({ name, seconds: 0, passed: 0, failed: 1, failures: [`FAILED ${name}: ${why}`] })
}

const own = envWith()
// An install is no test.
results.push({ ...(await runPart(setUpOf(chosen, goFolder, own), context)), passed: 0 })
let production = own
try {
  production = envWith(dirname(await pinnedNode(productionNode)))
  console.log(`\n\`npm test\` runs on Node ${process.versions.node}, and all else on Node ${productionNode.version}.`)
} catch (error) {
  fail(`Node ${productionNode.version}`, `the tests ran without it: ${(error as Error).message}`)
}
for (const suite of chosen)
  if (!context.interrupted.aborted) results.push(await runPart(partOf(suite, { own, production, seed }), context))
if (context.interrupted.aborted) fail('the rest', 'the run was interrupted')

console.log(summaryOf(results, notes))
process.exitCode = results.some(({ failed }) => failed > 0) ? 1 : 0
