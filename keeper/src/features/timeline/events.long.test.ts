import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { followCommand, keeperCommand } from '../../../../test/harness/command-line.js'
import { startTestServer } from '../control/testing/test-server.js'

let server
const keeper = (...args) => keeperCommand(['--endpoints', server.client, ...args])
const events = async (...args) => (await keeper('events', ...args)).stdout

beforeAll(async () => {
  server = await startTestServer({ 'push/room.yaml': 'max: 1\n', 'push/gate.yaml': 'max: 1\n' })
})
afterAll(() => server?.close())

async function publish(name, max) {
  const before = server.record('config', name).changeSet
  server.write(`${name}.yaml`, `max: ${max}\n`)
  await expect.poll(() => server.record('config', name).changeSet).not.toBe(before)
}

async function crash(code) {
  const room = await server.join('room', 'room-1')
  await room.config('push/room')
  await room.leave(`exit code ${code}`)
}

test('a crash loop is one line, and the filters find an ended process with its configs', async () => {
  const since = new Date().toISOString()
  await (await server.join('gate', 'gate-1')).config('push/gate')
  await crash(1)
  await publish('push/room', 2)
  await publish('push/gate', 2)
  await crash(2)
  await crash(3)
  await expect
    .poll(() => events('--last', '1', '--kind', 'left'))
    .toMatch(/exited 3 times since .* last: exit code 3\n$/)
  for (const name of ['room-1', 'push/room', 'push/room/room-1']) {
    const text = await events('--target', name, '--since', since)
    expect(text).toMatch(/published .*push\/room.*exited 3 times/s)
    expect(text).not.toContain('gate')
  }
  expect(await events('--target', 'gate-1', '--last', '1', '--kind', 'published')).toMatch(/: push\/gate( .*)?\n$/)
  expect(await events('--until', since, '--last', '1')).toMatch(/^(?!.*room-1).+\n$/)
  for (const every of ['--no-fold', '--output=json'])
    expect((await events('--search', 'EXIT code', '--kind', 'left', every)).match(/\n/g)).toHaveLength(3)

  const follower = followCommand([
    'events',
    '-f',
    '--target',
    'room-1',
    '--kind',
    'left,published',
    '--last',
    '1',
    '--endpoints',
    server.client,
  ])
  onTestFinished(async () => void (await follower.end()))
  await expect.poll(() => follower.lines).toHaveLength(1)
  await crash(4)
  await crash(5)
  await expect.poll(() => events()).toContain('exited 5 times')
  await publish('push/room', 3)
  await expect.poll(() => follower.lines.join('\n')).toMatch(/^.*3 times.*\n.*5 times.*\n.*published.*$/)
})

test('a refusal makes no false row in apply --wait, and a raw value stays exact', async () => {
  const evil = 'no\x1b[0m\u202e\nroom-9  applied'
  const validate = (value) => {
    if (value.text) throw new Error(value.text)
    return value
  }
  await (await server.join('room', 'room-2')).config('push/room', { validate })
  const folder = server.directoryWith('push/room.json', JSON.stringify({ text: evil }))
  expect((await keeper('apply', folder, '--takeover', '--now', '--wait')).stderr).toContain('no�[0m� room-9  applied')
  expect((await keeper('get', 'push/room', '--path', '/text', '--raw')).stdout).toBe(`${evil}\n`)
})
