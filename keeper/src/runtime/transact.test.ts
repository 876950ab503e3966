import { expect, test } from 'vitest'
import { systemClock } from '../base/clock.js'
import { limits } from '../base/limits.js'
import { makeShop, put } from '../features/config/testing/shop.js'
import { readRecord } from '../model/read.js'
import { encodeRecord, recordKey } from '../model/records.js'
import { bySystem, commit, transact } from './transact.js'

const stop = (wallMs) => ({ v: 1, author: 'ops', reason: '', wallMs })

function stage() {
  const { member, log } = makeShop()
  return {
    actor: { member, clock: systemClock },
    read: (path) => readRecord(member.store, 'default', 'stopped', path)?.record.wallMs,
    /** Another writer comes between the plan and its entry. */
    race: (path, value) =>
      log.beforeNext(() => put(log, recordKey('default', 'stopped', path), encodeRecord('stopped', stop(value)))),
  }
}

test.each([
  ['a record that it got', (tx) => tx.get('stopped', 'push/a')?.wallMs ?? 0],
  ['a range that it listed', (tx) => tx.list('stopped', 'push')[0]?.record.wallMs ?? 0],
])('a transaction is planned again after a write to %s', async (_, read) => {
  const { actor, race, read: stored } = stage()
  race('push/a', 5)
  await transact(actor, bySystem, (tx) => tx.set('stopped', 'copy', stop(read(tx))))
  expect(stored('copy')).toBe(5)
})

test('a transaction that always conflicts ends with E_CONFLICT', async () => {
  const { actor, race } = stage()
  let attempts = 0
  const losing = transact(actor, bySystem, (tx) => {
    race('a', ++attempts)
    tx.set('stopped', 'a', stop(0))
  })
  await expect(losing).rejects.toMatchObject({ code: 'E_CONFLICT' })
  expect(attempts).toBe(limits.transactionAttemptsMax)
})

test('a refusal of the log throws', async () => {
  const leased = transact(stage().actor, bySystem, (tx) => tx.set('stopped', 'a', stop(0), 99n))
  await expect(leased).rejects.toMatchObject({ code: 'E_LEASE_NOT_FOUND' })
})

test('a request that comes twice, also at once, has one effect and one answer', async () => {
  const { actor, read } = stage()
  const count = () =>
    commit(actor, { ...bySystem, request: { id: 'r1', method: 'Count' } }, (tx) => {
      const next = (tx.get('stopped', 'a')?.wallMs ?? 0) + 1
      tx.set('stopped', 'a', stop(next))
      return next
    })
  const [first, ...others] = [...(await Promise.all([count(), count()])), await count()]
  expect([first.answer, read('a'), others]).toEqual([1, 1, [first, first]])
})
