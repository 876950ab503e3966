import { each, timed } from '../declare.js'
import { saved } from './starting.js'

/** Starts a service that reads `room` in its `start`, which blocks. */
async function service({ scene, sdk }, env = {}) {
  const room = (await scene.join(sdk, 'room/a', env)).block('start')
  await room.ask('watch', { name: scene.name('room') })
  await room.ask('run')
  return room
}

const numberOf = async ({ scene }, room) => (await room.ask('read', { name: scene.name('room') })).value.n

/** Waits for the next `start`, which must find `n`. */
async function startsWith(given, room, n) {
  const start = await room.next('start')
  given.expect(await numberOf(given, room)).toBe(n)
  return start
}

/** Gives a service that is up with the value 1. */
async function served(given, env = {}) {
  const good = await given.scene.publish({ room: { n: 1 } })
  const room = await service(given, env)
  await (await room.next('start')).end()
  await given.scene.ledger('room', 'applied', good)
  return { room, good }
}

/** Ends one process in `start` for each of `values`, which it must find there. */
async function endsWith(given, values, env = {}) {
  for (const n of values) {
    const room = await service(given, env)
    await startsWith(given, room, n)
    await room.kill()
  }
}

/** Gives the revisions of the value 1, with which a service was up, and of the value 2, which came after its stop. */
async function stoppedAndChanged(given, env = {}) {
  const { room, good } = await served(given, env)
  await room.kill('SIGTERM')
  return { good, revision: await given.scene.publish({ room: { n: 2 } }) }
}

const standingOf = async ({ scene }) =>
  (await scene.client.call('configs', 'Ledger', { name: scene.name('room') })).rows.map(({ standing }) => standing)

each('a value that ends `start` is given to each start, and is not applied before one is up', async (given) => {
  const { scene, expect } = given
  const { revision } = await stoppedAndChanged(given)
  await endsWith(given, [2, 2, 2])
  const start = await startsWith(given, await service(given), 2)
  await scene.reaches('room/a', 'starting')
  expect(await standingOf(given)).toEqual(['not yet'])
  await start.end()
  await scene.ledger('room', 'applied', revision)
})

each('a service that restarts in an outage of its new database never gets the old one', async (given) => {
  const { scene, expect } = given
  const { room: before } = await served(given)
  const revision = await scene.publish({ room: { n: 2 } })
  await saved(scene, revision)
  await before.kill('SIGTERM')
  const room = await service(given)
  for (const _try of [1, 2, 3]) await (await startsWith(given, room, 2)).end({ error: 'the database is down' })
  await scene.until('the failure', async () => (await scene.health('room/a')).state === 'unhealthy')
  await (await startsWith(given, room, 2)).end()
  await scene.reaches('room/a', 'active')
  expect(await scene.ledger('room', 'applied', revision)).toMatchObject({ current: true })
  expect(room.callbacks).not.toContain('update')
})

/** Gives a service that has started with the value 1, and needs a restart for the start-only value 2. */
async function awaitingRestart(given) {
  await given.scene.setRole('room', { onChange: 'restart' })
  const { room } = await served(given)
  const revision = await given.scene.publish({ room: { n: 2 } })
  await given.scene.ledger('room', 'needs restart', revision)
  await room.kill('SIGTERM')
  return revision
}

each('a start-only password that is rotated in an outage is applied only once a start has used it', async (given) => {
  const { scene, expect } = given
  const revision = await awaitingRestart(given)
  await endsWith(given, [2, 2, 2, 2])
  const start = await startsWith(given, await service(given), 2)
  await scene.reaches('room/a', 'starting')
  expect(await standingOf(given)).toEqual(['not yet'])
  await start.end()
  expect(await scene.ledger('room', 'applied', revision)).toMatchObject({ current: true })
})

each('a service whose `start` fails with a start-only key asks for a restart when that key changes', async (given) => {
  const { scene } = given
  await awaitingRestart(given)
  const room = await service(given)
  await (await startsWith(given, room, 2)).end({ error: 'no such port' })
  await scene.ledger('room', 'needs restart', await scene.publish({ room: { n: 1 } }))
})

each('a service that has started without keepers asks for a restart for a newer start-only key', async (given) => {
  const { scene } = given
  const link = await scene.link()
  await scene.setRole('room', { onChange: 'restart' })
  const { revision } = await stoppedAndChanged(given, link.env)
  link.cut()
  const room = await service(given, { ...link.env, KEEPER_JOIN_TIMEOUT_MS: '300' })
  await (await startsWith(given, room, 1)).end()
  link.heal()
  await scene.ledger('room', 'needs restart', revision)
})

timed.each('a new value is reported within the time limit of a start that goes on by progress', async (given) => {
  const { scene } = given
  await scene.setRole('room', { start: '3s' })
  await stoppedAndChanged(given)
  const room = await service(given)
  const { n } = await startsWith(given, room, 2)
  let share = 0
  await scene.until('the report', async () => {
    share += 0.0001
    await room.ask('progress', { n, share })
    return (await standingOf(given)).includes('applied')
  })
  given.expect([room.callbacks, (await scene.health('room/a')).state]).toEqual([['start'], 'starting'])
})

timed.each('a new value is not applied at the time limit of a `start` that has failed', async (given) => {
  const { scene, expect } = given
  await scene.setRole('room', { start: '3s' })
  const { revision } = await stoppedAndChanged(given)
  const room = await service(given)
  // The third call comes after 3 s.
  for (const _try of [1, 2, 3]) await (await startsWith(given, room, 2)).end({ error: 'no such port' })
  expect(await standingOf(given)).toEqual(['not yet'])
  room.blocking.clear()
  await scene.ledger('room', 'applied', revision)
})
