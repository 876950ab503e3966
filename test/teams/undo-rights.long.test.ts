/** What a client needs to undo a part of a change set, or the change of a secret. */

import { afterAll, beforeAll, expect, test } from 'vitest'
import { openTeams, type Teams, team } from './two-teams.js'

let teams: Teams

const files = (n: number) => ({
  'push/main.yaml': `n: ${n}\npassword: \${secret:push/db}\nold: \${secret:unnamed}`,
  'chat/main.yaml': `n: ${n}`,
})

beforeAll(async () => {
  const onCall = { who: 'token:oncall', may: ['read', 'undo'], on: ['push/'] }
  teams = await openTeams([
    ...team('push', ['secret:push/']),
    ...team('chat'),
    onCall,
    { who: 'token:vault', may: ['write'], on: ['secret:push/'] },
  ])
  for (const name of ['push/db', 'unnamed']) await teams.secret('admin', name, 'one')
  for (const n of [1, 2]) await teams.apply('admin', files(n))
})

afterAll(() => teams.close())

const undo = (token: string, changeSet = '') => teams.call(token, 'changes', 'Undo', { changeSet })
const denied = { code: 'E_PERMISSION' }

test('a team undoes its own config of a shared change set, and learns of no other', async () => {
  const { set } = await teams.call('chat', 'changes', 'FindChangeSet', { changeSet: 'chat/main' })
  expect(set.names).toEqual(['chat/main'])
  const part = (name: string) => teams.call('chat', 'changes', 'UndoPart', { undo: { changeSet: set.id }, name })
  await expect(undo('chat', set.id)).rejects.toMatchObject(denied)
  await expect(part('push/main')).rejects.toMatchObject(denied)
  expect(await part('chat/main')).toMatchObject({ changed: true, deltas: [{ name: 'chat/main' }] })
})

test('a bare undo without the permission on a secret is refused, and takes back no older change', async () => {
  await teams.secret('vault', 'push/db', 'two')
  await expect(undo('oncall')).rejects.toMatchObject({ ...denied, message: expect.stringContaining('secret:push/db') })
  const { sets } = await teams.call('chat', 'control', 'ChangeSets')
  expect(JSON.stringify(sets)).not.toContain('push/db')
  expect(await undo('push')).toMatchObject({ changed: true, secret: { name: 'push/db' } })
})

test('a secret that no line names is undone with the permission on its configs', async () => {
  await teams.secret('admin', 'unnamed', 'two')
  expect(await undo('oncall')).toMatchObject({ changed: true, secret: { name: 'unnamed' } })
})

test('the writer of a secret rolls it out, and learns of no config', async () => {
  await teams.joined('push', 'push/main/main-0')
  const request = { name: 'push/db', value: Buffer.from('three') }
  await expect(teams.call('chat', 'secrets', 'RollOut', request)).rejects.toMatchObject(denied)
  const result = await teams.call('vault', 'secrets', 'RollOut', request)
  expect(result).toMatchObject({ changed: true, deltas: [] })
  expect(JSON.stringify(result)).not.toContain('main')
})

test('a team learns only of its own configs in a change that waves took back', async () => {
  const { changeSet } = await teams.apply('admin', files(3), { release: ['chat/main', 'push/main'] })
  await teams.call('admin', 'changes', 'Undo', { changeSet, takeBackId: '0123456789ab-1' })
  const { wentBack } = await teams.call('chat', 'changes', 'FindChangeSet', { changeSet: 'chat/main' })
  expect(wentBack).toMatchObject({ id: changeSet, names: ['chat/main'] })
})
