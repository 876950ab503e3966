import { expect, test } from 'vitest'
import { silentLogger } from '../../base/logger.js'
import { ManualClock } from '../testing/manual-clock.js'
import { SessionRenewals } from './lease-renewals.js'

function renewing() {
  const clock = new ManualClock()
  const batches = []
  const member = {
    async renewLeases(_keyspace, _ids, delays) {
      batches.push(delays)
      return []
    },
  }
  const renewals = new SessionRenewals({ member, clock, logger: silentLogger, batchMs: 100, onUnknown() {} })
  /** A routine renewal of another lease every 100 ms. */
  function stream(count) {
    for (let id = 1n; id <= count; id++) {
      renewals.add(id, 1_000)
      clock.advance(100)
    }
  }
  return { clock, batches, renewals, stream }
}

test('routine renewals share one batch a second, and each says how long it waited', () => {
  const { batches, stream } = renewing()
  stream(21)
  expect(batches.map(({ size }) => size)).toEqual([1, 10, 10])
  expect([batches[1].get(2n), batches[1].get(11n)]).toEqual([1_000, 100])
})

test('an urgent renewal does not wait with the routine ones', () => {
  const { clock, batches, renewals, stream } = renewing()
  stream(3)
  renewals.add(9n)
  clock.advance(100)
  expect([...batches[1].keys()]).toEqual([2n, 3n, 9n])
})
