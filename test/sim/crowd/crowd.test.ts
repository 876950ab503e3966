import { expect, test } from 'vitest'
import { runScenario } from './scenarios.js'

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
