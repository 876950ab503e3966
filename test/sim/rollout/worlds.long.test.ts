import { expect, test } from 'vitest'
import { dyingProgram, harmedRollouts } from './worlds.js'

test('no process has half of a change set, or a change before its turn, while leaders die', async () => {
  const ends: string[] = []
  for (let seed = 1; seed <= 8; seed++) ends.push(...(await harmedRollouts(seed)))
  expect(new Set(ends)).toEqual(new Set(['done', 'reverted']))
}, 180_000)

test('a program that dies after four minutes on some hosts goes back before it reaches all', async () => {
  expect(await dyingProgram(1)).toBeLessThan(30)
}, 180_000)
