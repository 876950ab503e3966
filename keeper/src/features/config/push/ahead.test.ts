import { expect, test } from 'vitest'
import { limits } from '../../../base/limits.js'
import { hashOf } from '../../../session/testing/shared-log.js'
import { holding, settled, TestClient } from '../../../session/testing/test-client.js'
import { makeHubAndLog } from '../../../session/testing/test-hub.js'
import { selectorsOf } from './interest.js'

const name = 'push/room'
const returning = { subscriptions: [name], clusterId: 'cluster-1', hadSession: true }

function setUp() {
  const { hub, log, clock } = makeHubAndLog()
  log.apply([{ principal: 'system', body: { kind: 'clusterVersion', version: 13 } }])
  // A publish here writes no history, so the keeper knows its time only if somebody subscribes to the config.
  const witness = TestClient.join(hub, 'witness', { subscriptions: [name] })
  const publish = async (value) => {
    await witness
    const revision = log.publish({ [name]: { value } })
    await settled()
    return revision
  }
  const lost = (revision, more = {}) => holding(name, revision, hashOf('lost'), { atUnixMs: clock.wall() + 1, ...more })
  return { hub, log, clock, witness, publish, lost, reason: () => hub.configs.wentBack.reason }
}

const places = ({ pushes }) => pushes.map(({ storeEpoch, changes }) => `${storeEpoch}.${changes[0].revision}`)

test('a process keeps a lost value until the next publish, which only it gets under a greater revision', async () => {
  const { hub, witness, publish, lost, reason } = setUp()
  const first = await publish('old')
  const ahead = await TestClient.join(hub, 'room-1', { ...returning, held: [lost(2 ** 50)] })
  expect([ahead.pushes, ahead.welcome.current]).toEqual([[], [name]])
  expect(reason()).toBe(`push/room/room-1 runs r${2 ** 50} of push/room, which the keepers have lost`)
  const [second, third] = [await publish('new'), await publish('newer')]
  expect(places(ahead)).toEqual([`1.${2 ** 50 + 1}`, `1.${2 ** 50 + 2}`])
  expect(places(await witness)).toEqual([first, second, third].map((revision) => `1.${revision}`))
  ahead.ack(ahead.pushes[1])
  expect(hub.summary(name).current).toBe(1)
})

test('a publish that came before the process returned reaches it at once, also under the number that it holds', async () => {
  const { hub, clock, publish, lost } = setUp()
  const atUnixMs = clock.wall() - 1
  const revision = await publish('new')
  const ahead = await TestClient.join(hub, 'room-1', { ...returning, held: [lost(revision, { atUnixMs })] })
  expect([ahead.values, places(ahead)]).toEqual([[[`${name}="new"`]], [`1.${revision + 1}`]])
})

test('a last good value that equals the live one does not hide the next publish', async () => {
  const { hub, publish, reason } = setUp()
  await publish('same')
  const ahead = await TestClient.join(hub, 'room-1', { clusterId: 'cluster-1' })
  ahead.say({ subscribe: { id: 1, names: [name], held: [holding(name, 90, hashOf('same'))] } })
  await publish('new')
  expect([places(ahead), reason()]).toEqual([['1.91'], undefined])
})

test('a push that was dropped for a greater store epoch is sent again above it', async () => {
  const { hub, clock, publish, lost } = setUp()
  const atUnixMs = clock.wall() - 1
  const revision = await publish('new')
  const ahead = await TestClient.join(hub, 'room-1', returning)
  ahead.ack(ahead.pushes[0], { configs: [lost(90, { storeEpoch: 2, atUnixMs })] })
  ahead.ack(ahead.pushes[1])
  expect([places(ahead), hub.summary(name).current]).toEqual([[`1.${revision}`, `3.${revision}`], 1])
})

test('a revision that a process has seen opens the problem for a limited time, unless the keepers have it', async () => {
  const { hub, clock, publish, reason } = setUp()
  const seenRevision = await publish('old')
  await TestClient.join(hub, 'room-1', { ...returning, seenRevision })
  await TestClient.join(hub, 'room-2', { ...returning, seenRevision: 90, clusterId: 'other' })
  expect(reason()).toBeUndefined()
  await TestClient.join(hub, 'room-3', { ...returning, seenRevision: 90 })
  expect(reason()).toContain('push/room/room-3 has seen r90')
  await clock.advance(limits.wentBackShownMs + 1)
  expect(reason()).toBeUndefined()
})

test('selectors that exceed their limit lose their values, and then their labels', () => {
  const of = (count, whenOf) => {
    const overlays = Array.from({ length: count }, (_, at) => ({ when: whenOf(at) }))
    return selectorsOf([{ audience: { labels: { role: 'room', env: ['a', 'b'] } }, overlays }])
  }
  expect(of(1, (at) => ({ zone: at }))).toEqual(['env=a', 'env=b', 'zone=0'])
  expect(of(1_000, (at) => ({ zone: at }))).toEqual(['env', 'zone'])
  expect(of(1_000, (at) => ({ [`label${at}`]: 'x' }))).toEqual(['*'])
})
