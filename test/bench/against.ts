/** Runs one bench in this tree and in an earlier commit, and compares their figures. */

import { execFileSync, spawn } from 'node:child_process'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { parseArgs } from 'node:util'
import { isInClone, unpack } from '../harness/older-keeper.js'
import { commonOptions, give, median, positive, progress, UsageError } from './report.js'
import { adopt, withScratch } from './subjects/scratch.js'
import { table } from './table.js'

const help = `npm run bench -- against COMMIT [--pairs 4] [--json FILE] [--output json] -- BENCH [OPTIONS]

Builds COMMIT, and runs its own BENCH and that of this tree in pairs. The order changes with each pair, because a machine's
speed drifts. For each figure it prints both medians, and the median and range of the pairs' ratios (this tree / COMMIT).
The last line that BENCH prints must be JSON.

Examples:
  npm run bench -- against 1d7974b -- writes --only keeper --rounds 1 --output json
  npm run bench -- against 1d7974b -- push --only keeper --json
  npm run bench -- against HEAD~1 --pairs 2 -- control --rounds 1 --output json`

type Figures = ReadonlyMap<string, number>

interface Pair {
  readonly before: Figures
  readonly after: Figures
}

interface Comparison {
  readonly what: string
  readonly before: number
  readonly after: number
  readonly ratios: readonly number[]
}

const root = join(import.meta.dirname, '../..')

export async function againstBench(argv: readonly string[]): Promise<void> {
  const { json, output, help: isHelp } = commonOptions
  const options = { json, output, help: isHelp, pairs: { type: 'string', default: '4' } } as const
  const { values, positionals } = parseArgs({ args: [...argv], options, allowPositionals: true })
  if (values.help) return console.log(help)
  const [commit, ...bench] = positionals
  if (commit === undefined || bench.length === 0) throw new UsageError('name a commit and, after --, a bench')
  if (!isInClone({ commit })) throw new UsageError(`this clone has no commit ${commit}`)
  const count = positive('pairs', values.pairs)
  const pairs: Pair[] = []
  await withScratch(async (folder) => {
    progress(`building ${commit}`)
    unpack({ commit }, folder)
    execFileSync('npm', ['ci', '--no-audit', '--no-fund'], { cwd: folder })
    for (let at = 0; at < count; at++) {
      progress(`pair ${at + 1} of ${count}`)
      const first = await runBench(at % 2 === 0 ? folder : root, bench)
      const second = await runBench(at % 2 === 0 ? root : folder, bench)
      pairs.push(at % 2 === 0 ? { before: first, after: second } : { before: second, after: first })
    }
  })
  const figures = compare(pairs)
  const rows = figures.map(({ what, before, after, ratios }) => [
    what,
    before.toFixed(1),
    after.toFixed(1),
    median(ratios).toFixed(2),
    `${Math.min(...ratios).toFixed(2)}–${Math.max(...ratios).toFixed(2)}`,
  ])
  await give(values, table(['WHAT', commit, 'THIS TREE', 'RATIO', 'RANGE'], rows), { commit, bench, figures })
}

/** Runs a bench of `tree` in a process of its own, and gives the numbers of the JSON in its last line. */
export async function runBench(tree: string, bench: readonly string[]): Promise<Figures> {
  const argv = ['--import', 'tsx', 'test/bench/main.ts', ...bench]
  const child = spawn(process.execPath, argv, { cwd: tree, stdio: ['ignore', 'pipe', 'inherit'] })
  adopt(child)
  const last = (await text(child.stdout)).trim().split('\n').at(-1) ?? ''
  if (!/^[{[]/.test(last)) throw new UsageError(`${bench.join(' ')} printed no JSON in ${tree}`)
  return new Map(figuresOf(JSON.parse(last)))
}

/** Fields of a report that hold no figure of their own. */
const skipped = new Set(['machine', 'options', 'rounds', 'ratios', 'wanted'])

const nameFields = ['name', 'kind', 'operation', 'fault', 'load', 'subject', 'of', 'during', 'who', 'command']

/** Every number of a bench's JSON, by its path. An item of a list has the name that it gives itself. */
export function figuresOf(value: unknown, path = ''): [string, number][] {
  if (typeof value === 'number') return [[path, value]]
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, one]) => {
    if (skipped.has(key)) return []
    const ownName =
      one?.what ??
      nameFields
        .map((field) => one?.[field])
        .filter(Boolean)
        .join(' ')
    return figuresOf(one, `${path} ${(Array.isArray(value) && ownName) || key}`.trim())
  })
}

/** The figures that all runs have. One that is 0 in the earlier commit has the ratio 1 if it stays so. */
export function compare(pairs: readonly Pair[]): Comparison[] {
  return [...(pairs[0]?.after.keys() ?? [])].flatMap((what) => {
    const both = pairs.map(({ before, after }) => [before.get(what) ?? NaN, after.get(what) ?? NaN] as const)
    if (both.flat().some(Number.isNaN)) return []
    return {
      what,
      before: median(both.map(([before]) => before)),
      after: median(both.map(([, after]) => after)),
      ratios: both.map(([before, after]) => (before === after ? 1 : after / before)),
    }
  })
}
