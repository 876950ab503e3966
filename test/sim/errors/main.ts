/** `npm run sim:errors`: how often a good change goes back for its errors, and how small a rise is seen. */

import { parseArgs } from 'node:util'
import { seededRandom } from '../../../keeper/src/base/testing/seeded-random.js'
import { table } from '../../bench/table.js'
import { bases, rates, shapes, type World, wentBackAfterMs } from './world.js'

const help = `npm run sim:errors -- [--seeds N] [--from SEED]

Runs N changes (50) for each rate of requests, base of errors and kind of rollout, in virtual time.`

const RISES = [0.005, 0.01, 0.02, 0.03, 0.05, 0.07, 0.1, 0.15, 0.2, 0.3, 0.4, 0.5, 0.7, 0.95]
const SEEN_SHARE = 0.9

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '50' },
    from: { type: 'string', default: '1' },
    help: { type: 'boolean' },
  },
})
const seeds = Number(values.seeds)
const random = seededRandom(Number(values.from))
const percent = (share: number): string => `${Number((share * 100).toFixed(3))} %`
const backShareOf = (world: World): number =>
  Array.from({ length: seeds }, () => wentBackAfterMs(world, random)).filter((ms) => ms !== undefined).length / seeds

function goodRow(name: string, isRough: boolean): string[] {
  const shape = shapes[name] as World
  const shares = rates.flatMap((rate) => bases.map((base) => backShareOf({ ...shape, rate, base, isRough, rise: 0 })))
  const mean = shares.reduce((sum, one) => sum + one) / shares.length
  return [
    name,
    isRough ? 'uneven, with bursts' : 'even',
    `${shares.length * seeds}`,
    percent(mean),
    percent(Math.max(...shares)),
  ]
}

function smallestRise(rate: number, base: number): string {
  const shape = shapes['1 process, at once'] as World
  const rise = RISES.find((one) => backShareOf({ ...shape, rate, base, isRough: false, rise: one }) >= SEEN_SHARE)
  return rise === undefined ? 'none' : percent(base + rise)
}

if (values.help) console.log(help)
else {
  console.log(`The rate of errors at which ${percent(SEEN_SHARE)} of the changes without steps go back:`)
  const heads = ['REQUESTS A SECOND', ...bases.map((base) => `FROM ${percent(base)}`)]
  console.log(
    table(
      heads,
      rates.map((rate) => [`${rate}`, ...bases.map((base) => smallestRise(rate, base))]),
    ),
  )
  const rows = [false, true].flatMap((isRough) => Object.keys(shapes).map((name) => goodRow(name, isRough)))
  console.log(
    `\nGood changes that go back:\n${table(['ROLE', 'ERRORS', 'CHANGES', 'BACK', 'WORST RATE AND BASE'], rows)}`,
  )
}
