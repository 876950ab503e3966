import { expect, test } from 'vitest'
import { runScenario } from './scenarios.js'

test.each([
  ['follower-killed', 0],
  ['leader-killed', 1],
] as const)('%s: all are back within half the TTL, with their sessions', async (name, elections) => {
  const { failure, figures } = await runScenario(name, { seed: 1 })
  expect(failure).toBeUndefined()
  expect(figures?.elections).toBe(elections)
})

test('no session is lost when all keepers restart, though the crowd needs longer than its TTL', async () => {
  const { failure, figures } = await runScenario('all-restart', { seed: 1 })
  expect(failure).toBeUndefined()
  expect(figures?.['all live ms']).toBeGreaterThan(8_000)
})

test('a crowd with the released SDK gets through, though it gives hellos up', async () => {
  const { failure, figures } = await runScenario('released-sdk', { seed: 1 })
  expect(failure).toBeUndefined()
  expect(figures?.['hellos each']).toBeGreaterThan(1.1)
})

test('a seed gives the same trace each time', async () => {
  const digest = async (seed: number) => (await runScenario('join', { seed, processes: 30 })).digest
  const [first, other, again] = [await digest(7), await digest(8), await digest(7)]
  expect(again).toBe(first)
  expect(other).not.toBe(first)
})

test('a crowd joins at once, without an election, and an operator is answered meanwhile', async () => {
  const { failure, figures } = await runScenario('join', { seed: 1 })
  expect(failure).toBeUndefined()
  expect(figures?.['operator ms']).toBeLessThan(figures?.['all live ms'] ?? 0)
  // The crowd is an overload: it takes longer than the default timeout of a join.
  expect(figures?.['all live ms']).toBeGreaterThan(5_000)
  expect(figures?.['busy ms each']).toBeGreaterThan(4)
  expect(figures?.['busy ms each']).toBeLessThan(7)
})

test('newcomers leave a hung keeper after their first timeout', async () => {
  const { failure, figures } = await runScenario('hung', { seed: 1 })
  expect(failure).toBeUndefined()
  expect(figures?.['hellos each'], 'some have dialled the hung keeper').toBeGreaterThan(1)
})
