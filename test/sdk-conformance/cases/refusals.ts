import { each } from '../declare.js'
import { saved } from './starting.js'
import { watching } from './watching.js'

const outage = 'the database is down'

/** Gives a process that runs `common` and `room` at 1, and has refused a change set that sets both to 2. */
async function refusing({ scene, sdk }) {
  const { room, revision: good } = await watching(scene, sdk, { common: { n: 1 }, room: { n: 1 } })
  const revision = await scene.publish({ common: { n: 2 }, room: { n: 2, refuse: outage } })
  await scene.ledger('room', 'rejected', revision)
  return { room, good, revision }
}

async function startedWith({ scene, sdk }, names) {
  const room = await scene.join(sdk, 'room/a')
  const first = []
  for (const name of names) first.push((await room.ask('watch', { name: scene.name(name) })).value.n)
  return { room, first }
}

/** Waits until the ledger has both configs in this standing, and checks that the process has `n` of both. */
async function expectBoth({ scene, expect }, room, standing, revision, n) {
  for (const name of ['common', 'room']) await scene.ledger(name, standing, revision)
  for (const name of ['common', 'room']) expect((await room.ask('read', { name: scene.name(name) })).value.n).toBe(n)
}

each('a refused change set is offered again, and applied whole once the validator accepts it', async (given) => {
  const { scene, expect } = given
  const { room, revision } = await refusing(given)
  await expectBoth(given, room, 'rejected', revision, 1)
  await room.ask('tolerate', { text: outage })
  const { all } = await room.next('update')
  expect(Object.values(all).map(({ n }) => n)).toEqual([2, 2])
  await expectBoth(given, room, 'applied', revision, 2)
  await saved(scene, revision)
})

each('a removal in a refused change set is applied with it', async ({ scene, sdk, expect }) => {
  const { room, read } = await watching(scene, sdk, { common: { n: 1 }, room: { n: 1 } })
  const revision = await scene.publish({ common: undefined, room: { n: 2, refuse: outage } })
  await scene.ledger('room', 'rejected', revision)
  await room.ask('tolerate', { text: outage })
  await scene.ledger('room', 'applied', revision)
  expect(await read('common')).toMatchObject({ removed: true })
  await scene.until('the ack of the removal', async () => {
    const { rows } = await scene.client.call('configs', 'Ledger', { name: scene.name('common') })
    return rows.every(({ standing }) => standing !== 'rejected')
  })
})

for (const names of [
  ['common', 'room'],
  ['room', 'common'],
])
  each(`a process that restarts and requests ${names.join(', then ')} has none of a refused set`, async (given) => {
    const { scene, expect } = given
    const { room: before, good, revision } = await refusing(given)
    await before.kill('SIGTERM')
    const { room, first } = await startedWith(given, names)
    expect(first).toEqual([1, 1])
    await expectBoth(given, room, 'rejected', revision, 1)
    expect(await scene.ledger('common', 'rejected', revision)).toMatchObject({ revision: String(good) })
    await room.ask('tolerate', { text: outage })
    await expectBoth(given, room, 'applied', revision, 2)
  })

each('a start has all of a refused set that was mended while the process was down', async (given) => {
  const { scene, expect } = given
  const { room: before, revision } = await refusing(given)
  await before.kill('SIGTERM')
  const mended = await scene.publish({ room: { n: 3 } })
  const { room } = await startedWith(given, ['common', 'room'])
  expect((await room.ask('read', { name: scene.name('common') })).value).toEqual({ n: 2 })
  await scene.ledger('common', 'applied', revision)
  await scene.ledger('room', 'applied', mended)
})

each('a config that a start requests after it has refused its change set is withheld too', async (given) => {
  const { scene, sdk, expect } = given
  const { room: before } = await watching(scene, sdk, { common: { n: 1 }, room: { n: 1 } })
  await before.kill('SIGTERM')
  const revision = await scene.publish({ common: { n: 2 }, room: { n: 2, refuse: outage } })
  const { room, first } = await startedWith(given, ['room', 'common'])
  expect(first).toEqual([1, 1])
  await expectBoth(given, room, 'rejected', revision, 1)
})
