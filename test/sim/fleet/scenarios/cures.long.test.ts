import { expect, test } from 'vitest'
import { limits } from '../../../../keeper/src/base/limits.js'
import type { DeployedRoom } from '../deployed-room.js'
import { version } from '../room.js'
import { open } from './deployed.js'

const FILE = 'deploy: { count: 3, command: [room, v1] }'
const IN_STEPS = `${FILE}\nrollout: { steps: [1], watch: 10m }`
const AT_ONCE_MS = 1_000

/** room-2 exits soon after each start, and has reached a long backoff. */
async function crashLoop() {
  let isSick = false
  const onStart = ({ name, service }: DeployedRoom) => {
    if (isSick && name === 'room-2') service.clock.setTimer(300, () => service.exit(1))
  }
  const scene = await open(FILE, { hosts: 1, onStart })
  const { fleet, all, room } = scene
  const putSecret = (name: string, value: string) => fleet.ask('secrets', 'Put', { name, value: Buffer.from(value) })
  const files = (n: number, file = FILE) => version(n, file, { password: `\${secret:db}` })
  await putSecret('db', 'the first value')
  const { changeSet } = await fleet.apply(files(2))
  await fleet.pass(limits.changeWatchMs + 15_000)
  isSick = true
  room(2).service.exit(1)
  const run = () => fleet.record('run', 'push/room/room-2')
  await fleet.until('a long backoff', () => run().restarts === 7, 300_000)
  const starts = () => all.filter(({ name }) => name === 'room-2').length
  return { ...scene, putSecret, files, changeSet, run, starts }
}

type Loop = Awaited<ReturnType<typeof crashLoop>>

test.each<[string, (loop: Loop) => Promise<unknown>]>([
  ['a config', ({ fleet, files }) => fleet.apply(files(3))],
  ['a secret', ({ putSecret }) => putSecret('db', 'the second value')],
  ['an undo', ({ fleet, changeSet }) => fleet.ask('changes', 'Undo', { changeSet })],
  ['a program', ({ fleet, files }) => fleet.apply(files(2, FILE.replace('v1', 'v2')))],
  ['the step of a rollout', ({ fleet, files }) => fleet.apply(files(3, IN_STEPS))],
])('%s starts a crashing process at once', async (_, change) => {
  const loop = await crashLoop()
  const before = loop.starts()
  await change(loop)
  await loop.fleet.pass(AT_ONCE_MS)
  expect(loop.starts()).toBeGreaterThan(before)
})

test('the changes of others leave the backoff alone', async () => {
  const { fleet, files, putSecret, starts } = await crashLoop()
  const before = starts()
  await putSecret('other', 'another value')
  await fleet.apply({ ...files(2), 'shop/cart.json': '{}' })
  await fleet.pass(5_000)
  expect(starts()).toBe(before)
})

test('a start just after a change does not count as its try, and a change ends the backoff only once', async () => {
  const { fleet, changeSet, run } = await crashLoop()
  const { generation } = run()
  // The pause lets the agent start the process before the scheduler does.
  await fleet.ask('operations', 'SetPaused', { paused: true })
  await fleet.ask('changes', 'Undo', { changeSet })
  await fleet.until('the next exit', () => run().restarts === 8, 60_000)
  await fleet.ask('operations', 'SetPaused', { paused: false })
  await fleet.until('a new try', () => run().generation > generation, AT_ONCE_MS)
  await fleet.pass(20_000)
  expect(run().restarts).toBeGreaterThan(4)
})
