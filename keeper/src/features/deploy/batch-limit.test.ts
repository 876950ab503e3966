import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { firstOf } from './batch-limit.js'

test('the placements and trials of the largest deploy, in Chinese, fit into an entry of the log', () => {
  const programs = new Array(100).fill({ command: ['汉'.repeat(limits.programCharsMax)] })
  const bytes = Buffer.byteLength(JSON.stringify(firstOf(programs, limits.placementsPerTxn)))
  expect(bytes).toBeGreaterThan(limits.programCharsMax)
  expect(2 * bytes).toBeLessThan(limits.entryBytesMax)
})
