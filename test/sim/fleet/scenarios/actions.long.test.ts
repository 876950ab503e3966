import { expect, test } from 'vitest'
import { limits } from '../../../../keeper/src/base/limits.js'
import { readOpenVerdicts } from '../../../../keeper/src/model/verdict/stored.js'
import { open as openDeployed } from './deployed.js'

/** Three rooms on three hosts. From now on, a room for which `scene.crashes` is true exits just after its start. */
async function open(more = '') {
  const scene = { crashes: (_room) => false }
  const onStart = (room) => {
    if (scene.crashes(room)) room.service.clock.setTimer(500, () => room.service.exit(7))
  }
  const deployed = await openDeployed(`${more}deploy: { count: 3, command: [room, v1] }`, { onStart })
  const { fleet } = deployed
  await fleet.until('the first verdict', () => readOpenVerdicts(fleet.store).length === 0)
  const view = async ([{ verdictRevision }]) => (await fleet.ask('deploy', 'Action', { revision: verdictRevision }))[0]
  return Object.assign(scene, deployed, {
    view,
    restart: (target = 'push/room', watchMs = 0) => fleet.ask('deploy', 'Restart', { target, watchMs }),
    drain: (name) => fleet.ask('deploy', 'ChangeHost', { name, action: 'drain' }),
    async ended(answer, withinMs = 60_000) {
      await fleet.until('the verdict', () => readOpenVerdicts(fleet.store).length === 0, withinMs)
      return view(answer)
    },
  })
}

async function sicken(scene, name) {
  scene.crashes = (room) => room.name === name
  scene.all.findLast((room) => room.name === name).service.exit(7)
  await scene.fleet.pass(30_000)
}

test('a restart is good soon after its last process is up, and not before', async () => {
  const { fleet, all, restart, view, ended, reach } = await open()
  const answer = await restart()
  await fleet.until('the last start', () => all.length === 6)
  expect((await view(answer)).verdict.state).toBe('pending')
  await reach('v1:1 v1:1 v1:1')
  expect(await ended(answer, limits.waitSteadyMs + 2_000)).toMatchObject({
    verdict: { state: 'good', cause: 'proven', changedWell: 3 },
    unfinished: [],
  })
})

test.each(['restart', 'drain'])('a %s is bad if a process keeps exiting, and nothing goes back', async (kind) => {
  const scene = await open()
  const host = scene.hostOf(0).name
  scene.crashes = () => true
  const answer = await (kind === 'restart' ? scene.restart() : scene.drain(host))
  const { verdict } = await scene.ended(answer)
  expect(verdict).toMatchObject({ state: 'bad', fate: 'stays', reason: expect.stringContaining('exit code 7') })
  scene.crashes = () => false
  await scene.fleet.pass(120_000)
  expect([scene.state(), (await scene.view(answer)).verdict.state]).toEqual(['v1:1 v1:1 v1:1', 'bad'])
})

test.each([
  [1, 'good'],
  [2, 'bad'],
])('%i exits during a long watch make a restart %s', async (exits, state) => {
  const { fleet, all, room, restart, view, ended, reach } = await open()
  const answer = await restart('push/room', 120_000)
  await fleet.until('the last start', () => all.length === 6)
  for (let exit = 0; exit < exits; exit++) {
    await reach('v1:1 v1:1 v1:1')
    await fleet.pass(20_000)
    expect((await view(answer)).verdict.state).toBe('pending')
    room(0).service.exit(7)
  }
  expect((await ended(answer, 150_000)).verdict.state).toBe(state)
})

test('a process that was sick before is named, and fails neither a restart nor a drain', async () => {
  const scene = await open('away: 2\n')
  await sicken(scene, 'room-1')
  const good = { verdict: { state: 'good' }, sick: [{ name: 'room-1' }], unfinished: [] }
  expect(await scene.ended(await scene.restart())).toMatchObject(good)
  const { host } = scene.fleet.record('placement', 'push/room/room-1')
  expect(await scene.ended(await scene.drain(host))).toMatchObject(good)
})

test('the restart of a sick process alone is inconclusive, unless it is the cure', async () => {
  const scene = await open()
  await sicken(scene, 'room-1')
  expect((await scene.ended(await scene.restart('room-1'))).verdict.state).toBe('inconclusive')
  scene.crashes = () => false
  expect((await scene.ended(await scene.restart('room-1'))).verdict.state).toBe('good')
})

test('a restart that a sick process blocks is inconclusive', async () => {
  const scene = await open()
  await sicken(scene, 'room-1')
  const { verdict, unfinished } = await scene.ended(await scene.restart(), 120_000)
  expect([verdict.state, unfinished.map(({ name }) => name)]).toEqual(['inconclusive', ['room-0', 'room-2']])
})

test('a drain that cannot go on ends at its deadline', async () => {
  const { fleet, drain, ended, hostOf } = await open()
  await fleet.ask('operations', 'SetPaused', { paused: true })
  expect(await ended(await drain(hostOf(0).name), 600_000)).toMatchObject({
    verdict: { state: 'inconclusive', cause: 'overdue' },
    unfinished: [{ name: 'room-0' }],
  })
})

test('a standby counts as up', async () => {
  const scene = await openDeployed('slots: 1\ndeploy: { count: 3, command: [room, v1] }', { count: 1 })
  const { fleet } = scene
  const standby = [0, 1, 2].find((at) => !scene.room(at))
  const [{ verdictRevision }] = await fleet.ask('deploy', 'Restart', { target: `room-${standby}` })
  await fleet.pass(10_000)
  expect((await fleet.ask('deploy', 'Action', { revision: verdictRevision }))[0].verdict.state).toBe('good')
})
