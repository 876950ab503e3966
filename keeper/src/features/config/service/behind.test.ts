import type { FollowView__Output } from '@keeper/proto'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { systemClock } from '../../../base/clock.js'
import { silentLogger } from '../../../base/logger.js'
import { type ApiFixture, openApi } from '../../../session/grpc/testing/api-fixture.js'
import type { LedgerEntry } from '../../../session/types.js'
import type { ConfigContext } from '../context.js'
import { followChange } from './follow.js'

let fixture: ApiFixture
beforeEach(async () => {
  fixture = await openApi()
})
afterEach(() => fixture.close())

test.each<Partial<LedgerEntry>>([
  { state: 'applied', current: true },
  { state: 'rejected', current: false },
])('the word of a member that has not applied the change set yet is no answer to it: %j', async (said) => {
  await fixture.publish({ 'push/room.yaml': 'max: 1\n' })
  const process = fixture.attach()
  process.hello('room-1', ['push/room'])
  await process.next()
  // As its member saw it before the change set.
  const [row] = fixture.hub.configs.ledger({ name: 'push/room' })
  const revision = await fixture.publish({ 'push/room.yaml': 'max: 2\n' })
  const before = { ...row, ...said, hash: row?.wantedHash }
  const cluster = { arrivals: async () => ({ rows: [before], unreachable: [] }), watch: () => {} }
  const others = { hub: { nameOf: () => 'n2' }, push: { cluster, readers: fixture.hub.configs.readers } }
  const context = {
    member: fixture.member,
    ...others,
    clock: systemClock,
    logger: silentLogger,
  } as unknown as ConfigContext
  const views: FollowView__Output[] = []
  const sink = { send: (view: unknown) => views.push(view as FollowView__Output) > 0, writable: async () => {} }
  const request = { namespace: '', names: ['push/room'], revision: String(revision), share: 1, count: 0 }
  const rest = { selector: {}, timeoutMs: 50 }
  await followChange(context, { ...request, ...rest }, sink, { signal: new AbortController().signal })
  expect(views.at(-1)).toMatchObject({ processes: 1, applied: 0, rejected: 0, pending: 1, enough: false })
  process.cancel()
})
