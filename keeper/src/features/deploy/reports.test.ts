import { Mask } from '@keeper/agent/mask'
import { expect, test } from 'vitest'
import { systemClock } from '../../base/clock.js'
import { readRecord } from '../../model/read.js'
import { bySystem, transact } from '../../runtime/transact.js'
import { SharedLog } from '../../session/testing/shared-log.js'
import { takeReports } from './reports.js'

const path = 'push/room/room-0'
const agent = { host: 'h1', mayRun: () => true }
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
  const actor = { member, clock: systemClock, masks: { of: () => undefined } }
  const report = (from, state: string) =>
    takeReports(actor, agent, from, { runs: [{ ...nothing, path, generation: 1, state }], fetched: [], trials: [] })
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
  const actor = { member, clock: systemClock, masks: { of: () => undefined } }
  await transact(actor, bySystem, (tx) => {
    tx.set('placement', path, { v: 1, host: 'h1' })
    tx.set('session', '2', { v: 1, attachment: 1 })
    tx.set('instance', path, { v: 1, session: '8' })
    tx.set('slot', 'push/room/0', { v: 1, instance: 'room-0', session: '7' })
    tx.set('slot', 'push/room/1', { v: 1, instance: 'room-1', session: '9' })
  })
  const holdersAfter = async (session: string) => {
    const run = { ...nothing, path, generation: 1, state: 'backoff', ended: { session, wasAsked: false, reason: '' } }
    await takeReports(actor, agent, { id: 2n, attachment: 1 }, { runs: [run], fetched: [], trials: [] })
    return [0, 1].map((number) => readRecord(member.store, 'default', 'slot', `push/room/${number}`).record.session)
  }
  expect(await holdersAfter('9')).toEqual(['7', '9'])
  expect(await holdersAfter('7')).toEqual(['', '9'])
})

test('each text of an agent is masked with the secrets of its own role, and counts only for roles that the host may run', async () => {
  const [member] = new SharedLog(systemClock, ['n1']).members
  const masks = { of: (_namespace, ...all) => new Mask(all.map(({ cluster }) => `${cluster}-password`)) }
  const actor = { member, clock: systemClock, masks }
  const paths = [path, 'shop/web/web-0', 'billing/api/api-0']
  const roles = paths.map((one) => one.split('/', 2).join('/'))
  await transact(actor, bySystem, (tx) => {
    tx.set('session', '2', { v: 1, attachment: 1 })
    for (const one of paths) tx.set('placement', one, { v: 1, host: 'h1' })
    for (const role of roles) tx.set('trial', `h1/${role}/1`, { v: 1, wallMs: 5 })
  })
  const reason = 'push-password shop-password billing-password'
  const job = { attempts: 1, failures: 1, startedWallMs: 1, reason }
  const texts = { reason, keysFault: reason, restartFor: reason, exits: [{ wallMs: 1, reason }], job }
  await takeReports(
    actor,
    { host: 'h1', mayRun: (role) => role !== 'billing/api' },
    { id: 2n, attachment: 1 },
    {
      runs: paths.map((one) => ({ ...nothing, ...texts, path: one, generation: 1, state: 'backoff' })),
      fetched: roles.map((role) => ({ artefact: { from: 'x', role }, error: reason })),
      trials: roles.map((role) => ({ id: `h1/${role}/1@5`, fault: reason, taken: [] })),
    },
  )
  const read = (kind, at: string) => readRecord(member.store, 'default', kind, at)?.record
  const shown = ['*** shop-password billing-password', 'push-password *** billing-password']
  expect(paths.map((one) => read('run', one)?.reason)).toEqual([...shown, undefined])
  expect(JSON.stringify(read('run', path))).not.toContain('push-password')
  expect(roles.map((role) => read('trial', `h1/${role}/1`).result?.fault)).toEqual([...shown, undefined])
  expect(read('fetched', 'h1').artefacts.map(({ error }) => error)).toEqual(shown)
})

test('an exit keeps the time of its first report, by the keepers’ clock', async () => {
  const [member] = new SharedLog(systemClock, ['n1']).members
  const actor = { member, clock: systemClock, masks: { of: () => undefined } }
  await transact(actor, bySystem, (tx) => {
    tx.set('placement', path, { v: 1, host: 'h1' })
    tx.set('session', '2', { v: 1, attachment: 1 })
  })
  const report = async (state: string, exits) => {
    const runs = [{ ...nothing, path, generation: 1, state, exits }]
    await takeReports(actor, agent, { id: 2n, attachment: 1 }, { runs, fetched: [], trials: [] })
    return readRecord(member.store, 'default', 'run', path).record
  }
  const exits = [{ wallMs: 5, reason: 'exit code 1' }]
  await report('running', [])
  const { sinceWallMs, lastExitWallMs } = await report('backoff', exits)
  expect([lastExitWallMs, (await report('running', exits)).lastExitWallMs]).toEqual([sinceWallMs, sinceWallMs])
})
