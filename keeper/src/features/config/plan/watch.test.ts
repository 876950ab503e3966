import { expect, test } from 'vitest'
import { CLUSTER_VERSION } from '../../../base/cluster-versions.js'
import { readWatched } from '../../../model/verdict/stored.js'
import { makeShop } from '../testing/shop.js'

const files = (max: number, role = 'rollout: { watch: 1h }') => ({
  '_keeper/roles/push/room.yaml': role,
  'push/room.yaml': `max: ${max}`,
})
const lead = { author: 'lead', reason: 'agreed' }
const parks = { affected: { share: 0.1, atLeast: 1 } }

async function open(role?: string) {
  const shop = makeShop()
  shop.log.apply([{ principal: 'test', body: { kind: 'clusterVersion', version: CLUSTER_VERSION } }])
  const { revision } = await shop.publish(files(1, role))
  for (const at of [0, 1]) shop.enter('push', 'room', `room-${at}`)
  return { shop, revision, watchOf: (result) => readWatched(shop.member.store, result.revision).record }
}

test('a change with `--now` has no steps, and does not go back', async () => {
  const { shop, watchOf } = await open()
  const result = await shop.publish(files(2), { skipsSteps: true })
  expect([result.rollouts, watchOf(result).subject]).toEqual([undefined, { kind: 'change', goesBack: false }])
})

test('`--now` is refused until all keepers are upgraded', async () => {
  await expect(makeShop().publish(files(1), { skipsSteps: true })).rejects.toMatchObject({ code: 'E_UNSUPPORTED' })
})

test('a parked change set keeps `--now` for its approval', async () => {
  const { shop, watchOf } = await open()
  const { parked } = await shop.publish(files(2), { skipsSteps: true, ...parks })
  const result = await shop.publisher.approve({ id: parked.id, ...lead })
  expect([result.rollouts, watchOf(result).subject.goesBack]).toEqual([undefined, false])
})

test('the same files without `--now` replace a parked change set that has it', async () => {
  const { shop, watchOf } = await open('slots: 1')
  await shop.publish(files(2, 'slots: 1'), { skipsSteps: true, ...parks })
  const { parked } = await shop.publish(files(2, 'slots: 1'), parks)
  expect(watchOf(await shop.publisher.approve({ id: parked.id, ...lead })).subject.goesBack).toBe(true)
})

test('a parked change set keeps the watch of its wave, and its `--keep`', async () => {
  const { shop, revision, watchOf } = await open('slots: 1')
  const wave = { changeSet: '0123456789ab-1', checkedRevision: revision, needsUndo: false, watchMs: 5_000 }
  const { parked } = await shop.publish(files(2, 'slots: 1'), { wave, ...parks })
  const result = await shop.publisher.approve({ id: parked.id, ...lead })
  expect(watchOf(result)).toMatchObject({ watchMs: 5_000, subject: { goesBack: false } })
})
