import { expect, test } from 'vitest'
import { Shares } from './shares.js'

function fill(shares: Shares, client: string, max: number): (() => void)[] {
  const ends: (() => void)[] = []
  while (shares.hasRoom(client, max)) ends.push(shares.add(client))
  return ends
}

test.each([1, 4, 500])('one client gets the whole limit of %i, others get some, and the sum is bounded', (max) => {
  const shares = new Shares()
  const ends = fill(shares, 'greedy', max)
  expect(ends).toHaveLength(max)
  expect(fill(shares, 'second', max).length).toBeGreaterThan(0)
  expect(fill(shares, 'third', max).length).toBeGreaterThan(0)
  for (let n = 0; n < 1_000; n++) fill(shares, `other-${n}`, max)
  expect(shares.total).toBe(Math.max(max + 4, max * 1.2))
  for (const end of [...ends, ...ends]) end()
  expect(shares.of('greedy')).toBe(0)
})
