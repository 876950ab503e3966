import { expect, test } from 'vitest'
import { readRollouts } from '../../../model/rollout/record.js'
import { makeShop, type Shop, type ShopFiles } from '../testing/shop.js'

const by = { author: 'on-call', reason: '' }

const role = (name: string, version: number, count = 1): ShopFiles => ({
  [`_keeper/roles/shop/${name}.yaml`]: `deploy: { command: [${name}, v${version}], count: ${count} }`,
  [`shop/${name}.yaml`]: `n: ${version}`,
  [`shop/${name}/more.yaml`]: `n: ${version}`,
})

/** Undoes a change set, or what belongs to a name. Gives the configs that went back. */
async function undo({ publisher }: Shop, changeSet: string, only?: string) {
  const { deltas } = await publisher.undo({ changeSet, ...(only && { only }), ...by })
  return deltas.map(({ name }) => name)
}
const undoName = (shop: Shop, name: string) => undo(shop, name, name)

async function published(...trees: ShopFiles[]) {
  const shop = makeShop()
  const ids = []
  for (const files of trees) ids.push((await shop.publish(files)).changeSet)
  return { shop, id: ids.at(-1) }
}

const plain = (lb: number, db: number) => ({ 'shop/lb.yaml': `n: ${lb}`, 'shop/db.yaml': `n: ${db}` })

test('a name takes back only its config, goes further back when repeated, and leaves the rest to a bare undo', async () => {
  const { shop } = await published(plain(1, 1), plain(2, 2), plain(3, 3))
  expect(await undoName(shop, 'shop/lb')).toEqual(['shop/lb'])
  await undoName(shop, 'shop/lb')
  expect([shop.value('shop/lb'), shop.value('shop/db')]).toEqual([{ n: 1 }, { n: 3 }])
  for (const n of [2, 1]) {
    expect(await undo(shop, '')).toEqual(['shop/db'])
    expect(shop.value('shop/db')).toEqual({ n })
  }
})

test('a later change of another config does not block the undo of a name', async () => {
  const { shop } = await published(plain(1, 1), plain(2, 2), plain(2, 3))
  await undoName(shop, 'shop/lb')
  expect([shop.value('shop/lb'), shop.value('shop/db')]).toEqual([{ n: 1 }, { n: 3 }])
})

test('the rest of a change set can be undone after its undone config was repaired', async () => {
  const { shop, id } = await published(plain(1, 1), plain(2, 2))
  await undoName(shop, 'shop/lb')
  await shop.publish(plain(5, 2), { release: ['shop/lb'] })
  expect(await undo(shop, id)).toEqual(['shop/db'])
})

test('an undone undo of a name counts as not done', async () => {
  const { shop } = await published(plain(1, 1), plain(2, 2))
  const { changeSet } = await shop.publisher.undo({ changeSet: 'shop/lb', only: 'shop/lb', ...by })
  await undo(shop, changeSet)
  expect(await undo(shop, '')).toEqual(['shop/db', 'shop/lb'])
})

const OF_LB = ['_keeper/roles/shop/lb', 'shop/lb', 'shop/lb/more']

test.each(['shop/lb', 'shop/lb/more', '_keeper/roles/shop/lb'])(
  '%s takes back a program with its configs, and the rollout goes on for the other role',
  async (name) => {
    const release = (version: number) => ({
      ...role('lb', version),
      ...role('db', version),
      'shop/common.yaml': `n: ${version}`,
    })
    const { shop, id } = await published(release(1), release(2))
    expect(await undoName(shop, name)).toEqual(OF_LB)
    const { record } = readRollouts(shop.member.store, 'default')[0]
    expect(record).toMatchObject({
      id,
      roles: [
        { role: 'shop/db', restarts: {} },
        { role: 'shop/lb', names: ['shop/common'] },
      ],
    })
    expect([record.ended, record.roles[1].restarts]).toEqual([undefined, undefined])
    await shop.publisher.takeBack([id], { is: 'bad', reason: 'db-0 fails' }, [])
    expect(['db', 'common', 'lb'].map((one) => shop.value(`shop/${one}`))).toEqual([{ n: 1 }, { n: 1 }, { n: 1 }])
  },
)

test('the undo of the only role with steps ends the rollout, and other configs stay', async () => {
  const release = (version: number) => ({ ...role('lb', version), 'shop/db.yaml': `n: ${version}` })
  const { shop } = await published(release(1), release(2))
  expect(await undoName(shop, 'shop/lb')).toEqual(OF_LB)
  expect(readRollouts(shop.member.store, 'default')[0].record.ended).toMatchObject({ as: 'reverted' })
  expect(shop.value('shop/db')).toEqual({ n: 2 })
})

test('without a new program, a further config of a role goes back alone', async () => {
  const { shop } = await published(role('lb', 1), {
    ...role('lb', 2),
    '_keeper/roles/shop/lb.yaml': role('lb', 1, 2)['_keeper/roles/shop/lb.yaml'],
  })
  expect(await undoName(shop, 'shop/lb/more')).toEqual(['shop/lb/more'])
})

test('a shared file goes back with the configs that only it changed, and the others are named', async () => {
  const files = (n: number) => ({
    '_shared/db.yaml': `host: h${n}`,
    'shop/lb.yaml': 'db: ${ref:_shared/db#/host}',
    'shop/web.yaml': `db: \${ref:_shared/db#/host}\nn: ${n}`,
  })
  const { shop } = await published(files(1), files(2))
  const { deltas, diagnostics } = await shop.publisher.undo({ changeSet: '_shared/db', only: '_shared/db', ...by })
  expect(deltas.map(({ name }) => name)).toEqual(['_shared/db', 'shop/lb'])
  expect(diagnostics).toMatchObject([{ rule: 'undo/dependents', message: expect.stringContaining('shop/web') }])
})

test('a parked undo of a name stays a part when it is approved', async () => {
  const { shop } = await published({ 'shop/db.yaml': 'n: 1' }, plain(2, 2))
  shop.enter('shop', 'lb', 'lb-0')
  const { parked } = await shop.publisher.undo({ changeSet: 'shop/lb', only: 'shop/lb', ...by })
  await shop.publisher.approve({ id: parked.id, ...by })
  expect(await undo(shop, '')).toEqual(['shop/db'])
})
