import { expect, test } from 'vitest'
import { until } from './keeper-process.js'

test('`until` waits on after an empty text or null, and takes 0', async () => {
  const answers = [undefined, false, '', null, 0, 1]
  expect(await until('an exit code', () => answers.shift(), undefined, 0)).toBe(0)
})
