import { expect, test } from 'vitest'
import { Departure } from './draining.js'

const look = (state, health, cause = '', pid = 7) => ({
  placed: { state, pid, up: health === 'healthy', restarts: 0 },
  health: { state: health, cause, reason: 'exit code 1' },
})
const up = look('running', 'healthy')
const down = look('backoff', 'unhealthy', 'crashing')
const trying = look('running', 'unhealthy', 'crashing')

test.each([
  ['stays healthy', { 0: up, 2: up }, 'up'],
  ['has only just come up', { 0: up, 1: up }, 'coming'],
  ['was replaced between two looks', { 0: up, 2: look('running', 'healthy', '', 8) }, 'coming'],
  ['has only just failed', { 0: down, 19: down }, 'coming'],
  ['keeps failing between its starts', { 0: down, 10: look('launching', 'starting'), 20: down }, 'broken'],
  ['runs again after its crashes', { 0: down, 20: trying }, 'coming'],
  ['is stopped meanwhile', { 0: look('stopped', 'stopped') }, 'stopped'],
])('a moved process that %s', (_, looksBySecond, expected) => {
  const departure = new Departure(up)
  const arrivals = Object.entries(looksBySecond).map(([second, seen]) => departure.see(seen, Number(second) * 1_000))
  expect(arrivals.at(-1)).toBe(expected)
})
