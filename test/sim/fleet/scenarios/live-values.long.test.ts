/** A process on a new host gets only what is live, and a value that breaks only a start has a suspect. */

import { describe, expect, test } from 'vitest'
import { limits } from '../../../../keeper/src/base/limits.js'
import { version } from '../room.js'
import { open } from './deployed.js'

const roleFile = (count, more = '') => `deploy: { count: ${count}, command: [room, v1]${more} }`
const drain = (fleet, name) => fleet.ask('deploy', 'ChangeHost', { name, action: 'drain' })
const problemOf = async (fleet, kind) =>
  (await fleet.ask('problems', 'List', {}))[0].problems.find((one) => one.kind === kind)
const reasonsOf = async (fleet) =>
  (await fleet.ask('deploy', 'Placements', { target: 'push/room' }))[0].placements.map(({ reason }) => reason)

/** Rooms that all run on h0, and refuse the live value. h1 and h2 are free. */
async function refusing(count, more = '') {
  const file = roleFile(count, more)
  const scene = await open(file, { count })
  const { fleet, all } = scene
  const serving = () => all.filter(({ isServing }) => isServing)
  const servesOn = (host) => serving().filter(({ service }) => service.computer.name === host).length
  for (const name of ['h1', 'h2']) await drain(fleet, name)
  await fleet.until('all on h0', () => servesOn('h0') === count)
  for (const name of ['h1', 'h2']) await fleet.ask('deploy', 'ChangeHost', { name, action: 'resume' })
  const { revision } = await fleet.apply(version(2, file, { refusedBy: ['all'] }), { now: true })
  await fleet.until('the problem', () => fleet.record('problem', 'rejected/push/room'))
  return { ...scene, revision, serving, servesOn, mend: () => fleet.apply(version(3, file)) }
}

describe('a role that refuses its live value', () => {
  test.each([
    ['a drain', (fleet) => drain(fleet, 'h0'), 0],
    ['a restart that spreads it', (fleet) => fleet.ask('deploy', 'Restart', { target: 'push/room' }), 1],
  ])('loses one process to %s, which goes on when the value is mended', async (_, move, leftOnH0) => {
    const { fleet, all, revision, serving, servesOn, mend } = await refusing(3, ', place: { apart: [host] }')
    const before = all.length
    await move(fleet)
    await fleet.pass(10 * 60_000)
    expect([serving().length, servesOn('h0')]).toEqual([2, 2])
    expect(all.length).toBeGreaterThan(before)
    expect(all.slice(before).flatMap(({ seen }) => seen)).toEqual([])
    expect(await problemOf(fleet, 'rejected')).toMatchObject({ undo: `r${revision}` })
    expect(await problemOf(fleet, 'crashing')).toMatchObject({ undo: `r${revision}` })
    await mend()
    await fleet.until('the moves', () => serving().length === 3 && servesOn('h0') === leftOnH0)
  })

  test('keeps two thirds of twelve processes through a drain', async () => {
    const { fleet, serving } = await refusing(12)
    await drain(fleet, 'h0')
    await fleet.pass(15 * 60_000)
    expect(serving().length).toBeGreaterThanOrEqual(8)
  })

  test('keeps its only process on a drained host until the value is mended', async () => {
    const { fleet, serving, servesOn, mend } = await refusing(1)
    const before = serving()
    await drain(fleet, 'h0')
    await fleet.pass(60_000)
    expect(serving()).toEqual(before)
    expect(await reasonsOf(fleet)).toEqual([expect.stringMatching(/it refuses push\/.*mend or undo that change/)])
    await mend()
    await fleet.until('the move', () => serving().length === 1 && servesOn('h0') === 0)
  })

  test('gets a warning from `data move`, until the value is mended', async () => {
    const { fleet, mend } = await refusing(1, ', data: true')
    const request = { name: 'room-0', action: 'move', host: 'h1', empty: true, dryRun: true }
    expect(await fleet.ask('deploy', 'ChangeData', request)).toMatchObject([{ hasRefused: true }])
    await mend()
    await fleet.pass(30_000)
    expect(await fleet.ask('deploy', 'ChangeData', request)).toMatchObject([{ hasRefused: false }])
  })
})

test('a drain after a new secret restarts nothing on the old host', async () => {
  const { fleet, all, hostOf } = await open(roleFile(1), { count: 1 })
  const put = (text) => fleet.ask('secrets', 'Put', { name: 'push/password', value: Buffer.from(text) })
  await put('first-password')
  await fleet.apply(version(2, roleFile(1), { password: '${secret:push/password}' }))
  await fleet.pass(5_000)
  await put('second-password')
  await fleet.until('the new secret', () => all[0].password === 'second-password')
  await drain(fleet, 'h0')
  await fleet.until('the move', () => hostOf(0) && hostOf(0).name !== 'h0')
  expect(all.map(({ password }) => password)).toEqual(['second-password', 'second-password'])
})

test.each([
  ['a crash', ({ room }) => room(0).service.exit(1)],
  ['a drain', ({ fleet }) => drain(fleet, 'h0')],
])('a start that fails after %s has the changes since the last good start as suspects', async (_, restart) => {
  const file = roleFile(1)
  const onStart = (room) => {
    room.onValue = (n) => n >= 3 && room.seen.length === 1 && room.service.exit(1)
  }
  const scene = await open(file, { count: 1, onStart, ttlMs: 15_000 })
  const { fleet } = scene
  await fleet.apply(version(2, file))
  await fleet.pass(5_000)
  await fleet.ask('deploy', 'Restart', { target: 'push/room' })
  await fleet.pass(5_000)
  const breaking = await fleet.apply(version(3, file))
  const later = await fleet.apply(version(4, file))
  await fleet.pass(limits.suspectAgeMs + 60_000)
  await restart(scene)
  await fleet.until('the problem', () => fleet.record('problem', 'crashing/push/room'))
  const { suspects } = await problemOf(fleet, 'crashing')
  expect(suspects.map(({ revision }) => revision)).toEqual([later.revision, breaking.revision])
})
