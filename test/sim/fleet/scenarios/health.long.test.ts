import { describe, expect, test } from 'vitest'
import { configsRead } from '../../../../keeper/src/model/records/process.js'
import { ROLE_FILE, version } from '../room.js'
import { open, roleFile } from './deployed.js'
import { backUp } from './scene.js'

const FOR_EVER = 86_400_000
const file = (program, count = 3, { watch = '10s', more = '', steps = '[1]' } = {}) =>
  `rollout: { steps: ${steps}, watch: ${watch} }\ndeploy: { count: ${count}, command: [room, ${program}]${more} }`
const release = (fleet, text) => fleet.apply({ ...version(1, ''), [ROLE_FILE]: text })
const reached = (all, program) => [...new Set(all.filter((one) => one.program === program).map(({ name }) => name))]
const rolloutOf = async (fleet) => (await fleet.ask('rollouts', 'List', {}))[0].rollouts[0]
const listOf = async (fleet) => (await fleet.ask('operations', 'List', { target: 'push/room' }))[0].processes
const healthOf = async (fleet) =>
  (await listOf(fleet))
    .sort((a, b) => a.name.localeCompare(b.name))
    .map(({ health }) => health.cause || health.state)
    .join(' ')
const later = ({ service }, ms, act) => service.clock.setTimer(ms, () => act(service))
const hang = (service) => service.pause(FOR_EVER)
const crash = (service) => service.exit(1)

test('the final state of a name that crashes again and again is its newest, and always names its configs', async () => {
  const { fleet, all } = await open(file('v1'), { onStart: (room) => later(room, 1_500, crash) })
  const finals = () => fleet.records('lastword').map(({ record }) => record)
  await fleet.until('the first crashes', () => finals().filter(({ applied }) => applied['push/room']).length === 3)
  const seen = finals().map(({ identity }) => [identity.incarnation])
  await fleet.until('four more crashes of each', () => {
    for (const [at, final] of finals().entries()) {
      expect(configsRead(final)).toContain('push/room')
      expect(seen[at].slice(0, -1)).not.toContain(final.identity.incarnation)
      if (seen[at].at(-1) !== final.identity.incarnation) seen[at].push(final.identity.incarnation)
    }
    return all.length >= 15
  })
})

describe('a rollout', () => {
  test.each([2_000, 9_000])('of a version that hangs after %i ms reaches one of 30, and goes back', async (ms) => {
    const onStart = (room) => room.program === 'v2' && later(room, ms, hang)
    const { fleet, all, reach } = await open(file('v1', 30), { hosts: 10, count: 30, onStart })
    await release(fleet, file('v2', 30))
    expect(await fleet.rolloutsEnded()).toMatch(/^reverted room-0: pid \d+ lives, but its session ran out/)
    expect(reached(all, 'v2')).toEqual(['room-0'])
    await reach('v1:1 v1:1 v1:1')
  })

  test('of a version that hangs goes back before a short restartAfter hides it', async () => {
    const more = ', restartAfter: 1s'
    const onStart = (room) => room.program === 'v2' && later(room, 2_000, hang)
    const { fleet } = await open(file('v1', 3, { more }), { onStart })
    await release(fleet, file('v2', 3, { more }))
    expect(await fleet.rolloutsEnded()).toMatch(/^reverted room-0: pid/)
  })

  test('of another command that hangs before it joins goes back, though it lives', async () => {
    const { fleet, all } = await open(file('v1'), { onStart: (room) => room.program === 'v2' && hang(room.service) })
    await release(fleet, file('v2'))
    expect(await fleet.rolloutsEnded()).toMatch(/^reverted room-0: it has not joined within 60 s/)
    expect(reached(all, 'v2')).toEqual(['room-0'])
  })

  test('of a version that hangs before it joins keeps away in a step of two', async () => {
    const { fleet, all } = await open(file('v1'), { onStart: (room) => room.program === 'v2' && hang(room.service) })
    await release(fleet, file('v2', 3, { steps: '[2]' }))
    expect(await fleet.rolloutsEnded()).toMatch(/^reverted room-0: it has not joined/)
    expect(reached(all, 'v2')).toEqual(['room-0'])
  })

  test('halts at a process that was sick in another way, and goes back when a healthy one may try it', async () => {
    const { fleet, all, room } = await open(file('v1'))
    hang(room(2).service)
    await fleet.pass(30_000)
    await release(fleet, file('v2-crashes'))
    await fleet.pass(45_000)
    expect((await rolloutOf(fleet)).verdict).toMatchObject({ state: 'inconclusive', cause: 'blocked' })
    expect(reached(all, 'v2-crashes')).toEqual(['room-2'])
    await release(fleet, `away: 2\n${file('v2-crashes')}`)
    expect(await fleet.rolloutsEnded()).toMatch(/^reverted room-0: exited twice/)
  })

  test.each([
    ['passes a chronic case in a role of ten', '', 10],
    ['keeps a stated away', 'away: 1\n', 1],
  ])('%s', async (_, away, count) => {
    let isBroken = false
    const onStart = (room) => isBroken && room.name === 'room-2' && later(room, 300, crash)
    const { fleet, all, room } = await open(away + file('v1', 10), { count: 10, onStart })
    isBroken = true
    crash(room(2).service)
    await fleet.pass(20_000)
    await release(fleet, away + file('v2', 10))
    await fleet.pass(70_000)
    expect(reached(all, 'v2')).toHaveLength(count)
  })

  test('of a bad version goes back, though one of two unchanged processes hangs by chance', async () => {
    const { fleet, room, reach } = await open(file('v1'), {
      onStart: (one) => one.program === 'v2' && later(one, 2_000, hang),
    })
    await release(fleet, file('v2'))
    await reach('v2:1 v1:1 v1:1')
    hang(room(2).service)
    expect(await fleet.rolloutsEnded()).toMatch(/^reverted room-0: pid/)
  })

  test('does not go back for the exits of a program that found no keeper', async () => {
    const { fleet, all } = await open(`start: 15s\n${file('v1')}`)
    await release(fleet, `start: 15s\n${file('v2')}`)
    await fleet.until('the new program', () => reached(all, 'v2').length > 0)
    const { computer } = all.at(-1).service
    for (const process of fleet.keepers.processes) process.pause(60_000)
    for (const _ of [1, 2, 3]) {
      await fleet.pass(15_000)
      for (const { service, program } of all) if (program === 'v2' && service.computer === computer) crash(service)
    }
    expect([await fleet.rolloutsEnded(200_000), all.filter(({ name }) => name === 'room-0').length > 3]).toEqual([
      'done',
      true,
    ])
  })

  test('of a config goes back for a process that had no session when it was published', async () => {
    const text = file('v1')
    let boots = 0
    const onStart = (one) => one.name === 'room-1' && ++boots === 2 && one.service.pause(3_000)
    const { fleet, room } = await open(text, { onStart })
    crash(room(1).service)
    await fleet.until('the end of its session', () => !fleet.record('instance', 'push/room/room-1'))
    await fleet.apply(version(2, text, { refusedBy: ['room-1'] }))
    expect(fleet.rollouts[0].record.roles[0].turns.flat()).toContain('room-1')
    await fleet.until('the last step', () => fleet.rollouts[0].record.roles[0].step === 2)
    expect(await fleet.rolloutsEnded()).toMatch(/^reverted room-1/)
  })

  test('of a config that hangs a process goes back, and the process is restarted only by restartAfter', async () => {
    const text = file('v1', 3, { more: ', restartAfter: 30s' })
    const { fleet, room, reach } = await open(text)
    const first = room(0)
    first.onValue = (n) => n === 2 && later(first, 1_000, hang)
    await fleet.apply(version(2, text))
    expect(await fleet.rolloutsEnded()).toMatch(/^reverted room-0: pid/)
    expect([first.service.isAlive, await healthOf(fleet)]).toEqual([true, 'hung healthy healthy'])
    await reach('v1:1 v1:1 v1:1')
    expect(first.service.isAlive).toBe(false)
  })

  test.each([
    ['before it is published', '[1]'],
    ['outside the labels of the step', '[instance=room-0]'],
  ])('cures a process first that broke %s', async (_, steps) => {
    let isBroken = false
    const onStart = (room) => isBroken && room.program === 'v1' && room.name === 'room-2' && later(room, 300, crash)
    const { fleet, all, room } = await open(file('v1'), { onStart })
    isBroken = true
    crash(room(2).service)
    await fleet.pass(20_000)
    expect(await healthOf(fleet)).toBe('healthy healthy crashing')
    await release(fleet, file('v2', 3, { steps }))
    expect([await fleet.rolloutsEnded(), reached(all, 'v2')[0]]).toEqual(['done', 'room-2'])
  })

  test('that cures nothing takes no healthy process beyond away, and says so', async () => {
    let isBroken = false
    const onStart = (room) => isBroken && room.name === 'room-2' && later(room, 300, crash)
    const { fleet, all, room } = await open(file('v1'), { onStart })
    isBroken = true
    crash(room(2).service)
    await fleet.pass(20_000)
    await release(fleet, file('v2'))
    await fleet.pass(90_000)
    const { state, waitsFor, blockedMs, verdict } = await rolloutOf(fleet)
    expect([state, reached(all, 'v2')]).toEqual(['running', ['room-2']])
    expect(waitsFor).toMatch(/^room-0: waits for room-2 to be up \(away: 1\)/)
    expect(verdict).toMatchObject({
      changed: 1,
      changedWell: 0,
      unchanged: 2,
      unchangedWell: 2,
      sickBefore: ['room-2'],
    })
    expect(blockedMs).toBeGreaterThan(30_000)
    isBroken = false
    expect(await fleet.rolloutsEnded(200_000)).toBe('done')
  })

  test('halts if nothing runs with it or without, and goes on when evidence comes', async () => {
    let isBroken = false
    const { fleet, room } = await open(file('v1'), { onStart: (one) => isBroken && later(one, 300, crash) })
    isBroken = true
    for (const at of [0, 1, 2]) crash(room(at).service)
    await fleet.pass(20_000)
    await release(fleet, file('v2'))
    await fleet.pass(60_000)
    expect((await rolloutOf(fleet)).verdict).toMatchObject({ state: 'inconclusive', cause: 'no-evidence' })
    isBroken = false
    expect(await fleet.rolloutsEnded()).toBe('done')
  })

  test('waits while unchanged processes fail alike, and goes on when they are back', async () => {
    const { fleet, all, room, reach } = await open(file('v1', 3, { watch: '20s' }))
    await release(fleet, file('v2', 3, { watch: '20s' }))
    await reach('v2:1 v1:1 v1:1')
    for (const at of [0, 1, 2]) later(room(at), 1_000 + 1_500 * at, (service) => service.pause(60_000))
    await fleet.pass(50_000)
    expect((await rolloutOf(fleet)).waitsFor).toMatch(/^room-1, room-2 without the change fail, too/)
    expect(reached(all, 'v2')).toEqual(['room-0'])
    expect(await fleet.rolloutsEnded()).toBe('done')
  })

  test('names the stopped process that it waits for', async () => {
    const { fleet, state } = await open(file('v1'))
    await fleet.ask('operations', 'SetStopped', { target: 'room-2', stopped: true, author: 'ops', reason: 'it leaks' })
    await fleet.until('the stop', () => state().endsWith('undefined'))
    await release(fleet, file('v2'))
    await fleet.pass(5_000)
    expect(await rolloutOf(fleet)).toMatchObject({
      waitsFor: expect.stringContaining('room-2 is stopped by ops: it leaks · keeper start room-2'),
      blockedMs: expect.toSatisfy((ms) => ms > 0),
    })
  })

  test('is not done while no process can run it', async () => {
    const { fleet, hosts } = await open(file('v1', 2), { hosts: 2, count: 2 })
    for (const { computer } of hosts) computer.isCutOff = true
    await fleet.pass(10_000)
    await release(fleet, file('v2', 2))
    await fleet.pass(60_000)
    expect(await rolloutOf(fleet)).toMatchObject({ state: 'running', braked: true })
    for (const { computer } of hosts) computer.isCutOff = false
    expect(await fleet.rolloutsEnded()).toBe('done')
  })
})

test('a config that cures a crash loop does not wait for the backoff', async () => {
  const text = 'takeBack: false\ndeploy: { count: 3, command: [room, v1] }'
  const onStart = (room) => {
    room.onValue = (n) => n === 2 && later(room, 300, crash)
  }
  const { fleet, state } = await open(text, { onStart })
  await fleet.apply(version(2, text))
  await fleet.until('the longest backoff', () => fleet.record('run', 'push/room/room-0')?.restarts === 9, 300_000)
  await fleet.apply(version(3, text))
  await fleet.until('the cure', () => state() === 'v1:3 v1:3 v1:3', 5_000)
})

describe('a restore', () => {
  const resume = (fleet) => fleet.ask('operations', 'SetPaused', { paused: false })

  test('stops no process that has restarted or moved since the snapshot', async () => {
    const { fleet, all, hostOf, state } = await open()
    const restored = await backUp(fleet)
    await fleet.ask('deploy', 'Restart', { target: 'push/room' })
    await fleet.ask('deploy', 'ChangeHost', { name: hostOf(0).name, action: 'drain' })
    await fleet.pass(20_000)
    const started = all.length
    await restored()
    expect([all.length, state(), await healthOf(fleet)]).toEqual([started, 'v1:1 v1:1 v1:1', 'healthy healthy healthy'])
    expect(fleet.record('paused', 'restore')).toBeUndefined()
  })

  test('leaves a newer program its configs until control is resumed, and then changes one at a time', async () => {
    const { fleet, state, reach, pairs } = await open()
    const restored = await backUp(fleet)
    await fleet.apply(version(2, roleFile('v2')))
    await fleet.rolloutsEnded()
    await restored()
    // Each process says hello again, at another keeper.
    for (const process of fleet.keepers.processes) {
      process.crash('kill')
      await fleet.pass(10_000)
    }
    expect(state()).toBe('v2:2 v2:2 v2:2')
    expect((await listOf(fleet))[0].placement.reason).toContain('keeper control lift-brakes')
    expect(fleet.records('problem').flatMap(({ record }) => (record.endedMs ? [] : record.kind))).toEqual(['restored'])
    await resume(fleet)
    await reach('v1:1 v2:2 v2:2')
    await reach('v1:1 v1:1 v2:2')
    await reach('v1:1 v1:1 v1:1')
    expect(pairs()).toEqual(['v1:1', 'v2:2'])
  })

  test('restarts nothing when the newer program is published again, and its configs change again', async () => {
    const { fleet, all, reach } = await open()
    const restored = await backUp(fleet)
    await fleet.apply(version(2, roleFile('v2')))
    await fleet.rolloutsEnded()
    const started = all.length
    await restored()
    await fleet.apply(version(2, roleFile('v2')))
    expect([await fleet.rolloutsEnded(), fleet.record('paused', 'restore')]).toEqual(['done', undefined])
    await fleet.apply(version(3, roleFile('v2')))
    await reach('v2:3 v2:3 v2:3')
    expect(all.length).toBe(started)
  })

  test('lists the processes that the snapshot does not know, and `keeper stop` ends them', async () => {
    const onStart = (room) => room.name === 'fresh-0' && Object.assign(room, { follow: async () => {} })
    const { fleet, all } = await open(undefined, { onStart })
    const restored = await backUp(fleet)
    await fleet.apply({
      ...version(1, roleFile('v1', 4)),
      '_keeper/roles/push/fresh.yaml': 'deploy: { command: [room, v1] }',
    })
    await fleet.pass(20_000)
    await restored()
    const alive = () => all.filter(({ service, name }) => service.isAlive && /room-3|fresh/.test(name)).length
    const [{ processes }] = await fleet.ask('operations', 'List', {})
    const named = processes.filter(({ name, placement }) => placement?.reason.includes(`keeper stop ${name}`))
    expect([named.map(({ name }) => name).sort(), alive()]).toEqual([['fresh-0', 'room-3'], 2])
    for (const { name } of named) await fleet.ask('operations', 'SetStopped', { target: name, stopped: true })
    await fleet.until('their end', () => alive() === 0 && !fleet.record('paused', 'restore'))
  })

  test('starts a name that has ended since the snapshot', async () => {
    const { fleet, state, reach } = await open()
    const restored = await backUp(fleet)
    const { parked } = await fleet.apply(version(1, roleFile('v1', 2)))
    await fleet.ask('control', 'Approve', { id: parked.id })
    await reach('v1:1 v1:1 undefined:undefined')
    await fleet.pass(5_000)
    await restored()
    expect(state()).toBe('v1:1 v1:1 v1:1')
  })
})

describe('the way back beside a process that fell sick meanwhile', () => {
  /** Version 2 runs on two rooms, and the last room has hung since. */
  async function goBack(count, { away = '', onStart = (_room) => {} } = {}) {
    const scene = await open(away + file('v1', count), { count, onStart })
    const { fleet, room } = scene
    const { changeSet } = await release(fleet, away + file('v2', count, { watch: '10m', steps: '[2]' }))
    await fleet.until('the canaries', () => [0, 1].every((at) => room(at)?.program === 'v2'))
    hang(room(count - 1).service)
    await fleet.pass(30_000)
    await fleet.ask('changes', 'Undo', { changeSet })
    await fleet.pass(60_000)
    const [{ problems }] = await fleet.ask('problems', 'List', {})
    const canaries = [0, 1].map((at) => room(at)?.program)
    return { canaries, stuck: problems.filter(({ kind }) => kind === 'rollout-stuck') }
  }

  test.each([5, 12])('restarts the canaries of a role of %i', async (count) => {
    expect(await goBack(count)).toEqual({ canaries: ['v1', 'v1'], stuck: [] })
  })

  test.each([
    ['half of the role would be missing', 4, ''],
    ['the role states its budget', 5, 'away: 1\n'],
  ])('is a problem if %s', async (_, count, away) => {
    expect(await goBack(count, { away })).toMatchObject({
      canaries: ['v2', 'v2'],
      stuck: [{ title: expect.stringContaining('still run a change that was taken back'), suspects: [] }],
    })
  })

  test('stops at a process that fails with the old version', async () => {
    let hasRunNew = false
    const onStart = (room) => {
      hasRunNew ||= room.program === 'v2'
      if (hasRunNew && room.program === 'v1') later(room, 0, crash)
    }
    expect((await goBack(12, { onStart })).canaries).toEqual([undefined, 'v2'])
  })
})
