import { expect, onTestFinished, test } from 'vitest'
import { openApi } from '../../../session/grpc/testing/api-fixture.js'

test('`errors` is refused while a keeper of the previous release could lead', async () => {
  const fixture = await openApi({})
  onTestFinished(() => fixture.close())
  const early = fixture.publish({ '_keeper/roles/push/room.yaml': 'errors: { failed: failed_total, all: all_total }' })
  await expect(early).rejects.toThrow('`errors` needs all keepers upgraded')
})
