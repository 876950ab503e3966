/** Keeper's sums and comparisons of real Go profiles equal those of `go tool pprof`. */

import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { compareFunctions } from '../../keeper/src/base/profile/comparison.js'
import { readPprof } from '../../keeper/src/base/profile/pprof.js'
import { decodePprof } from '../../keeper/src/base/profile/pprof-file.js'
import { PprofSum } from '../../keeper/src/base/profile/pprof-sum.js'
import { unitOf } from '../../keeper/src/base/profile/ranking.js'
import { seededRandom } from '../../keeper/src/base/testing/seeded-random.js'
import { go, hasGo } from '../harness/go.js'
import { writeGoProfiles } from './programs.js'

const ROUNDS = 5

describe.runIf(hasGo).each([
  ['cpu', 'ns', 1_000],
  ['heap', 'b', 1],
  ['goroutine', 'count', 1],
  ['mutex', 'ns', 1_000],
])('profiles of %s', (kind, unit, perUnit) => {
  const fileOf = (round) => join(folder, `${kind}-${round}.pb.gz`)

  /** The rows of `-top`: name, flat and cumulative amount. */
  async function top(...args) {
    const text = await go(['tool', 'pprof', '-top', `-unit=${unit}`, '-nodefraction=0', ...args])
    const rows = text.matchAll(/^ *(-?\d+)\w* +\S+% +\S+% +(-?\d+)\w* +\S+% +(.+?)(?: \((?:partial-)?inline\))?$/gm)
    return Array.from(rows, ([, flat, cumulative, name]) => [name, Number(flat), Number(cumulative)])
  }

  test.each([1, 2, 3])('each function grows as by -diff_base, pair %d', async (seed) => {
    const random = seededRandom(seed)
    const first = random.below(ROUNDS)
    const files = [first, (first + 1 + random.below(ROUNDS - 1)) % ROUNDS].map(fileOf)
    const [before, now] = await Promise.all(files.map(async (file) => readPprof(await readFile(file))))
    // Keeper counts all instances of a generic function as one. Their cumulative amounts may overlap.
    const theirs = new Map()
    for (const [full, flat, cumulative] of await top(`-diff_base=${files[0]}`, files[1])) {
      const name = full.replace(/\[.*\]/, '[...]')
      theirs.set(name, [(theirs.get(name)?.[0] ?? 0) + flat, cumulative])
    }
    const ours = compareFunctions(before, now)
    expect(theirs.size).toBeGreaterThan(3)
    expect([...theirs.keys()].filter((name) => !ours.some((one) => one.name === name))).toEqual([])
    // Keeper rounds each stack to a microsecond.
    const tolerance = perUnit === 1 ? 0.5 : before.stacks.length + now.stacks.length
    for (const one of ours)
      for (const [at, field] of (one.name.includes('[') ? ['self'] : ['self', 'total']).entries()) {
        const growth = one[field] * unitOf(now) - one.before[field] * unitOf(before)
        expect(Math.abs(growth - (theirs.get(one.name)?.[at] ?? 0) / perUnit), `${one.name} ${field}`).toBeLessThan(
          tolerance,
        )
      }
  })

  test('a sum has the amount of each line', async () => {
    const [sum, files, out] = [new PprofSum(), [0, 1, 2].map(fileOf), fileOf('sum')]
    for (const file of files) sum.add(decodePprof(await readFile(file)), { instance: file })
    await writeFile(out, sum.encode())
    const linesOf = async (...sources) => (await top('-lines', '-sample_index=0', '-unit=count', ...sources)).sort()
    const expected = await linesOf(...files)
    expect(expected.length).toBeGreaterThan(3)
    expect(await linesOf(out)).toEqual(expected)
  })
})

let folder

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-pprof-'))
  if (hasGo) await writeGoProfiles(folder, ROUNDS, 600)
}, 240_000)

afterAll(() => rm(folder, { recursive: true, force: true }))
