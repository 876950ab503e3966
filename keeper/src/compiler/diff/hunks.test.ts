import { expect, test } from 'vitest'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { textHunks } from './hunks.js'
import { fullEffort } from './matching.js'
import { edits, textOf } from './testing/edits.js'

test('the hunks of random edits turn the old text into the new one, whatever effort is left', () => {
  for (let seed = 1; seed <= 300; seed++) {
    const { below } = seededRandom(seed)
    const words = 1 + below(seed % 2 ? 5 : 2_000)
    const line = (): string => `${below(words)}${['\n', '\n', '\n', '\r\n', '\r', ' \n', ''][below(7)]}`
    const old = Array.from({ length: below(seed % 30 ? 40 : 1_500) }, line)
    const fresh = [...old]
    for (let count = below(old.length / 4 + 2); count > 0; count--) {
      const moved = fresh.splice(below(fresh.length + 1), below(3))
      fresh.splice(below(fresh.length + 1), 0, ...(below(2) ? moved : [line()]))
    }
    edits(old.join(''), fresh.join(''), seed % 7 ? fullEffort() : { steps: below(5_000) })
  }
})

test('a hunk has three lines of context, and near changes share one', () => {
  const after = textOf(30, (at) => ([5, 12, 25].includes(at) ? 'new\n' : `${at}\n`))
  const hunks = textHunks(
    textOf(30, (at) => `${at}\n`),
    after,
    fullEffort(),
  )
  expect(hunks.map(({ beforeStart, lines }) => [beforeStart, lines.length])).toEqual([
    [2, 16],
    [22, 8],
  ])
})

test('two unrelated texts of the same few lines use up the effort, and still give a correct diff', () => {
  const { below } = seededRandom(2)
  const effort = fullEffort()
  const random = (): string => textOf(20_000, () => `${below(50)}\n`)
  edits(random(), random(), effort)
  expect(effort.steps).toBeLessThanOrEqual(0)
  expect(effort.steps).toBeGreaterThan(-10_000)
})
