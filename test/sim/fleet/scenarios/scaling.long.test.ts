import { expect, test } from 'vitest'
import { ROLE_FILE, version } from '../room.js'
import { open } from './deployed.js'

const NAME = '_keeper/roles/push/room'
const file = (program, count, more = '') =>
  `rollout: { watch: 10s }\ndeploy: { count: ${count}, command: [room, ${program}]${more} }`

/** Three rooms, of which the first has the new program and config. */
async function midRollout() {
  const scene = await open(file('v1', 3))
  const { fleet, room, reach } = scene
  const { changeSet } = await fleet.apply(version(2, file('v2', 3)))
  await reach('v2:2 v1:1 v1:1')
  const all = () =>
    [0, 1, 2, 3, 4].flatMap((at) => (room(at) ? `${room(at).program}:${room(at).value?.own}` : [])).join(' ')
  return { ...scene, changeSet, reach: (wanted) => fleet.until(wanted, () => all() === wanted) }
}

test('a higher count holds at once, and the added names get the new program with the last step', async () => {
  const { fleet, reach, step, pairs, all } = await midRollout()
  const applied = await fleet.apply(version(2, file('v2', 5)))
  expect([applied.parked, applied.rollouts]).toEqual([null, []])
  await reach('v2:2 v1:1 v1:1 v1:1 v1:1')
  expect(step()).toBe(1)
  expect(await fleet.rolloutsEnded()).toBe('done')
  await reach('v2:2 v2:2 v2:2 v2:2 v2:2')
  expect([pairs(), all.length]).toEqual([['v1:1', 'v2:2'], 10])
  // Otherwise three silent ones would read as if none had the change.
  expect(fleet.rollouts[0].record.roles[0].processes).toBe(5)
})

test('a rollout that goes back by itself keeps the higher count', async () => {
  const { fleet, reach, room } = await midRollout()
  await fleet.apply(version(2, file('v2', 4)))
  await fleet.apply(version(2, file('v2', 5, ', restartAfter: 1m')))
  for (const _ of [1, 2]) {
    const failing = room(0)
    failing.service.exit(1)
    await fleet.until('the next process', () => room(0) && room(0) !== failing)
  }
  expect(await fleet.rolloutsEnded()).toMatch(/^reverted/)
  await reach('v1:1 v1:1 v1:1 v1:1 v1:1')
  expect(fleet.config(NAME).deploy).toEqual({ command: ['room', 'v1'], count: 5, restartAfter: 60_000 })
})

test('the undo of a count leaves the rollout on its way, and a smaller count waits only for its approval', async () => {
  const { fleet, reach, step } = await midRollout()
  const { changeSet } = await fleet.apply(version(2, file('v2', 4)))
  const [undone] = await fleet.ask('changes', 'Undo', { changeSet })
  await fleet.ask('control', 'Approve', { id: undone.parked.id })
  const smaller = await fleet.apply(version(2, file('v2', 2)), { release: [NAME] })
  expect(smaller.parked.guards).toEqual(['lowers the count of push/room from 3 to 2'])
  await fleet.ask('control', 'Approve', { id: smaller.parked.id })
  await reach('v2:2 v1:1')
  expect(step()).toBe(1)
  expect(await fleet.rolloutsEnded()).toBe('done')
  await reach('v2:2 v2:2')
  expect(fleet.rollouts[0].record.roles[0]).toMatchObject({ processes: 2, silent: 0 })
})

test('the other operating keys hold at once, and a key of the program waits', async () => {
  const { fleet, step, changeSet, reach } = await midRollout()
  const operated = `away: 2\nstop: 5s\n${file('v2', 3, ', place: { apart: [host] }, logs: { keep: 9 }')}`
  expect(await fleet.apply(version(2, operated))).toMatchObject({ changed: true, parked: null })
  const waiting = await fleet.apply(version(2, file('v2', 4, ', env: { A: 1 }')))
  expect([waiting.parked.guards, step()]).toMatchObject([[expect.stringContaining('waits for the end')], 1])
  await fleet.ask('changes', 'Undo', { changeSet })
  await reach('v1:1 v1:1 v1:1')
  expect(fleet.config(NAME)).toMatchObject({ away: 2, stop: 5_000, deploy: { count: 3, logs: { keep: 9 } } })
})

test('a count holds at once during a rollout of configs alone', async () => {
  const { fleet, room, reach, step } = await open(file('v1', 3))
  await fleet.apply(version(2, file('v1', 3)))
  await reach('v1:2 v1:1 v1:1')
  await fleet.apply({ ...version(2, ''), [ROLE_FILE]: file('v1', 4) })
  await fleet.until('room-3', () => room(3)?.value)
  expect([room(3).value.own, step(), fleet.rollouts.length]).toEqual([1, 1, 1])
})
