import { expect, test, vi } from 'vitest'
import { recordKey } from '../../../model/records.js'
import { makeShop, type Shop } from '../testing/shop.js'
import { ProcessLabels } from './process-labels.js'

function leave(shop: Shop, instance: string): void {
  const operation = {
    kind: 'delete',
    key: recordKey('default', 'instance', 'push', 'room', instance),
    prevKv: false,
  } as const
  const txn = { compares: [], success: [operation], failure: [] }
  shop.log.apply([{ principal: 'test', body: { kind: 'txn', keyspace: 'system', txn } }])
}

test('processes that come, move and go are seen, and one that stays is not read again', () => {
  const shop = makeShop()
  const labels = new ProcessLabels()
  const read = () => labels.read(shop.member.store, 'default')
  const zones = () => read().map(({ instance, zone }) => `${instance}:${zone}`)
  shop.enter('push', 'room', 'room-1', { zone: 'bj' })
  shop.enter('push', 'room', 'room-2', { zone: 'sh' })
  expect(zones()).toEqual(['room-1:bj', 'room-2:sh'])
  const [first] = read()
  shop.enter('push', 'room', 'room-2', { zone: 'gz' })
  expect(zones()).toEqual(['room-1:bj', 'room-2:gz'])
  expect(read()[0]).toBe(first)
  leave(shop, 'room-1')
  expect(zones()).toEqual(['room-2:gz'])
})

test('with a watch, the list is made anew only after a process came or went', () => {
  const shop = makeShop()
  const labels = new ProcessLabels().watch(shop.member, 'default')
  const read = () => labels.read(shop.member.store, 'default')
  shop.enter('push', 'room', 'room-1', {})
  expect(read()).toBe(read())
  shop.enter('push', 'room', 'room-2', {})
  expect(read()).toHaveLength(2)
  leave(shop, 'room-1')
  expect(read()).toMatchObject([{ instance: 'room-2' }])
})

test('with a watch, a publish after a crowd reads no process from the store', () => {
  const shop = makeShop()
  const labels = new ProcessLabels().watch(shop.member, 'default')
  const read = () => labels.read(shop.member.store, 'default').map(({ instance }) => instance)
  expect(read()).toEqual([])
  for (const instance of ['b', 'c', 'a']) shop.enter('push', 'room', instance, {})
  leave(shop, 'c')
  const ranges = vi.spyOn(shop.member.store, 'range')
  expect([read(), ranges.mock.calls.length]).toEqual([['a', 'b'], 0])
})
