/** Earlier exits of a process that serves: what they say about its health, and about the next change. */

import { expect, test } from 'vitest'
import type { DeployedRoom } from '../deployed-room.js'
import { version } from '../room.js'
import { open } from './deployed.js'

const FILE = 'deploy: { count: 3, command: [room, v1] }'
const IN_STEPS = `${FILE}\nrollout: { steps: [1], watch: 10s }`
const PATH = 'push/room/room-0'

/**
 * room-0 serves after `crashes` exits with code 1, a minute apart. With version 2, each of its processes
 * exits with `code` after `afterMs`.
 */
async function afterCrashes(file: string, crashes: number, { code = 3, afterMs = 4_000 } = {}) {
  const onStart = (room: DeployedRoom) => {
    room.onValue = (n) => {
      if (n === 2 && room.name === 'room-0') room.service.clock.setTimer(afterMs, () => room.service.exit(code))
    }
  }
  const { fleet, room } = await open(file, { onStart })
  for (let count = 0; count < crashes; count++) {
    await fleet.pass(60_000)
    room(0).service.exit(1)
  }
  await fleet.pass(15_000)
  expect(room(0).isServing).toBe(true)
  await fleet.apply(version(2, file))
  return { fleet }
}

test.each([
  [3, 1],
  [1, 2],
])('without steps, a process that served in a crash loop and exits with %d leaves version %d live', async (code, n) => {
  const { fleet } = await afterCrashes(FILE, 2, { code })
  await fleet.pass(120_000)
  expect(fleet.config('push/room').n).toBe(n)
})

test('one earlier exit is no sickness', async () => {
  const { fleet } = await afterCrashes(FILE, 1, { code: 1 })
  await fleet.until('the take-back', () => fleet.config('push/room').n === 1, 30_000)
  expect(fleet.record('hold', 'push/room').reason).toMatch(/^room-0: exited twice/)
})

test('a rollout goes back when a process that served in a crash loop crashes in a new way', async () => {
  const { fleet } = await afterCrashes(IN_STEPS, 2)
  expect(await fleet.rolloutsEnded()).toMatch(/^reverted room-0.*exit code 3/)
})

test('a rollout is done although a process that served in a crash loop crashes as before', async () => {
  const { fleet } = await afterCrashes(IN_STEPS, 2, { code: 1 })
  expect(await fleet.rolloutsEnded()).toBe('done')
})

test('reboots are no crash loop, and a crash loop after them is one', async () => {
  const { fleet, hosts, room, reach } = await open(FILE, { hosts: 1 })
  const health = async () => {
    const [{ processes }] = await fleet.ask('operations', 'List', { target: PATH })
    return processes[0].status.condition
  }
  const twice = async (end: () => void) => {
    for (let count = 0; count < 2; count++) {
      await fleet.pass(60_000)
      end()
      await reach('v1:1 v1:1 v1:1')
    }
    await fleet.pass(3_000)
  }
  await twice(() => {
    hosts[0].losePower()
    hosts[0].startAgent()
  })
  expect([await health(), fleet.record('run', PATH).restarts]).toEqual(['active', 0])
  await twice(() => room(0).service.exit())
  expect(await health()).toBe('crashing')
})
