import { expect, test } from 'vitest'
import { limits } from '../../../../keeper/src/base/limits.js'
import { pieces } from '../../../../keeper/src/client/send-tree.js'
import { verdictText } from '../../../../keeper/src/client/verdict-text.js'
import { tree } from '../../../../keeper/src/compiler/testing/tree.js'
import { readWatched } from '../../../../keeper/src/model/verdict/stored.js'
import { ROLE_FILE, version } from '../room.js'
import { open as openDeployed } from './deployed.js'
import { backUp, openScene, restartKeepers } from './scene.js'

const AFTER_WATCH_MS = limits.changeWatchMs + 15_000

const helpersOf = (fleet) => ({
  live: () => fleet.config('push/room').n,
  verdictAt: ({ revision }) => {
    const { result, end } = readWatched(fleet.store, Number(revision)).record
    return [result?.is ?? 'pending', result?.cause, end?.as].filter(Boolean).join(' ')
  },
  follow: async ({ revision }, more = {}) => {
    fleet.operator.timeoutMs = 200_000
    const request = { names: ['push/room'], revision, share: 1, settled: true, timeoutMs: 150_000, ...more }
    return (await fleet.ask('changes', 'Follow', request)).at(-1)
  },
})

/** Rooms without agents and without `rollout`. */
async function open(count, isIll = () => false, file = '') {
  const fleet = await openScene(version(1, file))
  const rooms = fleet.add(count)
  for (const room of rooms) room.onJoin = (keeper) => keeper.health(() => (isIll(room) ? new Error('ill') : true))
  await fleet.join(rooms)
  await fleet.pass(AFTER_WATCH_MS)
  return { fleet, rooms, ...helpersOf(fleet) }
}

/** Three rooms under agents. Each exits some time after it has got a value for which `kills` is true. */
async function openCrashing(kills, afterMs = 500, more = '') {
  const file = `${more}deploy: { count: 3, command: [room, v1] }`
  const onStart = (room) => {
    room.onValue = (n) => {
      if (kills(n)) room.service.clock.setTimer(afterMs, () => kills(room.value.own) && room.service.exit(1))
    }
  }
  const scene = await openDeployed(file, { onStart })
  await scene.fleet.pass(AFTER_WATCH_MS)
  return { ...scene, ...helpersOf(scene.fleet), file, apply: (n) => scene.fleet.apply(version(n, file)) }
}

test.each([500, 50_000])('a config that crashes its role after %i ms goes back', async (afterMs) => {
  const { fleet, apply, live, reach, verdictAt } = await openCrashing((n) => n === 2, afterMs)
  const change = await apply(2)
  await fleet.until('the take-back', () => live() === 1, afterMs + 5_000)
  await reach('v1:1 v1:1 v1:1')
  expect(verdictAt(change)).toBe('bad failed went-back')
  expect(fleet.record('hold', 'push/room').author).toBe('keeper')
})

test('a failure after the verdict takes nothing back', async () => {
  const { fleet, apply, live, verdictAt } = await openCrashing((n) => n === 2, AFTER_WATCH_MS)
  const change = await apply(2)
  await fleet.pass(3 * AFTER_WATCH_MS)
  expect([live(), verdictAt(change)]).toEqual([2, 'good proven'])
})

test('with `takeBack: false` a bad change stays, and its watch ends when the processes recover', async () => {
  let isDown = true
  const { fleet, apply, live, verdictAt, follow } = await openCrashing(
    (n) => n === 2 && isDown,
    500,
    'takeBack: false\n',
  )
  const change = await apply(2)
  await fleet.pass(20_000)
  expect([live(), verdictAt(change)]).toEqual([2, 'bad failed'])
  expect((await follow({ revision: 0 })).verdict).toMatchObject({ state: 'bad', fate: 'stays' })
  isDown = false
  await fleet.until('the recovery', () => verdictAt(change) === 'bad failed recovered', 240_000)
  expect(await follow({ revision: 0 })).toMatchObject({ enough: true })
})

test('with `takeBack: false` a bad rollout halts at its step', async () => {
  const more = 'takeBack: false\nrollout: { watch: 10s }\n'
  const { fleet, apply, step, verdictAt } = await openCrashing((n) => n === 2, 500, more)
  const change = await apply(2)
  await fleet.pass(AFTER_WATCH_MS)
  expect([step(), fleet.rollouts[0].record.ended, verdictAt(change)]).toEqual([1, undefined, 'bad failed'])
})

test('a take-back whose old value fails too is not taken back', async () => {
  let isBroken = false
  const { fleet, apply, live, follow } = await openCrashing((n) => n === 2 || isBroken)
  await apply(2)
  isBroken = true
  await fleet.pass(5 * AFTER_WATCH_MS)
  expect([live(), fleet.records('changeset').length]).toEqual([1, 3])
  expect(verdictText((await follow({ revision: 0 })).verdict)).toMatch(/^r\d+ is \w+, and stays(?!.*keeper undo)/)
})

test('the victims of a take-back speak against the next change, if it still has the mistake', async () => {
  const { fleet, apply, live, verdictAt } = await openCrashing((n) => n >= 2, 100)
  await fleet.apply(version(2, 'deploy: { count: 3, command: [room, v1] }'), { now: true })
  await fleet.pass(10_000)
  await fleet.ask('changes', 'Undo', { author: 'ann' })
  const next = await apply(3)
  await fleet.pass(AFTER_WATCH_MS)
  expect([live(), verdictAt(next)]).toEqual([1, 'bad failed went-back'])
})

test('files that keep all of a mistake stay held until its victims have recovered', async () => {
  let isStuck = false
  const { fleet, live } = await open(3, (room) => {
    isStuck ||= room.value.own === 2
    return isStuck
  })
  await fleet.apply(version(2, ''))
  await fleet.until('the take-back', () => live() === 1, 30_000)
  const retry = () => fleet.apply(version(2, '', { password: 'other' }))
  await fleet.pass(AFTER_WATCH_MS)
  expect((await retry()).changed).toBeFalsy()
  isStuck = false
  await fleet.pass(2 * AFTER_WATCH_MS)
  expect((await retry()).changed).toBe(true)
})

test('a correction stays though its processes still die of the mistake before', async () => {
  const onStart = (room) => {
    room.onValue = (n) => n === 2 && room.service.clock.setTimer(3_000, () => room.service.exit(1))
  }
  const file = 'deploy: { count: 3, command: [room, v1] }'
  const { fleet } = await openDeployed(file, { onStart })
  await fleet.pass(AFTER_WATCH_MS)
  await fleet.apply(version(2, file))
  await fleet.until('the take-back', () => fleet.config('push/room').n === 1)
  await fleet.apply(version(3, file))
  await fleet.pass(AFTER_WATCH_MS)
  expect(fleet.config('push/room').n).toBe(3)
})

test('a change set that waited behind a rollout does not correct it', async () => {
  const file = 'rollout: { watch: 10s }\n'
  const { fleet, apply, live, all } = await openCrashing((n) => n === 2, 3_000, file)
  await apply(2)
  const files = version(2, `${file}deploy: { count: 3, command: [room, v1] }`, { password: 'other' })
  expect((await fleet.apply(files)).parked).toBeTruthy()
  await fleet.until('the take-back', () => live() === 1, 60_000)
  const started = all.length
  await fleet.pass(AFTER_WATCH_MS)
  expect([live(), all.slice(started).flatMap(({ seen }) => seen.filter((n) => n === 2))]).toEqual([1, []])
  expect(fleet.records('rollout')).toHaveLength(1)
})

test('a take-back names each change that goes back', async () => {
  const { fleet, apply, follow } = await openCrashing((n) => n === 3)
  const first = await apply(2)
  await fleet.pass(10_000)
  const second = await apply(3)
  expect((await follow(second)).verdict.reason).toContain(`r${second.revision}, r${first.revision} went back together`)
})

test('the quick undo of a change is no suspect of the crashes that follow it', async () => {
  let isDown = false
  const { fleet, apply, all } = await openCrashing(() => isDown)
  await apply(2)
  await fleet.pass(5_000)
  await fleet.ask('changes', 'Undo', { author: 'ann' })
  await fleet.pass(5_000)
  isDown = true
  for (const room of all) room.service.exit(1)
  await fleet.pass(30_000)
  const { problems } = (await fleet.ask('problems', 'List', {}))[0]
  const { suspects } = problems.find(({ kind }) => kind === 'crashing')
  expect(suspects.map(({ action }) => action)).not.toContain('undo')
})

test('one undo takes back all changes of the last minute, and no process gets a value in between', async () => {
  const { fleet, apply, live, all, reach } = await openCrashing((n) => n === 101)
  for (let n = 2; n <= 101; n++) {
    await apply(n)
    await fleet.pass(100)
  }
  const started = all.length
  await fleet.until('the take-back', () => live() !== 101, 10_000)
  await reach('v1:1 v1:1 v1:1')
  await fleet.pass(AFTER_WATCH_MS)
  expect(fleet.records('changeset').length).toBe(102)
  expect(all.slice(started).flatMap(({ seen }) => seen.filter((n) => n !== 1 && n !== 101))).toEqual([])
})

test('a refusal takes back only the change that it names', async () => {
  const { fleet, live, verdictAt, follow } = await open(10)
  const first = await fleet.apply(version(2, ''))
  await fleet.pass(5_000)
  const second = await fleet.apply(version(3, '', { refusedBy: ['room-4'] }))
  expect(await follow(second)).toMatchObject({
    enough: false,
    rejected: 1,
    verdict: { state: 'bad', cause: 'refused', fate: 'went-back', role: 'push/room' },
  })
  await fleet.pass(AFTER_WATCH_MS)
  expect([live(), verdictAt(first)]).toEqual([2, 'good proven'])
})

test('the refusal of a rollout does not count against the change before it', async () => {
  const { fleet, live, verdictAt } = await open(3)
  const first = await fleet.apply(version(2, ''))
  await fleet.pass(5_000)
  await fleet.apply(version(3, 'takeBack: false\nrollout: { watch: 10s }', { refusedBy: ['all'] }))
  await fleet.pass(AFTER_WATCH_MS)
  expect([live(), verdictAt(first)]).toEqual([3, 'good proven'])
})

test.each([false, true])('a canary that crashes is no failure of the change before; election: %s', async (elects) => {
  const { fleet, apply, file, live, reach, verdictAt } = await openCrashing((n) => n === 3)
  const first = await apply(2)
  await fleet.pass(5_000)
  const second = await fleet.apply(version(3, `rollout: { steps: [1], watch: 20s }\n${file}`))
  await fleet.until('the take-back', () => live() !== 3)
  if (elects) fleet.leader.crash('kill')
  await fleet.pass(3 * AFTER_WATCH_MS)
  await reach('v1:2 v1:2 v1:2')
  expect([verdictAt(first), verdictAt(second)]).toEqual(['good proven', 'bad failed went-back'])
})

test('a failing change goes back with the rollout that builds on it', async () => {
  const { fleet, apply, file, reach, verdictAt } = await openCrashing((n) => n >= 2, 10_000)
  const first = await apply(2)
  await fleet.pass(2_000)
  await fleet.apply(version(3, `rollout: { steps: [1], watch: 60s }\n${file}`))
  await fleet.pass(AFTER_WATCH_MS)
  await reach('v1:1 v1:1 v1:1')
  expect(verdictAt(first)).toBe('bad failed went-back')
})

test('a rollout that still runs has not replaced a bad change', async () => {
  const { fleet, verdictAt } = await open(3, (room) => room.value?.own === 2, 'takeBack: false')
  const first = await fleet.apply(version(2, 'takeBack: false'))
  await fleet.pass(30_000)
  await fleet.apply(version(3, 'takeBack: false\nrollout: { steps: [1], watch: 60s }'))
  await fleet.pass(20_000)
  expect(verdictAt(first)).toBe('bad failed')
})

test('a process that fails with a change is not excused by becoming a canary', async () => {
  const { fleet, verdictAt } = await open(8, (room) => room.name === 'room-0' && room.value?.own > 1)
  const first = await fleet.apply(version(2, ''))
  await fleet.pass(20_000)
  await fleet.apply(version(3, 'rollout: { steps: [1], watch: 120s }'))
  await fleet.pass(AFTER_WATCH_MS)
  expect(verdictAt(first)).toBe('inconclusive lone-failure')
})

test('a change of only `rollout` and `takeBack` is not blamed for the crashes that follow it', async () => {
  let isDown = false
  const { fleet, file, all, verdictAt } = await openCrashing(() => isDown)
  const change = await fleet.apply(version(1, `takeBack: false\nrollout: { watch: 20s }\n${file}`))
  await fleet.pass(5_000)
  isDown = true
  for (const room of all) room.service.exit(1)
  await fleet.pass(AFTER_WATCH_MS)
  expect(verdictAt(change)).toBe('good untried')
})

test('a canary that falls ill is no failure of the undo before', async () => {
  const steps = 'rollout: { steps: [1], watch: 20s }'
  const { fleet, live, verdictAt } = await open(3, (room) => room.value?.own === 3, steps)
  await fleet.apply(version(2, steps))
  await fleet.rolloutsEnded()
  const [undo] = await fleet.ask('changes', 'Undo', { author: 'ann' })
  await fleet.pass(5_000)
  await fleet.apply(version(3, steps))
  await fleet.pass(2 * AFTER_WATCH_MS)
  expect([live(), verdictAt(undo)]).toEqual([1, 'good proven'])
})

test('a take-back does not overwrite a later edit', async () => {
  const { fleet, apply, live, verdictAt } = await openCrashing((n) => n >= 2, 20_000)
  const change = await apply(2)
  const files = [...pieces(tree({ 'push/room.json': '{"n":3}' }).files[0])]
  const header = { name: 'push/room', baseRevision: change.revision, author: 'ann', reason: 'try' }
  await fleet.awaited(fleet.operator.call('changes', 'Edit', { header }, ...files.map((file) => ({ file }))))
  await fleet.pass(AFTER_WATCH_MS)
  expect([live(), verdictAt(change)]).toEqual([3, 'bad failed'])
})

test('one failure among many leaves the change in doubt, until that process is well', async () => {
  let isIll = true
  const { fleet, live, verdictAt, follow } = await open(
    10,
    ({ name, value }) => isIll && name === 'room-5' && value?.own === 2,
  )
  const change = await fleet.apply(version(2, ''))
  await fleet.pass(AFTER_WATCH_MS)
  expect([live(), verdictAt(change)]).toEqual([2, 'inconclusive lone-failure'])
  expect(await follow(change)).toMatchObject({ enough: false, verdict: { state: 'inconclusive' } })
  expect(await follow(change, { share: 0.9 })).toMatchObject({ enough: true, verdict: { state: 'good' } })
  isIll = false
  await fleet.until('the proof', () => verdictAt(change) === 'good proven', 200_000)
})

test('a process that was sick before neither fails the wait nor the change', async () => {
  const { fleet, verdictAt, follow } = await open(3, ({ name }) => name === 'room-1')
  const change = await fleet.apply(version(2, ''))
  const began = fleet.keepers.time.now
  const { enough, settling, verdict } = await follow(change)
  expect([enough, settling.skipped, verdict.fate]).toMatchObject([
    true,
    [{ instance: 'room-1', wasSick: true }],
    'may-go-back',
  ])
  expect(fleet.keepers.time.now - began).toBeLessThan(2_000)
  await fleet.pass(AFTER_WATCH_MS)
  expect(verdictAt(change)).toBe('good proven')
})

test('a change that only sick processes have passes nothing', async () => {
  const { fleet, follow } = await open(2, () => true)
  expect(await follow(await fleet.apply(version(2, '')))).toMatchObject({
    enough: false,
    verdict: { state: 'inconclusive', cause: 'no-evidence' },
  })
})

/** Four rooms whose callbacks throw what `faultOf` gives for a value. */
async function openThrowing(faultOf, file = '') {
  const scene = await open(4, undefined, file)
  for (const room of scene.rooms)
    room.onValue = (n) => {
      if (faultOf(n)) throw new Error(faultOf(n))
    }
  return scene
}

/** Their database is down from the change 2 on, which stays live. */
async function openInOutage(file) {
  const database = { fault: 'ECONNREFUSED' }
  const scene = await openThrowing(() => database.fault, file)
  await scene.fleet.apply(version(2, file), { now: true })
  await scene.fleet.pass(AFTER_WATCH_MS)
  return { ...scene, database }
}

test.each(['', 'rollout: { watch: 10s }'])('a callback that fails as before blames no change: %s', async (file) => {
  const { fleet, live, follow } = await openInOutage(file)
  const { enough, verdict } = await follow(await fleet.apply(version(3, file)), { timeoutMs: 90_000 })
  expect([enough, verdict.state, verdict.cause]).toEqual([false, 'inconclusive', 'no-evidence'])
  expect(verdict.reason).toContain('ECONNREFUSED')
  await fleet.pass(AFTER_WATCH_MS)
  expect(live()).toBe(3)
})

test.each([
  ['another failure', 'no such table', 2, 'bad failed went-back'],
  ['no failure', '', 3, 'good proven'],
])('after failed callbacks, %s decides the next change', async (_what, fault, n, verdict) => {
  const { fleet, live, verdictAt, database } = await openInOutage('')
  database.fault = fault
  const change = await fleet.apply(version(3, ''))
  await fleet.pass(AFTER_WATCH_MS)
  expect([live(), verdictAt(change)]).toEqual([n, verdict])
})

test('a wait passes as soon as the processes have recovered with an inconclusive change', async () => {
  const { fleet, rooms, database, follow, verdictAt } = await openInOutage('')
  const change = await fleet.apply(version(3, ''))
  await fleet.pass(AFTER_WATCH_MS)
  database.fault = ''
  await fleet.join(rooms)
  await fleet.pass(8_000)
  expect(await follow({ revision: 0 })).toMatchObject({ enough: true, verdict: { state: 'pending', fate: 'stays' } })
  await fleet.pass(AFTER_WATCH_MS)
  expect(verdictAt(change)).toBe('good proven')
})

test('a failure that a quick second change inherits takes both back', async () => {
  const { fleet, live } = await openThrowing((n) => n > 1 && 'bad value')
  await fleet.apply(version(2, ''))
  await fleet.pass(50)
  await fleet.apply(version(3, ''))
  await fleet.pass(AFTER_WATCH_MS)
  expect(live()).toBe(1)
})

test('a take-back on which callbacks fail too is no suspect, and the next change is not blamed', async () => {
  const { fleet, live, verdictAt } = await openThrowing(() => 'ECONNREFUSED')
  const first = await fleet.apply(version(2, ''))
  await fleet.pass(AFTER_WATCH_MS)
  const advice = async () => {
    const { undo, suspects } = (await fleet.ask('problems', 'List', {}))[0].problems.find(
      ({ kind }) => kind === 'failed',
    )
    return [undo, suspects[0].revision]
  }
  expect([live(), await advice()]).toEqual([1, ['', first.revision]])
  const next = await fleet.apply(version(3, ''))
  await fleet.pass(AFTER_WATCH_MS)
  expect([live(), verdictAt(next)]).toEqual([3, 'inconclusive no-evidence'])
  expect(await advice()).toEqual(['', first.revision])
})

test('a change to a stopped role is inconclusive', async () => {
  const { fleet, apply, verdictAt, follow } = await openCrashing(() => false)
  await fleet.ask('operations', 'SetStopped', { target: 'push/room', stopped: true })
  await fleet.pass(20_000)
  const change = await apply(2)
  expect(await follow(change)).toMatchObject({ enough: false, settling: { unknownRoles: ['push/room'] } })
  await fleet.pass(AFTER_WATCH_MS)
  expect(verdictAt(change)).toBe('inconclusive no-evidence')
})

test('processes without an agent that only fall silent take nothing back', async () => {
  const { fleet, rooms, live, verdictAt } = await open(6)
  for (const room of rooms) room.onValue = (n) => n === 2 && room.kill()
  const change = await fleet.apply(version(2, ''))
  await fleet.pass(AFTER_WATCH_MS)
  expect([live(), verdictAt(change)]).toEqual([2, 'inconclusive vanished'])
})

test('processes that fall silent late in the watch have not passed it when their sessions run out', async () => {
  const { fleet, rooms, verdictAt } = await open(6)
  const change = await fleet.apply(version(2, ''))
  await fleet.pass(limits.changeWatchMs - 6_000)
  for (const room of rooms.slice(3)) room.computer.isCutOff = true
  await fleet.pass(AFTER_WATCH_MS)
  expect(verdictAt(change)).toBe('inconclusive vanished')
})

test('a watch does not pass while its processes have lost their connections', async () => {
  const { fleet, rooms, verdictAt } = await open(3)
  for (const room of rooms) room.onValue = (n) => n === 2 && fleet.keepers.time.after(50, () => room.kill())
  const change = await fleet.apply(version(2, ''))
  await fleet.pass(2_000)
  expect(verdictAt(change)).toBe('pending')
})

/** Rooms under another supervisor, which starts each again 2 s after a value has killed it. */
async function openSupervised(kills) {
  const scene = await open(6)
  const later = (ms, step) => scene.fleet.keepers.time.after(ms, step)
  for (const room of scene.rooms)
    room.onValue = (n, common) => {
      if (!kills(n) || common !== n || room.isDying) return
      room.isDying = true
      later(300, () => room.kill())
      later(2_000, () => {
        room.isDying = false
        room.start()
      })
    }
  return scene
}

test('a crash loop under another supervisor takes the change back, and the next one with its mistake', async () => {
  const { fleet, live } = await openSupervised((n) => n >= 2)
  for (const n of [2, 3]) {
    await fleet.apply(version(n, ''))
    await fleet.until('the take-back', () => live() === 1, 30_000)
    await fleet.pass(5_000)
  }
})

test('two restarts of all processes by another supervisor take nothing back', async () => {
  const { fleet, rooms, live, verdictAt } = await open(6)
  const change = await fleet.apply(version(2, ''))
  for (const pauseMs of [5_000, 20_000]) {
    await fleet.pass(pauseMs)
    for (const room of rooms) room.start()
  }
  await fleet.pass(2 * AFTER_WATCH_MS)
  expect([live(), verdictAt(change)]).toEqual([2, 'good proven'])
})

test('scaling during a watch takes nothing back', async () => {
  const { fleet, file, apply, live, verdictAt } = await openCrashing(() => false)
  const change = await apply(2)
  await fleet.pass(10_000)
  await fleet.apply({ ...version(2, file), [ROLE_FILE]: file.replace('3', '6') })
  await fleet.pass(10_000)
  const { parked } = await fleet.apply({ ...version(2, file), [ROLE_FILE]: file.replace('3', '1') })
  await fleet.ask('control', 'Approve', { id: parked.id })
  await fleet.pass(AFTER_WATCH_MS)
  expect([live(), verdictAt(change)]).toEqual([2, 'good proven'])
})

test('a new leader goes on with the watch', async () => {
  const { fleet, apply, live } = await openCrashing((n) => n === 2, 20_000)
  await apply(2)
  await fleet.pass(5_000)
  fleet.leader.crash('kill')
  await fleet.pass(10_000)
  await fleet.until('the take-back', () => live() === 1, 120_000)
})

test.each([
  ['an outage', restartKeepers],
  ['a restore', async (fleet) => (await backUp(fleet))()],
])('after %s of the keepers, a config that makes its deployed role sick goes back', async (_, interrupt) => {
  const onStart = (room) => {
    room.onActive.add(() => room.service.keeper.health(() => (room.value.own === 2 ? new Error('ill') : true)))
  }
  const file = 'deploy: { count: 3, command: [room, v1] }'
  const { fleet } = await openDeployed(file, { onStart })
  await fleet.pass(AFTER_WATCH_MS)
  await fleet.apply(version(2, file))
  await interrupt(fleet)
  await fleet.until('the take-back', () => fleet.config('push/room').n === 1, limits.rolloutRecoveryMs)
})

test('after an outage of the keepers, the exits since their return count when the excuse ends', async () => {
  let isBroken = true
  const { fleet, apply, live } = await openCrashing((n) => n === 2 && isBroken, 12_000)
  await apply(2)
  const restarted = restartKeepers(fleet)
  fleet.keepers.time.after(limits.rolloutRecoveryMs - 10_000, () => {
    isBroken = false
  })
  await restarted
  expect(live()).toBe(1)
})

test.each([
  ['take back what their snapshot was watching', 0, 1],
  ['leave an old change, which may have been proven since', limits.takeBackRestoredMs, 2],
])('restored keepers %s', async (_, ageMs, n) => {
  let isBroken = false
  const { fleet, rooms, live, verdictAt } = await open(3, (room) => isBroken && room.value.own === 2)
  const change = await fleet.apply(version(2, ''))
  const restore = await backUp(fleet)
  await fleet.pass(ageMs)
  await restore()
  isBroken = true
  await fleet.pass(3 * AFTER_WATCH_MS)
  expect([live(), rooms[0].value.own]).toEqual([n, n])
  expect(verdictAt(change)).toMatch(/^bad/)
})
