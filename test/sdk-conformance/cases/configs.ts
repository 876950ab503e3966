import { randomBytes } from 'node:crypto'
import { readdir, readFile, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { each, eventually, timed } from '../declare.js'
import { twoRuns } from './two-runs.js'

/** Publishes the configs, and starts a process that has applied them. */
async function watching(scene, sdk, configs, env = {}) {
  const revision = await scene.publish(configs)
  const room = await scene.join(sdk, 'room/a', env)
  for (const name of Object.keys(configs)) {
    await room.ask('watch', { name: scene.name(name) })
    await scene.ledger(name, 'applied', revision)
  }
  return { room, revision, read: (name = 'room') => room.ask('read', { name: scene.name(name) }) }
}

async function stateFiles({ stateDir }) {
  const entries = await readdir(stateDir, { recursive: true, withFileTypes: true })
  return entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name))
}

each('a process gets the first value and each update, and acks after its callback', async ({ scene, sdk, expect }) => {
  const first = { n: 1, text: 'café 用户 😀' }
  const { room, revision, read } = await watching(scene, sdk, { room: first })
  expect(await read()).toEqual({ value: first, revision, from: 'live', removed: false, secret: false })
  room.block('update')
  const second = await scene.publish({ room: { n: 2 } })
  const update = await room.next('update')
  expect(update).toMatchObject({ value: { n: 2 }, previous: first })
  expect(await read()).toMatchObject({ value: { n: 2 }, revision: second })
  await scene.ledger('room', 'not yet', second)
  await update.end()
  expect(await scene.ledger('room', 'applied', second)).toMatchObject({ revision: String(second), current: true })
})

each('a callback runs once at a time, and then gets the newest value', async ({ scene, sdk, expect }) => {
  const { room, read } = await watching(scene, sdk, { room: { n: 1 } })
  room.block('update')
  await scene.publish({ room: { n: 2 } })
  const slow = await room.next('update')
  await scene.publish({ room: { n: 3 } })
  const newest = await scene.publish({ room: { n: 4 } })
  await expect.poll(read, eventually).toMatchObject({ value: { n: 4 } })
  await slow.cancelled()
  expect(room.callbacks).toEqual(['update'])
  room.blocking.clear()
  await slow.end({ error: 'it was overtaken' })
  expect(await room.next('update')).toMatchObject({ value: { n: 4 }, previous: { n: 1 } })
  await scene.ledger('room', 'applied', newest)
})

each('previous is the last value whose callback completed', async ({ scene, sdk, expect }) => {
  const { room } = await watching(scene, sdk, { room: { n: 1 } })
  room.block('update')
  const call = async (n, previous) => {
    const revision = await scene.publish({ room: { n } })
    const update = await room.next('update')
    expect(update).toMatchObject({ value: { n }, previous: { n: previous } })
    return { revision, update }
  }
  const failed = await call(2, 1)
  await failed.update.end({ error: 'no such port' })
  await scene.ledger('room', 'failed', failed.revision)
  // The way back is a call too, because the failed call may have done a part of its work.
  await (await call(1, 1)).update.end()
  const overtaken = await call(3, 1)
  const newest = await scene.publish({ room: { n: 4 } })
  await overtaken.update.cancelled()
  await overtaken.update.end()
  const last = await room.next('update')
  expect(last, 'an overtaken call that completes counts').toMatchObject({ value: { n: 4 }, previous: { n: 3 } })
  await last.end()
  await scene.ledger('room', 'applied', newest)
})

each('a value whose callback was overtaken is not a good one', async ({ scene, sdk, expect }) => {
  const [reaching, noKeeper] = await twoRuns(scene)
  const { room } = await watching(scene, sdk, { room: { n: 1 } }, reaching)
  room.block('update')
  await scene.publish({ room: { n: 2 } })
  const overtaken = await room.next('update')
  const revision = await scene.publish({ room: { n: 3 } })
  await overtaken.cancelled()
  await overtaken.end({ error: 'it was overtaken' })
  await (await room.next('update')).end({ error: 'no such port' })
  await scene.ledger('room', 'failed', revision)
  await room.kill('SIGTERM')
  const again = await scene.join(sdk, 'room/a', noKeeper)
  expect(await again.ask('watch', { name: scene.name('room') })).toMatchObject({ value: { n: 1 }, from: 'last-good' })
})

each('a change set is swapped whole, or rejected whole', async ({ scene, sdk, expect }) => {
  const { room, read } = await watching(scene, sdk, { common: { n: 1 }, room: { n: 1 } })
  const both = (common, own) => ({ [scene.name('common')]: { n: common }, [scene.name('room')]: { n: own } })
  const good = await scene.publish({ common: { n: 2 }, room: { n: 2 } })
  for (const _ of ['common', 'room']) expect((await room.next('update')).all).toEqual(both(2, 2))
  const bad = await scene.publish({ common: { n: 3 }, room: { n: 3, refuse: 'too many' } })
  for (const name of ['common', 'room']) {
    expect(await scene.ledger(name, 'rejected', bad)).toMatchObject({ revision: String(good) })
    expect(await read(name)).toMatchObject({ value: { n: 2 }, revision: good })
  }
  // The keeper sends only the mended config. The other one was withheld.
  const mended = await scene.publish({ room: { n: 4 } })
  for (const _ of ['common', 'room']) expect((await room.next('update')).all).toEqual(both(3, 4))
  await scene.ledger('room', 'applied', mended)
  await scene.ledger('common', 'applied', bad)
})

each('a rejection names the old value and the reason, also on the next stream', async ({ scene, sdk, expect }) => {
  const link = await scene.link()
  const { room, revision, read } = await watching(scene, sdk, { room: { n: 1 } }, link.env)
  const refused = await scene.publish({ room: { n: 2, refuse: 'not enough memory' } })
  const row = { revision: String(revision), reason: `${scene.name('room')}: not enough memory`, current: false }
  expect(await scene.ledger('room', 'rejected', refused)).toMatchObject(row)
  link.reset()
  await room.ask('get', { key: 'on the next stream' })
  expect(await scene.ledger('room', 'rejected', refused)).toMatchObject(row)
  const misfit = await scene.publish({ room: { n: 'many' } })
  expect((await scene.ledger('room', 'rejected', misfit)).reason).toMatch(/^c\w+\/room: .*\bn\b/)
  expect(await read()).toMatchObject({ value: { n: 1 }, revision })
  expect(room.callbacks).toEqual([])
})

each('a callback that fails or panics keeps the value, which is not a good one', async ({ scene, sdk, expect }) => {
  const [reaching, noKeeper] = await twoRuns(scene)
  const { room, read } = await watching(scene, sdk, { room: { n: 1 } }, reaching)
  room.block('update')
  for (const [n, how] of [
    [2, { error: 'no such port' }],
    [3, { panic: 'no such port' }],
  ]) {
    const revision = await scene.publish({ room: { n } })
    await (await room.next('update')).end(how)
    const row = await scene.ledger('room', 'failed', revision)
    expect(row).toMatchObject({ revision: String(revision), reason: expect.stringContaining('no such port') })
    expect(await read()).toMatchObject({ value: { n } })
  }
  await room.kill('SIGTERM')
  const again = await scene.join(sdk, 'room/a', noKeeper)
  expect(await again.ask('watch', { name: scene.name('room') })).toMatchObject({ value: { n: 1 }, from: 'last-good' })
})

each('a large value arrives whole, and so does a small change of it', async ({ scene, sdk, expect }) => {
  const text = randomBytes(400_000).toString('hex')
  const { room, read } = await watching(scene, sdk, { room: { n: 1, text } })
  expect((await read()).value.text === text).toBe(true)
  const changed = `${text.slice(0, 500_000)}用户${text.slice(500_010)}`
  const revision = await scene.publish({ room: { n: 2, text: changed } })
  expect((await room.next('update')).value.text === changed).toBe(true)
  await scene.ledger('room', 'applied', revision)
})

each('a removed config keeps its value until it returns', async ({ scene, sdk, expect }) => {
  const { read } = await watching(scene, sdk, { common: { n: 0 }, room: { n: 1 } })
  await scene.publish({ room: undefined })
  await expect.poll(read, eventually).toMatchObject({ value: { n: 1 }, removed: true })
  await scene.publish({ room: { n: 2 } })
  await expect.poll(read, eventually).toMatchObject({ value: { n: 2 }, removed: false })
})

timed.each('a config without a first value fails with the cause', async ({ scene, sdk, expect }) => {
  await scene.publish({ gate: { n: 1 }, common: { refuse: 'never good' } })
  const room = await scene.join(sdk, 'room/a')
  const watch = (name, timeoutMs) => room.ask('watch', { name: scene.name(name), timeoutMs })
  await expect(watch('gate')).rejects.toMatchObject({ code: 'E_NOT_IN_AUDIENCE' })
  await expect(watch('common')).rejects.toMatchObject({
    code: 'E_REJECTED',
    message: expect.stringContaining('never good'),
  })
  await expect(watch('room', 2_000)).rejects.toMatchObject({ code: 'E_NOT_FOUND' })
  const waiting = watch('room', eventually.timeout)
  await scene.publish({ room: { n: 7 } })
  expect(await waiting).toMatchObject({ value: { n: 7 } })
})

each('a process starts from its last good value, and catches up', async ({ scene, sdk, expect }) => {
  const link = await scene.link()
  const { room, revision } = await watching(scene, sdk, { room: { n: 1 } }, link.env)
  await room.kill('SIGTERM')
  link.cut()
  const newer = await scene.publish({ room: { n: 2 } })
  const again = await scene.join(sdk, 'room/a', { ...link.env, KEEPER_JOIN_TIMEOUT_MS: '300' })
  const name = scene.name('room')
  expect(await again.ask('watch', { name })).toMatchObject({ value: { n: 1 }, revision, from: 'last-good' })
  expect(await again.ask('status')).toBe('away')
  await again.ask('run')
  await again.next('start')
  link.heal()
  expect(await again.next('update')).toMatchObject({ value: { n: 2 }, previous: { n: 1 } })
  await scene.ledger('room', 'applied', newer)
  await scene.reaches('room/a', 'active')
  expect(again.callbacks, 'it does not start again').toEqual(['start', 'update'])
})

each(
  'a process that rejects the live value at its start runs with the last good one',
  async ({ scene, sdk, expect }) => {
    const { room, revision } = await watching(scene, sdk, { room: { n: 1 } })
    await room.kill('SIGTERM')
    const refused = await scene.publish({ room: { refuse: 'too many' } })
    const again = await scene.join(sdk, 'room/a')
    expect(await again.ask('watch', { name: scene.name('room') })).toMatchObject({ value: { n: 1 }, from: 'last-good' })
    expect(await scene.ledger('room', 'rejected', refused)).toMatchObject({ revision: String(revision) })
  },
)

/** Waits until the last-good file has a value of this revision. */
function saved(scene, revision) {
  const hasValue = async (file) =>
    !file.endsWith('.draft') && new RegExp(`"revision":${revision}\\b`).test(await readFile(file, 'latin1'))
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
      expect(row.reason).toBe(`${scene.name('room')}: the process ended at two starts while it tried this value`)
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
  await restarted(scene, sdk)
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
  await failedWith(given, revisions, /^no such port; the last good value failed too: no disk$/)
  const mended = await scene.publish({ room: { n: 5 } })
  await called(given, room, 5)
  await scene.ledger('room', 'applied', mended)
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

each('a damaged last-good file is ignored', async ({ scene, sdk, expect }) => {
  const [reaching, noKeeper] = await twoRuns(scene)
  const { room } = await watching(scene, sdk, { room: { n: 1, text: 'x'.repeat(2_000) } }, reaching)
  await room.kill('SIGTERM')
  const [file] = await stateFiles(scene)
  const bytes = await readFile(file)
  bytes[bytes.length >> 1] ^= 1
  await writeFile(file, bytes)
  await expect(scene.join(sdk, 'room/a', noKeeper)).rejects.toMatchObject({ code: 'E_CONNECTION' })
})

each('its own log has no short secret that is a part of a longer string', async ({ scene, sdk, expect }) => {
  await scene.client.call('secrets', 'Put', { name: scene.name('pin'), value: Buffer.from('q7!x') })
  const { room } = await watching(scene, sdk, { room: { n: 1 } })
  room.block('update')
  await scene.publish({ room: { text: `redis://u:\${secret:${scene.name('pin')}}@host` } })
  await (await room.next('update')).end({ error: 'the pin q7!x is wrong' })
  const logged = () => scene.transcript.filter((line) => line.includes(`${room.name} ! `)).join()
  await expect.poll(logged, eventually).toContain('the pin *** is wrong')
  expect(logged()).not.toContain('q7!x')
})

for (const hasKey of [true, false])
  each(
    `a secret arrives, and is ${hasKey ? 'sealed with' : 'not kept without'} a key`,
    async ({ scene, sdk, expect }) => {
      const put = (value) => scene.client.call('secrets', 'Put', { name: scene.name('pw'), value: Buffer.from(value) })
      await put('hunter2-hunter2')
      const env = hasKey ? { KEEPER_LAST_GOOD_KEY: randomBytes(32).toString('base64') } : {}
      const configs = { common: { n: 1 }, room: { text: `\${secret:${scene.name('pw')}}` } }
      const [reaching, noKeeper] = await twoRuns(scene)
      const { room, read } = await watching(scene, sdk, configs, { ...env, ...reaching })
      expect(await read()).toMatchObject({ value: { text: 'hunter2-hunter2' }, secret: true })
      const secret = 'swordfish'.repeat(4)
      await put(secret)
      expect(await room.next('update')).toMatchObject({ value: { text: secret } })
      await room.kill('SIGTERM')

      const files = await stateFiles(scene)
      expect(files).not.toEqual([])
      const inBase64 = [0, 1, 2].map((at) => Buffer.from(secret.slice(at, at + 12)).toString('base64'))
      for (const file of files) {
        expect((await stat(file)).mode & 0o077).toBe(0)
        const text = await readFile(file, 'latin1')
        for (const form of ['hunter2', 'swordfish', ...inBase64]) expect(text).not.toContain(form)
      }
      const again = await scene.join(sdk, 'room/a', { ...env, ...noKeeper })
      expect(await again.ask('watch', { name: scene.name('common') })).toMatchObject({ value: { n: 1 } })
      const kept = again.ask('watch', { name: scene.name('room'), timeoutMs: 300 })
      if (hasKey) expect(await kept).toMatchObject({ value: { text: secret }, secret: true, from: 'last-good' })
      else await expect(kept).rejects.toMatchObject({ code: 'E_TIMEOUT' })
    },
  )
