import { expect, test } from 'vitest'
import type { HighMemory } from '../protocol.js'
import { highMemoryOf } from './process-watch.js'

test('high memory is reported from 85 % on, in steps of 5 %, until it is below 75 %', () => {
  let reported: HighMemory | undefined
  const seen = [840, 850, 890, 900, 860, 760, 749, 800].map((usedBytes) => {
    reported = highMemoryOf(reported, usedBytes, 1_000)
    return reported?.usedBytes
  })
  expect(seen).toEqual([undefined, 850, 850, 900, 900, 760, undefined, undefined])
  expect(highMemoryOf(undefined, 1e12, undefined)).toBeUndefined()
})
