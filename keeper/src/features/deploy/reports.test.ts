import { expect, test } from 'vitest'
import { systemClock } from '../../base/clock.js'
import { readRecord } from '../../model/read.js'
import { bySystem, transact } from '../../runtime/transact.js'
import { SharedLog } from '../../session/testing/shared-log.js'
import { takeReports } from './reports.js'

const path = 'push/room/room-0'
const nothing = {
  sinceWallMs: 0,
  reason: '',
  pid: 0,
  version: '',
  addresses: {},
  credential: '',
  restarts: 0,
  exits: [],
}

test.each([
  ['an earlier stream of its agent', { id: 2n, attachment: 1 }],
  ['an agent that was replaced', { id: 1n, attachment: 2 }],
])('a late report from %s does not replace a newer one', async (_, earlier) => {
  const [member] = new SharedLog(systemClock, ['n1']).members
  const actor = { member, clock: systemClock }
  const report = (from, state: string) =>
    takeReports(actor, 'h1', from, { runs: [{ ...nothing, path, generation: 1, state }], fetched: [] })
  await transact(actor, bySystem, (tx) => {
    tx.set('placement', path, { v: 1, host: 'h1' })
    tx.set('session', '2', { v: 1, attachment: 2 })
  })
  await report({ id: 2n, attachment: 2 }, 'stopped')
  await expect(report(earlier, 'stopping')).rejects.toMatchObject({ code: 'E_CONNECTION' })
  expect(readRecord(member.store, 'default', 'run', path).record.state).toBe('stopped')
})

test('a reported exit frees the slot of that session alone, also after its name has a new session', async () => {
  const [member] = new SharedLog(systemClock, ['n1']).members
  const actor = { member, clock: systemClock }
  await transact(actor, bySystem, (tx) => {
    tx.set('placement', path, { v: 1, host: 'h1' })
    tx.set('session', '2', { v: 1, attachment: 1 })
    tx.set('instance', path, { v: 1, session: '8' })
    tx.set('slot', 'push/room/0', { v: 1, instance: 'room-0', session: '7' })
    tx.set('slot', 'push/room/1', { v: 1, instance: 'room-1', session: '9' })
  })
  const holdersAfter = async (session: string) => {
    const run = { ...nothing, path, generation: 1, state: 'backoff', ended: { session, wasAsked: false, reason: '' } }
    await takeReports(actor, 'h1', { id: 2n, attachment: 1 }, { runs: [run], fetched: [] })
    return [0, 1].map((number) => readRecord(member.store, 'default', 'slot', `push/room/${number}`).record.session)
  }
  expect(await holdersAfter('9')).toEqual(['7', '9'])
  expect(await holdersAfter('7')).toEqual(['', '9'])
})
