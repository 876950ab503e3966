import { expect, test } from 'vitest'
import { blameLines } from './wait-view.js'

test('an older sickness does not acquit a change with which another process has vanished', () => {
  const settling = { unsettled: [{ instance: 'a1', state: 'unhealthy', wasSick: true }] }
  const linesFor = (verdict) => blameLines({ settling, verdict, processes: 2, enough: false })
  expect(linesFor({ state: 'good', cause: 'proven' })).toEqual([expect.stringContaining('not to blame')])
  expect(linesFor({ state: 'pending', cause: 'vanished' })).toEqual([])
})
