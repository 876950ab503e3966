import { createHash } from 'node:crypto'
import type * as grpc from '@grpc/grpc-js'
import { type FollowView__Output, type PlanPiece__Output, services } from '@keeper/proto'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { type ApiFixture, bidi, openApi, Stream } from './testing/api-fixture.js'

/** A keeper whose neighbour, member 2, hangs: room-1 is its own, room-2 the neighbour's. */
let fixture: ApiFixture

const hash = createHash('sha256').update('{"max":1}').digest('hex')

const entry = (instance: string, member: number) => ({
  name: 'push/room',
  cluster: 'push',
  role: 'room',
  instance,
  member,
  wantedRevision: 3,
  revision: 3,
  hash,
  wantedHash: hash,
  state: 'applied',
  reason: '',
  atUnixMs: 1,
  current: true,
  connected: true,
})

const live = (instance: string, member: number) => ({
  namespace: 'default',
  sessionId: '1',
  connected: member === 1,
  member,
  identity: {
    cluster: 'push',
    role: 'room',
    instance,
    incarnation: 'i',
    labels: {},
    addresses: {},
    host: 'h',
    pid: 1,
    sdk: 's',
  },
})

const hub = {
  nameOf: (id: number) => `n${id}`,
  clusterInstances: async () => ({ unreachable: [2], rows: [live('room-1', 1), live('room-2', 2)] }),
}

const gathered = async () => ({ unreachable: [2], rows: [entry('room-1', 1), entry('room-2', 2)] })

const cluster = {
  query: gathered,
  arrivals: gathered,
  readers: async () => [],
  watch: () => {},
}

beforeEach(async () => {
  fixture = await openApi({
    seen: { hub, push: { cluster, keys: { shapes: async () => new Map(), reports: async () => [] } } },
  })
  await fixture.publish({ 'push/room.yaml': 'max: 1\n' })
})

afterEach(async () => {
  await fixture.close()
})

test('a plan counts processes of a member that does not answer as unknown', async () => {
  const call = bidi(fixture.client, 'changes', 'Plan')
  const pieces = new Stream<PlanPiece__Output>(call)
  call.write({ header: { source: 'test' } })
  call.write({ file: { path: 'push/room.yaml', bytes: Buffer.from('max: 2\n'), last: true } })
  call.end()
  const [summary, config] = [(await pieces.next())?.summary, (await pieces.next())?.config]
  expect(summary).toMatchObject({ affected: 2, unknown: 1, unreachableMembers: ['n2'] })
  expect(config?.outcomes).toMatchObject([{ processes: 2, unknown: 1 }])
})

test('a wait does not take what they did before for success', async () => {
  const { path, requestSerialize, responseDeserialize } = services.changes.Follow as grpc.MethodDefinition<
    object,
    unknown
  >
  const request = { names: ['push/room'], share: 1, timeoutMs: 50 }
  const call = fixture.client.makeServerStreamRequest(path, requestSerialize, responseDeserialize, request)
  const views = new Stream<FollowView__Output>(call)
  const last = await views.find(({ ended }) => ended)
  expect(last).toMatchObject({ processes: 2, applied: 1, unknown: 1, enough: false })
  expect(last.missing).toMatchObject([{ instance: 'room-2', standing: 'unknown' }])
})
