import { describe, expect, test } from 'vitest'
import { compileTree } from '../../../compiler/config/compiler.js'
import { readPaths } from '../../../model/read.js'
import { allRights } from '../../../session/rights.js'
import { makeShop, type Shop, type ShopFiles } from '../testing/shop.js'

const by = { author: 'on-call', reason: 'an incident' }
const room = (limit: number, size = 1) => ({ 'push/room.yaml': `limit: ${limit}\nsize: ${size}\n` })
const held = ({ member }: Shop) => readPaths(member.store, 'default', 'hold')

async function undone(...trees: ShopFiles[]): Promise<Shop> {
  const shop = makeShop()
  for (const files of trees) await shop.publish(files)
  await shop.publisher.undo({ changeSet: '', ...by })
  return shop
}

async function edit(shop: Shop, name: string, text: string) {
  const baseRevision = shop.member.store.get('system', Buffer.from(`/default/config/${name}`))?.modRevision
  const files = [{ path: `${name}.yaml`, bytes: Buffer.from(text) }]
  await shop.publisher.edit({ name, baseRevision, files, compile: async (tree) => compileTree(tree), ...by })
}

describe('a hold ends', () => {
  test('when the files give the live values, also in other words', async () => {
    const shop = await undone(room(1), room(2))
    expect(await shop.publish(room(2))).toMatchObject({
      held: [{ name: 'push/room', action: 'undo' }],
      files: { differing: ['push/room'], released: [] },
    })
    const { files } = await shop.publish({ 'push/room.yaml': '# as before\n{ size: 1, limit: 1 }' })
    expect([files, held(shop)]).toMatchObject([{ differing: [], released: ['push/room'] }, []])
    await shop.publish(room(3))
    expect(shop.value('push/room')).toMatchObject({ limit: 3 })
  })

  test.each([
    ['added', room(1), { ...room(1), 'push/gate.yaml': 'a: 1' }],
    ['removed', { ...room(1), 'push/gate.yaml': 'a: 1' }, room(1)],
  ])('when the files take back a config that they had %s', async (_what, good, bad) => {
    const shop = await undone(good, bad)
    expect((await shop.publish(bad)).files).toMatchObject({ differing: ['push/gate'], released: [] })
    expect((await shop.publish(good)).files).toMatchObject({ differing: [], released: ['push/gate'] })
  })

  test('for a watched directory too', async () => {
    const shop = await undone(room(1), room(2))
    await shop.publish(room(1), { action: 'watch' })
    expect(held(shop)).toEqual([])
  })

  test('not for a client that may not publish the config', async () => {
    const shop = await undone(room(1), room(2))
    await edit(shop, 'push/room', room(2)['push/room.yaml'])
    await shop.publish(room(2), { rights: { ...allRights, may: (_permission, name) => name !== 'push/room' } })
    expect(held(shop)).toEqual(['push/room'])
  })
})

describe('after `release`', () => {
  test('an apply publishes the unchanged files, and a watched directory waits for their next change', async () => {
    const shop = await undone({ ...room(1), 'push/gate.yaml': 'a: 1' }, room(2))
    for (const name of held(shop)) await shop.publisher.release({ name })
    expect(await shop.publish(room(2), { action: 'watch' })).toMatchObject({ changed: false })
    await shop.publish(room(2))
    expect([shop.value('push/room'), shop.value('push/gate')]).toEqual([{ limit: 2, size: 1 }, undefined])
  })

  test('no folder removes what a takeover has left behind', async () => {
    const shop = makeShop()
    await shop.publish({ ...room(1), 'push/gate.yaml': 'a: 1' })
    await shop.publish(room(2), { source: 'dir:b', takeover: true })
    await shop.publish(room(3), { takeover: true })
    await shop.publish(room(4))
    expect(shop.value('push/gate')).toEqual({ a: 1 })
  })
})

describe('corrected files', () => {
  test.each([
    ['unchanged', room(2), 1],
    ['with the mistake and another change', room(2, 5), 1],
    ['with a comment on the mistake', { 'push/room.yaml': 'limit: 2 # why not\nsize: 1\n' }, 1],
    ['with another value', room(3), 3],
    ['reverted, and changed in the same push', room(1, 5), 1],
  ])('are told from files %s', async (_what, files, limit) => {
    const shop = await undone(room(1), room(2))
    await shop.publish(files)
    const isCorrected = !files['push/room.yaml'].includes('limit: 2')
    expect(shop.value('push/room')).toMatchObject({ limit })
    expect(held(shop)).toEqual(isCorrected ? [] : ['push/room'])
  })

  test.each([
    ['yaml', 3, (a: number, b: number) => `a: ${a}\n\nb: ${b}`],
    ['json', 1, (a: number, b: number) => JSON.stringify({ a, b })],
  ])('in %s that keep an undone line are told its number', async (format, line, text) => {
    const files = (a: number, b: number) => ({ [`push/room.${format}`]: text(a, b) })
    const shop = await undone(files(1, 1), files(2, 2))
    expect((await shop.publish(files(3, 2))).files.advice).toContain(`: push/room.${format}:${line} (`)
  })

  test('must not bring back what a person undid during a rollout', async () => {
    const files = (limit: number, size: number) => ({
      ...room(limit, size),
      '_keeper/roles/push/room.yaml': 'rollout: { watch: 1h }',
    })
    const shop = makeShop()
    await shop.publish(files(1, 1))
    shop.enter('push', 'room', 'room-0')
    await shop.publish(files(2, 1))
    await shop.publisher.undo({ changeSet: '', ...by })
    expect(await shop.publish(files(2, 5))).toMatchObject({ changed: false })
    expect(await shop.publish(files(3, 5))).toMatchObject({ changed: true })
  })

  test('of a shared value release a config that went back alone for it', async () => {
    const files = (host: string, size: number) => ({
      '_shared/db.yaml': `host: ${host}`,
      'push/room.yaml': `db: \${ref:_shared/db#/host}\nsize: ${size}`,
    })
    const shop = makeShop()
    for (const host of ['old', 'wrong']) await shop.publish(files(host, 1))
    await shop.publisher.undo({ changeSet: 'push/room', only: 'push/room', ...by })
    expect(await shop.publish(files('wrong', 2))).toMatchObject({ changed: false })
    await shop.publish(files('right', 2))
    expect(shop.value('push/room')).toEqual({ db: 'right', size: 2 })
  })

  test('must have the lines of an edit', async () => {
    const shop = makeShop()
    await shop.publish(room(1))
    await edit(shop, 'push/room', room(2)['push/room.yaml'])
    expect(await shop.publish(room(3))).toMatchObject({ changed: false })
    expect(await shop.publish(room(2, 5))).toMatchObject({ changed: true })
  })

  test('end a hold for a watched directory too', async () => {
    const shop = await undone(room(1), room(2))
    expect(await shop.publish(room(2, 5), { action: 'watch' })).toMatchObject({ changed: false })
    await shop.publish(room(3), { action: 'watch' })
    expect([shop.value('push/room'), held(shop)]).toEqual([{ limit: 3, size: 1 }, []])
  })

  test('that change all the time bring a mistake back only once', async () => {
    const shop = makeShop()
    await shop.publish(room(1))
    const published = []
    for (let size = 2; size < 9; size++) {
      const { changed, changeSet } = await shop.publish(room(2, size), { action: 'watch' })
      if (changed) await shop.publisher.takeBack([changeSet], { is: 'bad', reason: 'room-0 exited' }, [])
      published.push(changed)
    }
    expect(published).toEqual([true, true, false, false, false, false, false])
    expect(await shop.publish(room(3, 9), { action: 'watch' })).toMatchObject({ changed: true })
  })

  test('must lack every change that was undone', async () => {
    const shop = await undone(room(1), room(2), room(3))
    await shop.publisher.undo({ changeSet: '', ...by })
    expect(await shop.publish(room(2))).toMatchObject({ changed: false })
  })

  test('of a rollout that went back go out together, once one of them has other values', async () => {
    const release = (limit: number, other: number, comment = '') => ({
      '_keeper/roles/push/room.yaml': 'rollout: { watch: 1h }',
      'push/room.yaml': `${comment}limit: ${limit}`,
      'push/room/other.yaml': `other: ${other}`,
    })
    const shop = makeShop()
    await shop.publish(release(1, 1))
    shop.enter('push', 'room', 'room-0')
    await shop.publisher.takeBack(
      [(await shop.publish(release(2, 2))).changeSet],
      { is: 'bad', reason: 'room-0 refused it' },
      [],
    )
    expect(await shop.publish(release(2, 2, '# again\n'))).toMatchObject({ changed: false })
    const { deltas, rollouts, changeSet } = await shop.publish(release(3, 2))
    expect([deltas.map(({ name }) => name), rollouts?.length, held(shop)]).toEqual([
      ['push/room', 'push/room/other'],
      1,
      [],
    ])

    await shop.publisher.takeBack([changeSet], { is: 'bad', reason: 'room-0 refused it' }, [])
    expect(await shop.publish(release(1, 2))).toMatchObject({ deltas: [{ name: 'push/room/other' }] })
  })
})

test('a config that refers to an edited one keeps the edit until the files have it', async () => {
  const files = (host: string, size: number) => ({
    '_shared/db.yaml': `host: ${host}`,
    'push/room.yaml': `db: \${ref:_shared/db#/host}\nsize: ${size}`,
  })
  const shop = makeShop()
  await shop.publish(files('old', 1))
  await edit(shop, '_shared/db', 'host: new')
  expect(await shop.publish(files('old', 2))).toMatchObject({
    changed: false,
    held: [{ name: 'push/room' }],
  })
  await shop.publish(files('new', 2))
  expect([shop.value('push/room'), held(shop)]).toEqual([{ db: 'new', size: 2 }, []])
})
