import { afterAll, beforeAll, expect, test } from 'vitest'
import { Counter } from '../harness/counter.js'

/** Start-only keys of processes that no agent runs: one keeper, and a cluster of its own for each test. */

let counter: Counter
beforeAll(async () => {
  counter = await Counter.open()
})
afterAll(() => counter.close())

const schema = JSON.stringify({ properties: { buckets: { onChange: 'restart' } } })

async function apply(cluster: string, files: Record<string, string>, ...flags: string[]) {
  const { code, stdout, stderr } = await counter.run('apply', await counter.directory(cluster, files), ...flags)
  return { code, text: stdout + stderr }
}

async function start(cluster: string) {
  const joined = await counter.join({ cluster, instance: 'room-1' })
  await joined.config(`${cluster}/room`)
  return joined
}

/** Waits until the ledger's one row is as expected. */
const expectRow = (cluster: string, row: object) =>
  expect
    .poll(async () => JSON.parse((await counter.run('ledger', `${cluster}/room`, '--output', 'json')).stdout).rows)
    .toMatchObject([row])
const applied = { standing: 'applied', current: true }
const needsRestart = { standing: 'needs restart', current: false, reason: '/buckets is read only at the start' }

test('the ledger asks for a restart until there was one, also after a reconnect and a further change', async () => {
  await apply('a', { 'a/room.yaml': 'buckets: 1\nlimit: 1', 'a/room.schema.json': schema })
  const first = await start('a')
  expect(await apply('a', { 'a/room.yaml': 'buckets: 1\nlimit: 2' }, '--wait')).toMatchObject({ code: 0 })

  const waited = await apply('a', { 'a/room.yaml': 'buckets: 2\nlimit: 2' }, '--wait')
  expect(waited.text).toContain('needs a restart of 1, which no agent runs: room-1 · a/room#/buckets is read only')
  expect(waited).toEqual({ code: 1, text: expect.stringContaining('0/1 applied, 1 needs a restart') })
  first.program.reconnect('a test')
  await apply('a', { 'a/room.yaml': 'buckets: 2\nlimit: 3' }, '--wait')
  await expectRow('a', { ...needsRestart, connected: true })

  await first.leave()
  await start('a')
  await expectRow('a', applied)
})

test('a key that is back at the value of the start needs no restart', async () => {
  await apply('b', { 'b/room.yaml': 'buckets: 1', 'b/room.schema.json': schema })
  await start('b')
  await apply('b', { 'b/room.yaml': 'buckets: 2' })
  await expectRow('b', needsRestart)
  expect(await apply('b', { 'b/room.yaml': 'buckets: 1' }, '--wait')).toMatchObject({ code: 0 })
})

test('a key that differed at a `start` needs a restart also when it is back, for `start` may have read it', async () => {
  await apply('f', { 'f/room.yaml': 'buckets: 1', 'f/room.schema.json': schema })
  const standby = await start('f')
  await apply('f', { 'f/room.yaml': 'buckets: 2' })
  await expectRow('f', needsRestart)
  await new Promise((start) => standby.run({ start }))
  expect(await apply('f', { 'f/room.yaml': 'buckets: 1' }, '--wait')).toMatchObject({ code: 1 })
  await expectRow('f', needsRestart)
})

test.each([
  ['c', { 'c/room.schema.json': schema }],
  ['d', { '_keeper/roles/d/room.yaml': 'onChange: restart' }],
])('the undo of a change that added the mark needs a restart too (%s)', async (cluster, mark) => {
  await apply(cluster, { [`${cluster}/room.yaml`]: 'buckets: 1' })
  const first = await start(cluster)
  await apply(cluster, { [`${cluster}/room.yaml`]: 'buckets: 2', ...mark })
  await expectRow(cluster, needsRestart)
  await first.leave()
  await start(cluster)
  await expectRow(cluster, applied)
  const { stdout, stderr } = await counter.run('undo', `${cluster}/room`)
  const [, parked] = /keeper approve (\w+)/.exec(stdout + stderr) ?? []
  if (parked) await counter.run('approve', parked)
  await expectRow(cluster, needsRestart)
})

test('a rollout says that it waits for a restart, and a repeated `apply --wait` does not pass meanwhile', async () => {
  const role = { '_keeper/roles/e/room.yaml': 'onChange: restart\nrollout: { watch: 1h }' }
  await apply('e', { 'e/room.yaml': 'buckets: 1', ...role })
  const first = await start('e')
  await apply('e', { 'e/room.yaml': 'buckets: 2' })
  await expect
    .poll(async () => (await counter.run('rollout')).stdout)
    .toContain('room-1 needs a restart, and no agent runs it')
  await first.leave()
  await start('e')
  await expectRow('e', applied)
  expect(await apply('e', {}, '--wait', '--timeout', '100ms')).toMatchObject({ code: 6 })
})
