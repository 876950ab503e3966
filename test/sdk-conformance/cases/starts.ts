import { readFile } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { each, eventually, timed } from '../declare.js'
import { twoRuns } from './two-runs.js'
import { stateFiles, watching } from './watching.js'

/** Waits until the last-good file has a value of this revision. */
function saved(scene, revision) {
  const hasValue = async (file) =>
    !/\.(draft|start)$/.test(file) && new RegExp(`"revision":${revision}\\b`).test(await readFile(file, 'latin1'))
  return scene.until(`r${revision} in the last-good file`, async () =>
    (await Promise.all((await stateFiles(scene)).map(hasValue))).includes(true),
  )
}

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

/** Starts the process again, with a callback for the current value of `room`. */
async function restarted(scene, sdk, env = {}) {
  const room = (await scene.join(sdk, 'room/a', env)).block('value')
  for (const name of ['common', 'room']) await room.ask('watch', { name: scene.name(name) })
  room.ask('onValue', { name: scene.name('room') })
  return room
}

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

/** Waits for the next call of the callback `value`, which must be for `n`, and ends it. */
async function called({ expect }, room, n, how = {}) {
  const call = await room.next('value')
  expect(call.value).toEqual({ n })
  await call.end(how)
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

async function notesOf(scene) {
  const file = (await stateFiles(scene)).find((one) => one.endsWith('.start'))
  return JSON.parse(await readFile(file, 'utf8'))
}

/** Waits until the process has noted that it is up, with this routine. Both SDKs write one format. */
async function noted({ scene, expect }, routine) {
  const expected = { version: '', routine: { ...routine, tookMs: expect.any(Number) }, suspects: [], isDoubtful: false }
  await expect.poll(() => notesOf(scene), eventually).toEqual(expected)
}

/** Gives a service that is up with the value 1. */
async function served(given, env = {}) {
  const good = await given.scene.publish({ room: { n: 1 } })
  const room = await service(given, env)
  await (await room.next('start')).end()
  await noted(given, { runs: true, calls: [] })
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

each(
  'a value that ends `start` twice is rejected once the last one has worked, also without keepers',
  async (given) => {
    const { scene, expect } = given
    const [reaching, noKeeper] = await twoRuns(scene)
    const { good, revision } = await stoppedAndChanged(given, reaching)
    await endsWith(given, [2, 2], reaching)
    const room = await service(given, reaching)
    const start = await startsWith(given, room, 1)
    await scene.reaches('room/a', 'starting')
    expect(await standingOf(given)).toEqual(['not yet'])
    await start.end()
    expect(await scene.ledger('room', 'rejected', revision)).toMatchObject({ revision: String(good) })
    await room.kill()
    await startsWith(given, await service(given, noKeeper), 1)
  },
)

each('a value for which `start` fails twice is taken back, until it is mended', async (given) => {
  const { scene, expect } = given
  const { good, revision } = await stoppedAndChanged(given)
  const room = await service(given)
  for (const _try of [1, 2]) await (await startsWith(given, room, 2)).end({ error: 'no such port' })
  await (await startsWith(given, room, 1)).end()
  const reason = 'its start fails with this value: no such port'
  expect(await scene.ledger('room', 'failed', revision)).toMatchObject({ revision: String(good), reason })
  await scene.ledger('room', 'applied', await scene.publish({ room: { n: 3 } }))
})

each('a `start` that fails with the last good value too gets the new one again', async (given) => {
  const { revision } = await stoppedAndChanged(given)
  const room = await service(given)
  for (const n of [2, 2, 1]) await (await startsWith(given, room, n)).end({ error: 'the database is down' })
  await (await startsWith(given, room, 2)).end()
  await given.scene.ledger('room', 'applied', revision)
})

each(
  'a deployed service whose `start` keeps failing ends, and the next one begins with the earlier value',
  async (given) => {
    const { scene } = given
    const env = { KEEPER_RUNS_AS: 'service', KEEPER_LABELS: 'deployed=1' }
    const { room } = await served(given, env)
    await saved(scene, await scene.publish({ room: { n: 2 } }))
    await room.kill()
    const failing = await service(given, env)
    for (const n of [2, 2, 1, 2, 1, 2, 1]) await (await startsWith(given, failing, n)).end({ error: 'no such port' })
    await given.expect(failing.next('start')).rejects.toThrow('ended before')
    const next = await scene.join(given.sdk, 'room/a', env)
    given.expect(await next.ask('watch', { name: scene.name('room') })).toMatchObject({ value: { n: 1 } })
  },
)

each('a process that outlasts an outage on its old value asks for a restart, and blames nothing', async (given) => {
  const { revision } = await stoppedAndChanged(given)
  await endsWith(given, [2, 2, 1, 2])
  const room = await service(given)
  await (await startsWith(given, room, 1)).end()
  await given.scene.ledger('room', 'needs restart', revision)
  await room.kill('SIGTERM')
  await (await startsWith(given, await service(given), 2)).end()
  await given.scene.ledger('room', 'applied', revision)
})

each('a pushed value that ends each start comes again once the process is up as it last started', async (given) => {
  const { scene, expect } = given
  const { room, good } = await served(given)
  const revision = await scene.publish({ room: { n: 2 } })
  await saved(scene, revision)
  await room.kill()
  await endsWith(given, [2, 2])
  const again = await service(given)
  await (await startsWith(given, again, 1)).end()
  expect(await again.next('update')).toMatchObject({ value: { n: 2 }, previous: { n: 1 } })
  expect((await scene.ledger('room', 'failed', revision)).reason).toContain(
    `starts with r${good}, and then gets r${revision}`,
  )
  await again.kill('SIGTERM')
  await (await startsWith(given, await service(given), 2)).end()
  await scene.ledger('room', 'applied', revision)
})

each('a standby whose `start` fails for a pushed value takes its slot with the earlier one', async (given) => {
  const { scene, sdk } = given
  await scene.setRole('room', { slots: 1 })
  await scene.publish({ room: { n: 1 } })
  const holder = await scene.run(sdk, 'room/b', { env: { KEEPER_STATE_DIR: `${scene.stateDir}-b` } })
  const room = await service(given)
  await noted(given, { runs: true, calls: [] })
  const revision = await scene.publish({ room: { n: 2 } })
  await scene.ledger('room', 'applied', revision)
  await holder.kill('SIGTERM')
  for (const _try of [1, 2]) await (await startsWith(given, room, 2)).end({ error: 'no such port' })
  await (await startsWith(given, room, 1)).end()
  await scene.reaches('room/a', 'active')
  await scene.ledger('room', 'failed', revision)
})

each('a job gets the newest value, however its runs end', async (given) => {
  const env = { KEEPER_RUNS_AS: 'job' }
  await stoppedAndChanged(given, env)
  await endsWith(given, [2, 2, 2], env)
})

timed.each(
  'a new value is not applied before the callback that the last start had, whatever else is',
  async (given) => {
    const { scene, sdk, expect } = given
    const { room, revision: good } = await watching(scene, sdk, { room: { n: 1 } })
    await room.ask('onValue', { name: scene.name('room') })
    await noted(given, { runs: false, calls: [scene.name('room')] })
    await room.kill('SIGTERM')
    const revision = await scene.publish({ room: { n: 2 }, common: { n: 3 } })
    const again = (await scene.join(sdk, 'room/a')).block('value')
    for (const name of ['room', 'common']) await again.ask('watch', { name: scene.name(name) })
    await scene.ledger('common', 'applied', revision)
    // A process without a routine would be up after 2 s.
    await sleep(3_000)
    expect(await standingOf(given)).toEqual(['not yet'])
    await again.ask('onValue', { name: scene.name('room') })
    await called(given, again, 2, { error: 'no such port' })
    await called(given, again, 1)
    expect(await scene.ledger('room', 'failed', revision)).toMatchObject({ revision: String(good) })
  },
)

each('a process without state gets the value that its role ran before a callback failed', async (given) => {
  const { scene, sdk, expect } = given
  const { room, revision: good } = await watching(scene, sdk, { common: { n: 0 }, room: { n: 1 } })
  room.block('update')
  const revision = await scene.publish({ room: { n: 2 } })
  await (await room.next('update')).end({ error: 'no such port' })
  await scene.ledger('room', 'failed', revision)
  await room.kill('SIGTERM')
  const next = await restarted(scene, sdk, { KEEPER_STATE_DIR: `${scene.stateDir}-next` })
  await called(given, next, 2, { error: 'no such port' })
  await called(given, next, 1)
  expect(await scene.ledger('room', 'failed', revision)).toMatchObject({ revision: String(good) })
})

each('a service on a new host comes up with the value that its role starts with', async (given) => {
  const { scene } = given
  const { revision } = await stoppedAndChanged(given)
  for (const KEEPER_STATE_DIR of [scene.stateDir, `${scene.stateDir}-next`]) {
    const env = { KEEPER_STATE_DIR, KEEPER_RUNS_AS: 'service' }
    await endsWith(given, [2, 2], env)
    const room = await service(given, env)
    await (await startsWith(given, room, 1)).end()
    await scene.ledger('room', 'rejected', revision)
    await room.kill('SIGTERM')
  }
})

each('a crash that its supervisor reports counts against a value that only time had passed', async (given) => {
  const { scene, sdk, expect } = given
  const { room, revision: good } = await watching(scene, sdk, { room: { n: 1 } })
  await noted(given, { runs: false, calls: [] })
  await room.kill('SIGTERM')
  const revision = await scene.publish({ room: { n: 2 } })
  const crashed = { KEEPER_CRASHED_AFTER_MS: '100' }
  for (const [env, n] of [
    [{}, 2],
    [{}, 2],
    [crashed, 2],
    [crashed, 1],
  ]) {
    const next = await scene.join(sdk, 'room/a', env)
    expect(await next.ask('watch', { name: scene.name('room') })).toMatchObject({ value: { n } })
    if (n === 1) break
    await expect.poll(() => notesOf(scene), eventually).toHaveProperty('ifCrashed')
    await next.kill('SIGTERM')
  }
  expect(await scene.ledger('room', 'failed', revision)).toMatchObject({ revision: String(good) })
})

each('a value that has ended starts is not applied by its push after an outage without keepers', async (given) => {
  const { scene } = given
  const link = await scene.link()
  const { revision } = await stoppedAndChanged(given, link.env)
  await endsWith(given, [2, 2], link.env)
  const refusing = await service(given, link.env)
  await (await startsWith(given, refusing, 1)).end()
  await scene.ledger('room', 'rejected', revision)
  await refusing.kill('SIGTERM')
  link.cut()
  const alone = { ...link.env, KEEPER_JOIN_TIMEOUT_MS: '300' }
  await endsWith(given, [1], alone)
  await (await startsWith(given, await service(given, alone), 1)).end()
  await noted(given, { runs: true, calls: [] })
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
