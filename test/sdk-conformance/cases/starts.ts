import { readFile } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { each, eventually, timed } from '../declare.js'
import { called, restarted, saved } from './starting.js'
import { twoRuns } from './two-runs.js'
import { stateFiles, watching } from './watching.js'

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

for (const [who, env, end] of [
  ['an agent', { KEEPER_RUNS_AS: 'service', KEEPER_LABELS: 'deployed=1' }, (failing) => failing.ended()],
  [
    'another supervisor',
    { KEEPER_RUNS_AS: 'service' },
    async (failing, expect) => expect(await failing.ended()).toBe(1),
  ],
  ['a person', {}, (failing) => failing.next('start').then(() => failing.kill('SIGTERM'))],
])
  each(
    `a service whose \`start\` keeps failing begins with the earlier value when ${who} restarts it`,
    async (given) => {
      const { scene } = given
      const { room } = await served(given, env)
      await saved(scene, await scene.publish({ room: { n: 2 } }))
      await room.kill()
      const failing = await service(given, env)
      for (const n of [2, 2, 1, 2, 1, 2, 1]) await (await startsWith(given, failing, n)).end({ error: 'no such port' })
      await end(failing, given.expect)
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

each(
  'a process that began with its old value asks for a restart, though `start` has got the new one',
  async (given) => {
    const { revision } = await stoppedAndChanged(given)
    await endsWith(given, [2, 2])
    const room = await service(given)
    await (await startsWith(given, room, 1)).end({ error: 'the database is down' })
    await (await startsWith(given, room, 2)).end()
    await given.scene.ledger('room', 'needs restart', revision)
  },
)

each('that demand outlasts a push, and ends with the value that the process has read', async (given) => {
  const { scene, expect } = given
  const { good, revision } = await stoppedAndChanged(given)
  await endsWith(given, [2, 2, 1, 2])
  await (await startsWith(given, await service(given), 1)).end()
  const runs = async (standing, wanted) => Number((await scene.ledger('room', standing, wanted)).revision)
  expect(await runs('needs restart', revision)).toBe(good)
  expect(await runs('needs restart', await scene.publish({ room: { n: 3 } }))).toBe(good)
  for (const n of [1, 4]) {
    const next = await scene.publish({ room: { n } })
    expect(await runs('applied', next)).toBe(next)
  }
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
