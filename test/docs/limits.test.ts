import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { limitsPage, limitsPath, valueText } from './write-limits.js'

test('docs/reference/limits.md has every limit that the source describes to users', () => {
  expect(readFileSync(limitsPath, 'utf8'), 'run `npm run docs`').toBe(limitsPage())
})

test.each([
  ['fileBytesMax', 16 * 1024 ** 2, '16 MiB'],
  ['valueBytesMax', 1_536 * 1024, '1.5 MiB'],
  ['historyAgeMs', 7_776_000_000, '90 days'],
  ['sessionTtlMsMin', 1_000, '1 s'],
  ['diskLowShare', 0.25, '25 %'],
  ['sessionsMax', 50_000, '50,000'],
])('%s of %i reads %s', (name, value, text) => expect(valueText(name, value)).toBe(text))
