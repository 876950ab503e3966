import { expect, test } from 'vitest'
import { settled, TestClient } from '../../../session/testing/test-client.js'
import { makeHubAndLog } from '../../../session/testing/test-hub.js'

const value = { id: 1823456789012345678n }
const node = { subscriptions: ['push/room'], sdk: '@keeper/sdk 0.12.0 node 20.19.0' }

test('a Node SDK that would round an integer keeps its value, and the ledger says why', async () => {
  const { hub, log } = makeHubAndLog()
  log.publish({ 'push/room': { value: { id: 1 } } })
  const older = await TestClient.join(hub, 'room-1', node)
  const newer = await TestClient.join(hub, 'room-2', { ...node, features: 16 })
  const go = await TestClient.join(hub, 'room-3', { ...node, sdk: 'keeper-go 0.12.0' })
  older.ack(older.pushes[0])
  log.publish({ 'push/room': { value } })
  await settled()
  expect([older, newer, go].map(({ pushes }) => pushes.length)).toEqual([1, 2, 2])
  const row = () => hub.configs.ledger({ name: 'push/room' }).find(({ instance }) => instance === 'room-1')
  expect(row()).toMatchObject({ state: 'rejected', current: false, reason: expect.stringContaining('would round') })
  log.publish({ 'push/room': { value: { id: 1 } } })
  await settled()
  expect(row()).toMatchObject({ state: 'applied', current: true })
})
