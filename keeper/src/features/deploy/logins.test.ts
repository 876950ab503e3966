import { expect, test } from 'vitest'
import { systemClock } from '../../base/clock.js'
import { bySystem, transact } from '../../runtime/transact.js'
import { SharedLog } from '../../session/testing/shared-log.js'
import { loginFor } from './logins.js'

const artefact = { from: 'https://127.0.0.1/room.tgz', login: 'ci:${secret:ci}' }
const stolen = { ...artefact, login: '${secret:database}' }

test.each([
  ['a host that fits the role', 'fits', artefact, true],
  ['a drained host that still runs it', 'runs', artefact, true],
  ['a host that the access file keeps the role off', 'fits', artefact, false, false],
  ['a host of other labels', 'other', artefact, false],
  ['an unknown host', 'absent', artefact, false],
  ['a host that names another secret, as its placement does', 'runs', stolen, false],
  ['a host that names no login', 'fits', { from: artefact.from }, false],
])('%s gets a login only if it may run the role', async (_name, host, asked, isGiven, mayRun = true) => {
  const [member] = new SharedLog(systemClock, ['n1']).members
  const actor = { member, clock: systemClock }
  await transact(actor, bySystem, (tx) => {
    tx.set('config', '_keeper/roles/push/room', { v: 1, name: '_keeper/roles/push/room', variants: [{ hash: 'role' }] })
    tx.set('host', 'fits', { v: 1, labels: { team: 'push' } })
    tx.set('host', 'other', { v: 1, labels: { team: 'billing' } })
    tx.set('host', 'runs', { v: 1, labels: { team: 'push' }, drained: {} })
    tx.set('placement', 'push/room/room-0', { v: 1, host: 'runs', program: { artefact: stolen } })
  })
  const deploy = { command: ['room'], artefact, place: { hosts: { team: 'push' } } }
  member.store.blob = () => Buffer.from(JSON.stringify({ deploy }))
  const answer = await loginFor(
    { member, fillSecrets: (text) => `filled ${text}` },
    { host, mayRun: () => mayRun },
    asked,
  )
  expect(answer.login).toBe(isGiven ? `filled ${artefact.login}` : undefined)
})
