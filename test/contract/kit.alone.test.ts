import { expect, test, vi } from 'vitest'
import { limits } from '../../keeper/src/base/limits.js'
import { keeperLimits } from '../../sdk/src/testing/keeper-limits.js'
import { cases, runCase } from './all-cases.js'
import { openKit } from './kit.js'

// The cases that wait for a TTL wait side by side.
vi.setConfig({ maxConcurrency: cases.length })

test('the test keeper has the limits of a real keeper', () => {
  expect(limits).toMatchObject(keeperLimits)
})

// The work of other cases must not delay a renewal, so the timed ones run last.
for (const one of cases.filter(({ isTimed }) => !isTimed)) test(one.name, () => runCase(openKit, one))
for (const one of cases.filter(({ isTimed }) => isTimed)) test.concurrent(one.name, () => runCase(openKit, one))
