import { each, eventually, timed } from '../declare.js'
import { called, restarted, saved } from './starting.js'
import { twoRuns } from './two-runs.js'
import { watching } from './watching.js'

/** The values of `common` and `room` with which a process starts without keepers. */
async function lastGood(scene, sdk, noKeeper) {
  const again = await scene.join(sdk, 'room/a', noKeeper)
  const watch = async (name) => (await again.ask('watch', { name: scene.name(name) })).value
  return [await watch('common'), await watch('room')]
}

each('a change set whose callback ends the process is not a last good one', async ({ scene, sdk, expect }) => {
  const [reaching, noKeeper] = await twoRuns(scene)
  const { room } = await watching(scene, sdk, { common: { n: 1 }, room: { n: 2 }, 'room/other': { n: 3 } }, reaching)
  room.block('update')
  await scene.publish({ common: { n: 4 }, room: { n: 5 } })
  await (await room.next('update')).end()
  await room.next('update')
  // A later change set is saved, so the first one has had its time.
  const later = await scene.publish({ 'room/other': { n: 6 } })
  await (await room.next('update')).end()
  await saved(scene, later)
  await room.kill()
  expect(await lastGood(scene, sdk, noKeeper)).toEqual([{ n: 1 }, { n: 2 }])
})

each('values whose first callback ends a start are not last good ones', async ({ scene, sdk, expect }) => {
  const [reaching, noKeeper] = await twoRuns(scene)
  const { room } = await watching(scene, sdk, { common: { n: 1 }, room: { n: 2 } }, reaching)
  await room.kill('SIGTERM')
  const second = await watching(scene, sdk, { common: { n: 3 }, room: { text: 'deadly' } }, reaching)
  await saved(scene, second.revision)
  second.room.ask('onValue', { name: scene.name('room') })
  await expect(second.room.next('value')).rejects.toThrow('ended before')
  expect(await lastGood(scene, sdk, noKeeper)).toEqual([{ n: 1 }, { n: 2 }])
})

each('a value whose first callback ends the process is given to each start', async (given) => {
  const { scene, sdk, expect } = given
  const { room } = await watching(scene, sdk, { common: { n: 1 }, room: { n: 2 } })
  await room.kill('SIGTERM')
  await scene.publish({ common: { n: 3 }, room: { text: 'deadly' } })
  for (const _start of [1, 2, 3])
    await expect((await restarted(scene, sdk)).next('value')).rejects.toThrow('ended before')
})

/** Publishes a change set while the process is down. Gives the revisions before and after. */
async function changedWhileDown({ scene, sdk }, env = {}) {
  const { room, revision: good } = await watching(scene, sdk, { common: { n: 1 }, room: { n: 2 } }, env)
  await room.kill('SIGTERM')
  return { good, revision: await scene.publish({ common: { n: 3 }, room: { n: 4 } }) }
}

for (const how of ['error', 'panic'])
  each(`a first callback that ends in ${how} is repeated with the live value, until it completes`, async (given) => {
    const { scene, sdk, expect } = given
    const link = await scene.link()
    const { revision } = await changedWhileDown(given, link.env)
    const room = await restarted(scene, sdk, link.env)
    await called(given, room, 4, { [how]: 'the database is down' })
    const failed = { revision: '0', reason: expect.stringMatching(/the database is down/) }
    await expect.poll(() => scene.ledger('room', 'failed', revision), eventually).toMatchObject(failed)
    expect(await scene.health('room/a')).toMatchObject({
      state: 'unknown',
      reason: `it has applied no value of ${scene.name('room')}`,
    })
    link.reset()
    await room.ask('get', { key: 'on the next stream' })
    await called(given, room, 4, { [how]: 'the database is down' })
    expect(await scene.ledger('room', 'failed', revision)).toMatchObject(failed)
    await called(given, room, 4)
    for (const name of ['common', 'room'])
      expect(await scene.ledger(name, 'applied', revision)).toMatchObject({ current: true })
    expect(await scene.health('room/a')).toMatchObject({ state: 'healthy' })
    await saved(scene, revision)
  })

each('a first callback that fails for an unchanged value is repeated too', async (given) => {
  const { scene, sdk } = given
  const { room: before, revision } = await watching(scene, sdk, { common: { n: 1 }, room: { n: 2 } })
  await before.kill('SIGTERM')
  const room = await restarted(scene, sdk)
  await called(given, room, 2, { error: 'the database is down' })
  await scene.ledger('room', 'failed', revision)
  await called(given, room, 2)
  await scene.ledger('room', 'applied', revision)
})

each('a change set whose first callback has failed is not a last good one', async (given) => {
  const { scene, sdk, expect } = given
  const [reaching, noKeeper] = await twoRuns(scene)
  const { revision } = await changedWhileDown(given, reaching)
  const room = await restarted(scene, sdk, reaching)
  await called(given, room, 4, { error: 'the database is down' })
  await scene.ledger('room', 'failed', revision)
  await room.kill('SIGTERM')
  expect(await lastGood(scene, sdk, noKeeper)).toEqual([{ n: 1 }, { n: 2 }])
})

timed.each('a new value at a start is not applied while its first callback runs', async (given) => {
  const { scene, sdk, expect } = given
  const { revision } = await changedWhileDown(given)
  const room = (await scene.join(sdk, 'room/a')).block('value')
  await room.ask('watch', { name: scene.name('room'), onValue: true })
  // The ack of a later push has come, so that of the first one has had its time.
  const later = await scene.publish({ 'room/other': { n: 6 } })
  await room.ask('watch', { name: scene.name('room/other') })
  await scene.ledger('room/other', 'applied', later)
  const { rows } = await scene.client.call('configs', 'Ledger', { name: scene.name('room') })
  expect(rows).toMatchObject([{ standing: 'not yet' }])
  await called(given, room, 4)
  await scene.ledger('room', 'applied', revision)
})

each('a value that overtakes the first one of a start, and fails, is repeated', async (given) => {
  const { scene, sdk } = given
  await changedWhileDown(given)
  const room = await restarted(scene, sdk)
  const overtaken = await room.next('value')
  const revision = await scene.publish({ room: { n: 5 } })
  await overtaken.cancelled()
  await overtaken.end({ error: 'it was overtaken' })
  await called(given, room, 5, { error: 'no such port' })
  await scene.ledger('room', 'failed', revision)
  await called(given, room, 5)
  await scene.ledger('room', 'applied', revision)
})

each('a value that fails at a later push stays, and the next start runs it', async (given) => {
  const { scene, sdk, expect } = given
  await changedWhileDown(given)
  const room = await restarted(scene, sdk)
  await called(given, room, 4)
  await room.ask('settled')
  const revision = await scene.publish({ room: { n: 5 } })
  await called(given, room, 5, { error: 'restart me' })
  expect(await scene.ledger('room', 'failed', revision)).toMatchObject({ revision: String(revision) })
  await room.kill()
  await called(given, await restarted(scene, sdk), 5)
  await scene.ledger('room', 'applied', revision)
})
