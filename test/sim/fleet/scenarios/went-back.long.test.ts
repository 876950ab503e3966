/** Deployed processes after the keepers' history went back. */

import { expect, test } from 'vitest'
import { rollBack } from '../../archivist.js'
import { version } from '../room.js'
import { open, roleFile } from './deployed.js'
import { backUp } from './scene.js'

const problemsOf = (fleet) => fleet.records('problem').flatMap(({ record }) => (record.endedMs ? [] : record.kind))

test('processes that have restarted since run on, and follow the next publish', async () => {
  const { fleet, all, room, reach } = await open()
  const rolledBack = await backUp(fleet, rollBack)
  await fleet.ask('deploy', 'Restart', { target: 'push/room/room-0' })
  room(1).service.exit(1)
  await fleet.pass(20_000)
  const started = all.length
  await rolledBack()
  await fleet.apply(version(2, roleFile('v1')))
  await reach('v1:2 v1:2 v1:2')
  expect([started, all.length]).toEqual([5, 5])
  await fleet.until('no problem', () => problemsOf(fleet).length === 0)
})

test('a newer program and a greater count stay, and their publish restarts nothing', async () => {
  const { fleet, all, state } = await open()
  const rolledBack = await backUp(fleet, rollBack)
  await fleet.apply(version(2, roleFile('v2', 4)))
  await fleet.rolloutsEnded()
  const alive = () => all.filter(({ service }) => service.isAlive)
  const before = alive()
  await rolledBack()
  expect([state(), problemsOf(fleet)]).toEqual(['v2:2 v2:2 v2:2', ['restored', 'went-back']])
  await fleet.apply(version(2, roleFile('v2', 4)))
  expect(await fleet.rolloutsEnded()).toBe('done')
  await fleet.until('no problem', () => problemsOf(fleet).length === 0)
  expect([before.length, alive().every((one, at) => one === before[at])]).toEqual([4, true])
})

test('`keeper control lift-brakes` brings the old program back, one process at a time', async () => {
  const { fleet, reach, pairs } = await open()
  const rolledBack = await backUp(fleet, rollBack)
  await fleet.apply(version(2, roleFile('v2')))
  await fleet.rolloutsEnded()
  await rolledBack()
  await fleet.ask('operations', 'SetPaused', { paused: false })
  for (const state of ['v1:1 v2:2 v2:2', 'v1:1 v1:1 v2:2', 'v1:1 v1:1 v1:1']) await reach(state)
  expect(pairs()).toEqual(['v1:1', 'v2:2'])
})

test.each([
  ['no role file', ''],
  ['no `deploy`', 'rollout: { watch: 1s }'],
])('a role that had %s in the copy is named, and its publish restarts nothing', async (_, firstRoleFile) => {
  const { fleet, all, reach } = await open(firstRoleFile, { count: 0 })
  const rolledBack = await backUp(fleet, rollBack)
  const strays = () => fleet.records('placement').filter(({ record }) => record.stray).length
  await fleet.apply(version(1, roleFile('v1')))
  await reach('v1:1 v1:1 v1:1')
  await rolledBack()
  expect([strays(), problemsOf(fleet)]).toEqual([3, expect.arrayContaining(['restored'])])
  await fleet.apply(version(1, roleFile('v1')))
  await fleet.pass(20_000)
  expect([strays(), all.map(({ service }) => service.isAlive)]).toEqual([0, [true, true, true]])
})
