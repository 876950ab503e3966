import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { startTestServer } from './testing/test-server.js'

const eventually = { timeout: 15_000 }
let server
beforeAll(async () => {
  server = await startTestServer()
  for (const [name, zone] of [
    ['room-1', 'bj'],
    ['room-2', 'sh'],
  ]) {
    const room = await server.join('room', name, { labels: { zone }, addresses: { tcp: `${name}:7100` } })
    room.run()
  }
  await vi.waitFor(async () => expect(await names('push/room')).toHaveLength(2), eventually)
})
afterAll(() => server?.close())

const get = (path, headers = {}) => fetch(`${server.http}/v1/discover/${path}`, { headers })
const names = async (path) => (await (await get(path)).json()).map(({ name }) => name)

test('a role’s instances come as JSON; with a key always the same one', async () => {
  const [first] = await (await get('push/room?near=zone=bj')).json()
  expect(first).toEqual({
    name: 'room-1',
    role: 'push/room',
    state: 'active',
    labels: { zone: 'bj' },
    addresses: { tcp: 'room-1:7100' },
    load: 0,
  })
  const picked = await names('push/room?key=user-4711')
  expect(picked).toHaveLength(1)
  expect(await names('push/room?key=user-4711&count=2')).toHaveLength(2)
  expect(await names('push/room?except=zone=bj')).toEqual(['room-2'])
  expect(await names('push/nobody')).toEqual([])
})

test('a long poll is answered by a change of the role, and by 304 without one', async () => {
  const etag = (await get('push/room')).headers.get('etag')
  expect((await get('push/room?wait=200ms', { 'if-none-match': etag })).status).toBe(304)
  const poll = get('push/room?wait=30s', { 'if-none-match': etag })
  const third = await server.join('room', 'room-3')
  third.run()
  const answer = await poll
  expect([answer.status, (await answer.json()).length]).toEqual([200, 3])
  await third.leave()
  await expect.poll(() => names('push/room'), eventually).toHaveLength(2)
})

test.each([
  ['push', 400, 'E_BAD_NAME'],
  ['', 400, 'E_INVALID_ARGUMENT'],
  ['push/room?count=0', 400, 'E_INVALID_ARGUMENT'],
  ['push/room?wait=soon', 400, 'E_INVALID_ARGUMENT'],
  ['push/room?near=bj', 400, 'E_INVALID_ARGUMENT'],
  ['push/room?zone=bj', 400, 'E_INVALID_ARGUMENT'],
  ['push/room?strategy=none', 404, 'E_NOT_FOUND'],
])('%s → %d %s', async (path, status, code) => {
  const answer = await get(path)
  expect([answer.status, (await answer.json()).error.code]).toEqual([status, code])
})

test('with every keeper down, a process finds those that it knew last', async () => {
  const own = await startTestServer()
  const stateDir = mkdtempSync(join(tmpdir(), 'keeper-lists-'))
  try {
    const room = await own.join('room', 'room-9')
    room.run()
    const gate = await own.join('gate', 'gate-1', { stateDir })
    const rooms = await gate.discover('push/room')
    await expect.poll(() => rooms.pick('user')?.name, eventually).toBe('room-9')
    await gate.leave()
    await own.close()
    const later = await own.join('gate', 'gate-1', { stateDir })
    expect(later.status.state).toBe('away')
    expect((await later.discover('push/room')).pick('user')?.name).toBe('room-9')
    await later.leave()
  } finally {
    rmSync(stateDir, { recursive: true, force: true })
  }
})
