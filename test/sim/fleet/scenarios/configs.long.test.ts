import { describe, expect, test } from 'vitest'
import { ROLE_FILE, version } from '../room.js'
import { openScene } from './scene.js'

const quick = 'rollout: { steps: [1, 50%], watch: 1s }'
const slow = 'rollout: { steps: [1], watch: 1h }'

async function open(roleFile: string, count = 4, more = {}, errors?: (own: number) => number) {
  const first = { ...version(1, roleFile), 'push/gate.json': '{"n":1}', ...more }
  const fleet = await openScene(first)
  const rooms = fleet.add(count)
  for (const room of rooms) room.errors = errors && (() => errors(room.value?.own))
  await fleet.join(rooms)
  const values = () => fleet.rooms.map(({ value }) => value?.own ?? '-').join('')
  return {
    fleet,
    rooms,
    values,
    reach: (wanted: string) => fleet.until(wanted, () => values() === wanted),
    apply: (configs: Record<string, number | object>, request = {}) => {
      const texts = Object.entries(configs).map(([name, n]) => [
        `push/${name}.json`,
        JSON.stringify(typeof n === 'number' ? { n } : n),
      ])
      return fleet.apply({ ...first, ...Object.fromEntries(texts) }, request)
    },
    paths: (kind: 'hold' | 'pending') => fleet.records(kind).map(({ path }) => path),
    end: () => fleet.rolloutsEnded(),
  }
}

describe('a rollout', () => {
  test('that 2 of 30 refuse is back everywhere within a second, and held', async () => {
    const { fleet, rooms, apply, reach, paths } = await open(quick, 30)
    await apply({ room: { n: 2, refusedBy: ['room-7', 'room-20'] }, common: 2 })
    await fleet.until('a refusal', () => rooms[7]?.refusedAt)
    await reach('1'.repeat(30))
    expect(fleet.keepers.time.now - (rooms[7]?.refusedAt ?? 0)).toBeLessThan(1_000)
    expect(rooms.filter(({ seen }) => seen.includes(2))).toHaveLength(14)
    expect(paths('hold')).toEqual(['push/common', 'push/room'])
  })

  test('stays with a name that restarts, and goes back at the third end without a word', async () => {
    const { fleet, rooms, apply, reach, values, end } = await open(slow)
    await apply({ room: 2 })
    await reach('2111')
    for (const at of [0, 1, 1, 1, 0]) {
      await fleet.pass(500)
      rooms[at]?.start()
    }
    await fleet.pass(1_000)
    expect(values()).toBe('2111')
    rooms[0]?.start()
    expect(await end()).toBe('reverted room-0: exited 3 times')
  })

  test('goes back when a process that is heard does not apply it in time', async () => {
    const { rooms, apply, end } = await open(`${quick}\nstart: 2s`)
    for (const room of rooms) room.onValue = (own) => own === 2 && new Promise(() => {})
    await apply({ room: 2 })
    expect(await end()).toBe('reverted room-0: did not apply the change within 2 s')
  })

  test.each([
    [0.026, 0.01, 'reverted errors are 2.6 % with the change, 1 % without it'],
    [0.024, 0.01, 'done'],
    [0.05, 0.05, 'done'],
  ])('with errors of %d against %d is %s', async (withIt, without, outcome) => {
    const { apply, end } = await open('rollout: { steps: [1, 50%], watch: 2s }', 4, {}, (own) =>
      own === 2 ? withIt : without,
    )
    await apply({ room: 2 })
    expect(await end()).toBe(outcome)
  })

  test('passes one silent process of twenty over, which catches up', async () => {
    const { rooms, apply, reach, values, end } = await open(`${quick}\nstart: 1s`, 20)
    rooms[0].computer.isCutOff = true
    await apply({ room: 2 })
    expect([await end(), values()]).toEqual(['done', `1${'2'.repeat(19)}`])
    rooms[0].computer.isCutOff = false
    await reach('2'.repeat(20))
  })

  test('begins no step while a data centre is cut off, and does not go back', async () => {
    const { fleet, rooms, apply, reach, values, end } = await open('rollout: { watch: 10s }', 7)
    await apply({ room: 2 })
    await reach('2111111')
    for (const room of rooms) room.computer.isCutOff = room.zone === 'bj'
    await fleet.pass(30_000)
    expect(values()).toBe('2111111')
    for (const room of rooms) room.computer.isCutOff = false
    expect([await end(), values()]).toEqual(['done', '2222222'])
  })

  test('that has killed all processes is not done', async () => {
    const { fleet, rooms, apply } = await open(quick, 2)
    for (const room of rooms) room.onValue = () => room.kill()
    await apply({ room: 2 })
    await fleet.pass(45_000)
    expect(fleet.rollouts[0]?.record.roles[0]?.step).toBe(2)
    expect(fleet.rollouts[0]?.record.ended).toBeUndefined()
  })

  test('whose first process dies goes to one other, not to all', async () => {
    const { fleet, rooms, apply, values } = await open('rollout: { watch: 3s }')
    for (const room of rooms.slice(0, 1)) room.onValue = () => room.kill()
    await apply({ room: 2 })
    await fleet.until('room-1', () => rooms[1]?.value?.own === 2)
    await fleet.pass(1_000)
    expect(values()).toBe('-211')
  })

  test('watches a process that comes back late for the whole time', async () => {
    const { fleet, rooms, apply, values } = await open('rollout: { watch: 30s }', 2)
    rooms[0]?.kill()
    await apply({ room: 2 })
    await fleet.pass(28_000)
    rooms[0]?.start()
    await fleet.pass(28_000)
    expect(values()).toBe('21')
  })

  test('begins with a process whose value changes', async () => {
    const { apply } = await open(slow)
    const { rollouts } = await apply({ 'room@zone=sh': 2 }, { dryRun: true })
    expect(rollouts[0].steps.map(({ instances }) => instances)).toEqual([['room-1'], ['room-2']])
  })

  test.each(['0', '0%', '101%', 'half', 'zone=', '1.5', '{ zone: bj }'])(
    'with the step %s is refused',
    async (step) => {
      await expect(openScene({ [ROLE_FILE]: `rollout: { steps: [${step}] }` })).rejects.toThrow(/room.yaml:1:/)
    },
  )
})

describe('during a rollout', () => {
  test('a second change set waits, a newer one takes its place, and it begins by itself', async () => {
    const { rooms, apply, paths, end } = await open(quick)
    await apply({ room: 2 })
    expect((await apply({ room: 3 })).parked?.guards).toEqual([expect.stringContaining('rollout')])
    const newer = await apply({ room: 4 })
    expect(paths('pending')).toEqual([newer.parked?.id])
    expect([await end(), paths('pending')]).toEqual(['done', []])
    expect(rooms.map(({ seen }) => seen.join(''))).toEqual(['124', '124', '124', '124'])
  })

  test('a waiting change set does not bring again what went back', async () => {
    const { rooms, apply, end } = await open(quick)
    const room = { n: 2, refusedBy: ['room-1'] }
    await apply({ room })
    await apply({ room, common: 2 }, { release: ['push/room'] })
    expect(await end()).toBe('done')
    expect([rooms[0]?.seen, rooms[3]?.value]).toEqual([[1, 2, 1], { own: 1, common: 2 }])
  })

  test('an approved change set reaches everybody beside it, unless both change one name', async () => {
    const { fleet, rooms, apply, values } = await open(slow)
    const approve = (id = '') => fleet.ask('control', 'Approve', { id })
    await apply({ room: 2 })
    await expect(approve((await apply({ room: 3 })).parked?.id)).rejects.toMatchObject({ code: 'E_ROLLING_OUT' })
    await approve((await apply({ room: 2, common: 2 })).parked?.id)
    await fleet.pass(1_000)
    expect([values(), rooms.map(({ value }) => value?.common).join('')]).toEqual(['2111', '2222'])
  })

  test('a rollback is refused for a name on its way, and reaches everybody for another', async () => {
    const { fleet, apply, reach, end } = await open(quick)
    const rollback = (name: string) => fleet.ask('configs', 'Rollback', { name, stepsBack: 1 })
    await apply({ room: 2 })
    await end()
    await apply({ room: 2, common: 2 })
    await fleet.until('step 1', () => fleet.rooms[0].value.common === 2)
    await expect(rollback('push/common')).rejects.toMatchObject({ code: 'E_ROLLING_OUT' })
    await rollback('push/room')
    await reach('1111')
    expect(fleet.rollouts[0]?.record.roles[0]?.step).toBe(1)
  })

  test('an undo of the role takes it back, and no guard parks the removal of what it added', async () => {
    const { fleet, apply, paths, end } = await open(slow)
    await apply({ common: 2, 'room/extra': 1 })
    await fleet.ask('changes', 'Undo', { changeSet: 'push/room' })
    expect([await end(), paths('hold')]).toEqual(['reverted', ['push/common', 'push/room/extra']])
  })

  test('a new name gets the old values until the last step', async () => {
    const { fleet, apply, reach } = await open(quick)
    await apply({ room: 2 })
    await fleet.join(fleet.add(1))
    await reach('22111')
    await reach('22222')
  })

  test('--spread holds within each step', async () => {
    const { fleet, apply, reach, values } = await open('rollout: { watch: 3s }\nstart: 100ms', 8)
    await apply({ room: 2 }, { spreadMs: 3_000 })
    await fleet.until('step 2', () => /^2.*2/.test(values()))
    const began = fleet.keepers.time.now
    await reach('22222222')
    expect(fleet.keepers.time.now - began).toBeGreaterThan(1_000)
  })

  test.each([
    ['without steps has it at once', {}, '211122'],
    ['goes by its own steps', { '_keeper/roles/push/gate.yaml': slow }, '211121'],
  ])('another role %s, and goes back with it', async (_, more, meanwhile) => {
    const { fleet, apply, reach } = await open(quick, 4, more)
    await fleet.join(fleet.add(2, 'gate'))
    await apply({ room: { n: 2, refusedBy: ['room-1'] }, gate: 2 })
    await reach(meanwhile)
    await reach('111111')
  })
})
