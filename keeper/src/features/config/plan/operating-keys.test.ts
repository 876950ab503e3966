import { describe, expect, test, vi } from 'vitest'
import { CLUSTER_VERSION } from '../../../base/cluster-versions.js'
import { limits } from '../../../base/limits.js'
import { historyRevisions } from '../../../model/history.js'
import { writeEnd } from '../../../model/rollout/writes.js'
import { Writes } from '../../../model/writes.js'
import { scopeOf } from '../../../runtime/testing/scope.js'
import { surplusEvents } from '../../timeline/timeline.js'
import { Sweeper } from '../cleanup/sweeper.js'
import { digestOf } from '../records/digest.js'
import { viewOf } from '../records/view.js'
import { longClock } from '../testing/long-clock.js'
import { compiled, makeShop } from '../testing/shop.js'
import { filesOf } from './edit.js'

const NAME = '_keeper/roles/push/room'
const yaml = (program, count) => ({ [`${NAME}.yaml`]: `deploy: { command: [${program}], count: ${count} } # rooms\n` })

/** A shop in which the second of two role files is on its way. */
async function rollingOut(first, second) {
  const shop = makeShop()
  await shop.publish(first)
  const { changeSet } = await shop.publish(second)
  return { shop, undo: () => shop.publisher.undo({ changeSet, author: 'ops', reason: '' }) }
}

const toml = (program, more) => ({ [`${NAME}.toml`]: `[deploy]\ncommand = ["${program}"]\n${more}` })

test.each([
  ['YAML', yaml('a', 3), yaml('b', 3), yaml('b', 5), 'yaml'],
  ['TOML', toml('a', ''), toml('b', ''), toml('b', 'count = 5'), 'toml'],
  ['TOML with a new table', toml('a', ''), toml('b', ''), toml('b', 'count = 5\nplace.apart = ["rack"]'), 'toml'],
])('the way back writes a file that compiles to its value: %s', async (_, first, second, scaled, extension) => {
  const { shop, undo } = await rollingOut(first, second)
  await shop.publish(scaled)
  await undo()
  const view = viewOf(shop.member.store, 'default')
  const [{ path, bytes }] = filesOf(view, view.config(NAME).record)
  expect([path, shop.value(NAME).deploy]).toMatchObject([`${NAME}.${extension}`, { command: ['a'], count: 5 }])
  expect(digestOf(compiled({ [path]: Buffer.from(bytes).toString() }).configs[0])).toBe(
    digestOf(view.config(NAME).record),
  )
})

test('a count that came with the rollout goes back with it', async () => {
  const { shop, undo } = await rollingOut(yaml('a', 3), yaml('b', 5))
  await shop.publish({ [`${NAME}.yaml`]: 'away: 2\ndeploy: { command: [b], count: 5 }' })
  await undo()
  expect(shop.value(NAME)).toEqual({ away: 2, deploy: { command: ['a'], count: 3 } })
})

test('the history keeps the revisions that a rollout needs, however old they are', async () => {
  const { shop, undo } = await rollingOut(yaml('a', 3), yaml('b', 3))
  for (const count of [4, 5, 6]) await shop.publish(yaml('b', count))
  const clock = longClock({ aheadMs: 2 * limits.historyAgeMs })
  const sweeper = new Sweeper({ member: shop.member, clock, surplusEvents })
  for (const _ of [1, 2]) await sweeper.historyRound(scopeOf(shop.member))
  expect(historyRevisions(shop.member.store, 'default', NAME)).toHaveLength(4)
  await undo()
  expect(shop.value(NAME).deploy).toEqual({ command: ['a'], count: 6 })
})

function scale(shop, edited) {
  const files = Object.entries(edited).map(([path, text]) => ({ path, bytes: Buffer.from(text) }))
  const baseRevision = viewOf(shop.member.store, 'default').config(NAME).modRevision
  const compile = async () => compiled(edited)
  return shop.publisher.edit({ name: NAME, files, baseRevision, compile, author: 'ops', reason: '' })
}

describe('files that revert a rollout whose role was scaled by hand', () => {
  const yaml = (program, count) => ({ [`${NAME}.yaml`]: `deploy:\n  command: [${program}]\n  count: ${count}\n` })

  async function scaled() {
    const { shop } = await rollingOut(yaml('a', 3), yaml('b', 3), CLUSTER_VERSION)
    await scale(shop, yaml('b', 5))
    return shop
  }

  test.each([
    ['alone', {}, {}],
    ['beside another change', { 'push/other.yaml': 'a: 1\n' }, {}],
    ['with --only-revert', {}, { onlyBack: {} }],
  ])('take it back %s, and keep the count', async (_, more, options) => {
    const shop = await scaled()
    expect(await shop.publish({ ...yaml('a', 3), ...more }, options)).toMatchObject({ changed: true, held: [] })
    expect(shop.value(NAME).deploy).toMatchObject({ command: ['a'], count: 5 })
    expect(viewOf(shop.member.store, 'default').rollouts()[0].record.ended.as).toBe('reverted')
    expect(await shop.publish({ ...yaml('a', 3), ...more })).toMatchObject({ changed: false, held: [] })
  })

  test('leave the hold until the files have the count', async () => {
    const shop = await scaled()
    await shop.publish(yaml('a', 3))
    const publish = (count) => shop.publish(yaml('c', count))
    expect(await publish(3)).toMatchObject({ changed: false, held: [{ name: NAME }] })
    expect(await publish(5)).toMatchObject({ changed: true, held: [] })
  })
})

describe('a role that was scaled after its rollout, while the waves go on', () => {
  const id = `${'a'.repeat(12)}-1`
  async function scaled() {
    const shop = makeShop()
    vi.spyOn(shop.member.store, 'clusterVersion').mockReturnValue(CLUSTER_VERSION)
    const { revision } = await shop.publish(yaml('a', 3))
    await shop.publish(yaml('b', 3), { wave: { changeSet: id, checkedRevision: revision } })
    const writes = new Writes()
    writeEnd(writes, viewOf(shop.member.store, 'default').rollouts()[0], {
      as: 'done',
      author: '',
      reason: '',
      wallMs: 0,
    })
    const txn = { compares: [], success: writes.puts, failure: [] }
    shop.log.apply([{ principal: 'test', body: { kind: 'txn', keyspace: 'system', txn } }])
    await scale(shop, yaml('b', 5))
    return shop
  }

  test.each([
    ['a take-back', (shop) => shop.publisher.undo({ changeSet: id, author: 'ops', reason: '' })],
    ['a revert', (shop) => shop.publish(yaml('a', 3), { onlyBack: { wave: id } })],
  ])('goes back by %s, and keeps the count', async (_, goBack) => {
    const shop = await scaled()
    await goBack(shop)
    expect(shop.value(NAME).deploy).toMatchObject({ command: ['a'], count: 5 })
  })
})
