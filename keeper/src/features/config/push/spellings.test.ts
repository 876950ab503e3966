import { expect, onTestFinished, test } from 'vitest'
import { openApi } from '../../../session/grpc/testing/api-fixture.js'
import { TAKES_SPELLINGS } from '../../../session/hub/hello.js'
import { TestClient } from '../../../session/testing/test-client.js'

test('only a client that writes files gets a spelling, and that of its own overlays', async () => {
  const fixture = await openApi()
  onTestFinished(() => fixture.close())
  await fixture.publish({ 'push/room.ini': 'z = 1\na = "x"\n', 'push/room@instance=room-3.ini': "a = 'x'\n" })
  const changeFor = async (instance: string, features: bigint) => {
    const hello = { subscriptions: ['push/room'], features: Number(features) }
    const client = await TestClient.join(fixture.hub, instance, hello)
    await expect.poll(() => client.pushes).toHaveLength(1)
    return client.pushes[0].changes[0]
  }
  const changes = [
    await changeFor('room-1', 0n),
    await changeFor('room-2', TAKES_SPELLINGS),
    await changeFor('room-3', TAKES_SPELLINGS),
  ]
  expect(changes.map(({ syntax }) => syntax)).toEqual([
    'ini.ini',
    'ini.ini\nz = 1\na = "x"\n',
    "ini.ini\nz = 1\na = 'x'\n",
  ])
  for (const { value } of changes) expect(value.toString()).toBe('{"a":"x","z":"1"}')
})
