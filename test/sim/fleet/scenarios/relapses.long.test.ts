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
  const { revision } = await fleet.apply(version(2, file))
  const request = { names: ['push/room'], revision, share: 1, settled: true }
  /** What a plain wait says of room-0, in so many calls. */
  const follow = async (calls: number) => {
    const seen = []
    for (let call = 0; call < calls; call++) {
      const [{ settling }] = await fleet.ask('changes', 'Follow', request)
      seen.push(...settling.unsettled.filter(({ instance }) => instance === 'room-0'))
      await fleet.pass(1_000)
    }
    return seen
  }
  return { fleet, follow }
}

test.each([3, 1])('a process that served in a crash loop and exits with %d does not clear the change', async (code) => {
  const { follow } = await afterCrashes(FILE, 2, { code })
  const seen = await follow(4)
  const broken = seen.filter(({ state }) => state === 'unhealthy')
  expect(new Set(broken.map(({ wasSick }) => wasSick))).toEqual(new Set([false]))
})

test('one earlier exit is no sickness, also for a wait that begins after the next', async () => {
  const { fleet, follow } = await afterCrashes(FILE, 1, { code: 1 })
  await fleet.pass(12_000)
  expect(await follow(1)).toMatchObject([{ wasSick: false }])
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
