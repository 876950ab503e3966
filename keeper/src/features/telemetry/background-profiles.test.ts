import { appendFileSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { systemClock } from '../../base/clock.js'
import { silentLogger } from '../../base/logger.js'
import { encodeRecord, recordKey } from '../../model/records.js'
import { Controllers } from '../../runtime/controller.js'
import { ManualClock } from '../../session/testing/manual-clock.js'
import { makeShop, put } from '../config/testing/shop.js'
import { BackgroundProfiles } from './background-profiles.js'
import { Captures } from './captures.js'
import { KeptProfiles } from './kept-profiles.js'
import { neededProfiles } from './problem-captures.js'

function newFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-profiles-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

const add = (kept, text, day = 0) =>
  kept.add({ instance: 'push/room/a', revision: 1, wallMs: day * 86_400_000 }, Buffer.from(text))
const texts = async (kept) => Promise.all((await kept.list()).map(async (one) => String(await kept.read(one))))

test('profiles are kept across restarts for seven days, also when several come at once', async () => {
  const folder = newFolder()
  const kept = new KeptProfiles(folder)
  await Promise.all([add(kept, 'old', 0), add(kept, 'one', 6), add(kept, 'two', 8)])
  expect(await texts(new KeptProfiles(folder))).toEqual(['two', 'one'])
  expect(readdirSync(folder)).toHaveLength(3)
})

test('profiles are kept again after a damaged index and after a write that failed', async () => {
  const folder = newFolder()
  writeFileSync(join(folder, 'index.json'), '[{"id"')
  const kept = new KeptProfiles(folder)
  expect(await kept.list()).toEqual([])
  rmSync(folder, { recursive: true })
  writeFileSync(folder, '')
  await expect(add(kept, 'lost')).rejects.toThrow()
  rmSync(folder)
  await add(kept, 'new')
  expect(await texts(kept)).toEqual(['new'])
})

test('profiles since the last index outlast a restart, also after a cut line, and so do those of a release', async () => {
  const folder = newFolder()
  writeFileSync(join(folder, 'index.json'), '[{"id":"a","instance":"push/room/a","revision":1,"wallMs":0,"bytes":8}]')
  writeFileSync(join(folder, 'a.pb.gz'), 'released')
  const kept = new KeptProfiles(folder)
  for (const text of ['one', 'two']) await add(kept, text)
  appendFileSync(join(folder, 'added.jsonl'), '{"id":"cu')
  const again = new KeptProfiles(folder)
  for (const text of ['three', 'four']) await add(again, text)
  expect(await texts(new KeptProfiles(folder))).toEqual(['four', 'three', 'two', 'one', 'released'])
})

test('the routine profiles of a large role push out neither those of another role nor that of an incident', async () => {
  const folder = newFolder()
  const entry = (id, role, purpose) => ({ id, instance: `push/${role}/a`, purpose, wallMs: 0, bytes: 1024 * 1024 })
  const flood = Array.from({ length: 254 }, (_, at) => entry(`flood${at}`, 'room', 'routine'))
  const all = [entry('small', 'gate', 'routine'), entry('ended', 'room', 'problem'), ...flood]
  writeFileSync(join(folder, 'index.json'), JSON.stringify(all))
  const kept = new KeptProfiles(folder)
  await add(kept, 'new')
  const ids = (await kept.list()).map(({ id }) => id)
  expect(['small', 'ended', 'flood0', 'flood253'].map((id) => ids.includes(id))).toEqual([true, true, false, true])
})

test('with a share of 100%, each of 300 processes is profiled in each period, 50 at a time', async () => {
  const { member, enter, publish } = makeShop()
  for (let at = 0; at < 300; at++) enter('push', 'room', String(at))
  await publish({ '_keeper/roles/push/room.yaml': 'profile: 100%\n' })
  let [period, running, most, taken] = [0, 0, 0, 0]
  async function capture() {
    most = Math.max(most, ++running)
    await null
    running--
    taken++
    return {}
  }
  const clock = { ...systemClock, wall: () => period * 300_000 }
  const background = new BackgroundProfiles({ member, clock, isHere: () => true, capture })
  for (; period < 3; period++) await background.round()
  expect([taken, most]).toEqual([900, 50])
})

/** For each process of a role, the turns from 7 to 30 in which it is profiled. */
async function turnsOf(pausesMs) {
  const shop = makeShop()
  const turns = pausesMs.map(() => [])
  for (const at of turns.keys()) shop.enter('push', 'room', String(at))
  let turn = 7
  const background = new BackgroundProfiles({
    member: shop.member,
    clock: { ...systemClock, wall: () => turn * 300_000 },
    isHere: () => true,
    async capture(path) {
      turns[path.at(-1)].push(turn)
      return { pauseMs: pausesMs[path.at(-1)] }
    },
  })
  for (; turn <= 30; turn++) await Promise.all([background.round(), background.round()])
  return turns
}

test('a new role is profiled in the next turn, and each of its processes once an hour', async () => {
  expect(await turnsOf([2, 2, 2])).toEqual([
    [9, 21],
    [7, 19],
    [8, 20],
  ])
})

test('a process that a capture paused for too long has no further turn', async () => {
  expect(await turnsOf([150, 2])).toEqual([[8], [7, 19]])
})

test('a role file with a share has that share profiled at once', async () => {
  const { member, enter, publish } = makeShop()
  for (const name of 'abcd') enter('push', 'room', name)
  const captured = []
  const clock = { ...systemClock, wall: () => 0 }
  const background = new BackgroundProfiles({
    member,
    clock,
    isHere: () => true,
    capture: async (path) => captured.push(path),
  })
  onTestFinished(new Controllers({ member, clock, logger: silentLogger }).run(background))
  await publish({ '_keeper/roles/push/room.yaml': 'profile: 50%\n' })
  expect(captured).toEqual(['push/room/a', 'push/room/b'])
})

test('the profile of a problem and the one from before its suspect outlast the seven days', async () => {
  const { member, log } = makeShop()
  const kept = new KeptProfiles(newFolder(), (all) => neededProfiles(member.store, all))
  const later = (text) => kept.add({ instance: 'push/room/a', revision: 9, wallMs: 0 }, Buffer.from(text))
  const [, id] = [await add(kept, 'before'), await later('linked'), await later('other')]
  const problem = { v: 1, role: 'push/room', suspects: [{ revision: 5 }], profile: { id } }
  put(log, recordKey('default', 'problem', 'slow/push/room'), encodeRecord('problem', problem))
  await add(kept, 'new', 8)
  expect(await texts(kept)).toEqual(['new', 'linked', 'before'])
})

test('a role without a profile gets one after its warm-up, and another attempt after a failure', async () => {
  const { member, publish } = makeShop()
  await publish({ '_keeper/roles/push/off.yaml': 'profile: "off"\n' })
  const [clock, captured] = [new ManualClock(), []]
  const openedWallMs = clock.wall()
  const here = ['new', 'known', 'off'].map((role) => ({ path: `push/${role}/a`, identity: {}, openedWallMs }))
  const capture = async (path) => (captured.push([path, clock.wall() - openedWallMs]) === 1 ? { error: 'gone' } : {})
  const background = new BackgroundProfiles({ member, clock, isHere: () => true, capture })
  for (let at = 0; at < 30; at++, clock.advance(5_000))
    await background.firstRound(here, [{ instance: 'push/known/b', wallMs: openedWallMs }])
  expect(captured).toEqual([
    ['push/new/a', 10_000],
    ['push/new/a', 25_000],
  ])
})

test('a background capture gives way to that of a client, which begins once the process has ended it', async () => {
  const sent = []
  const stream = { control: ({ commands }) => sent.push(...commands.commands) }
  const session = { path: 'push/room/a', identity: { sdk: '' }, connected: true, stream }
  const captures = new Captures({ member: makeShop().member, clock: new ManualClock() }, { at: () => session })
  const take = (more) => captures.take({ instance: 'push/room/a', seconds: 1, ...more })
  const [routine, asked] = [take({ background: {} }), take({ heap: {} })]
  expect(sent).toMatchObject([{}, { id: sent[0].id, cancel: true }])
  captures.receive(session, { id: sent[0].id, error: 'cancelled' })
  await expect(routine).rejects.toThrow('another profile is running')
  await expect.poll(() => sent[2]?.profile.kind).toBe('PROFILE_KIND_HEAP')
  await expect(take({ background: { problem: 'slow' } })).rejects.toThrow('another profile is running')
  captures.receive(session, { id: sent[2].id, data: Buffer.from('heap'), last: true })
  expect(String((await asked).bytes)).toBe('heap')
  expect([sent[0].profile.routine, sent[2].profile.routine]).toEqual([true, false])
})

test.each([
  ['0.12.0', { background: {} }, 0],
  ['0.12.0', {}, 1],
  ['0.1.0', {}, 0],
])('an SDK of %s with the request %j gets %i orders', async (number, more, orders) => {
  const sent = []
  const stream = { control: ({ commands }) => sent.push(...commands.commands) }
  const session = { path: 'push/room/a', identity: { sdk: `@keeper/sdk ${number} node 20` }, connected: true, stream }
  const captures = new Captures({ member: makeShop().member, clock: new ManualClock() }, { at: () => session })
  const taken = captures.take({ instance: 'push/room/a', seconds: 1, ...more })
  expect(sent).toHaveLength(orders)
  if (orders === 0) await expect(taken).rejects.toThrow('must be upgraded to 0.14.0')
})
