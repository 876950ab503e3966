/** What an operator sees of a watch, and may do about it. */

import { expect, test } from 'vitest'
import { limits } from '../../../../keeper/src/base/limits.js'
import { version } from '../room.js'
import { open } from './deployed.js'
import { openScene } from './scene.js'

const AFTER_WATCH_MS = limits.changeWatchMs + 15_000

const problemsOf = async (fleet) => (await fleet.ask('problems', 'List', {}))[0].problems
const verdictLines = (fleet) =>
  fleet
    .records('event')
    .flatMap(({ record }) => record.entries.flatMap((one) => (one.kind === 'verdict' ? one.text : [])))

/** Three rooms under agents. Each exits soon after it has got a value for which `kills` is true. */
async function openCrashing(kills, more = '') {
  const file = `${more}deploy: { count: 3, command: [room, v1] }`
  const onStart = (room) => {
    room.onValue = (n) =>
      kills(n) && room.service.clock.setTimer(500, () => kills(room.value.own) && room.service.exit(1))
  }
  const { fleet } = await open(file, { onStart })
  await fleet.pass(AFTER_WATCH_MS)
  return {
    fleet,
    live: () => fleet.config('push/room').n,
    apply: (n, header?) => fleet.apply(version(n, file), header),
  }
}

test('a take-back is a problem until corrected files end its hold, and no bare undo goes further back', async () => {
  const { fleet, apply, live } = await openCrashing((n) => n === 3)
  const good = await apply(2)
  await fleet.pass(AFTER_WATCH_MS)
  const bad = await apply(3)
  expect(bad.watch).toEqual({ watchMs: limits.changeWatchMs, goesBack: true })
  await fleet.pass(20_000)
  expect(await problemsOf(fleet)).toMatchObject([{ kind: 'reverted', role: 'push/room', rollout: bad.revision }])
  expect(verdictLines(fleet)).toEqual([`r${bad.revision} is bad for push/room, and goes back`])
  for (const changeSet of ['', 'push/room']) {
    await expect(fleet.ask('changes', 'Undo', { changeSet })).rejects.toMatchObject({ code: 'E_MOVED' })
    const [found] = await fleet.ask('changes', 'FindChangeSet', { changeSet })
    expect(found).toMatchObject({ afterRevert: true, wentBack: { revision: bad.revision } })
  }
  const [{ entries }] = await fleet.ask('configs', 'History', { name: 'push/room' })
  expect(entries.slice(1, 3)).toMatchObject([
    { revision: bad.revision, reverted: true, verdict: { state: 'bad', fate: 'went-back' } },
    { revision: good.revision, reverted: false, verdict: { state: 'good' } },
  ])
  expect([(await apply(3)).changed, live()]).toEqual([false, 2])
  await apply(4)
  await fleet.pass(10_000)
  expect([live(), await problemsOf(fleet)]).toEqual([4, []])
})

test('the wait of a rerun fails if the change goes back meanwhile', async () => {
  const fleet = await openScene(version(1, ''))
  await fleet.join(fleet.add(3))
  await fleet.pass(AFTER_WATCH_MS)
  await fleet.apply(version(2, '', { refusedBy: ['room-1'] }))
  const views = await fleet.ask('changes', 'Follow', { names: ['push/room'], share: 1, settled: true })
  expect(views.at(-1)).toMatchObject({ enough: false, verdict: { state: 'bad', fate: 'went-back' } })
})

test('a bad change with `--now` skips the steps, and is one problem that names its undo', async () => {
  const { fleet, apply, live } = await openCrashing((n) => n === 2, 'rollout: { watch: 10m }\n')
  const { revision, rollouts, watch } = await apply(2, { now: true })
  expect([rollouts, watch.goesBack]).toEqual([[], false])
  await fleet.pass(AFTER_WATCH_MS)
  expect(await problemsOf(fleet)).toMatchObject([{ kind: 'crashing', role: 'push/room', undo: `r${revision}` }])
  const [list] = await fleet.ask('rollouts', 'List', { withWatches: true })
  expect([list.rollouts, list.watches[0]]).toMatchObject([[], { revision, verdict: { state: 'bad', fate: 'stays' } }])
  expect(live()).toBe(2)
})

test('a bad change whose processes have no problem is one itself, until an operator accepts it', async () => {
  const fleet = await openScene(version(1, ''))
  const rooms = await fleet.join(fleet.add(3))
  await fleet.pass(AFTER_WATCH_MS)
  const { revision } = await fleet.apply(version(2, ''), { now: true })
  for (let round = 0; round < 15; round++) {
    await fleet.pass(3_000)
    for (const room of rooms) room.start()
  }
  expect(await problemsOf(fleet)).toMatchObject([{ kind: 'bad-change', role: 'push/room', undo: `r${revision}` }])
  await fleet.ask('rollouts', 'Pause', { target: `r${revision}`, author: 'ann' })
  await fleet.pass(10_000)
  expect([await problemsOf(fleet), verdictLines(fleet).at(-1)]).toEqual([[], `r${revision} is accepted by ann`])
})

test('a bad change that stays opens no second problem when its processes recover', async () => {
  let isDown = true
  const { fleet, apply } = await openCrashing((n) => n === 2 && isDown)
  await apply(2, { now: true })
  await fleet.pass(20_000)
  isDown = false
  await fleet.pass(3 * AFTER_WATCH_MS)
  const entries = fleet.records('event').flatMap(({ record }) => record.entries)
  expect(entries.flatMap(({ kind, code }) => (kind === 'problem' ? code : []))).toEqual(['crashing'])
})

test('a rollout that `takeBack: false` halts is one problem, which its undo ends', async () => {
  const { fleet, apply } = await openCrashing((n) => n === 2, 'takeBack: false\nrollout: { watch: 10s }\n')
  const { revision } = await apply(2)
  await fleet.pass(AFTER_WATCH_MS)
  expect(await problemsOf(fleet)).toMatchObject([{ kind: 'crashing', undo: `r${revision}` }])
  await fleet.ask('changes', 'Undo', { changeSet: `r${revision}` })
  await fleet.pass(2 * AFTER_WATCH_MS)
  expect(await problemsOf(fleet)).toEqual([])
})

test('a take-back whose values fail too says so, and advises no undo', async () => {
  let isBroken = false
  const { fleet, apply } = await openCrashing(() => isBroken)
  isBroken = true
  await apply(2)
  await fleet.pass(3 * AFTER_WATCH_MS)
  expect(await problemsOf(fleet)).toMatchObject([
    { kind: 'crashing', undo: '' },
    { kind: 'reverted', undo: '' },
  ])
})

test('a change after which processes fall silent is the first suspect of their problem', async () => {
  const fleet = await openScene(version(1, ''))
  const rooms = await fleet.join(fleet.add(6))
  await fleet.pass(AFTER_WATCH_MS)
  for (const room of rooms) room.onValue = (n) => n === 2 && room.kill()
  const { revision } = await fleet.apply(version(2, ''))
  await fleet.pass(AFTER_WATCH_MS)
  expect(await problemsOf(fleet)).toMatchObject([{ kind: 'lost', suspects: [{ revision }, {}] }])
})

test('a secret skips the steps of a role only when asked to', async () => {
  const fleet = await openScene(version(1, 'rollout: { watch: 10m }'))
  const put = (text, more?) => fleet.ask('secrets', 'Put', { name: 'db', value: Buffer.from(text), ...more })
  await put('first')
  await fleet.apply({ ...version(1, 'rollout: { watch: 10m }'), 'push/room.json': '{"n":1,"word":"${secret:db}"}' })
  await fleet.join(fleet.add(3))
  await expect(put('second')).rejects.toThrow(/push\/room.*--rollout.*--now/)
  const plan = { name: 'db', value: Buffer.from('second') }
  await expect(fleet.ask('secrets', 'Plan', plan)).rejects.toMatchObject({ code: 'E_INVALID_ARGUMENT' })
  expect(await put('second', { now: true })).toMatchObject([{ version: '2', watch: { goesBack: false } }])
})
