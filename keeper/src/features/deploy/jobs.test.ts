import { expect, test } from 'vitest'
import { planJob } from './jobs.js'

const HOUR = 3_600_000

/** The step of an hourly job on a host in this state. */
function step(job, nowMs, { state = 'up', program = {}, run = undefined } = {}) {
  const placement = { host: 'h0', generation: 1, wallMs: HOUR, revision: 1, program, job }
  const role = { schedule: { cron: '0 * * * *', timeZone: 'UTC' }, releaseFor: () => ({ program, revision: 1 }) }
  const fleet = { nowMs, ledSinceMs: 0, hosts: new Map([['h0', { state }]]) }
  const place = { fitsHost: true, isLost: () => false, nextGeneration: () => ({ ...placement, generation: 2 }) }
  return planJob(fleet, role, { path: 'shop/bill/bill-0', placement, run }, place).next?.job
}

test('a job on a silent host moves before it fires, unless its data is there', () => {
  const idle = { isDue: false, afterWallMs: 0 }
  expect(step(idle, HOUR, { state: 'silent' })).toBeUndefined()
  expect(step(idle, HOUR, { state: 'silent', program: { data: true } })).toMatchObject({ isDue: true })
})

test('a leader whose clock is behind does not fire again for a run that has ended', () => {
  const run = { generation: 1, state: 'done', reason: '', exits: [], restarts: 0, pid: 0 }
  const ended = step({ isDue: true, afterWallMs: HOUR }, HOUR - 1_000, { run })
  expect(ended).toMatchObject({ isDue: false, last: { result: 'succeeded' } })
  expect(step(ended, HOUR + 1_000)).toBeUndefined()
})

test('many missed firings are counted over several steps, and the last one runs', () => {
  let job = { isDue: false, afterWallMs: 0 }
  let skipped
  for (; !job.isDue; job = step(job, 500 * HOUR)) skipped = job.skipped
  expect([skipped.skipped, job.run.firingWallMs]).toEqual([499, 500 * HOUR])
})
