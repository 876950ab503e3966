import { expect, test } from 'vitest'
import { ROLE_FILE, version } from '../room.js'
import { Service } from '../service.js'
import { open, roleFile } from './deployed.js'

const withArtefact = (program: string) => roleFile(program, 3, `, artefact: { from: ${program}.tar.gz }`)

test('a new program starts with its new config, and the old program never gets it', async () => {
  const { fleet, hosts, room, hostOf, state, reach, pairs, step } = await open()
  let arrive: () => void
  const download = new Promise<void>((resolve) => {
    arrive = resolve
  })
  hosts[1].fetch = () => download
  await fleet.apply(version(2, withArtefact('v2')))
  await fleet.pass(2_000)
  expect([step(), state()]).toEqual([0, 'v1:1 v1:1 v1:1'])
  arrive()
  await fleet.until('step 1', () => step() === 1)
  room(1).service.exit()
  await reach('v2:2 v1:1 v1:1')
  // The two rooms of the last step restart in any order.
  await fleet.until('the next restart', () => [1, 2].some((at) => room(at)?.program === 'v2'))
  const last = room(1)?.program === 'v2' ? 2 : 1
  const cutOff = hostOf(last)
  cutOff.isCutOff = true
  expect([await fleet.rolloutsEnded(), state()]).toEqual(['done', last === 2 ? 'v2:2 v2:2 v1:1' : 'v2:2 v1:1 v2:2'])
  cutOff.isCutOff = false
  await reach('v2:2 v2:2 v2:2')
  expect(pairs()).toEqual(['v1:1', 'v2:2'])
})

test('after a bad program the next one waits for its held config, and comes with it', async () => {
  const { fleet, reach, pairs } = await open()
  await fleet.apply(version(2, roleFile('v2-crashes')))
  expect(await fleet.rolloutsEnded()).toMatch(/^reverted room-0: exited twice/)
  await reach('v1:1 v1:1 v1:1')
  const next = await fleet.apply(version(2, roleFile('v3')), { release: ['_keeper/roles/push/room', 'push/common'] })
  expect(fleet.record('pending', next.parked.id).guards).toMatchObject([{ kind: 'hold', behind: 'push/room' }])
  await fleet.ask('configs', 'Release', { name: 'push/room' })
  await reach('v3:2 v1:1 v1:1')
  expect(pairs()).toEqual(['v1:1', 'v3:2'])
})

test('a process that still runs a program gets its config when the program comes again', async () => {
  const { fleet, room, reach } = await open()
  const { changeSet, deltas } = await fleet.apply(version(2, roleFile('v2')))
  await reach('v2:2 v1:1 v1:1')
  const first = room(0)
  await fleet.ask('operations', 'SetPaused', { paused: true })
  await fleet.ask('changes', 'Undo', { changeSet })
  await reach('v2:1 v1:1 v1:1')
  await fleet.apply(version(2, roleFile('v2')), { release: deltas.map(({ name }) => name) })
  await fleet.ask('operations', 'SetPaused', { paused: false })
  await reach('v2:2 v1:1 v1:1')
  expect([await fleet.rolloutsEnded(), first.seen]).toEqual(['done', [2, 1, 2]])
})

test('a wrong sum ends a rollout before any process stops, and the access file stays', async () => {
  const { fleet, hosts, all, step } = await open()
  const access = '- { who: "token:*", may: [all] }'
  hosts[2].fetch = () => Promise.reject(new Error('wrong sum'))
  await fleet.apply({ ...version(1, withArtefact('v2')), '_keeper/access.yaml': access })
  expect([await fleet.rolloutsEnded(), step(), all.length]).toEqual([
    expect.stringMatching(/^reverted.*h2.*wrong sum/),
    0,
    3,
  ])
  expect(fleet.record('config', '_keeper/access').variants).toHaveLength(1)
})

test('without `rollout` a program goes to one process for ten minutes, and fewer processes need approval', async () => {
  const { fleet } = await open()
  const plan = (text: string) => fleet.apply(version(1, text), { dryRun: true })
  expect((await plan('deploy: { count: 3, command: [room, v2] }')).rollouts).toMatchObject([
    {
      steps: [{ instances: ['room-0'] }, { instances: ['room-1', 'room-2'] }],
      watchMs: 600_000,
      restarts: 3,
      restartsAtOnce: 1,
    },
  ])
  expect((await plan(roleFile('v1', 4))).rollouts).toEqual([])
  for (const text of [roleFile('v1', 2), 'drain: 1s']) {
    const { parked } = await fleet.apply(version(1, text))
    expect(fleet.record('pending', parked.id).guards).toMatchObject([{ kind: 'removes' }])
  }
})

test('a plan counts no restart for an instance that runs no program', async () => {
  const { fleet } = await open()
  await fleet.ask('operations', 'SetStopped', { target: 'room-2', stopped: true })
  await fleet.pass(20_000)
  const { rollouts } = await fleet.apply(version(1, roleFile('v2')), { dryRun: true })
  expect(rollouts).toMatchObject([{ restarts: 2 }])
})

test('a program that is approved beside a rollout keeps its config from the old one, too', async () => {
  const { fleet, reach, pairs } = await open()
  await fleet.apply({ ...version(1, roleFile('v1')), 'push/common.json': '{"n":2}' })
  const { parked } = await fleet.apply(version(2, roleFile('v2')))
  await fleet.ask('control', 'Approve', { id: parked.id })
  await reach('v2:2 v2:2 v2:2')
  expect([await fleet.rolloutsEnded(), pairs()]).toEqual(['done', ['v1:1', 'v2:2']])
})

test.each([
  [0, 1],
  [2, 3],
  [4, 15],
])('a program that dies late on the host of room-%i reaches %i of 30 rooms, and goes back', async (victim, reached) => {
  const file = (program: string) =>
    `rollout: { steps: [1, 10%, 50%], watch: 10s }\ndeploy: { count: 30, command: [room, ${program}] }`
  let badHost: unknown
  const onStart = ({ program, service }) => {
    if (program === 'v2' && service.computer === badHost) service.clock.setTimer(4_000, () => service.exit(1))
  }
  const { fleet, all, hostOf } = await open(file('v1'), { hosts: 10, count: 30, onStart })
  badHost = hostOf(victim)
  await fleet.apply({ ...version(1, ''), [ROLE_FILE]: file('v2') })
  expect(await fleet.rolloutsEnded()).toMatch(/^reverted .* exited twice/)
  expect(new Set(all.filter(({ program }) => program === 'v2').map(({ name }) => name)).size).toBe(reached)
})

test('a process that lost its name to a process that is dead already is started again', async () => {
  const { fleet, hosts, room, hostOf } = await open()
  const [fenced, computer] = [room(0), hostOf(0)]
  hosts.find((host) => host.computer === computer).agent.pause(500)
  const namesake = new Service(computer, 'room-0')
  await fleet.awaited(namesake.join({ cluster: 'push', role: 'room', instance: 'room-0', ttlMs: 3_000 }))
  namesake.exit()
  await fleet.until('a new room-0', () => room(0) && room(0) !== fenced, 20_000)
  expect(fenced.service.isAlive).toBe(false)
})
