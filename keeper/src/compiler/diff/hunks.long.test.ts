import { expect, test } from 'vitest'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { edits, textOf } from './testing/edits.js'

const LINES = 100_000
const server = (at: number): string => `server s${at}\n`
const servers = textOf(LINES, server)

test.each([
  ['three changed lines', (at: number) => (at % 40_000 === 7 ? 'new\n' : server(at)), 6],
  ['every line changed', (at: number) => `backend b${at}\n`, 2 * LINES],
  ['5,000 scattered changes', (at: number) => (at % 20 ? server(at) : `new ${at}\n`), 10_000],
  ['5,000 swapped pairs', (at: number) => server(at % 20 < 2 ? at ^ 1 : at), 10_000],
  ['the reverse order', (at: number) => server(LINES - 1 - at), 2 * LINES - 2],
])('100,000 lines with %s give the fewest edits', (_, line, count) => {
  expect(edits(servers, textOf(LINES, line))).toBe(count)
})

test('100,000 lines without a unique one keep 2,000 scattered removals apart', () => {
  const { below } = seededRandom(1)
  const old = Array.from({ length: LINES }, () => `${below(50)}\n`)
  expect(edits(old.join(''), old.filter((_, at) => at % 50).join(''))).toBeLessThan(2_200)
})

test('a text too long for an index of its lines keeps distant changes apart', () => {
  const changed = textOf(5 * LINES, (at) => (at % 50_000 ? server(at) : 'new\nlines\n'))
  expect(edits(textOf(5 * LINES, server), changed)).toBe(30)
})
