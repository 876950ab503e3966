import { once } from 'node:events'
import { createServer } from 'node:http'
import { expect, onTestFinished, test } from 'vitest'
import { openApi } from '../../../session/grpc/testing/api-fixture.js'
import { TestClient } from '../../../session/testing/test-client.js'

test('a long poll that holds a revision of a lost history gets the live value', async () => {
  const fixture = await openApi({})
  const server = createServer(fixture.serveHttp).listen(0, '127.0.0.1')
  onTestFinished(async () => {
    await fixture.close()
    server.close().closeAllConnections()
  })
  await once(server, 'listening')
  const status = async (after, headers = {}) =>
    (await fetch(`http://127.0.0.1:${server.address().port}/v1/configs/a/room?after=${after}`, { headers })).status
  const revision = await fixture.publish({ 'a/room.yaml': 'max: 1\n' })
  await TestClient.join(fixture.hub, 'room-1')
  const noPublish = fixture.member.store.revision('system')
  const later = await fixture.publish({ 'a/room.yaml': 'max: 1\n', 'a/gate.yaml': 'max: 1\n' })
  expect([await status(revision), await status(later)]).toEqual([304, 304])
  expect(await status(noPublish)).toBe(200)
  expect(await status(revision, { 'if-none-match': `"1.${revision}.0123456789abcdef"` })).toBe(200)
})
