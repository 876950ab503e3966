import { expect, test } from 'vitest'
import { Baselines } from './baselines.js'

const rowsOf = (values, changed = []) =>
  Object.entries(values).map(([path, max]) => ({
    path,
    arrival: changed.includes(path) ? 'applied' : 'not-reached',
    expected: [{ metric: 'ms', below: 200, values: [{ min: max, max }] }],
  }))

test.each([
  ['its own value, while the others are good', { a: 7_000, b: 3, c: 3 }, 3],
  ['its own value, while half of the others miss', { a: 7_000, b: 7_000, c: 3 }, 3],
  ['that of the others, once most of them miss', { a: 7_000, b: 6_000, c: 6_000 }, 6_000],
])('a process with the change is compared with %s', (_, values, max) => {
  const baselines = new Baselines()
  baselines.learn(rowsOf({ a: 3, b: 3, c: 3 }))
  baselines.learn(rowsOf(values, ['a']))
  expect(baselines.of('a').get('ms').max).toBe(max)
})
