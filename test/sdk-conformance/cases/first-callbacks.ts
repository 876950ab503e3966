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

/** Publishes a change set while the process is down, and lets two starts die of it. Gives its revision. */
async function diedTwice({ scene, sdk, expect }) {
  const { room } = await watching(scene, sdk, { common: { n: 1 }, room: { n: 2 } })
  await room.kill('SIGTERM')
  const revision = await scene.publish({ common: { n: 3 }, room: { text: 'deadly' } })
  for (const _start of [1, 2]) await expect((await restarted(scene, sdk)).next('value')).rejects.toThrow('ended before')
  return revision
}

each('a change set that ended two starts is rejected until it is mended', async (given) => {
  const { scene, sdk, expect } = given
  const revision = await diedTwice(given)
  const startsWithGoodValues = async () => {
    const room = await restarted(scene, sdk)
    const first = await room.next('value')
    expect(first.value).toEqual({ n: 2 })
    await first.end({})
    expect(await room.ask('read', { name: scene.name('common') })).toMatchObject({ value: { n: 1 } })
    for (const name of ['common', 'room']) {
      const row = await scene.ledger(name, 'rejected', revision)
      expect(row.reason).toBe(`${scene.name('room')}: two starts have failed with this value`)
      expect(Number(row.revision)).toBeLessThan(revision)
    }
    return room
  }
  await (await startsWithGoodValues()).kill('SIGTERM')
  const room = await startsWithGoodValues()
  room.blocking.clear()
  const mended = await scene.publish({ room: { n: 4 } })
  expect((await room.next('update')).all).toEqual({ [scene.name('common')]: { n: 3 }, [scene.name('room')]: { n: 4 } })
  await scene.ledger('room', 'applied', mended)
  await scene.ledger('common', 'applied', revision)
})

each('the rest of a deadly change set arrives if the culprit went back while the process was down', async (given) => {
  const { scene, sdk } = given
  const revision = await diedTwice(given)
  await scene.publish({ room: { n: 2 } })
  await called(given, await restarted(scene, sdk), 2)
  await scene.ledger('common', 'applied', revision)
})

each('another version of the program tries a value that ended two starts', async (given) => {
  const { scene, sdk, expect } = given
  await diedTwice(given)
  await expect((await restarted(scene, sdk, { KEEPER_VERSION: '2' })).next('value')).rejects.toThrow('ended before')
})

/** Publishes a good value while the process is down. Gives the value with which each start was ended by its signal. */
async function interrupted({ scene, sdk }, signals) {
  const { room } = await watching(scene, sdk, { common: { n: 0 }, room: { n: 1 } })
  await room.kill('SIGTERM')
  const revision = await scene.publish({ room: { n: 2 } })
  const tried = []
  for (const signal of signals) {
    const room = await restarted(scene, sdk)
    tried.push((await room.next('value')).value.n)
    await room.kill(signal)
  }
  return { revision, tried }
}

each('one kill and any orderly exit in a callback refuse no value', async (given) => {
  const { tried } = await interrupted(given, ['SIGTERM', 'SIGKILL', 'SIGTERM', 'SIGKILL'])
  given.expect(tried).toEqual([2, 2, 2, 2])
})

each('a new value gets another attempt if starts have ended with the last good value too', async (given) => {
  const { scene, sdk, expect } = given
  const { revision, tried } = await interrupted(given, Array(4).fill('SIGKILL'))
  expect(tried).toEqual([2, 2, 1, 2])
  const room = await restarted(scene, sdk)
  const first = await room.next('value')
  expect(first.value).toEqual({ n: 1 })
  room.blocking.clear()
  await first.end({})
  await scene.ledger('room', 'applied', revision)
  expect(await room.ask('read', { name: scene.name('room') })).toMatchObject({ value: { n: 2 } })
})

/** Publishes a change set while the process is down. Gives the revisions before and after. */
async function changedWhileDown({ scene, sdk }, env = {}) {
  const { room, revision: good } = await watching(scene, sdk, { common: { n: 1 }, room: { n: 2 } }, env)
  await room.kill('SIGTERM')
  return { good, revision: await scene.publish({ common: { n: 3 }, room: { n: 4 } }) }
}

/** Waits until the ledger shows both configs as failed, with `good` as the revision that runs. */
async function failedWith({ scene, expect }, { good, revision }, reason) {
  for (const name of ['common', 'room'])
    await expect
      .poll(() => scene.ledger(name, 'failed', revision), eventually)
      .toMatchObject({ revision: String(good), current: false, reason: expect.stringMatching(reason) })
}

for (const how of ['error', 'panic'])
  each(`a start whose first callback ends in ${how} runs the last good set, until it is mended`, async (given) => {
    const { scene, sdk, expect } = given
    const link = await scene.link()
    const revisions = await changedWhileDown(given, link.env)
    const room = await restarted(scene, sdk, link.env)
    const failing = await room.next('value')
    const order = []
    const settled = room.ask('settled').then(() => order.push('settled'))
    await failing.end({ [how]: 'no such port' })
    const second = await room.next('value')
    expect(second.value).toEqual({ n: 2 })
    await failedWith(given, revisions, /no such port/)
    order.push('applied')
    await second.end()
    await settled
    expect(order).toEqual(['applied', 'settled'])

    link.reset()
    await room.ask('get', { key: 'on the next stream' })
    await failedWith(given, revisions, /no such port/)
    const common = await room.ask('read', { name: scene.name('common') })
    expect(common).toMatchObject({ value: { n: 1 }, revision: revisions.good, from: 'last-good' })
    const mended = await scene.publish({ room: { n: 5 } })
    await called(given, room, 5)
    await scene.ledger('room', 'applied', mended)
    expect(await scene.ledger('common', 'applied', revisions.revision)).toMatchObject({ current: true })
    expect(await room.ask('read', { name: scene.name('common') })).toMatchObject({ value: { n: 3 }, from: 'live' })
  })

each('each start tries a value whose first callback failed, and the file keeps the good set', async (given) => {
  const { scene, sdk, expect } = given
  const [reaching, noKeeper] = await twoRuns(scene)
  const { revision } = await changedWhileDown(given, reaching)
  for (const signal of ['SIGKILL', 'SIGKILL', 'SIGTERM']) {
    const room = await restarted(scene, sdk, reaching)
    await called(given, room, 4, { error: 'the database is down' })
    await called(given, room, 2)
    await room.ask('settled')
    await room.kill(signal)
  }
  expect(await lastGood(scene, sdk, noKeeper)).toEqual([{ n: 1 }, { n: 2 }])
  const room = await restarted(scene, sdk, reaching)
  await called(given, room, 4)
  for (const name of ['common', 'room']) await scene.ledger(name, 'applied', revision)
})

each('a config that is read after its change set was taken back starts with its last good value', async (given) => {
  const { scene, sdk, expect } = given
  const revisions = await changedWhileDown(given)
  const room = (await scene.join(sdk, 'room/a')).block('value')
  await room.ask('watch', { name: scene.name('room') })
  await room.ask('onValue', { name: scene.name('room') })
  await called(given, room, 4, { error: 'no such port' })
  await called(given, room, 2)
  expect(await room.ask('watch', { name: scene.name('common') })).toMatchObject({ value: { n: 1 } })
  await failedWith(given, revisions, /^no such port$/)
  const undone = await scene.publish({ room: { n: 2 } })
  await scene.ledger('room', 'applied', undone)
  await scene.ledger('common', 'applied', revisions.revision)
})

each('a start whose last good value fails too reports both errors, and takes the next change', async (given) => {
  const { scene, sdk } = given
  const revisions = await changedWhileDown(given)
  const room = await restarted(scene, sdk)
  await called(given, room, 4, { error: 'no such port' })
  await called(given, room, 2, { error: 'no disk' })
  await room.ask('settled')
  const reason = 'no such port; the last good value failed too: no disk'
  await given.expect
    .poll(() => scene.ledger('room', 'failed', revisions.revision), eventually)
    .toMatchObject({ revision: '0', reason })
  given
    .expect(await scene.health('room/a'))
    .toMatchObject({ state: 'unknown', reason: `it has applied no value of ${scene.name('room')}` })
  const mended = await scene.publish({ room: { n: 5 } })
  await called(given, room, 5)
  await scene.ledger('room', 'applied', mended)
  given.expect(await scene.health('room/a')).toMatchObject({ state: 'healthy' })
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

each('a value that overtakes the first one of a start, and fails, is taken back', async (given) => {
  const { scene, sdk, expect } = given
  const { good } = await changedWhileDown(given)
  const room = await restarted(scene, sdk)
  const overtaken = await room.next('value')
  const revision = await scene.publish({ room: { n: 5 } })
  await overtaken.cancelled()
  await overtaken.end({ error: 'it was overtaken' })
  await called(given, room, 5, { error: 'no such port' })
  await called(given, room, 2)
  expect(await scene.ledger('room', 'failed', revision)).toMatchObject({ revision: String(good) })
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
