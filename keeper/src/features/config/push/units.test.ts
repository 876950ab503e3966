import { createHash } from 'node:crypto'
import { expect, onTestFinished, test } from 'vitest'
import { openApi } from '../../../session/grpc/testing/api-fixture.js'
import { TAKES_UNITS } from '../../../session/hub/hello.js'
import { TestClient } from '../../../session/testing/test-client.js'

const files = (unit: string) => ({
  'push/room.json': '{"timeout": 30}',
  'push/room.schema.json': JSON.stringify({ properties: { timeout: { type: 'integer', unit }, name: {} } }),
})
const graph = (unit: string) => `{"root":[1],"nodes":[{"unit":"${unit}"},{"keys":{"timeout":[0]}}]}`
const takesUnits = { subscriptions: ['push/room'], features: Number(TAKES_UNITS) }

async function published() {
  const fixture = await openApi()
  onTestFinished(() => fixture.close())
  await fixture.publish(files('s'))
  return fixture
}

test('a change of the unit alone goes only to the clients that take units', async () => {
  const fixture = await published()
  const plain = await TestClient.join(fixture.hub, 'room-1', { subscriptions: ['push/room'] })
  const client = await TestClient.join(fixture.hub, 'room-2', takesUnits)
  await expect.poll(() => client.pushes).toHaveLength(1)
  await fixture.publish(files('ms'))
  await expect.poll(() => client.pushes.map(({ changes }) => changes[0].units)).toEqual([graph('s'), graph('ms')])
  expect(Number(client.pushes[1].revision)).toBeGreaterThan(Number(client.pushes[0].revision))
  expect(plain.pushes.map(({ changes }) => changes[0].units)).toEqual([''])
})

test('a client that holds the live value gets it again only if it lacks the units', async () => {
  const fixture = await published()
  const sha256 = (text: string) => createHash('sha256').update(text).digest('hex')
  const join = (instance: string, unitsHash: string) =>
    TestClient.join(fixture.hub, instance, {
      ...takesUnits,
      held: [{ name: 'push/room', hash: sha256('{"timeout":30}'), unitsHash }],
    })
  const current = await join('room-1', sha256(graph('s')))
  const lacking = await join('room-2', '')
  await expect.poll(() => lacking.pushes.map(({ changes }) => changes[0].units)).toEqual([graph('s')])
  expect(current.pushes).toEqual([])
})
