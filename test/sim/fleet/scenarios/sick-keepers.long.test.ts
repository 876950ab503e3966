import { expect, test } from 'vitest'
import { limits } from '../../../../keeper/src/base/limits.js'
import { Computer } from '../computer.js'
import { version } from '../room.js'
import { Service } from '../service.js'
import { openScene } from './scene.js'

const TTL_MS = 6_000

/** A role with one slot. `join` adds a process that gets no assignment while its `isDeaf` is set. */
async function openRole() {
  const scene = await openScene({ '_keeper/roles/push/shard.json': '{"slots":1}' })
  const log: string[] = []
  const join = async (name: string) => {
    const service = new Service(new Computer(scene, name), name)
    const process = { isDeaf: false, missed: [] as (() => void)[], leave: () => service.keeper.leave() }
    service.wrapTransport = (transport) => ({
      open: (endpoint, events) =>
        transport.open(endpoint, {
          ...events,
          onFrame: (frame) =>
            process.isDeaf && frame.assignment
              ? process.missed.push(() => events.onFrame(frame))
              : events.onFrame(frame),
        }),
    })
    const keeper = await scene.awaited(service.join({ cluster: 'push', role: 'shard', instance: name, ttlMs: TTL_MS }))
    keeper.run({ start: () => void log.push(`${name} starts`), stop: () => void log.push(`${name} stops`) })
    await scene.pass(1_000)
    return process
  }
  return { scene, log, join, sessionOf: (name: string) => scene.record('instance', `push/shard/${name}`)?.session }
}

test('a slot that is not taken up goes to the next standby, when the session of the first has expired', async () => {
  const { scene, log, join, sessionOf } = await openRole()
  const [holder, deaf] = [await join('a'), await join('b'), await join('c')]
  const session = sessionOf('b')
  deaf.isDeaf = true
  await scene.awaited(holder.leave())
  await scene.pass(limits.slotTakeUpMs)
  expect(scene.record('slot', 'push/shard/0').instance).toBe('b')
  await scene.until('the next holder', () => log.includes('c starts'), TTL_MS + 1_000)
  expect(sessionOf('b')).not.toBe(session)
  expect(log).toEqual(['a starts', 'a stops', 'c starts'])
})

test('a holder that takes its slot up late keeps it, and its session', async () => {
  const { scene, log, join, sessionOf } = await openRole()
  const [holder, late] = [await join('a'), await join('b'), await join('c')]
  const session = sessionOf('b')
  late.isDeaf = true
  await scene.awaited(holder.leave())
  await scene.pass(limits.slotTakeUpMs + 1_000)
  late.isDeaf = false
  for (const deliver of late.missed) deliver()
  await scene.pass(3 * TTL_MS)
  expect([sessionOf('b'), log]).toEqual([session, ['a starts', 'a stops', 'b starts']])
})

test('without another standby, a process that does not take its slot up keeps its session', async () => {
  const { scene, join, sessionOf } = await openRole()
  const [holder, deaf] = [await join('a'), await join('b')]
  const session = sessionOf('b')
  deaf.isDeaf = true
  await scene.awaited(holder.leave())
  await scene.pass(limits.slotTakeUpMs + 2 * TTL_MS)
  expect(sessionOf('b')).toBe(session)
})

test('slowness that follows the lead moves it only once in a rest', async () => {
  const scene = await openScene({ 'push/room.json': '{}' })
  const { processes, raft } = scene.keepers
  const before = raft.elections
  for (let ms = 0; ms < limits.handOverRestMs; ms += 200) {
    for (const process of processes) process.diskDelayMs = process === scene.leader ? 75 : 0
    await scene.pass(200)
  }
  expect(raft.elections - before).toBe(1)
})

test('disks that are slower than the election timeout still elect a leader', async () => {
  const scene = await openScene({ 'push/room.json': '{}' })
  const { processes } = scene.keepers
  for (const process of processes) process.diskDelayMs = 2_500
  await scene.pass(10_000)
  const lost = scene.leader
  lost.depart()
  await scene.until('a leader', () => scene.leader, 20_000)
  expect(scene.leader).not.toBe(lost)
})

test('a process that keeps a lost value gets no older one while a rollout has not reached it', async () => {
  const roleFile = 'rollout: { watch: 2s }'
  const scene = await openScene(version(1, roleFile))
  const pushed: number[][] = []
  for (const name of ['a', 'b', 'c']) {
    const service = new Service(new Computer(scene, name), name)
    const values: number[] = []
    pushed.push(values)
    const lost = (held) => ({ ...held, revision: 9_000, hash: 'f'.repeat(64), atUnixMs: service.clock.wall() })
    service.wrapTransport = (transport) => ({
      open(endpoint, events) {
        const onFrame = (frame) => {
          for (const { value } of frame.push?.changes ?? []) values.push(JSON.parse(String(Buffer.from(value))).n)
          events.onFrame(frame)
        }
        const stream = transport.open(endpoint, { ...events, onFrame })
        const send = ({ hello, ...frame }) =>
          stream.send(hello ? { hello: { ...hello, held: hello.held.map(lost) } } : frame)
        return { ...stream, send }
      },
    })
    const keeper = await scene.awaited(service.join({ cluster: 'push', role: 'room', instance: name }))
    await scene.awaited(keeper.config('push/room'))
    await scene.pass(1_000)
    service.computer.reset()
  }
  await scene.pass(3_000)
  await scene.apply(version(2, roleFile))
  await scene.until('the new value everywhere', () => pushed.every((values) => values.includes(2)))
  expect(pushed).toEqual(Array(3).fill([1, 2]))
})

test('an idle process leaves the third paused keeper in a row as soon as the first', async () => {
  const scene = await openScene({ 'push/common.json': '{}' })
  const service = new Service(new Computer(scene, 'idle'), 'idle')
  const keeper = await scene.awaited(service.join({ cluster: 'push', role: 'room', instance: 'idle' }))
  for (let pauses = 0; pauses < 3; pauses++) {
    await scene.pass(5_100)
    const { endpoint } = keeper.status
    scene.keeperAt(endpoint).process.pause(12_000)
    await scene.until('its move', () => keeper.status.state === 'live' && keeper.status.endpoint !== endpoint, 9_000)
    await scene.pass(15_000)
  }
})
